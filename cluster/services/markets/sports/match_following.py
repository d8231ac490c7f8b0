"""Quotes in the markets of a match around outside odds, before the match and during it."""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.runtime.venue.live_orders import live_orders
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.maker.bookkeeping import Bookkeeper
from quorumbook.cluster.services.markets.maker.changes import Changes
from quorumbook.cluster.services.markets.maker.ladder import Grid
from quorumbook.cluster.services.markets.maker.quoting import Outcome, Quoter
from quorumbook.cluster.services.markets.maker.spreads import Stake
from quorumbook.cluster.services.markets.maker_settings import MakerSettings
from quorumbook.cluster.services.markets.sports.false_matches import (
    ForeignMarketError,
    verify_listing,
)
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.cluster.services.markets.sports.odds_feed import OddsFeed
from quorumbook.cluster.services.markets.sports.odds_quotes import odds_changes
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)
_LOOK_SECONDS: Final = 1.0
_AGAIN_NS: Final = 2 * SECOND_NS
"""After a pass that could not place everything, and during a match."""
_IDLE_NS: Final = 15 * SECOND_NS
"""Between two passes without news. So filled orders come back slowly while the odds stand still."""


class MatchMarket:
    """The maker's work in one market. Its coroutines may raise ClientError."""

    def __init__(
        self,
        client: Client,
        quoter: Quoter,
        books: Bookkeeper,
        settings: MakerSettings,
        feed: OddsFeed,
        listed: Listed,
    ) -> None:
        """Trade with `client`, which `quoter` and `books` use too."""
        assert listed.plan.match is not None
        self._client, self._quoter, self._books, self._settings = client, quoter, books, settings
        self._feed, self._listed, self._match = feed, listed, listed.plan.match
        self._is_verified = False
        self._quoted: FairValue | None = None
        """What the last pass went by."""

    async def follow(self, note: Callable[[Outcome], None]) -> None:
        """Quote until the market closes, and `note` each pass."""
        self._feed.followed.append(self._match)
        try:
            await self._follow(note)
        finally:
            self._feed.followed.remove(self._match)

    async def _follow(self, note: Callable[[Outcome], None]) -> None:
        due_ns = 0
        while True:
            news, now_ns = self._feed.news, time.time_ns()
            fair = self._fair_value(now_ns)
            if fair is None and self._quoted is not None:
                with suppress(RejectedError):  # First of all: every query would help a fast taker.
                    await self._client.orders.cancel_all(self._listed.number)
            if now_ns >= due_ns or _needs_other_orders(self._quoted, fair):
                outcome = await self._pass()
                if outcome.is_over:
                    return
                is_busy = outcome.waiting or outcome.rejections or (fair and fair.is_live)
                pause_ns = _AGAIN_NS if is_busy else _IDLE_NS
                due_ns = now_ns + min(pause_ns, (fair.until_ns - now_ns) // 3 if fair else pause_ns)
                note(outcome)
            with suppress(TimeoutError):
                async with asyncio.timeout(_LOOK_SECONDS):
                    await news.wait()

    def _fair_value(self, now_ns: int) -> FairValue | None:
        fair, ledger = self._feed.board.fair_value(self._match, now_ns), self._books.ledger
        if fair is not None and self._listed.number in ledger.holdings:
            ledger.revalue(self._listed.number, fair.price, is_fair_value=True)
        return None if self._books.is_stopped else fair

    async def _pass(self) -> Outcome:
        number, plan, queries = self._listed.number, self._listed.plan, self._client.queries
        (resting, _), market, rules, delay_ns, parlays_ns, status = await asyncio.gather(
            live_orders(queries, market=number),
            queries.market(number),
            queries.rules(number),
            queries.taker_delay(number),
            queries.parlay_deadline(number),
            queries.status(linearizable=True),
        )
        if market is None or rules is None or market.state in _OVER:
            return Outcome(is_over=True)
        is_open = market.state == MarketState.OPEN
        if is_open and not self._is_verified:
            with suppress(ForeignMarketError):  # It gets no quotes.
                await verify_listing(self._client, self._listed)
                self._is_verified = True
        # After the orders were read: a fill in between then counts twice, and never not at all.
        await self._books.catch_up()
        now_ns = max(time.time_ns(), status.stamp_ns)
        fair = self._quoted = self._fair_value(now_ns)
        todo, outcome = Changes([one.order_id for one in resting], []), Outcome(waiting=not is_open)
        # Without a delay, whoever watches the match could take every quote after a goal.
        if fair and is_open and self._is_verified and (delay_ns or not fair.is_live):
            holding = self._books.ledger.holding(number)
            until_ns = min(fair.until_ns, self._settings.leaves_at(plan, plan.closes_ns))
            if now_ns < until_ns and not holding.is_incomplete:
                fees = (market.maker_fee_bps, market.taker_fee_bps)
                grid = Grid(market.tick, *fees, rules.min_lots, rules.min_value)
                stake = Stake(number, plan.terms.liquidity, grid, rules.schedule, holding)
                todo = odds_changes(stake, fair._replace(until_ns=until_ns), now_ns, resting)
                outcome.quoted, outcome.parlays_until_ns = 1, parlays_ns or 0
        if delay_ns:
            await self._quoter.send_without_gap(todo, resting, market.tick, outcome)
        else:
            await self._quoter.send_together(todo, outcome)
        return outcome


def _needs_other_orders(old: FairValue | None, new: FairValue | None) -> bool:
    """Return whether there is more news than that the same value holds for longer."""
    if old is None or new is None:
        return old is not new
    return new.until_ns < old.until_ns or new._replace(until_ns=old.until_ns) != old
