"""The tools that write. Their docstrings are what a model learns about them.

The web API checks an order's terms, and the engine enforces the budget. The checks here only keep
an agent from trading where its owner does not expect it.
"""

import time
from collections.abc import Awaitable, Callable
from decimal import Decimal
from typing import Annotated, Any, Final, Literal

from mcp.server.mcpserver import Context, Elicit, ElicitationResult, Resolve
from mcp.server.mcpserver.exceptions import ToolError
from msgspec.structs import replace
from pydantic import Field

from quorumbook.client.agent.answers import (
    UNTRUSTED_NOTICE,
    amount_text,
    answer,
    decimal_text,
    fills_money,
    present,
    utc,
)
from quorumbook.client.agent.consent import Consent, check_consent, check_may_order, question
from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.market_answers import titles
from quorumbook.client.agent.reading import AnyMarket, Market
from quorumbook.client.agent.tickets import OWNER_SECONDS, TICKET_SECONDS, Ticket
from quorumbook.client.web.requests import ApiError, Json, WebApi
from quorumbook.config import clocks

REST_MINUTES: Final = 10
REST_MINUTES_MAX: Final = 24 * 60
_AMOUNT_MAX: Final = 1e9
_STOPS_AT_OWN: Final = "An order stops where it meets one of your owner, or one of your own."
_DELAYED: Final = (
    "The order waits {:g} s before it trades, and cannot be cancelled then. Offers can be "
    "withdrawn meanwhile, so it may fill less. An unfilled part is sent once more, at this price."
)
_EXPIRED: Final = (
    "The ticket has expired, and this call has placed nothing. If you confirmed it before, look at "
    "list_orders and list_fills. Otherwise call prepare_order again."
)
_OrderId = Annotated[str, Field(pattern="^[0-9]{1,19}$")] | Annotated[int, Field(ge=1)]


def _amount(description: str) -> Any:  # noqa: ANN401
    return Field(ge=0, le=_AMOUNT_MAX, description=description)


