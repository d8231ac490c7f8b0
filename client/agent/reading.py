"""The tools that read. Their docstrings are what a model learns about them."""

import asyncio
from dataclasses import replace
from datetime import UTC, datetime
from typing import Annotated, Final, Literal

from mcp.server.mcpserver.exceptions import ToolError
from pydantic import Field

from quorumbook.client.agent.answers import (
    UNTRUSTED_NOTICE,
    amount_text,
    answer,
    page,
    present,
    utc,
)
from quorumbook.client.agent.books import book_of_others, open_orders
from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.market_answers import (
    chosen_markets,
    condition,
    read_pauses,
    short_event,
    short_market,
    titles,
    titles_in,
    whole_market,
)
from quorumbook.client.pipelining import together
from quorumbook.client.search_words import words_of
from quorumbook.client.web import answers
from quorumbook.client.web.requests import ApiError, Json, WebApi
from quorumbook.client.web.values import read

MARKETS_SHOWN: Final = 10
"""Of each event in a search."""
ONLY_SOME_WORDS: Final = "No recent event has all the words. These have some: check their titles."
PAYOUTS_SHOWN: Final = 5
"""Beside the positions."""
Market = Annotated[int, Field(ge=1, description="The number of a market")]
AnyMarket = Annotated[int, Field(ge=0, description="The number of a market, or 0 for all")]
Cursor = Annotated[str, Field(description="The `next_cursor` of the last answer")]
Count = Annotated[int, Field(ge=1, le=100, description="How many at most")]
Moment = Annotated[str, Field(description="A time such as 2027-01-31T00:00:00Z, or empty")]
Interval = Literal["1m", "5m", "15m", "1h", "6h", "1d"]


