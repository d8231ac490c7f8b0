"""An operator leads a launch, a restore, a replacement or a change."""

import secrets
import time
from dataclasses import replace as changed
from functools import cached_property, partial
from pathlib import Path
from typing import Final, NamedTuple

from eth_account.signers.local import LocalAccount
from msgspec import UNSET, structs

from quorumbook.cluster.operations.deploy.maker import fund_maker
from quorumbook.cluster.operations.launch import (
    checking,
    finishing,
    messages,
    operator_folder,
    proposing,
    restored_data,
    review,
)
from quorumbook.cluster.operations.launch.changes import members, people, planning, rotating
from quorumbook.cluster.operations.launch.changes.holders import former_holders
from quorumbook.cluster.operations.launch.changes.stores import store_of
from quorumbook.cluster.operations.launch.changes.wishes import CATCH_UP, Wishes
from quorumbook.cluster.operations.launch.invitations import invitations_in
from quorumbook.cluster.operations.launch.key_lists import (
    check_keys,
    compare_fingerprint,
    note_old_keys,
)
from quorumbook.cluster.operations.launch.letters import Letters, Progress, saved_progress
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    MachineKeys,
    Proposal,
    Purpose,
    Rotation,
    Stage,
)
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.safes import AUTHORITIES, Safe, files_in
from quorumbook.cluster.operations.launch.settings import (
    hash_of_key,
    markets_of,
    needs_of,
    replicas_of,
    scratch_in,
)
from quorumbook.cluster.operations.launch.upkeep import publications
from quorumbook.cluster.operations.launch.upkeep.catching_up import with_newest
from quorumbook.cluster.operations.launch.vault import GAS_WEI, VaultWork, gas_text
from quorumbook.cluster.operations.launch.voting import Voting
from quorumbook.cluster.operations.launch.waiting import RefusedError, Waits, retried, until_done
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.exchange_file import (
    merged_text,
    parse_exchange,
    with_settings,
)
from quorumbook.cluster.operations.public_file.named_files import read_named_files
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.contracts.deploy import local_account

GAS_KEY: Final = operator_folder.GAS_KEY
EXPLORER: Final = "explorer"
"""The first operator's folder with what explorers need to verify the vault."""


class Request(NamedTuple):
    """What the leader asks for. By default a launch, or with the leader's safe a restore."""

    replace: str = ""
    """The host of a lost machine."""
    anew: bool = False
    """Whether the earlier invitations end."""
    to_index: int | None = None
    """Where a restore ends."""
    changes: bool = False
    exposed: tuple[str, ...] = ()
    new_secrets: bool = False

    @property
    def is_for_running_exchange(self) -> bool:
        """Whether it is neither a launch nor a restore."""
        return bool(self.replace or self.changes)

    def is_met_by(self, proposal: Proposal) -> bool:
        """Return whether an earlier command's proposal does what these options ask for."""
        change, to_index = proposal.change, proposal.restore and proposal.restore.to_index
        if (proposal.replaced, to_index) != (self.replace, self.to_index):
            return False
        if change is None:
            return not self.changes and not proposal.added
        has_secrets = change.renews or not self.new_secrets
        return self.is_for_running_exchange and has_secrets and {*self.exposed} <= {*change.exposed}


def with_change(
    proposal: Proposal, old: Safe, operator: Operator, request: Request
) -> tuple[Proposal, dict[str, bytes]]:
    """Return the proposal with its plan, and the files of the secrets that it replaces.

    A lost machine that gets its old address back needs no plan, unless more is left to do.
    """
    before, data, file = old.agreement.proposal, operator.data, proposal.file
    if missed := publications.missed_change(old, operator.person):
        raise RefusedError(f"your folder lacks the change of {at_text(missed)}. {CATCH_UP}")
    resumes = old.may_be_interrupted and not publications.is_published(old, operator.person)
    only_replaces = not (request.changes or resumes)
    statuses = poll_status(open_deployment(data)).values()
    if only_replaces and not any(one and one.members.version for one in statuses):
        return proposal, {}
    listed, old_node = members.members_after(data, before, file, resumes=resumes)
    if only_replaces and listed == before.members:
        return proposal, {}
    proposal = structs.replace(
        proposal,
        quorum=people.quorum_after(old.file, file, old.quorum),
        changed_members=listed or UNSET,
        changed_at=max(time.time_ns(), before.serial + 1),
    )
    # The vault is asked, because the operator who has begun a rotation may have lost it.
    rotates = request.changes and request.anew and _has_unknown_signer(old, operator)
    wishes = Wishes(request.exposed, request.new_secrets, resumes, rotates, old_node)
    change = planning.plan(old, proposal, wishes)
    holders = former_holders(old.agreement, file, change)
    proposal = structs.replace(proposal, planned=change, former_holders=holders or UNSET)
    is_needed = request.new_secrets or planning.needs_fresh_secrets(old, proposal)
    if change.renews and (is_needed or proposal.secrets_from_safe):
        return _renewed(proposal, operator)
    return proposal, {}