class TradingTools:
    """Orders, and limits that can only fall."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    async def prepare_order(
        self,
        *,
        market: Market,
        side: Literal["buy", "sell"],
        outcome: Literal["yes", "no"],
        price: Annotated[
            float,
            Field(gt=0, lt=1, description="The worst price of that outcome, in USDC: 0.62 is 62%"),
        ],
        shares: Annotated[float, _amount("How many shares; each pays 1 USDC if it wins")] = 0,
        spend: Annotated[float, _amount("Instead of shares: buy at once for this much USDC")] = 0,
        rest_minutes: Annotated[
            int,
            Field(ge=0, le=REST_MINUTES_MAX, description="How long unfilled shares stay on offer"),
        ] = REST_MINUTES,
    ) -> str:
        """Check an order and show what it would do now. Nothing is traded until confirm_order."""
        budget = await check_may_order(self._exchange)
        api, now = self._exchange.api, int(clocks.time())
        seconds = OWNER_SECONDS if self._exchange.requires_confirmation else TICKET_SECONDS
        ticket = Ticket(
            market,
            side,
            outcome,
            decimal_text(price),
            decimal_text(shares) if shares else "",
            decimal_text(spend) if spend else "",
            # At least until the ticket ends, so that every valid ticket can be placed.
            now + max(60 * rest_minutes, seconds + 30) if rest_minutes and not spend else 0,
            now + seconds,
            prepared_at=now,
            # Under rules 3, the default would cancel the owner's orders too.
            self_trade="" if budget.get("spares_owner") else "cancel_taker",
        )
        ticket, preview = await _previewed(api, ticket)
        shown = await self._exchange.client.market(market)
        delay_ms = shown.taker_delay_ms if preview["filled"] != "0" else 0
        buys_shares = side == "buy" and preview["filled"] != "0"
        return answer(
            notice=UNTRUSTED_NOTICE,
            order=ticket.describe(),
            untrusted=titles(shown),
            rules_changed=shown.rules_changed or None,
            closes=utc(shown.closes_at),
            would_fill_shares=preview["filled"],
            would_rest_shares=preview["rests"],
            **_would_not_fill(ticket, preview),
            **fills_money(preview),
            taker_delay=_DELAYED.format(delay_ms / 1_000) if delay_ms else None,
            payout_if_it_wins_usdc=preview["filled"] if buys_shares else None,
            expires=utc(ticket.expires_at * 1_000),
            ticket=ticket.write(self._exchange.key),
            next=f"Nothing is traded yet. Call confirm_order within {seconds} seconds.",
        )

    def confirm_order_tool(self) -> Callable[..., Awaitable[str]]:
        """Return the tool `confirm_order`. Its annotations must name this object's method."""

        async def confirm_order(
            ticket: Annotated[str, Field(description="Exactly as prepare_order has returned it")],
            consent: Annotated[ElicitationResult[Consent], Resolve(self._ask_owner)],
        ) -> str:
            """Place a prepared order. Repeating this call with the same ticket trades only once."""
            order = self._read(ticket)
            # Looked up after the owner's answer too: another call may have placed it meanwhile.
            placed = await self._placed_before(order)
            if placed is None:
                if clocks.time() > order.valid_until:
                    raise ToolError(_EXPIRED)
                check_consent(consent)
            period = order.prepared_at or order.valid_until - TICKET_SECONDS, order.valid_until
            placed = await self._exchange.remainders.place(
                self._exchange.api, order.order(), order.idempotency_key(), period, placed
            )
            return await self._describe(order, placed)

        return confirm_order

    async def cancel(
        self, order_id: Annotated[_OrderId, Field(description="From list_orders")]
    ) -> str:
        """Cancel an open order. This works whatever your budget is."""
        self._exchange.remainders.note_cancel(self._exchange.api, order_id=str(order_id))
        await self._exchange.client.cancel(order_id)
        return answer(cancelled=str(order_id))

    async def cancel_all(self, market: AnyMarket = 0) -> str:
        """Cancel all your open orders, or those in one market."""
        self._exchange.remainders.note_cancel(self._exchange.api, market)
        # The key of a whole account would cancel its owner's orders.
        await self._exchange.budget()
        done = await self._exchange.client.cancel_all(market or None)
        return answer(cancelled_orders=done.cancelled, can_still_trade_after_delay=done.waiting)

    async def tighten_limits(
        self,
        budget: Annotated[float | None, _amount("A lower budget, in USDC")] = None,
        largest_order: Annotated[float | None, _amount("A lower limit for one order")] = None,
        end_in_minutes: Annotated[
            int | None, Field(ge=1, le=10**6, description="An earlier end of your budget")
        ] = None,
    ) -> str:
        """Lower your own limits. You cannot undo this: only your owner can raise them."""
        amounts = {"budget": budget, "max_order": largest_order}
        body: Json = {name: decimal_text(one) for name, one in amounts.items() if one is not None}
        if end_in_minutes:
            body["expires_at"] = (int(clocks.time()) + 60 * end_in_minutes) * 1_000
        if not body:
            raise ToolError("Give `budget`, `largest_order` or `end_in_minutes`.")
        await self._exchange.budget()
        lowered = await self._exchange.client.request("PATCH", "/v1/budget", body)
        return await self._exchange.describe(lowered)

    def _read(self, text: str) -> Ticket:
        ticket = Ticket.read(text, self._exchange.key)
        if ticket is None:
            raise ToolError("This is no ticket of yours. Pass it exactly as prepare_order gave it.")
        return ticket

    async def _ask_owner(self, ticket: str, context: Context) -> Consent | Elicit[Consent]:
        """Return the question, if any. One call can run this twice, so it changes nothing."""
        order = self._read(ticket)
        if clocks.time() > order.valid_until or await self._placed_before(order):
            return Consent(place=False)  # There is nothing to decide.
        await check_may_order(self._exchange)
        if not self._exchange.requires_confirmation:
            return Consent(place=True)
        text = await question(
            self._exchange, context, order.describe(), order.market, order.outcome
        )
        until = time.strftime("%H:%M:%S", time.gmtime(order.valid_until))
        seconds = order.valid_until - order.prepared_at if order.prepared_at else TICKET_SECONDS
        limit = f"Answer within {seconds} seconds of its preparation, by {until} UTC."
        return Elicit(f"{text} {limit}", Consent)

    async def _placed_before(self, ticket: Ticket) -> Json | None:
        """Return the first answer to a ticket's order, unless sending it again would return that.

        Raises ApiError.
        """
        prepared_at = ticket.prepared_at or ticket.valid_until - TICKET_SECONDS
        is_new = clocks.time() <= min(ticket.valid_until, prepared_at + TICKET_SECONDS)
        if is_new and not self._exchange.requires_confirmation:
            return None
        query: Json = {"idempotency_key": ticket.idempotency_key(), "from": prepared_at * 1_000}
        try:
            return await self._exchange.api.get("/v1/placed-order", **query)
        except ApiError as error:
            if error.code == "not_found" or clocks.time() > ticket.valid_until:
                return None
            # An earlier call may have placed it, so "nothing happened" would be wrong.
            if error.status == "refused":
                raise ApiError("unknown", "outcome_unknown", str(error)) from None
            raise

    async def _describe(self, ticket: Ticket, placed: Json) -> str:
        return answer(
            order=ticket.describe(),
            order_id=placed["order_id"],
            first_order_id=placed.get("first_order_id"),
            filled_shares=placed["filled"],
            **fills_money(placed),
            **await self._rest(ticket, placed),
            placed_by_an_earlier_call=placed["repeated"] or None,
        )

    async def _rest(self, ticket: Ticket, placed: Json) -> Json:
        """Return the fields about what did not fill at once."""
        unfilled = Decimal(ticket.shares or 0) - Decimal(placed["filled"])
        fields = {"unfilled_shares": amount_text(unfilled)} if ticket.shares else {}
        if ticket.spend and (placed["total"] or placed["filled"] == "0"):
            unspent = Decimal(ticket.spend) - Decimal(placed["total"] or 0)
            return fields | {"unspent_usdc": amount_text(unspent)}
        if unfilled <= 0:
            return fields
        if not ticket.expires_at:
            return fields | {"note": "The unfilled shares were cancelled. Nothing stays on offer."}
        if reason := placed.get("after_delay", {}).get("reason"):
            return fields | {"note": f"The rest was cancelled in the taker delay: {reason}."}
        try:
            rest = await self._exchange.hasty_client.order(placed["order_id"])
        except ApiError as error:
            note = "See list_orders for whether the rest is open."
            if error.code == "not_found":
                note = (
                    "The rest is not open: it was cancelled, or has filled since. "
                    f"See list_fills. {_STOPS_AT_OWN}"
                )
            return fields | {"note": note}
        until = utc(rest.expires_at)
        return fields | present(open_shares=rest.remaining, rest_is_open_until=until)


