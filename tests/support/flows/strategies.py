"""Hypothesis strategies for flows: sequences of commands for property tests.

The venue and the numbers are small, so that commands interact often.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from hypothesis import strategies as st

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    AccountMode,
    EventKind,
    Intent,
    OrderFlag,
    Role,
    TimeInForce,
)
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.commands.accounts import (
    AgentSet,
    KeyRegister,
    Resume,
    SessionGone,
    SubaccountOpen,
    Transfer,
)
from tests.support.commands.lifecycle import AuctionCall
from tests.support.engine.comparison import Sender, VenuePair
from tests.support.engine.venue_driver import SECOND_NS, genesis
from tests.support.flows import accounts as account_flows
from tests.support.flows import keys as key_flows
from tests.support.flows.lifecycle import RESOLVERS, lives, resolutions, winners
from tests.support.flows.orders import grouped_orders, groups, quotes, spending_orders, targets
from tests.support.flows.rules import rules, valid_guards, valid_schedules
from tests.support.flows.values import (
    ACCOUNTS,
    MARKETS,
    MOST_LOTS,
    accounts,
    any_account,
    any_market,
    bad_lots,
    late,
    lots,
    markets,
    prices,
)

FOREVER_NS = 1 << 62
PAUSE = c.Raw(b"")
LEADERS = (SessionGone, Resume, KeyRegister)
"""What only a leader says, and in no session."""
LEADER = Sender(0, Role.OPERATOR)
NAMING = (c.Cancel, c.Reduce, o.Amend)
"""Commands that name an order that is there."""


@dataclass(frozen=True)
class Setting:
    """What a flow starts from: limits, funds, and the rules of its markets."""

    outcomes: EventKind
    tick: int
    fees: tuple[tuple[int, int], ...]
    cash: int
    fills_per_order: int
    cancels_per_command: int
    open_orders: int
    positions: int
    shard: int
    schedule: r.ScheduleCreate | None
    fee_account: int
    guards: r.GuardsSet | None
    challenge_seconds: int
    conversion_fee_bps: int
    group_lots: int
    called: int
    rules_version: int = NEWEST_RULES
    has_subaccount: bool = False
    """Account 1 has one, which is account 5."""
    delay_seconds: int = 0
    """The taker delay of markets 1 and 2, under rules that have it. A step takes a second."""

    def genesis(self) -> Genesis:
        """Return the genesis of this setting."""
        return genesis(
            self.shard,
            self.rules_version,
            fills_per_order=self.fills_per_order,
            cancels_per_command=self.cancels_per_command,
            open_orders_per_account=self.open_orders,
            positions_per_account=self.positions,
            lots_per_order=MOST_LOTS,
            challenge_seconds=self.challenge_seconds,
            conversion_fee_bps=self.conversion_fee_bps,
            order_groups_per_account=3,
        )

    def start(self, bound: VenuePair | None = None) -> Flow:
        """Return the venue before the first command, with accounts 1 and 2 NET, 3 and 4 HOLD.

        If `bound` is given, that pair is used. Its vault holds the money, and account 1 gets the
        fees.
        """
        pair = bound or VenuePair(self.genesis())
        modes = (AccountMode.NET, AccountMode.NET, AccountMode.HOLD, AccountMode.HOLD)
        senders = [pair.open_account(mode, self.cash) for mode in modes]
        if self.has_subaccount:
            pair.execute(SubaccountOpen(1))
            pair.execute(Transfer(1, 5, self.cash // 2, 1))
        self.make_markets(pair)
        if self.schedule is not None:
            pair.execute(r.ScheduleAssign(1, pair.execute(self.schedule).result))
        if self.guards is not None:
            pair.execute(self.guards)
        if self.fee_account and bound is None:
            pair.execute(r.FeeAccountName(self.fee_account))
        for account in (3, 4):
            for market in range(1, min(MARKETS, self.positions) + 1):
                pair.try_execute(c.Split(account, market, 15))
        self.make_groups(pair)
        for market in (1, 2) if self.delay_seconds and self.rules_version >= 5 else ():
            pair.execute(r.TakerDelaySet(market, self.delay_seconds * SECOND_NS // market))
        bots = {}
        for account in (1, 3):
            pair.execute(AgentSet(account, account_flows.bot_key(account)))
            bots[account] = pair.sender(account_flows.bot_key(account), account)
        pair.execute(c.KeyGrant(key_flows.LAPTOP, account=2))
        bots[2] = pair.sender(key_flows.LAPTOP, 2)
        for key in RESOLVERS:
            pair.grant_resolver(key)
        return Flow(pair, senders, bots)

    def make_markets(self, pair: VenuePair) -> None:
        """Create an event, and open its markets or start their auctions. Unnamed ones stay shut."""
        event = pair.execute(c.EventCreate(exclusive=self.outcomes)).result
        rules = [c.MarketCreate(event, self.tick, *fees) for fees in self.fees]
        unnamed = self.outcomes == EventKind.AUGMENTED
        if unnamed:
            rules[-1] = replace(rules[-1], name=b"")
        for rule in rules:
            pair.execute(rule)
        for market in range(1, MARKETS + 1 - unnamed):
            pair.execute((AuctionCall if market <= self.called else c.MarketOpen)(market))

    def make_groups(self, pair: VenuePair) -> None:
        """Give every account but the last an order group, if the setting has them."""
        for account in range(1, ACCOUNTS) if self.group_lots else ():
            pair.execute(o.OrderGroupSet(account, 1, self.group_lots))


class Step(NamedTuple):
    """One command of a flow. `back` and `by_client` select the order that it refers to.

    A bot's step is sent with another key of its account: an agent's, or account 2's laptop key.
    """

    command: c.Command
    back: int = 0
    by_client: bool = False
    as_operator: bool = False
    as_bot: bool = False


class Flow(NamedTuple):
    """A venue pair and the senders of its commands."""

    pair: VenuePair
    senders: list[Sender]
    bots: dict[int, Sender]

    def command_of(self, step: Step) -> c.Command:
        """Return the step's command with the order that it names filled in."""
        command, model = step.command, self.pair.model
        if isinstance(command, key_flows.Leave):
            session = self.sender_of(step, command).session
            return SessionGone(session, self.pair.engine.next_sequence[session])
        if isinstance(command, c.Place) and model.all_markets[1].taker_delay_ns:
            command = mostly_patient(command)
        if isinstance(command, c.Place) and command.account == 2 and command.client_order_id % 2:
            # Every second order of account 2 goes to account 5, if that is a subaccount.
            sibling = model.accounts.get(5)
            return replace(command, account=5) if sibling and sibling.owner else command
        if not isinstance(command, NAMING):
            return command
        live = list(model.orders.values())[::-1]
        if step.back >= len(live):  # Refer to a closed or unknown order.
            gone = model.first_id + 1 + (step.back * 7) % (model.orders_made + 1)
            ids = (0, step.back + 1) if step.by_client else (gone, 0)
        else:
            order = live[step.back]
            ids = (0, order.client_order_id) if step.by_client else (order.order_id, 0)
            if command.account == 0:  # The owner's own.
                command = replace(command, account=order.account)
            if command.market and step.back % 8:  # Rarely, name the wrong market.
                command = replace(command, market=order.market)
        if command.account == 0:
            command = replace(command, account=1)
        return replace(command, order_id=ids[0], client_order_id=ids[1])

    def sender_of(self, step: Step, command: c.Command) -> Sender:
        """Return the sender of the command: its account's session, or the operator."""
        account = getattr(command, "account", 0)
        if step.as_bot and account in self.bots:
            return self.bots[account]
        if account in self.pair.model.accounts:  # The owner sends for its subaccount.
            account = self.pair.model.accounts[account].owner or account
        if step.as_operator or command.kind >= 32 or not 1 <= account <= len(self.senders):
            return self.pair.operator
        return self.senders[account - 1]

    def run(self, steps: list[Step]) -> Iterator[tuple[c.Command, Sender]]:
        """Run every step on the engine and the model. Yield each command and its sender."""
        for step in steps:
            if step.command is PAUSE:
                continue
            command = self.command_of(step)
            sender = self.sender_of(step, step.command if command.kind >= 64 else command)
            if isinstance(command, LEADERS):
                self.pair.apply_leader_command(command, sender.key)
                sender = LEADER
            else:
                self.pair.try_execute(command, sender)
            yield command, sender


