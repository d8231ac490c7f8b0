"""Decides which withdrawals to claim, and when. The vault pays only their owners."""

import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Final

import structlog

from quorumbook.cluster.chain.vault_chain import RefusedError
from quorumbook.cluster.chain.vault_reader import VaultReader
from quorumbook.cluster.chain.withdrawal_queue import Queued, queued
from quorumbook.cluster.settlement.claimer.budget import Budget
from quorumbook.cluster.settlement.claimer.sender import ClaimSender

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
ROUND_MAX: Final = 50
"""Withdrawals that are tried before the vault is read again."""
_REREAD_SECONDS: Final = 600
_REREAD: Final = 500
"""The newest withdrawals are read again, as a reorganisation may have changed them."""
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
    claims: Counter[str] = field(default_factory=lambda: Counter(paid=0, reverted=0))
    paid: int = 0
    waiting: Counter[str] = field(default_factory=Counter)
    """Payable withdrawals by the reason for which they are not paid."""
    late_seconds: int = 0
    """For how long the oldest has been payable that is neither too small, cancelled nor refused."""


class Claimer:
    """Claims what is payable and large enough. It needs a chain node, and not the exchange."""

    def __init__(
        self, key: bytes, budget: Budget, least: int, clock: Callable[[], float] = time.monotonic
    ) -> None:
        """Claim withdrawals of at least `least` micro-USDC."""
        self.sender: Final = ClaimSender(key, budget)
        self.status: Final = ClaimerStatus()
        self._budget, self._least, self._clock = budget, least, clock
        self._queue: dict[int, Queued] = {}
        self._last: int | None = None
        self._delayed: dict[int, tuple[str, float]] = {}
        """By withdrawal: why it waits, and when to try again."""
        self._reread_at = self._part_at = self._yields_until = float("-inf")

    def claim_due(self, vault: VaultReader, is_stopped: Callable[[], bool] = bool) -> bool:
        """Claim some of what is due; return whether more is.

        Raises ChainError, and the errors of a chain node.
        """
        self._read(vault)
        self.status.balance = vault.web3.eth.get_balance(self.sender.address)
        # A chain without transactions may make no blocks, and a development chain may be ahead.
        now = max(vault.now(), int(time.time()))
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
        has_tried_all = True
        try:
            for one in due[:ROUND_MAX]:
                if is_stopped() or not self._claim(vault, one):
                    has_tried_all = False
                    break
        finally:
            self._count(now)
        return has_tried_all and len(due) > ROUND_MAX

    def _is_wanted(self, one: Queued) -> bool:
        return one.amount >= self._least or one.number in self._budget.begun

    def _read(self, vault: VaultReader) -> None:
        last = vault.call("withdrawalCount")
        if self._last is None:
            self._queue = {one.number: one for one in queued(vault)}
            self._budget.begun.intersection_update(self._queue)
            self._reread_at = self._clock() + _REREAD_SECONDS
        elif last < self._last or self._clock() >= self._reread_at:
            self._refresh(vault, range(max(1, min(last, self._last) - _REREAD), last + 1))
            self._reread_at = self._clock() + _REREAD_SECONDS
        else:
            self._refresh(vault, range(self._last + 1, last + 1))
        self._last = last

    def _refresh(self, vault: VaultReader, numbers: range) -> None:
        for number, fields in zip(numbers, vault.call_each("withdrawals", numbers), strict=True):
            self._keep(Queued(number, *fields[:3]))

    def _keep(self, one: Queued) -> None:
        if one.amount:
            self._queue[one.number] = one
        else:
            self._queue.pop(one.number, None)
            self._delayed.pop(one.number, None)
            self._budget.begun.discard(one.number)

    def _claim(self, vault: VaultReader, one: Queued) -> bool:
        """Try one withdrawal; return whether to go on with the next."""
        try:
            amount = self.sender.would_pay(vault, one.number)
            if amount < one.amount and not self._may_pay_part(vault, one, amount):
                return True
            sent = self.sender.send(vault, one.number)
        except RefusedError as error:
            return self._note_refusal(vault, one, error.name)
        self.status.claims["paid" if sent.paid else "reverted"] += 1
        self.status.paid += sent.paid
        event = "withdrawal_claimed" if sent.paid else "claim_reverted"
        _log.info(event, withdrawal=one.number, **sent._asdict())
        if not sent.paid:
            self._yields_until = self._clock() + YIELDING_SECONDS
            self._delayed[one.number] = "", self._clock() + YIELD_SECONDS
            return False
        self._keep(one._replace(amount=max(0, one.amount - sent.paid)))
        if sent.paid < one.amount:
            self._part_at = self._clock() + PART_SECONDS
            self._delay(one, "daily_limit")
        return True

    def _may_pay_part(self, vault: VaultReader, one: Queued, amount: int) -> bool:
        """Return whether to claim although that pays less than is known to be left."""
        self._budget.begun.add(one.number)
        self._refresh(vault, range(one.number, one.number + 1))  # Its owner may have claimed.
        if self._queue.get(one.number) != one:
            return False
        if amount >= self._least and self._clock() >= self._part_at:
            return True
        self._delay(one, "daily_limit")
        return False

    def _note_refusal(self, vault: VaultReader, one: Queued, name: str) -> bool:
        is_void = name == "Cancelled" and vault.contract.void(vault, [one.number])
        if name == "NothingQueued" or is_void:
            self._keep(one._replace(amount=0))
        else:
            self._delay(one, _REASONS.get(name, "refused"), name)
        return name != "TooEarly"  # Later ones are too early as well.

    def _delay(self, one: Queued, reason: str, error: str = "") -> None:
        if reason not in {"too_early", self._delayed.get(one.number, ("",))[0]}:
            _log.warning("withdrawal_waits", withdrawal=one.number, reason=reason, error=error)
        self._delayed[one.number] = reason, self._clock() + RETRY_SECONDS[reason]

    def _count(self, now: int) -> None:
        waiting: Counter[str] = Counter()
        late = 0
        for one in self._queue.values():
            if one.payable_at > now:
                continue
            reason = self._delayed.get(one.number, ("",))[0] or "due"
            reason = reason if self._is_wanted(one) else "too_small"
            waiting[reason] += 1
            if reason not in {"too_small", "cancelled", "refused"}:
                late = max(late, now - one.payable_at)
        self.status.waiting, self.status.late_seconds = waiting, late
