"""A vote that is a term late: it must not count for the candidacy under way."""

from quorumbook.chaos.simulation.scripts.script import Script


class StaleVote(Script):
    """Node 2 votes for node 1; the vote arrives one term later, when node 3 leads.

    This needs elections that follow each other faster than a slow link delivers. With random
    faults, hardly one in a thousand runs has that.
    """

    def play(self) -> None:
        """Keep the vote on its way until it is stale."""
        self.connect_only((1, 2), (1, 3), (2, 3))
        self.wait_connected(1, 2, 3)
        self.wait_connected(3, 1, 2)
        self.say("node 1 asks for votes; the one of node 2 takes long")
        for peer in (2, 3):
            self.hold(peer, 1)
        self.hold(1, 3)
        self.start_election(1)
        self.wait()
        term = self.replica(1).term
        assert self.replica(2).journal.vote == 1
        self.say("node 1 stands again, a term later, and nobody hears of it")
        self.hold(1, 2)
        self.start_election(1)
        self.say("node 3 wins that term with the vote of node 2")
        self.elect(3)
        assert self.replica(1).term == self.replica(3).term == term + 1, self.cluster.describe()
        self.say("the old vote arrives")
        self.release(2, 1)
        self.wait()
