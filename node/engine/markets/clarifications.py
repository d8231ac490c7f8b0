"""Adds a dated note to the rules of an event or a market.

Every open order was priced without the note, so the same command halts the markets, cancels their
orders and takes the exchange's maker out. Programs show a note's text only once the log has its
hash.
"""

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import RULES_HASH_SIZE
from quorumbook.node.engine.markets import maker_terms
from quorumbook.node.engine.markets.lifecycle import suspend
from quorumbook.node.engine.records.fields import i32_at
from quorumbook.node.engine.records.market_rules import NO_RULES_HASH
from quorumbook.node.engine.records.staff import Note
from quorumbook.node.engine.state.state import State


def hash_in(frame: bytes, offset: i64) -> bytes:
    """Return the hash of an EVENT_CLARIFY."""
    start = offset + layout.EVENT_CLARIFY_TEXT_HASH
    return frame[start : start + RULES_HASH_SIZE]


def check_note(state: State, frame: bytes, offset: i64) -> Code:
    """Check that a note is new, and that its markets can be halted and have no final result."""
    number = i32_at(frame, offset + layout.EVENT_CLARIFY_EVENT)
    about = i32_at(frame, offset + layout.EVENT_CLARIFY_MARKET)
    event = state.event(number)
    if event is None:
        return state.no_event(number, Code.EVENT_SETTLED)
    markets = maker_terms.markets_meant(state, event, about)
    if len(markets) == 0:
        return Code.MARKET_STATE_INVALID
    for market in markets:
        if market.state == terms.AUCTION or market.state == terms.UNCROSSING:
            return Code.MARKET_IN_AUCTION
    text_hash = hash_in(frame, offset)
    notes = state.staff.notes_by_event.get(number, [])
    if text_hash == NO_RULES_HASH or len(notes) >= layout.MOST_NOTES:
        return Code.NOTE_INVALID
    for note in notes:
        if note.market == about and note.text_hash == text_hash:
            return Code.NOTE_INVALID
    return Code.OK


def clarify(state: State, by: i64, frame: bytes, offset: i64) -> None:
    """Add a note that `check_note` has accepted, in the name of the key `by`."""
    event = state.event(i32_at(frame, offset + layout.EVENT_CLARIFY_EVENT))
    assert event is not None
    about = i32_at(frame, offset + layout.EVENT_CLARIFY_MARKET)
    note = Note(
        len(state.staff.notes) + 1, event.number, about, state.stamp_ns, hash_in(frame, offset)
    )
    state.staff.add_note(note)
    for market in maker_terms.markets_meant(state, event, about):
        if market.is_under_way:
            suspend(state, market, by)
        if market.is_alive:
            maker_terms.pause_in(state, market, by)
        state.touch(market.page)
        state.writer.clarified(market, about, note.text_hash)