def mostly_patient(order: c.Place) -> c.Place:
    """Give seven of eight orders the flag MAY_WAIT."""
    if order.client_order_id % 8 == 0:
        return order
    termed = c.PlaceWithTerms(**vars(order))
    return replace(termed, flags=termed.flags | OrderFlag.MAY_WAIT)


settings_of_flows = st.builds(
    Setting,
    outcomes=st.sampled_from(
        (EventKind.INDEPENDENT, EventKind.INDEPENDENT, EventKind.EXCLUSIVE, EventKind.AUGMENTED)
    ),
    tick=st.sampled_from((1, 1, 100)),
    fees=st.tuples(*[st.tuples(*[st.sampled_from((0, 0, 1, 30, 200, 999, 1_000))] * 2)] * MARKETS),
    cash=st.sampled_from((10**9, 10**9, 2_000_000, 500_000)),
    fills_per_order=st.sampled_from((1_000, 1_000, 4, 2, 1)),
    cancels_per_command=st.sampled_from((256, 2, 1)),
    open_orders=st.sampled_from((100_000, 100_000, 100, 5)),
    positions=st.sampled_from((100, 100, 100, 2)),
    shard=st.sampled_from((0, 1, 32_767)),
    schedule=st.one_of(st.none(), valid_schedules),
    fee_account=st.sampled_from((0, 0, 1, 4)),
    guards=st.one_of(st.none(), st.none(), valid_guards),
    challenge_seconds=st.sampled_from((0, 0, 1, 3)),
    conversion_fee_bps=st.sampled_from((0, 7, 1_000)),
    group_lots=st.sampled_from((0, 5, 12, 40)),
    called=st.sampled_from((0, 0, 1, 2)),
    rules_version=st.sampled_from(range(NEWEST_RULES, 0, -1)),
    has_subaccount=st.booleans(),
    delay_seconds=st.sampled_from((0, 1, 4, 10)),
)

