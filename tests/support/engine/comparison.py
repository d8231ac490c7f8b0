"""Sends every command to the engine and the reference model, and checks that they agree."""

from collections import Counter
from dataclasses import astuple
from itertools import compress, pairwise
from typing import Any, NamedTuple

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import AccountMode, CloseReason, MarketState, Role, Side
from quorumbook.node.engine.markets.outages import LONGEST_GAP_NS
from quorumbook.node.engine.records.account import others_of_owner
from quorumbook.node.engine.records.order import is_tiny
from quorumbook.node.engine.records.position import TinyOrders, find_tiny_orders
from tests.support.commands import basic as c
from tests.support.commands.accounts import WithdrawalTermsSet
from tests.support.engine.venue_driver import (
    OPERATOR_KEY,
    Applied,
    Reply,
    VenueDriver,
    address_of,
    all_markets,
    genesis,
    key_of,
)
from tests.support.reference_model.book import WHOLE, ModelSchedule
from tests.support.reference_model.keys import ModelKeys
from tests.support.reference_model.parlays import ModelParlays
from tests.support.reference_model.records import SETTLED, Fact, Fill, ModelPosition, Outcome

MASS_REASONS = (
    CloseReason.CANCEL_ALL,
    CloseReason.MARKET_CLOSED,
    CloseReason.MARKET_PAUSED,  # Since rules 10, a result halts a market and empties its book.
    CloseReason.OFF_GRID,
    CloseReason.KEY_STOPPED,
    CloseReason.ACCOUNT_STOPPED,
    CloseReason.MARKET_STOPPED,
    CloseReason.DEADLINE_PASSED,
    CloseReason.REDUCE_ONLY,
    CloseReason.PAUSED,
    CloseReason.ORDER_GROUP,
    CloseReason.DISCONNECTED,
    CloseReason.GAME_STARTED,
)


class Sender(NamedTuple):
    """A session and what its key may do."""

    session: int
    role: Role
    account: int = 0
    key: int = 1


