"""Quotes in the markets that have a fair value: those on a price, and matches with outside odds.

A market on a price gets one pass for each new value of the source, and none for a fill. So a trader
who knows more than the maker gets each order once for each value.
"""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterable, Mapping
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Final

import structlog

from quorumbook.client import Client
from quorumbook.cluster.runtime.venue.live_orders import live_orders
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.ladder_periods import FalseLadderError, verify_ladder
from quorumbook.cluster.services.markets.maker.bookkeeping import Bookkeeper
from quorumbook.cluster.services.markets.maker.changes import Changes
from quorumbook.cluster.services.markets.maker.feeds import Feed
from quorumbook.cluster.services.markets.maker.ladder import Grid
from quorumbook.cluster.services.markets.maker.prices import chance, step_for
from quorumbook.cluster.services.markets.maker.quoting import Outcome, Quoter
from quorumbook.cluster.services.markets.maker.spreads import Situation, spread_changes
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import Source, source_in_use
from quorumbook.cluster.services.markets.sports.match_following import MatchMarket
from quorumbook.cluster.services.markets.sports.odds_feed import OddsFeed
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS
from quorumbook.node.domain.units import PRICE_SCALE

_PREPARE_NS: Final = 120 * SECOND_NS
"""So long before a market opens, the maker begins to read its source."""
_LATE_NS: Final = SECOND_NS // 2
"""If a value is later than this, a pass works with the one before."""
_OPENING_SECONDS: Final = 0.1
_NEXT_LADDER_SECONDS: Final = 30.0
"""The next period's markets do not exist yet, and will need the feed's volatility."""
_log = structlog.get_logger()


