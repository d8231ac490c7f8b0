"""What TLS between nodes costs: with and without it in turn, so that a noisy machine is fair.

`python -m tests.benchmarks.peer_tls` measures one connection in this process, in CPU time;
`... peer_tls PAIRS COMMANDS` two clusters of three that run side by side.
"""

import asyncio
import os
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import uvloop

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.replaying import LoadOptions, replay_flow
from quorumbook.cluster.runtime.local.certificates import make_authority
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import await_leader, start_node, stop_all
from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.peers.peer_handshake import PeerIdentity
from quorumbook.node.consensus.peers.peer_messages import Message, SnapshotChunk
from quorumbook.node.consensus.peers.peer_tls import PeerTls
from quorumbook.node.consensus.peers.peer_transport import PeerTransport
from tests.support.free_ports import free_ports
from tests.support.node.certificate_files import credentials

CHUNK, CHUNKS, PAIRS = 64 << 10, 1_024, 7
WINDOW = 16
"""Chunks under way."""


class End:
    """One end of the connection."""

    def __init__(self) -> None:
        """Wait for everything."""
        self.left = CHUNKS
        self.connected = asyncio.Event()
        self.done = asyncio.Event()
        self.window = asyncio.Semaphore(WINDOW)

    def peer_connected(self, peer: int) -> None:
        """Begin."""
        del peer
        self.connected.set()

    def peer_disconnected(self, peer: int) -> None:
        """End."""

    def message_received(self, peer: int, message: Message) -> None:
        """Count."""
        del peer, message
        self.left -= 1
        self.window.release()
        if not self.left:
            self.done.set()

    def messages_delivered(self) -> None:
        """Go on."""

    def peer_refused(self, error: ConsensusError) -> None:
        """Give up."""
        raise error

    def failed(self, error: BaseException) -> None:
        """Give up."""
        print(repr(error))
        os._exit(1)


async def one_connection(tls: dict[int, PeerTls] | None) -> float:
    """Return the milliseconds of CPU that both ends together take for a MiB."""
    addresses = {node: ("127.0.0.1", port) for node, port in enumerate(free_ports(2), 1)}
    ends = {node: End() for node in addresses}
    transports = {
        node: PeerTransport(
            PeerIdentity(node, (1, 2), bytes(32), lambda: (bytes(32),)),
            addresses,
            ends[node],
            handshake_seconds=5,
            dial_seconds=0.1,
            silence_seconds=3600,  # One end only listens.
            random_bytes=os.urandom,
            tls=tls[node] if tls is not None else None,
        )
        for node in addresses
    }
    for transport in transports.values():
        await transport.start()
    for end in ends.values():
        await end.connected.wait()
    message = SnapshotChunk(1, 1, 0, os.urandom(CHUNK))
    began = time.process_time()
    for _ in range(CHUNKS):
        await ends[2].window.acquire()
        transports[1].send(2, message)
    await ends[2].done.wait()
    took = time.process_time() - began
    for transport in transports.values():
        await transport.stop()
    return took * 1e3 / (CHUNK * CHUNKS >> 20)


async def connections(folder: Path) -> None:
    """Print a median for each kind."""
    authority = make_authority()
    tls = {}
    for node in (1, 2):
        found = credentials(folder / str(node), authority, node).peers
        assert found is not None
        tls[node] = found
    rows = [(await one_connection(None), await one_connection(tls)) for _ in range(PAIRS)]
    plain, secured = (median(column) for column in zip(*rows, strict=True))
    print(f"CPU a MiB, both ends: {plain:.1f} ms without TLS, {secured:.1f} ms with it")


def clusters(folder: Path, pairs: int, commands: int) -> None:
    """Print commands a second of both clusters, and the ratio of each pair."""
    flow = generate_flow(commands)
    with ExitStack() as stack:
        made: dict[bool, Deployment] = {}
        for peer_tls in (False, True):
            plan = Plan(3, free_base_port(), "default", peer_tls=peer_tls)
            made[peer_tls] = create_deployment(folder / str(peer_tls), plan)
            stack.callback(stop_all, made[peer_tls])
            for member in made[peer_tls].members:
                start_node(made[peer_tls], member.number)
            await_leader(made[peer_tls])
        ratios = []
        for pair in range(pairs):
            rates = {}
            for peer_tls in (pair % 2 == 0, pair % 2 == 1):
                result = uvloop.run(replay_flow(made[peer_tls], flow, LoadOptions()))
                rates[peer_tls] = result.per_second
            ratios.append(rates[True] / rates[False])
            print(f"{rates[False]:,} a second without TLS, {rates[True]:,} with it", flush=True)
        print(f"median ratio {median(ratios):.2f}, from {min(ratios):.2f} to {max(ratios):.2f}")


def main() -> None:
    """Measure what was asked for."""
    with TemporaryDirectory(prefix="quorumbook-tls-") as folder:
        if len(sys.argv) > 2:
            clusters(Path(folder), int(sys.argv[1]), int(sys.argv[2]))
        else:
            uvloop.run(connections(Path(folder)))


if __name__ == "__main__":
    main()
