"""The person on call for a simulated exchange, who does what the runbook says and nothing else.

The steps are those of "A batch is not confirmed" in `docs/on-call/settlement.md`, and the last one
of "Replace a machine" in `docs/operate/bare-nodes.md`. If an exchange does not settle with them,
the product or the runbook has a fault.
"""

import asyncio
from typing import Final

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.node.confirmation.statement import WITNESSES, Point
from quorumbook.node.telemetry.readings import ConfirmationReading

_LOOK_SECONDS: Final = 0.25
_PATIENCE_MS: Final = {"late_entry": 1_000, "other_history": 2_000, "snapshot": 4_000}
"""A person comes only when a wait lasts, so the nodes first get the time to end it themselves."""
_NEXT_OFFER_SECONDS: Final = 16.0
"""The longest time until a leader offers a refused snapshot again."""
_MOST_OFFERS: Final = 2
"""The leader may have a newer snapshot by then, which must be accepted too."""


class Administrator:
    """Runs `node accept` where a row of the runbook's table applies."""

    def __init__(self, cluster: SignedCluster) -> None:
        """Do nothing before `watch`."""
        self.accepted = 0
        """How often `node accept` was run."""
        self._cluster = cluster
        self._since_ms: dict[tuple[Host, str], float] = {}
        """Since when each node has been waiting, for each reason."""
        self._snapshots: set[tuple[Host, str]] = set()
        """The hashes of the snapshots that have been accepted on each machine."""
        self._with_late_entry: set[Host] = set()
        """The machines on which a late entry has been accepted."""

    async def watch(self) -> None:
        """Look at all nodes regularly, from the end of the faults on."""
        while True:
            waits = self._lasting_waits()
            for host, wait in sorted(waits.items(), key=lambda one: -one[1].waiting_index):
                if self._should_accept(host, wait):
                    self._accept(host, wait)
            self._stop_removed_nodes()
            await asyncio.sleep(_LOOK_SECONDS)

    def _stop_removed_nodes(self) -> None:
        """Stop a removed node that cannot learn of it, because two voters it knows must tell it."""
        current = self._cluster.lists.current
        for host in list(self._cluster.hosts.values()):
            if host.node is None or not current.has_removed(host.number):
                continue
            replica = host.node.replica
            known = {*replica.membership.voters, *replica.newest_membership.voters}
            if known and len(known.intersection(current.numbers)) < WITNESSES:
                self._cluster.note(host.lane, "members", "is stopped by its administrator")
                self._cluster.destroy(host)

    def _lasting_waits(self) -> dict[Host, ConfirmationReading]:
        now_ms = self._cluster.now_ms
        waits = {host: one for host, one in self._readings().items() if one.waits_for}
        reasons = [(host, one.waits_for) for host, one in waits.items()]
        self._since_ms = {reason: self._since_ms.get(reason, now_ms) for reason in reasons}
        return {
            host: one
            for host, one in waits.items()
            if now_ms - self._since_ms[host, one.waits_for] >= _PATIENCE_MS[one.waits_for]
        }

    def _readings(self) -> dict[Host, ConfirmationReading]:
        hosts = self._cluster.hosts.values()
        return {host: host.node.confirmations.reading() for host in hosts if host.node is not None}

    def _should_accept(self, host: Host, wait: ConfirmationReading) -> bool:
        if wait.waits_for == "snapshot":
            is_new = (host, wait.waiting_digest) not in self._snapshots
            return is_new and self._count_intact_others(host) < WITNESSES
        no_witnesses = {one for one in self._cluster.hosts.values() if _began_empty(one)}
        no_witnesses |= {one for one in self._cluster.retired if one.settler_number}
        if wait.waits_for == "other_history":
            return bool(no_witnesses - {host})
        others = [one for one in self._readings().values() if one.has_key]
        late = [one.waiting_index for one in others if one.waits_for == "late_entry"]
        majority = wait.replicas // 2 + 1
        stalled = {one for one, _ in self._snapshots} - no_witnesses
        down = max(self._cluster.most_down_at_once, len(stalled)) + len(no_witnesses)
        return (
            wait.has_key
            and wait.waiting_index >= max(late, default=0)
            and down >= majority
            and len(self._with_late_entry - {host}) < majority
        )

    def _count_intact_others(self, host: Host) -> int:
        return sum(
            one.has_key and not one.waits_for
            for other, one in self._readings().items()
            if other is not host
        )

    def _accept(self, host: Host, wait: ConfirmationReading) -> None:
        assert host.node is not None
        self._cluster.note(
            host.lane, "accept", f"its administrator ends the wait: {wait.waits_for}"
        )
        if wait.waits_for == "snapshot":
            self._snapshots.add((host, wait.waiting_digest))
            offers = min(len(self._snapshots), _MOST_OFFERS)
            self._cluster.announced_wait_seconds = offers * _NEXT_OFFER_SECONDS
        elif wait.waits_for == "late_entry":
            self._with_late_entry.add(host)
        del self._since_ms[host, wait.waits_for]
        self.accepted += 1
        point = Point(wait.waiting_index, bytes.fromhex(wait.waiting_digest))
        self._cluster.histories.note_accepted(point.digest)
        host.node.confirmations.accept(point)


def _began_empty(host: Host) -> bool:
    """Return whether a node has lost its disk or is new. It is no witness of what came before."""
    return host.has_lost_disk or host.config.joins
