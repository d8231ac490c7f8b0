"""A candidate whose log lacks a committed entry: nobody may vote for it."""

from quorumbook.chaos.simulation.scripts.script import Script


class ShortLog(Script):
    """Nodes 1 and 2 commit an entry without node 3, which then asks node 2 for its vote.

    With random faults, pre-votes almost always keep such a node from asking.
    """

    def play(self) -> None:
        """Let node 3 start elections without a pre-vote."""
        self.connect_only((1, 2))
        self.wait_connected(1, 2)
        self.say("node 1 leads, and commits an entry with node 2")
        self.elect(1)
        self.wait(0.1)
        self.propose(1)
        self.wait(0.1)
        self.say("node 3, which lacks that entry, asks node 2 for its vote")
        self.connect_only((2, 3))
        self.wait_connected(3, 2)
        for _ in range(3):  # Its term is behind at first.
            self.start_election(3)
            self.wait()
