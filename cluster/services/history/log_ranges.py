"""Reads the rows of a range of log entries, with work that does not grow with the history.

The tables are sorted by account or market. The recorded events say which of these have new rows.
"""

from collections.abc import Iterable, Iterator
from typing import Any, Final, NamedTuple

from quorumbook.client.event_types.event_header import Header, parse_header
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.records import EntryType, FillRecord, StatementEntry, TradeRecord
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.protocol.fields import field_i32
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA

_KEYS_AT_ONCE: Final = 500


class RowKind(NamedTuple):
    """Rows that never change. A record's first field is the stream of its event."""

    record: type[Any]
    feed: int
    table: str
    condition: str


ROW_KINDS: Final = {
    "fills": RowKind(FillRecord, EXECUTIONS, "history_entries", f"kind = {EntryType.FILL:d}"),
    "statement": RowKind(
        StatementEntry, EXECUTIONS, "history_entries", f"kind <> {EntryType.BROUGHT_FORWARD:d}"
    ),
    "trades": RowKind(TradeRecord, MARKET_DATA, "history_trades", "1 = 1"),
}


class LogRange(NamedTuple):
    """Whole log entries, by their first and last event in one feed."""

    first: Header
    last: Header
    streams: set[int]
    is_full: bool


def headers_after(transaction: Transaction, feed: int, log_index: int) -> Iterator[Header]:
    """Yield the header of each event after a log entry."""
    for frames in frames_after(transaction, feed, log_index):
        offset = 0
        while offset < len(frames):
            yield parse_header(frames, offset)
            offset += field_i32(frames, offset)


def next_range(
    transaction: Transaction, feed: int, after: int, until: int, events: int
) -> LogRange | None:
    """Return the entries after one log index up to another, or the first with so many events."""
    first = last = None
    streams, is_full = set(), False
    for count, header in enumerate(headers_after(transaction, feed, after)):
        is_full = last is not None and count >= events and header.log_index != last.log_index
        if is_full or header.log_index > until:
            break
        first, last = first or header, header
        streams.add(header.stream)
    return LogRange(first, last, streams, is_full) if first and last else None


def rows_in(transaction: Transaction, kind: RowKind, entries: LogRange) -> list[Any]:
    """Return the records of some entries, in the order of the log."""
    fields, first, last = kind.record._fields, entries.first, entries.last
    statement = (
        f"SELECT {', '.join(fields)} FROM {kind.table} WHERE {kind.condition} "  # noqa: S608 - names of this program
        f"AND stamp_ns BETWEEN ? AND ? AND log_index BETWEEN ? AND ? AND {fields[0]}"
    )
    limits = first.stamp_ns, last.stamp_ns, first.log_index, last.log_index
    rows = _for_keys(transaction, statement, entries.streams, *limits)
    return sorted(map(kind.record._make, rows), key=lambda row: row[1:])


def names_of(transaction: Transaction, kind: RowKind, rows: list[Any]) -> dict[str, list[Any]]:
    """Return columns with the name of each row's market and event, and its owner's address."""
    statement = (
        "SELECT m.market, m.name, e.name FROM history_markets m "
        "LEFT JOIN history_events e ON e.event = m.event WHERE m.market"
    )
    markets = {
        one[0]: one for one in _for_keys(transaction, statement, {row.market for row in rows})
    }
    markets |= {row.market: (0, "parlay", None) for row in rows if row.market >= FIRST_PARLAY}
    found = {
        column: [markets[row.market][place] if row.market in markets else None for row in rows]
        for place, column in enumerate(("market_name", "event_name"), 1)
    }
    if kind.feed == EXECUTIONS:
        statement = (
            "SELECT a.account, COALESCE(o.address, a.address) FROM history_accounts a "
            "LEFT JOIN history_accounts o ON o.account = a.owner WHERE a.account"
        )
        accounts = _for_keys(transaction, statement, {row.account for row in rows})
        owners = {account: "0x" + bytes(address).hex() for account, address in accounts}
        found["owner"] = [owners.get(row.account) for row in rows]
    return found


def _for_keys(
    transaction: Transaction, statement: str, keys: Iterable[int], *values: int
) -> Iterator[Any]:
    """Yield the rows of a statement that ends with the name of the keys' column."""
    ordered = sorted(keys)
    for start in range(0, len(ordered), _KEYS_AT_ONCE):
        some = ordered[start : start + _KEYS_AT_ONCE]
        yield from transaction.rows(
            f"{statement} IN ({', '.join('?' * len(some))})", (*values, *some)
        )
