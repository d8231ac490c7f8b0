"""`quorumbook apply`: an operator reads a change of the public file, signs it, and votes for it."""

import time
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Final

from msgspec import to_builtins

from quorumbook.client import Client
from quorumbook.cluster.operations.deploy.maker import fund_maker
from quorumbook.cluster.operations.launch import operator_folder, review, signed_settings, undoing
from quorumbook.cluster.operations.launch.changes.wishes import MISSED
from quorumbook.cluster.operations.launch.checking import offers_legs
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.proposing import bucket_access
from quorumbook.cluster.operations.launch.quoting import quoted, short_errors
from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE, Safe, write_files
from quorumbook.cluster.operations.launch.settings import limits_of, markets_of
from quorumbook.cluster.operations.launch.signed_settings import (
    ChangeStatement,
    Settings,
    SignedSettings,
    version_of,
)
from quorumbook.cluster.operations.launch.upkeep import catching_up, delivery
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file import file_checks, named_files
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    located,
    merged_text,
    mistakes_error,
    parse_exchange,
    with_settings,
)
from quorumbook.cluster.operations.reconcile.exchange_log import observe_log
from quorumbook.cluster.operations.reconcile.limit_votes import cast_votes, votes_for_change
from quorumbook.cluster.operations.reconcile.limits import (
    LATE_LIMIT,
    OPEN_PARLAYS,
    limit_steps,
    limits_in,
)
from quorumbook.cluster.operations.reconcile.steps import Unknown
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.cluster.operations.releases.quorum import refresh_quorum
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.runtime.venue.maker_votes import routine_votes
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.sports.parlay_settings import NO_ODDS
from quorumbook.node.domain.limits import Limit

_SET_UP: Final = ("alerts", "history", "parlays")
_FIXED: Final = f"signed settings cannot change this. {MISSED}"


def apply(
    path: Path | None,
    operator: Operator,
    confirm: Callable[[], None],
    *,
    cancels: bool = False,
    keeps_servers: bool = False,
) -> int:
    """Propose a file, or without one sign the waiting proposal; return the version that counts.

    `confirm` is called after the difference was shown, and raises unless the person agrees.
    `cancels` proposes the settings in use as a new version, which ends all earlier proposals.
    `keeps_servers` proposes only the file's settings, because a change will bring the rest.
    Raises VotesMissingError if more operators must sign, DeploymentError and OSError.
    """
    with locked(operator.data):
        return _Applying(operator, keeps_servers=keeps_servers).run(path, confirm, cancels=cancels)


def machines_behind(file: ExchangeFile, version: int) -> list[str]:
    """Return a sentence for each machine that does not use a version yet."""
    statuses, found = delivery.statuses_of(file, file.hosts.all), []
    for host in file.hosts.all:
        if host not in statuses:
            found.append(f"{host} does not answer")
        elif statuses[host].version < version:
            found.append(f"{host} has older settings")
        elif failed := [one for one in _SET_UP if one in statuses[host].failed]:
            found.append(f"{host} cannot set up the {' and the '.join(failed)}")
    return found


def _change_text(change: SignedSettings, names: list[str]) -> str:
    return f"the change of {', '.join(names)} from {at_text(version_of(change))}"


