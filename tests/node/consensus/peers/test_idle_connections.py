"""Peer connections are closed when they are idle, and when their node stops."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from os import urandom

import pytest

from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.peers.peer_handshake import Handshake, PeerIdentity
from quorumbook.node.consensus.peers.peer_messages import Message, NewerTerm
from quorumbook.node.consensus.peers.peer_transport import PeerTransport
from quorumbook.node.consensus.peers.peer_wire import PeerWire
from tests.support.free_ports import free_ports

pytestmark = pytest.mark.integration

SILENCE_SECONDS = 0.2
DEADLINE = 30.0
Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter, PeerWire]
ONE = PeerIdentity(1, (1, 2, 3), bytes(32), lambda: (bytes(32),))


class Recorder:
    """Records the callbacks of the transport."""

    def __init__(self) -> None:
        """Start with no events."""
        self.events: list[str] = []

    def peer_connected(self, peer: int) -> None:
        """Record the connection."""
        self.events.append(f"{peer} is there")

    def peer_disconnected(self, peer: int) -> None:
        """Record the disconnection."""
        self.events.append(f"{peer} is gone")

    def message_received(self, peer: int, message: Message) -> None:
        """Ignore the message."""

    def messages_delivered(self) -> None:
        """Do nothing."""

    def peer_refused(self, error: ConsensusError) -> None:
        """Fail the test: no peer may be refused."""
        raise AssertionError(error)

    def failed(self, error: BaseException) -> None:
        """Raise the error."""
        raise error


@asynccontextmanager
async def node_one(recorder: Recorder) -> AsyncIterator[int]:
    """Run the transport of node 1, and yield its port."""
    addresses = {node: ("127.0.0.1", port) for node, port in enumerate(free_ports(3), 1)}
    transport = PeerTransport(
        ONE,
        addresses,
        recorder,
        handshake_seconds=DEADLINE,
        dial_seconds=0.01,
        silence_seconds=SILENCE_SECONDS,
        random_bytes=urandom,
    )
    await transport.start()
    try:
        yield addresses[1][1]
    finally:
        await transport.stop()


async def connect_as(port: int, node: int) -> Connection:
    """Connect as `node`, authenticate, and send one message."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    handshake = Handshake(ONE._replace(node=node), 1, urandom)
    writer.write(handshake.start())
    while handshake.keys is None:
        writer.write(handshake.receive(await reader.read(1 << 16)))
    wire = PeerWire(handshake.keys)
    writer.writelines(wire.encode_frame(NewerTerm(0)))
    return reader, writer, wire


def test_idle_peer_is_disconnected_and_active_peer_is_kept() -> None:
    async def play() -> None:
        recorder = Recorder()
        async with asyncio.timeout(DEADLINE), node_one(recorder) as port:
            silent, silent_writer, _wire = await connect_as(port, 2)
            while not recorder.events:
                await asyncio.sleep(0)
            speaking, writer, wire = await connect_as(port, 3)
            gone = asyncio.create_task(silent.read())
            while not gone.done():
                writer.writelines(wire.encode_frame(NewerTerm(0)))
                await asyncio.sleep(SILENCE_SECONDS / 20)
            assert silent.at_eof()
            assert recorder.events == ["2 is there", "3 is there", "2 is gone"]
            assert not speaking.at_eof()

            _again, again_writer, _wire = await connect_as(port, 2)
            while recorder.events[-1] != "2 is there":
                await asyncio.sleep(0)
            for one in (silent_writer, writer, again_writer):
                one.close()

    asyncio.run(play())


def test_stop_closes_a_dialled_connection_that_is_still_in_its_handshake() -> None:
    """Otherwise the peer would be connected to a node that has closed its journal."""

    async def play() -> None:
        addresses = {node: ("127.0.0.1", port) for node, port in enumerate(free_ports(3), 1)}
        calls: asyncio.Queue[tuple[asyncio.StreamReader, asyncio.StreamWriter]] = asyncio.Queue()
        peer = await asyncio.start_server(lambda *ends: calls.put_nowait(ends), *addresses[1])
        transport = PeerTransport(
            ONE._replace(node=2),
            addresses,
            Recorder(),
            handshake_seconds=2 * DEADLINE,
            dial_seconds=0.01,
            silence_seconds=SILENCE_SECONDS,
            random_bytes=urandom,
        )
        async with peer, asyncio.timeout(DEADLINE):
            await transport.start()
            reader, writer = await calls.get()
            assert await reader.read(1 << 16)
            await transport.stop()
            await reader.read()
            writer.close()

    asyncio.run(play())
