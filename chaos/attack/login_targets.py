"""Fuzz targets for the login, in the node and in the client."""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from typing import Any, Final

from quorumbook.chaos.attack.client_port_targets import client_frames, cut_of, node_frames
from quorumbook.chaos.attack.small_node import (
    CLUSTER_ID,
    OPERATOR,
    TRADER,
    SilentTransport,
    SmallNode,
)
from quorumbook.chaos.attack.target import BrokenPromiseError, Target
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Connection as ClientConnection
from quorumbook.client.wallet import Wallet
from quorumbook.node.domain.rights import Rights
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.protocol import encoding, handshake, messages
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.wallet.registration import Registration, SigningDomain

_ANSWER_BYTES_MAX: Final = 1 << 20
_TURNS: Final = 400


class LoopRunner:
    """Runs a batch on one event loop, and collects the exceptions that the loop catches."""

    def __init__(self, judge: Callable[[SmallNode, bytes], None]) -> None:
        """Judge each input with `judge`."""
        self._judge = judge
        self._loop: asyncio.AbstractEventLoop | None = None
        self._node: SmallNode | None = None

    def __call__(self, inputs: Sequence[bytes]) -> None:
        """Judge `inputs`, and what they left behind on the loop."""
        if self._loop is None:
            self._loop = asyncio.new_event_loop()
            self._node = self._run(_make())
        assert self._node is not None
        self._run(self._all(self._node, inputs))

    def _run(self, work: Coroutine[Any, Any, Any]) -> Any:  # noqa: ANN401 - as the coroutine says
        assert self._loop is not None
        return self._loop.run_until_complete(work)

    async def _all(self, node: SmallNode, inputs: Sequence[bytes]) -> None:
        for data in inputs:
            self._judge(node, data)
        for _ in range(_TURNS):  # The loop answers a few questions a turn.
            await asyncio.sleep(0)
        uncaught, node.uncaught[:] = list(node.uncaught), []
        if uncaught:
            raise BrokenPromiseError(f"uncaught on the loop: {uncaught[0]}")


async def _make() -> SmallNode:
    return SmallNode()


def recorded_logins() -> list[bytes]:
    """Return logins that were valid on another connection, and other handshake messages."""
    logins, public = [], b""
    for key in (OPERATOR, TRADER):
        public = bytes(key.verify_key)
        for purpose, session, window in ((messages.TRADE, 0, 64), (messages.READ, 0, 0)):
            statement = login_statement(
                CLUSTER_ID, 1, b"n" * 32, 1, purpose, session, window, public
            )
            signature = key.sign(statement).signature
            logins.append(encoding.encode_login(1, purpose, session, window, public, signature))
    domain = SigningDomain(CLUSTER_ID)
    wallet = Wallet(b"w" * 32)
    registration = Registration(domain, wallet.address, public, Rights.TRADE, 1 << 62, 1)
    register = encoding.encode_register(1, registration.said(), wallet.sign(registration))
    return [*logins, register, encoding.encode_heartbeat(), encoding.encode_logout()]


def _serve_all(connection: Connection) -> None:
    """Serve what would wait for its turn on the loop."""
    while connection.has_more:
        connection.serve_one()


def _judge_stranger(node: SmallNode, data: bytes) -> None:
    """Let nobody in, and admit no command, whatever a stranger sends."""
    connection = node.connect()
    cut = cut_of(data)
    connection.data_received(data[:cut])
    connection.data_received(data[cut:])
    _serve_all(connection)
    state = connection.handshake.state
    connection.connection_lost(None)
    if state in {handshake.OPENING, handshake.TRADING, handshake.READING}:
        raise BrokenPromiseError("a stranger was let in")
    if node.drop_commands():
        raise BrokenPromiseError("a stranger's command was admitted")


def _judge_client(node: SmallNode, data: bytes) -> None:
    """Answer a client that is in within bounds, or refuse, whatever it sends."""
    connection = node.connect()
    key = TRADER if cut_of(data) & 1 else OPERATOR
    node.name(connection, key)
    connection.handshake.state = handshake.AUTHENTICATING
    if cut_of(data) & 2:
        connection.handshake.take(handshake.READER_ACCEPTED)
        connection.accept_reading(node.venue.log_index)
    else:
        connection.handshake.take(handshake.SESSION_RESUMED)
        connection.accept_trading(2, 64, 6, node.venue.log_index)
    transport = connection._transport  # noqa: SLF001 - the seam of sockets
    assert isinstance(transport, SilentTransport)
    connection.data_received(data)
    _serve_all(connection)
    connection.connection_lost(None)
    node.drop_commands()
    if transport.written > _ANSWER_BYTES_MAX:
        raise BrokenPromiseError(f"{transport.written} bytes were sent in answer to {len(data)}")


def _judge_node(node: SmallNode, data: bytes) -> None:
    """Demand that a client never raises, whatever its node sends."""
    del node
    connection = ClientConnection(ClientTiming())
    connection.connection_made(SilentTransport())
    cut = cut_of(data)
    connection.data_received(data[:cut])
    connection.data_received(data[cut:])
    connection.connection_lost(None)


def login_targets() -> list[Target]:
    """Return the decoders around the login."""
    gateway = (
        "connection",
        "session_opening",
        "registrations",
        "queries.queries",
        "feeds.feeds",
    )
    modules_used = tuple(f"quorumbook.node.gateway.{name}" for name in gateway)
    queries = [
        encoding.encode_query(place, subject, 1, 1, place & 1, 0, 0)
        for place, subject in enumerate(messages.Subject)
    ]
    subscribed = [
        encoding.encode_subscribe(feed, feed, stream, options, log_index, 0)
        for feed in messages.Feed
        for stream, options, log_index in ((0, 0, 0), (1, 0, 1), (1, 1, 0))
    ]
    return [
        Target(
            "login",
            "a stranger's bytes at the node",
            modules_used,
            recorded_logins(),
            LoopRunner(_judge_stranger),
        ),
        Target(
            "client",
            "a client's bytes after its login",
            modules_used,
            client_frames() + queries + subscribed,
            LoopRunner(_judge_client),
        ),
        Target(
            "client-connection",
            "a node's bytes at the client",
            ("quorumbook.client.transport.connection",),
            node_frames(),
            LoopRunner(_judge_node),
        ),
    ]