class VenuePair:
    """The engine and the reference model, executing the same commands, one per log entry."""

    driver: type[VenueDriver] = VenueDriver

    def __init__(self, start: Genesis | None = None) -> None:
        """Start both from one genesis."""
        self.start = start or genesis()
        self.engine = self.driver(self.start)
        self.model = ModelParlays(self.start.limits, self.start.shard, OPERATOR_KEY)
        self.model.rules = self.model.next_rules = self.start.rules_version
        if self.start.rules_version >= 4:
            self.model.withdrawal_terms = WithdrawalTermsSet(1_000_000, 0, 24)
        self.operator = Sender(self.engine.operator, Role.OPERATOR)
        self.last = Applied([], [])

    def open_account(self, mode: AccountMode, cash: int) -> Sender:
        """Open and fund the next account; return the sender that trades for it."""
        number = len(self.model.accounts) + 1
        self.execute(c.AccountOpen(address_of(number), key_of(number), mode))
        if cash:
            self.execute(c.Deposit(number, cash, self.model.deposit_cursor + 1))
        return self.sender(key_of(number), number)

    def sender(self, public_key: bytes, account: int) -> Sender:
        """Open a session for a trader's key and return its sender."""
        key: Any = self.engine.venue.key_by_public(public_key)
        session = self.engine.open_session(public_key)
        return Sender(session, Role.TRADER, account, key.number)

    def grant_resolver(self, public_key: bytes) -> None:
        """Register a resolver's key in the engine and the model."""
        _, applied = self.engine.try_execute(c.KeyGrant(public_key, Role.RESOLVER))
        assert applied.replies[0].code == Code.OK
        self.model.resolvers.append(public_key)
        self.model.add_key(public_key)

    def open_market(
        self, event: int, tick: int = 1, taker_fee_bps: int = 0, maker_fee_bps: int = 0
    ) -> int:
        """Create and open a market in an event; return its number."""
        market = self.execute(c.MarketCreate(event, tick, taker_fee_bps, maker_fee_bps)).result
        self.execute(c.MarketOpen(market))
        return market

    def execute(self, command: c.Command) -> Reply:
        """Execute a command of the operator, which must succeed."""
        reply = self.try_execute(command)
        assert reply.code == Code.OK, (command, reply)
        return reply

    def try_execute(self, command: c.Command, sender: Sender | None = None) -> Reply:
        """Execute a command in both venues and compare the results."""
        sender = sender or self.operator
        expired = self.model.begin_group(self.engine.venue.stamp_ns + self.engine.step_ns)
        fills = self.model.fills
        self.model.log_index = self.engine.venue.log_index + 1
        expected = self.model.apply(command, *sender[1:])
        facts, fills = expired + self.model.facts, fills + self.model.fills
        self.model.end_group()
        facts, fills = facts + self.model.facts, fills + self.model.fills
        reply, applied = self.engine.try_execute(command, sender.session)
        self.compare(command, reply, applied, expected, facts, fills)
        return reply

    def apply_leader_command(self, command: c.Command, key: int) -> None:
        """Log a command of the leader itself, about a key if it names one; compare the results."""
        facts = self.model.begin_group(self.engine.venue.stamp_ns + self.engine.step_ns)
        code = self.model.apply_leader_command(command, key)
        facts = facts + self.model.facts
        self.model.end_group()
        applied = self.engine.apply_records([c.record(0, command.frame(0))])
        assert applied.replies[0].code == code, command
        assert self.facts_of(applied) == in_order(facts + self.model.facts), command

    def compare(
        self,
        command: c.Command,
        reply: Reply,
        applied: Applied,
        expected: Outcome,
        facts: list[Fact],
        fills: list[Fill],
    ) -> None:
        """Compare the replies and events of the engine and the model."""
        self.last = applied
        if isinstance(command, c.CancelAll):
            # The model does not predict how many orders are left to the background job.
            assert reply.filled <= min(
                expected.filled, self.model.limits[Limit.CANCELS_PER_COMMAND]
            )
            expected = expected._replace(filled=reply.filled)
        assert (reply.code, reply.result, reply.filled) == expected, command
        assert applied.fills == fills, command
        assert self.facts_of(applied) == in_order(facts), command

    def facts_of(self, applied: Applied) -> list[Fact]:
        """Return the engine's facts in order. Of several true reasons, the model's first counts."""
        facts = applied.facts
        for at, fact in enumerate(facts):
            reasons = self.model.ended_by.get(fact.order_id, [])
            if fact.kind == "closed" and fact.detail in reasons:
                facts[at] = fact._replace(detail=reasons[0])
        return in_order(facts)

    def pass_time(self, span_ns: int) -> None:
        """Advance time without a command, and compare the resulting events.

        While a result is pending, the leader writes entries for a minute. The rest is an outage.
        """
        for _ in range(20):
            if span_ns <= LONGEST_GAP_NS or not self.engine.venue.state.has_windows_to_guard():
                break
            self._apply_empty_entry(LONGEST_GAP_NS)
            span_ns -= LONGEST_GAP_NS
        self._apply_empty_entry(span_ns)

    def _apply_empty_entry(self, span_ns: int) -> None:
        step_ns, self.engine.step_ns = self.engine.step_ns, span_ns
        facts = self.model.begin_group(self.engine.venue.stamp_ns + span_ns)
        self.model.end_group()
        applied = self.engine.apply_records([])
        assert self.facts_of(applied) == in_order(facts + self.model.facts)
        self.engine.step_ns = step_ns

    def check(self) -> None:
        """Compare all state and check the invariants."""
        self.check_equal()
        check_conserved(self.engine)
        check_keys(self.engine)
        check_groups(self.engine, self.model)
        for market in self.model.markets:
            check_book(self.engine, market)

    def check_equal(self) -> None:
        """Compare every balance, position, order and depth."""
        engine = self.engine
        treasury = engine.venue.state.treasury
        archive = engine.venue.state.archive
        assert archive.current_markets == sorted(self.model.markets.keys() - self.model.parlays)
        for number, expected in self.model.parlays.items():
            parlay = engine.venue.state.parlays.get(number)
            assert (parlay is not None) == (number in self.model.markets), number
            if parlay is not None:
                assert (parlay.state, parlay.order_id) == (expected.state, expected.order_id)
        assert archive.current_events == sorted(self.model.events)
        assert (treasury.deposits, treasury.fees) == (self.model.deposits, self.model.fees)
        pending = sum(amount + fee for _, amount, fee in self.model.withdrawals.values())
        assert (treasury.withdrawn, treasury.pending) == (self.model.withdrawn, pending)
        counters = (treasury.orders, treasury.fills, treasury.deposit_cursor)
        model = self.model
        assert counters == (model.orders_made, model.fills_made, model.deposit_cursor)
        for number, account in self.model.accounts.items():
            assert engine.cash(number) == (account.cash_free, account.cash_locked), number
            for market in self.model.markets:
                position = account.positions.get(market, ModelPosition())
                assert engine.shares(number, market) == astuple(position), (number, market)
        for number, record in self.model.markets.items():
            assert engine.state_of(number) == record.state, number
            depth = record.book.depth()
            assert engine.depth(number) == depth, number
            assert engine.feed.levels(number) == depth, number
            owned = [one.positions.get(number) for one in self.model.accounts.values()]
            interest = sum(position.yes for position in owned if position is not None)
            assert engine.ticker(number) == (*engine.feed.ticker(number), interest), number
            assert engine.resting_orders(number) == engine.public.queue(number), number
            resting = [order for levels in record.book.levels.values() for order in flat(levels)]
            assert sorted(engine.queue(number)) == sorted(
                (order.order_id, order.leaves) for order in resting
            )


