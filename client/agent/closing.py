"""The tool that closes positions. Its docstring is what a model learns about it."""

import asyncio
from collections import defaultdict
from collections.abc import Awaitable, Callable
from contextlib import suppress
from decimal import Decimal
from typing import Annotated, Final
from uuid import uuid4

from mcp.server.mcpserver import Context, Elicit, ElicitationResult, Resolve
from mcp.server.mcpserver.exceptions import ToolError
from pydantic import Field

from quorumbook.client.agent.advice import explain
from quorumbook.client.agent.answers import (
    UNTRUSTED_NOTICE,
    amount_text,
    answer,
    decimal_text,
    fills_money,
    present,
)
from quorumbook.client.agent.books import DEPTH_MAX, book_of_others
from quorumbook.client.agent.consent import Consent, check_consent, check_may_order, question
from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.market_answers import halt_in, read_pauses, titles
from quorumbook.client.agent.reading import AnyMarket
from quorumbook.client.agent.tickets import TICKET_SECONDS
from quorumbook.client.pipelining import each_after_first, together
from quorumbook.client.web.answers import Market
from quorumbook.client.web.requests import ApiError, Json
from quorumbook.config import clocks

SLIPPAGE: Final = 0.1
_SALES_AT_ONCE: Final = 8
"""Their reads fit the 20 connections that the pool keeps open."""
_Slippage = Annotated[
    float, Field(ge=0, le=1, description="Sell at most this many USDC a share below the best bid")
]
_WorstPrice = Annotated[
    float, Field(ge=0, lt=1, description="Never sell below this price, in USDC a share")
]


