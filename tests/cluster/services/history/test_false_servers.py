"""No password goes to a server at another address that has not proved its identity."""

import asyncio
import socket
import ssl
import struct
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Final

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.driver import UnprovenServerError
from quorumbook.client.history.server_identity import demanding_proof
from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from quorumbook.cluster.services.history.publisher import BrokerSetupError
from quorumbook.node.telemetry.trace_senders import open_sender

pytestmark = pytest.mark.integration

HOST: Final = "127.0.0.7"
PASSWORD: Final = "the-password"  # noqa: S105 - only for this test
_ASKS_FOR_TLS: Final = struct.pack("!II", 8, 80877103)
_SEND_PLAIN_PASSWORD: Final = b"R" + struct.pack("!II", 8, 3)


@contextmanager
def false_server(talk: Callable[[socket.socket], bytes]) -> Iterator[int]:
    """Yield the port of a server for one connection, which must not learn the password."""

    def serve(listener: socket.socket) -> bytes:
        with listener.accept()[0] as stream:
            stream.settimeout(60)
            return talk(stream)

    with socket.create_server((HOST, 0)) as listener, ThreadPoolExecutor(1) as pool:
        listener.settimeout(60)
        heard = pool.submit(serve, listener)
        yield listener.getsockname()[1]
        assert PASSWORD.encode() not in heard.result()


def ask_as_postgresql(tls: ssl.SSLContext | None, stream: socket.socket) -> bytes:
    """Ask for the password in plain text, and return the answer."""
    assert stream.recv(8) == _ASKS_FOR_TLS
    stream.sendall(b"S" if tls else b"N")
    with tls.wrap_socket(stream, server_side=True) if tls else stream as channel:
        channel.recv(4_096)
        channel.sendall(_SEND_PLAIN_PASSWORD)
        with suppress(OSError):
            return channel.recv(4_096)
    return b""


@pytest.mark.parametrize("has_tls", [False, True])
def test_false_database_gets_no_password(tmp_path: Path, *, has_tls: bool) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    (tmp_path / "own.pem").write_bytes(make_client_port(make_authority(), HOST))
    context.load_cert_chain(tmp_path / "own.pem")

    with false_server(partial(ask_as_postgresql, context if has_tls else None)) as port:
        address = f"postgresql://web:{PASSWORD}@{HOST}:{port}/quorumbook?gssencmode=disable"
        with (
            pytest.raises(UnprovenServerError, match="got no password"),
            closing(open_database(address)) as database,
            database.transaction(),
        ):
            pass


@pytest.mark.parametrize(
    ("settings", "binding"),
    [
        ({"host": "db.example", "sslmode": "require"}, "require"),
        ({"host": "localhost,db.example"}, "require"),
        ({"host": "localhost", "hostaddr": "192.0.2.1"}, "require"),
        ({"host": "db.example", "sslmode": "verify-ca"}, "require"),
        ({"host": "db.example", "sslmode": "verify-full"}, None),
        ({"host": "db.example", "channel_binding": "disable"}, "disable"),
        ({"host": "db.example", "password": "", "passfile": "/missing"}, None),
        ({"host": "/run/postgresql"}, None),
        ({"host": "127.0.0.1"}, None),
    ],
    ids=str,
)
def test_proof_is_demanded_wherever_a_password_leaves_the_machine(
    settings: dict[str, str], binding: str | None
) -> None:
    assert demanding_proof({"password": PASSWORD, **settings}).get("channel_binding") == binding


def test_nats_server_without_tls_gets_no_password() -> None:
    pytest.importorskip("nats")
    from quorumbook.cluster.services.history.nats_connection import NatsConnection, NatsOptions  # noqa: PLC0415 - it needs the client

    def ask(stream: socket.socket) -> bytes:
        stream.sendall(b'INFO {"auth_required": true}\r\n')
        return stream.recv(4_096)

    async def connect(port: int) -> None:
        await NatsConnection().open(f"nats://publisher:{PASSWORD}@{HOST}:{port}", NatsOptions())

    with false_server(ask) as port, pytest.raises(BrokerSetupError, match="secure connection"):
        asyncio.run(connect(port))


def test_receiver_of_traces_without_tls_gets_no_token(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_HEADERS", f"Authorization={PASSWORD}")

    with pytest.raises(ValueError, match="without TLS"):
        open_sender(f"http://{HOST}:4318", {})