class Follower:
    """Has a task for each market, and one for each source that they need."""

    def __init__(
        self,
        client: Client,
        quoter: Quoter,
        books: Bookkeeper,
        sources: Sources,
        settings: MakerSettings,
        odds: Mapping[str, OddsFeed] | None = None,
    ) -> None:
        """Trade with `client`, which `quoter` and `books` use too. `odds` are by their table."""
        self._odds = odds or {}
        self._match_market = partial(MatchMarket, client, quoter, books, settings)
        self._queries = client.queries
        self._quoter = quoter
        self._books = books
        self._sources = sources
        self._settings = settings
        self._tasks: dict[int, tuple[Listed, asyncio.Task[None]]] = {}
        self._feeds: dict[tuple[Source, int], tuple[Feed, asyncio.Task[None]]] = {}
        self._users: Counter[tuple[Source, int]] = Counter()
        self._troubles: set[str] = set()
        self._verified: set[int] = set()
        self.outcomes: Final[dict[int, Outcome]] = {}
        """Of the last pass in each market."""
        self.rejections: Final[Counter[Code]] = Counter()

    async def assign(self, markets: Iterable[Listed]) -> list[int]:
        """Follow these markets and no others; return those that have ended.

        Raises what has ended a task, such as ClientError.
        """
        wanted = {one.number: one for one in markets}
        for _, task in (*self._tasks.values(), *self._feeds.values()):
            if task.done():
                task.result()
        await self._end([one for one, (old, _) in self._tasks.items() if wanted.get(one) != old])
        for number in wanted.keys() - self._tasks.keys():
            self._tasks[number] = wanted[number], asyncio.create_task(self._follow(wanted[number]))
        return [
            one for one, (_, task) in self._tasks.items() if task.done() and not task.exception()
        ]

    async def stop(self) -> None:
        """End all tasks. Their orders expire by themselves."""
        await self._end(list(self._tasks))

    def troubles(self) -> list[str]:
        """Return what is wrong with each source that gives no fair value, and log what is new."""
        found = [feed.trouble(time.time_ns()) for feed, _ in self._feeds.values()]
        for reason in set(found) - self._troubles - {""}:
            _log.warning("maker_source_failed", reason=reason)
        self._troubles = set(found)
        return list(filter(None, found))

    async def _end(self, numbers: list[int]) -> None:
        tasks = [self._tasks.pop(one)[1] for one in numbers]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _follow(self, listed: Listed) -> None:
        try:
            if match := listed.plan.match:
                market = self._match_market(self._odds[match.table], listed)
                await market.follow(partial(self._note, listed.number))
            else:
                await self._follow_price(listed)
        finally:
            self.outcomes.pop(listed.number, None)
            self._verified.discard(listed.number)

    async def _follow_price(self, listed: Listed) -> None:
        rule, poll_ns = listed.plan.rule, self._settings.poll_ns
        assert rule is not None
        opens_ns = listed.plan.opens_ns
        await _sleep_until(opens_ns - _PREPARE_NS)
        if time.time_ns() >= rule.end_ns:
            return
        async with self._feed(rule, opens_ns or time.time_ns()) as feed:
            await _sleep_until(opens_ns if listed.event.period else 0)
            try:
                # Also after the maker has left, so that the day's loss includes the result.
                while (now_ns := time.time_ns()) < rule.end_ns + _LATE_NS:
                    news = feed.news
                    outcome = await self._pass(listed, rule, feed)
                    self._note(listed.number, outcome)
                    due_ns = (now_ns // poll_ns + 1) * poll_ns + _LATE_NS
                    seconds = (due_ns - time.time_ns()) / SECOND_NS
                    if outcome.waiting and opens_ns <= now_ns < opens_ns + SECOND_NS:
                        seconds = _OPENING_SECONDS
                    with suppress(TimeoutError):
                        async with asyncio.timeout(seconds):
                            await news.wait()
            finally:
                feed.forget(rule)
            if listed.event.period and listed.event.period.is_ladder:
                await asyncio.sleep(_NEXT_LADDER_SECONDS)

    @asynccontextmanager
    async def _feed(self, rule: Rule, from_ns: int) -> AsyncIterator[Feed]:
        poll_ns = self._settings.poll_ns
        key = source_in_use(rule.source), step_for(rule.end_ns - from_ns, poll_ns)
        if key not in self._feeds:
            feed = Feed(self._sources, *key, poll_ns)
            self._feeds[key] = feed, asyncio.create_task(feed.run())
        self._users[key] += 1
        try:
            yield self._feeds[key][0]
        finally:
            self._users[key] -= 1
            if not self._users[key]:
                _, task = self._feeds.pop(key)
                task.cancel()
                await asyncio.gather(task, return_exceptions=True)

    async def _pass(self, listed: Listed, rule: Rule, feed: Feed) -> Outcome:
        number, queries, ledger = listed.number, self._queries, self._books.ledger
        (resting, _), market, times, rules, delay_ns, status = await asyncio.gather(
            live_orders(queries, market=number),
            queries.market(number),
            queries.market_times(number),
            queries.rules(number),
            queries.taker_delay(number),
            queries.status(linearizable=True),
        )
        # After the orders were read: a fill in between then counts twice, and never not at all.
        await self._books.catch_up()
        now_ns = max(time.time_ns(), status.stamp_ns)
        outlook, outcome = feed.outlook(rule, now_ns), Outcome()
        todo = Changes([one.order_id for one in resting], [])
        if outlook is not None and number in ledger.holdings:
            price = round(chance(outlook.score_of(is_yes=True)) * PRICE_SCALE)
            ledger.revalue(number, price, is_fair_value=True)
        if market is None or rules is None or market.state != MarketState.OPEN:
            outcome.waiting = 1
        elif outlook is not None and not self._books.is_stopped and await self._is_sound(listed):
            closes_ns = min(rule.end_ns, (times and times.closes_at_ns) or rule.end_ns)
            leaves_ns = self._settings.leaves_at(listed.plan, closes_ns)
            holding, liquidity = ledger.holding(number), listed.plan.terms.liquidity
            if now_ns < leaves_ns and not holding.is_incomplete:
                fees = (market.maker_fee_bps, market.taker_fee_bps)
                grid = Grid(market.tick, *fees, rules.min_lots, rules.min_value)
                now = Situation(
                    number, liquidity, grid, rules.schedule, outlook, holding, now_ns, leaves_ns
                )._replace(delay_ns=delay_ns)
                todo, outcome.quoted = spread_changes(now, self._settings, resting), 1
        if delay_ns and market is not None:
            await self._quoter.send_without_gap(todo, resting, market.tick, outcome)
        else:
            await self._quoter.send_together(todo, outcome)
        return outcome

    async def _is_sound(self, listed: Listed) -> bool:
        """Check an open market's event once. It can no longer get another range."""
        if listed.event.period and listed.number not in self._verified:
            try:
                await verify_ladder(self._queries, listed.event_record)
            except FalseLadderError:  # The scheduler reports it.
                return False
            self._verified.add(listed.number)
        return True

    def _note(self, number: int, outcome: Outcome) -> None:
        outcome.rejections.pop(Code.EXPIRY_INVALID, None)  # The next value is due already.
        outcome.rejections.pop(Code.ORDER_WAITING, None)  # Its price holds until its expiry.
        last = self.outcomes.get(number)
        for code in outcome.rejections.keys() - (last.rejections.keys() if last else ()):
            _log.info("maker_order_rejected", market=number, code=code.name)
        holding = self._books.ledger.holdings.get(number)
        if last is None and holding and holding.is_incomplete:
            _log.warning("maker_left_market", market=number, reason="its ledger lacks fills")
        self.rejections.update(outcome.rejections)
        self.outcomes[number] = outcome


async def _sleep_until(time_ns: int) -> None:
    while (seconds := (time_ns - time.time_ns()) / SECOND_NS) > 0:  # noqa: ASYNC110 - the clock may be set meanwhile
        await asyncio.sleep(min(seconds, 60))
