"""What the maker loses when it follows a price. Its options go into `ARGS`.

One-minute periods of a random feed run in simulated time, on the real engine and with the maker's
own code for prices, orders and its ledger. The trader knows the feed's true volatility, pays no
fee, and takes each order that is in its favour. It acts before and after each pass of the maker.

With `--prices FILE`, the feed is a recording, and a trader who is one second ahead pays a fee
of 1%. It runs without and with a taker delay.
With `--takers honest` or `two-wallets`, the traders of `delayed_takers.py` run instead, under rules
5 and the newest. `--periods 1000` and `--delay 1.25s` set the length and the taker delay.
"""

import argparse
import math
import sys
from collections.abc import Iterator
from dataclasses import replace
from itertools import count
from pathlib import Path
from random import Random
from statistics import fmean, stdev
from typing import Final, NamedTuple

from quorumbook.client.commands.batch import NewOrder
from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.record_types.records import OrderRecord, parse_orders
from quorumbook.cluster.runtime.output.console import print_lines, print_table
from quorumbook.cluster.services.markets.cells import read_taker_delay
from quorumbook.cluster.services.markets.maker.blocking import behind
from quorumbook.cluster.services.markets.maker.changes import Placement
from quorumbook.cluster.services.markets.maker.ladder import Grid
from quorumbook.cluster.services.markets.maker.ledger import Ledger
from quorumbook.cluster.services.markets.maker.prices import STEPS, Prices, step_for
from quorumbook.cluster.services.markets.maker.spreads import Situation, spread_changes
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.cluster.services.markets.model import MarketPlan, Rule
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Intent, OrderFlag, TimeInForce
from quorumbook.node.engine.records.account import Account
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.event_routes import select_events
from tests.benchmarks.recorded_prices import (
    PAST_SECONDS,
    SECONDS,
    chances_of,
    limit_for,
    read_levels,
    recorded_period,
)
from tests.support.commands import basic as c
from tests.support.commands.rules import TakerDelaySet
from tests.support.engine.venue_driver import VenueDriver, address_of, genesis, key_of, read_replies
from tests.support.node.parts import reads_of

SECOND_NS: Final = 10**9
LIQUIDITY: Final = 500 * 10**6
DELAY_NS: Final = 25_000_000
"""From a new value until the maker's orders are in the book."""
VOLATILITY: Final = 0.0005 / math.sqrt(SECONDS)
ALL_LOTS: Final = 10**6
"""No less than the maker ever offers on one side."""
_MAKER, _TRADER = 1, 2
OTHERS: Final = (3, 4)
"""Accounts for a second wallet, or for more makers."""
_CASH: Final = 10**12
_BEGINS: Final = 1_800_000_000
_SETTINGS: Final = MakerSettings(follow=True)


class Scenario(NamedTuple):
    """A trader and a feed."""

    name: str
    ahead: int = 0
    """By how many seconds the trader is ahead of the feed."""
    swing: float = 0
    """The standard deviation of the logarithm of the volatility, which changes each period."""
    fee_bps: int = 0
    taker_delay_ns: int = 0
    rules: int = NEWEST_RULES
    fill_limit: int = 1_000


SAME_TIME: Final = Scenario("sees the feed at the same time")
SWINGING: Final = Scenario("also knows a volatility that changes", swing=0.4)
AHEAD: Final = Scenario("is one second ahead", ahead=1)


class Result(NamedTuple):
    """Losses are shares of the liquidity, for a period."""

    expected: float
    """The sum of the trader's advantage in each fill. It varies far less than the payouts."""
    loss: float
    error: float
    """The standard error of `loss`."""
    worst: float
    quoted: float
    """The share of all time with a tenth of the liquidity on each side, at most 0.10 apart."""


