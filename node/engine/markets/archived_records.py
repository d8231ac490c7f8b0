"""Packs markets and events into archived records, and unpacks them for queries."""

from librt.strings import BytesWriter, read_i64_le, write_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.identifiers import NAME_SIZE, RULES_HASH_SIZE
from quorumbook.node.domain.terms import INDEPENDENT
from quorumbook.node.engine.records.fields import i16_at, i32_at, write_pair
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.market_rules import MarketRules, MarketTerms
from quorumbook.node.engine.state.state import State


def pack_market(market: Market, terms: MarketTerms) -> bytes:
    """Return the ARCHIVED_MARKET record of a market with these terms."""
    out = BytesWriter()
    write_pair(out, market.number, market.event.number)
    write_pair(out, market.rules.schedule.number, terms.challenge_seconds)
    write_pair(out, terms.quorum | market.state << 16, market.price | market.tick << 16)
    write_pair(out, market.last_price | market.last_side << 16, market.low | market.high << 16)
    write_i64_le(out, market.last_lots)
    write_i64_le(out, market.last_fill)
    write_i64_le(out, market.volume)
    write_i64_le(out, market.stream_sequence)
    write_i64_le(out, terms.key)
    write_i64_le(out, terms.closed_at)
    out.write(terms.rules_hash)
    out.write(market.name)
    return out.getvalue()


def pack_event(event: Event) -> bytes:
    """Return the ARCHIVED_EVENT record of an event."""
    out = BytesWriter()
    write_pair(out, event.number, event.kind)
    write_pair(out, event.archived, event.price_sum)
    write_i64_le(out, event.key)
    out.write(event.name)
    return out.getvalue()


def unpack_market(state: State, number: i64) -> Market | None:
    """Return a copy of an archived market, or None. It is on no page, so it is only for reading."""
    packed = state.archive.markets.get(number)
    if len(packed) == 0:
        return None
    name = packed[records.ARCHIVED_MARKET_NAME : records.ARCHIVED_MARKET_NAME + NAME_SIZE]
    event = Event(i32_at(packed, records.ARCHIVED_MARKET_EVENT), INDEPENDENT, name)
    rules = MarketRules(number, state.schedules[i32_at(packed, records.ARCHIVED_MARKET_SCHEDULE)])
    market = Market(number, event, i16_at(packed, records.ARCHIVED_MARKET_TICK), rules, name)
    market.state = i16_at(packed, records.ARCHIVED_MARKET_STATE)
    market.price = i16_at(packed, records.ARCHIVED_MARKET_PRICE)
    market.last_price = i16_at(packed, records.ARCHIVED_MARKET_LAST_PRICE)
    market.last_side = i16_at(packed, records.ARCHIVED_MARKET_LAST_SIDE)
    market.low = i16_at(packed, records.ARCHIVED_MARKET_LOW)
    market.high = i16_at(packed, records.ARCHIVED_MARKET_HIGH)
    market.last_lots = read_i64_le(packed, records.ARCHIVED_MARKET_LAST_LOTS)
    market.last_fill = read_i64_le(packed, records.ARCHIVED_MARKET_LAST_FILL)
    market.volume = read_i64_le(packed, records.ARCHIVED_MARKET_VOLUME)
    market.stream_sequence = read_i64_le(packed, records.ARCHIVED_MARKET_STREAM_SEQUENCE)
    terms = MarketTerms(number)
    terms.archived = 1
    terms.challenge_seconds = i32_at(packed, records.ARCHIVED_MARKET_CHALLENGE_SECONDS)
    terms.quorum = i16_at(packed, records.ARCHIVED_MARKET_QUORUM)
    terms.key = read_i64_le(packed, records.ARCHIVED_MARKET_KEY)
    terms.closed_at = read_i64_le(packed, records.ARCHIVED_MARKET_CLOSED_AT)
    start: i64 = records.ARCHIVED_MARKET_RULES_HASH
    terms.rules_hash = packed[start : start + RULES_HASH_SIZE]
    market.terms = terms
    return market


def unpack_event(state: State, number: i64) -> Event | None:
    """Return a copy of an archived event, which is on no page, or None."""
    packed = state.archive.events.get(number)
    if len(packed) == 0:
        return None
    name = packed[records.ARCHIVED_EVENT_NAME : records.ARCHIVED_EVENT_NAME + NAME_SIZE]
    event = Event(number, i32_at(packed, records.ARCHIVED_EVENT_EXCLUSIVE), name)
    event.archived = i32_at(packed, records.ARCHIVED_EVENT_MARKETS)
    event.price_sum = i32_at(packed, records.ARCHIVED_EVENT_PRICE_SUM)
    event.key = read_i64_le(packed, records.ARCHIVED_EVENT_KEY)
    event.started = 1
    return event
