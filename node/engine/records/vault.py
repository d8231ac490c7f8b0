"""The vault: what the venue knows about the contract that holds its money."""

from typing import Final

from librt.strings import BytesWriter, write_i32_le, write_i64_le
from mypy_extensions import i32, i64

from quorumbook.node.domain import vault_records
from quorumbook.node.engine.records.fallback import Fallback, Revision
from quorumbook.node.engine.records.market import Market, Pooled
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record
from quorumbook.node.engine.records.replica_report import ReplicaReport, Settlers
from quorumbook.node.engine.records.vault_account import PositionChange, SlotGroup, VaultAccount
from quorumbook.node.engine.records.vault_batch import Batch, PiecePage, Pieces

QUAD_SHIFT: Final = 2
"""Four accounts share one storage slot of the vault."""
FEE_HOLDER: Final = 1
"""The vault account that receives the venue's fees."""


class Vault(Record):
    """The vault's ledger after the last sealed batch, the changes since, and what is confirmed."""

    def __init__(self, pages: Pages, chain_id: i64, address: bytes) -> None:
        """Bind a vault without deposits."""
        self.chain_id: i64 = chain_id
        self.address: bytes = address
        # Of the contract, once the operator or a majority of replicas has named it.
        self.version: i64 = 0
        # Whether its revision is known to pay fallback prices; derived from the revision's record.
        self.has_fallbacks: bool = False
        self.inbox_cursor: i64 = 0
        self.inbox_hash: bytes = b"\x00" * 32
        # The last sealed batch, and the last ones that a majority of replicas has seen posted, safe
        # and final.
        self.sequence: i64 = 0
        self.posted: i64 = 0
        self.safe: i64 = 0
        self.final: i64 = 0
        self.oldest: i64 = 1
        # Whether too many batches wait; derived.
        self.is_behind: bool = False
        # The fees of vault account 1 since the last batch.
        self.fees: i64 = 0
        # Estimated gas of the next batch; with pieces, estimated bytes of the next piece.
        self.gas: i64 = 0
        self.lanes_made: i64 = 0
        self.disputes: i64 = 0
        # By the vault's numbers, which are dense; slot 0 is never used.
        self.accounts: list[VaultAccount | None] = [None]
        self.batches: dict[int, Batch] = {}
        # By batch, of those that have any, and the bytes of all stored pieces; derived.
        self.pieces: dict[int, Pieces] = {}
        self.piece_bytes: i64 = 0
        self.witnesses: dict[int, ReplicaReport] = {}
        self.settlers: Settlers = Settlers(pages)
        # The contents of the next batch: accounts, number of position changes, pools, prices and
        # dates; derived.
        self.changed: list[VaultAccount] = []
        self.lanes_changed: i64 = 0
        self.beginning: list[Market] = []
        self.priced: list[Market] = []
        # The first markets of pools that get a new date.
        self.postponed: list[Market] = []
        # The first markets of pools whose fallback prices may have changed.
        self.revalued: list[Market] = []
        # The markets whose positions change, and the first markets of their pools, by key.
        self.markets_changed: dict[object, bool] = {}
        self.pools_changed: dict[object, bool] = {}
        self.holder_pages: PageTable = PageTable(pages, vault_records.HOLDER)
        self.lane_pages: PageTable = PageTable(pages, vault_records.LANE)
        self.pool_pages: PageTable = PageTable(pages, vault_records.POOL)
        self.fallback_pages: PageTable = PageTable(pages, vault_records.FALLBACK)
        self.revision_pages: PageTable = PageTable(pages, vault_records.REVISION)
        self.batch_pages: PageTable = PageTable(pages, vault_records.BATCH)
        self.pieces_pages: PageTable = PageTable(pages, vault_records.PIECES)
        self.signature_pages: PageTable = PageTable(pages, vault_records.SIGNATURE)
        self.sighting_pages: PageTable = PageTable(pages, vault_records.SIGHTING)
        self.witness_pages: PageTable = PageTable(pages, vault_records.REPLICA)
        self.page: Page = PageTable(pages, vault_records.VAULT).put(0, self)

    def add_report(self, report: ReplicaReport) -> None:
        """Add a replica's report. Reports are sorted by the number of the key.

        A restored venue does not know which replica reported first, and must name the same one in
        an alarm.
        """
        self.witnesses[report.key.number] = report
        self.witnesses = {number: self.witnesses[number] for number in sorted(self.witnesses)}

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.chain_id)
        out.write(self.address)
        write_i32_le(out, i32(self.version))
        write_i64_le(out, self.inbox_cursor)
        out.write(self.inbox_hash)
        write_i64_le(out, self.sequence)
        write_i64_le(out, self.posted)
        write_i64_le(out, self.safe)
        write_i64_le(out, self.final)
        write_i64_le(out, self.oldest)
        write_i64_le(out, self.fees)
        # Clients read from these two whether a change waits for the next batch.
        sealed = self.pieces.get(self.sequence + 1)
        write_i64_le(out, self.gas + (0 if sealed is None else sealed.size))
        write_i64_le(out, self.lanes_changed + (0 if sealed is None else sealed.lanes))
        write_i64_le(out, self.lanes_made)
        write_i64_le(out, len(self.accounts) - 1)
        write_i64_le(out, self.disputes)

    def vault_account(self, number: i64) -> VaultAccount | None:
        """Return the vault account with this number."""
        if 0 < number < len(self.accounts):
            return self.accounts[number]
        return None

    def next_slot_group(self) -> SlotGroup:
        """Return the slot group of the next vault account."""
        number: i64 = len(self.accounts)
        last = self.accounts[number - 1]
        if last is not None and last.number >> QUAD_SHIFT == number >> QUAD_SHIFT:
            return last.slot_group
        return SlotGroup()

    def add_vault_account(self, vault_account: VaultAccount) -> None:
        """Index the next vault account."""
        vault_account.slot_group.members.append(vault_account)
        vault_account.page = self.holder_pages.put(vault_account.number, vault_account)
        vault_account.account.vault_account = vault_account
        self.accounts.append(vault_account)

    def add_position_change(self, position_change: PositionChange) -> None:
        """Index a position change."""
        position_change.page = self.lane_pages.put(position_change.number, position_change)
        position_change.vault_account.lanes[position_change.market.number] = position_change
        position_change.slot.lanes += 1

    def carry(self, position_change: PositionChange) -> None:
        """Include a position change in the next batch."""
        vault_account = position_change.vault_account
        if len(vault_account.changed) == 0:
            self.changed.append(vault_account)
        vault_account.changed.append(position_change)
        self.lanes_changed += 1
        market = position_change.market
        self.markets_changed[market.key] = True
        self.pools_changed[market.first_of_pool().key] = True

    def add_pooled(self, market: Market, pool: i64, state: i64) -> Pooled:
        """Record that the vault knows a market, or will after the next batch."""
        pooled = Pooled(market.number, pool, state)
        pooled.page = self.pool_pages.put(market.number, pooled)
        market.pooled = pooled
        return pooled

    def set_revision(self, revision: i64) -> None:
        """Record that the contract has a revision with fallback prices."""
        self.revision_pages.put(0, Revision(revision))
        self.has_fallbacks = True

    def fallback_of(self, market: Market) -> Fallback:
        """Return the fallback record of a market that the vault knows; create it if needed."""
        pooled = market.pooled
        assert pooled is not None
        fallback = pooled.fallback
        if fallback is None:
            fallback = Fallback(market.number)
            fallback.page = self.fallback_pages.put(market.number, fallback)
            pooled.fallback = fallback
        return fallback

    def add_batch(self, batch: Batch) -> None:
        """Index a batch."""
        batch.page = self.batch_pages.put(batch.sequence, batch)
        self.batches[batch.sequence] = batch

    def add_pieces(self, pieces: Pieces) -> None:
        """Index the record of a batch's pieces."""
        pieces.page = self.pieces_pages.put(pieces.sequence, pieces)
        self.pieces[pieces.sequence] = pieces

    def store_piece(self, pieces: Pieces, content: bytes) -> PiecePage:
        """Add the page of a batch's next piece. The caller touches it."""
        page = PiecePage(pieces.sequence, len(pieces.stored), content)
        pieces.stored.append(page)
        self.piece_bytes += len(content)
        return page
