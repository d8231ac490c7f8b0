"""`quorumbook approve`: another operator checks the first one's work, signs it and votes."""

from typing import Final

from msgspec import Struct

from quorumbook.cluster.operations.launch import messages, operator_folder, review, signed_settings
from quorumbook.cluster.operations.launch.guest import ALL_KEYS, Guest
from quorumbook.cluster.operations.launch.key_lists import (
    check_keys,
    compare_fingerprint,
    note_old_keys,
)
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    Answer,
    Letter,
    Proposal,
    Purpose,
    Secrets,
)
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.proposing import ask_for_bucket_key
from quorumbook.cluster.operations.launch.quoting import short_errors, shortened
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE, Safe
from quorumbook.cluster.operations.launch.settings import markets_of, needs_of
from quorumbook.cluster.operations.launch.signed_settings import version_of
from quorumbook.cluster.operations.launch.upkeep.catching_up import with_newest
from quorumbook.cluster.operations.launch.vault import VaultWork
from quorumbook.cluster.operations.launch.voting import Voting
from quorumbook.cluster.operations.launch.waiting import (
    RefusedError,
    Waits,
    retried,
    reworded,
    until_done,
)
from quorumbook.cluster.operations.public_file.exchange_file import merged_text
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.secret_files import replace

_FILE: Final = "approval.json"
_UNDONE: Final = (
    "THIS RESTORE HAS UNDONE SETTINGS that your safe has: see the difference above. Tell all "
    "operators, and apply them again. `quorumbook safe open` gives you that exchange.toml"
)


class _Progress(Struct):
    """Saved before each signature, so that one proposal never gets two different ones."""

    agreement: Agreement
    signed: list[Purpose]
    has_folder: bool = False


def approve(invitation: str, operator: Operator) -> Waits[Agreement]:
    """Take part until the exchange runs. Raises DeploymentError, OSError."""
    with short_errors():
        return (yield from reworded(_approve(invitation, operator), shortened))


def _approve(invitation: str, operator: Operator) -> Waits[Agreement]:
    guest = Guest(invitation)
    first = yield from guest.letter()
    if guest.name not in first.agreement.proposal.file.operators:
        raise RefusedError(f"this invitation is for the machine {guest.name}: use `join` there")
    with locked(operator.data):
        agreement = yield from _take_part(guest, first, operator)
    yield from guest.letter("the programs to start", lambda one: one.is_done)
    with locked(operator.data):
        operator_folder.end_change(operator.data, agreement)
    return agreement


def _take_part(guest: Guest, first: Letter, operator: Operator) -> Waits[Agreement]:
    proposed = first.agreement
    data, file, saved = operator.data, proposed.proposal.file, operator.data / _FILE
    old = operator_folder.old_safe(operator)
    name, key = operator_folder.own_key(data, file)
    if name != guest.name:
        raise RefusedError(f"this invitation is for {guest.name}, and your key is that of {name}")
    found = messages.decode(saved.read_bytes(), _Progress, saved) if saved.exists() else None
    if found is None or found.agreement.proposal != proposed.proposal:
        found = _Progress((yield from _check(guest, first, operator, old)), ["approved"])
    progress, agreement = found, found.agreement

    def answer() -> Waits[None]:
        replace(saved, messages.encode(progress))
        signatures = {purpose: agreement.sign(purpose, key) for purpose in progress.signed}
        return guest.answer(Answer(signatures=signatures), key)

    yield from answer()
    if not progress.has_folder:
        letter = yield from guest.signed_letter("approved", agreement, file.operators.values())
        secrets = messages.unseal(letter.secrets, Secrets, key)
        if not secrets.backup_key:
            raise RefusedError("the letter lacks the key with which you could restore the exchange")
        operator_folder.end_previous_change(data, agreement.proposal)
        operator_folder.write_folder(data, agreement, secrets)
        operator_folder.write_operator_safe(data, operator.person)
        progress.has_folder = True
        replace(saved, messages.encode(progress))
    if "checked" not in progress.signed and not _is_newcomer(guest, agreement.proposal):
        letter = yield from guest.letter("all machines to install", lambda one: one.are_installed)
        if "checked" in letter.signatures and not agreement.proposal.is_new:
            return agreement  # The others have voted, and the keys may have changed again since.
        yield from until_done("the exchange", Voting(operator, agreement, is_first=False).step)
        progress.signed += ["checked", "published"] if agreement.proposal.change else ["checked"]
        yield from answer()
    return agreement


