"""Which markets a command gives a result, and which of the waiting votes that concerns.

A vote for a result is a signature. A key has at most one for each market, because a new one
replaces it. So the work here grows only with an event's markets, and with the people who may sign.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.event_results import (
    LISTED_SIZE,
    WINNERS_SIZE,
    WITHDRAWN_SIZE,
    event_prices,
    listed_markets,
)
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.domain.units import PRICE_SCALE
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.protection import Vote, result_topic
from quorumbook.node.engine.state.state import State

TAKEN_BACK: Final = -1
"""Stands for the price of a market whose result a command withdraws."""
IMPLIED: Final = -2
"""Stands for the 0 of an outcome that loses because a command names another as the winner."""
OF_ONE_MARKET: Final = (layout.PROPOSE, layout.DECIDE, layout.MARKET_RESOLVE, layout.MARKET_VOID)
"""These commands begin with a market, and the other results with an event."""
_OF_AN_EVENT: Final = (
    layout.EVENT_PROPOSE,
    layout.MARKETS_PROPOSE,
    layout.RESULTS_WITHDRAW,
    layout.EVENT_RESOLVE,
)


def is_result(kind: i64) -> bool:
    """Return whether a command of this type gives results, or takes them back."""
    return kind in OF_ONE_MARKET or kind in _OF_AN_EVENT


def frame_of(body: bytes) -> bytes:
    """Return a frame at offset 0 for the handlers of a command, with an empty header."""
    return bytes(layout.COMMAND_BODY) + body


def results_in(state: State, kind: i64, body: bytes) -> dict[int, int]:
    """Return the price that a command, or any of its parts, gives each unsettled market."""
    prices: dict[int, int] = {}
    for its_kind, its_body in parts_of(kind, body):
        frame = frame_of(its_body)
        if its_kind in OF_ONE_MARKET:
            _add_of_market(state, its_kind, frame, prices)
        elif its_kind in _OF_AN_EVENT:
            event = state.event(i32_at(frame, layout.COMMAND_BODY))
            if event is not None:
                _add_of_event(state, event, its_kind, frame, prices)
    return prices


def _add_of_market(state: State, kind: i64, frame: bytes, prices: dict[int, int]) -> None:
    market = state.market(i32_at(frame, layout.PROPOSE_MARKET))
    if market is None or market.is_settled:
        return
    price: i64 = PRICE_SCALE // 2  # What a void pays matters only as a price above 0.
    if kind != layout.MARKET_VOID:
        price = max(0, i32_at(frame, layout.PROPOSE_PRICE))
    _add_outcome(market, price, prices)


def _add_outcome(market: Market, price: i64, prices: dict[int, int]) -> None:
    if price == PRICE_SCALE:
        for rival in market.pool():
            if not rival.is_settled:
                prices[rival.number] = IMPLIED
    prices[market.number] = price


def _add_of_event(
    state: State, event: Event, kind: i64, frame: bytes, prices: dict[int, int]
) -> None:
    if kind == layout.EVENT_RESOLVE:
        for winner in markets_among(state, event, [i32_at(frame, layout.EVENT_RESOLVE_WINNER)]):
            _add_outcome(winner, PRICE_SCALE, prices)
    elif kind == layout.MARKETS_PROPOSE:
        for market in _listed(state, event, frame, layout.MARKETS_PROPOSE_MARKETS, LISTED_SIZE):
            prices[market.number] = i32_at(frame, layout.MARKETS_PROPOSE_PRICE)
        start: i64 = layout.MARKETS_PROPOSE_WITHDRAWN
        for market in _listed(state, event, frame, start, WITHDRAWN_SIZE):
            prices[market.number] = TAKEN_BACK
    elif kind == layout.RESULTS_WITHDRAW:
        start = layout.RESULTS_WITHDRAW_MARKETS
        numbers = listed_markets(frame[start : start + LISTED_SIZE])
        listed = markets_among(state, event, numbers)
        for market in listed if len(numbers) > 0 else unsettled_markets(event):
            prices[market.number] = TAKEN_BACK
    else:
        last = i32_at(frame, layout.EVENT_PROPOSE_LAST_MARKET)
        markets = [market for market in unsettled_markets(event) if market.number <= last]
        given = proposed_prices(event, markets, frame, 0)
        for place, market in enumerate(markets):
            prices[market.number] = given[place]


def _listed(state: State, event: Event, frame: bytes, start: i64, size: i64) -> list[Market]:
    return markets_among(state, event, listed_markets(frame[start : start + size]))


def unsettled_markets(event: Event) -> list[Market]:
    """Return the markets of an event that have no final price, the lowest number first."""
    return [market for market in event.markets if not market.is_settled]


def markets_among(state: State, event: Event, numbers: list[int]) -> list[Market]:
    """Return the unsettled markets of an event with these numbers, as far as the numbers rise."""
    found: list[Market] = []
    for number in numbers:
        market = state.market(number)
        is_next = len(found) == 0 or found[-1].number < number
        if market is not None and market.event is event and not market.is_settled and is_next:
            found.append(market)
    return found


def proposed_prices(event: Event, markets: list[Market], frame: bytes, offset: i64) -> list[int]:
    """Return the price that an EVENT_PROPOSE gives each of its event's unsettled markets."""
    start = offset + layout.EVENT_PROPOSE_WINNERS
    return event_prices(
        event.is_exclusive,
        event.price_sum,
        [market.is_named for market in markets],
        i32_at(frame, offset + layout.EVENT_PROPOSE_VOIDS) == 1,
        frame[start : start + WINNERS_SIZE],
    )


