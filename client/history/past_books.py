"""A market's order book at past times, with a bounded amount of work.

The recorder saves all changed books every 200,000 public events. So one moment costs at most that
many events, and a row of moments either reads on or begins again at a saved book.
"""

from collections.abc import Collection, Iterator, Sequence
from struct import Struct
from typing import Final

from quorumbook.client.history.books import ALL_MARKETS, Levels, saved_levels
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.event_log import WHOLE_ENTRY, frames_after
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.moved_months import newest_row
from quorumbook.node.domain.events import DEPTH
from quorumbook.node.protocol.event_routes import select_events
from quorumbook.node.protocol.messages import MARKET_DATA

WORK_MAX: Final = 32 << 20
"""In bytes of events, of which each has about 60."""
_WORK_BETWEEN_LOOKS: Final = 2 << 20
"""After so much, it is worth two queries to look for a later saved book."""
_WORK_OF_A_ROW: Final = 1 << 10
"""Reading a row of the log takes as long as this many bytes of events."""
_OWN_FACTOR: Final = 4
"""The market's own events take so much longer than those that are only skipped."""
_HEAD: Final = Struct("<ihxxq16xq")
_HEAD_WITH_MARKET: Final = Struct("<ihxxq4xi8xq")
_DEPTH: Final = Struct("<40xiiq")


class _Replay:
    """Applies the events of one market from a saved book on."""

    def __init__(self, transaction: Transaction, market: int, position: tuple[int, int]) -> None:
        self.levels = saved_levels(transaction, market, *position)
        self.log_index = position[0]
        """About where it has got to."""
        self._market = market
        self._parts = frames_after(transaction, MARKET_DATA, *position)
        self._own, self._offset, self._part_ns = b"", 0, 0

    def step(self, before_ns: int) -> int:
        """Go towards a time. Return the work that this has taken; 0 once it is there."""
        while self._offset < len(self._own):
            length, kind, _, stamp_ns = _HEAD.unpack_from(self._own, self._offset)
            if stamp_ns >= before_ns:
                return 0
            if kind == DEPTH:
                price, side, lots = _DEPTH.unpack_from(self._own, self._offset)
                self.levels[side, price] = lots
                if not lots:
                    del self.levels[side, price]
            self._offset += length
        if self._part_ns >= before_ns or (frames := next(self._parts, None)) is None:
            return 0
        _, _, self.log_index, self._part_ns = _HEAD.unpack_from(frames)
        self._own, self._offset = select_events(frames, MARKET_DATA, self._market, 0), 0
        return _WORK_OF_A_ROW + len(frames) + _OWN_FACTOR * len(self._own)


def books_before(
    transaction: Transaction, market: int, times_ns: Sequence[int], work_max: int = WORK_MAX
) -> Iterator[Levels]:
    """Yield the book just before each of some ascending times. The next one changes it in place.

    It ends early once it has done `work_max`, but never before the first book.
    """
    replay, work, looked_at = None, 0, 0
    for place, before_ns in enumerate(times_ns):
        while True:
            if replay is None or work - looked_at > _WORK_BETWEEN_LOOKS:
                position, looked_at = _last_saved(transaction, before_ns), work
                if replay is None or position[0] > replay.log_index:
                    replay = _Replay(transaction, market, position)
            if not (done := replay.step(before_ns)):
                break
            work += done
            if place and work > work_max:
                return
        yield replay.levels


def books_at(
    transaction: Transaction, markets: Collection[int], moment: tuple[int, int]
) -> dict[int, Levels]:
    """Return several books at a time and a log index, with one pass over the events."""
    if not markets:
        return {}
    at_ns, last_index = moment
    if last_index < FOREVER_NS or at_ns == FOREVER_NS:
        position = _saved_up_to(transaction, last_index)
    else:
        position = _last_saved(transaction, at_ns + 1)
    books = {market: saved_levels(transaction, market, *position) for market in markets}
    for frames in frames_after(transaction, MARKET_DATA, *position):
        offset = 0
        while offset < len(frames):
            length, kind, log_index, market, stamp_ns = _HEAD_WITH_MARKET.unpack_from(
                frames, offset
            )
            if log_index > last_index or stamp_ns > at_ns:
                return books
            if kind == DEPTH and market in books:
                price, side, lots = _DEPTH.unpack_from(frames, offset)
                books[market][side, price] = lots
                if not lots:
                    del books[market][side, price]
            offset += length
    return books


def first_kept_ns(transaction: Transaction) -> int:
    """Return the time before which events were removed, so that books are unknown; else 0."""
    removed = transaction.row("SELECT before_ns FROM history_removed")
    return int(removed[0]) if removed else 0


def created_ns(transaction: Transaction, market: int) -> int | None:
    """Return when a market was created; None if that is not recorded."""
    row = transaction.row("SELECT stamp_ns FROM history_markets WHERE market = ?", (market,))
    return int(row[0]) if row else None


def _last_saved(transaction: Transaction, before_ns: int) -> tuple[int, int]:
    """Return the position of saved books that are older than a time."""
    row = newest_row(
        transaction,
        "SELECT log_index FROM history_log WHERE feed = ? AND stamp_ns < ? AND stamp_ns >= ? "
        "ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC LIMIT 1",
        (MARKET_DATA, before_ns),
    )
    return _saved_up_to(transaction, row[0] if row else 0)


def _saved_up_to(transaction: Transaction, log_index: int) -> tuple[int, int]:
    """Return the position of the last saved books up to a log index."""
    # The books at the first kept event were saved when the earlier events were removed.
    removed = transaction.row("SELECT log_index FROM history_removed")
    saved = transaction.row(
        "SELECT log_index, ordinal FROM history_books WHERE market = ? AND log_index <= ? "
        "ORDER BY log_index DESC, ordinal DESC LIMIT 1",
        (ALL_MARKETS, max(log_index, removed[0] if removed else 0)),
    )
    return (saved[0], saved[1]) if saved else (0, WHOLE_ENTRY)