class ClosingTool:
    """Sells what the agent holds to the best bids."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    def close_position_tool(self) -> Callable[..., Awaitable[str]]:
        """Return the tool `close_position`. Its annotations must name this object's method."""

        async def close_position(
            consent: Annotated[ElicitationResult[Consent], Resolve(self._ask_owner)],
            market: AnyMarket = 0,
            slippage: _Slippage = SLIPPAGE,
            worst_price: _WorstPrice = 0,
        ) -> str:
            """Cancel your orders and sell all your shares at once, in one market or in all.

            This trades without confirm_order, whatever your budget is. The answer says what was
            not sold, and why. Another call sells that, to the bids that are then the best.
            Parlays stay open: see prepare_cash_out.
            """
            check_consent(consent)
            limits = (Decimal(decimal_text(one)) for one in (slippage, worst_price))
            return await self._close(market, *limits)

        return close_position

    async def _ask_owner(
        self, market: int, slippage: float, worst_price: float, context: Context
    ) -> Consent | Elicit[Consent]:
        """Return the question, if any. One call can run this twice, so it changes nothing."""
        if not (await check_may_order(self._exchange, with_subaccount=True))["subaccount"]:
            raise ToolError(
                "Your key trades in your owner's own account, so its shares are not all yours. "
                "Sell those that you have bought with prepare_order."
            )
        if not self._exchange.requires_confirmation:
            return Consent(place=True)
        where = f"market {market}" if market else "all markets"
        floor = f", and not below {decimal_text(worst_price)}" if worst_price else ""
        action = (
            f"cancel its orders and sell all its shares in {where}, at most "
            f"{decimal_text(slippage)} USDC a share below the best bid{floor}"
        )
        return Elicit(await question(self._exchange, context, action, market), Consent)

    async def _close(self, market: int, slippage: Decimal, worst_price: Decimal) -> str:
        client = self._exchange.client
        self._exchange.remainders.note_cancel(self._exchange.api, market)
        # Open sales lock shares, and open purchases would open the position again.
        cancelled = await client.cancel_all(market or None)
        held = [
            (one.market, outcome, shares)
            for one in await client.positions()
            for outcome, shares in (("yes", one.yes), ("no", one.no))
            if market in {0, one.market} and shares
        ]
        markets: dict[int, Market] = {}
        with suppress(ApiError):  # Each sale then reads its own, and reports its failure.
            markets = await self._exchange.hasty_client.markets_by_number(one[0] for one in held)
        is_reachable = True
        # A sale of YES changes the book in which NO is sold.
        turns: defaultdict[int, asyncio.Lock] = defaultdict(asyncio.Lock)

        async def sell(position: tuple[int, str, Decimal]) -> Json:
            async with turns[position[0]]:
                return await try_to_sell(*position)

        async def try_to_sell(number: int, outcome: str, shares: Decimal) -> Json:
            nonlocal is_reachable
            sale: Json = {"market": number, "outcome": outcome}
            unsold = {"sold_shares": "0", "unsold_shares": amount_text(shares)}
            if not is_reachable:
                return sale | unsold | {"reason": "Not tried. Call close_position again."}
            try:
                shown = markets.get(number) or await client.market(number)
                sale |= await self._sell(shown, outcome, shares, slippage, worst_price)
            except ApiError as error:
                is_reachable &= error.status == "rejected"
                if error.status == "unknown":
                    sale["reason"] = "The sale may have happened. See list_positions."
                else:
                    sale |= unsold | {"reason": explain(error)}
            return sale

        sales = await each_after_first(sell, held, _SALES_AT_ONCE)
        return answer(
            notice=UNTRUSTED_NOTICE if sales else None,
            closed=cancelled.waiting is None
            and all(one.get("unsold_shares") == "0" for one in sales),
            cancelled_orders=cancelled.cancelled,
            can_still_trade_after_delay=cancelled.waiting,
            sales=sales,
            note=None if sales else "You hold no shares there.",
        )

    async def _sell(
        self, shown: Market, outcome: str, shares: Decimal, slippage: Decimal, worst_price: Decimal
    ) -> Json:
        """Sell one outcome, and return what that came to. Raises ApiError."""
        api, market, placed = self._exchange.api, shown.id, None
        reason: str | None = "The market has closed. Its shares pay out when its result is final."
        bids: list[tuple[Decimal, Decimal]] = []
        if shown.state not in {"closed", "resolved", "voided"}:
            pauses, book = await together(
                read_pauses(api, market), book_of_others(api, market, DEPTH_MAX, [])
            )
            reason, bids = halt_in(pauses, shown), book.of(outcome).bids
        if reason is None:
            floor = max(bids[0][0] - slippage, worst_price) if bids else worst_price
            if prices := [price for price, _ in bids if price >= floor]:
                placed = await self._place(market, outcome, shares, prices)
            reason = "Nobody bids for these shares. Offer them with prepare_order, or hold them."
            if bids:
                reason = (
                    f"No more bids of {amount_text(max(floor, Decimal(0)))} or better could be "
                    "filled. A sale also stops at a bid of your owner. See get_book."
                )
        sold = Decimal(placed["filled"] if placed else 0)
        return present(
            untrusted=titles(shown),
            order_id=placed and placed["order_id"],
            sold_shares=amount_text(sold),
            **(fills_money(placed) if placed else {}),
            unsold_shares=amount_text(shares - sold),
            reason=reason if sold < shares else None,
        )

    async def _place(
        self, market: int, outcome: str, shares: Decimal, prices: list[Decimal]
    ) -> Json:
        """Sell down to the lowest of these prices that the market accepts. Raises ApiError."""
        order = {"market": market, "side": "sell", "outcome": outcome, "time_in_force": "ioc"}
        # Only a reduce-only order may be smaller than the market's minimum.
        order |= {"shares": amount_text(shares), "reduce_only": True, "self_trade": "cancel_taker"}
        exchange, now = self._exchange, int(clocks.time())
        while True:
            body = order | {"price": amount_text(prices[-1])}
            try:
                return await exchange.remainders.place(
                    exchange.api, body, str(uuid4()), (now, now + TICKET_SECONDS)
                )
            except ApiError as error:
                if error.code not in {"price_outside_band", "price_off_tick"} or len(prices) == 1:
                    raise
                prices = prices[: len(prices) // 2]
