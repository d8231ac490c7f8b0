"""Figure 8 of the Raft paper: entries of older terms must not be committed by counting."""

from quorumbook.chaos.simulation.scripts.script import Script


class Figure8(Script):
    """(a) to (d) of the figure: an old entry reaches a majority, and is replaced."""

    nodes = 5
    contested = 0
    """The log index of the entry of the first term."""

    def play(self) -> None:
        """Follow the figure, without any other event."""
        self.connect_only(*[(one, two) for one in range(1, 6) for two in range(one + 1, 6)])
        self.wait_connected(1, 2, 3, 4, 5)
        self.elect(1)
        self.wait(0.1)
        self.say("(a) an entry of the first term reaches node 2 only")
        self.connect_only((1, 2))
        self.propose(1)
        self.contested = self.replica(1).journal.last_index
        assert self.replica(2).journal.last_index == self.contested
        self.hosts[1].kill()
        self.say("(b) node 5 leads with the votes of 3 and 4; what it writes stays with it")
        self.connect_only((5, 3), (5, 4))
        self.wait_connected(5, 3, 4)
        self.elect(5)
        self.connect_only()
        self.propose(5)
        self.hosts[5].kill()
        self.say("(c) node 1 leads again: its old entry gets to a majority, and no newer one")
        self.hosts[1].start()
        self.connect_only((1, 2), (1, 3))
        self.wait_connected(1, 2, 3)
        self.elect(1)
        self._let_the_old_entry_through()
        self.hosts[1].kill()
        self.say("(d) node 5, whose last term is newer, leads again and replaces the entry")
        self.hosts[5].start()
        self.connect_only((5, 2), (5, 3), (5, 4))
        self.wait_connected(5, 2, 3, 4)
        self.elect(5)
        self.wait(0.3)

    def _let_the_old_entry_through(self) -> None:
        """Wait until a majority has confirmed it to node 1; node 3 gets nothing after it."""
        term = self.replica(1).journal.term_at(self.contested)
        log, peers = self.replica(3).journal, self.replica(1).guard.peers.values()
        self.wait_until(
            lambda: log.last_index >= self.contested and log.term_at(self.contested) == term
        )
        self.hold(1, 3)
        assert log.last_index == self.contested, self.cluster.describe()
        self.wait_until(lambda: sum(peer.match_index >= self.contested for peer in peers) >= 2)
