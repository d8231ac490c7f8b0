"""Saves the depth of markets now and then, so that that of any moment is found soon."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from struct import Struct
from typing import Final

from quorumbook.client.history.books import ALL_MARKETS, Levels, pack_levels, unpack_levels
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.event_log import WHOLE_ENTRY, frames_after
from quorumbook.node.domain.events import DEPTH
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.protocol.messages import MARKET_DATA

_COLUMNS: Final = ("market", "log_index", "ordinal", "events", "levels")
_HEAD: Final = Struct("<ihxxq4xi")
_DEPTH: Final = Struct("<40xiiq")


def save_books(
    transaction: Transaction,
    log_index: int,
    ordinal: int,
    events: int,
    changes: Mapping[int, Levels] | None = None,
) -> None:
    """Save the depth after an event, of all markets that have changed since the last time.

    `events` is the number of public events up to there. `changes` has the last size of each level
    that has changed, by market. Without it, they are read from the log.
    """
    last = transaction.row(
        "SELECT log_index, ordinal FROM history_books WHERE market = ? "
        "AND (log_index, ordinal) < (?, ?) ORDER BY log_index DESC, ordinal DESC LIMIT 1",
        (ALL_MARKETS, log_index, ordinal),
    ) or (0, WHOLE_ENTRY)
    if changes is None:
        changes = _changes(frames_after(transaction, MARKET_DATA, *last), log_index)
    where = log_index, ordinal, events
    rows = [(ALL_MARKETS, *where, b"")]
    for market, saved in _saved(transaction, sorted(changes), last):
        levels = {place: lots for place, lots in (saved | changes[market]).items() if lots}
        rows.append((market, *where, pack_levels(levels)))
    transaction.insert("history_books", _COLUMNS, rows)


def save_books_once(transaction: Transaction, log_index: int) -> None:
    """Save the depth after a past log entry, so that later questions need no earlier event."""
    row = transaction.row(
        "SELECT log_index, ordinal, events FROM history_books WHERE market = ? AND log_index <= ? "
        "ORDER BY log_index DESC, ordinal DESC LIMIT 1",
        (ALL_MARKETS, log_index),
    ) or (0, 0, 0)
    if tuple(row[:2]) != (log_index, WHOLE_ENTRY):
        # With the same number of events as the last time, the recorder keeps its rhythm.
        save_books(transaction, log_index, WHOLE_ENTRY, row[2])


def _changes(parts: Iterable[bytes], last_index: int) -> dict[int, Levels]:
    """Return the last size of each level that has changed up to a log index, by market."""
    changes: defaultdict[int, Levels] = defaultdict(dict)
    head, depth = _HEAD.unpack_from, _DEPTH.unpack_from
    for frames in parts:
        offset, size = 0, len(frames)
        while offset < size:
            length, kind, log_index, market = head(frames, offset)
            if log_index > last_index:
                return changes
            if kind == DEPTH and market < FIRST_PARLAY:
                price, side, lots = depth(frames, offset)
                changes[market][side, price] = lots
            offset += length
    return changes


def _saved(
    transaction: Transaction, markets: Sequence[int], last: Sequence[int]
) -> Iterator[tuple[int, Levels]]:
    """Yield each market with its last saved depth up to a position."""
    for market, packed in transaction.rows_for_each(
        "v.column1, (SELECT levels FROM history_books WHERE market = v.column1 "
        "AND (log_index, ordinal) <= (v.column2, v.column3) "
        "ORDER BY log_index DESC, ordinal DESC LIMIT 1)",
        [(market, *last) for market in markets],
    ):
        yield market, unpack_levels(packed or b"")
