"""A learner is needed as a voter before it has got the list that makes it one."""

from quorumbook.chaos.simulation.scripts.member_script import MemberScript
from quorumbook.node.membership.requests import Change


class UnawareVoter(MemberScript):
    """The leader is lost permanently after one follower has got a promotion.

    Only that follower can win an election, and only with the vote of the learner.
    """

    def play(self) -> None:
        """Leave the election to the time after the script."""
        self.elect_first_leader()
        self.say("node 4 shall replace node 1; its promotion reaches node 2 only")
        self.ask(Change.REPLACE, 1)
        self.hosts[4].start()
        self.send_next_list_only_to(2)
        self.say("node 1 is destroyed; node 2 needs three votes of four")
        self.cluster.destroy(self.hosts[1])
        self.cluster.move_settlers()
