"""The tools that write. Their docstrings are what a model learns about them.

The engine enforces the budget. The checks here only keep an agent from trading where its owner does
not expect it.
"""

import time
from collections.abc import Awaitable, Callable
from typing import Annotated, Any, Final, Literal
from uuid import uuid4

from mcp.server.mcpserver import AcceptedElicitation, Context, Elicit, ElicitationResult, Resolve
from mcp.server.mcpserver.exceptions import ToolError
from pydantic import BaseModel, Field

from quorumbook.client.agent.answers import UNTRUSTED_NOTICE, answer, decimal_text, untrusted, utc
from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.reading import AnyMarket, Market
from quorumbook.client.agent.tickets import TICKET_SECONDS, Ticket
from quorumbook.client.agent.web_api import ApiError, Json

REST_MINUTES: Final = 10
REST_MINUTES_MAX: Final = 24 * 60
_AMOUNT_MAX: Final = 1e9


def _amount(description: str) -> Any:  # noqa: ANN401
    return Field(ge=0, le=_AMOUNT_MAX, description=description)


class Consent(BaseModel):
    """The owner's answer."""

    place: bool = Field(title="Place this order")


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
        _check_size(side, shares, spend)
        await self._check_may_order()
        api, now = self._exchange.api, int(time.time())
        valid_until = now + TICKET_SECONDS
        ticket = Ticket(
            market,
            side,
            outcome,
            decimal_text(price),
            decimal_text(shares) if shares else "",
            decimal_text(spend) if spend else "",
            # At least until the ticket ends, so that every valid ticket can be placed.
            max(now + 60 * rest_minutes, valid_until + 30) if rest_minutes and shares else 0,
            valid_until,
        )
        preview = await api.send("POST", "/v1/orders/preview", ticket.order())
        if preview["code"] != "ok":
            raise ApiError("rejected", preview["code"], preview["message"])
        shown = await api.get(f"/v1/markets/{market}")
        return answer(
            notice=UNTRUSTED_NOTICE,
            order=ticket.describe(),
            untrusted=untrusted(event=shown["event_name"], title=shown["name"]),
            would_fill_shares=preview["filled"],
            would_rest_shares=preview["rests"],
            **_money(preview),
            expires=utc(ticket.expires_at * 1_000),
            ticket=ticket.write(self._exchange.key),
            next=f"Nothing is traded yet. Call confirm_order within {TICKET_SECONDS} seconds.",
        )

    def confirm_order_tool(self) -> Callable[..., Awaitable[str]]:
        """Return the tool `confirm_order`. Its annotations must name this object's method."""

        async def confirm_order(
            ticket: Annotated[str, Field(description="Exactly as prepare_order has returned it")],
            consent: Annotated[ElicitationResult[Consent], Resolve(self._ask_owner)],
        ) -> str:
            """Place a prepared order. Repeating this call with the same ticket trades only once."""
            if not (isinstance(consent, AcceptedElicitation) and consent.data.place):
                raise ToolError("Your owner has declined this order. Do not offer it again.")
            return await self._place(self._valid(ticket))

        return confirm_order

    async def cancel(
        self, order_id: Annotated[int, Field(ge=1, description="From list_orders")]
    ) -> str:
        """Cancel an open order. This works whatever your budget is."""
        await self._write("DELETE", f"/v1/orders/{order_id}")
        return answer(cancelled=str(order_id))

    async def cancel_all(self, market: AnyMarket = 0) -> str:
        """Cancel all your open orders, or those in one market."""
        # The key of a whole account would cancel its owner's orders.
        await self._exchange.budget()
        done = await self._write("DELETE", "/v1/orders", market=market)
        return answer(cancelled_orders=done["cancelled"])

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
            body["expires_at"] = (int(time.time()) + 60 * end_in_minutes) * 1_000
        if not body:
            raise ToolError("Give `budget`, `largest_order` or `end_in_minutes`.")
        await self._exchange.budget()
        return await self._exchange.describe(await self._write("PATCH", "/v1/budget", body))

    async def _write(self, method: str, path: str, body: Json | None = None, **query: int) -> Json:
        api = self._exchange.api
        return await api.send(method, path, body, query=query, idempotency_key=str(uuid4()))

    async def _check_may_order(self) -> None:
        await self._exchange.budget()
        if not self._exchange.allows_real_money and await self._exchange.has_real_money():
            raise ToolError(
                "This exchange has real money, and orders are switched off. "
                "Only your owner can allow them, by starting this server with --real-money."
            )

    def _valid(self, text: str) -> Ticket:
        ticket = Ticket.read(text, self._exchange.key)
        if ticket is None:
            raise ToolError("This is no ticket of yours. Pass it exactly as prepare_order gave it.")
        if time.time() > ticket.valid_until:
            raise ToolError(
                "The ticket has expired, and this call has placed nothing. If you confirmed it "
                "before, look at list_orders and list_fills. Otherwise call prepare_order again."
            )
        return ticket

    async def _ask_owner(self, ticket: str, context: Context) -> Consent | Elicit[Consent]:
        """Return the question, if any. One call can run this twice, so it changes nothing."""
        order = self._valid(ticket)
        await self._check_may_order()
        if not self._exchange.requires_confirmation:
            return Consent(place=True)
        if not _can_ask(context):
            raise ToolError(
                "Your owner wants to confirm each order, but this MCP client cannot ask. "
                "Tell your owner to use another client, or to start this server without --confirm."
            )
        market = await self._exchange.api.get(f"/v1/markets/{order.market}")
        title = " / ".join(untrusted(event=market["event_name"], title=market["name"]).values())
        return Elicit(f'The agent wants to {order.describe()}. The market is "{title}".', Consent)

    async def _place(self, ticket: Ticket) -> str:
        placed = await self._exchange.api.send(
            "POST", "/v1/orders", ticket.order(), idempotency_key=ticket.idempotency_key()
        )
        may_rest = bool(ticket.expires_at) and placed["filled"] != ticket.shares
        return answer(
            order=ticket.describe(),
            order_id=placed["order_id"],
            filled_shares=placed["filled"],
            **_money(placed),
            rest_is_open_until=utc(ticket.expires_at * 1_000) if may_rest else None,
            placed_by_an_earlier_call=placed["repeated"] or None,
        )


def _check_size(side: str, shares: float, spend: float) -> None:
    if bool(shares) == bool(spend):
        raise ToolError("Give either `shares` or `spend`.")
    if spend and side == "sell":
        raise ToolError("`spend` is only for a buy. To sell, give `shares`.")
    for name, amount, places in (("shares", shares, 2), ("spend", spend, 6)):
        if round(amount, places) != amount:
            raise ToolError(f"Round `{name}` down to at most {places} decimals.")


def _money(fills: Json) -> Json:
    if fills["average_price"] is None:
        return {}
    return {
        "average_price": fills["average_price"],
        "fee_usdc": fills["fee"],
        "total_usdc": fills["total"],
    }


def _can_ask(context: Context) -> bool:
    declared = context.client_capabilities
    ways = declared.elicitation if declared else None
    # A client that names no way can show forms.
    return ways is not None and (ways.form is not None or ways.url is None)