good_orders = st.builds(
    c.Place,
    account=accounts,
    market=markets,
    intent=st.sampled_from((1, 3, 2, 4, 1, 3)),
    price=prices,
    lots=st.sampled_from((*range(1, 13), *range(1, 13), 40, 77)),
    client_order_id=st.integers(1, 10**9),
    time_in_force=st.sampled_from((1, 1, 1, 1, 1, 1, 2, 3, 4)),
)
termed_orders = st.builds(
    c.PlaceWithTerms,
    account=accounts,
    market=markets,
    intent=st.sampled_from((1, 3, 2, 4, 1, 3)),
    price=prices,
    lots=st.sampled_from((*range(1, 13), 40)),
    client_order_id=st.integers(1, 10**9),
    time_in_force=st.sampled_from((5, 5, 5, 4, 1, 2, 3)),
    expiry_ns=st.one_of(
        st.sampled_from((0, FOREVER_NS, FOREVER_NS)), st.integers(20, 110).map(SECOND_NS.__mul__)
    ),
    accept_by_ns=late,
    spend=st.sampled_from((0,) * 30 + (1, -1)),
    self_trade=st.sampled_from((0, 1, 1, 2, 2, 3, -1, 4, 4, 5, 6, 7)),
    flags=st.sampled_from((0,) * 20 + (2,) * 10 + (1 << 20,)),
    group=st.sampled_from((0,) * 8 + (1, 2)),
)
market_orders = st.builds(
    c.Place,
    account=accounts,
    market=markets,
    intent=st.sampled_from((1, 3, 2, 4, 1, 3)),
    price=st.sampled_from((0, 0, 0, 1, 9_999)),
    lots=st.integers(1, 12),
    client_order_id=st.integers(1, 10**9),
    time_in_force=st.just(TimeInForce.IOC),
)
"""They are for auctions."""
bad_orders = st.builds(
    c.Place,
    account=any_account,
    market=any_market,
    intent=st.one_of(st.sampled_from(list(Intent)), st.sampled_from((0, 5, -1, 2**15 - 1))),
    price=st.one_of(prices, st.sampled_from((0, -1, 10_000, 2**31 - 1, -(2**31)))),
    lots=st.one_of(lots, lots, bad_lots),
    client_order_id=st.one_of(st.integers(1, 5), st.sampled_from((0, -1, 2**63 - 1))),
    time_in_force=st.one_of(st.sampled_from(list(TimeInForce)), st.sampled_from((0, 6, -1))),
)
sets = st.one_of(
    st.builds(c.Split, account=any_account, market=any_market, lots=st.one_of(lots, bad_lots)),
    st.builds(c.Merge, account=any_account, market=any_market, lots=st.one_of(lots, bad_lots)),
    st.builds(c.Merge, account=accounts, market=markets, lots=st.integers(1, 3)),
)
mass = st.one_of(
    st.builds(
        c.CancelAll,
        account=any_account,
        market=st.one_of(st.just(0), any_market),
        event=st.sampled_from((0, 0, 1, 2)),
        side=st.sampled_from((0, 0, 1, 2, 3)),
    ),
    st.builds(c.Redeem, account=any_account, market=any_market),
)
lifecycle = st.one_of(
    st.builds(c.MarketOpen, market=any_market),
    st.builds(c.MarketHalt, market=markets),
    st.builds(c.MarketHalt, market=any_market),
    st.builds(c.MarketOpen, market=markets),
    st.builds(c.MarketClose, market=st.sampled_from((2, 3, 0))),
    st.builds(
        c.MarketResolve,
        market=any_market,
        price=st.sampled_from((0, 0, 10_000, 10_000, 5_000, 3_333, -1, 10_001)),
    ),
    st.builds(c.MarketVoid, market=any_market),
)
administration = st.one_of(
    rules,
    rules,
    key_flows.keys,
    st.builds(
        c.Deposit,
        account=any_account,
        amount=st.sampled_from((1, 99_999, 0, -1, 10**15, 10**15 + 1, 2**63 - 1)),
        cursor=st.integers(3, 9),
    ),
    st.builds(
        c.Configure,
        limit=st.sampled_from((Limit.FILLS_PER_ORDER, Limit.LOTS_PER_ORDER, -1, len(Limit))),
        value=st.sampled_from((0, 1, 5, 1_000, 2**63 - 1)),
    ),
    st.builds(
        c.MarketCreate,
        event=st.sampled_from((1, 0, 2)),
        tick=st.sampled_from((1, 0, 3, 10_000, 5_000)),
        taker_fee_bps=st.sampled_from((0, 1_000, 1_001, -1)),
    ),
)
orders = st.builds(Step, good_orders)
named = targets.map(lambda target: Step(*target))


