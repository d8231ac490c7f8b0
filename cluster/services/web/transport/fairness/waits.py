"""Records what a request waits for, so that a slow one can say where its time went."""

from collections.abc import Iterable, Iterator
from enum import StrEnum
from itertools import pairwise
from typing import Final

from quorumbook.cluster.services.web.transport.fairness.metering import current_step
from quorumbook.config.clocks import monotonic_ns

WAITS_MAX: Final = 256
"""Of one request. The time of further waits counts as `Stage.WEB`."""


class Stage(StrEnum):
    """Where a request spends time. If its waits overlap, the stage that is listed first counts."""

    TAKER_DELAY = "taker_delay"
    """The market delays the order on purpose."""
    OWN_SHARE = "own_share"
    """The client has used up its share of the processor."""
    FIRST_ATTEMPT = "first_attempt"
    """This is a retry, and the request that it repeats still runs."""
    DATABASE = "database"
    HOUSE = "house"
    """The house has not answered a parlay yet."""
    WAITING = "waiting"
    """Other requests go first."""
    NODES = "nodes"
    WEB = "web"
    """Everything else: the work of this process, for this request or for others."""


Wait = tuple[str, int, int]
"""A stage, and its start and end in ns of the monotonic clock."""


class WaitingFor:
    """A context manager that counts its block towards a stage of the running request."""

    __slots__ = ("_began_ns", "_stage")

    def __init__(self, stage: Stage) -> None:
        """Start to count."""
        self._stage = stage
        self._began_ns = monotonic_ns()

    def __enter__(self) -> None:
        """Do nothing more."""

    def __exit__(self, *_: object) -> None:
        """Record the wait, also if it has failed."""
        note_wait(self._stage, self._began_ns)


def note_wait(stage: Stage, began_ns: int, most_ns: int = 0) -> None:
    """Record a wait of the running request. It ends now, or after `most_ns` if that is earlier."""
    meter = current_step.meter
    if meter is not None and meter.waits is not None and len(meter.waits) < WAITS_MAX:
        ended_ns = min(monotonic_ns(), began_ns + most_ns) if most_ns else monotonic_ns()
        meter.waits.append((stage, began_ns, ended_ns))


def without_overlaps(waits: Iterable[Wait], began_ns: int, ended_ns: int) -> Iterator[Wait]:
    """Yield the stages of a request in their order. Together they cover its time exactly once."""
    changes = [(began_ns, Stage.WEB.value, 1), (ended_ns, Stage.WEB.value, -1)]
    for stage, *times in waits:
        start, end = (min(max(one, began_ns), ended_ns) for one in times)
        changes += (start, stage, 1), (end, stage, -1)
    open_waits = dict.fromkeys(map(str, Stage), 0)
    current, since_ns = "", began_ns
    for (at_ns, stage, change), (next_ns, _, _) in pairwise(sorted(changes)):
        open_waits[stage] += change
        if next_ns > at_ns:
            first = next(name for name, count in open_waits.items() if count > 0)
            if current and first != current:
                yield current, since_ns, at_ns
                since_ns = at_ns
            current = first
    if current:
        yield current, since_ns, ended_ns
