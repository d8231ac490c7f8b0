"""A member list that only its leader has is cut from the log."""

from quorumbook.chaos.simulation.members.member_operator import request_at
from quorumbook.chaos.simulation.scripts.member_script import MemberScript
from quorumbook.chaos.simulation.scripts.script import STEP
from quorumbook.node.membership.requests import Change, MemberRequest


class LostRequest(MemberScript):
    """The leader is cut off when it appends a request, and returns as a follower."""

    def play(self) -> None:
        """Let the next leader overwrite the entry."""
        self.elect_first_leader()
        self.say("node 1 adds a learner, and no other node gets that list")
        request = MemberRequest(Change.ADD, 0, address=self.operator.new_address())
        request_at(self.hosts[1], request)
        self.connect_only((2, 3))
        self.wait()
        self.say("node 2 leads, and node 1 must count by the first list again")
        leader = self.elect(2)
        self.connect_only((1, 2), (1, 3), (2, 3))
        self.wait_until(lambda: self.replica(1).journal.last_term == leader.term, STEP)
