"""Base class for scripts in which only the operator sends commands."""

from collections.abc import Callable

from quorumbook.chaos.simulation.scripts.script import STEP, Script
from quorumbook.node.protocol.command_frames import CommandFrames

Write = Callable[[CommandFrames], None]


class OperatorScript(Script):
    """Node 1 leads a venue with accounts, money and markets. Commands sent together are one entry.

    In every second seed, the money is in a vault and arrives late or not at all: there the commands
    are rejected, and the invariants must hold too.
    """

    def open_venue(self) -> None:
        """Let the operator create everything that a run begins with; traders log in and wait."""
        self.cluster.closing = True
        self.connect_only((1, 2), (1, 3), (2, 3))
        self.wait_connected(1, 2, 3)
        self.elect(1)
        for host in self.hosts.values():
            self.cluster.network.link(self.cluster.clients[0].address, host.address).heal()
        self.wait_until(lambda: bool(self.cluster.readers), STEP)

    def tell(self, *writes: Write) -> int:
        """Send all that `writes` write at once; return the result in the last reply."""
        operator = self.cluster.clients[0]
        frames = operator.session.frames

        def write() -> int:
            for one in writes:
                one(frames)
            return len(writes)

        operator.loop.run_inside(lambda: operator.write(write))
        self.wait_until(lambda: not operator.outstanding, STEP)
        return operator.history[-1].result
