"""When a node runs Python's cyclic garbage collector, which stops the event loop meanwhile.

A scan of some hundred thousand orders takes longer than an election timeout. So a node that serves
collects only among young objects, and whatever lives longer must break its own cycles.
"""

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

COMMANDS_A_COLLECTION: Final = 1_000
"""Python's own trigger counts only growth. While new orders replace old ones, it would let the
whole book become young, and then scan it at once."""
COMMANDS_NEVER_SCANNED: Final = 64
"""A collection before an entry of this size costs less than scanning its orders afterwards."""
_YOUNG_OBJECTS: Final = 50_000
_YOUNG_COLLECTIONS: Final = 1
_NEVER_FULL: Final = 1_000_000_000


def collect_only_young_objects() -> None:
    """Turn the collector on, for the objects that are created from now on."""
    gc.freeze()
    gc.set_threshold(_YOUNG_OBJECTS, _YOUNG_COLLECTIONS, _NEVER_FULL)
    gc.enable()


@contextmanager
def keeping_new_objects() -> Iterator[None]:
    """Collect the young objects now, and never scan those that are alive after the block.

    That includes those of connections and of other threads.
    """
    gc.collect(1)
    yield
    gc.freeze()


@contextmanager
def replacing_state() -> Iterator[None]:
    """Free a state that the block replaces. Its orders and books refer to each other."""
    gc.disable()  # It would scan the new state while it grows.
    try:
        yield
        gc.unfreeze()
        gc.collect()
    finally:
        collect_only_young_objects()
