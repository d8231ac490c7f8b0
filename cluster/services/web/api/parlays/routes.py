"""Operations on parlays."""

from contextlib import suppress
from functools import partial
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.database import DatabaseError
from quorumbook.client.parlay_legs import ParlayLeg, is_parlay
from quorumbook.cluster.runtime.catalogue import parlay_prices as prices
from quorumbook.cluster.runtime.catalogue.parlay_legs import Offer
from quorumbook.cluster.services.web.api.parlays import views
from quorumbook.cluster.services.web.api.parlays.refusals import naming_legs
from quorumbook.cluster.services.web.api.parlays.sending import (
    Command,
    HouseOrder,
    earlier_trade,
    parlays_of_owner,
    send_once,
)
from quorumbook.cluster.services.web.api.routes.order_checks import PlacedQuery
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Cache,
    Call,
    Kind,
    Operations,
    Weight,
)
from quorumbook.cluster.services.web.api.trading.acting import require_admission
from quorumbook.cluster.services.web.api.trading.edited_texts import read_texts, refusal_after_edit
from quorumbook.cluster.services.web.transport.fairness.long_work import map_in_parts
from quorumbook.cluster.services.web.transport.http.lists import (
    LIMIT_DEFAULT,
    LIMIT_MAX,
    Page,
    PageQuery,
    paginate,
)
from quorumbook.cluster.services.web.transport.http.problems import not_found
from quorumbook.cluster.services.web.users.retries import PastOrder
from quorumbook.cluster.services.web.views.amounts import MONEY_PLACES, money_text, price_text
from quorumbook.cluster.services.web.views.order_views import Outcome, read_units
from quorumbook.config import clocks
from quorumbook.node.domain.terms import Intent, ParlayState
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Parlays", takes_budget_keys=True)


class PastParlaysQuery(msgspec.Struct, frozen=True):
    """Which page."""

    cursor: Annotated[str, Meta(pattern="^[0-9-]*$", max_length=100)] = ""
    limit: Annotated[int, Meta(ge=1, le=LIMIT_MAX)] = LIMIT_DEFAULT


@operations.get("/v1/parlay-legs", for_play_money=True, cache=Cache(for_trading=True))
async def list_parlay_legs(call: Call) -> views.LegsOnOffer:
    """List the outcomes that parlays can have now, with their prices.

    A parlay's price is the product of its legs' prices, rounded up to four decimals.
    """
    (terms, legs), now_ns = await call.services.house.offer(), clocks.time_ns()
    most = terms.bet_payout if terms and now_ns < terms.expires_ns and terms.places else 0
    found = [
        one
        for one in legs.values()
        if most and now_ns < min(one.expires_ns, one.starts_ns or one.expires_ns)
        if one.yes_price or one.no_price
    ]
    found.sort(key=lambda one: (one.starts_ns, one.match, one.market))
    limits = money_text(prices.LEAST_STAKE), price_text(prices.LEAST_PRICE), money_text(most)
    shown = await map_in_parts(views.leg_on_offer, found)
    return views.LegsOnOffer(shown, prices.LEGS_MOST, *limits)


@operations.post(
    "/v1/parlays/preview", Access.PUBLIC, Weight.READ, knows_caller=True, for_play_money=True
)
async def preview_parlay(call: Call, body: views.ParlayChoice) -> views.ParlayPreview:
    """Price a parlay.

    Nothing changes. It checks the house's limits, but not your cash or budget.
    """
    stake = read_units("stake", body.stake, MONEY_PLACES)
    legs = [prices.Leg(one.market, one.outcome is Outcome.YES) for one in body.legs]
    with naming_legs([one.market for one in legs]):
        return views.preview_of(await _quote(call, legs, stake, to_send=False), body.legs)


@operations.post("/v1/parlays", kind=Kind.ORDER, for_play_money=True)
async def place_parlay(call: Call, body: views.ParlayRequest) -> views.ParlayTrade:
    """Place a parlay.

    It is answered when the house has accepted or declined it. A rejection costs nothing, and its
    `field` names the leg at fault. After status `unknown`, or no answer at all, send the same
    request again with the same Idempotency-Key: it runs once.
    """
    stake = read_units("stake", body.stake, MONEY_PLACES)
    legs = [one.read(place) for place, one in enumerate(body.legs)]
    markets = [one.market for one in legs]
    action = f"bet {body.stake} on a parlay of markets {', '.join(map(str, markets))}"

    async def prepare() -> Command:
        await require_admission(call, action)
        if body.last_edit is not None:
            await _require_unedited(call, markets, body.last_edit)
        bet = await _quote(call, legs, stake, to_send=True)
        priced = {one.market: ParlayLeg(one.market, one.is_yes, one.price) for one in bet.legs}
        ordered = [priced[market] for market in markets]
        return lambda entry, more: entry.place(ordered, bet.price, bet.lots, **more)

    def is_like(past: PastOrder) -> bool:
        has_legs = {one[:2] for one in past.legs} == {one[:2] for one in legs}
        has_stake = past.lots == prices.lots_for(stake, past.price or PRICE_SCALE)
        return has_legs and has_stake and past.intent == Intent.BUY_YES

    return await send_once(call, HouseOrder(action, prepare, markets, is_like))