def flat(levels: dict[int, list[Any]]) -> list[Any]:
    """Return the orders of all levels."""
    return [order for level in levels.values() for order in level]


def in_order(facts: list[Fact]) -> list[Fact]:
    """Return the facts, sorting mass cancels and payouts, whose order is unspecified."""
    mass = [fact for fact in facts if is_mass(fact)]
    return [fact for fact in facts if not is_mass(fact)] + sorted(mass)


def is_mass(fact: Fact) -> bool:
    """Return whether a background job may have produced the fact."""
    return fact.kind == "redeemed" or (fact.kind == "closed" and fact.detail in MASS_REASONS)


def check_conserved(engine: VenueDriver) -> None:
    """Check invariant 7: money is conserved, and locked cash equals the cost of open orders."""
    state: Any = engine.venue.state
    accounts = state.accounts[1:]
    cash = sum(account.cash_free + account.cash_locked for account in accounts)
    held = sum(market.collateral for market in all_markets(state))
    held += sum(event.collateral for event in filter(None, state.events))
    assert state.treasury.collateral == held
    treasury = state.treasury
    assert treasury.deposits - treasury.withdrawn == cash + treasury.pending + held + treasury.fees
    for account in accounts:
        assert min(account.cash_free, account.cash_locked) >= 0
        orders = resting(account)
        assert len(orders) == account.order_count
        check_derived_counts(account)
        assert sum(order.is_bid for order in orders) == account.bid_count
        waiting = [one.order for one in state.delays.of_account(account)]
        assert len(waiting) == account.waiting_count
        orders += waiting
        assert all(order.cash_locked == lock_of(order) for order in orders)
        assert account.cash_locked == sum(order.cash_locked for order in orders)
        for position in account.positions.values():
            check_position(position, [one for one in waiting if one.position is position])
        assert account.held_count == sum(one.is_held for one in account.positions.values())
    for event in filter(None, state.events):
        check_shares(event)


def check_derived_counts(account: Any) -> None:
    """Check the counts of an owner's tiny orders, and its totals."""
    tiny = Counter(
        (one.position.market.number, one.is_bid)
        for member in (account, *others_of_owner(account))
        for one in resting(member)
        if is_tiny(one.price, one.leaves, bool(one.membership))
    )
    for market in account.positions:
        counts = find_tiny_orders(account, market) or TinyOrders()
        assert (counts.bids, counts.asks) == (tiny[market, True], tiny[market, False])
    link = account.subaccount_link
    if link is not None and link.parent is None:
        family = [account, *link.children]
        assert link.owner_orders == sum(one.order_count for one in family)
        assert link.owner_positions == sum(len(one.position_list) for one in family)


def resting(account: Any) -> list[Any]:
    """Return an account's orders in the books."""
    return [order for order in account.orders_by_client.taken.values() if order is not None]


def check_shares(event: Any) -> None:
    """Check that an event's collateral equals the value of its shares for every outcome."""
    owed, left, open_markets = 0, WHOLE, []
    for market in event.markets:
        yes = sum(position.yes_free + position.yes_locked for position in market.positions)
        no = sum(position.no_free + position.no_locked for position in market.positions)
        assert market.open_interest == yes
        worth = market.price * yes + (WHOLE - market.price) * no
        settled = market.state in SETTLED
        if event.is_exclusive:
            assert market.collateral == 0
            owed, left = owed + worth * settled, left - market.price * settled
            open_markets += [] if settled else [(yes, no)]
        else:
            assert market.collateral == (worth if settled else WHOLE * yes)
            assert settled or yes == no
    for yes, no in open_markets:
        all_no = sum(other for _, other in open_markets)
        assert event.collateral == owed + WHOLE * all_no + left * (yes - no)
    assert open_markets or event.collateral == owed