def _check(guest: Guest, first: Letter, operator: Operator, old: Safe | None) -> Waits[Agreement]:
    """Return the whole agreement, once the person and the chain have confirmed it."""
    proposed = first.agreement
    data, person, proposal = operator.data, operator.person, proposed.proposal
    person.check_release(proposal.file.release)
    old = _earlier_files(guest, first, operator, old)
    last_seen, is_late = old, old is not None and _is_finished(first, old)
    only_follows = _has_news(proposal, old) and (old is None or is_late)
    known = version_of(old.applied) if old else 0
    if old is not None and is_late:
        old = _as_of(old, proposal)
    elif old is not None and not proposal.is_new:
        if proposal.restore:
            ask_for_bucket_key(old.file.backups, operator)
        # The leader may name a copy of the bucket that lacks the last change.
        old = with_newest(old, [old.file.backups, proposal.file.backups], operator)
    if not only_follows:
        review.check_proposal(proposed, old)
    elif old is not None:
        _require_later(proposed, old)
    needs, vault = needs_of(proposal), VaultWork(proposal.file, person)
    person.passphrase()
    operator_folder.offer_authorities(data, proposal)
    for line in review.describe(proposal, old if is_late and proposal.only_hosts else last_seen):
        person.tell(line)
    if markets := markets_of(proposal, data / "proposed"):
        person.tell(f"Read {markets.path} too: resolvers believe the sources that it names.")
    if proposal.is_new:
        yield from retried("the chain", vault.check_terms)
    listed = (yield from guest.letter(ALL_KEYS, lambda one: one.agreement.machines)).agreement
    if is_late:
        if listed != proposed:
            raise RefusedError("the first operator has changed a key or the vault meanwhile")
        person.tell(
            "A quorum has finished this already. Your approval only updates your own files."
        )
        if proposal.restore and known > version_of(proposal.applied):
            person.warn(_UNDONE)
    check_keys(listed, needs)
    note_old_keys(listed, old, operator)
    operator_folder.keep_first_settings(data, old)
    compare_fingerprint(listed, operator, review.main_terms(proposal))
    if proposal.is_new:
        awaited = f"{proposal.first_operator} to deploy the vault"
        proposed = (yield from guest.letter(awaited, lambda one: one.agreement.vault)).agreement
    agreement = Agreement(proposal, listed.machines, proposed.vault, proposed.vault_block)
    reaches_nodes = not only_follows and not _is_newcomer(guest, proposal)
    if proposal.only_hosts and old is not None and reaches_nodes:
        review.check_other_machines(agreement, old.agreement, data)
    yield from retried("the chain", lambda: vault.check(agreement))
    return agreement


def _earlier_files(
    guest: Guest, first: Letter, operator: Operator, safe: Safe | None
) -> Safe | None:
    """Return the files against which a proposal is checked: the folder's, or the safe's."""
    proposal = first.agreement.proposal
    if _is_newcomer(guest, proposal):  # The nodes do not know that key yet.
        own = operator_folder.own_files(operator.data)
        if AGREEMENT in own.files:  # From an interrupted attempt.
            return own
        operator_folder.require_no_exchange(operator.data)
        return None
    if not proposal.only_hosts:
        operator_folder.require_no_exchange(operator.data)
        return safe
    own = operator_folder.own_files(operator.data)
    if _has_news(proposal, own) and _is_finished(first, own):
        return own  # They may not reach the nodes any more.
    return operator_folder.current_files(operator.data)


def _has_news(proposal: Proposal, old: Safe | None) -> bool:
    """Return whether it is a change, or a replacement after one that the operator has missed."""
    is_ahead = old is not None and proposal.serial > old.agreement.proposal.serial
    return proposal.change is not None or is_ahead


def _is_newcomer(guest: Guest, proposal: Proposal) -> bool:
    """Return whether it admits this operator, whose signature only shows that the key works."""
    return proposal.change is not None and guest.name in proposal.change.newcomers


def _require_later(proposed: Agreement, old: Safe) -> None:
    """Check a change that a quorum has finished. It may follow others that this operator missed."""
    old.require_exchange(proposed)
    before, proposal = old.agreement.proposal, proposed.proposal
    is_later = proposal.serial > before.serial and proposal.restore_number >= before.restore_number
    if not is_later and proposal != before:
        raise RefusedError("your files are newer than this invitation, so nothing was changed")


def _is_finished(letter: Letter, old: Safe) -> bool:
    """Return whether a quorum has completed the procedure while this operator was away."""
    proposal = letter.agreement.proposal
    quorum, known = proposal.quorum, set(old.file.operators.values()) - old.quorum.revoked
    operators = known & proposal.deciders
    signers = letter.agreement.signed_by("checked", letter.signatures.get("checked", {}), operators)
    return len(signers) >= max(old.quorum.size, quorum.size)


def _as_of(old: Safe, proposal: Proposal) -> Safe:
    """Return an operator's files without the changes that were applied after a proposal."""
    if version_of(old.applied) <= version_of(proposal.applied):
        return old
    files = {name: one for name, one in old.files.items() if name != signed_settings.FILE}
    files[PUBLIC_FILE] = merged_text(old.read(PUBLIC_FILE).decode(), proposal.text).encode()
    return Safe(files, old.origin).with_applied(proposal.applied)
