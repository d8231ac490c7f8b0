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


def test_javascript_client_round_trips_every_protocol_vector(javascript: str) -> None:
    command = [javascript, str(CLIENT), "vectors", str(VECTORS)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


def test_javascript_client_trades_and_gets_the_original_reply_after_reconnecting(
    javascript: str, tmp_path: Path
) -> None:
    async def run() -> None:
        async with single_node() as node:
            await trade(javascript, tmp_path, node.port)

    asyncio.run(run())


def test_javascript_client_detects_missing_events_from_heartbeats(
    javascript: str, tmp_path: Path
) -> None:
    async def run() -> None:
        limits = GatewayLimits(heartbeat_ms=100)
        async with single_node(limits=limits) as node, lossy_relay(node.port) as relay:
            relay.loses = lambda frame: relay.connections <= 3 and is_event(frame)  # Three clients.
            await trade(javascript, tmp_path, relay.port)
            assert relay.lost > 0

    asyncio.run(run())


def test_javascript_client_accepts_a_repeated_depth_snapshot(
    javascript: str, tmp_path: Path
) -> None:
    # The node treats the client as a slow reader, and sends a snapshot instead of the change.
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
    """Return whether a frame from a node is an event."""
    return FIRST_PRIVATE_EVENT <= int.from_bytes(frame[4:6], "little") < messages.FIRST_MESSAGE


async def trade(javascript: str, folder: Path, port: int) -> None:
    """Run the client's `trade` command, which checks its own results."""
    seed = folder / "operator.key"
    seed.write_text(bytes(OPERATOR).hex())
    process = await asyncio.create_subprocess_exec(
        *(javascript, str(CLIENT), "trade", f"127.0.0.1:{port}", str(seed)),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )
    output, _ = await process.communicate()
    assert process.returncode == 0, output.decode()
    assert b"the original one" in output