def signatures_in(state: State, event: Event) -> list[Vote]:
    """Return the votes for results in an event that have not expired, in no particular order."""
    votes = state.protection.votes.of_topic(result_topic(event.number))
    return [vote for vote in votes if vote.expiry_ns > state.stamp_ns]


def signatures_about(state: State, prices: dict[int, int]) -> list[Vote]:
    """Return the waiting votes for a result in any of these markets, in no particular order.

    A loser's 0 beside the winner that implies it does not count, because operators need both
    commands to decide a dispute market by market.
    """
    events: dict[int, Event] = {}
    for number in prices:
        market = state.market(number)
        assert market is not None
        events[market.event.number] = market.event
    found: dict[int, Vote] = {}
    for event in events.values():
        for vote in signatures_in(state, event):
            for number, signed in results_in(state, vote.kind, vote.body).items():
                price = prices.get(number)
                if price is not None and (min(price, signed), max(price, signed)) != (IMPLIED, 0):
                    found[vote.number] = vote
    return list(found.values())


def is_of_staff(state: State, key_number: i64) -> bool:
    """Return whether the key with this number, if any, is that of a member of staff."""
    key = state.key(key_number)
    return key is not None and key.role == terms.STAFF


def end_votes(state: State, votes: list[Vote], by: i64) -> None:
    """Delete votes in the name of a key. Since rules 10, staff leave those of operators.

    But these were cast before the news, so no member of staff may complete one. A single stolen
    key could otherwise open a halted market, or decide a dispute.
    """
    spares = state.rules_version >= since.SIGNATURES_END_BY_MARKET and is_of_staff(state, by)
    stored = state.protection.votes
    for number in sorted([vote.number for vote in votes]):
        vote = stored.by_number[number]
        stored.drop(vote)
        if spares and not is_of_staff(state, vote.key):
            vote.is_overtaken = True
            stored.add(vote)


def has_operators_signature(state: State, kind: i64, body: bytes) -> bool:
    """Return whether an operator has signed another result for a market of this command."""
    return any(
        not is_of_staff(state, vote.key) and (vote.kind != kind or vote.body != body)
        for vote in signatures_about(state, results_in(state, kind, body))
    )
