"""Decides which withdrawals to claim, and when. The vault pays only their owners."""

import time
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from itertools import accumulate
from typing import Final

import structlog

from quorumbook.cluster.runtime.chain.gas_reserve import GasReserve
from quorumbook.cluster.runtime.chain.sender import IN_FLIGHT_MAX
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.withdrawal_index import WithdrawalIndex
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued, still_queued
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.sender import ClaimSender, Sent

RETRY_SECONDS: Final = {
    "too_early": 0,
    "paused": 30,
    "daily_limit": 60,
    "cancelled": 600,
    "refused": 600,  # by USDC, which blocks some addresses
}
"""By the reason for which a payable withdrawal waits. Trying costs no gas."""
PART_SECONDS: Final = 3_600
"""Between two payments of a part. The daily limit refills all the time, by very little."""
YIELD_SECONDS: Final = 15
YIELDING_SECONDS: Final = 600
"""For so long after a lost race, others get YIELD_SECONDS to claim first."""
ROUND_MAX: Final = 500
"""Withdrawals that are tried before the vault is read again."""
CLAIM_GAS: Final = 100_000
"""About what one claim takes."""
_REASONS: Final = {
    "TooEarly": "too_early",
    "IsPaused": "paused",
    "CapReached": "daily_limit",
    "Cancelled": "cancelled",
}
_log = structlog.get_logger()


@dataclass
class ClaimerStatus:
    """What the claimer has done, and what it has last seen."""

    trouble: str = "it has not read the vault yet"
    balance: int = 0
    """Wei."""
    claims_left: int = 0
    """How many more claims today's budget and the balance pay, at the present price of gas."""
    claims_open: int = 0
    """Withdrawals that it is to claim, also those whose delay has not ended."""
    claims: Counter[str] = field(default_factory=lambda: Counter(paid=0, reverted=0))
    paid: int = 0
    waiting: Counter[str] = field(default_factory=Counter)
    """Payable withdrawals by the reason for which they are not paid."""
    late_seconds: int = 0
    """For how long the oldest has been payable that is neither too small, cancelled nor refused."""
    reserve: GasReserve = field(default_factory=GasReserve)


