"""What a node reads from outside itself: clocks and chance, and nothing of it by any other way.

With the loop (sockets, timers, threads), `quorumbook.node.consensus.journal.file_system` and
`node.storage.state_store` (disk) this is all that tells one run of a node from another: a simulator
that provides them repeats a run from its seed. tests/architecture finds who reads a clock or chance
past it.
"""

import os
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from random import Random, SystemRandom


@dataclass(frozen=True, slots=True)
class Environment:
    """The operating system's clocks and chance, or others in their place."""

    monotonic_ns: Callable[[], int] = time.monotonic_ns
    wall_ns: Callable[[], int] = time.time_ns
    """The wall clock in ns since 1970; it may jump."""
    random_bytes: Callable[[int], bytes] = os.urandom
    random: Random = field(default_factory=SystemRandom)
    processor_ns: Callable[[], int] | None = None
    """The processor time of the calling thread. Without it, all time counts as work."""
    queued_ns: Callable[[], int] = int
    """For how long the calling thread has waited for a processor; 0 if that is unknown."""

    def monotonic(self) -> float:
        """Return the monotonic clock in seconds."""
        return self.monotonic_ns() / 1e9


def _queued_ns() -> int:
    try:
        return int(Path("/proc/thread-self/schedstat").read_bytes().split()[1])
    except OSError, LookupError, ValueError:
        return 0


def real_environment() -> Environment:
    """Return that of a node's own process."""
    return Environment(processor_ns=time.thread_time_ns, queued_ns=_queued_ns)
