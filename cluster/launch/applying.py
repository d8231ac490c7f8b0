"""`quorumbook apply`: an operator reads a change of the public file, signs it, and votes for it."""

import time
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from msgspec import to_builtins

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.deploy.settings_text import dotted
from quorumbook.cluster.launch import operator_folder, review, signed_settings
from quorumbook.cluster.launch.people import Operator
from quorumbook.cluster.launch.proposing import bucket_access
from quorumbook.cluster.launch.quoting import quoted, short_errors
from quorumbook.cluster.launch.safes import AGREEMENT, PUBLIC_FILE, Safe, write_files
from quorumbook.cluster.launch.settings import limits_of
from quorumbook.cluster.launch.signed_settings import (
    ChangeStatement,
    Settings,
    SignedSettings,
    version_of,
)
from quorumbook.cluster.launch.upkeep import delivery
from quorumbook.cluster.launch.waiting import RefusedError
from quorumbook.cluster.local.folder_lock import locked
from quorumbook.cluster.output.failure import DeploymentError, VotesMissingError
from quorumbook.cluster.public_file import file_checks, named_files
from quorumbook.cluster.public_file.exchange_file import (
    ExchangeFile,
    located,
    merged_text,
    mistakes_error,
    parse_exchange,
    with_settings,
)
from quorumbook.cluster.releases.quorum import refresh_quorum
from quorumbook.cluster.venue import clients
from quorumbook.config.text_files import read_text
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit

_FIXED: Final = "`apply` cannot change this: see docs/exchange/changing-settings.md"


def apply(path: Path | None, operator: Operator, confirm: Callable[[], None]) -> int:
    """Propose a file, or without one sign the waiting proposal; return the version that counts.

    `confirm` is called after the difference was shown, and raises unless the person agrees.
    Raises VotesMissingError if more operators must sign, DeploymentError and OSError.
    """
    if not (operator.data / AGREEMENT).exists():
        raise RefusedError(f"{operator.data} is no operator's folder from `launch` or `approve`")
    if path and path.resolve() == (operator.data / PUBLIC_FILE).resolve():
        raise RefusedError(
            f"{path} records what is in use. Undo your changes there, and edit a copy"
        )
    with locked(operator.data):
        return _Applying(operator).run(path, confirm)


def machines_behind(file: ExchangeFile, version: int) -> list[str]:
    """Return a sentence for each machine that does not use a version yet."""
    statuses, found = delivery.statuses_of(file, file.hosts.all), []
    for host in file.hosts.all:
        if host not in statuses:
            found.append(f"{host} does not answer")
        elif statuses[host].version < version:
            found.append(f"{host} has older settings")
        elif failed := [one for one in ("alerts", "history") if one in statuses[host].failed]:
            found.append(f"{host} cannot set up the {' and the '.join(failed)}")
    return found


