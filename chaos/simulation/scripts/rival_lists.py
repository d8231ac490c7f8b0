"""The known flaw of changing one voter at a time: two leaders change the same list differently."""

from quorumbook.chaos.simulation.scripts.member_script import MemberScript
from quorumbook.chaos.simulation.scripts.script import STEP
from quorumbook.node.membership.requests import Change


class RivalLists(MemberScript):
    """Of the voters 1 to 4, one leader promotes node 5, and the next one could promote node 6.

    The majorities (1, 2, 5) and (3, 4, 6) of these two lists have no node in common. So the second
    leader must first commit an entry with a majority of the four.
    """

    def play(self) -> None:
        """Give the second leader the chance, then let the first one lead again."""
        self._reach_four_voters()
        self.say("node 1 promotes node 5, and only node 5 gets that list")
        self.hosts[5].start()
        self.send_next_list_only_to(5)
        self.hosts[1].kill()
        self.say("node 3 leads with the votes of 2 and 4, and then reaches only 4 and 6")
        self.hosts[6].start()
        self.connect_only((3, 2), (3, 4), (3, 6))
        self.wait_connected(3, 2, 4, 6)
        self.elect(3)
        self.connect_only((3, 4), (3, 6))
        self.wait(0.4)
        self.hosts[3].kill()
        self.say("node 1 leads again, with the votes of 2 and 5")
        self.hosts[1].start()
        self.connect_only((1, 2), (1, 5))
        self.wait_connected(1, 2, 5)
        self.elect(1)
        self.cluster.move_settlers()

    def _reach_four_voters(self) -> None:
        """Let nodes 1 to 4 vote; 5 and 6 shall vote, and do not run yet."""
        self.elect_first_leader()
        self.ask(Change.ADD)
        self.ask(Change.ADD)
        self.ask(Change.PROMOTE, 4, 5)
        self.hosts[4].start()
        self.wait_until(lambda: 4 in self.cluster.lists.current.voters, STEP)
        self.ask(Change.REPLACE, 2)