def mixed(weights: list[tuple[int, st.SearchStrategy[Step]]]) -> st.SearchStrategy[Step]:
    """Return steps of the given kinds in proportion to their weights."""
    table = [kind for weight, kind in weights for _ in range(weight)]
    return st.integers(0, len(table) - 1).flatmap(lambda number: table[number])


# A PAUSE step sends nothing. A flow has a minimum length, so a failing one shrinks to PAUSE steps.
pauses = st.just(Step(PAUSE))
trading_steps = mixed(
    [
        (1, pauses),
        (14, orders),
        (4, named),
        (1, st.builds(Step, quotes)),
        (1, st.builds(Step, sets)),
    ]
)
steps = mixed(
    [
        (1, pauses),
        (26, orders),
        (3, st.builds(Step, termed_orders)),
        (4, st.builds(Step, spending_orders)),
        (2, st.builds(Step, market_orders)),
        (4, st.builds(Step, grouped_orders)),
        (3, st.builds(Step, groups, as_operator=st.booleans())),
        (2, st.builds(Step, bad_orders, as_operator=st.booleans())),
        (7, named),
        (2, st.builds(Step, sets)),
        (1, st.builds(Step, quotes)),
        (1, st.builds(Step, mass)),
        (1, st.builds(Step, lifecycle)),
        (1, st.builds(Step, administration)),
        (2, st.builds(Step, account_flows.owners, as_operator=st.booleans())),
        (1, st.builds(Step, account_flows.paces)),
        (2, st.builds(Step, account_flows.risk, as_operator=st.booleans())),
        (4, st.builds(Step, st.one_of(good_orders, account_flows.risk), as_bot=st.just(True))),
        (2, st.builds(Step, lives)),
    ]
)
flows = st.lists(steps, min_size=40, max_size=80)
led_steps = mixed(
    [
        (9, steps),
        (1, st.builds(Step, key_flows.leaders, as_bot=st.booleans())),
    ]
)
led_flows = st.lists(led_steps, min_size=40, max_size=80)
"""The same with what leaders say: of clients that are gone, of wallets, and of themselves."""
endings = st.lists(
    st.one_of(
        winners.map(Step),
        resolutions.map(Step),
        resolutions.map(Step),
        st.sampled_from(
            [c.MarketClose(market) for market in range(1, MARKETS + 1) for _ in range(2)]
            + [
                kind(market, price)
                for market in range(1, MARKETS + 1)
                for kind, price in (
                    (c.MarketResolve, 0),
                    (c.MarketResolve, 10_000),
                    (c.MarketVoid, 0),
                )
            ]
        ).map(Step),
    ),
    max_size=14,
)
