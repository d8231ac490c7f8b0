"""The tools for parlays. Their docstrings are what a model learns about them."""

import secrets
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import asdict
from decimal import Decimal
from typing import Annotated, Final, Literal

import msgspec
from mcp.server.mcpserver import Context, Elicit, ElicitationResult, Resolve
from mcp.server.mcpserver.exceptions import ToolError
from pydantic import Field

from quorumbook.client.agent.answers import (
    UNTRUSTED_NOTICE,
    amount_text,
    answer,
    decimal_text,
    page,
    present,
    utc,
)
from quorumbook.client.agent.consent import Consent, check_consent, check_may_order, question
from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.market_answers import in_words, titles_in
from quorumbook.client.agent.reading import Count, Cursor
from quorumbook.client.agent.tickets import OWNER_SECONDS, TICKET_SECONDS, read_signed, signed_text
from quorumbook.client.errors import ArgumentError
from quorumbook.client.web.answers import (
    HeldLeg,
    LegOnOffer,
    Market,
    Parlay,
    ParlayPreview,
    PricedLeg,
)
from quorumbook.client.web.requests import ApiError, Json
from quorumbook.config import clocks

_KIND: Final = "parlay"
_Legs = Annotated[
    list[Annotated[str, Field(pattern="^[0-9]{1,9} (yes|no)$")]],
    Field(
        min_length=2, max_length=8, description='A market and an outcome each: ["7 yes", "9 no"]'
    ),
]


class ParlayTicket(msgspec.Struct, array_like=True, frozen=True):
    """A prepared bet, or with `parlay` a prepared cash-out. Times are seconds since 1970."""

    parlay: int
    legs: list[tuple[int, str, str]]
    """The market, the outcome and the price of each."""
    amount: str
    payout: str
    prepared_at: int
    valid_until: int
    nonce: bytes = msgspec.field(default_factory=lambda: secrets.token_bytes(6))

    @property
    def key(self) -> str:
        """What makes the web API execute it once."""
        return f"parlay-{self.valid_until}-{self.nonce.hex()}"

    def named_legs(self) -> list[Json]:
        """Return the legs as the web API has them."""
        return [dict(zip(("market", "outcome", "price"), one, strict=True)) for one in self.legs]

    def request(self) -> tuple[str, Json]:
        """Return the path and the body."""
        if self.parlay:
            return f"/v1/parlays/{self.parlay}/cash-out", {"amount": self.amount}
        return "/v1/parlays", {"legs": self.named_legs(), "stake": self.amount}

    def describe(self) -> str:
        """Return it in words. They contain nothing that a market's author has written."""
        if self.parlay:
            return f"cash out parlay {self.parlay} for {self.amount} USDC or more"
        return f"bet {self.amount} USDC on a parlay that pays {self.payout} USDC if all legs win"


