"""Binds a vault, collects the replicas' signatures of a batch, and records when it is final."""

from typing import Final

from librt.strings import read_i16_le, read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import limits, since, vault_commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, DIGEST_SIZE
from quorumbook.node.domain.vault_records import SLOTS_SHIFT
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_batch import Batch, Signature
from quorumbook.node.engine.settlement.batch_builder import resume_batches
from quorumbook.node.engine.settlement.fallback_prices import FALLBACK_REVISION
from quorumbook.node.engine.settlement.gas_budget import fits, stays_within
from quorumbook.node.engine.settlement.inbox import (
    consume_agreed_entries,
    delete_revoked,
    open_vault_account,
    record_inbox_entry,
    report_of,
)
from quorumbook.node.engine.settlement.pieces import (
    ROOT_VERSION,
    WIDEST_EVENT,
    delete_pieces,
    has_pieces,
)
from quorumbook.node.engine.settlement.position_changes import update_backlog
from quorumbook.node.engine.settlement.silence import expect_next_report
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State

BATCHES_A_COMMAND: Final[i64] = 64
"""Final batches that one command deletes. The remaining ones follow with the next commands."""


def execute_replica_command(
    state: State, kind: i64, key: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Execute a command of a replica: a report about the inbox or the chain, or its signature."""
    vault = state.vault
    if vault is None:
        return Code.VAULT_NOT_BOUND
    expect_next_report(state)
    if kind == vault_commands.INBOX_SEEN:
        return record_inbox_entry(state, vault, key, frame, offset, result)
    if kind == vault_commands.BATCH_SIGN:
        return add_signature(state, vault, key, frame, offset, result)
    require(kind == vault_commands.VAULT_SEEN, "a replica's command without a handler")
    return record_vault_progress(state, vault, key, frame, offset, result)


def bind(state: State, frame: bytes, offset: i64, result: CommandResult) -> Code:
    """Bind the venue to a vault.

    All deposits and withdrawals go through it from now on, and its first account receives the fees.
    """
    chain_id = read_i64_le(frame, offset + vault_commands.VAULT_BIND_CHAIN_ID)
    start = offset + vault_commands.VAULT_BIND_VAULT
    address = frame[start : start + ADDRESS_SIZE]
    start = offset + vault_commands.VAULT_BIND_FEE_OWNER
    fee_owner = frame[start : start + ADDRESS_SIZE]
    nobody = b"\x00" * ADDRESS_SIZE
    if state.vault is not None:
        return Code.VAULT_BOUND
    if chain_id < 1 or address == nobody or fee_owner == nobody or fee_owner == address:
        return Code.VAULT_INVALID
    version: i64 = 0
    if state.rules_version >= since.BINDING_NAMES_VAULT_VERSION:
        version = i32_at(frame, offset + vault_commands.VAULT_BIND_VERSION)
    if version < 0 or version > ROOT_VERSION:
        return Code.VAULT_INVALID
    if state.treasury.deposits != 0:
        return Code.ALREADY_FUNDED
    widest: i64 = max(state.registers.widest_event, state.limits[limits.MARKETS_PER_EVENT])
    gas: i64 = state.limits[limits.BATCH_GAS]
    if not (widest <= WIDEST_EVENT if version == ROOT_VERSION else fits(gas, widest)):
        return Code.BATCH_TOO_LARGE
    vault = Vault(state.pages, chain_id, address)
    vault.version = version
    note_revision(state, vault, i32_at(frame, offset + vault_commands.VAULT_BIND_REVISION))
    state.vault = vault
    expect_next_report(state)
    account = open_vault_account(state, vault, fee_owner).account
    state.touch(state.treasury_page)
    state.touch(account.page)
    ledger.name_fee_account(account, state.treasury)
    state.writer.vault_bound(vault, account.number)
    result.value = account.number
    return Code.OK


def add_signature(
    state: State, vault: Vault, key: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Keep a replica's signature with its batch; replicas that differ are an alarm."""
    sequence = read_i64_le(frame, offset + vault_commands.BATCH_SIGN_BATCH)
    start = offset + vault_commands.BATCH_SIGN_DIGEST
    digest = frame[start : start + DIGEST_SIZE]
    start = offset + vault_commands.BATCH_SIGN_SIGNATURE
    signature = frame[start : start + vault_commands.CHAIN_SIGNATURE_SIZE]
    version: i64 = 0
    if state.rules_version >= since.SIGNATURES_NAME_VAULT_VERSION:
        version = i32_at(frame, offset + vault_commands.BATCH_SIGN_VAULT_VERSION)
    batch = vault.batches.get(sequence)
    if batch is None:
        return Code.UNKNOWN_BATCH
    place = place_for(state, batch, key)
    for other in batch.signatures:
        if other.place != place and other.digest != digest:
            state.touch(vault.page)
            vault.disputes += 1
            state.writer.batch_disputed(sequence, key.number, other.key)
            break
    number = (sequence << SLOTS_SHIFT) | place
    fresh = Signature(sequence, key.number, place, digest, signature, version)
    if state.rules_version >= since.FALLBACK_PRICES:
        revision = read_i16_le(frame, offset + vault_commands.BATCH_SIGN_VAULT_REVISION)
        fresh.vault_revision = i64(revision)
    if place < len(batch.signatures):
        vault.signature_pages.drop(number)
        batch.signatures[place] = fresh
    else:
        state.touch(batch.page)
        batch.signatures.append(fresh)
    vault.signature_pages.put(number, fresh)
    for other in batch.signatures:
        if other.digest == digest:
            result.value += 1
    if version > vault.version:
        learn_version(state, vault, batch, version)
    if not vault.has_fallbacks:
        learn_revision(state, vault, batch, fresh.vault_revision)
    return Code.OK


def learn_version(state: State, vault: Vault, batch: Batch, version: i64) -> None:
    """Note the version of the vault's contract, if a majority of replicas names it with a batch."""
    count: i64 = 0
    for signature in batch.signatures:
        key = state.key(signature.key)
        if signature.vault_version == version and key is not None and key.counts_for_quorum:
            count += 1
    if count >= majority(state):
        state.touch(vault.page)
        vault.version = version
        if has_pieces(state, vault):
            update_backlog(state)


def learn_revision(state: State, vault: Vault, batch: Batch, revision: i64) -> None:
    """Note the vault's revision, if a majority of replicas names it with a batch."""
    count: i64 = 0
    for signature in batch.signatures:
        key = state.key(signature.key)
        if signature.vault_revision == revision and key is not None and key.counts_for_quorum:
            count += 1
    if count >= majority(state):
        note_revision(state, vault, revision)


def note_revision(state: State, vault: Vault, revision: i64) -> None:
    """Give pieces fallback prices from now on, if a vault of this revision reads them."""
    has_rules = state.rules_version >= since.FALLBACK_PRICES
    if has_rules and has_pieces(state, vault) and revision >= FALLBACK_REVISION:
        vault.set_revision(revision)


def majority(state: State) -> i64:
    """Return how many replicas are more than half of them."""
    return state.registers.replica_count // 2 + 1  # Rounds down.


def place_for(state: State, batch: Batch, key: Key) -> i64:
    """Return the index for a key's signature: its own, or that of a revoked key."""
    place: i64 = len(batch.signatures)
    for other in batch.signatures:
        if other.key == key.number:
            return other.place
        signer = state.key(other.key)
        if signer is None or signer.revoked != 0:
            place = other.place
    return place


def record_vault_progress(
    state: State, vault: Vault, key: Key, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Record the last batch that a replica has seen. A majority decides what is confirmed."""
    posted = read_i64_le(frame, offset + vault_commands.VAULT_SEEN_POSTED)
    safe = read_i64_le(frame, offset + vault_commands.VAULT_SEEN_SAFE)
    final = read_i64_le(frame, offset + vault_commands.VAULT_SEEN_FINAL)
    if not 0 <= final <= safe <= posted <= vault.sequence:
        return Code.PROGRESS_INVALID
    report = report_of(vault, key)
    state.touch(report.page)
    report.posted = posted
    report.safe = safe
    report.final = final
    update_confirmations(state, vault)
    delete_final(state, vault)
    result.value = vault.final
    return Code.OK


def update_confirmations(state: State, vault: Vault) -> None:
    """Announce the confirmed batches if they have changed. A final batch stays final."""
    witnesses = [witness for witness in vault.witnesses.values() if witness.key.counts_for_quorum]
    final = max(vault.final, seen_by_most(state, [report.final for report in witnesses]))
    safe = max(final, seen_by_most(state, [report.safe for report in witnesses]))
    posted = max(safe, seen_by_most(state, [report.posted for report in witnesses]))
    if posted != vault.posted or safe != vault.safe or final != vault.final:
        state.touch(vault.page)
        for sequence in range(vault.posted + 1, posted + 1):
            delete_pieces(state, vault, sequence)
        vault.posted = posted
        vault.safe = safe
        vault.final = final
        if has_pieces(state, vault) and posted == vault.sequence:
            resume_batches(state, vault)
        update_backlog(state)
        state.writer.batches_settled(vault)


def seen_by_most(state: State, seen: list[int]) -> i64:
    """Return the last batch that a majority of replicas has seen, 0 if too few have reported."""
    needed = majority(state)
    if len(seen) < needed:
        return 0
    return sorted(seen, reverse=True)[needed - 1]


def delete_final(state: State, vault: Vault) -> None:
    """Delete batches that are final, a few at a time.

    The last one stays: everything before it in the log is final too, and clients may ask for it.
    """
    left = BATCHES_A_COMMAND
    state.touch(vault.page)
    while vault.oldest < vault.final and left > 0:
        delete_batch(state, vault, vault.batches[vault.oldest])
        vault.oldest += 1
        left -= 1


def delete_batch(state: State, vault: Vault, batch: Batch) -> None:
    """Delete a batch with its signatures and its payload."""
    for signature in batch.signatures:
        vault.signature_pages.drop((batch.sequence << SLOTS_SHIFT) | signature.place)
    state.touch(batch.payload)
    batch.payload.payload = b""
    if batch.sequence in vault.pieces:
        vault.pieces_pages.drop(batch.sequence)
        del vault.pieces[batch.sequence]
    vault.batch_pages.drop(batch.sequence)
    del vault.batches[batch.sequence]


def allows_limit(state: State, number: i64, value: i64) -> bool:
    """Return whether every batch or piece fits with one limit at another value."""
    vault = state.vault
    if vault is None:
        return True
    if has_pieces(state, vault):
        return number != limits.MARKETS_PER_EVENT or value <= WIDEST_EVENT
    return stays_within(state.limits, state.registers.widest_event, number, value)


def count_anew(state: State) -> None:
    """Count the replicas' reports again after a key was revoked or counts again."""
    vault = state.vault
    if vault is not None:
        delete_revoked(vault)
        consume_agreed_entries(state, vault)
        update_confirmations(state, vault)


def is_vaults(kind: i64) -> bool:
    """Return whether an operator's command moves money, which only a bound vault may do."""
    if kind == layout.DEPOSIT or kind == layout.WITHDRAW_CONFIRM:
        return True
    return kind == layout.FEE_ACCOUNT_NAME