async def _previewed(api: WebApi, ticket: Ticket) -> tuple[Ticket, Json]:
    """Return an order that the exchange would accept, and its preview. Raises ApiError."""
    preview = await api.send("POST", "/v1/orders/preview", ticket.order())
    if ticket.side == "sell" and preview["code"] in {"size_below_minimum", "value_below_minimum"}:
        # The whole rest of a position may be below the minimum, if it is sold at once.
        ticket = replace(ticket, expires_at=0, reduce_only=True)
        preview = await api.send("POST", "/v1/orders/preview", ticket.order())
    if preview["code"] != "ok":
        raise ApiError("rejected", preview["code"], preview["message"])
    return ticket, preview


def _would_not_fill(ticket: Ticket, preview: Json) -> Json:
    """Return the fields about the part of an order that would neither fill nor rest."""
    if ticket.spend:
        unspent = Decimal(ticket.spend) - Decimal(preview["total"])
        return {"would_not_spend_usdc": amount_text(unspent)}
    lost = Decimal(ticket.shares) - Decimal(preview["filled"]) - Decimal(preview["rests"])
    if not lost:
        return {}
    note = f"{_STOPS_AT_OWN} Choose another price, or cancel your own order."
    if not ticket.expires_at:
        note = f"Too little is offered at this price. {_STOPS_AT_OWN}"
    if ticket.reduce_only:
        note = f"A sale below the market's minimum cannot stay on offer. {note}"
    return {"would_be_cancelled_shares": amount_text(lost), "note": note}
