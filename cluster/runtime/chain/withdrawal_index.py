"""A copy of a vault's withdrawals by account, which follows the chain."""

import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.steps import Steps, number_of
from quorumbook.cluster.runtime.chain.vault_events import VaultEvent, find_events
from quorumbook.cluster.runtime.chain.withdrawal_queue import PAGE, Queued, WithdrawalReader

PAID_SECONDS: Final = 86_400
"""A paid withdrawal is kept for so long after it has become payable."""
_NEWEST: Final = 500
_CHECK_SECONDS: Final = 600
"""Then all that wait and the newest are read again: a reorganisation may leave their sum equal."""
_PAGES_MAX: Final = 5
"""Of older withdrawals in one update, so that a long history does not delay the newest."""
_NEW_MAX: Final = 5_000
_BEHIND_MAX: Final = 240
"""Blocks. An older head is a node that lags; a much older one is another history."""


class Payment(NamedTuple):
    """A withdrawal that the vault has paid, and the transaction that paid its last part."""

    number: int
    amount: int
    transaction: str


class WithdrawalIndex:
    """All withdrawals that wait, and recent payments, as of one block.

    Events only say which withdrawals to read again. The vault's own sum of what waits shows when
    one is missing or outdated, so a node without events makes this slower, and not wrong.
    """

    def __init__(self, past_blocks: int = 0, clock: Callable[[], float] = time.monotonic) -> None:
        """At the start, look for payments in so many blocks."""
        self._past_blocks, self._clock = past_blocks, clock
        self.batch = 0
        """The vault's last batch."""
        self.is_complete = False
        """False while older withdrawals are still to be read."""
        self.waiting: Final[dict[int, Queued]] = {}
        self._by_account: Final[dict[int, dict[int, Queued]]] = defaultdict(dict)
        self._parts: Final[dict[int, dict[str, int]]] = {}
        """By withdrawal, the amount that each transaction has paid."""
        self._block = self._last = self._sum = 0
        self._unread = 0
        """The newest withdrawal that the search for older ones has not reached."""
        self._check_at = float("-inf")

    @property
    def block(self) -> int:
        """Return the block as of which it has the withdrawals."""
        return self._block

    @property
    def has_unread(self) -> bool:
        """Return whether the next update goes on with older withdrawals."""
        return not self.is_complete and self._unread > 0

    def of_account(self, account: int) -> tuple[list[Queued], list[Payment]]:
        """Return an account's withdrawals that wait, oldest first, and paid ones, newest first."""
        own, now = sorted(self._by_account.get(account, {}).values()), time.time()
        paid = [
            Payment(one.number, sum(parts.values()), next(reversed(parts)))
            for one in reversed(own)
            if not one.amount and one.payable_at + PAID_SECONDS > now
            if (parts := self._parts.get(one.number))
        ]
        return [one for one in own if one.amount], paid

    def update(self, vault: str, version: int) -> Steps[None]:
        """Read what has changed. The index changes only at the end, and not after a failure."""
        block = number_of((yield [("eth_blockNumber", [])])[0])
        if self.is_complete and 0 <= self._block - block <= _BEHIND_MAX:
            return
        reader = WithdrawalReader(vault, version, hex(block))
        batch, last, pending = yield from reader.totals()
        follows = 0 < self._block <= block and 0 <= last - self._last <= _NEW_MAX
        blocks = range(self._block + 1 if follows else max(0, block - self._past_blocks), block + 1)
        events, first = yield from find_events(vault, ["WithdrawalPaid"], [], blocks)
        events = events if follows else events[-_NEWEST:]
        numbers = {one.number for one in events}
        numbers.update(range(self._last + 1, last + 1) if follows else ())
        is_checked = not follows or self._clock() >= self._check_at
        if is_checked:
            numbers.update(self.waiting, range(max(1, last - _NEWEST + 1), last + 1))
        read = {one.number: one for one in (yield from reader.read(numbers))}
        if self._sum_with(read) > pending or (first > blocks.start and not self.is_complete):
            again = yield from reader.read(self.waiting.keys() - read.keys())
            read.update((one.number, one) for one in again)
        unread = self._unread if follows and self.has_unread else last
        for _ in range(_PAGES_MAX):
            if unread and self._sum_with(read) < pending:
                page = range(max(1, unread - PAGE + 1), unread + 1)
                older = yield from reader.read(set(page) - read.keys())
                read.update((one.number, one) for one in older)
                unread -= len(page)
        self._store(read.values(), events)
        self.batch, self.is_complete = batch, self._sum >= pending
        self._block, self._last, self._unread = block, last, unread
        if is_checked:
            self._check_at = self._clock() + _CHECK_SECONDS
            self._forget_old()

    def _sum_with(self, read: dict[int, Queued]) -> int:
        before = sum(self.waiting[number].amount for number in read if number in self.waiting)
        return self._sum - before + sum(one.amount for one in read.values())

    def _store(self, read: Iterable[Queued], payments: Iterable[VaultEvent]) -> None:
        for event in payments:
            self._parts.setdefault(event.number, {})[event.transaction] = event.fields[1]
        for one in read:
            if old := self.waiting.pop(one.number, None):
                self._sum -= old.amount
                del self._by_account[old.account][old.number]
            elif one.amount and one.number in self._by_account.get(one.account, {}):
                self._parts.pop(one.number, None)  # A reorganisation has undone its payment.
            if one.amount:
                self.waiting[one.number] = one
                self._sum += one.amount
            if one.amount or one.number in self._parts:
                self._by_account[one.account][one.number] = one

    def _forget_old(self) -> None:
        oldest = time.time() - PAID_SECONDS
        for account, own in list(self._by_account.items()):
            for one in [one for one in own.values() if not one.amount and one.payable_at < oldest]:
                del own[one.number]
                self._parts.pop(one.number, None)
            if not own:
                del self._by_account[account]
