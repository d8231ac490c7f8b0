"""A ledger with its tree: it turns the engine's pieces into batches for version 3 of the vault."""

from collections import Counter
from collections.abc import Iterable
from typing import Final

import msgspec

from quorumbook.cluster.runtime.chain.payload import Amounts, Payload
from quorumbook.cluster.runtime.chain.vault_chain import Entry, Header, VaultSettings
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger, Totals
from quorumbook.cluster.services.settlement.ledger.pools import Market, Pool
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.state_tree import root_payload
from quorumbook.cluster.services.settlement.state_tree.difference import DataError, Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.netting import Netting
from quorumbook.cluster.services.settlement.state_tree.root_payload import Payment, RootPayload
from quorumbook.cluster.services.settlement.state_tree.solvency import check_solvency
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree
from quorumbook.node.wallet.keccak import keccak

# All settlers must sign the same bytes, so they must agree on these four.
_DIFFERENCES_A_STATE: Final = 10
_BYTES_OF_BATCH: Final = 3_000
"""A batch's fixed gas, in bytes that cost as much."""
_BYTES_OF_AMOUNT: Final = 4
_BYTES_OF_MARKET: Final = 10


class SealedBatch(msgspec.Struct, frozen=True):
    """A batch with all that the chain needs of it, except signatures."""

    header: Header
    payload: bytes
    digest: bytes
    chunks: tuple[bytes, ...]

    @property
    def last_batch(self) -> bytes:
        """Return the digest that the next batch follows. An undo can name another than its own."""
        undo = root_payload.read(self.payload).undo
        return undo.resumes if undo and any(undo.resumes) else self.digest


class Inbox(msgspec.Struct, frozen=True):
    """All that the inbox's entries up to a cursor leave in a ledger."""

    cursor: int
    cursor_hash: bytes
    owners: list[bytes]
    credited: dict[int, int]


