"""Two resolvers attest the same outcome, one before a snapshot and one after it."""

from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.scripts.operator_script import OperatorScript
from quorumbook.chaos.simulation.scripts.script import STEP
from quorumbook.chaos.workloads.lifecycle import RESOLVERS, write_attestation
from quorumbook.node.domain import commands, terms

_MARKET = 2


def _has_snapshot(host: Host, index: int) -> bool:
    latest = host.store.latest()
    return latest is not None and latest.index >= index


class AttestedApart(OperatorScript):
    """A node that starts from the snapshot must count the first attestation, as the others do."""

    def play(self) -> None:
        """Restart a node between the two attestations."""
        self.open_venue()
        self.say("a market closes, and a resolver says what it comes to")
        self.tell(
            *(
                lambda frames, key=key: frames.key_grant(terms.RESOLVER, 0, bytes(key.verify_key))
                for key in RESOLVERS
            ),
            lambda frames: frames.lifecycle(commands.MARKET_CLOSE, _MARKET, 0),
        )
        self._attest(0)
        self.say("node 3 starts again from a snapshot")
        self.tell(lambda frames: frames.checkpoint())
        index, host = self.cluster.newest_seen, self.hosts[3]
        self.wait_until(lambda: _has_snapshot(host, index), STEP)
        host.kill()
        host.start()
        self.wait_connected(1, 2, 3)
        self.say("the other resolver says the same")
        self._attest(1)

    def _attest(self, resolver: int) -> None:
        cluster_id = self.cluster.setting.genesis.cluster_id
        self.tell(
            lambda frames: write_attestation(frames, cluster_id, RESOLVERS[resolver], _MARKET, 0, 0)
        )
