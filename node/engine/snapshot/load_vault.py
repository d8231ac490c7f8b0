"""Loads the vault, its accounts and its batches."""

from librt.strings import read_i16_le, read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import identifiers, vault_records
from quorumbook.node.domain.vault_commands import CHAIN_SIGNATURE_SIZE, CHAIN_VALUE_SIZE
from quorumbook.node.engine.records.background_job import EXIT_VAULT
from quorumbook.node.engine.records.fallback import ESTABLISHED, FLAG_BITS, LATE, UNTRADED
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import BEGINS, PRICED
from quorumbook.node.engine.records.replica_report import (
    ReplicaReport,
    ReportedEntry,
    index_of_entry,
)
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_account import (
    GONE,
    IDLE,
    PositionChange,
    VaultAccount,
    mark_exiting,
)
from quorumbook.node.engine.records.vault_batch import Batch, PayloadPage, Pieces, Signature
from quorumbook.node.engine.settlement.position_changes import update_backlog
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.state import State


def load_vault_record(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load one record."""
    if kind == vault_records.VAULT:
        load_vault(state, value)
        return
    vault = state.vault
    if vault is None:
        raise SnapshotError("a record of a vault's has no vault")
    if kind == vault_records.HOLDER:
        load_vault_account(state, vault, value, offset)
    elif kind == vault_records.LANE:
        load_position_change(state, vault, value, offset)
    elif kind == vault_records.POOL:
        load_pooled(state, vault, value, offset)
    elif kind == vault_records.FALLBACK:
        load_fallback(state, vault, value, offset)
    elif kind == vault_records.REVISION:
        vault.set_revision(read_i64_le(value, offset + vault_records.REVISION_NUMBER))
    elif kind == vault_records.BATCH:
        load_batch(vault, value, offset)
    elif kind == vault_records.SIGNATURE:
        load_signature(vault, value, offset)
    elif kind == vault_records.PIECES:
        load_pieces(vault, value, offset)
    elif kind == vault_records.SETTLERS:
        vault.settlers.set(read_i64_le(value, offset + vault_records.SETTLERS_SILENT_AT))
    elif kind == vault_records.SIGHTING:
        load_reported_entry(vault, value, offset)
    else:
        load_replica_report(state, vault, value, offset)


def load_vault(state: State, value: bytes) -> None:
    """Load the VAULT record."""
    start = vault_records.VAULT_ADDRESS
    address = value[start : start + identifiers.ADDRESS_SIZE]
    vault = Vault(state.pages, read_i64_le(value, vault_records.VAULT_CHAIN_ID), address)
    vault.version = i32_at(value, vault_records.VAULT_VERSION)
    vault.inbox_cursor = read_i64_le(value, vault_records.VAULT_INBOX_CURSOR)
    start = vault_records.VAULT_INBOX_HASH
    vault.inbox_hash = value[start : start + identifiers.DIGEST_SIZE]
    vault.sequence = read_i64_le(value, vault_records.VAULT_SEQUENCE)
    vault.posted = read_i64_le(value, vault_records.VAULT_POSTED)
    vault.safe = read_i64_le(value, vault_records.VAULT_SAFE)
    vault.final = read_i64_le(value, vault_records.VAULT_FINAL)
    vault.oldest = read_i64_le(value, vault_records.VAULT_OLDEST)
    vault.fees = read_i64_le(value, vault_records.VAULT_FEES)
    vault.gas = read_i64_le(value, vault_records.VAULT_GAS)
    vault.lanes_made = read_i64_le(value, vault_records.VAULT_LANES_MADE)
    vault.disputes = read_i64_le(value, vault_records.VAULT_DISPUTES)
    state.vault = vault


def load_vault_account(state: State, vault: Vault, value: bytes, offset: i64) -> None:
    """Load a HOLDER record."""
    account = state.account(i32_at(value, offset + vault_records.HOLDER_ACCOUNT))
    if account is None or i32_at(value, offset + vault_records.HOLDER_NUMBER) != len(
        vault.accounts
    ):
        raise SnapshotError("a holder or its account is missing")
    start = offset + vault_records.HOLDER_OWNER
    owner = value[start : start + identifiers.ADDRESS_SIZE]
    vault_account = VaultAccount(len(vault.accounts), account, owner, vault.next_slot_group())
    vault_account.exit_state = i32_at(value, offset + vault_records.HOLDER_LEAVING)
    vault_account.cash = read_i64_le(value, offset + vault_records.HOLDER_CASH)
    vault_account.key = read_i64_le(value, offset + vault_records.HOLDER_KEY)
    vault.add_vault_account(vault_account)


def load_position_change(state: State, vault: Vault, value: bytes, offset: i64) -> None:
    """Load a LANE record; positions find it when they change."""
    vault_account = vault.vault_account(i32_at(value, offset + vault_records.LANE_HOLDER))
    market = state.market_or_parlay(i32_at(value, offset + vault_records.LANE_MARKET))
    if vault_account is None or market is None:
        raise SnapshotError("a lane's holder or market is missing")
    position_change = PositionChange(
        read_i64_le(value, offset + vault_records.LANE_NUMBER), vault_account, market
    )
    position_change.before = read_i64_le(value, offset + vault_records.LANE_BEFORE)
    position_change.change = read_i64_le(value, offset + vault_records.LANE_CHANGE)
    position_change.value = read_i64_le(value, offset + vault_records.LANE_VALUE)
    position_change.state = read_i64_le(value, offset + vault_records.LANE_STATE)
    if position_change.state < IDLE or position_change.state >= GONE:
        raise SnapshotError("a lane has no such state")
    vault.add_position_change(position_change)
    if position_change.before != 0:
        position_change.slot.used += 1
    if position_change.state != IDLE:
        vault.carry(position_change)
        # Their gas is in the vault's record.
        position_change.slot.batch = vault.sequence + 1
        vault_account.slot_group.batch = vault.sequence + 1


def load_pooled(state: State, vault: Vault, value: bytes, offset: i64) -> None:
    """Load a POOL record."""
    market = state.market_or_parlay(i32_at(value, offset + vault_records.POOL_MARKET))
    if market is None:
        raise SnapshotError("a pooled market is missing")
    pool = i32_at(value, offset + vault_records.POOL_POOL)
    standing = i32_at(value, offset + vault_records.POOL_STATE)
    pooled = vault.add_pooled(market, pool, standing)
    if i32_at(value, offset + vault_records.POOL_POSTPONED) != 0:
        pooled.is_postponed = True
        vault.postponed.append(market)
    if standing == BEGINS and pool == market.number:
        vault.beginning.append(market)
    if standing != PRICED and market.is_settled:
        vault.priced.append(market)


def load_fallback(state: State, vault: Vault, value: bytes, offset: i64) -> None:
    """Load a FALLBACK record."""
    market = state.market_or_parlay(i32_at(value, offset + vault_records.FALLBACK_MARKET))
    if market is None or market.pooled is None:
        raise SnapshotError("the market of a fallback price is missing, or in no pool")
    fallback = vault.fallback_of(market)
    fallback.start = i32_at(value, offset + vault_records.FALLBACK_START)
    flags = i32_at(value, offset + vault_records.FALLBACK_FLAGS)
    fallback.is_established = flags & ESTABLISHED != 0
    fallback.is_untraded = flags & UNTRADED != 0
    fallback.is_late = flags & LATE != 0
    fallback.ratio = flags >> FLAG_BITS
    fallback.is_due = i32_at(value, offset + vault_records.FALLBACK_DUE) != 0
    fallback.published = read_i64_le(value, offset + vault_records.FALLBACK_PUBLISHED)
    fallback.value = read_i64_le(value, offset + vault_records.FALLBACK_VALUE)
    fallback.lots = read_i64_le(value, offset + vault_records.FALLBACK_LOTS)
    fallback.ends_at = read_i64_le(value, offset + vault_records.FALLBACK_ENDS_AT)
    fallback.pair = read_i64_le(value, offset + vault_records.FALLBACK_PAIR)
    if fallback.is_due:
        vault.revalued.append(market)


def load_batch(vault: Vault, value: bytes, offset: i64) -> None:
    """Load a BATCH record; its payload and signatures follow."""
    batch = Batch(
        read_i64_le(value, offset + vault_records.BATCH_SEQUENCE),
        read_i64_le(value, offset + vault_records.BATCH_LOG_INDEX),
        read_i64_le(value, offset + vault_records.BATCH_STAMP),
    )
    batch.inbox_cursor = read_i64_le(value, offset + vault_records.BATCH_INBOX_CURSOR)
    start = offset + vault_records.BATCH_INBOX_HASH
    batch.inbox_hash = value[start : start + identifiers.DIGEST_SIZE]
    start = offset + vault_records.BATCH_STATE_DIGEST
    batch.state_digest = value[start : start + identifiers.DIGEST_SIZE]
    batch.payload_size = i32_at(value, offset + vault_records.BATCH_PAYLOAD_SIZE)
    vault.add_batch(batch)


def load_payload(state: State, sequence: i64, value: bytes) -> None:
    """Load the page with a batch's payload."""
    batch = None if state.vault is None else state.vault.batches.get(sequence)
    if batch is None or not 0 <= len(value) - batch.payload_size < vault_records.PAYLOAD_SIZE:
        raise SnapshotError("a payload's batch is missing, or of another size")
    batch.payload = PayloadPage(sequence, value[: batch.payload_size])
    state.pages.touch(batch.payload)


def load_pieces(vault: Vault, value: bytes, offset: i64) -> None:
    """Load a PIECES record; its pieces follow."""
    pieces = Pieces(read_i64_le(value, offset + vault_records.PIECES_SEQUENCE))
    pieces.count = read_i64_le(value, offset + vault_records.PIECES_COUNT)
    pieces.lanes = read_i64_le(value, offset + vault_records.PIECES_LANES)
    pieces.size = read_i64_le(value, offset + vault_records.PIECES_BYTES)
    pieces.is_deleted = read_i64_le(value, offset + vault_records.PIECES_DELETED) != 0
    vault.add_pieces(pieces)
    if pieces.sequence > vault.sequence:
        vault.gas -= pieces.size  # The VAULT record has the sum.


def load_piece(state: State, number: i64, value: bytes) -> None:
    """Load the page with a piece."""
    vault = state.vault
    pieces = None if vault is None else vault.pieces.get(number >> vault_records.PIECES_SHIFT)
    if vault is None or pieces is None:
        raise SnapshotError("a piece's batch is missing")
    state.pages.touch(vault.store_piece(pieces, value))


def load_signature(vault: Vault, value: bytes, offset: i64) -> None:
    """Load a SIGNATURE record."""
    batch = vault.batches.get(read_i64_le(value, offset + vault_records.SIGNATURE_SEQUENCE))
    place = i32_at(value, offset + vault_records.SIGNATURE_PLACE)
    if batch is None or place != len(batch.signatures):
        raise SnapshotError("a signature or its batch is missing")
    digest = offset + vault_records.SIGNATURE_DIGEST
    start = offset + vault_records.SIGNATURE_SIGNATURE
    signature = Signature(
        batch.sequence,
        i32_at(value, offset + vault_records.SIGNATURE_KEY),
        place,
        value[digest : digest + identifiers.DIGEST_SIZE],
        value[start : start + CHAIN_SIGNATURE_SIZE],
        i32_at(value, offset + vault_records.SIGNATURE_VAULT_VERSION),
    )
    signature.vault_revision = i64(
        read_i16_le(value, offset + vault_records.SIGNATURE_VAULT_REVISION)
    )
    batch.signatures.append(signature)
    vault.signature_pages.put((batch.sequence << vault_records.SLOTS_SHIFT) | place, signature)


def load_replica_report(state: State, vault: Vault, value: bytes, offset: i64) -> None:
    """Load a REPLICA record; the replica's reported inbox entries follow."""
    key = state.key(read_i64_le(value, offset + vault_records.REPLICA_KEY))
    if key is None:
        raise SnapshotError("a replica's key is missing")
    report = ReplicaReport(key)
    report.posted = read_i64_le(value, offset + vault_records.REPLICA_POSTED)
    report.safe = read_i64_le(value, offset + vault_records.REPLICA_SAFE)
    report.final = read_i64_le(value, offset + vault_records.REPLICA_FINAL)
    report.page = vault.witness_pages.put(key.number, report)
    vault.add_report(report)


def load_reported_entry(vault: Vault, value: bytes, offset: i64) -> None:
    """Load a SIGHTING record."""
    report = vault.witnesses.get(i32_at(value, offset + vault_records.SIGHTING_KEY))
    if report is None:
        raise SnapshotError("a sighting's replica is missing")
    owner = offset + vault_records.SIGHTING_OWNER
    start = offset + vault_records.SIGHTING_VALUE
    entry_hash = offset + vault_records.SIGHTING_HASH
    entry = ReportedEntry(
        read_i64_le(value, offset + vault_records.SIGHTING_INDEX),
        report.key.number,
        i32_at(value, offset + vault_records.SIGHTING_KIND),
        i32_at(value, offset + vault_records.SIGHTING_HOLDER),
        value[owner : owner + identifiers.ADDRESS_SIZE],
        value[start : start + CHAIN_VALUE_SIZE],
        value[entry_hash : entry_hash + identifiers.DIGEST_SIZE],
    )
    report.entries[entry.index] = entry
    vault.sighting_pages.put(index_of_entry(entry), entry)


def is_whole(state: State) -> bool:
    """Return whether the vault's records are complete; link those that refer to each other."""
    vault = state.vault
    if vault is None:
        return True
    for job in state.jobs.all():
        if job is not None and job.kind == EXIT_VAULT:
            account = state.account(job.account)
            if account is None or account.vault_account is None:
                return False
            account.vault_account.job = job.number
    for batch in vault.batches.values():
        if len(batch.payload.payload) != batch.payload_size:
            return False
    for pieces in vault.pieces.values():
        if len(pieces.stored) != (0 if pieces.is_deleted else pieces.count):
            return False
    for vault_account in vault.accounts:
        if vault_account is not None:
            mark_exiting(vault_account)
    update_backlog(state)
    state.batch_due = False  # As at the end of every log entry.
    kept = vault.sequence - vault.oldest + 1
    return len(vault.accounts) > 1 and len(vault.batches) == kept
