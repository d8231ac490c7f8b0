"""docs/examples/quorumbook.mjs: a client in another language, written from the document alone."""

import asyncio
import shutil
import subprocess
from pathlib import Path

import pytest

from quorumbook.node.domain.events import FIRST_PRIVATE_EVENT
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.event_routes import route_key
from tests.support.node.lossy_relay import lossy_relay
from tests.support.node.protocol_vectors import VECTORS
from tests.support.node.single_node import OPERATOR, single_node

pytestmark = pytest.mark.integration

CLIENT = VECTORS.parent / "examples" / "quorumbook.mjs"


@pytest.fixture(scope="module")
def javascript() -> str:
    """Return Node.js; skipped by name where there is none."""
    found = shutil.which("node")
    if found is None:
        pytest.skip("a client in JavaScript needs Node.js")
    return found


def test_it_reads_and_writes_every_vector(javascript: str) -> None:
    """Each field as the file says, and the same bytes again."""
    command = [javascript, str(CLIENT), "vectors", str(VECTORS)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


def test_it_trades(javascript: str, tmp_path: Path) -> None:
    """It makes a market, trades, loses a connection and gets the original reply in the next."""

    async def run() -> None:
        async with single_node() as node:
            await trade(javascript, tmp_path, node.port)

    asyncio.run(run())


def test_it_sees_by_heartbeats_that_events_are_missing(javascript: str, tmp_path: Path) -> None:
    """None comes at all until it connects again, and then it has them all."""

    async def run() -> None:
        limits = GatewayLimits(heartbeat_ms=100)
        async with single_node(limits=limits) as node, lossy_relay(node.port) as relay:
            relay.loses = lambda frame: relay.connections <= 3 and is_event(frame)  # Three clients.
            await trade(javascript, tmp_path, relay.port)
            assert relay.lost > 0

    asyncio.run(run())


def test_it_takes_a_depth_that_comes_again(javascript: str, tmp_path: Path) -> None:
    """The node finds it too slow for the first change of the book, and sends the whole instead."""

    async def run() -> None:
        async with single_node() as node:
            trading = asyncio.ensure_future(trade(javascript, tmp_path, node.port))
            key = route_key(messages.MARKET_DATA, 1)
            feeds = node.gateway._services.feeds
            while key not in feeds._live:
                await asyncio.sleep(0)
            (reader,) = feeds.connections()
            assert isinstance(reader, Connection)
            reader.pause_writing()
            while key in feeds._live:
                await asyncio.sleep(0)
            reader.resume_writing()
            await trading

    asyncio.run(run())


def is_event(frame: bytes) -> bool:
    """Tell whether a frame from a node is an event."""
    return FIRST_PRIVATE_EVENT <= int.from_bytes(frame[4:6], "little") < messages.FIRST_MESSAGE


async def trade(javascript: str, folder: Path, port: int) -> None:
    """Have the client trade at a port; it checks itself what comes of it."""
    seed = folder / "operator.key"
    seed.write_text(bytes(OPERATOR).hex())
    process = await asyncio.create_subprocess_exec(
        *(javascript, str(CLIENT), "trade", f"127.0.0.1:{port}", str(seed)),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )
    said, _ = await process.communicate()
    assert process.returncode == 0, said.decode()
    assert b"the original one" in said