class Claimer:
    """Claims what is payable and large enough. It needs a chain node, and not the exchange."""

    def __init__(
        self, key: bytes, budget: Budget, least: int, clock: Callable[[], float] = time.monotonic
    ) -> None:
        """Claim withdrawals of at least `least` micro-USDC."""
        self.sender: Final = ClaimSender(key, budget)
        self.status: Final = ClaimerStatus()
        self._budget, self._least, self._clock = budget, least, clock
        self._index: Final = WithdrawalIndex(clock=clock)
        self._queue: dict[int, Queued] = {}
        self._at_once = 1
        """Claims in flight. It doubles while they succeed, so that a lost race costs little."""
        self._delayed: dict[int, tuple[str, float]] = {}
        """By withdrawal: why it waits, and when to try again."""
        self._ahead = 0  # seconds by which the chain's clock is ahead
        self._part_at = self._yields_until = float("-inf")

    def claim_due(self, vault: VaultReader, is_stopped: Callable[[], bool] = bool) -> bool:
        """Claim some of what is due; return whether more is.

        Raises ChainError, and the errors of a chain node.
        """
        self._note(self.sender.outcomes(vault))  # Of a round that a failure has ended.
        self._read(vault)
        self.status.balance = vault.web3.eth.get_balance(self.sender.address)
        claim_cost = CLAIM_GAS * max(1, vault.web3.eth.gas_price)
        self.status.reserve.note(self.status.balance, claim_cost // CLAIM_GAS)
        # A chain without transactions may make no blocks, and a development chain may be ahead.
        now = max(vault.now(), int(time.time()))
        self._ahead = now - int(time.time())
        is_yielding = self._clock() < self._yields_until
        due = [
            one
            for one in self._queue.values()
            if one.payable_at + is_yielding * YIELD_SECONDS <= now
            and self._is_wanted(one)
            and self._delayed.get(one.number, ("", float("-inf")))[1] <= self._clock()
        ]
        # The other claimer begins with the oldest.
        due.sort(reverse=is_yielding)
        left, goes_on = due[:ROUND_MAX], True
        # The next round begins with one claim, unless this one goes well and leaves some.
        has_more = False
        try:
            while left and goes_on and not is_stopped():
                goes_on = self._claim_first(vault, left)
            has_more = goes_on and len(due) > ROUND_MAX
        finally:
            self._at_once = self._at_once if has_more else 1
            self._count(now, claim_cost)
        return has_more or self._index.has_unread

    def idle_seconds(self) -> float:
        """Return how long it is until a known withdrawal should be tried."""
        now = self._clock()
        waits = (
            max(
                one.payable_at - time.time() - self._ahead,
                self._delayed.get(one.number, ("", now))[1] - now,
            )
            for one in self._queue.values()
            if self._is_wanted(one)
        )
        return min(waits, default=float("inf"))

    def _is_wanted(self, one: Queued) -> bool:
        return one.amount >= self._least or one.number in self._budget.begun

    def _read(self, vault: VaultReader) -> None:
        run(self._index.update(vault.vault, vault.version), vault.web3)
        self._queue = dict(self._index.waiting)
        self._delayed = {key: one for key, one in self._delayed.items() if key in self._queue}
        if self._index.is_complete:
            self._budget.begun.intersection_update(self._queue)

    def _keep(self, one: Queued) -> None:
        if one.amount:
            self._queue[one.number] = one
        else:
            self._queue.pop(one.number, None)
            self._delayed.pop(one.number, None)
            self._budget.begun.discard(one.number)

    def _claim_first(self, vault: VaultReader, left: list[Queued]) -> bool:
        """Claim the first withdrawals of `left`, and remove them; return whether to go on."""
        group = self._within_limit(vault, left[: self._at_once])
        del left[: len(group)]
        outcomes = self.sender.would_pay(vault, [one.number for one in group])
        payable, is_early = [], False
        for one, outcome in zip(group, outcomes, strict=True):
            if isinstance(outcome, RefusedError):
                self._note_refusal(one, outcome.name)
                is_early |= outcome.name == "TooEarly"  # Later ones are too early as well.
            elif outcome >= one.amount or self._may_pay_part(vault, one, outcome):
                payable.append(one)
        return (not payable or self._send(vault, payable, left)) and not is_early

    def _within_limit(self, vault: VaultReader, group: list[Queued]) -> list[Queued]:
        """Return the first withdrawals that the daily limit pays together, at least one.

        Each is tried without the others. Half of the limit is left to owners and other claimers.
        """
        room = vault.call("available") // 2 if len(group) > 1 else 0
        fitting = sum(total <= room for total in accumulate(one.amount for one in group))
        return group[: max(1, fitting)]

    def _send(self, vault: VaultReader, group: Sequence[Queued], left: list[Queued]) -> bool:
        """Send claims and wait for them; return whether all were paid. Others go back to `left`."""
        try:
            sent = self.sender.send(vault, [one.number for one in group])
        except RefusedError as error:  # The vault has changed since they were tried.
            if len(group) == 1:
                self._note_refusal(group[0], error.name)
            return False
        left[:0] = group[len(sent) :]
        outcomes = self.sender.outcomes(vault, list(sent))
        self._note(outcomes)
        if len(outcomes) < len(sent):
            name = min(set(sent.values()) - {one.transaction for one in outcomes})
            raise ChainError(f"no block has taken transaction {name} yet")
        if all(one.paid for one in outcomes):
            self._at_once = min(2 * self._at_once, IN_FLIGHT_MAX)
            return True
        for one in group:
            if self._queue.get(one.number) == one:
                self._delayed[one.number] = "", self._clock() + YIELD_SECONDS
        return False

    def _note(self, outcomes: Sequence[Sent]) -> None:
        for sent in outcomes:
            self.status.claims["paid" if sent.paid else "reverted"] += 1
            self.status.paid += sent.paid
            _log.info("withdrawal_claimed" if sent.paid else "claim_reverted", **sent._asdict())
            if not sent.paid:
                self._yields_until = self._clock() + YIELDING_SECONDS
            elif one := self._queue.get(sent.withdrawal):
                self._keep(one._replace(amount=max(0, one.amount - sent.paid)))
                if sent.paid < one.amount:
                    self._part_at = self._clock() + PART_SECONDS
                    self._delay(one, "daily_limit")

    def _may_pay_part(self, vault: VaultReader, one: Queued, amount: int) -> bool:
        """Return whether to claim although that pays less than is known to be left."""
        self._budget.begun.add(one.number)
        if still_queued(vault, [one]) != [one]:  # Its owner has claimed.
            return False
        if amount >= self._least and self._clock() >= self._part_at:
            return True
        self._delay(one, "daily_limit")
        return False

    def _note_refusal(self, one: Queued, name: str) -> None:
        if name == "NothingQueued":
            self._keep(one._replace(amount=0))
        else:
            self._delay(one, _REASONS.get(name, "refused"), name)

    def _delay(self, one: Queued, reason: str, error: str = "") -> None:
        if reason not in {"too_early", self._delayed.get(one.number, ("",))[0]}:
            _log.warning("withdrawal_waits", withdrawal=one.number, reason=reason, error=error)
        self._delayed[one.number] = reason, self._clock() + RETRY_SECONDS[reason]

    def _count(self, now: int, claim_cost: int) -> None:
        waiting: Counter[str] = Counter()
        late = wanted = 0
        for one in self._queue.values():
            reason = self._delayed.get(one.number, ("",))[0] or "due"
            reason = reason if self._is_wanted(one) else "too_small"
            if one.payable_at <= now:
                waiting[reason] += 1
            if reason not in {"too_small", "cancelled", "refused"}:
                wanted += 1
                late = max(late, now - one.payable_at)
        status, budget = self.status, self._budget
        status.waiting, status.late_seconds, status.claims_open = waiting, late, wanted
        wei = min(budget.daily - budget.spent(time.time()), status.balance)
        status.claims_left = max(0, wei) // claim_cost
