"""With TLS, the client port enforces the same limits as without."""

import asyncio
import gc
import socket
import ssl
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

import pytest
import uvloop

from quorumbook.client import Client
from quorumbook.client.errors import NotConnectedError
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport import connection as client_side
from quorumbook.client.transport.tls import client_context
from quorumbook.cluster.runtime.local.certificates import make_authority
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_subscribe
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.tls.credentials import Credentials
from quorumbook.node.tls.files import AUTHORITIES, FOLDER
from tests.support.node.certificate_files import write_certificates
from tests.support.node.gateway_node import (
    BUY_YES,
    largest_increase,
    place,
    replies,
    set_up_market,
    stop_reading,
    with_single_node,
)
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration

OURS, THEIRS = make_authority(), make_authority()
_FOLDER = TemporaryDirectory(prefix="quorumbook-tls-")
FILES = write_certificates(Path(_FOLDER.name) / "node", OURS, 1)
TRUSTED_CAS = FILES / FOLDER / AUTHORITIES
CREDENTIALS = Credentials(FILES, peers=False, clients=True)


@pytest.fixture(scope="module", autouse=True)
def folder() -> Iterator[None]:
    """Remove the certificates at the end."""
    yield
    _FOLDER.cleanup()


@with_single_node(tls=CREDENTIALS.clients)
async def test_tls_client_connects_only_with_the_right_certificate_authority(
    node: SingleNode,
) -> None:
    async with Client([("127.0.0.1", node.port)], OPERATOR, tls=TRUSTED_CAS) as client:
        account = (await client.admin.open_account(bytes(20), bytes(32))).result
        assert await client.queries.account(account) is not None
    other = write_certificates(FILES.parent / "other", THEIRS, 1) / FOLDER / AUTHORITIES
    brief = ClientTiming(connect=1.0, open=2.0)
    for believed, why in ((None, "without `tls`"), (other, "CERTIFICATE_VERIFY_FAILED")):
        client = Client([("127.0.0.1", node.port)], OPERATOR, tls=believed, timing=brief)
        with pytest.raises(NotConnectedError, match=why):
            await client.open()


@with_single_node()
async def test_tls_client_on_a_plaintext_port_gets_a_clear_error(node: SingleNode) -> None:
    brief = ClientTiming(reply=1.0, open=2.0)
    client = Client([("127.0.0.1", node.port)], OPERATOR, tls=TRUSTED_CAS, timing=brief)
    with pytest.raises(NotConnectedError, match="connect without `tls`"):
        await client.open()
    with pytest.raises(NotConnectedError, match="connect without `tls`"):
        await client.queries.status()
    await client.close()


@with_single_node(
    tls=CREDENTIALS.clients,
    limits=GatewayLimits(login_ms=300, connections=2, connections_reserved=1),
)
async def test_unfinished_tls_handshake_counts_as_a_connection_and_times_out(
    node: SingleNode,
) -> None:
    halves = [await asyncio.open_connection("127.0.0.1", node.port) for _ in range(3)]
    halves[1][1].write(b"\x16\x03\x01\x02\x00\x01")  # The beginning of a ClientHello.
    await eventually(lambda: len(node.gateway._tls_listener.entering) == 3)  # type: ignore[union-attr]
    extra, extra_writer = await asyncio.open_connection("127.0.0.1", node.port)
    with suppress(ConnectionResetError):
        assert await extra.read() == b""
    assert node.gateway.counters.refusals[Refusal.TOO_MANY_CONNECTIONS] == 1
    for reader, writer in halves:
        with suppress(ConnectionResetError):
            assert await reader.read() == b""
        writer.close()
    extra_writer.close()
    await eventually(lambda: node.gateway.counters.handshakes_failed == 3)
    RawClient.tls = client_context(TRUSTED_CAS)
    silent = await RawClient.connect(node.port)
    assert (await silent.read_refusal()).reason == Refusal.LOGIN_TIMED_OUT
    assert await silent.is_disconnected()


@with_single_node(tls=CREDENTIALS.clients)
async def test_simultaneous_tls_handshakes_start_one_per_loop_iteration(node: SingleNode) -> None:
    """Each handshake costs a signature, and unauthenticated clients can request thousands."""
    hello, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    stranger = client_context(TRUSTED_CAS).wrap_bio(hello, outgoing, server_hostname="127.0.0.1")
    with suppress(ssl.SSLWantReadError):
        stranger.do_handshake()
    first = outgoing.read()
    crowd = [await asyncio.open_connection("127.0.0.1", node.port) for _ in range(50)]
    loop = asyncio.get_running_loop()
    with patch.object(loop, "start_tls", wraps=loop.start_tls) as answered:
        for _, writer in crowd:
            writer.write(first)
        assert await largest_increase(lambda: answered.call_count, len(crowd)) == 1
    for reader, writer in crowd:
        assert await reader.read(1)
        writer.close()