def _has_unknown_signer(old: Safe, operator: Operator) -> bool:
    file = old.file
    return file.has_vault and bool(VaultWork(file, operator.person).unknown_signers(old.agreement))


def _renewed(proposal: Proposal, operator: Operator) -> tuple[Proposal, dict[str, bytes]]:
    """Make new secrets. The operator's folder gets them only when a quorum has approved."""
    with scratch_in(operator.data, "new-secrets") as scratch:
        proposing.make_secrets(scratch, proposal.file)
        key, files = backup_key.read_key(scratch / backup_key.FILE), files_in(scratch, "**/*")
    renewed = structs.replace(
        proposal,
        authorities=files[AUTHORITIES],
        store=store_of(proposal.file.backups, proposal.id),
        backup_key=key.public.hex(),
        backup_key_hash=hash_of_key(key),
        secrets_from_safe=False,
    )
    return renewed, files


def launch(
    file: Path,
    operator: Operator,
    *,
    replace: str = "",
    anew: bool = False,
    to_index: int | None = None,
) -> Waits[Agreement]:
    """Go on until the exchange runs. With the person's safe, restore it. See `lead`."""
    return lead(file, operator, Request(replace, anew, to_index))


def lead(file: Path, operator: Operator, request: Request) -> Waits[Agreement]:
    """Go on until the exchange runs as the file says. Raises DeploymentError, OSError."""
    with locked(operator.data):
        leading = _Leading(file, operator, request)
        try:
            return (yield from leading.run())
        finally:
            operator_folder.seal_invitations(operator.data)


def plan_of(file: Path, operator: Operator, request: Request) -> list[str]:
    """Return what `lead` would show first, and invite nobody. Raises the same."""
    with locked(operator.data):
        return _Leading(file, operator, request).described()