class _Applying:
    def __init__(self, operator: Operator) -> None:
        """Bring the operator's folder up to date."""
        self._data, self._person = data, person = operator.data, operator.person
        in_log: tuple[int, ...] = ()
        try:
            refresh_quorum(data, data, clients.OPERATOR)
            in_log = tuple(clients.read(data, lambda client: client.queries.status()).limits)
        except DeploymentError as error:
            person.warn(f"the stored quorum counts, because the nodes were not asked: {error}")
        own = operator_folder.own_files(data)
        self._file, self._quorum = own.file, own.quorum
        self._name, self._key = operator_folder.own_key(data, own.file)
        bucket_access(own.file.backups, operator)
        self._bucket = delivery.SettingsBucket(own.file.backups, own.cluster_id, person.environment)
        own, self._doubtful = delivery.catch_up(own, own.file.backups, person)
        self._own, self._current = self._saved(own), own.settings
        for limit, named, voted in zip(Limit, limits_of(own.file), in_log, strict=False):
            if named != voted:
                person.warn(f"{limit.name.lower()} is {voted} in the log, and {named} in the file")

    def run(self, path: Path | None, confirm: Callable[[], None]) -> int:
        if self._doubtful:
            if path:
                raise RefusedError(delivery.SIGN_AGAIN)
            return self._countersign(self._doubtful, confirm)
        signed = self._from_file(path) if path else self._waiting()
        if signed is None:
            self._person.tell("There is no change to sign.")
            stored = [one.version for one in self._bucket.offers()]
            if self._own.applied and version_of(self._own.applied) not in stored:
                self._bucket.publish(self._own.applied)
            return version_of(self._own.applied)
        self._show(signed)
        confirm()
        signed = signed.with_signature(self._key)
        if self._name not in (signers := self._signers(signed)):
            raise RefusedError("your key is revoked")
        is_voted = self._vote(signed.settings.file)
        self._bucket.propose(signed)
        if (missing := self._quorum.size - len(signers)) > 0:
            raise VotesMissingError(
                f"signed by {' and '.join(signers)}. Nothing has changed yet: {missing} more of "
                "the operators must run `quorumbook apply`"
            )
        if not is_voted:
            raise VotesMissingError(
                "the earlier votes on the limits have expired. Within an hour, the others who have "
                "signed must run `quorumbook apply` again"
            )
        self._bucket.publish(signed)
        self._saved(self._own.with_applied(signed))
        return version_of(signed)

    def _countersign(self, signed: SignedSettings, confirm: Callable[[], None]) -> int:
        """Add a signature to a published change that has lost its quorum."""
        text = merged_text(self._own.read(PUBLIC_FILE).decode(), signed.settings.text)
        self._check(Settings(text, signed.settings.files, self._quorum), "the published file")
        if not self._quorum.covers(signed.settings.quorum):
            raise RefusedError("the published change names another quorum: delete it")
        self._show(signed)
        self._person.tell("The bucket lists this as applied. Sign only if you want it in use.")
        confirm()
        self._bucket.publish(signed := signed.with_signature(self._key))
        if len(self._signers(signed)) < self._quorum.size:
            raise VotesMissingError("more of the operators must run `quorumbook apply`")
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
        return signed.signers(self._file, self._own.cluster_id, self._quorum)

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
        text = read_text(path)
        file = parse_exchange(text, str(path))
        files = named_files.read_named_files(path.parent, file, self._current.files_by_path)
        settings = Settings(text, files, self._quorum)
        self._check(settings, str(path))
        if file.release != self._file.release:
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
        version = max(time.time_ns(), version_of(self._own.applied) + 1)
        statement = ChangeStatement(self._own.cluster_id, self._file.url, settings.hash, version)
        if len(text) > signed_settings.TEXT_MAX:
            raise RefusedError(f"{path} has more than {signed_settings.TEXT_MAX:,} characters")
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
        most = max(Counter(file.hosts.resolvers).values(), default=0)
        if most >= limits_of(file)[Limit.RESOLVER_QUORUM]:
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
        for warning in located(new.text, "the file", sorted(warnings)):
            self._person.warn(warning)
        # Only the site has free text, so it goes before the settings that matter most.
        values = sorted(review.changed_values(before, after), key=lambda one: one[2:7] != "site.")
        for line in quoted(values):
            tell(line)
        if new.quorum != old.quorum:
            tell(f"All machines learn the revoked keys, and that {new.quorum.size} must agree.")
        tell(f"Signed so far by: {', '.join(self._signers(signed)) or 'nobody'}.")

    def _vote(self, file: ExchangeFile) -> bool:
        """Vote in the log for each limit that changes; return whether all are in force."""
        before = self._effect(self._current)[0]
        old, new = limits_of(before), limits_of(file)

        async def vote(client: Client) -> bool:
            now = (await client.queries.status(linearizable=True)).limits
            commands: list[Callable[[], Awaitable[object]]] = [
                partial(client.admin.configure, limit, new[limit])
                for limit in Limit
                if new[limit] != old[limit] and new[limit] != now[limit]
            ]
            if file.late_limit != before.late_limit:
                commands.append(partial(client.admin.set_late_limit, file.late_limit * 10**6))
            results = [await _is_executed(command) for command in commands]
            return all(results)

        is_unchanged = (old, before.late_limit) == (new, file.late_limit)
        return is_unchanged or clients.trade(self._data, vote)


async def _is_executed(command: Callable[[], Awaitable[object]]) -> bool:
    try:
        await command()
    except RejectedError as error:
        if error.code is not Code.VOTES_MISSING:
            raise
        return False
    return True