@with_single_node(tls=CREDENTIALS.clients, limits=GatewayLimits(output_bytes=65_536, linger_ms=200))
async def test_slow_tls_reader_is_disconnected(node: SingleNode) -> None:
    """The plaintext and encrypted write buffers both count toward the limit."""
    RawClient.tls = client_context(TRUSTED_CAS)
    await set_up_market(node)
    slow = await RawClient.connect_reader(node.port, TRADERS[1])
    slow.send(encode_subscribe(1, messages.MARKET_DATA, 1, 0, 0, 0))
    assert (await slow.read_frame())[0] == messages.SUBSCRIBED
    (connection,) = node.gateway._services.feeds.connections()
    trader = await RawClient.connect_trader(node.port, TRADERS[0], window=8_192)
    stop_reading(node, slow)
    sequence, most = 1, 0
    while node.gateway.counters.refusals[Refusal.READER_TOO_SLOW] == 0:
        frames = CommandFrames(sequence)
        for _ in range(200):
            place(frames, 1, BUY_YES, 1_000, 100)
        frames.cancel_all(1, 1, 0, 0)  # Stay below the limit on open orders.
        sequence = frames.next_sequence
        trader.send(frames.take())
        await replies(trader, 201)
        assert isinstance(connection, Connection)
        if connection._transport is not None:
            assert connection._plain is not None
            buffered = connection._plain.get_write_buffer_size()
            most = max(most, connection._transport.get_write_buffer_size() + buffered)
    assert most < 2 * 65_536
    await eventually(lambda: node.gateway.counters.connections_open == 2)


@with_single_node(tls=CREDENTIALS.clients, limits=GatewayLimits(pending_bytes=10_000))
async def test_flooding_tls_client_gets_backpressure_and_loses_no_command(node: SingleNode) -> None:
    RawClient.tls = client_context(TRUSTED_CAS)
    await set_up_market(node)
    trader = await RawClient.connect_trader(node.port, TRADERS[0], window=8_192)
    frames = CommandFrames(1)
    for _ in range(8_000):
        place(frames, 1, BUY_YES, 1_000, 100)
    node.pause_commits()
    trader.send(frames.take())
    await eventually(lambda: node.gateway.counters.readings_paused == 1)
    assert 10_000 < node.gateway.command_queue.size <= 8_000 * 56
    node.resume_commits()
    got = await replies(trader, 8_000)
    assert [reply.sequence for reply in got] == list(range(1, 8_001))


PATIENT = GatewayLimits(connections=2, connections_reserved=1, login_ms=600_000, linger_ms=600_000)


@with_single_node(tls=CREDENTIALS.clients, limits=PATIENT)
async def test_evicted_tls_connection_is_closed_without_waiting_for_the_client(
    node: SingleNode,
) -> None:
    RawClient.tls = client_context(TRUSTED_CAS)
    clients = [await RawClient.connect(node.port) for _ in range(3)]
    for client in clients[1:]:
        client.writer.transport.pause_reading()  # type: ignore[attr-defined]  # No TLS close.
    for _ in range(3):
        await RawClient.connect(node.port)

    assert (await clients[0].read_refusal()).reason == Refusal.TOO_MANY_CONNECTIONS
    await eventually(lambda: node.gateway.counters.connections_open == 3)


@pytest.mark.parametrize("run", [asyncio.run, uvloop.run], ids=["asyncio", "uvloop"])
def test_handshake_that_is_cancelled_at_any_step_leaves_no_exception(run: Any) -> None:
    reports: list[str] = []

    async def cancel_after(steps: int, port: int) -> None:
        asyncio.get_running_loop().set_exception_handler(
            lambda _, report: reports.append(report["message"])
        )
        address = client_side.Address("127.0.0.1", port)
        dial = asyncio.create_task(
            client_side.Connection.dial(address, ClientTiming(connect=60), TRUSTED_CAS)
        )
        for _ in range(steps):
            await asyncio.sleep(0)
        dial.cancel()
        with pytest.raises(asyncio.CancelledError):
            await dial

    with socket.create_server(("127.0.0.1", 0)) as silent:
        for steps in range(12):
            run(cancel_after(steps, silent.getsockname()[1]))
    gc.collect()
    assert not reports
