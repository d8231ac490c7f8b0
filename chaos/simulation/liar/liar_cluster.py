"""A protected exchange with one node that a thief controls."""

from collections import deque
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from random import Random
from typing import Final

from quorumbook.chaos.simulation.cluster import Checker, Cluster
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.host import Host, restart_host
from quorumbook.chaos.simulation.liar.liar import GaveUpError, Liar
from quorumbook.chaos.simulation.setting import DRAWN, Versions
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster, wait_until
from quorumbook.chaos.simulation.world import CONTRADICTIONS
from quorumbook.node.consensus.errors import RemovedError
from quorumbook.node.consensus.peers.peer_messages import Message

Tell = Callable[[Liar, Injection], Awaitable[None]]
_RESTART_NS: Final = 20_000_000
_MOST_SECONDS: Final = 4.0
_AFTERMATH_SECONDS: Final = 0.45
_HURRY_EVERY_NS: Final = 200_000_000
_LATE_LIMITS: Final = (0, 0, 400_000, 1_000_000)
"""A late commit is worth about as much as a node's part of these."""
_HURRY_NS: Final = 1_000_000_000


class LiarCluster(SignedCluster):
    """The liar may stop trading and settlement, split the log, and make other nodes stop.

    So none of that is a violation here. Nodes that stop are started again, as systemd does.
    """

    def __init__(
        self,
        seed: int,
        nodes: int,
        invariants: tuple[Callable[[Cluster], Checker], ...],
        *,
        record: bool,
        has_switch: bool,
        versions: Versions = DRAWN,
    ) -> None:
        """Start the nodes. The liar tells the truth until it is given a lie."""
        self.liar_number = Random(~seed).randint(1, nodes)
        self._lies: deque[tuple[Tell, Injection]] = deque()
        super().__init__(
            seed, nodes, invariants, record=record, has_switch=has_switch, versions=versions
        )

    def _start_nodes(self) -> None:
        assert self.settlement is not None
        # Only lies bring snapshots: a node that waits for one would keep batches from being signed.
        self.setting.timing = replace(self.setting.timing, margin_bytes=1 << 20)
        if self._has_switch:
            self.setting.late_limit = _LATE_LIMITS[self.setting.genesis.cluster_id[9] % 4]
        key = self.settlement.keys[self.liar_number - 1]
        self.liar = Liar(self, self.hosts[self.liar_number], key)
        super()._start_nodes()
        self.sent.stolen_key = bytes(key.verify_key)

    def prepare(self) -> None:
        """Run until everybody trades, and let the thief begin."""
        super().prepare()
        self.note(self.liar.host.lane, "liar", "belongs to a thief from now on")
        self.liar.has_begun = True
        thief = self.begin_process("10.0.3.1", "the thief")
        self.keep_running(thief, self._tell_lies(), "the thief")
        self._hurry()

    def _hurry(self) -> None:
        """Let all wall clocks run fast, so that a short run has several batches."""
        self.setting.epoch_ns += _HURRY_NS
        self.scheduler.after(_HURRY_EVERY_NS, self._hurry)

    def add_lie(self, tell: Tell, injection: Injection) -> None:
        """Have a lie told after those that wait."""
        self._lies.append((tell, injection))

    async def _tell_lies(self) -> None:
        while True:
            await wait_until(lambda: bool(self._lies))
            tell, injection = self._lies[0]
            injection.note(self.liar.host.lane, "begins this lie")
            with suppress(GaveUpError):
                await tell(self.liar, injection)
            self.liar.resume()
            self._lies.popleft()

    def finish(self) -> None:
        """Let the liar end its lies, and give the settlers time to sign what came of them."""
        self.network.heal()
        for host in self.hosts.values():
            host.heal()
        self.run_until(lambda: not self._lies, _MOST_SECONDS)
        self.run(_AFTERMATH_SECONDS)

    # Events of the hosts.

    def started(self, host: Host) -> None:
        """Observe a new node; the thief takes over its own."""
        super().started(host)
        node = host.node
        assert node is not None
        if host is self.liar.host:
            self.liar.attach(node)
            return
        guard, receive = node.replica.guard, node.replica.guard.receive

        def received(peer: int, message: Message) -> None:
            if peer == self.liar_number:
                self.liar.message_arrived(host.number, message)
            receive(peer, message)

        guard.receive = received  # type: ignore[method-assign]

    def applied(self, host: Host, applied: Applied) -> None:
        """Process an entry. Once the liar has begun, there is no common log to compare it with."""
        if not self.liar.has_begun:
            super().applied(host, applied)
            return
        self.log.add(applied)
        self.trace(6, host.number, applied.index, int.from_bytes(applied.digest[:7], "little"))
        if host is not self.liar.host:
            self.liar.entry_applied(applied.entry)

    def stopped_itself(self, host: Host, event: str, error: BaseException | None) -> None:
        """Start a node again that has ended its process, unless it believes that it is removed.

        An honest node may stop for a contradiction. Its engine must survive any entry.
        """
        is_expected = error is None or isinstance(error, (*CONTRADICTIONS, RemovedError))
        is_excused = host is self.liar.host or (is_expected and event != "apply_failed")
        if not (self.liar.has_begun and is_excused):
            super().stopped_itself(host, event, error)
            return
        self.note(host.lane, "stop", f"stops itself: {event}: {error!r}")
        if not isinstance(error, RemovedError):
            self.scheduler.after(_RESTART_NS, partial(restart_host, host))

    def refused_to_start(self, host: Host, error: Exception) -> None:
        """Leave a node down that refuses to start."""
        self.note(host.lane, "refuse", f"refuses to start: {error}")