class ReadingTools:
    """Events, markets and the agent's own account."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    async def search_events(
        self,
        words: Annotated[str, Field(description="Words to look for, in any order")] = "",
        state: Annotated[
            Literal["open", "closed", "over", "all"],
            Field(description="A closed event waits for its result, and one that is over has it"),
        ] = "open",
        limit: Count = 5,
        cursor: Cursor = "",
        sort: Annotated[
            Literal["volume", "closing", "new"],
            Field(description="First the most traded, the next to close, or the newest"),
        ] = "volume",
    ) -> str:
        """Find events and their markets; without words, all.

        `buy_yes` and `buy_no` are the lowest prices on offer, in USDC a share. `yes_is` and `no_is`
        name the team of each side. A large event shows the markets that the words name, and the
        likeliest. An event `closes` with its last market.
        """
        api = self._exchange.api
        query: Json = {
            "search": words,
            "state": state,
            "sort": sort,
            "limit": limit,
            "cursor": cursor,
        }
        found, wanted, partly = await api.get("/v1/events", **query), words_of(words), None
        if len(wanted) > 1 and not found["data"]:
            found = await api.get("/v1/events", **query, match="most")
            partly = ONLY_SOME_WORDS if found["data"] else None
        chosen = [
            (event, chosen_markets(event, wanted, MARKETS_SHOWN, by_closing=sort == "closing"))
            for event in found["data"]
        ]
        listed = [read(one, answers.Market) for _, markets in chosen for one in markets]
        of_others, pauses = await together(_without_own_prices(api, listed), read_pauses(api))
        shown = {one.id: one for one in of_others}
        events = [
            short_event(event, [shown[one["id"]] for one in markets], pauses)
            for event, markets in chosen
        ]
        return page("events", events, found["next_cursor"], notice=UNTRUSTED_NOTICE, warning=partly)

    async def list_markets(
        self,
        event: Annotated[int, Field(ge=1, description="The number of an event")],
        limit: Count = 25,
        cursor: Cursor = "",
    ) -> str:
        """List the markets of an event that has more than a search shows."""
        api = self._exchange.api
        found = await self._exchange.client.markets_in(event, limit=limit, cursor=cursor)
        shown, pauses = await together(_without_own_prices(api, found), read_pauses(api))
        markets = [short_market(one, pauses) for one in shown]
        return page("markets", markets, found.next_cursor, notice=UNTRUSTED_NOTICE)

    async def get_market(self, market: Market) -> str:
        """Get a market with its rules, times, tick and fee. Read it before you trade.

        It also says if trading is halted, and which texts were changed after trading began.
        """
        api, client = self._exchange.api, self._exchange.client
        found = await client.market(market)
        (one,), event, pauses = await together(
            _without_own_prices(api, [found]), client.event(found.event), read_pauses(api, market)
        )
        fields = whole_market(one, event, pauses)
        return answer(notice=UNTRUSTED_NOTICE, **fields)

    async def get_book(
        self, market: Market, outcome: Literal["yes", "no"] = "yes", levels: Count = 5
    ) -> str:
        """Get the prices at which you can buy and sell an outcome now, the best first.

        Each level is [USDC a share, shares]. Your own orders are left out.
        """
        api = self._exchange.api
        shown, own, pauses = await together(
            self._exchange.client.market(market), open_orders(api, market), read_pauses(api, market)
        )
        book = await book_of_others(api, market, levels + 1, own)
        sell, buy = ([list(map(amount_text, one)) for one in side] for side in book.of(outcome))
        return answer(
            notice=UNTRUSTED_NOTICE,
            market=market,
            untrusted=titles(shown),
            outcome=outcome,
            halt=condition(shown, pauses).get("halt"),
            you_can_buy=buy[:levels],
            you_can_sell=sell[:levels],
            complete=max(len(buy), len(sell)) <= levels,
        )

    async def get_candles(
        self, market: Market, interval: Interval = "1h", limit: Count = 24
    ) -> str:
        """Get the latest prices of YES, the oldest first."""
        found = await self._exchange.client.candles(market, interval, quotes=False)
        return answer(
            market=market,
            columns=["start", "open", "high", "low", "close", "shares"],
            candles=[
                [utc(one.time), one.open, one.high, one.low, one.close, one.shares]
                for one in found[-limit:]
            ],
            complete=len(found) <= limit,
        )

    async def list_fills(
        self,
        market: AnyMarket = 0,
        limit: Count = 20,
        cursor: Cursor = "",
        since: Moment = "",
        until: Moment = "",
    ) -> str:
        """List your trades, and the payouts of resolved markets, the newest first.

        For older payouts, name their market.
        """
        client, first, end = self._exchange.client, _time("since", since), _time("until", until)
        found = await client.fills(
            market or None, since=first, until=end, limit=limit, cursor=cursor
        )
        markets = await client.markets_by_number(one.market for one in found)
        fills = [
            _order_terms(one, markets)
            | {"shares": one.shares, "fee_usdc": one.fee, "time": utc(one.time)}
            for one in found
        ]
        payouts = {} if cursor else await self._payouts(market, limit, first, end)
        notice = UNTRUSTED_NOTICE if fills or "payouts" in payouts else None
        return page("fills", fills, found.next_cursor, notice=notice, **payouts)

    async def list_orders(
        self, market: AnyMarket = 0, limit: Count = 20, cursor: Cursor = ""
    ) -> str:
        """List your open orders, the newest first."""
        client = self._exchange.client
        found = await client.orders(market or None, limit=limit, cursor=cursor)
        markets = await client.markets_by_number(one.market for one in found)
        orders = [
            _order_terms(one, markets)
            | {"open_shares": one.remaining, "filled_shares": one.filled}
            | {"expires": utc(one.expires_at)}
            | present(in_taker_delay_until=utc(one.waits_until))
            for one in found
        ]
        return page(
            "orders", orders, found.next_cursor, notice=UNTRUSTED_NOTICE if orders else None
        )

    async def list_positions(self, limit: Count = 50, cursor: Cursor = "") -> str:
        """List the shares that you hold, and your latest payouts.

        In your own subaccount, the value is what others bid now, before fees, and 0 without a bid.
        Parlays are in list_parlays.
        """
        if cursor and not cursor.isdecimal():
            raise ToolError("Pass `cursor` exactly as the last answer gave it, or leave it out.")
        client, after = self._exchange.client, int(cursor or 0)
        held = (one for one in await client.positions() if one.market > after)
        later = sorted(held, key=lambda one: one.market)
        next_cursor = str(later[limit - 1].market) if len(later) > limit else None
        markets = await client.markets_by_number(one.market for one in later[:limit])
        pauses = await read_pauses(self._exchange.api)
        positions = [_position(one, markets.get(one.market), pauses) for one in later[:limit]]
        payouts = {} if cursor else await self._payouts(0, PAYOUTS_SHOWN)
        notice = UNTRUSTED_NOTICE if positions or "payouts" in payouts else None
        return page("positions", positions, next_cursor, notice=notice, **payouts)

    async def get_balance(self) -> str:
        """Get your cash, your total with shares and parlays, your profit, and your best payout."""
        client = self._exchange.client
        found, portfolio = await asyncio.gather(client.balances(), client.portfolio())
        to_win = "to_win_at_most_usdc" if portfolio.to_win_is_bound else "to_win_usdc"
        figures = present(total_usdc=portfolio.total, profit_usdc=portfolio.profit)
        figures[to_win] = portfolio.to_win
        return answer(free_usdc=found.cash, in_orders_usdc=found.locked, **figures)

    async def get_profit(self, since: Moment = "") -> str:
        """Get your realized profit after fees, since a time or of all time.

        get_balance also counts the gain on what you still hold.
        """
        first = _time("since", since)
        profit = await self._exchange.client.profit(since=first)
        before = profit.data[0].realized if first and profit.data else 0
        return answer(realized_usdc=profit.realized - before, since=utc(first))

    async def get_budget(self) -> str:
        """Get what remains of your budget, your other limits, and whether the money is real."""
        return await self._exchange.describe(await self._exchange.budget(with_subaccount=True))

    async def _payouts(
        self, market: int, limit: int, since: datetime | None = None, until: datetime | None = None
    ) -> Json:
        """Return the fields about the newest payouts. A list must not wait for the history."""
        client = self._exchange.hasty_client
        try:
            found = await client.activity(
                market or None, kind="redeem", since=since, until=until, limit=limit, cursor=""
            )
            markets = await client.markets_by_number(one.market for one in found if one.market)
        except ApiError as error:
            return {"payouts_unknown": f"They cannot be read now: {error.code}."}
        payouts = [
            present(
                market=one.market,
                **titles_in(markets, one.market),
                yes_payout=one.price,
                shares=one.shares,
                paid_usdc=one.amount,
                time=utc(one.time),
            )
            for one in found
        ]
        return present(payouts=payouts or None, more_payouts=bool(found.next_cursor) or None)


def _time(name: str, text: str) -> datetime | None:
    """Return the time that a model has written; in UTC if it names no zone. Raises ToolError."""
    try:
        time = datetime.fromisoformat(text) if text else None
    except ValueError:
        raise ToolError(f"Write `{name}` like 2027-01-31T00:00:00Z, or leave it out.") from None
    return time and time.replace(tzinfo=time.tzinfo or UTC)


async def _without_own_prices(api: WebApi, markets: list[answers.Market]) -> list[answers.Market]:
    """Return markets whose `bid` and `ask` are the best prices of others."""
    own = await open_orders(api, markets[0].id if len(markets) == 1 else 0) if markets else []
    quoted = {one["market"] for one in own}

    async def of_others(market: answers.Market) -> answers.Market:
        if market.id not in quoted:
            return market
        book = await book_of_others(api, market.id, 1, own)
        bid, ask = (side[0][0] if side else None for side in book)
        return replace(market, bid=bid, ask=ask)

    return await asyncio.gather(*map(of_others, markets))


def _order_terms(
    one: answers.OpenOrder | answers.OwnFill, markets: dict[int, answers.Market]
) -> Json:
    terms = {"side": one.side, "outcome": one.outcome, "price": one.price}
    return {"order_id": one.order_id, "market": one.market} | titles_in(markets, one.market) | terms


def _position(one: answers.Position, market: answers.Market | None, pauses: list[Json]) -> Json:
    return present(
        market=one.market,
        untrusted=market and titles(market),
        **(condition(market, pauses) if market else {}),
        yes_shares=one.yes,
        no_shares=one.no,
        average_price=one.average_price,
        value_usdc=one.value,
        profit_usdc=one.profit,
        shares_without_bid=one.without_bid or None,
    )