class ParlayTools:
    """Bets on several matches at once."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    async def list_parlay_legs(self, limit: Count = 20, cursor: Cursor = "") -> str:
        """List the outcomes that a parlay can have now, the earliest match first.

        A parlay has 2 to 8 legs, one from each `match`, and pays only if all of them win.
        """
        if cursor and not cursor.isdecimal():
            raise ToolError("Pass `cursor` exactly as the last answer gave it, or leave it out.")
        offer, begin = await self._exchange.client.parlay_offer(), int(cursor or 0)
        shown = offer.data[begin : begin + limit]
        markets = await self._markets_of(shown)
        legs = [
            {"market": one.market, "match": one.match}
            | {"yes_price": one.yes_price, "no_price": one.no_price, "starts": utc(one.starts_at)}
            | titles_in(markets, one.market)
            for one in shown
        ]
        following = str(begin + limit) if len(offer.data) > begin + limit else None
        most = offer.max_payout
        return page("legs", legs, following, notice=UNTRUSTED_NOTICE, largest_payout_usdc=most)

    async def list_parlays(
        self,
        state: Literal["open", "all"] = "open",
        limit: Annotated[int, Field(ge=1, le=25, description="How many at most")] = 10,
        cursor: Cursor = "",
    ) -> str:
        """List your parlays, the newest first. Only `open` shows what cashing out would bring."""
        found = await self._exchange.client.parlays(past=state == "all", limit=limit, cursor=cursor)
        markets = await self._markets_of([leg for one in found for leg in one.legs])
        parlays = [
            present(
                parlay=one.id,
                state=one.state,
                stake_usdc=one.stake,
                payout_if_it_wins_usdc=one.payout if one.state == "open" else None,
                cash_out_usdc=one.cash_out,
                paid_usdc=None if one.state == "open" else one.returned,
                legs=[asdict(leg) | titles_in(markets, leg.market) for leg in one.legs],
            )
            for one in found
        ]
        return page("parlays", parlays, found.next_cursor, notice=UNTRUSTED_NOTICE)

    async def prepare_parlay(
        self, legs: _Legs, stake: Annotated[float, Field(gt=0, le=1e9, description="In USDC")]
    ) -> str:
        """Show what a parlay would pay now. Nothing is traded until confirm_parlay."""
        amount = decimal_text(stake)
        _check_stake(await check_may_order(self._exchange, with_subaccount=True), Decimal(amount))
        chosen = [(int(market), side) for market, side in map(str.split, legs)]
        try:
            preview = await self._exchange.client.preview_parlay(chosen, amount)
        except ArgumentError as error:
            raise ApiError("rejected", "field_invalid", str(error)) from None
        return await self._prepared(0, preview, amount)

    async def prepare_cash_out(
        self, parlay: Annotated[int, Field(ge=1, description="From list_parlays")]
    ) -> str:
        """Show what selling an open parlay would bring. Nothing is traded until confirm_parlay."""
        await check_may_order(self._exchange)
        found = await self._exchange.client.parlays(limit=1, cursor=str(parlay + 1))
        if not found or found[0].id != parlay:
            raise ToolError("You have no such open parlay. See list_parlays.")
        if found[0].cash_out is None:
            raise ToolError("The house makes no offer now: a leg has started, or has no price.")
        return await self._prepared(parlay, found[0], amount_text(found[0].cash_out))

    def confirm_parlay_tool(self) -> Callable[..., Awaitable[str]]:
        """Return the tool `confirm_parlay`. Its annotations must name this object's method."""

        async def confirm_parlay(
            ticket: Annotated[str, Field(description="From prepare_parlay or prepare_cash_out")],
            consent: Annotated[ElicitationResult[Consent], Resolve(self._ask_owner)],
        ) -> str:
            """Place or cash out a prepared parlay. The same ticket trades only once."""
            order, api = self._read(ticket), self._exchange.api
            trade = await self._traded_before(order)
            if trade is None:
                if clocks.time() > order.valid_until:
                    raise ToolError(
                        "The ticket has expired. See list_parlays, or prepare it again."
                    )
                check_consent(consent)
                trade = await api.send("POST", *order.request(), idempotency_key=order.key)
            return answer(
                parlay=trade["parlay"],
                **{"received_usdc" if order.parlay else "paid_usdc": trade["total"]},
                payout_if_it_wins_usdc=None if order.parlay else trade["payout"],
                placed_by_an_earlier_call=trade["repeated"] or None,
            )

        return confirm_parlay

    async def _prepared(self, parlay: int, shown: ParlayPreview | Parlay, amount: str) -> str:
        now = int(clocks.time())
        seconds = OWNER_SECONDS if self._exchange.requires_confirmation else TICKET_SECONDS
        legs = [(one.market, one.outcome, amount_text(one.price)) for one in shown.legs]
        ticket = ParlayTicket(parlay, legs, amount, amount_text(shown.payout), now, now + seconds)
        markets = await self._markets_of(shown.legs)
        return answer(
            notice=UNTRUSTED_NOTICE,
            order=ticket.describe(),
            legs=[asdict(leg) | titles_in(markets, leg.market) for leg in shown.legs],
            ticket=signed_text(ticket, self._exchange.key, _KIND),
            next=f"Nothing is traded yet. Call confirm_parlay within {seconds} seconds.",
        )

    async def _markets_of(
        self, legs: Iterable[LegOnOffer | PricedLeg | HeldLeg]
    ) -> dict[int, Market]:
        return await self._exchange.client.markets_by_number(one.market for one in legs)

    def _read(self, text: str) -> ParlayTicket:
        ticket = read_signed(text, self._exchange.key, ParlayTicket, _KIND)
        if ticket is None:
            raise ToolError(
                "Pass the ticket exactly as prepare_parlay or prepare_cash_out gave it."
            )
        return ticket

    async def _ask_owner(self, ticket: str, context: Context) -> Consent | Elicit[Consent]:
        """Return the question, if any. One call can run this twice, so it changes nothing."""
        order = self._read(ticket)
        if clocks.time() > order.valid_until or await self._traded_before(order):
            return Consent(place=False)  # There is nothing to decide.
        await check_may_order(self._exchange)
        if not self._exchange.requires_confirmation:
            return Consent(place=True)
        text = await question(self._exchange, context, order.describe(), 0)
        markets = await self._exchange.client.markets_by_number(one[0] for one in order.legs)
        legs = (
            f"{outcome.upper()} in {in_words(markets[market], outcome)}"
            for market, outcome, _ in order.legs
        )
        return Elicit(f"{text} Its legs are {', '.join(legs)}.", Consent)

    async def _traded_before(self, ticket: ParlayTicket) -> Json | None:
        """Return the first answer, unless sending the ticket again would. Raises ApiError."""
        is_new = clocks.time() <= ticket.prepared_at + TICKET_SECONDS
        if is_new and not self._exchange.requires_confirmation:
            return None
        return await self._exchange.api.look_up("/v1/placed-parlay", ticket.key, ticket.prepared_at)


def _check_stake(budget: Json, stake: Decimal) -> None:
    """Raise ApiError for a stake that the exchange would refuse. A preview knows no budget."""
    if budget["markets"] or budget["events"]:
        message = "a budget for certain markets allows no parlays"
        raise ApiError("rejected", "agent_market_not_allowed", message)
    for code, what, most in (
        ("agent_order_too_large", "the largest order", budget["max_order"]),
        ("agent_spend_exceeded", "what remains of the budget", budget["remaining"]),
        ("insufficient_funds", "your cash", (budget["subaccount"] or {}).get("cash")),
    ):
        if most is not None and stake > Decimal(most):
            raise ApiError("rejected", code, f"the stake is above {what}, {most} USDC")
