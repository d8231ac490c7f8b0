"""Base class for scripts that change the members."""

from quorumbook.chaos.simulation.members.member_operator import MemberOperator, request_at
from quorumbook.chaos.simulation.scripts.script import STEP, Script
from quorumbook.node.membership.member_list import Membership
from quorumbook.node.membership.requests import Change, MemberRequest


class MemberScript(Script):
    """Node 1 leads three nodes, and gets the operator's requests."""

    changes_members = True

    @property
    def operator(self) -> MemberOperator:
        """The operator of the cluster."""
        assert self.cluster.changes is not None
        return self.cluster.changes

    def elect_first_leader(self) -> None:
        """Let node 1 lead, and wait until it is ready."""
        self.wait_connected(1, 2, 3)
        leader = self.elect(1)
        self.wait_until(lambda: leader.ready, STEP)

    def ask(self, change: Change, *numbers: int) -> Membership:
        """Make a request and wait until it is committed. A new machine is set up, not started."""
        lists = self.cluster.lists
        address = self.operator.new_address() if change in {Change.ADD, Change.REPLACE} else None
        request = MemberRequest(change, lists.current.version, numbers, address)
        (listed,) = request_at(self.hosts[1], request)
        self.wait_until(lambda: lists.current.version >= listed.version, STEP)
        if address is not None:
            self.cluster.add_host(listed)
        return listed

    def send_next_list_only_to(self, receiver: int) -> None:
        """Wait until the leader appends a list and `receiver` has it; no other node gets it."""
        version = self.cluster.lists.current.version + 1
        self.operator.on_list = lambda leader: self.connect_only((leader.number, receiver))
        self.wait_until(lambda: self.replica(receiver).newest_membership.version == version, STEP)
        self.operator.on_list = lambda _leader: None
        self.wait()
