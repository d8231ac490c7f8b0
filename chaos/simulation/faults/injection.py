"""One injection of a fault: its cluster and its own random generator."""

from collections.abc import Callable
from random import Random
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.client_host import ClientHost
    from quorumbook.chaos.simulation.cluster import Cluster
    from quorumbook.chaos.simulation.host import Host
    from quorumbook.chaos.simulation.reader_host import ReaderHost


class Injection:
    """The context in which a fault chooses its targets.

    Each fault has a random generator of its own, so that leaving out another one changes none of
    its choices.
    """

    def __init__(
        self, cluster: Cluster, kind: str, seed: int, count: Callable[[str], None]
    ) -> None:
        """Affect `cluster`; call `count` with the kind once the fault has taken effect."""
        self.cluster = cluster
        self.kind = kind
        self.random = Random(seed)
        self._count = count
        self._counted = False

    def note_effect(self) -> None:
        """Record that it took effect: a node ended, a message was delayed, a sync took longer.

        Only that is counted, and once: a fault without a target, or of a machine that is down all
        the time, shows nothing.
        """
        if not self._counted:
            self._counted = True
            self._count(self.kind)

    def causing(self, kind: str) -> Injection:
        """Return the injection of another fault that this one causes."""
        return Injection(self.cluster, kind, self.random.getrandbits(32), self._count)

    def note(self, lane: str, text: str, until_ms: float = -1.0) -> None:
        """Put the fault on the timeline."""
        self.cluster.trace(7, len(text))
        self.cluster.note(lane, self.kind, text, until_ms)

    @property
    def hosts(self) -> list[Host]:
        """All machines that are in service."""
        return list(self.cluster.hosts.values())

    @property
    def alive(self) -> list[Host]:
        """Machines on which a node runs."""
        return [host for host in self.hosts if host.alive]

    @property
    def leaders(self) -> list[Host]:
        """Machines whose node believes that it leads."""
        return self.cluster.leading

    @property
    def disks_are_whole(self) -> bool:
        """Whether no machine has lost data, or is about to lose it."""
        return not any(host.excused or host.misses_promises for host in self.hosts)

    @property
    def clients(self) -> list[ClientHost | ReaderHost]:
        """All clients, those that only read among them."""
        return [*self.cluster.clients, *self.cluster.readers]

    @property
    def quorum(self) -> int:
        """How many nodes are a majority."""
        return len(self.hosts) // 2 + 1

    def any_alive(self) -> Host | None:
        """Choose a machine on which a node runs."""
        alive = self.alive
        return self.random.choice(alive) if alive else None

    def pair(self) -> tuple[Host, Host]:
        """Choose two machines."""
        one, other = self.random.sample(self.hosts, 2)
        return one, other

    def later(self, seconds: float, action: Callable[[], None]) -> float:
        """Run `action` after some time; return when, in ms since the start."""
        self.cluster.scheduler.after(round(seconds * 1e9), action)
        return self.cluster.now_ms + seconds * 1_000


class FaultKind(NamedTuple):
    """A fault and how often it is drawn among the others."""

    weight: int
    inject: Callable[[Injection], None]
