"""Invariants of trading rules that change while the cluster runs."""

from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.node.domain.entries import ENTRY_RULES_VERSION
from quorumbook.node.domain.events import RULES_CHANGED_VERSION
from quorumbook.node.membership.member_list import MEMBER_RULES

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster
    from quorumbook.chaos.simulation.committed_log import Applied
    from quorumbook.chaos.simulation.host import Host
    from quorumbook.node.membership.member_list import Membership


class RulesInForce:
    """Follows the version of the rules. A switch applies from the next log entry on."""

    def __init__(self, first: int) -> None:
        """Start with the rules of the genesis."""
        self._before = self._after = first
        self._log_index = 0

    def switch(self, event: LogEvent) -> None:
        """Take a RULES_CHANGED event."""
        self._before, self._log_index = self.at(event), event.log_index
        self._after = event.i32(RULES_CHANGED_VERSION)

    def at(self, event: LogEvent) -> int:
        """Return the rules under which the newest event has happened."""
        return self._after if event.log_index > self._log_index else self._before


class RulesAreSupported(Invariant):
    """Log entries name no newer rules than those of the state, and every node supports these."""

    name = "rules are supported"

    def __init__(self, cluster: Cluster) -> None:
        """Start with the rules of the genesis."""
        super().__init__(cluster)
        self._current = cluster.setting.genesis.rules_version
        """Those that the next entry is executed by."""

    def appends_list(self, host: Host, membership: Membership) -> None:
        """Check that programs which stop at a member list are shut out."""
        self.require(
            self._current >= MEMBER_RULES,
            f"node {host.number} appends list {membership.version} under rules {self._current}",
        )

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Compare the entry with the state before it, and the state with the node's program."""
        if first:
            field = applied.entry[ENTRY_RULES_VERSION : ENTRY_RULES_VERSION + 2]
            named = int.from_bytes(field, "little")
            self.require(
                named <= self._current,
                f"entry {applied.index} names rules {named}, the state is under {self._current}",
            )
            self._current = self.cluster.replay.venue.rules_version
        node = host.node
        if node is not None:
            needed, newest = node.machine.venue.rules_version, node.replica.guard.rules.own
            self.require(
                needed <= newest,
                f"node {host.number} supports rules up to {newest}, its state is under {needed}",
            )