class Simulation:
    """The engine with the maker's and the trader's account."""

    def __init__(self, scenario: Scenario, seed: int, recorded: list[float] | None = None) -> None:
        """Give the maker the past values that it reads at its start."""
        self._scenario, self._random = scenario, Random(seed)
        self._driver = VenueDriver(
            genesis(rules_version=scenario.rules, fills_per_order=scenario.fill_limit)
        )
        self._venue, self._ids = self._driver.venue, count(1)
        self._reads = reads_of(self._venue)
        for one in (_MAKER, _TRADER, *OTHERS):
            self._driver.execute(c.AccountOpen(address_of(one), key_of(one)))
            self._driver.execute(c.Deposit(one, _CASH, one))
        self._ledger = Ledger(sequence=self._account().stream_sequence)
        step_ns = step_for(SECONDS * SECOND_NS, SECOND_NS)
        self._prices = Prices(step_ns, SECOND_NS)
        self._level, self._swing = 0.0, 0.0
        for back in range(STEPS, -1, -1):
            self._level += self._random.gauss(0, VOLATILITY * math.sqrt(step_ns / SECOND_NS))
            if recorded:
                self._level = recorded[PAST_SECONDS - back * step_ns // SECOND_NS]
            self._prices.add_past(_BEGINS * SECOND_NS - back * step_ns, self._level)
        self._now_ns = _BEGINS * SECOND_NS
        self._market, self._recorded = 0, recorded
        self.quoted_ns = 0
        self.expected_loss = 0.0

    def period(self) -> int:
        """Run the next period to its payout, and return the maker's loss by the engine."""
        start_ns, cash = self._now_ns, self._account().cash_free
        rule = Rule({}, None, 0, start_ns, start_ns + SECONDS * SECOND_NS)
        plan = MarketPlan("", "", opens_ns=start_ns, closes_ns=rule.end_ns)
        market = self._market = self._market + 1
        self._apply(
            c.EventCreate(),
            c.MarketCreate(market, 100, taker_fee_bps=self._scenario.fee_bps),
            TakerDelaySet(market, self._scenario.taker_delay_ns),
            c.MarketOpen(market),
        )
        holding = self._ledger.holding(market)
        levels, chances = self._walk()
        for second in range(SECONDS):
            opinion = chances[second + self._scenario.ahead]
            held_cash, lots = holding.cash, holding.lots
            self._trade(opinion)
            self._prices.add(self._now_ns, levels[second], self._now_ns)
            self._now_ns += DELAY_NS
            self._requote(rule, levels[0], _SETTINGS.leaves_at(plan, rule.end_ns))
            self._trade(opinion)
            self._end_second()
            self.expected_loss += (
                held_cash - holding.cash + (lots - holding.lots) * 10_000 * opinion
            )
        price = round(10_000 * chances[-1])
        self._apply(c.MarketClose(market))
        self._apply(c.MarketResolve(market, price))
        loss = cash - self._account().cash_free
        assert loss == -self._ledger.holdings.pop(market).profit(price) <= LIQUIDITY
        return loss

    def _end_second(self) -> None:
        """Go on to the next value, with a log entry wherever a taker delay can end."""
        begins_ns, delay_ns = self._now_ns - DELAY_NS, self._scenario.taker_delay_ns
        ends = {delay_ns % SECOND_NS, (delay_ns + DELAY_NS) % SECOND_NS, SECOND_NS}
        for offset_ns in sorted(one for one in ends if one > DELAY_NS):
            self.quoted_ns += (begins_ns + offset_ns - self._now_ns) * self._is_quoted()
            self._now_ns = begins_ns + offset_ns
            if offset_ns < SECOND_NS:
                self._apply()

    def _walk(self) -> tuple[list[float], list[float]]:
        """Return the level and the true chance of YES for each second, and for the end."""
        if self._recorded:
            return recorded_period(self._recorded, PAST_SECONDS + (self._market - 1) * SECONDS)
        self._swing = 0.98 * self._swing + self._random.gauss(0, 0.2 * self._scenario.swing)
        volatility, levels = VOLATILITY * math.exp(self._swing), [self._level]
        for _ in range(SECONDS):
            levels.append(levels[-1] + self._random.gauss(0, volatility))
        self._level = levels[-1]
        return levels, chances_of(levels, volatility)

    def _requote(self, rule: Rule, threshold: float, leaves_ns: int) -> None:
        resting, holding = self._resting(), self._ledger.holding(self._market)
        cancels, placements = [one.order_id for one in resting], list[Placement]()
        if not self._prices.obstacle(self._now_ns):
            outlook, times = self._prices.outlook(rule, threshold), (self._now_ns, leaves_ns)
            grid, delay_ns = Grid(100, 0, self._scenario.fee_bps), self._scenario.taker_delay_ns
            now = Situation(self._market, LIQUIDITY, grid, 0, outlook, holding, *times, delay_ns)
            now = now._replace(schedule=resting[0].schedule) if resting else now
            cancels, placements = spread_changes(now, _SETTINGS, resting)
        orders = [one.order for one in placements]
        self._apply(
            *(c.Cancel(_MAKER, self._market, one) for one in cancels), *map(self._placing, orders)
        )
        replies = read_replies(self._venue.replies)[len(cancels) :]
        for placement, reply in zip(placements, replies, strict=True):
            if reply.code is Code.WOULD_CROSS:
                bid, taking = behind(placement, self._best_offer(placement.order.intent), 100)
                self._apply(self._placing(bid))
                if taking:
                    self._apply(replace(self._placing(taking), flags=OrderFlag.MAY_WAIT))

    def _best_offer(self, intent: int) -> int:
        """Return the lowest price at which other accounts sell an outcome."""
        orders = (one for account in OTHERS for one in self._resting(account))
        return min((10_000 - one.price for one in orders if one.intent != intent), default=10_000)

    def _placing(self, order: NewOrder) -> c.PlaceWithTerms:
        terms = (order.market, order.intent, order.price, order.lots, next(self._ids))
        return c.PlaceWithTerms(_MAKER, *terms, order.time_in_force, order.expiry_ns)

    def _trade(self, opinion: float) -> None:
        """Send an order for all that is cheap. The engine decides whether that has expired."""
        resting = self._resting()
        for intent, worth in ((Intent.BUY_YES, opinion), (Intent.BUY_NO, 1 - opinion)):
            limit = limit_for(worth, self._scenario.fee_bps)
            if any(one.intent != intent and 10_000 - one.price <= limit for one in resting):
                terms = (self._market, intent, limit, ALL_LOTS, next(self._ids), TimeInForce.IOC)
                self._apply(c.PlaceWithTerms(_TRADER, *terms, flags=OrderFlag.MAY_WAIT))

    def _is_quoted(self) -> bool:
        resting = self._resting()
        prices = (next(_deep_prices(resting, one), 0) for one in (Intent.BUY_YES, Intent.BUY_NO))
        bid, other = prices
        return bid > 0 and other > 0 and 10_000 - other - bid <= 1_000

    def _resting(self, account: int = _MAKER) -> list[OrderRecord]:
        found = self._reads.find(messages.OPEN_ORDERS, account, self._market, 0, 1 << 16)
        assert found is not None
        return parse_orders(found.records)

    def _account(self) -> Account:
        account = self._venue.account(_MAKER)
        assert account is not None
        return account

    def _apply(self, *commands: c.Command) -> None:
        records = map(self._driver.record, commands)
        self._venue.apply(self._venue.log_index + 1, c.group(records, self._now_ns))
        own = select_events(self._venue.events, messages.EXECUTIONS, _MAKER, 0)
        for event in iterate_events(own):
            self._ledger.take(event)


def _deep_prices(resting: list[OrderRecord], intent: Intent) -> Iterator[int]:
    """Yield the prices down to which the bids for an outcome cost a tenth of the liquidity."""
    cash = 0
    for one in sorted(resting, key=lambda one: -one.price):
        cash += one.price * one.leaves * (one.intent == intent)
        if one.intent == intent and cash >= LIQUIDITY / 10:
            yield one.price


def simulate(
    scenario: Scenario, periods: int, seed: int = 1, recorded: list[float] | None = None
) -> Result:
    """Return the maker's results over so many periods."""
    simulation = Simulation(scenario, seed, recorded)
    losses = [simulation.period() / LIQUIDITY for _ in range(periods)]
    quoted = simulation.quoted_ns / (periods * SECONDS * SECOND_NS)
    expected, error = simulation.expected_loss / LIQUIDITY / periods, stdev(losses) / periods**0.5
    return Result(expected, fmean(losses), error, max(losses), quoted)


def main() -> None:
    """Fail if the first trader wins over 2% a period, or the maker quotes too seldom."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--periods", type=int, default=1_000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--prices", type=Path, help="CSV with `time` in Unix seconds, and `price`")
    parser.add_argument("--delay", type=read_taker_delay, default="1.25s", help="for takers")
    parser.add_argument("--takers", choices=("two-wallets", "honest"))
    options = parser.parse_args()
    waits = AHEAD._replace(name="is ahead, and has a taker delay", taker_delay_ns=options.delay)
    scenarios, periods, recorded = [SAME_TIME, SWINGING, AHEAD, waits], options.periods, None
    if options.prices:
        recorded = read_levels(options.prices)
        scenarios = [one._replace(fee_bps=100) for one in (waits, AHEAD)]
        periods = min(periods, (len(recorded) - PAST_SECONDS - 1) // SECONDS)
    if periods < 2:
        parser.error("two periods are needed, and 21 minutes of prices before them")
    if options.takers:
        from tests.benchmarks.delayed_takers import honest, two_wallets  # noqa: PLC0415 - it builds on this module

        compare = honest if options.takers == "honest" else two_wallets
        sys.exit(not compare(waits._replace(fee_bps=100), periods, recorded))
    results = {}
    for scenario in scenarios:
        print_lines(f"{periods:,} periods with a trader who {scenario.name}", err=True)
        results[scenario] = simulate(scenario, periods, options.seed, recorded)
    rows = [
        (one.name, f"{expected:.1%}", f"{loss:.1%} ± {error:.1%}", f"{worst:.0%}", f"{quoted:.1%}")
        for one, (expected, loss, error, worst, quoted) in results.items()
    ]
    headings = ("the trader", "expected", "paid", "worst", "quoted")
    print_table("the maker's loss in a period, as a share of its liquidity", headings, rows)
    first, second, *_ = results.values()
    if max(first.expected, first.loss) > 0.02 or first.quoted < (
        second.quoted if recorded else 0.8
    ):
        sys.exit(1)
