"""The vault's withdrawals for all requests of a web process. No request asks the chain."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import Final, NamedTuple

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.steps import Steps
from quorumbook.cluster.runtime.chain.withdrawal_index import Payment, WithdrawalIndex
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.config import clocks

EVERY_SECONDS: Final = 1.0
_OLD_SECONDS: Final = 5.0
"""An older copy is not shown: the request waits for the next update, and fails with it."""
_IDLE_SECONDS: Final = 30.0
"""After so long without a request, the chain is no longer asked. Providers count calls."""
_CLAIM_SECONDS: Final = 120.0
"""For so long after an owner has prepared a claim, the owner's requests wait for an update."""
QUIET_SECONDS: Final = 60.0
"""Between two updates while nobody who asks expects a change."""
_DAY_BLOCKS: Final = 700_000


class OwnWithdrawals(NamedTuple):
    """An owner's number at the vault, the vault's last batch, and the owner's withdrawals."""

    account: int = 0
    batch: int = 0
    waiting: Sequence[Queued] = ()
    paid: Sequence[Payment] = ()
    block: int = 0
    """The chain's newest block that was read."""


class FollowedQueue:
    """Updates one index each second while anybody asks."""

    def __init__(
        self, run: Callable[[Steps[None]], Awaitable[None]], *, saves_calls: bool = False
    ) -> None:
        """Reach the chain with `run`. With `saves_calls`, only while a change is expected."""
        self._saves_calls: Final = saves_calls
        self._run: Final = run
        self._index = WithdrawalIndex(_DAY_BLOCKS)
        self._vault = "", 0
        self._task: asyncio.Task[None] | None = None
        self._waiters: list[asyncio.Future[None]] = []
        self._asked_at = self._updated_at = float("-inf")
        self._claims_until: dict[int, float] = {}

    async def of_account(
        self, vault: VaultRecord, account: int, *, is_claiming: bool = False
    ) -> OwnWithdrawals:
        """Return an account's withdrawals. Raises the chain's error if none are recent enough."""
        now = clocks.monotonic()
        if (place := ("0x" + vault.address.hex(), vault.version)) != self._vault:
            self._vault, self._index = place, WithdrawalIndex(_DAY_BLOCKS)
            self._updated_at = float("-inf")
        if is_claiming:
            self._claims_until[account] = now + _CLAIM_SECONDS
        if not self._saves_calls:
            self._asked_at = now
        elif self._is_unchanged(vault, account, now):
            return self._copy_of(account)
        if self._task is None or self._task.done():
            self._task = shared_task(self._follow())
        if now > self._updated_at + _OLD_SECONDS or now < self._claims_until.get(account, now):
            self._waiters.append(waiter := asyncio.get_running_loop().create_future())
            await waiter
        return self._copy_of(account)

    def _copy_of(self, account: int) -> OwnWithdrawals:
        index = self._index
        return OwnWithdrawals(account, index.batch, *index.of_account(account), index.block)

    def _is_unchanged(self, vault: VaultRecord, account: int, now: float) -> bool:
        """Return whether no new batch and no payment to this account is expected in the copy."""
        waiting, _ = self._index.of_account(account)
        return (
            now < self._updated_at + QUIET_SECONDS
            and now >= self._claims_until.get(account, now)
            and self._index.is_complete
            and self._index.batch >= vault.posted
            and not any(0 <= clocks.time() - one.payable_at < _CLAIM_SECONDS for one in waiting)
            and not any(
                queued.payable_at <= clocks.time() and not queued.is_payable(self._index.block)
                for queued in waiting
            )
        )

    async def _follow(self) -> None:
        while self._waiters or clocks.monotonic() < self._asked_at + _IDLE_SECONDS:
            # Those who come during an update wait for the next, which begins after their request.
            waiters, self._waiters, index = self._waiters, [], self._index
            try:
                await self._run(index.update(*self._vault))
            except Exception as error:  # noqa: BLE001 - the requests raise it
                waiters, self._waiters = waiters + self._waiters, []
                for one in waiters:
                    if not one.done():
                        one.set_exception(error)
            else:
                self._updated_at = clocks.monotonic() if index is self._index else self._updated_at
                for one in waiters:
                    if not one.done():
                        one.set_result(None)
            now = clocks.monotonic()
            self._claims_until = {key: end for key, end in self._claims_until.items() if end > now}
            await asyncio.sleep(EVERY_SECONDS)