def check_keys(engine: VenueDriver) -> None:
    """Check each key's list of orders (oldest first) and their locked total."""
    state: Any = engine.venue.state
    keys = [key for key in state.keys if key is not None]
    of_key: dict[int, list[Any]] = {key.number: [] for key in keys}
    for account in state.accounts[1:]:
        for order in resting(account):
            of_key[order.entered_by.number].append(order)
    for key in keys:
        orders, order = [], key.first_order
        while order is not None:
            orders.append(order)
            order = order.newer_of_key
        assert orders == sorted(of_key[key.number], key=lambda one: one.priority)
        assert key.order_count == len(orders)
        orders += [one.order for one in state.delays.queue.heap if one.order.entered_by is key]
        assert key.order_count + key.waiting_count == len(orders)
        assert key.exposure == sum(order.cash_locked for order in orders)
        if key.agent is not None:
            dearer = [max(one.price, WHOLE - one.price) * one.leaves for one in orders]
            sales = [one.intent in (2, 4) for one in orders]
            assert key.agent.offered == sum(compress(dearer, sales))


def check_groups(engine: VenueDriver, model: ModelKeys) -> None:
    """Check that each group has its limit, its fills and its orders, oldest first."""
    state: Any = engine.venue.state
    pages = [page for part in state.registers.order_groups.table.parts for page in part.values()]
    groups = [group for page in pages for group in page.records if group is not None]
    known = {(group.account.number, group.number): group for group in groups}
    assert known.keys() == model.groups.keys()
    for named, group in known.items():
        expected = model.groups[named]
        filled = group.fills.total(state.stamp_ns)
        assert (group.limit, group.state) == (expected.limit, 1 + expected.triggered), named
        assert filled == expected.filled(model.now_ns), named
        assert group.state != 1 or filled < group.limit
        orders, member = [], group.first
        while member is not None:
            orders.append(member.order)
            member = member.newer
        mine = [one for one in model.accounts[named[0]].orders.values() if one.group == named[1]]
        assert [one.id for one in orders] == sorted(one.order_id for one in mine)
        assert all(one.membership.group is group for one in orders)
        assert group.key_changes == sum(
            a.entered_by is not b.entered_by for a, b in pairwise(orders)
        )
    for market in filter(None, state.markets):
        ids, member = [], market.grouped
        while member is not None:
            ids.append(member.order.id)
            member = member.below
        mine = [one for one in model.orders.values() if one.group and one.market == market.number]
        assert ids == sorted((one.order_id for one in mine), reverse=True)


def check_position(position: Any, waiting: list[Any]) -> None:
    """Check that nothing is negative, locks match sell orders, and NET accounts hold no pairs."""
    free = (position.yes_free, position.no_free)
    assert min(*free, position.yes_locked, position.no_locked) >= 0
    locked = {2: 0, 4: 0}
    working = {True: 0, False: 0}
    for order in waiting:
        working[order.is_bid] += order.leaves
        if order.intent in locked:
            locked[order.intent] += order.leaves
    for listed in (position.bids, position.asks):
        order = listed.first
        while order is not None:
            assert position.listed(order).is_bid is listed.is_bid
            working[order.is_bid] += order.leaves
            if order.intent in locked:
                locked[order.intent] += order.leaves
            assert order.newer is None or order.newer.id > order.id
            order = order.newer
    assert (position.yes_locked, position.no_locked) == (locked[2], locked[4])
    assert (position.open_bids, position.open_asks) == (working[True], working[False])
    shares = (*free, position.yes_locked, position.no_locked)
    assert position.is_held == any((*shares, *working.values()))
    assert position.account.mode == AccountMode.HOLD or min(free) == 0


def lock_of(order: Any) -> int:
    """Return what a buy order must have locked, worked out from its record alone."""
    if order.intent in (2, 4):
        return 0
    agreed = order.schedule
    rates = (agreed.taker_bps, agreed.maker_bps, agreed.shape, agreed.rebate_bps, agreed.cap)
    schedule = ModelSchedule(*rates)
    so_far = order.fee_whole * 10**8 + order.fee_rest
    most = so_far + schedule.worst(order.price) * order.leaves
    cost = order.price * order.leaves + schedule.due(most) - schedule.due(so_far)
    return int(min(cost, order.budget))


def check_book(engine: VenueDriver, market: int) -> None:
    """Check invariant 8: the book is not crossed or locked, is FIFO, and has valid leaves.

    A book may stay crossed after an auction starts, until it has uncrossed or its orders are
    cancelled.
    """
    record: Any = engine.venue.market(market)
    called = (MarketState.AUCTION, MarketState.UNCROSSING, MarketState.CLOSED)
    assert record.state in called or not record.book.is_crossed
    for side, price in engine.depth(market):
        level = record.book.side(side == Side.BID).level(price)
        order = level.head
        total, last = 0, 0
        while order is not None:
            assert last < order.priority
            assert 0 < order.leaves <= order.lots
            total, last = total + order.leaves, order.priority
            order = order.behind
        assert total == level.lots > 0