@operations.post("/v1/parlays/{parlay:int}/cash-out", kind=Kind.ORDER, for_play_money=True)
async def cash_out_parlay(call: Call, body: views.CashOutRequest) -> views.ParlayTrade:
    """Sell an open parlay back to the house, for its present offer.

    That is possible while no undecided leg has started. Answers and retries are as for placing one.
    """
    number, least = call.path["parlay"], read_units("amount", body.amount, MONEY_PLACES)
    markets: list[int] = []

    async def prepare() -> Command:
        is_held = any(one.parlay == number for one in await parlays_of_owner(call, to_send=True))
        # Two nodes confirm these legs. The list is one node's word.
        queries = call.services.exchange.client.queries
        parlay = await queries.parlay(number, call.account) if is_held else None
        if parlay is None or parlay.account != call.account:
            raise not_found("open parlay")
        markets.extend(one.market for one in parlay.legs)
        price = views.house_bid(await call.services.house.offer(), parlay)
        if price * parlay.lots < least:
            raise prices.ParlayRefusedError(prices.Reason.PRICE_CHANGED)
        return lambda entry, more: entry.cash_out(number, price, **more)

    def is_like(past: PastOrder) -> bool:
        return is_parlay(number) and (past.market, past.intent) == (number, Intent.SELL_YES)

    return await send_once(call, HouseOrder(f"cash out parlay {number}", prepare, markets, is_like))


@operations.get("/v1/parlays", Access.READ, for_play_money=True)
async def list_parlays(call: Call, query: PageQuery) -> Page[views.Parlay]:
    """List the account's open parlays, the newest first, with the house's offer for each."""
    found = await call.services.exchange.client.queries.parlays(call.account)
    own = [one for one in found if (one.account, one.state) == (call.account, ParlayState.OPEN)]
    offer = Offer()
    with suppress(DatabaseError):  # Then nothing can be cashed out.
        offer = await call.services.house.offer() if own else offer
    return paginate(own[::-1], query, lambda one: one.parlay, partial(views.open_parlay, offer))


@operations.get("/v1/past-parlays", Access.READ, for_play_money=True)
async def list_past_parlays(call: Call, query: PastParlaysQuery) -> Page[views.Parlay]:
    """List the account's parlays, ended ones too, the newest first. None has a `cash_out` here."""
    await call.services.history_lag.require_account(call.account)
    page = await call.services.past.ask(
        lambda history: history.parlays(call.account, cursor=query.cursor, limit=query.limit)
    )
    return Page(await map_in_parts(views.past_parlay, page.items), page.cursor or None)


@operations.get("/v1/placed-parlay", Access.READ, for_play_money=True, skips_queue=True)
async def get_placed_parlay(call: Call, query: PlacedQuery) -> views.ParlayTrade:
    """Get the answer to a parlay or a cash-out by its Idempotency-Key, without sending it again.

    404 means that it has not reached the house since `from`.
    """
    return await earlier_trade(call, query.idempotency_key, query.since_ns)


async def _quote(call: Call, legs: list[prices.Leg], stake: int, *, to_send: bool) -> prices.Bet:
    offer = await call.services.house.offer()
    bet = prices.quote_bet(offer, legs, stake, clocks.time_ns())  # A wrong slip asks no node.
    held = await parlays_of_owner(call, to_send=to_send) if call.caller.account else []
    sums = prices.Held(sum(one.lots for one in held) * PRICE_SCALE, len(held))
    prices.check_bet(offer, bet, clocks.time_ns(), sums)
    return bet


async def _require_unedited(call: Call, markets: list[int], last_edit: int) -> None:
    await read_texts(call.services, markets)
    for place, market in enumerate(markets):
        if refusal := refusal_after_edit(call.services, market, last_edit):
            refusal.field = f"legs[{place}]"
            raise refusal
