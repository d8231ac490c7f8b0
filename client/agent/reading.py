"""The tools that read. Their docstrings are what a model learns about them."""

from typing import Annotated, Final, Literal

from pydantic import Field

from quorumbook.client.agent.answers import (
    TEXT_MAX,
    UNTRUSTED_NOTICE,
    answer,
    complement,
    page,
    present,
    untrusted,
    utc,
)
from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.web_api import Json

MARKETS_SHOWN: Final = 10
"""Of each event in a search."""
Market = Annotated[int, Field(ge=1, description="The number of a market")]
AnyMarket = Annotated[int, Field(ge=0, description="The number of a market, or 0 for all")]
Cursor = Annotated[str, Field(description="The `next_cursor` of the last answer")]
Count = Annotated[int, Field(ge=1, le=100, description="How many at most")]
Interval = Literal["1m", "5m", "15m", "1h", "6h", "1d"]


class ReadingTools:
    """Events, markets and the agent's own account."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    async def search_events(
        self,
        words: Annotated[str, Field(description="Words that must all occur; none for all")] = "",
        state: Literal["open", "over", "all"] = "open",
        limit: Count = 5,
        cursor: Cursor = "",
    ) -> str:
        """Find events and their markets, the most traded first.

        `buy_yes` and `buy_no` are the lowest prices on offer, in USDC a share.
        """
        found = await self._exchange.api.get(
            "/v1/events", search=words, state=state, limit=limit, cursor=cursor
        )
        events = [_event(one) for one in found["data"]]
        return page("events", events, found["next_cursor"], notice=UNTRUSTED_NOTICE)

    async def list_markets(
        self,
        event: Annotated[int, Field(ge=1, description="The number of an event")],
        limit: Count = 25,
        cursor: Cursor = "",
    ) -> str:
        """List the markets of an event that has more than a search shows."""
        found = await self._exchange.api.get("/v1/markets", event=event, limit=limit, cursor=cursor)
        markets = [_market(one) for one in found["data"]]
        return page("markets", markets, found["next_cursor"], notice=UNTRUSTED_NOTICE)

    async def get_market(self, market: Market) -> str:
        """Get a market with its rules, closing time, tick and fee. Read it before you trade."""
        one = await self._exchange.api.get(f"/v1/markets/{market}")
        event = await self._exchange.api.get(f"/v1/events/{one['event']}")
        texts = {name: one[name] or event[name] for name in ("description", "rules", "source")}
        fields = _market(one)
        fields["untrusted"] = untrusted(TEXT_MAX, event=event["name"], title=one["name"], **texts)
        return answer(
            notice=UNTRUSTED_NOTICE,
            **fields,
            event=one["event"],
            last_yes_price=one["last_price"],
            tick=one["tick"],
            least_shares=one["least_shares"],
            taker_fee_bps=one["fee"]["taker_bps"],
            volume_shares=one["volume"],
            closes=utc(one["closes_at"]),
            proposed_yes_payout=one["proposal"] and one["proposal"]["price"],
        )

    async def get_book(
        self, market: Market, outcome: Literal["yes", "no"] = "yes", levels: Count = 5
    ) -> str:
        """Get the prices at which you can buy and sell an outcome now, the best first.

        Each level is [USDC a share, shares].
        """
        book = await self._exchange.api.get(f"/v1/markets/{market}/book", depth=levels + 1)
        buy, sell = book["asks"], book["bids"]
        if outcome == "no":
            buy, sell = (
                [[complement(price), shares] for price, shares in side] for side in (sell, buy)
            )
        return answer(
            market=market,
            outcome=outcome,
            you_can_buy=buy[:levels],
            you_can_sell=sell[:levels],
            complete=max(len(buy), len(sell)) <= levels,
        )

    async def get_candles(
        self, market: Market, interval: Interval = "1h", limit: Count = 24
    ) -> str:
        """Get the latest prices of YES, the oldest first."""
        found = await self._exchange.api.get(f"/v1/markets/{market}/candles", interval=interval)
        return answer(
            market=market,
            columns=["start", "open", "high", "low", "close", "shares"],
            candles=[[utc(start), *rest] for start, *rest in found["data"][-limit:]],
            complete=len(found["data"]) <= limit,
        )

    async def list_fills(
        self, market: AnyMarket = 0, limit: Count = 20, cursor: Cursor = ""
    ) -> str:
        """List your trades, the newest first. One may take a second to appear."""
        found = await self._exchange.api.get("/v1/fills", market=market, limit=limit, cursor=cursor)
        fills = [
            {**_order_terms(one), "shares": one["shares"], "fee_usdc": one["fee"]}
            | {"time": utc(one["time"])}
            for one in found["data"]
        ]
        return page("fills", fills, found["next_cursor"])

    async def list_orders(
        self, market: AnyMarket = 0, limit: Count = 20, cursor: Cursor = ""
    ) -> str:
        """List your open orders, the newest first."""
        api = self._exchange.api
        found = await api.get("/v1/orders", market=market, limit=limit, cursor=cursor)
        orders = [
            {**_order_terms(one), "open_shares": one["remaining"], "filled_shares": one["filled"]}
            | {"expires": utc(one["expires_at"])}
            for one in found["data"]
        ]
        return page("orders", orders, found["next_cursor"])

    async def list_positions(self, limit: Count = 50, cursor: Cursor = "") -> str:
        """List the shares that you hold, with their value and profit at today's prices."""
        held = (await self._exchange.api.get("/v1/positions"))["data"]
        after = int(cursor) if cursor.isdecimal() else 0
        later = sorted(
            (one for one in held if one["market"] > after), key=lambda one: one["market"]
        )
        next_cursor = str(later[limit - 1]["market"]) if len(later) > limit else None
        return page("positions", [_position(one) for one in later[:limit]], next_cursor)

    async def get_balance(self) -> str:
        """Get your cash."""
        found = await self._exchange.api.get("/v1/balances")
        return answer(free_usdc=found["cash"], in_orders_usdc=found["locked"])

    async def get_budget(self) -> str:
        """Get what remains of your budget, your other limits, and whether the money is real."""
        return await self._exchange.describe(await self._exchange.budget())


def _event(event: Json) -> Json:
    markets = event["markets"]
    return present(
        event=event["id"],
        untrusted=untrusted(title=event["name"], category=event["category"]),
        exactly_one_market_wins=event["kind"] != "independent" or None,
        closes=utc(event["closes_at"]),
        markets=[_market(one) for one in markets[:MARKETS_SHOWN]],
        more_markets=max(len(markets) - MARKETS_SHOWN, 0) or None,
    )


def _market(market: Json) -> Json:
    return present(
        market=market["id"],
        untrusted=untrusted(title=market["name"]),
        state=market["state"],
        buy_yes=market["ask"],
        buy_no=complement(market["bid"]),
        yes_payout=market["result"],
    )


def _order_terms(one: Json) -> Json:
    return {name: one[name] for name in ("order_id", "market", "side", "outcome", "price")}


def _position(one: Json) -> Json:
    return present(
        market=one["market"],
        yes_shares=one["yes"],
        no_shares=one["no"],
        average_price=one["average_price"],
        value_usdc=one["value"],
        profit_usdc=one["profit"],
    )
