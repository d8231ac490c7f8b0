"""A reader keeps querying a leader that does not know that it was deposed."""

from random import Random
from typing import Final

from quorumbook.chaos.simulation.cluster import TRADERS
from quorumbook.chaos.simulation.reader_host import ReaderHost
from quorumbook.chaos.simulation.scripts.operator_script import OperatorScript
from quorumbook.chaos.simulation.scripts.script import STEP
from quorumbook.cluster.testing.virtual.link import CUT

_READER: Final = 8
"""The number of the reader that reaches node 1 only."""


class DeposedLeader(OperatorScript):
    """A deposed leader must not answer as if it still led, because others know newer results.

    A leader that hears from nobody soon gives up. Here there is enough time to ask it.
    """

    def play(self) -> None:
        """Have a command acknowledged that the old leader does not know."""
        self.open_venue()
        reader = self._reader_at_node_1()
        self.wait_until(lambda: reader.answers > 0, STEP)
        self.say("node 2 leads, and node 1 does not hear of it")
        operator, first = self.cluster.clients[0].address, self.hosts[1].address
        self.connect_only((2, 3))
        self.cluster.network.link(operator, first).add_fault(CUT)
        self.cluster.network.reset(operator, first)
        self.elect(2)
        self.tell(lambda frames: frames.checkpoint())
        self.say("the reader asks on")
        self.wait(2.0)

    def _reader_at_node_1(self) -> ReaderHost:
        cluster = self.cluster
        chance = Random(cluster.random.random())
        reader = ReaderHost(cluster, _READER, cluster.setting.operator, TRADERS, chance)
        for number in (2, 3):
            cluster.network.link(reader.address, self.hosts[number].address).add_fault(CUT)
        cluster.readers.append(reader)
        cluster.closing = False  # Readers ask for as long as others may write.
        reader.open()
        return reader
