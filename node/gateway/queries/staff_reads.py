"""Staff with their limits, votes and acts; notes on rules; the terms of the exchange's maker."""

import struct
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Final

from librt.strings import BytesWriter

from quorumbook.node.domain import records
from quorumbook.node.engine.markets import staff_powers
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.protocol import messages

OF_STAFF: Final = frozenset(
    {
        *(messages.STAFF_LIMITS, messages.STAFF_MEMBERS, messages.STAFF_VOTES),
        *(messages.STAFF_ACTS, messages.STAFF_MARKETS),
    }
)
"""What only staff may read, and the roles that read everything."""
SUBJECTS: Final = OF_STAFF | {
    *(messages.STAFF_EVENTS, messages.MAKER, messages.FUNDINGS, messages.NOTES)
}
_Numbered = Iterator[tuple[int, bytes]]
"""Records in the order of an answer, each with the cursor that continues after it."""


def find_of_staff(
    state: State, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
) -> QueryResult:
    """Return one record, or one page of a list."""
    staff = state.staff
    if subject == messages.STAFF_LIMITS:
        return QueryResult(records.STAFF_LIMITS_SIZE, 1, _limits(state), 0)
    if subject == messages.MAKER:
        maker = struct.pack("<20s4xq", staff.maker, staff.fundings_changed)
        return QueryResult(records.MAKER_SIZE, 1, maker, 0)
    if subject == messages.STAFF_MEMBERS:
        return _page(records.STAFF_MEMBER_SIZE, _members(state, cursor), most_bytes)
    if subject == messages.STAFF_VOTES:
        return _page(records.LONG_VOTE_SIZE, _votes(state, cursor), most_bytes)
    if subject == messages.STAFF_ACTS:
        return _page(records.STAFF_ACT_SIZE, _acts(state, identifier, cursor), most_bytes)
    if subject == messages.STAFF_EVENTS:
        later = islice(staff.events, bisect_right(staff.events, cursor), None)
        events = ((event, struct.pack("<q", event)) for event in later)
        return _page(records.STAFF_EVENT_SIZE, events, most_bytes)
    if subject == messages.NOTES:
        after = max(cursor, identifier)
        notes = staff.notes_by_event.get(number, []) if number else staff.notes[after:]
        found = ((note.number, record_bytes(note)) for note in notes if note.number > after)
        return _page(records.NOTE_SIZE, found, most_bytes)
    is_funding = subject == messages.FUNDINGS
    by_market = staff.fundings if is_funding else staff.markets
    markets = _markets(state, number, cursor, by_market)
    found = ((market, record_bytes(by_market[market])) for market in markets if market in by_market)
    return _page(
        records.FUNDING_SIZE if is_funding else records.STAFF_MARKET_SIZE, found, most_bytes
    )


def _page(size: int, found: _Numbered, most_bytes: int) -> QueryResult:
    most = max(1, most_bytes // size)
    chosen = list(islice(found, most + 1))
    cursor = chosen[most - 1][0] if len(chosen) > most else 0
    page = chosen[:most]
    return QueryResult(size, len(page), b"".join(record for _, record in page), cursor)


def _limits(state: State) -> bytes:
    staff, now_ns = state.staff, state.stamp_ns
    maker = state.accounts_by_address.get(staff.maker) if any(staff.maker) else None
    used = (staff.decided.total(now_ns), staff.maker_budget, staff.funded.total(now_ns))
    return struct.pack("<5q", staff.collateral, *used, maker.cash_free if maker else 0)


def _members(state: State, cursor: int) -> _Numbered:
    for member in state.staff.names:
        key = state.key(member.key)
        if key is not None and key.number > cursor:
            flags = (key.kill_switch is not None, key.revoked)
            yield (
                key.number,
                struct.pack("<3i4x32s64s", key.number, *flags, key.public_key, member.name),
            )


def _votes(state: State, cursor: int) -> _Numbered:
    """Yield the votes about events of staff. Others could reveal the result of a feed's market."""
    for number, vote in sorted(state.protection.votes.by_number.items()):
        if number <= cursor or vote.expiry_ns <= state.stamp_ns:
            continue
        is_for_two = staff_powers.may_take_two(vote.kind)
        if is_for_two and staff_powers.is_in_own_events(state, vote.kind, vote.body):
            out = BytesWriter()
            vote.encode_with(out, records.LONG_VOTE_BODY_MOST)
            yield number, out.getvalue()


def _acts(state: State, newest: int, cursor: int) -> _Numbered:
    """Yield as many of the newest acts as are asked for, the oldest first."""
    last = state.staff.act_count
    count = min(max(newest, 0) or records.MOST_STAFF_ACTS, records.MOST_STAFF_ACTS)
    for number in range(max(cursor, last - count, 0) + 1, last + 1):
        if (act := state.staff.act_table.get(number)) is not None:
            yield number, record_bytes(act)


def _markets(state: State, event_number: int, cursor: int, known: Iterable[int]) -> list[int]:
    """Return the markets of an event above `cursor`, or with 0 those that are `known`."""
    if event_number:
        event = state.event(event_number)
        known = (market.number for market in event.markets) if event else ()
    return sorted(market for market in known if market > cursor)
