"""Clients' latencies during a single fault, and just before it."""

import asyncio
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from time import monotonic_ns
from typing import Final

from quorumbook.chaos.machine import stolen_ms, waited_ms
from quorumbook.chaos.real.clients.recording import latencies_ms, recordings
from quorumbook.chaos.real.cluster_nodes import ClusterNodes
from quorumbook.chaos.report.distribution import percentile

QUIET_SECONDS: Final = 1.0
_RESUME_SECONDS: Final = 0.05
"""Time after which a resumed node has had the chance to send a heartbeat."""
_ELECTION_SECONDS: Final = 0.5
"""Longer than the longest election timeout, so an election caused by a pause is visible by then."""


@dataclass(slots=True)
class Phase:
    """The period from `begin` to `end` in which one fault was active alone."""

    kind: str
    leader: int
    """The leader before the fault."""
    term: int
    quiet_ns: int
    """Since when no other fault was active."""
    what: str = ""
    from_ns: int = 0
    until_ns: int = 0
    machine_ms: float = 0.0
    """What the machine can have added to a pause.

    The longest that a node waited for a core just afterwards, and what the host took away.
    """
    elected: bool = False
    quiet_p99_ms: float = 0.0
    p99_ms: float = 0.0
    _stolen: float = 0.0
    _waited: dict[int, float] = field(default_factory=dict)

    @classmethod
    async def quiet(cls, kind: str, leader: int, cluster: ClusterNodes) -> Phase:
        """Let the clients trade without faults for a while, for comparison."""
        phase = cls(kind, leader, await _term(cluster), monotonic_ns())
        await asyncio.sleep(QUIET_SECONDS)
        return phase

    def begin(self, what: str) -> None:
        """Note that the fault works now."""
        self.what = what
        self._stolen = stolen_ms()
        self.from_ns = monotonic_ns()

    def end(self, processes: Iterable[int]) -> None:
        """Note that it is healed next."""
        self._waited = {process: waited_ms(process) for process in processes}
        self.until_ns = monotonic_ns()

    async def settle(self, cluster: ClusterNodes) -> None:
        """Check whether it has caused an election, and what the machine did meanwhile."""
        await asyncio.sleep(_RESUME_SECONDS)
        delays = [waited_ms(process) - before for process, before in self._waited.items()]
        self.machine_ms = max(delays, default=0.0) + stolen_ms() - self._stolen
        await asyncio.sleep(_ELECTION_SECONDS)
        self.elected = await _term(cluster) > self.term

    @property
    def ms(self) -> float:
        """Return how long it really worked."""
        return (self.until_ns - self.from_ns) / 1e6

    @property
    def hit_leader(self) -> bool:
        """Whether it was the leader that was broken."""
        return self.what.split(":")[0] == f"node {self.leader}"


async def _term(cluster: ClusterNodes) -> int:
    return max((status.term for status in (await cluster.statuses()).values()), default=0)


def measure_latencies(phases: Sequence[Phase], recorded: Path) -> None:
    """Add the clients' latencies, from their recordings."""
    spans = [(phase.quiet_ns, phase.from_ns) for phase in phases]
    spans += [(phase.from_ns, phase.until_ns) for phase in phases]
    found: list[list[float]] = [[] for _ in spans]
    for recording in recordings(recorded):
        for place, waited in enumerate(latencies_ms(recording, spans)):
            found[place] += waited
    p99 = [percentile(waited, 99) if waited else 0.0 for waited in found]
    for phase, quiet, broken in zip(phases, p99, p99[len(phases) :], strict=False):
        phase.quiet_p99_ms, phase.p99_ms = quiet, broken
