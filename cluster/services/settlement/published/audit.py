"""Checks what a vault of version 3 does not check itself: roots, data and conservation."""

from typing import TYPE_CHECKING, Final, NamedTuple

import msgspec

from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.services.settlement.ledger.history import BATCHES_AT_ONCE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.published.batches import (
    ChangedError,
    PublishedBatch,
    Show,
    batch_at,
    batches_between,
    check_order,
    progress_bar,
    show_nothing,
    since_whole_state,
)
from quorumbook.cluster.services.settlement.published.credits import Credits, credit_of
from quorumbook.cluster.services.settlement.published.downloads import with_chunks
from quorumbook.cluster.services.settlement.published.rebuilding import (
    WrongRootError,
    apply_chunks,
    check_root,
)
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.solvency import Solvency, SolvencyError
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree

if TYPE_CHECKING:  # These load web3, which takes a second.
    from quorumbook.cluster.runtime.chain.funds import Funds
    from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain

BAD_DATA: Final = "bad_data"
WRONG_ROOT: Final = "wrong_root"
NOT_CONSERVED: Final = "not_conserved"
NOT_COVERED: Final = "not_covered"
EXIT_NOT_PAID: Final = "exit_not_paid"
KINDS: Final = (BAD_DATA, WRONG_ROOT, NOT_CONSERVED, NOT_COVERED, EXIT_NOT_PAID)
_BEHIND_MAX: Final = 6
"""Updates in a row. Then the higher block may have been a lie, which must not end the audit."""


class _NotCoveredError(Exception):
    """The vault has other USDC than it owes."""


class Finding(NamedTuple):
    """A check that has failed."""

    kind: str
    batch: int
    reason: str


class SavedAudit(msgspec.Struct, frozen=True):
    """What an audit without findings knows after a batch, so that another can go on from there."""

    first: int
    sequence: int
    digest: bytes
    withdrawn: int
    credited: dict[int, int]
    state: bytes