class RootLedger:
    """The ledger and the tree after some batches. After an error, neither may be used again."""

    def __init__(self, terms: VaultSettings, inbox: Inbox | None = None) -> None:
        """Start with a new vault. With an `inbox`, `resume` or take a whole state first."""
        self.ledger: Final = Ledger.of(terms)
        self.tree = StateTree()
        self._has_fallbacks: Final = terms.has_fallback_prices
        self._netting: Final = Netting(self.ledger, inbox.credited if inbox else None)
        if inbox is not None:
            self.ledger.inbox_cursor = self.ledger.inbox_count = inbox.cursor
            self.ledger.inbox = {inbox.cursor: inbox.cursor_hash}
            for owner in inbox.owners:
                self.ledger.open(owner)

    @property
    def credited(self) -> Counter[int]:
        """Return each account's deposits and returned withdrawals, in micro-USDC."""
        return self._netting.credited

    def inbox(self) -> Inbox:
        """Return a copy of what the entries so far have left."""
        ledger = self.ledger
        return Inbox(ledger.inbox_count, ledger.inbox_hash, ledger.owners[:], dict(self.credited))

    def apply_entry(self, entry: Entry) -> None:
        """Consume the next entry of the inbox. Raises EntryError if it is not that."""
        self._netting.apply_entry(entry)

    def seal(self, header: Header, pieces: Iterable[Payload]) -> SealedBatch:
        """Check and net the pieces of the next batch, whose header lacks only the root.

        The inbox must be exactly at the header's cursor. Only the last piece may have withdrawals.
        Raises RefusedError for what breaks a rule. Raises DataError or SolvencyError if the
        batch's data does not give the ledger's state, which only a bug can cause.
        """
        ledger = self.ledger
        ledger.check(header)
        assert header.inbox_cursor == ledger.inbox_count
        withdrawals: Amounts = ()
        for piece in pieces:
            if withdrawals:
                raise DataError("a piece before the last one has withdrawals")
            if self._has_fallbacks:
                self._netting.apply_payload(piece)
            else:  # A binding can name a wrong revision. Saved pages must still read this vault.
                self._netting.apply_payload(msgspec.structs.replace(piece, fallbacks=()))
            withdrawals = piece.withdrawals
        chunks, is_whole = self._chunks(self._netting.close(self.tree.state))
        payments = tuple(
            Payment(account, amount, ends_exit=ledger.balances.get(CASH, account) == 0)
            for account, amount in withdrawals
        )
        hashes = tuple(map(keccak, chunks))
        payload = root_payload.write(RootPayload(is_whole, len(ledger.owners), hashes, payments))
        header = msgspec.structs.replace(header, liabilities_root=self.tree.root())
        batch = SealedBatch(header, payload, ledger.digest(header, payload), tuple(chunks))
        self._advance(batch)
        return batch

    def _chunks(self, difference: Difference) -> tuple[list[bytes], bool]:
        """Return what to publish and whether that is a whole state; the tree has decoded it."""
        chunks = encode(difference)
        if self.tree.apply(chunks) != difference:
            raise DataError("its chunks decode to other changes")
        state, pools = self.tree.state, self.ledger.pools.pools
        for number in state.changed_pools(difference) - difference.removed_pools:
            if state.pools[number].locked != pools[number].locked:
                raise DataError(f"its chunks give pool {number} other collateral than the ledger")
        if not is_whole_state_due(state, sum(map(len, chunks))):
            return chunks, False
        totals = self.ledger.totals
        check_solvency(state, self.credited, self.credited.total() - totals.cash - totals.locked)
        root, chunks = self.tree.root(), encode(state.whole())
        self.tree = StateTree()
        self.tree.apply(chunks)
        if self.tree.root() != root:
            raise DataError("its whole state has another root than its changes")
        return chunks, True

    def take(self, batch: SealedBatch) -> None:
        """Continue after a batch that was sealed elsewhere. A whole state may skip batches.

        The inbox must be exactly at the header's cursor. Raises DataError and RefusedError.
        """
        header, payload = batch.header, root_payload.read(batch.payload)
        assert header.inbox_cursor == self.ledger.inbox_count
        if not payload.is_whole:
            self.ledger.check(header)
        if batch.digest != self.ledger.digest(header, batch.payload):
            raise DataError("it has another digest")
        if tuple(map(keccak, batch.chunks)) != payload.chunks:
            raise DataError("it names other chunks")
        difference = self.tree.apply(batch.chunks)
        if (difference.sequence, difference.is_whole) != (header.sequence, payload.is_whole):
            raise DataError("its chunks are those of another batch")
        self._accept(batch, difference)

    def resume(self, batch: SealedBatch, dumped: bytes) -> None:
        """Begin after a batch, with a dump of the state after it. Raises DataError, RefusedError.

        The inbox must be exactly at the header's cursor.
        """
        assert batch.header.inbox_cursor == self.ledger.inbox_count
        self.tree = StateTree.of(State.load(dumped))
        if self.tree.state.sequence != batch.header.sequence:
            raise DataError("the saved state is that of another batch")
        self._accept(batch, self.tree.state.whole())

    def _accept(self, batch: SealedBatch, difference: Difference) -> None:
        """Check the tree against a batch that was sealed elsewhere, and update the ledger."""
        if self.tree.root() != batch.header.liabilities_root:
            raise DataError("its chunks give another root")
        if len(self.tree.state.accounts) != len(self.ledger.owners):
            raise DataError("it has other accounts than the inbox")
        self._copy(difference)
        self._advance(batch)

    def _copy(self, difference: Difference) -> None:
        """Set everything in the ledger that a difference has changed in the tree."""
        ledger, state = self.ledger, self.tree.state
        for number in list(ledger.pools.pools) if difference.is_whole else difference.removed_pools:
            ledger.pools.forget(number)
        lanes = {
            market: changes
            if difference.is_whole
            else {account: state.amount(account, market) for account in changes}
            for market, changes in difference.amounts.items()
            if market in state.pool_of
        }
        accounts, credited = state.accounts, self.credited
        new = range(difference.accounts_before + 1, len(accounts) + 1)
        lanes[CASH] = {
            account: accounts[account][CASH] + credited[account]
            for account in (*difference.amounts.get(CASH, ()), *new)
        }
        # Only what changes is added up: a sum of all accounts would take longer than the rest.
        before = sum(ledger.balances.get(CASH, account) for account in lanes[CASH])
        cash = ledger.totals.cash - before + sum(lanes[CASH].values())
        ledger.set_balances(lanes)
        for number in state.changed_pools(difference) - difference.removed_pools:
            self._copy_pool(number)
        ledger.totals = Totals(cash, sum(pool.locked for pool in state.pools.values()))

    def _copy_pool(self, number: int) -> None:
        state, pools = self.tree.state, self.ledger.pools
        markets, resolve_by, locked = state.pools[number]
        prices = [state.prices[market] for market in markets if market in state.prices]
        # Each open market has as many more longs than shorts as the pool has sets.
        first_open = [market for market in markets if market not in state.prices][:1]
        sets = sum(map(self.ledger.balances.total, first_open))
        pools.pools[number] = Pool(resolve_by, markets, locked, sets, len(prices), sum(prices))
        for market in markets:
            pools.markets[market] = Market(number, state.prices.get(market))

    def _advance(self, batch: SealedBatch) -> None:
        self.ledger.advance(batch.header, batch.last_batch)
        self.ledger.forget_entries()


def is_whole_state_due(state: State, size: int) -> bool:
    """Return whether a batch publishes the whole `state` in place of a difference of `size` bytes.

    At a steady rate, that is when the differences add up to between 10 and 20 times the state. The
    rule needs no history, so a settler that has just rebuilt the state comes to the same answer.
    """
    amounts = len(state.accounts) + state.holders.total()
    whole = _BYTES_OF_BATCH + _BYTES_OF_AMOUNT * amounts + _BYTES_OF_MARKET * len(state.pool_of)
    batches = _DIFFERENCES_A_STATE * whole // (_BYTES_OF_BATCH + size)  # Rounds down.
    return state.sequence % (1 << batches.bit_length()) == 0
