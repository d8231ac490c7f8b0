"""Random days, against a calculation with exact fractions that looks into the engine's books.

It shares no code with the payer, and follows docs/markets/rewards.md.
"""

import hashlib
import hmac
from collections import Counter, defaultdict
from contextlib import closing
from fractions import Fraction
from random import Random
from typing import Any, Final

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.runtime.catalogue import reward_terms
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, ReferralTerms
from quorumbook.cluster.services.rewards.calculator import Calculator
from quorumbook.node.domain.terms import Intent, MarketState, PauseScope, Side
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import Pause
from tests.support.commands.orders import Amend
from tests.support.engine.venue_driver import Applied, address_of
from tests.support.rewarded_exchange import DAY, FIRST_DAY, HOUR, SECRET, USDC, RewardedExchange

pytestmark = [pytest.mark.integration, pytest.mark.slow]
ACCOUNTS: Final = 8
MAKER: Final = 8
MIDDLES: Final = {1: 5_000, 2: 1_020}
REFERRERS: Final = {2: 1, 3: 1, 4: 3, 6: 5, MAKER: 5}
POOLS: Final = (
    Pool(1, 0, 123_456_789, 2_000, 300),
    Pool(2, FIRST_DAY + 3 * HOUR, 77 * USDC, 500, 255),
    Pool(1, FIRST_DAY + 30 * HOUR, 500 * USDC, 5_000, 200),
    Pool(2, FIRST_DAY + 40 * HOUR, 0, 500, 255),
)
Resting = tuple[int, bool, int, int]
"""Account, whether it is a bid, price and lots."""


class Expected:
    """One day's amounts."""

    def __init__(self, day: int) -> None:
        secret = hmac.new(SECRET, b"2024-10-0%d" % (4 + day), hashlib.sha256).digest()
        self.moments = []
        for minute in range(1_440):
            draw = hmac.new(secret, bytes(divmod(minute, 256)), hashlib.sha256).hexdigest()
            begin = FIRST_DAY + day * DAY + minute * 60 * 10**9
            self.moments.append(begin + int(draw, 16) % (60 * 10**9))
        self.books: Counter[tuple[Pool, tuple[Resting, ...]]] = Counter()
        self.shares: dict[int, dict[int, Fraction]] = {
            one: defaultdict(Fraction) for one in MIDDLES
        }
        self.referrals: dict[tuple[int, str, int], Fraction] = defaultdict(Fraction)

    def sample(self, market: int, moment: int, orders: list[Resting]) -> None:
        pool = [None, *(one for one in POOLS if one.market == market and one.since_ns <= moment)][
            -1
        ]
        if pool is None or not pool.daily:
            return
        self.books[pool, tuple(orders)] += 1

    def score(self, pool: Pool, orders: tuple[Resting, ...], samples: int) -> None:
        market = pool.market
        paid = Fraction(pool.daily * samples, 1_440)
        large = [one for one in orders if one[3] >= pool.min_lots]
        bids, asks = ([p for _, bid, p, _ in large if bid == side] for side in (True, False))
        if not bids or not asks:
            return
        middle, scores = Fraction(max(bids) + min(asks), 2), {}
        for owner in {one[0] for one in large} - {MAKER}:
            a, b = (
                sum(
                    lots * (max(Fraction(0), 1 - abs(price - middle) / pool.max_spread)) ** 2
                    for who, bid, price, lots in large
                    if (who, bid) == (owner, side)
                )
                + Fraction(0)
                for side in (True, False)
            )
            scores[owner] = max(min(a, b), max(a, b) / 3) if 1_000 <= middle <= 9_000 else min(a, b)
        for owner, score in scores.items():
            if score:
                self.shares[market][owner] += paid * score / sum(scores.values())

    def count_fees(self, applied: Applied) -> None:
        fills = [one for one in applied.facts if one.kind == "filled"]
        rebates = {one.fill_id: one.fee for one in applied.facts if one.kind == "received"}
        for maker, taker in zip(fills[::2], fills[1::2], strict=True):
            first, second = maker.account, taker.account
            if {first, REFERRERS.get(first, first)} & {second, REFERRERS.get(second, second)}:
                continue
            kept = {first: maker.fee, second: taker.fee - rebates.get(taker.fill_id, 0)}
            for friend in kept.keys() & REFERRERS.keys() - {MAKER}:
                self.referrals[REFERRERS[friend], "referral", 0] += Fraction(kept[friend], 10)
                self.referrals[friend, "refund", 0] += Fraction(kept[friend], 4)

    def amounts(self) -> dict[tuple[int, str, int], int]:
        for (pool, orders), samples in self.books.items():
            self.score(pool, orders, samples)
        found = {key: int(amount) for key, amount in self.referrals.items()}
        totals: Counter[int] = Counter()
        for market, shares in self.shares.items():
            for owner, share in shares.items():
                found[owner, "liquidity", market] = int(share)
                totals[owner] += found[owner, "liquidity", market]
        return {
            key: amount
            for key, amount in found.items()
            if amount and (key[1] != "liquidity" or totals[key[0]] >= USDC)
        }