class _Applying:
    def __init__(self, operator: Operator, *, keeps_servers: bool) -> None:
        """Bring the operator's folder up to date."""
        self._keeps_servers = keeps_servers
        self._data, self._person = data, person = operator.data, operator.person
        try:
            refresh_quorum(data, data, clients.OPERATOR)
        except DeploymentError as error:
            person.warn(f"the stored quorum counts, because the nodes were not asked: {error}")
        own = operator_folder.own_files(data)
        self._file, self._quorum = own.file, own.quorum
        self._name, self._key = operator_folder.own_key(data, own.file)
        bucket_access(own.file.backups, operator)
        self._bucket = delivery.SettingsBucket(own.file.backups, own.cluster_id, person.environment)
        self._last_seen = own.applied
        own, self._doubtful = catching_up.catch_up(own, [own.file.backups], operator)
        self._own, self._current = self._saved(own), own.settings

    def run(self, path: Path | None, confirm: Callable[[], None], *, cancels: bool) -> int:
        if self._doubtful:
            if path or cancels:
                raise RefusedError(catching_up.SIGN_AGAIN)
            return self._countersign(self._doubtful, confirm)
        if cancels:
            text = merged_text(self._own.read(PUBLIC_FILE).decode(), self._current.text)
            unchanged = Settings(text, self._current.files, self._quorum)
            return self._sign(self._new_version(unchanged), confirm)
        if signed := self._from_file(path) if path else self._waiting():
            if path:
                self._refuse_outdated(path, signed.settings)
            return self._sign(signed, confirm)
        self._person.tell("There is no change to sign. To end an earlier proposal, use --cancel.")
        if self._own.applied:  # Somebody may have deleted or overwritten it.
            self._bucket.publish(self._own.applied)
        return version_of(self._own.applied)

    @cached_property
    def _earlier(self) -> list[SignedSettings | None]:
        offers = []
        with suppress(DeploymentError, OSError):  # `catch_up` has reported that.
            offers = self._bucket.offers()
        return [self._last_seen, *undoing.earlier_changes(self._own, offers)]

    def _refuse_outdated(self, path: Path, settings: Settings) -> None:
        """Refuse a file that undoes a change of which this operator has learnt only now."""
        own_key = self._file.operators[self._name]
        for change, names in undoing.undone_changes(self._own, self._earlier, settings):
            if (
                version_of(change) > version_of(self._last_seen)
                and own_key not in change.signatures
            ):
                raise RefusedError(
                    f"{path} is outdated: it would undo {_change_text(change, names)}, which was "
                    f"applied without you. Nothing was signed. Edit a new copy of "
                    f"{self._data / PUBLIC_FILE}, and of the files in {self._data / 'files'}"
                )

    def _sign(self, signed: SignedSettings, confirm: Callable[[], None]) -> int:
        self._show(signed)
        confirm()
        signed = signed.with_signature(self._key)
        if self._name not in (signers := self._signers(signed)):
            raise RefusedError("your key is revoked")
        missing = self._quorum.needed(self._file) - len(signers)
        not_in_force = self._vote(signed, is_last=missing <= 0)
        if missing > 0:
            self._bucket.propose(signed)
            raise VotesMissingError(
                f"signed by {' and '.join(signers)}. Nothing has changed yet: {missing} more of "
                "the operators must run `quorumbook apply`. When they have, run it once more, and "
                "then `quorumbook safe write`",
                (),
            )
        if not_in_force:  # With the last signature, anybody could publish the file without them.
            raise VotesMissingError(
                f"the earlier votes on {', '.join(not_in_force)} have expired, so your signature "
                "was not sent. The others who have signed must run `quorumbook apply` again, and "
                "then you, all within an hour",
                (),
            )
        self._bucket.publish(signed)
        self._saved(self._own.with_applied(signed))
        return version_of(signed)

    def _countersign(self, signed: SignedSettings, confirm: Callable[[], None]) -> int:
        """Add a signature to a published change that has lost its quorum."""
        text = merged_text(self._own.read(PUBLIC_FILE).decode(), signed.settings.text)
        self._check(Settings(text, signed.settings.files, self._quorum), "the published file")
        if not self._quorum.covers(signed.settings.quorum):
            raise RefusedError(
                "the published change names another quorum: add --allow-older-settings"
            )
        self._show(signed)
        self._person.tell("This change may be in use already. Sign only if you want it in use.")
        confirm()
        # Its first signers have usually voted already, and after a loss there are no nodes. So
        # missing votes must not keep this signature back.
        try:
            if names := ", ".join(self._vote(signed, is_last=False)):
                self._person.warn(
                    f"your votes on {names} are waiting. Unless the others have set these limits "
                    "already, they must join them within an hour: see `quorumbook votes list`"
                )
        except DeploymentError as error:
            self._person.warn(f"check the limits later, because you could not vote: {error}")
        self._bucket.publish(signed := signed.with_signature(self._key))
        if len(self._signers(signed)) < self._quorum.needed(self._file):
            raise VotesMissingError("more of the operators must run `quorumbook apply`", ())
        self._saved(self._own.with_applied(signed))
        return version_of(signed)

    def _saved(self, own: Safe) -> Safe:
        if own.applied:
            names = (PUBLIC_FILE, signed_settings.FILE)
            write_files(self._data, {name: own.read(name) for name in names})
        self._write_copies(own.settings, "files")
        return own

    def _write_copies(self, settings: Settings, folder: str) -> None:
        names = named_files.names_of_copies(settings.file)
        write_files(self._data / folder, {names[one]: settings.files[one] for one in names})

    def _signers(self, signed: SignedSettings) -> list[str]:
        return self._own.signers_of(signed)

    def _waiting(self) -> SignedSettings | None:
        """Return the proposal in the bucket, checked as if it were this operator's own."""
        with short_errors():
            signed = self._bucket.proposed()
            if signed is None or version_of(signed) <= version_of(self._own.applied):
                return None
            if not self._signers(signed):
                raise RefusedError(
                    "no operator has signed the proposal. Who can write to the bucket?"
                )
            signed.statement.require_recent(time.time_ns())
            if signed.settings.quorum != self._quorum:
                raise RefusedError("the proposal names another quorum: propose the file again")
            self._check(signed.settings, "the proposed file")
            return signed

    def _from_file(self, path: Path) -> SignedSettings | None:
        text = operator_folder.completed_text(path, self._data)
        if self._keeps_servers:
            text = merged_text(self._own.read(PUBLIC_FILE).decode(), text)
        file = parse_exchange(text, str(path))
        files = named_files.read_named_files(path.parent, file, self._current.files_by_path)
        settings = Settings(text, files, self._quorum)
        self._check(settings, str(path))
        if file.release not in {self._file.release, own_release()}:
            self._person.warn(f"`release` in {path} has no effect: only `upgrade` changes the code")
        waiting = None
        with suppress(DeploymentError):  # A faulty proposal is replaced.
            if waiting := self._waiting():
                if self._effect(waiting.settings) == self._effect(settings):
                    return waiting
                self._person.warn(f"this replaces the proposal of {self._signers(waiting)[0]}")
        # A newer version, even without a difference, ends the signatures of a waiting proposal.
        if waiting is None and self._effect(settings) == self._effect(self._current):
            return None
        if len(text) > signed_settings.TEXT_MAX:
            raise RefusedError(f"{path} has more than {signed_settings.TEXT_MAX:,} characters")
        return self._new_version(settings)

    def _new_version(self, settings: Settings) -> SignedSettings:
        """Return a proposal that is newer than the last, even if its author's clock was ahead."""
        last = version_of(self._own.applied)
        with suppress(DeploymentError):
            last = max(last, version_of(self._waiting()))
        version = max(time.time_ns(), last + 1)
        statement = ChangeStatement(self._own.cluster_id, self._file.url, settings.hash, version)
        return SignedSettings(statement, settings)

    def _effect(self, settings: Settings) -> tuple[ExchangeFile, object, object]:
        return with_settings(self._file, settings.file), settings.files, settings.quorum

    def _check(self, settings: Settings, origin: str) -> None:
        file = settings.file
        wanted, allowed = (dotted(to_builtins(one)) for one in (file, self._effect(settings)[0]))
        names = (wanted.keys() | allowed.keys()) - {"release"}
        mistakes = [(name, _FIXED) for name in names if wanted.get(name) != allowed.get(name)]
        mistakes += named_files.mistakes_in_files(file, settings.files)
        old = set(file_checks.errors_of_limits(self._current.file))
        mistakes += set(file_checks.errors_of_limits(file)) - old
        if file.parlays and not (self._own.agreement.maker and self._file.markets):
            mistakes.append(("parlays", "the house is a part of the maker: add a markets file"))
        most = max(Counter(file.hosts.resolvers).values(), default=0)
        if file.has_vault and most >= limits_of(file)[Limit.RESOLVER_QUORUM]:
            mistakes.append(
                ("limits.resolver_quorum", "one machine's resolvers could decide alone")
            )
        if mistakes:
            raise mistakes_error(settings.text, origin, mistakes)

    def _show(self, signed: SignedSettings) -> None:
        """Show all that changes. The values come last, so no long file can push them away."""
        old, new, tell = self._current, signed.settings, self._person.tell
        before, after = self._effect(old)[0], self._effect(new)[0]
        self._write_copies(new, "proposed")
        for line in review.changed_files(old.files, new.files):
            tell(line)
        if new.files != old.files:
            tell(f"{self._data / 'proposed'} has the proposed terms, list and pictures.")
        warnings = set(file_checks.warnings_of(after)) - set(file_checks.warnings_of(before))
        has_new_terms = old.files.get("access.terms") != new.files.get("access.terms")
        if has_new_terms and before.access.get("terms_version") == after.access.get(
            "terms_version"
        ):
            warnings.add(("access.terms_version", "nobody must accept the changed terms"))
        if after.parlays and not before.parlays and not offers_legs(self._own.agreement.proposal):
            warnings.add(("parlays", f"{NO_ODDS}, and the agreed markets file has none"))
        for warning in located(new.text, "the file", sorted(warnings)):
            self._person.warn(warning)
        # Only the site has free text, so it goes before the settings that matter most.
        values = sorted(review.changed_values(before, after), key=lambda one: one[2:7] != "site.")
        for line in quoted(values):
            tell(line)
        if not values and new.files == old.files:
            tell("No setting changes. Once this is applied, no earlier proposal can be completed.")
        if new.quorum != old.quorum:
            tell(f"All machines learn the revoked keys, and that {new.quorum.size} must agree.")
        for change, names in undoing.undone_changes(self._own, self._earlier, new):
            self._person.warn(
                f"this UNDOES {_change_text(change, names)}. Unless that is intended, the file is "
                "an outdated copy: do not sign it"
            )
        tell(f"Signed so far by: {', '.join(self._signers(signed)) or 'nobody'}.")

    def _vote(self, signed: SignedSettings, *, is_last: bool) -> list[str]:
        """Vote in the log for each limit that changes; return those that are not in force yet."""
        before, after = (self._effect(one)[0] for one in (self._current, signed.settings))
        votes, maker = votes_for_change(before, after), self._own.agreement.maker
        changes_house = before.parlays != after.parlays
        if not votes and not changes_house:
            return []
        last_voter = self._file.operators[self._name] if is_last else ""

        log = observe_log(self._data, maker)
        if isinstance(log, Unknown):
            raise DeploymentError(f"this change needs votes at the nodes: {log.reason}")
        if before.late_limit != after.late_limit and LATE_LIMIT not in log.limits:
            raise DeploymentError(f"this change needs two nodes that show their {LATE_LIMIT}")
        # A signature must not undo these. Each operator is asked about them afterwards.
        steps = limit_steps(log.limits, limits_in(before), limits_in(after))
        by_hand = {step.name for step in steps if step.needs_consent}
        votes = [vote for vote in votes if vote.name not in by_hand]
        keeps = before.open_parlays == after.open_parlays or OPEN_PARLAYS in by_hand

        async def cast(client: Client) -> list[str]:
            options = {"keeps_limit": keeps, "keeps_rate": bool(before.parlays)}
            of_maker = (
                await routine_votes(client, maker, after.open_parlays, **options)
                if changes_house
                else []
            )
            return [one.name for one in await cast_votes(client, [*votes, *of_maker], last_voter)]

        waiting = clients.trade(self._data, cast)
        if changes_house and after.house and not after.has_vault:
            markets = markets_of(self._own.agreement.proposal)
            assert markets is not None  # `_check` has refused a house without a maker.
            for line in fund_maker(self._data, maker, cash_needed(markets), after.house):
                self._person.tell(line)
        return waiting
