"""Model of agents: keys that trade for an account within a budget."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import EVENT_ENTRY
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Liquidity
from quorumbook.node.domain.units import MAX_SUPPLY
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.book import WHOLE, ModelOrder
from tests.support.reference_model.records import ModelMarket, Outcome, require
from tests.support.reference_model.venue import ModelVenue


@dataclass
class ModelAgent:
    """An agent's budget and its payments, each with its 15th of the window and its amount."""

    terms: a.AgentSet
    spends: list[tuple[int, int]] = field(default_factory=list)
    revoked: bool = False
    granter: int = 0
    """The owner's key with which it stops and ends, 0 for an operator's."""

    def part(self, now_ns: int) -> int:
        """Return which 15th of a window a time falls in."""
        return now_ns // -(-self.terms.window_ns // 15)

    def spent(self, now_ns: int) -> int:
        """Return the amount spent in the current part of the window and the 15 before it."""
        return sum(amount for part, amount in self.spends if part > self.part(now_ns) - 16)


class ModelAgents(ModelVenue):
    """Tracks the sending key, and what owners allow their agents to do."""

    def __init__(self, limits: Sequence[int], shard: int, operator_key: bytes) -> None:
        """Start with nothing but limits and the operator's key."""
        super().__init__(limits, shard)
        self.sender_key = 1
        self.keys = {operator_key: 1}
        self.keys_made = 1
        self.accounts_of_keys: dict[int, int] = {}
        """Which account a key trades for that is no agent's."""
        self.agents: dict[int, ModelAgent] = {}

    def _accountopen(self, command: c.AccountOpen) -> Outcome:
        outcome = super()._accountopen(command)
        self.accounts_of_keys[self.add_key(command.public_key)] = outcome.result
        return outcome

    def add_key(self, public_key: bytes) -> int:
        """Give a new key its number and return it."""
        self.keys_made += 1
        self.keys[public_key] = self.keys_made
        return self.keys_made

    def _may_loosen(self) -> bool:
        return self.sender_key not in self.agents

    def _is_operator(self) -> bool:
        return self.sender_key == 1

    def _is_limited(self) -> bool:
        return self.rules >= 4 and self.sender_key in self.agents

    def _may_change(self, order: ModelOrder) -> bool:
        return not self._is_limited() or order.key == self.sender_key

    def _is_over(self, number: int) -> bool:
        """Return whether an agent is revoked or expired, and nothing refers to its key."""
        agent = self.agents[number]
        over = agent.revoked or agent.terms.expiry_ns <= self.now_ns
        return over and all(order.key != number for order in self.orders.values())

    def _agents_of(self, account: int) -> dict[int, bytes]:
        """Return the keys of all agents of an account's owner, by number."""
        owners = {one.number: one.owner or one.number for one in self.accounts.values()}
        return {
            number: key
            for key, number in self.keys.items()
            if number in self.agents
            and owners[self.agents[number].terms.account] == owners.get(account)
        }

    def _require_listed(self, terms: a.AgentSet, market: ModelMarket) -> None:
        event = next(number for number, one in self.events.items() if one is market.event)
        listed = [entry for entry in terms.allowed if entry]
        allowed = not listed or market.number in listed or event | EVENT_ENTRY in listed
        require(allowed, Code.AGENT_MARKET_NOT_ALLOWED)

    def _check_agent(self, agent: ModelAgent, order: ModelOrder, old: ModelOrder | None) -> None:
        terms = agent.terms
        market = self.markets[order.market]
        self._require_listed(terms, market)
        tif = terms.times_in_force >> order.time_in_force & 1
        require(bool(tif), Code.AGENT_TIME_IN_FORCE_NOT_ALLOWED)
        dearer = order.price if order.buys else dearer_side(order)
        value = min(dearer * order.lots, order.budget)
        require(value <= terms.order_value, Code.AGENT_ORDER_TOO_LARGE)
        mine = [
            one for one in self.orders.values() if one.key == self.sender_key and one is not old
        ]
        fresh = replace(order, rate_sum=0, fees_met=0, schedule=market.schedule)
        committed = agent.spent(self.now_ns) + sum(self._stake(one) for one in [*mine, fresh])
        require(committed <= terms.spend, Code.AGENT_SPEND_EXCEEDED)
        exposure = sum(self._collateral(one) for one in [*mine, fresh])
        require(not order.buys or exposure <= terms.exposure, Code.AGENT_EXPOSURE_EXCEEDED)

    def _check_cost(self, amount: int) -> None:
        agent = self.agents.get(self.sender_key)
        if agent and amount:
            mine = [one for one in self.orders.values() if one.key == self.sender_key]
            committed = agent.spent(self.now_ns) + sum(self._stake(one) for one in mine)
            require(committed + amount <= agent.terms.spend, Code.AGENT_SPEND_EXCEEDED)

    def _spend(self, amount: int) -> None:
        agent = self.agents.get(self.sender_key)
        if agent and amount:
            agent.spends.append((agent.part(self.now_ns), amount))

    def _stake(self, order: ModelOrder) -> int:
        """Return how much an open order counts against the budget."""
        return self._collateral(order) if order.buys else dearer_side(order) * order.leaves

    def _settle(
        self, order: ModelOrder, yes_price: int, lots: int, bps: int, fill_id: int, side: Liquidity
    ) -> int:
        fee = super()._settle(order, yes_price, lots, bps, fill_id, side)
        agent = self.agents.get(order.key)
        if agent:
            paid = order.in_own_terms(yes_price) * lots + fee
            counted = paid if order.buys else dearer_side(order) * lots
            agent.spends.append((agent.part(self.now_ns), counted))
        return fee

    def _agentset(self, command: a.AgentSet) -> Outcome:
        number = self.keys.get(command.public_key, 0)
        known, sender = self.agents.get(number), self.agents.get(self.sender_key)
        agents, room = self._agents_of(command.account), len(self.keys) < self.limits[Limit.KEYS]
        over = [one for one in agents if self._is_over(one)]
        if not number:
            require(not sender, Code.AGENT_ACTION_NOT_ALLOWED)
            require(room or bool(over), Code.TOO_MANY_KEYS)
        else:
            require(not known or not known.revoked, Code.KEY_REVOKED)
            its = known is not None and known.terms.account == command.account
            require(its, Code.KEY_EXISTS)
            require(not sender or known is sender, Code.AGENT_ACTION_NOT_ALLOWED)
            if sender:
                tighter = self._is_tighter(sender.terms, command)
                require(tighter, Code.AGENT_MAY_ONLY_TIGHTEN)
        amounts = (command.order_value, command.spend, command.exposure)
        sound = all(0 <= amount <= MAX_SUPPLY for amount in amounts)
        sound &= SECOND_NS <= command.window_ns <= 366 * 86_400 * SECOND_NS
        sound &= 1 <= command.rate <= 10**6 and command.expiry_ns > self.now_ns
        sound &= 0 < command.times_in_force < 2**16 and all(one >= 0 for one in command.allowed)
        require(sound, Code.AGENT_TERMS_INVALID)
        self._holder(command.account)
        granter = self.sender_key
        if sender or self.sender_key == 1:
            granter = known.granter if known else 0
        if known is None:
            most = self.limits[Limit.AGENTS_PER_ACCOUNT]
            require(len(agents) - len(over) < most, Code.TOO_MANY_AGENTS)
            if len(agents) >= most or not room:
                self._pay_for_exchange(command.account)
                del self.keys[agents[min(over)]]
            number = self.add_key(command.public_key)
            self.agents[number] = ModelAgent(command, granter=granter)
            return Outcome(Code.OK, number)
        known.granter = granter
        if known.terms.window_ns != command.window_ns:
            counted = known.spent(self.now_ns)
            known.terms = command
            known.spends = [(known.part(self.now_ns), counted)]
        known.terms = command
        return Outcome(Code.OK, number)

    def _pay_for_exchange(self, account: int) -> None:
        raise NotImplementedError

    def _is_tighter(self, old: a.AgentSet, new: a.AgentSet) -> bool:
        fields = ("order_value", "spend", "exposure", "expiry_ns", "rate")
        smaller = all(getattr(new, name) <= getattr(old, name) for name in fields)
        tifs = new.times_in_force | old.times_in_force == old.times_in_force
        entries = [one for one in new.allowed if one]
        known = [one for one in old.allowed if one]
        wider = set(known)
        for number, market in self.markets.items():
            event = next(key for key, one in self.events.items() if one is market.event)
            if event | EVENT_ENTRY in known:
                wider.add(number)
        within = not known or (bool(entries) and set(entries) <= wider)
        return smaller and tifs and within and new.window_ns == old.window_ns

    def _agentrevoke(self, command: a.AgentRevoke) -> Outcome:
        number = self.keys.get(command.public_key, 0)
        known = self.agents.get(number)
        require(not known or not known.revoked, Code.KEY_REVOKED)
        require(self.sender_key not in self.agents or number == self.sender_key,
                Code.AGENT_ACTION_NOT_ALLOWED)  # fmt: skip
        its = known is not None and known.terms.account == command.account
        require(its, Code.UNKNOWN_AGENT)
        self.agents[number].revoked = True
        return Outcome(Code.OK, number)


def dearer_side(order: ModelOrder) -> int:
    """Return the value of a share that is sold: its price or the complement, if larger."""
    return max(order.price, WHOLE - order.price)