def resting(exchange: RewardedExchange, market: int) -> list[Any]:
    record: Any = exchange.driver.venue.market(market)
    found = []
    for side, price in exchange.driver.depth(market):
        order = record.book.side(side == Side.BID).level(price).head
        while order is not None:
            found.append(order)
            order = order.behind
    return found


def random_command(exchange: RewardedExchange, random: Random, paused: set[int]) -> c.Command:
    market, account, draw = random.randint(1, 2), random.randint(1, ACCOUNTS), random.random()
    orders, shares = resting(exchange, market), random.randint(1, 30_000) / 100
    if market in paused or draw < 0.01:
        paused ^= {market}
        return Pause(PauseScope.MARKET, market, int(market in paused))
    if exchange.driver.state_of(market) != MarketState.OPEN or draw < 0.02:
        is_open = exchange.driver.state_of(market) == MarketState.OPEN
        return c.MarketHalt(market) if is_open else c.MarketOpen(market)
    if orders and draw < 0.4:
        one = random.choice(orders)
        who = one.account.number, market
        moved = Amend(*who, one.price + random.randint(-50, 50), int(shares * 100), one.id)
        return random.choice([c.Cancel(*who, one.id), c.Reduce(*who, 1_500, one.id), moved])
    bid = random.random() < 0.5
    price = MIDDLES[market] + random.randint(-60, 350) * (-1 if bid else 1)
    if draw < 0.55:
        intent, own = (Intent.SELL_NO, 10_000 - price) if bid else (Intent.SELL_YES, price)
        return c.Place(account, market, intent, own, 3_000, random.getrandbits(60))
    return exchange.order(account, price, shares, bid=bid, market=market)


def sample_until(exchange: RewardedExchange, day: Expected, until: int, paused: set[int]) -> None:
    moments = [one for one in day.moments if one < until]
    del day.moments[: len(moments)]
    for market in MIDDLES.keys() - paused:
        if exchange.driver.state_of(market) == MarketState.OPEN:
            book = resting(exchange, market)
            orders = [(o.account.number, o.is_bid, o.book_price, o.leaves) for o in book]
            for moment in moments:
                day.sample(market, moment, orders)


def test_rewards_agree_to_the_micro_usdc(empty_address: str) -> None:
    random, paused = Random(empty_address.startswith("postgresql")), set[int]()
    with closing(open_database(empty_address)) as database:
        exchange = RewardedExchange(database, ACCOUNTS, markets=2, rebate_bps=3_333)
        exchange.set(*POOLS, ReferralTerms(0))
        for friend, referrer in REFERRERS.items():
            exchange.refer(friend, referrer)
        with database.transaction() as transaction:
            reward_terms.exclude(transaction, address_of(MAKER), 0)
        calculator, exchange.now_ns = Calculator(database), FIRST_DAY
        for number in range(2):
            day, end = Expected(number), FIRST_DAY + (number + 1) * DAY
            # Some commands come exactly at a moment, or a nanosecond after it.
            times = [one + random.randint(0, 1) for one in random.sample(day.moments, 50)]
            times += [random.randrange(exchange.now_ns, end) for _ in range(300)]
            for exchange.now_ns in sorted(one for one in times if one >= exchange.now_ns):
                sample_until(exchange, day, exchange.now_ns, paused)
                day.count_fees(exchange.attempt(random_command(exchange, random, paused)))
                if random.random() < 0.05:
                    exchange.record()
                    calculator = Calculator(database) if random.random() < 0.2 else calculator
                    calculator.catch_up()
            sample_until(exchange, day, end, paused)
            exchange.now_ns = end + 60 * 10**9
            exchange.record()
            calculator.catch_up()
            expected = day.amounts()
            assert {kind for _, kind, _ in expected} == {"liquidity", "referral", "refund"}
            assert exchange.earned(number) == expected
