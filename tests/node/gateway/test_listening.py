"""Where the client port listens, and what load balancers and scanners do to it."""

import asyncio
import socket
import struct
from contextlib import suppress

import pytest
import uvloop

from quorumbook.node.gateway.interfaces import LeaderAddress
from quorumbook.node.protocol import messages
from tests.support.free_ports import free_ports
from tests.support.node.gateway_node import wait_until, with_single_node
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, SingleNode, single_node

pytestmark = pytest.mark.integration


def connects(address: str, port: int) -> bool:
    """Tell whether somebody listens."""
    with suppress(OSError), socket.create_connection((address, port), timeout=5):
        return True
    return False


@pytest.mark.parametrize(
    ("host", "answering"),
    [
        ("::1", ["::1"]),
        ("::", ["::1", "127.0.0.1"]),
        ("0.0.0.0", ["127.0.0.1"]),  # noqa: S104 - that is the case
        ("localhost", ["127.0.0.1"]),
    ],
)
def test_clients_reach_every_address_that_the_host_names(host: str, answering: list[str]) -> None:
    """IPv6 works like IPv4, and `::` means all addresses of both."""

    async def body() -> None:
        async with single_node() as node:
            node.gateway._listener.close()
            (port,) = free_ports(1)
            assert await node.gateway._listener.start(host, port) == port
            for address in answering:
                assert await asyncio.to_thread(connects, address, port), address
            counters = node.gateway.counters
            await wait_until(lambda: counters.connections_accepted == len(answering))
            await wait_until(lambda: counters.connections_open == 0)

    uvloop.run(body())


@with_single_node()
async def test_a_health_check_without_a_login_leaves_no_trace(node: SingleNode) -> None:
    """Load balancers connect and close every second: neither log nor audit hears of it."""
    for abruptly in (False, True):
        for _ in range(20):
            reader, writer = await asyncio.open_connection("127.0.0.1", node.port)
            if abruptly:  # With a reset, as HAProxy ends its checks.
                option = struct.pack("ii", 1, 0)
                writer.get_extra_info("socket").setsockopt(
                    socket.SOL_SOCKET, socket.SO_LINGER, option
                )
            writer.close()
            del reader
    await wait_until(lambda: node.gateway.counters.connections_accepted == 40)
    await wait_until(lambda: node.gateway.counters.connections_open == 0)

    assert node.notes == []
    assert sum(node.gateway.counters.refusals) == 0


@with_single_node()
async def test_a_leader_with_a_long_host_name_is_left_out_of_a_redirect(node: SingleNode) -> None:
    """The field has 64 bytes; the client then tries the other addresses that it knows."""
    node.lose_leadership(LeaderAddress(2, f"node-2.{'quorumbook-' * 7}example.org", 7_420))
    client = await RawClient.connect(node.port)
    client.send(client.login_frame(OPERATOR))
    kind, frame = await client.read_frame()

    assert kind == messages.REDIRECT
    assert struct.unpack_from("<ii64s", frame, 8) == (0, 0, bytes(64))
