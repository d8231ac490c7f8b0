"""A protected exchange without a liar. Machines only fail, so it must settle every batch."""

from random import Random
from typing import Final

from quorumbook.chaos.simulation.cluster import REST_SECONDS
from quorumbook.chaos.simulation.setting import replica_key
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.node.confirmation.statement import Point, witnesses_of
from quorumbook.node.domain import commands, terms

FAULTS: Final = {
    "node-lost": "Destroy a node and its settler. Of three, operators then stop its replica key.",
}
"""What happens at the end of every second run, beside what is planned."""
_TRADING_SECONDS: Final = 0.3
_PATIENCE_SECONDS: Final = 5.0
_ACCEPTS_MAX: Final = 2
"""One for a snapshot, and one for the late entries after it."""
_SELF_SUFFICIENT: Final = 5
"""So many nodes settle without an operator when one is lost."""


class CrashingCluster(SignedCluster):
    """People act only after the loss of a disk or a machine, and only as the manual says."""

    def prepare(self) -> None:
        """Run until everybody trades, and let the chain begin to fail."""
        super().prepare()
        assert self.settlement is not None
        self.settlement.begin_faults()
        for host in self.hosts.values():
            host.was_far_off = True  # So none will be: it would need an administrator.

    def finish(self) -> None:
        """End all faults, perhaps lose a machine permanently, and require full settlement."""
        if any(host.has_lost_disk for host in self.hosts.values()):
            self.heal()
            self._accept_without_witnesses()
        if self.setting.genesis.cluster_id[8] % 2 == 0:
            self.heal()
            self.run_until(self._all_have_stated, REST_SECONDS)
            self._lose_machine(Random(self.random.random()).choice(list(self.hosts)))
        super().finish()

    def _accept_without_witnesses(self) -> None:
        """Run `node accept` if a lost disk has left too few nodes that know the history."""
        with_snapshot: set[str] = set()
        for _ in range(_ACCEPTS_MAX):
            self.run_until(self._all_have_stated, _PATIENCE_SECONDS)
            hosts = self.hosts.values()
            found = [(host, host.node.confirmations) for host in hosts if host.node is not None]
            waiting = [(host, one) for host, one in found if one.reading().waits_for]
            has_witnesses = len(hosts) - len(waiting) >= witnesses_of(len(hosts))
            is_needed = not has_witnesses and any(host.has_lost_disk for host, _one in waiting)
            if not is_needed:
                # A node that has accepted a point on an empty disk is no witness of older
                # statements. So another node may stay unable to confirm the snapshot it accepted.
                waiting = [
                    (host, one)
                    for host, one in waiting
                    if host.lane in with_snapshot and one.reading().waits_for == "other_history"
                ]
            if not waiting:
                return
            for host, one in waiting:
                wait = one.reading()
                if wait.waits_for == "snapshot":
                    with_snapshot.add(host.lane)
                self.note(host.lane, "accept", f"its administrator ends the wait: {wait.waits_for}")
                point = Point(wait.waiting_index, bytes.fromhex(wait.waiting_digest))
                self.histories.note_accepted(point.digest)
                one.accept(point)

    def _all_have_stated(self) -> bool:
        nodes = [host.node for host in self.hosts.values()]
        return self.agree() and not any(
            one and one.confirmations.reading().waits_for for one in nodes
        )

    def _lose_machine(self, number: int) -> None:
        assert self.settlement is not None
        self.note(self.hosts[number].lane, "node-lost", "is destroyed with its settler")
        self.settlement.faults["node-lost"] = 1
        self.destroy(self.hosts[number])
        self.settlement.lose_settler(number)
        self.run(_TRADING_SECONDS)
        key = self.replay.venue.key_by_public(bytes(replica_key(number).verify_key))
        if key is not None and self.setting.nodes < _SELF_SUFFICIENT:
            self.note("operator", "vote", f"stops the replica key of node {number}")
            stop = (commands.STOP, 0, terms.SCOPE_KEY, key.number, 1, 1)
            self.voters[0].start(self.vote(lambda frames: frames.stop(*stop)))
