"""Loads the trading hours, terms, keys, pauses and resolutions of markets."""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE, RULES_HASH_SIZE
from quorumbook.node.engine.records.fields import i32_at, scope_of, subject_of
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.market_rules import MarketTimes
from quorumbook.node.engine.records.resolution import Attestation, Resolution
from quorumbook.node.engine.risk.trading_pauses import change_level, check_subject, pause_of
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.terms_and_keys import set_event_key, terms_of


def load_life(state: State, kind: i64, value: bytes, offset: i64) -> None:
    """Load one record; markets, events and accounts were loaded before.

    Raises SnapshotError if it belongs to none of those.
    """
    if kind == records.TIMES:
        load_times(state, value, offset)
    elif kind == records.TERMS:
        load_terms(state, value, offset)
    elif kind == records.EVENT_KEY:
        load_event_key(state, value, offset)
    elif kind == records.WINDOW_CLOCK:
        state.life_pages.window_clock.set(
            read_i64_le(value, offset + records.WINDOW_CLOCK_BEHIND),
            read_i64_le(value, offset + records.WINDOW_CLOCK_RECOVERY_END),
        )
    elif kind == records.PAUSE:
        load_pause(state, value, offset)
    else:
        load_resolution(state, value, offset)


def market_of(state: State, number: i64) -> Market:
    """Return the market that a record is about."""
    market = state.market_or_parlay(number)
    if market is None:
        raise SnapshotError("a record's market is missing")
    return market


def load_times(state: State, value: bytes, offset: i64) -> None:
    """Load a TIMES record; its timers are records of their own."""
    market = market_of(state, i32_at(value, offset + records.TIMES_MARKET))
    times = MarketTimes(market.number)
    times.opens_at = read_i64_le(value, offset + records.TIMES_OPENS_AT)
    times.closes_at = read_i64_le(value, offset + records.TIMES_CLOSES_AT)
    times.starts_at = read_i64_le(value, offset + records.TIMES_STARTS_AT)
    times.watermark = read_i64_le(value, offset + records.TIMES_WATERMARK)
    times.page = state.life_pages.times.put(market.number, times)
    market.times = times


def load_terms(state: State, value: bytes, offset: i64) -> None:
    """Load a TERMS record."""
    terms = terms_of(state, market_of(state, i32_at(value, offset + records.TERMS_MARKET)))
    terms.challenge_seconds = i32_at(value, offset + records.TERMS_CHALLENGE_SECONDS)
    terms.quorum = i32_at(value, offset + records.TERMS_QUORUM)
    terms.key = read_i64_le(value, offset + records.TERMS_KEY)
    terms.closed_at = read_i64_le(value, offset + records.TERMS_CLOSED_AT)
    terms.batch = read_i64_le(value, offset + records.TERMS_BATCH)
    start = offset + records.TERMS_RULES_HASH
    terms.rules_hash = value[start : start + RULES_HASH_SIZE]
    if terms.key != 0:
        state.life_pages.markets_by_key.add(terms.key, terms.market)


def load_event_key(state: State, value: bytes, offset: i64) -> None:
    """Load an EVENT_KEY record."""
    event = state.event(read_i64_le(value, offset + records.EVENT_KEY_EVENT))
    if event is None:
        raise SnapshotError("a key's event is missing")
    set_event_key(state, event, read_i64_le(value, offset + records.EVENT_KEY_KEY))
    state.life_pages.events_by_key.add(event.key, event.number)


def load_pause(state: State, value: bytes, offset: i64) -> None:
    """Load a PAUSE record."""
    number = read_i64_le(value, offset + records.PAUSE_NUMBER)
    scope = scope_of(number)
    subject = subject_of(number)
    if check_subject(state, scope, subject) is not Code.OK:
        raise SnapshotError("a pause's subject is missing")
    pause = pause_of(state, scope, subject)
    change_level(state, pause, read_i64_le(value, offset + records.PAUSE_LEVEL))
    pause.watermark = read_i64_le(value, offset + records.PAUSE_WATERMARK)


def load_resolution(state: State, value: bytes, offset: i64) -> None:
    """Load a RESOLUTION record; its timer is a record of its own."""
    market = market_of(state, i32_at(value, offset + records.RESOLUTION_MARKET))
    resolution = Resolution(market.number)
    resolution.stage = i32_at(value, offset + records.RESOLUTION_STAGE)
    resolution.round = i32_at(value, offset + records.RESOLUTION_ROUND)
    resolution.price = i32_at(value, offset + records.RESOLUTION_PRICE)
    resolution.final_at = read_i64_le(value, offset + records.RESOLUTION_FINAL_AT)
    start = offset + records.RESOLUTION_EVIDENCE
    resolution.evidence = value[start : start + EVIDENCE_SIZE]
    count = read_i64_le(value, offset + records.RESOLUTION_COUNT)
    if count < 0 or count > records.MOST_ATTESTATIONS:
        raise SnapshotError("a resolution has more attestations than there is room for")
    if count == 0:
        resolution.held_by = i32_at(value, offset + records.RESOLUTION_ATTESTATIONS)
        resolution.is_elimination = i32_at(value, offset + records.RESOLUTION_ATTESTATIONS + 4) == 1
    while len(resolution.attestations) < count:
        place: i64 = len(resolution.attestations)
        start = offset + records.RESOLUTION_ATTESTATIONS + place * records.ATTESTATION_SIZE
        key = i32_at(value, start)
        if key < 1 or key >= len(state.keys):
            raise SnapshotError("an attestation's key is missing")
        evidence = value[start + 8 : start + 8 + EVIDENCE_SIZE]
        resolution.attestations.append(Attestation(key, i32_at(value, start + 4), evidence))
    resolution.page = state.life_pages.resolutions.put(market.number, resolution)
    market.resolution = resolution