class _Leading:
    def __init__(self, path: Path, operator: Operator, request: Request) -> None:
        """Check all that can be checked before anybody is invited."""
        self._operator, self._data, self._person = operator, operator.data, operator.person
        self._request, host = request, request.replace
        self._old = operator_folder.old_safe(operator)
        text = operator_folder.completed_text(path, self._data)
        self._file = file = parse_exchange(text, str(path))
        self._person.check_release(file.release)
        self._name, self._key = operator_folder.own_key(self._data, file)
        if request.is_for_running_exchange:
            self._old = operator_folder.current_files(self._data)
            last = self._old.agreement
            if host and host not in {
                *last.machines,
                *last.proposal.only_hosts,
                last.proposal.replaced,
            }:
                hosts = ", ".join(last.machines)
                raise RefusedError(f"the exchange has no machine {host}, only {hosts}")
        proposing.bucket_access(file.backups, operator)
        self._last_seen = self._old
        text, self._files = self._checked_settings(path, text)
        self._vault = VaultWork(file, self._person) if file.has_vault else None
        markets = proposing.markets_beside(path, file, self._old)
        self._others = {name: key for name, key in file.operators.items() if name != self._name}
        saved = None if request.anew else self._saved(text, markets)
        self._is_begun = saved is not None
        self._progress = saved or self._propose(text, markets)
        self._proposal = self._progress.agreement.proposal
        self._needs = needs_of(self._proposal)
        self._hosts = self._proposal.only_hosts or list(self._needs)
        self._staying = [one for one in self._hosts if one in self._needs]
        for name in (*self._hosts, *self._others):
            self._progress.invited.setdefault(name, secrets.token_bytes(32))

    @cached_property
    def _letters(self) -> Letters:
        return Letters(self._progress, self._operator, self._key)

    def _checked_settings(self, path: Path, text: str) -> tuple[str, dict[str, bytes]]:
        """Return the text and the named files to propose. What was applied counts over `path`."""
        if self._old is None:
            files = read_named_files(path.parent, self._file, {})
            warnings = checking.check_new_file(path, text)
        else:
            buckets = [self._old.file.backups, self._file.backups]
            self._old = old = with_newest(self._old, buckets, self._operator)
            files = read_named_files(path.parent, self._file, old.settings.files_by_path)
            if self._request.is_for_running_exchange or old.applied:
                current = merged_text(text, old.settings.text), old.settings.files
                if current != (text, files):
                    self._person.warn(
                        f"{path} differs from the settings that the operators have last signed. "
                        "This step keeps those"
                    )
                text, files = current
            warnings = checking.check_running_file(path, text, files)
        for warning in warnings:
            self._person.warn(warning)
        return text, files

    def _saved(self, text: str, markets: dict[str, bytes]) -> Progress | None:
        saved = saved_progress(self._data)
        if saved is None:
            return None
        was = saved.agreement.proposal
        has_same_file = (was.settings.files, was.text) == (self._files, text)
        if saved.is_done and not was.is_new:  # Settings may have been applied since.
            has_same_file = with_settings(self._file, was.file) == was.file
        has_same_file &= (was.markets, was.is_new) == (markets, not self._old)
        # Another operator may have led a change since, which this file would undo.
        is_outdated = (
            saved.is_done and self._old and self._old.agreement.proposal.serial > was.serial
        )
        # Whoever was away needs an invitation, also if the last command was a replacement.
        only_invites = saved.is_done and was.only_hosts and self._request == Request(changes=True)
        if has_same_file and (only_invites or self._request.is_met_by(was)) and not is_outdated:
            if was.restore and self._old:  # It may be the safe of this restore, for the next.
                if self._old.agreement.proposal.store == was.store:
                    operator_folder.require_no_exchange(self._data)
                known = self._last_seen if saved.is_done else self._old
                review.check_proposal(saved.agreement, known)
            return saved
        if not saved.is_done and was.is_move:  # The old nodes are retired, so it cannot begin anew.
            raise RefusedError(
                "the move has begun with other files or options. Undo your edits, and finish it "
                "with the same command. Then make your changes with `quorumbook apply`"
            )
        if not saved.is_done:
            raise RefusedError(
                f"{was.title} has begun with other files or options. Repeat it with those, or add "
                "--anew, after which everybody needs a new invitation"
            )
        return None

    def _propose(self, text: str, markets: dict[str, bytes]) -> Progress:
        request, old = self._request, self._old
        runs, new_secrets = request.is_for_running_exchange, dict[str, bytes]()
        if not runs:
            operator_folder.require_no_exchange(self._data)
        if old is None and self._vault:
            self._vault.check_terms()
        options = (old, request.replace, request.to_index)
        agreement = proposing.propose(
            text, markets, self._name, self._operator, *options, runs=runs
        )
        proposal = agreement.proposal
        if not proposal.applied:
            proposal = structs.replace(proposal, files=self._files)
        if runs and old:
            proposal, new_secrets = with_change(proposal, old, self._operator, request)
        agreement = structs.replace(agreement, proposal=proposal)
        review.check_proposal(agreement, old)
        # Only decoding checks the patterns, and the others would refuse it without a reason.
        agreement = messages.decode(messages.encode(agreement), Agreement, "the proposal")
        return Progress(agreement, {}, dict(self._others), new_secrets=new_secrets)

    def described(self) -> list[str]:
        return review.describe(self._proposal, self._last_seen) + review.main_terms(self._proposal)

    def run(self) -> Waits[Agreement]:
        progress, tell = self._progress, self._person.tell
        if not progress.is_done:
            self._person.passphrase()
            for line in self.described():
                tell(line)
            if self._request.changes and not self._is_begun:
                self._operator.confirm("Begin this change?")
        self._letters.write()
        file = self._letters.invite()
        if progress.is_done:
            is_repeatable = bool(self._proposal.replaced or self._request.new_secrets)
            again = " To do it once more, add --anew." * is_repeatable
            away = progress.absent_operators
            offer = " An operator who was away can still approve:" * bool(away)
            tell(f"This was done before.{again}{offer}")
            for name in away:
                tell(f"{name}: {invitations_in(self._data)[name]}")
            return progress.agreement
        operator_folder.offer_authorities(self._data, self._proposal)
        if not self._file.is_on_one_server:
            tell(f"Send each person their line of {file}, over an encrypted channel.")
            tell("That file is readable only while this command runs: open it in another terminal.")
        if self._proposal.is_new and not progress.agreement.vault and (lack := self._missing_gas()):
            tell(f"The launch needs {lack}. Send it on chain {self._file.vault.chain_id}.")
        if self._proposal.change and self._proposal.change.may_rotate:
            tell(f"With a new signer, {self._payer().address} will need that ETH.")
        for awaited in self._steps():
            yield from retried("the bucket", self._letters.write)
            yield awaited
            yield from retried("the bucket", self._letters.read)
        operator_folder.end_change(self._data, progress.agreement)
        progress.is_done = True
        yield from retried("the bucket", self._letters.write)
        return progress.agreement

    def _steps(self) -> Waits[None]:
        progress = self._progress
        if not progress.agreement.machines:
            yield from self._await_machines(Stage.JOINED, "to run `quorumbook join`")
            self._list_keys()
        if not progress.is_compared:
            yield f"{self._name} to compare the fingerprint"
            note_old_keys(progress.agreement, self._old, self._operator)
            operator_folder.keep_first_settings(self._data, self._old)
            compare_fingerprint(
                progress.agreement, self._operator, review.main_terms(self._proposal)
            )
            progress.is_compared = True
        if "approved" not in progress.signatures:
            if self._vault:
                yield from self._prepare_vault(self._vault)
            signatures = yield from self._await_operators("approved", "to run `quorumbook approve`")
            progress.rotation = yield from retried("the chain", self._rotation)
            self._share_secrets()
            progress.signatures["approved"] = signatures
        if not progress.are_installed:
            yield from self._await_machines(Stage.INSTALLED, "to install, with `quorumbook join`")
            finishing.note_rotation(self._data, progress)
            progress.are_installed = True
        if not progress.is_checked:
            yield from self._vote()
            progress.is_checked = True
        if "checked" not in progress.signatures:
            what = "to check the exchange, with `quorumbook approve`"
            progress.signatures["checked"] = yield from self._await_operators("checked", what)
        yield from self._await_machines(Stage.STARTED, "to start, with `quorumbook join`")
        if change := self._proposal.change:
            signatures = yield from self._await_operators(
                "published", "to run `quorumbook approve`"
            )
            publish = partial(publications.publish, self._proposal, signatures, self._person)
            yield from retried("the bucket", publish)
        yield from until_done("the nodes", self._unconfirmed_nodes)
        if not self._proposal.only_hosts or (change and change.renews):
            yield from until_done("the bucket", self._missing_backup)

    def _vote(self) -> Waits[None]:
        progress, proposal = self._progress, self._proposal
        if proposal.is_new and (vault := self._vault):
            wallets = [progress.agreement.keys[name] for name in self._gas_wallets()]
            yield from retried("the chain", lambda: vault.pay_gas(wallets, self._payer()))
        answers = progress.answers
        while proposal.change and (late := [h for h in self._hosts if not answers[h].has_switched]):
            yield f"{', '.join(late)} to go on, with `quorumbook join`"
        voting = Voting(self._operator, progress.agreement, is_first=True)

        def step() -> str:
            votes = voting.step()  # First, so that a leaver's key does not wait for the node.
            return members.move_node(self._data, proposal) or votes

        yield from until_done("the exchange", step)
        if not self._vault and not proposal.restore and (maker := progress.agreement.maker):
            markets = markets_of(proposal)
            needed = cash_needed(markets) if markets else 0
            fund = partial(fund_maker, self._data, maker, needed, self._file.house)
            for line in (yield from retried("the exchange", fund)):
                self._person.tell(line)

    def _rotation(self) -> Rotation | None:
        """Return the rotation that a change needs. Raises DeploymentError."""
        agreement, change = self._progress.agreement, self._proposal.change
        if self._vault and change and change.may_rotate and self._vault.unknown_signers(agreement):
            return rotating.prepare(self._vault.urls, agreement)
        return None

    def _await_machines(self, stage: Stage, what: str) -> Waits[None]:
        """Wait for the invited servers. One that leaves stops only when the others have started."""
        answers = self._progress.answers
        hosts = self._staying if stage is Stage.STARTED else self._hosts
        while late := [h for h in hosts if h not in answers or answers[h].stage < stage]:
            yield "this server" if self._file.is_on_one_server else f"{', '.join(late)} {what}"

    def _await_operators(self, purpose: Purpose, what: str) -> Waits[dict[str, bytes]]:
        """Return enough signatures. Each new operator must approve, to show that the key works."""
        agreement, answers = self._progress.agreement, self._progress.answers
        needs_all, change = self._proposal.is_new, self._proposal.change
        newcomers = change.newcomers if change and purpose == "approved" else []
        deciders = self._proposal.deciders
        found = {messages.public_of(self._key): agreement.sign(purpose, self._key)}
        while True:
            for name in self._others.keys() & answers.keys():
                found[self._others[name]] = answers[name].signatures.get(purpose, b"")
            signers = agreement.signed_by(purpose, found, found.keys())
            valid = signers & deciders
            late = [name for name, key in self._others.items() if key in deciders - valid]
            if len(valid) < self._proposal.signatures_needed or (late and needs_all):
                yield f"{(' and ' if needs_all else ' or ').join(late)} {what}"
            elif late := [name for name in newcomers if self._others[name] not in signers]:
                yield f"{' and '.join(late)} {what}"
            else:
                return {key: found[key] for key in valid}
            if needs_all and purpose == "checked":
                voting = Voting(self._operator, agreement, is_first=True)
                yield from retried("the exchange", voting.second_late_limit)

    def _list_keys(self) -> None:
        progress = self._progress
        old = self._old.agreement if self._old and self._proposal.only_hosts else None
        machines = {h: one for h, one in old.machines.items() if h in self._needs} if old else {}
        for host in self._staying:
            machines[host] = MachineKeys(progress.identities[host], progress.answers[host].keys)
        agreement = structs.replace(progress.agreement, machines=machines)
        check_keys(agreement, self._needs)
        if old:
            review.check_other_machines(agreement, old, self._data)
        progress.agreement = agreement

    def _payer(self) -> LocalAccount:
        return local_account(operator_folder.gas_key(self._data))

    def _gas_wallets(self) -> list[str]:
        keys = (key for needs in self._needs.values() for key in needs.keys)
        return [one.name for one in keys if one.kind == "wallet" and one.name != "maker-wallet"]

    def _missing_gas(self) -> str:
        needed = GAS_WEI * (len(self._gas_wallets()) + 1)
        lack = self._vault.missing_gas(self._payer(), needed) if self._vault else 0
        return gas_text(lack, self._payer()) if lack else ""

    def _prepare_vault(self, vault: VaultWork) -> Waits[None]:
        """Deploy and check it. Nobody signs one that a killed command has left."""
        progress = self._progress
        if not progress.agreement.vault:
            yield from until_done("the chain", self._missing_gas)
            found, block = vault.deploy(progress.agreement, self._payer())
            progress.agreement = structs.replace(progress.agreement, vault=found, vault_block=block)
            self._letters.save()
        yield from retried("the chain", lambda: vault.check(progress.agreement))
        if self._proposal.is_new:
            write = partial(vault.write_explorer_input, progress.agreement, self._data / EXPLORER)
            yield from retried("the chain", write)

    def _share_secrets(self) -> None:
        progress, data = self._progress, self._data
        operator_folder.end_previous_change(data, self._proposal)
        operator_folder.adopt_secrets(data, self._proposal, progress.new_secrets)
        own = proposing.operators_secrets(data, is_first=True)
        earlier = self._old.agreement.proposal.markets if self._old else {}
        finishing.note_markets(data, self._proposal, earlier)  # The next line replaces `earlier`.
        operator_folder.write_folder(data, progress.agreement, own)
        finishing.note_tasks(data, self._proposal, self._needs)
        operator_folder.write_operator_safe(data, self._person)
        shares = dict.fromkeys(self._others, proposing.operators_secrets(data, is_first=False))
        for host in self._hosts:
            needs = self._needs.get(host, Needs())
            shares[host] = proposing.machines_secrets(self._operator, self._proposal, host, needs)
        for name, share in shares.items():
            progress.sealed[name] = messages.seal(share, progress.identities[name])
        progress.new_secrets = {}

    def _unconfirmed_nodes(self) -> str:
        deployment = open_deployment(self._data)
        for number, status in poll_status(deployment).items():
            if (host := deployment.member(number).host) not in self._hosts:
                continue
            if status is None or status.recovering:
                return f"the node on {host} to catch up"
            own = status.confirmation
            if self._vault and (own.waits_for or not (own.has_key and own.stated_index)):
                return f"the node on {host} to confirm the log (`quorumbook doctor` says more)"
        return ""

    def _missing_backup(self) -> str:
        """Return "" once a restore would work with the operators' new safes."""
        address, replicas = self._proposal.store, replicas_of(self._progress.agreement) or None
        key = proposing.operators_secrets(self._data, is_first=False).backup_key
        store = restored_data.open_backups(address, key, self._person.environment)
        quiet = changed(self._person, tell=lambda _: None)
        try:
            restored_data.confirmed_point(store, replicas, self._data, quiet)
        except StoreError, FileNotFoundError:  # Too early, its message speaks of a forgery.
            return f"a confirmed backup in {address} (the units quorumbook-backup@N make it)"
        return ""
