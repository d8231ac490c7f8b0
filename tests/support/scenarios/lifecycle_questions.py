"""Scenario questions about the lifecycle of markets and events."""

import struct
from typing import TYPE_CHECKING, Any

from quorumbook.client.record_types.life_records import parse_terms
from quorumbook.node.domain.terms import ResolutionStage
from quorumbook.node.engine.queries import clearing_bytes
from quorumbook.node.protocol.messages import Subject
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.node.parts import reads_of
from tests.support.scenarios.amounts import TIME_DIGITS, price, shares, show
from tests.support.scenarios.lifecycle_statements import LEVEL_NAMES, scope_of, subject_of

if TYPE_CHECKING:
    from tests.support.scenarios.transcript import Transcript


def times_of(transcript: Transcript, market: str) -> str:
    """Describe a market's scheduled times."""
    record: Any = transcript.driver.venue.market(transcript.names.market(market))
    if record.times is None:
        return "none"
    times = {"opens at": record.times.opens_at, "closes at": record.times.closes_at}
    times["game starts at"] = record.times.starts_at
    parts = [f"{word} {show(time, TIME_DIGITS)}" for word, time in times.items() if time]
    return ", ".join(parts) or "none"


def clearing_of(transcript: Transcript, market: str) -> str:
    """Describe a market's indicative auction price."""
    record: Any = transcript.driver.venue.market(transcript.names.market(market))
    found = clearing_bytes(record, transcript.driver.venue.rules_version)
    if not found:
        return "none"
    at, lots, surplus = struct.unpack("<qqq", found)
    side = "bid" if surplus > 0 else "asked"
    rest = f", {shares(abs(surplus))} {side} in excess" if surplus else ""
    return f"{shares(lots)} @ {price(at)}{rest}"


def pause_of(transcript: Transcript, what: str, name: str | None) -> str:
    """Describe the pause level of one scope."""
    scope = scope_of(what)
    number = scope << 32 | subject_of(transcript.names, scope, name)
    pause = transcript.driver.venue.state.life_pages.pauses_by_number.get(number)
    return LEVEL_NAMES[pause.level if pause is not None else 0]


def resolution_of(transcript: Transcript, market: str) -> str:
    """Describe the resolution stage of a closed market."""
    record: Any = transcript.driver.venue.market(transcript.names.market(market))
    known = record.resolution
    if known is None:
        return "none"
    if known.stage == ResolutionStage.PROPOSED:
        # In whole seconds, because a scenario's log entries are a nanosecond apart.
        ends_at = transcript.driver.venue.state.window_end_ns(known)
        return f"{price(known.price)} is final at {ends_at // SECOND_NS}"
    word = ResolutionStage(known.stage).name.lower()
    return f"{word} in round {known.round}, attested by {len(known.attestations)}"


def terms_of(transcript: Transcript, market: str) -> str:
    """Describe the terms of a market, as a query answers them."""
    number = transcript.names.market(market)
    answer = reads_of(transcript.driver.venue).find(Subject.MARKET_TERMS, number, 0, 0, 1_000)
    assert answer is not None
    terms = parse_terms(answer.records)
    parts = [f"window {terms.challenge_seconds}", f"quorum {terms.quorum}"]
    if any(terms.rules_hash):
        parts.append("rules " + terms.rules_hash.rstrip(b"\0").decode())
    if terms.closed_at_ns:
        parts.append(f"closed at {terms.closed_at_ns // SECOND_NS}")
    return ", ".join(parts)


def number_of(transcript: Transcript, what: str, name: str) -> str:
    """Describe the number of an event or a market."""
    return str((transcript.names.events if what == "event" else transcript.names.markets)[name])


def archive_of(transcript: Transcript) -> str:
    """Describe which markets and events are archived."""
    state, names = transcript.driver.venue.state, transcript.names
    markets = [name for name, one in names.markets.items() if state.market(one) is None]
    events = [f"event {name}" for name, one in names.events.items() if state.event(one) is None]
    return ", ".join(markets + events) or "empty"