class Audit:
    """Checks a vault's batches in order. Each `update` goes on from the last checked one."""

    def __init__(
        self,
        chain: Web3Chain,
        *,
        recent: bool = False,
        show: Show = show_nothing,
        saved: SavedAudit | None = None,
    ) -> None:
        """Begin at batch 1, or at the last whole state if `recent`. Skip what `saved` covers."""
        self._saved = saved
        self._times_behind = 0
        self._chain: Final = chain
        self._show: Final = show
        self._recent: Final = recent
        self.first = 0
        """The batch at which the audit has begun; 0 before it has."""
        self.funds: Funds | None = None
        """The vault as of the last complete update."""
        self._failed: dict[str, tuple[Finding, bytes]] = {}  # by kind, with the batch's digest
        self._uncovered: Finding | None = None
        self._begin(1)

    def _begin(self, sequence: int) -> None:
        self._next = sequence
        self._last: PublishedBatch | None = None
        self._tree: StateTree | None = StateTree()  # None from bad data to the next whole state
        self._credits = Credits()
        self._solvency = Solvency()
        self._withdrawn: int | None = 0 if sequence == 1 else None  # None: not known
        self._is_torn = False

    @property
    def checked(self) -> int:
        """Return the last checked batch."""
        return self._next - 1

    @property
    def state(self) -> State | None:
        """Return the state after that batch, if the published data leads to its root."""
        return self._tree.state if self._tree else None

    @property
    def findings(self) -> list[Finding]:
        """Return the first failure of each kind. It stays while the vault has its batch."""
        found = [finding for finding, _ in [*self._failed.values()]]
        return [*found, self._uncovered] if self._uncovered else found

    def saved(self) -> SavedAudit | None:
        """Return what is checked; None with a finding, which the next start must find again."""
        last, state, withdrawn = self._last, self.state, self._withdrawn
        if last is None or state is None or withdrawn is None or self.findings:
            return None
        if self._is_torn or self._credits.cursor != last.header.inbox_cursor:
            return None  # An update has failed on its way.
        credited = dict(self._credits.by_account)
        return SavedAudit(self.first, last.sequence, last.digest, withdrawn, credited, state.dump())

    async def update(self) -> None:
        """Check all batches up to the newest block, and the vault's USDC. Raises ChainError."""
        try:
            await self._update()
        except ChangedError:
            self._is_torn = True
            await self._update()

    async def _update(self) -> None:
        funds = await self._chain.funds()
        if self.funds is not None and funds.block < self.funds.block:
            self._times_behind += 1
            if self._times_behind <= _BEHIND_MAX:
                return  # This node is behind the one before. It shows no reorganisation yet.
        self._times_behind = 0
        if self.first == 0:
            await self._start(funds)
        elif self._is_torn:
            await self._go_back(funds.sequence)
        is_new = self._last is None or self.funds is None or not funds.is_same(self.funds)
        while self._next <= funds.sequence:
            last = min(funds.sequence, self._next + BATCHES_AT_ONCE - 1)
            batches = await batches_between(self._chain, self._next, last)
            async for batch, chunks in with_chunks(self._chain, batches):
                self._show(progress_bar("checking batch", batch.sequence, funds.sequence))
                await self._check(batch, chunks)
        if funds.last_batch != (self._last.continued_as if self._last else bytes(32)):
            raise ChangedError("the vault's last batch has changed while it was read. Try again")
        if is_new:
            try:
                await self._verify_cover(funds)
                self._uncovered = None
            except _NotCoveredError as error:
                self._uncovered = Finding(NOT_COVERED, funds.sequence, str(error))
        self.funds = funds

    async def _start(self, funds: Funds) -> None:
        # A frozen vault's totals no longer show whether a whole state has created money.
        is_recent = self._recent and not funds.frozen
        saved = self._saved
        if saved is not None and saved.sequence <= funds.sequence:
            batch, *later = await batches_between(self._chain, saved.sequence, funds.sequence)
            has_later_start = any(one.payload.is_whole for one in later)
            is_useful = not has_later_start if is_recent else saved.first == 1
            if is_useful and batch.digest == saved.digest:
                self._resume(saved, batch)
        self._saved = None
        if self.first == 0:
            if is_recent:
                self._begin(await self._whole_state(funds.sequence))
            self.first = self._next

    def _resume(self, saved: SavedAudit, batch: PublishedBatch) -> None:
        """Go on after a saved batch, unless the saved state has another root."""
        try:
            tree = StateTree.of(State.load(saved.state))
            check_root(tree, batch)
        except DataError:
            return
        self._begin(batch.sequence + 1)
        self.first, self._withdrawn = saved.first, saved.withdrawn
        self._last, self._tree = batch, tree
        self._credits.cursor, self._credits.hash = (
            batch.header.inbox_cursor,
            batch.header.inbox_hash,
        )
        self._credits.by_account.update(saved.credited)

    async def _whole_state(self, last: int) -> int:
        batches = await since_whole_state(self._chain, last, self._show)
        return batches[0].sequence if batches else 1

    async def _go_back(self, last: int) -> None:
        """Begin again, early enough: a reorganisation or an undo has replaced batches."""
        for kind, (finding, digest) in list(self._failed.items()):
            if (
                finding.batch > last
                or (await batch_at(self._chain, finding.batch)).digest != digest
            ):
                del self._failed[kind]
        try:
            final = (await self._chain.progress("finalized")).sequence
        except ChainError:  # A full node may not have that block's state.
            final = self.first
        self._begin(await self._whole_state(min(final, last, self.checked)))

    async def _check(self, batch: PublishedBatch, chunks: list[bytes]) -> None:
        if self._last is not None:
            check_order(self._last, batch)
        if batch.header.inbox_cursor < self._credits.cursor:  # only after an undo
            self._credits, self._solvency = Credits(), Solvency()
        await self._credits.advance(self._chain, batch.header.inbox_cursor, self._show)
        if self._credits.hash != batch.header.inbox_hash:
            raise ChangedError(f"batch {batch.sequence} has another inbox than was read. Try again")
        tree = StateTree() if batch.payload.is_whole else self._tree
        # The chain is not asked from here on, so a batch is checked completely or not at all.
        self._last, self._next, self._tree = batch, batch.sequence + 1, None
        if batch.payload.undo is not None:
            self._withdrawn = None  # The batches that it has replaced cannot be read any more.
        elif self._withdrawn is not None:
            self._withdrawn += sum(one.amount for one in batch.payload.payments)
        if tree is not None:
            self._check_state(tree, batch, chunks)

    def _check_state(self, tree: StateTree, batch: PublishedBatch, chunks: list[bytes]) -> None:
        try:
            difference = apply_chunks(tree, batch, chunks)
            check_root(tree, batch)
            self._tree = tree
            self._check_exits(tree.state, batch)
            if self._withdrawn is None:  # `_verify_cover` compares it with the vault.
                self._withdrawn = -_held_less_credits(tree.state)
            self._solvency.check(tree.state, self._credits.by_account, self._withdrawn, difference)
            if batch.payload.accounts != len(tree.state.accounts):
                # After a freeze, the vault pays the deposits of all others without a proof.
                counts = f"{batch.payload.accounts} accounts, its data {len(tree.state.accounts)}"
                raise SolvencyError(f"its payload has {counts}")  # noqa: TRY301
        except DataError as error:
            self._fail(WRONG_ROOT if isinstance(error, WrongRootError) else BAD_DATA, batch, error)
        except SolvencyError as error:
            self._fail(NOT_CONSERVED, batch, f"batch {batch.sequence}: {error}")

    def _check_exits(self, state: State, batch: PublishedBatch) -> None:
        """Check that served exits leave no cash, because they can no longer freeze the vault."""
        for account, _, ends_exit in batch.payload.payments:
            left = state.amount(account, CASH) + self._credits.by_account[account]
            if ends_exit and left > 0:
                reason = f"ends the exit of account {account}, which still has {left} micro-USDC"
                self._fail(EXIT_NOT_PAID, batch, f"batch {batch.sequence} {reason}")

    def _fail(self, kind: str, batch: PublishedBatch, reason: object) -> None:
        self._failed.setdefault(kind, (Finding(kind, batch.sequence, str(reason)), batch.digest))

    async def _verify_cover(self, funds: Funds) -> None:
        """Raise _NotCoveredError unless the vault's USDC matches what it owes."""
        if funds.held < funds.owed:
            raise _NotCoveredError(
                f"the vault holds {funds.held} micro-USDC, and its totals are {funds.owed}"
            )
        if self._tree is None or funds.frozen:  # Payments of a frozen vault are in no batch.
            return
        later = [credit_of(one) async for one in self._credits.later(self._chain, funds.entries)]
        owed = _held_less_credits(self._tree.state) + self._credits.by_account.total() + sum(later)
        if owed != funds.owed - funds.pending:
            kept = funds.owed - funds.pending
            raise _NotCoveredError(
                f"accounts and pools have {owed} micro-USDC, and the vault keeps {kept} for them"
            )


def _held_less_credits(state: State) -> int:
    cash = sum(holdings[CASH] for holdings in state.accounts.values())
    return cash + sum(pool.locked for pool in state.pools.values())
