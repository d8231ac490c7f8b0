"""A connection with TLS can be left while it is closing already."""

import asyncio
import ssl
from collections.abc import Callable
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address, Connection
from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("close", [Connection.log_out, Connection.abort])
def test_closing_connection_can_be_left(
    tmp_path: Path, close: Callable[[Connection], None]
) -> None:
    authority = make_authority()
    (tmp_path / "port.pem").write_bytes(make_client_port(authority, "localhost"))
    server_side = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server_side.load_cert_chain(tmp_path / "port.pem")
    trusted = authority.certificate.public_bytes(Encoding.PEM).decode()

    async def leave() -> Connection:
        loop = asyncio.get_running_loop()
        async with await loop.create_server(
            asyncio.Protocol, "127.0.0.1", 0, ssl=server_side
        ) as server:
            address = Address("localhost", server.sockets[0].getsockname()[1])
            context = ssl.create_default_context(cadata=trusted)
            connection = await Connection.dial(address, ClientTiming(), context)
            close(connection)
            await connection.leave()
            await asyncio.sleep(0.2)  # The server closes its side.
            return connection

    assert not asyncio.run(leave()).is_open
