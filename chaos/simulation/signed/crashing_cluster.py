"""A protected exchange without a liar. Machines only fail, so it must settle every batch."""

from random import Random
from typing import Final

from quorumbook.chaos.simulation.cluster import REST_SECONDS
from quorumbook.chaos.simulation.host import ROOT, Host
from quorumbook.chaos.simulation.setting import replica_key
from quorumbook.chaos.simulation.settler_host import SettlerHost
from quorumbook.chaos.simulation.signed.administrator import Administrator
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.domain import commands, terms
from quorumbook.node.membership.member_list import Membership

FAULTS: Final = {
    "node-lost": "Destroy a node and its settler. Of three, operators then stop its replica key.",
}
"""What happens at the end of every second run that keeps its members, beside what is planned."""
_TRADING_SECONDS: Final = 0.3
_SELF_SUFFICIENT: Final = 5
"""So many nodes settle without an operator when one is lost."""
_LATE_LIMITS: Final = (0, 1_000_000_000)
"""The default, and the limit of the launch guide."""


class CrashingCluster(SignedCluster):
    """People act only after an outage, a loss or a change of members, and as the manual says."""

    def _start_nodes(self) -> None:
        self.setting.late_limit = _LATE_LIMITS[self.setting.genesis.cluster_id[9] % 2]
        self.administrator = Administrator(self)
        if self.changes is not None:
            self.changes.after_change = self._give_settlers_new_nodes
        super()._start_nodes()

    def prepare(self) -> None:
        """Run until everybody trades, and let the chain begin to fail."""
        super().prepare()
        assert self.settlement is not None
        self.settlement.begin_faults()
        for host in self.hosts.values():
            host.was_far_off = True  # So none will be: it would need an administrator.

    def finish(self) -> None:
        """End all faults, perhaps lose a machine permanently, and require full settlement."""
        if self.violation is None:
            loop = self.begin_process("10.0.3.3", "the administrator")
            self.keep_running(loop, self.administrator.watch(), "the administrator")
        if self.changes is None and self.setting.genesis.cluster_id[8] % 2 == 0:
            self.heal()
            self.run_until(self._all_have_stated, REST_SECONDS)
            self.run_until(self._all_have_stated, self.announced_wait_seconds)
            self._lose_machine(Random(self.random.random()).choice(list(self.hosts)))
        super().finish()

    @property
    def work(self) -> dict[str, int]:
        """How much was simulated, by name."""
        return super().work | {"points accepted": self.administrator.accepted}

    # Changes of the members, as in `docs/operate/bare-nodes.md`.

    def add_host(self, listed: Membership) -> Host:
        """Return a new machine with what `members install` writes, and without a settler."""
        host = super().add_host(listed)
        host.settler_number = 0
        keys = replica_keys.replica_keys_in(self.replay.venue.state)
        content = replica_keys.encode_replica_keys(one.public_key for one in keys)
        host.install(ROOT / replica_keys.FILE, content)
        self.histories.watch_store(host)
        return host

    def destroy(self, host: Host) -> None:
        """Cut a machine's power permanently, and with it that of its settler."""
        assert self.settlement is not None
        super().destroy(host)
        for settler in self.settlement.settlers:
            if settler.number == host.settler_number:
                settler.stop()

    def move_settlers(self) -> None:
        """Let a settler follow its node to a new address. Others move when the change has ended."""
        assert self.settlement is not None
        for settler in self.settlement.settlers:
            host = self.host_of(settler)
            if not host.is_destroyed and settler.node_address != host.address:
                settler.node_address = host.address
                settler.start()

    async def _give_settlers_new_nodes(self) -> None:
        """Move each removed node's settler to a voter without one, or else revoke its key."""
        assert self.settlement is not None
        for settler in list(self.settlement.settlers):
            old = self.host_of(settler)
            if old.number in self.hosts:
                continue
            voters = [self.hosts[number] for number in self.lists.current.voters]
            new = next((host for host in voters if not host.settler_number), None)
            if new is None:
                await self._revoke(settler)
            else:
                self.note(new.lane, "members", f"gets the settler of node {old.number}")
                old.settler_number, new.settler_number = 0, settler.number
                self.move_settlers()

    async def _revoke(self, settler: SettlerHost) -> None:
        assert self.settlement is not None
        self.note("operator", "vote", f"revokes the replica key of settler {settler.number}")
        self.settlement.lose_settler(settler.number)
        await self.vote(lambda frames: frames.key_revoke(bytes(settler.key.verify_key)))

    # The loss of a machine.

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
