"""Model of kill switches and dead man's switches."""

from collections.abc import Sequence
from functools import partial

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, PauseLevel, Scope, StopReason
from tests.support.commands import accounts as a
from tests.support.reference_model.agents import ModelAgents
from tests.support.reference_model.lifecycle import Due
from tests.support.reference_model.records import ModelAccount, ModelMarket, Outcome, require


class ModelKillSwitch(ModelAgents):
    """Tracks which kill switches are set and by whom, and cancels the affected orders."""

    def __init__(self, limits: Sequence[int], shard: int, operator_key: bytes) -> None:
        """Start with nothing stopped."""
        super().__init__(limits, shard, operator_key)
        self.stops: dict[tuple[int, int], int] = {}
        self.deadlines: dict[int, int] = {}
        self.may_only_trade: set[int] = set()

    def _is_over(self, number: int) -> bool:
        return super()._is_over(number) and (Scope.KEY, number) not in self.stops

    def _granter_of(self, key: int) -> int:
        """Return the key that granted an agent, or 0."""
        return self.agents[key].granter if key in self.agents else 0

    def _check_stop(self, command: a.Stop) -> None:
        owner = self.sender_key != 1
        numbers = {number: key for key, number in self.keys.items()}
        if owner:
            mine = command.scope == Scope.ACCOUNT and command.subject == command.account
            if command.scope == Scope.KEY and command.subject in numbers:
                mine = self._account_of(command.subject) == command.account
            require(mine, Code.NOT_PERMITTED)
        if self.sender_key in self.agents:
            itself = (command.scope, command.subject) == (Scope.KEY, self.sender_key)
            require(itself, Code.AGENT_ACTION_NOT_ALLOWED)
        require(command.scope in list(Scope), Code.STOP_INVALID)

    def _account_of(self, key: int) -> int:
        """Return the account that a key trades for, 0 for none."""
        agent = self.agents.get(key)
        return agent.terms.account if agent else self.accounts_of_keys.get(key, 0)

    def _stop(self, command: a.Stop) -> Outcome:
        self._check_stop(command)
        what = (command.scope, command.subject)
        if command.scope == Scope.KEY and self.sender_key in self.may_only_trade:
            lesser = command.subject in (self.sender_key, *self.agents)
            require(lesser, Code.NOT_PERMITTED)
        require(command.reason in list(StopReason), Code.STOP_INVALID)
        self._require_trusted()
        by = self.stops.get(what, 1)
        itself = (Scope.KEY, by) == what and by != self.sender_key
        itself |= by in self.may_only_trade and self.sender_key not in self.may_only_trade
        takes_over = by != 1 and (self.sender_key == 1 or itself)
        require(what not in self.stops or takes_over, Code.ALREADY_STOPPED)
        known = {
            Scope.KEY: (list(self.keys.values()), Code.UNKNOWN_KEY),
            Scope.ACCOUNT: (list(self.accounts), Code.UNKNOWN_ACCOUNT),
            Scope.MARKET: (list(self.markets), Code.UNKNOWN_MARKET),
            Scope.VENUE: ([0], Code.STOP_INVALID),
        }
        subjects, code = known[Scope(command.scope)]
        require(command.subject in subjects, code)
        self.stops[what] = self.sender_key
        family = [command.subject]
        if command.scope == Scope.ACCOUNT and self.sender_key == 1:
            family += self._subaccounts_of(command.subject)
        for order in list(self.orders.values()):
            named = {
                Scope.KEY: (order.key, CloseReason.KEY_STOPPED),
                Scope.ACCOUNT: (order.account, CloseReason.ACCOUNT_STOPPED),
                Scope.MARKET: (order.market, CloseReason.MARKET_STOPPED),
                Scope.VENUE: (0, CloseReason.MARKET_STOPPED),
            }
            subject, reason = named[Scope(command.scope)]
            granter = self._granter_of(order.key) if command.scope == Scope.KEY else subject
            if not {subject, granter}.isdisjoint(family):
                self._close(order, reason)
        return Outcome(Code.OK, len(self.stops))

    def _require_trusted(self) -> None:
        """Reject a command of a key that somebody else has stopped."""
        by = self.stops.get((Scope.KEY, self.sender_key), self.sender_key)
        require(by == self.sender_key, Code.KEY_STOPPED)

    def _subaccounts_of(self, owner: int) -> list[int]:
        return [one.number for one in self.accounts.values() if one.owner == owner]

    def _is_stopped(self, number: int, *, by_operator: bool = False) -> bool:
        """Whether an account is stopped: by itself, or with its owner by an operator."""
        owner = self.accounts[number].owner if number in self.accounts else 0
        own = self.stops.get((Scope.ACCOUNT, number), 0)
        return self.stops.get((Scope.ACCOUNT, owner)) == 1 or (own == 1 if by_operator else own > 0)

    def _require_leaving(self, account: ModelAccount) -> None:
        kept = self._is_stopped(account.number, by_operator=True)
        require(not kept, Code.ACCOUNT_STOPPED)
        self._require_level(account, None, PauseLevel.CANCEL_ONLY)

    def _stoplift(self, command: a.StopLift) -> Outcome:
        self._check_stop(command)
        by = self.stops.get((command.scope, command.subject))
        require(by != 1 or self.sender_key == 1, Code.NOT_PERMITTED)
        mine = by in (None, self.sender_key)
        require(mine or self.sender_key not in self.may_only_trade, Code.NOT_PERMITTED)
        self._require_trusted()
        require(command.reason in list(StopReason), Code.STOP_INVALID)
        require(by is not None, Code.NOT_STOPPED)
        del self.stops[command.scope, command.subject]
        return Outcome(Code.OK, len(self.stops))

    def _deadlineset(self, command: a.DeadlineSet) -> Outcome:
        least = self.now_ns + self.limits[Limit.DEADLINE_MS] * 10**6
        require(command.deadline_ns in (0, max(command.deadline_ns, least)), Code.DEADLINE_INVALID)
        self._holder(command.account)
        self.deadlines[command.account] = command.deadline_ns
        return Outcome(Code.OK, command.deadline_ns)

    def _due(self) -> list[Due]:
        late = partial(partial, self._be_late)
        return super()._due() + [(at, 20, one, late(one)) for one, at in self.deadlines.items()]

    def _be_late(self, number: int) -> None:
        """Cancel all orders of an account whose dead man's switch is due."""
        self.deadlines[number] = 0
        for order in self.accounts[number].orders.values():
            order.is_late = True
        self.begun.append(partial(self._close_late, number))

    def _close_late(self, number: int) -> None:
        for order in [one for one in self.accounts[number].orders.values() if one.is_late]:
            self._close(order, CloseReason.DEADLINE_PASSED)

    def _require_trading(self, market: ModelMarket) -> None:
        require((Scope.VENUE, 0) not in self.stops, Code.VENUE_STOPPED)
        require((Scope.MARKET, market.number) not in self.stops, Code.MARKET_STOPPED)
        super()._require_trading(market)
