"""Stores which wallet the exchange's maker has, and where and how it may quote.

The maker reads these records, so a new market needs no file on the maker's server.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE
from quorumbook.node.domain.units import MAX_PRICE, MAX_SUPPLY, MIN_PRICE
from quorumbook.node.engine.authority.staff_limits import is_for_operators
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.records.staff import Funding
from quorumbook.node.engine.state.state import State


def set_maker(state: State, frame: bytes, offset: i64) -> Code:
    """Name the maker's wallet."""
    start = offset + layout.MAKER_SET_ADDRESS
    state.staff.touch()
    state.staff.maker = frame[start : start + ADDRESS_SIZE]
    return Code.OK


def funding_of(state: State, market: Market) -> Funding:
    """Return the maker's terms in a market, ready to be changed; create the record if needed."""
    staff = state.staff
    funding = staff.fundings.get(market.number)
    if funding is None:
        funding = Funding(market.number, market.event.number)
        staff.add_funding(funding)
    state.touch(funding.page)
    staff.touch()
    staff.fundings_changed += 1
    return funding


def fund(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Set the maker's terms in a market. They never change, because they bound its loss."""
    number = i32_at(frame, offset + layout.MAKER_FUND_MARKET)
    price = i32_at(frame, offset + layout.MAKER_FUND_PRICE)
    liquidity = read_i64_le(frame, offset + layout.MAKER_FUND_LIQUIDITY)
    market = state.market(number)
    if market is None:
        return state.no_market(number, Code.MARKET_STATE_INVALID)
    if not market.is_alive:
        return Code.MARKET_STATE_INVALID
    # A creator could otherwise give a market that people trust a price for an accomplice.
    if key.role == terms.CREATOR and (market.state != terms.CREATED or market.event.is_of_staff):
        return Code.NOT_PERMITTED
    if price < MIN_PRICE or price > MAX_PRICE or liquidity < 0 or liquidity > MAX_SUPPLY:
        return Code.MAKER_TERMS_INVALID
    staff = state.staff
    known = staff.fundings.get(number)
    if known is not None and known.price != 0:
        is_same = known.price == price and known.liquidity == liquidity
        return Code.OK if is_same else Code.MAKER_TERMS_INVALID
    is_staff = key.role == terms.STAFF
    if is_staff and staff.funded.total(state.stamp_ns) + liquidity > staff.maker_budget:
        return Code.MAKER_BUDGET_EXCEEDED
    funding = funding_of(state, market)
    funding.price = price
    funding.liquidity = liquidity
    if is_staff:
        staff.funded.add(state.stamp_ns, liquidity)
    return Code.OK


def markets_meant(state: State, event: Event, number: i64) -> list[Market]:
    """Return the unsettled markets that share a pool with one of an event, or with 0 all of them.

    There are none if the market belongs to another event.
    """
    market = state.market(number)
    if number != 0 and (market is None or market.event is not event):
        return []
    pool = event.markets if market is None else market.pool()
    return [outcome for outcome in pool if not outcome.is_settled]


def pause_in(state: State, market: Market, by: i64) -> None:
    """Take the maker out of a market in the name of a key. An operator's pause stays theirs."""
    funding = funding_of(state, market)
    if not is_for_operators(state, funding.paused_by):
        funding.paused_by = by


def set_pause(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Take the maker out of markets, or let it quote there again."""
    number = i32_at(frame, offset + layout.MAKER_PAUSE_EVENT)
    paused = i32_at(frame, offset + layout.MAKER_PAUSE_PAUSED)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    markets = markets_meant(state, event, i32_at(frame, offset + layout.MAKER_PAUSE_MARKET))
    if len(markets) == 0:
        return Code.MARKET_STATE_INVALID
    if paused == 1:
        for market in markets:
            pause_in(state, market, key.number)
        return Code.OK
    if paused != 0:
        return Code.MAKER_TERMS_INVALID
    funded = [market for market in markets if market.number in state.staff.fundings]
    for market in funded:
        by = state.staff.fundings[market.number].paused_by
        if key.role == terms.STAFF and is_for_operators(state, by):
            return Code.LEFT_TO_OPERATORS
    for market in funded:
        funding_of(state, market).paused_by = 0
    return Code.OK
