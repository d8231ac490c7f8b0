"""Model of heartbeats and rate factors."""

from collections.abc import Sequence
from functools import partial

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.reference_model.lifecycle import Due
from tests.support.reference_model.records import (
    ModelAccount,
    Outcome,
    require,
)
from tests.support.reference_model.taker_delay import ModelTakerDelay


class ModelHeartbeats(ModelTakerDelay):
    """Cancels the orders of keys that fall silent, and gives some owners more tokens."""

    def __init__(self, limits: Sequence[int], shard: int, operator_key: bytes) -> None:
        """Start without heartbeats and factors."""
        super().__init__(limits, shard, operator_key)
        self.heartbeats: dict[tuple[int, int, int], int] = {}
        """The deadlines by account, key and tag."""
        self.factors: dict[int, int] = {}

    def _permit(self, command: c.Command, role: int, own_account: int) -> None:
        account = self.accounts.get(getattr(command, "account", 0))
        factor = self.factors.get(account.owner or account.number, 1) if account else 1
        if isinstance(command, a.KeepAlive):  # It is permitted like a cancel, and is free.
            command, factor = c.CancelAll(command.account), 0
        kept, self.limits = self.limits, list(self.limits)
        self.limits[Limit.RATE_REFILL] *= factor
        self.limits[Limit.RATE_BURST] *= factor
        try:
            super()._permit(command, role, own_account)
        finally:
            self.limits = kept

    def _at_address(self, address: bytes) -> ModelAccount:
        found = [one for one in self.accounts.values() if one.address == address]
        require(bool(found), Code.UNKNOWN_ACCOUNT)
        return found[0]

    def _rateset(self, command: a.RateSet) -> Outcome:
        require(1 <= command.factor <= 1_000, Code.LIMIT_OUT_OF_RANGE)
        account = self._at_address(command.address)
        self.factors[account.owner or account.number] = command.factor
        return Outcome(Code.OK, account.owner or account.number)

    def _keepalive(self, command: a.KeepAlive) -> Outcome:
        tags = range(1 if self._account_of(self.sender_key) else 10**6)
        require(command.unless_running in (0, 1), Code.DEADLINE_INVALID)
        least_ms = 1_000 if command.tag else self.limits[Limit.DEADLINE_MS]
        in_range = least_ms * 10**6 <= command.timeout_ns <= 3_600 * 10**9
        require(command.tag in tags and (in_range or not command.timeout_ns), Code.DEADLINE_INVALID)
        named = (self._account(command.account).number, self.sender_key, command.tag)
        was_running = bool(self.heartbeats.get(named))
        if not (was_running and command.unless_running):
            self.heartbeats[named] = command.timeout_ns and self.now_ns + command.timeout_ns
        return Outcome(Code.OK, self.heartbeats[named], was_running)

    def _due(self) -> list[Due]:
        beats = self.heartbeats.items()
        return [
            *super()._due(),
            *((at, 22, one[0], partial(self._miss, *one)) for one, at in beats),
        ]

    def _miss(self, account: int, key: int, tag: int) -> None:
        del self.heartbeats[account, key, tag]
        for order in self.accounts[account].orders.values():
            order.is_late |= order.key == key and tag in (0, order.expiry_ns % 10**6)
        self.begun.append(partial(self._close_late, account))
