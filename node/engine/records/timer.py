"""Timers: actions that run at a log timestamp, kept in an indexed binary heap.

Each entry knows its place in the heap, so it can be removed in O(log n) and nothing stale stays
behind. Entries are ordered by (due_ns, id). This order is total, so entries run in the same order
however the heap grew.
"""

from typing import Final

from librt.strings import BytesWriter, write_i64_le
from mypy_extensions import i32, i64

from quorumbook.node.domain import records
from quorumbook.node.engine.records.fields import number_in, scope_of, subject_of
from quorumbook.node.engine.records.pages import Page, Pages, PageTable, Record

NOWHERE: Final = -1


class HeapEntry(Record):
    """A record with a due time; `due_ns` is 0 while it has none."""

    def __init__(self, number: i64) -> None:
        """Create an entry without a due time. Of two at the same time, the lower id comes first."""
        self.id: i64 = number
        self.due_ns: i64 = 0
        self.heap_index: i32 = NOWHERE

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        raise NotImplementedError


class TimerHeap:
    """Entries sorted by due time."""

    def __init__(self) -> None:
        """Start empty."""
        self.heap: list[HeapEntry] = []

    def first(self) -> HeapEntry | None:
        """Return the entry that is due first, or None."""
        if len(self.heap) == 0:
            return None
        return self.heap[0]

    def add(self, entry: HeapEntry) -> None:
        """Add an entry whose `due_ns` is set."""
        entry.heap_index = len(self.heap)
        self.heap.append(entry)
        self._rise(entry)

    def remove(self, entry: HeapEntry) -> None:
        """Remove an entry, wherever it is. An entry that is not in the heap is ignored."""
        place = i64(entry.heap_index)
        if place == NOWHERE:
            return
        entry.heap_index = NOWHERE
        last = self.heap.pop()
        if last is entry:
            return
        last.heap_index = i32(place)
        self.heap[place] = last
        self._rise(last)
        self._sink(last)

    def _rise(self, entry: HeapEntry) -> None:
        heap = self.heap
        place = i64(entry.heap_index)
        while place > 0:
            above = (place - 1) >> 1
            other = heap[above]
            if not comes_before(entry, other):
                break
            heap[place] = other
            other.heap_index = i32(place)
            place = above
        heap[place] = entry
        entry.heap_index = i32(place)

    def _sink(self, entry: HeapEntry) -> None:
        heap = self.heap
        size: i64 = len(heap)
        place = i64(entry.heap_index)
        while True:
            below = 2 * place + 1
            if below >= size:
                break
            other = heap[below]
            if below + 1 < size and comes_before(heap[below + 1], other):
                below += 1
                other = heap[below]
            if not comes_before(other, entry):
                break
            heap[place] = other
            other.heap_index = i32(place)
            place = below
        heap[place] = entry
        entry.heap_index = i32(place)


def comes_before(timer: HeapEntry, other: HeapEntry) -> bool:
    """Return whether `one` is due first."""
    if timer.due_ns != other.due_ns:
        return timer.due_ns < other.due_ns
    return timer.id < other.id


CIRCUIT_BREAKER_END: Final = 5
"""A market reopens after its circuit breaker's halt."""
AUCTION_START: Final = 6
"""The call phase of a market begins."""
FAILOVER_PAUSE_END: Final = 7
"""The venue trades again after a change of leader."""
OPENING: Final = 10
"""A market opens."""
CLOSING: Final = 11
"""A market closes."""
FINALITY: Final = 12
"""The challenge window of a market's proposal ends."""
GAME: Final = 13
"""The game that a market is about starts."""
ARCHIVING: Final = 14
"""The markets of a pool that is paid out are archived. The subject is the first of them."""
ARCHIVE_SEARCH: Final = 15
"""The search for markets that were paid out under older rules continues with this market."""
PARLAY_OFFER_END: Final = 16
"""The house has not answered a parlay's bid or sale in time."""
WINDOW_SEARCH: Final = 17
"""The search for challenge windows that an outage has extended continues after this market."""
DEAD_MANS_SWITCH: Final = 20
"""The dead man's switch of an account fires, because its client has not renewed it."""
KEY_EXPIRY: Final = 21
"""A key that a wallet has registered ends."""
HEARTBEAT_CHECK: Final = 22
"""The earliest heartbeat of an account is missed, unless it was repeated since."""
BATCH_SEAL: Final = 30
"""The next batch is sealed."""


class Timer(HeapEntry):
    """A due time for one subject.

    Its id is `kind << 32 | subject`, so each subject has one of each kind.
    """

    def __init__(self, number: i64, due_ns: i64) -> None:
        """Create a timer that is on no page yet."""
        super().__init__(number)
        self.due_ns = due_ns
        self.page: Page | None = None

    @property
    def kind(self) -> i64:
        """Return the kind of action."""
        return scope_of(self.id)

    @property
    def subject(self) -> i64:
        """Return the number of the market, account or other subject."""
        return subject_of(self.id)

    def encode(self, out: BytesWriter) -> None:
        """Append the record's bytes."""
        write_i64_le(out, self.id)
        write_i64_le(out, self.due_ns)


class Timers:
    """All timers: by id, in pages, and by when they are due."""

    def __init__(self, pages: Pages) -> None:
        """Start with none."""
        self.table: PageTable = PageTable(pages, records.TIMER)
        self.deadlines: TimerHeap = TimerHeap()

    def set(self, kind: i64, subject: i64, due_ns: i64) -> None:
        """Schedule `kind` for `subject` at `due_ns`, replacing an earlier time; 0 removes it."""
        timer = self.get(kind, subject)
        if timer is not None:
            self.drop(timer)
        if due_ns != 0:
            self.add(Timer(number_in(kind, subject), due_ns))

    def add(self, timer: Timer) -> None:
        """Index a timer."""
        timer.page = self.table.put(timer.id, timer)
        self.deadlines.add(timer)

    def drop(self, timer: Timer) -> None:
        """Delete a timer."""
        self.table.drop(timer.id)
        self.deadlines.remove(timer)

    def get(self, kind: i64, subject: i64) -> Timer | None:
        """Return when `kind` is due for `subject`, None for never."""
        timer = self.table.get(number_in(kind, subject))
        return timer if isinstance(timer, Timer) else None

    def first(self) -> Timer | None:
        """Return the timer that is due first, or None when there is none."""
        first = self.deadlines.first()
        return first if isinstance(first, Timer) else None
