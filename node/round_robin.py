"""A queue that serves its owners in round robin, for the node's gateway and the web process."""

from collections import OrderedDict, deque
from collections.abc import Hashable, Iterator


class RoundRobin[Owner: Hashable, Item]:
    """Keeps one first-in, first-out queue for each owner, and takes from them in turn.

    If Eve adds a thousand items and Alice then adds one, Alice's item is the second to be taken.
    An owner is any hashable value, such as an account number or an address. An owner without items
    uses no memory. The queue sets no limit itself: callers compare `count` with their own.
    """

    def __init__(self) -> None:
        """Start empty."""
        self._queues: OrderedDict[Owner, deque[Item]] = OrderedDict()
        self._suspended: dict[Owner, deque[Item]] = {}
        self._size = 0

    def __len__(self) -> int:
        """Return the number of items of all owners."""
        return self._size

    def __iter__(self) -> Iterator[Item]:
        """Yield all items, owner by owner, without removing them."""
        for queue in (*self._queues.values(), *self._suspended.values()):
            yield from queue

    @property
    def owners(self) -> int:
        """The number of owners that have items and are not suspended."""
        return len(self._queues)

    def count(self, owner: Owner) -> int:
        """Return the number of items of one owner."""
        return len(self._queue_of(owner) or ())

    def _queue_of(self, owner: Owner) -> deque[Item] | None:
        return self._queues.get(owner) or self._suspended.get(owner)

    def add(self, owner: Owner, item: Item, *, first: bool = False) -> None:
        """Add an item at the end of its owner's queue, or with `first` at the front.

        A new owner gets the last turn of this round.
        """
        queue = self._queue_of(owner)
        if queue is None:
            queue = self._queues[owner] = deque()
        queue.insert(0 if first else len(queue), item)
        self._size += 1

    def peek(self) -> tuple[Owner, Item]:
        """Return what `pop` would return, without removing it."""
        for owner, queue in self._queues.items():
            return owner, queue[0]
        raise IndexError("the queue is empty")

    def pop(self) -> tuple[Owner, Item]:
        """Remove and return the oldest item of the owner whose turn it is, with that owner.

        Raises IndexError if `owners` is 0.
        """
        owner, item = self.peek()
        queue = self._queues[owner]
        queue.popleft()
        self._size -= 1
        if queue:
            self._queues.move_to_end(owner)
        else:
            del self._queues[owner]
        return owner, item

    def discard(self, owner: Owner, item: Item) -> None:
        """Remove an item if it is waiting. The time is linear in its owner's number of items."""
        queue = self._queue_of(owner)
        if queue is None or item not in queue:
            return
        queue.remove(item)
        self._size -= 1
        if not queue:
            self._queues.pop(owner, None)
            self._suspended.pop(owner, None)

    def suspend(self, owner: Owner) -> None:
        """Give an owner that has items no turns until `resume`. It can still add items."""
        self._suspended[owner] = self._queues.pop(owner)

    def resume(self, owner: Owner) -> None:
        """Give an owner turns again, if it is suspended."""
        if owner in self._suspended:
            self._queues[owner] = self._suspended.pop(owner)

    def is_suspended(self, owner: Owner) -> bool:
        """Return whether an owner gets no turns."""
        return owner in self._suspended

    def clear(self) -> None:
        """Remove all items."""
        self._queues.clear()
        self._suspended.clear()
        self._size = 0
