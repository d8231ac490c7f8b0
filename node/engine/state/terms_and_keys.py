"""Creates the records that only some markets and events have: terms and keys."""

from bisect import insort

from mypy_extensions import i64

from quorumbook.node.engine.records.market import Event, EventKey, Market
from quorumbook.node.engine.records.market_rules import MarketTerms
from quorumbook.node.engine.state.state import State


def terms_of(state: State, market: Market) -> MarketTerms:
    """Return the market's terms, ready to be changed; create the record if there is none."""
    terms = market.terms
    if terms is None:
        terms = MarketTerms(market.number)
        terms.page = state.life_pages.terms.put(market.number, terms)
        market.terms = terms
    state.touch(terms.page)
    return terms


def set_event_key(state: State, event: Event, key: i64) -> None:
    """Store the key of an event."""
    event.key = key
    state.life_pages.event_keys.put(event.number, EventKey(event.number, key))
    if event.is_of_staff:
        insort(state.staff.events, event.number)
