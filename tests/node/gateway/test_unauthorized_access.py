"""Unauthorized requests at the client port, the peer port and the operator page."""

import asyncio
import struct
from collections.abc import Awaitable, Callable
from http.client import HTTPConnection

import pytest
from blake3 import blake3
from nacl.signing import SigningKey

from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.consensus.peers.peer_handshake import MAGIC, PROTOCOL_VERSION
from quorumbook.node.consensus.peers.peer_messages import NewerTerm, PreVoteRequest
from quorumbook.node.consensus.peers.peer_wire import MAC_SIZE, MAX_BODY, PeerWire, frame_header
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol import encoding, messages
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.login import login_statement
from quorumbook.node.protocol.refusals import Refusal
from quorumbook.node.telemetry.http_page import OperatorPage
from tests.node.consensus.peers import test_idle_connections as peers
from tests.node.telemetry.test_telemetry import readings
from tests.support.node.gateway_node import (
    BUY_YES,
    expect_refusal,
    place,
    replies,
    set_up_market,
    with_single_node,
)
from tests.support.node.raw_client import READ, TRADE, RawClient
from tests.support.node.single_node import CLUSTER_ID, TRADERS, SingleNode

pytestmark = pytest.mark.integration

CURVE_ORDER = (1 << 252) + 27742317777372353535851937790883648493
OWNER, OTHER = TRADERS[:2]


# At the client port, without having logged in.


def signed(
    client: RawClient, signer: SigningKey, cluster_id: bytes = CLUSTER_ID, session: int = 0
) -> bytes:
    """Return a login in the owner's name that `signer` has signed for a cluster."""
    public = bytes(OWNER.verify_key)
    terms = (client.node, client.nonce, 1, TRADE, session, 64, public)
    signature = signer.sign(login_statement(cluster_id, *terms)).signature
    return encoding.encode_login(1, TRADE, session, 64, public, signature)


def malleated(client: RawClient) -> bytes:
    """Return a login with a non-canonical signature: the curve order is added to S."""
    frame = signed(client, OWNER)
    return frame[:-32] + (int.from_bytes(frame[-32:], "little") + CURVE_ORDER).to_bytes(
        32, "little"
    )


def with_another(client: RawClient, layout: str, offset: int, value: int, purpose: int) -> bytes:
    """Return a login that was changed after it was signed."""
    frame = bytearray(client.login_frame(OWNER, purpose=purpose, window=64))
    struct.pack_into(layout, frame, offset, value)
    return bytes(frame)


FORGED: dict[str, Callable[[RawClient], bytes]] = {
    "signed with another's key": lambda client: signed(client, OTHER),
    "signed for another cluster": lambda client: signed(client, OWNER, bytes(16)),
    "malleated signature": malleated,
    "trade where reading was signed": lambda client: with_another(
        client, "<h", messages.LOGIN_PURPOSE, TRADE, READ
    ),
    "a larger window than was signed": lambda client: with_another(
        client, "<i", messages.LOGIN_WINDOW, 65, TRADE
    ),
}


@with_single_node()
async def test_forged_login_is_refused_counted_and_audited(node: SingleNode) -> None:
    await set_up_market(node)
    owner = await RawClient.connect_trader(node.port, OWNER)
    index = node.venue.log_index
    for number, (name, forge) in enumerate(FORGED.items(), 1):
        client = await RawClient.connect(node.port)
        assert await expect_refusal(client, forge(client)) == Refusal.SIGNATURE_INVALID, name
        assert node.gateway.counters.refusals[Refusal.SIGNATURE_INVALID] == number
        assert node.audited("login_refused", "reason") == ["SIGNATURE_INVALID"] * number
    thief = await RawClient.connect(node.port)
    resumption = signed(thief, OTHER, session=owner.session)
    assert await expect_refusal(thief, resumption) == Refusal.SIGNATURE_INVALID
    assert node.venue.log_index == index


def session_open(**changed: int) -> bytes:
    """Return the command with which a leader opens a session, as a frame."""
    record = encoding.encode_session_open(bytes(OWNER.verify_key), 64, bytes(32), bytes(64))
    frame = bytearray(record[commands.RECORD_FRAME :])
    if "sequence" in changed:
        struct.pack_into("<q", frame, commands.COMMAND_SEQUENCE, changed["sequence"])
    return bytes(frame)


def written(write: Callable[[CommandFrames], None], sequence: int = 1) -> bytes:
    """Return a command's frame."""
    frames = CommandFrames(sequence)
    write(frames)
    return frames.take()


ORDER = written(lambda frames: place(frames, 1, BUY_YES, 4_000, 1))
FORBIDDEN_FRAMES = {
    "an order": ORDER,
    "a mass cancel": written(lambda frames: frames.cancel_all(1, 0, 0, 0)),
    "an operator's command": written(lambda frames: frames.deposit(1, 1_000_000, 9)),
    "a log record": struct.pack("<ii", 1, 0) + ORDER,
    "SESSION_OPEN": session_open(),
    "SESSION_OPEN with a sequence": session_open(sequence=1),
    "LOGIN_ACCEPTED": encoding.encode_login_accepted(1, 64, 1, 1, 1, 1, 1, TRADE, 1),
    "CHALLENGE": encoding.encode_challenge(1, 1, 1, bytes(16), bytes(32), 1, 1),
    "REFUSED": encoding.encode_refused(1, closing=True),
    "a reply": struct.pack("<ihh", 48, 128, 0) + bytes(40),
    "an event": struct.pack("<ihh", 48, 160, 0) + bytes(40),
}


@pytest.mark.parametrize("reader", [False, True], ids=["stranger", "reader"])
def test_commands_and_node_messages_are_refused_without_a_trade_login(*, reader: bool) -> None:
    @with_single_node()
    async def run(node: SingleNode) -> None:
        await set_up_market(node)
        index = node.venue.log_index
        for name, data in FORBIDDEN_FRAMES.items():
            if reader:
                client = await RawClient.connect_reader(node.port, OWNER)
            else:
                client = await RawClient.connect(node.port)
            client.send(data)
            assert (await client.read_refusal()).closing, name
            assert await client.is_disconnected(), name
        assert node.venue.log_index == index

    run()


# Traders who exceed their permissions.


@with_single_node()
async def test_queries_and_subscriptions_for_other_accounts_are_refused(node: SingleNode) -> None:
    await set_up_market(node)
    questions = [
        encoding.encode_query(1, subject, 2, 0, 0, 0, 0)
        for subject in (messages.ACCOUNT, messages.POSITIONS, messages.OPEN_ORDERS)
    ]
    questions += [
        encoding.encode_query(1, messages.ACCOUNTS, 0, 0, 0, 0, 0),
        encoding.encode_subscribe(1, messages.EXECUTIONS, 2, 0, 0, 0),
        encoding.encode_subscribe(1, messages.EXECUTIONS, 0, 0, 0, 0),
        encoding.encode_subscribe(1, messages.VENUE, 0, 0, 0, 0),
    ]
    for question in questions:
        client = await RawClient.connect_reader(node.port, OWNER)
        client.send(question)
        assert (await client.read_refusal()).reason == Refusal.NOT_PERMITTED


@with_single_node()
async def test_admin_commands_and_commands_on_other_accounts_are_rejected(node: SingleNode) -> None:
    await set_up_market(node)
    trader = await RawClient.connect_trader(node.port, OWNER)
    frames = CommandFrames(1)
    frames.account_open(1, bytes(20), bytes(32))
    frames.deposit(1, 1_000_000, 9)
    frames.event_create(exclusive=True, name="mine")
    frames.market_create(1, 1, 0, 0, "mine")
    for command in (commands.MARKET_HALT, commands.MARKET_CLOSE, commands.MARKET_VOID):
        frames.lifecycle(command, 1, 0)
    frames.lifecycle(commands.MARKET_RESOLVE, 1, 10_000)
    frames.key_grant(3, 0, bytes(32))
    frames.configure(1, 1)
    frames.checkpoint()
    operators = frames.count
    for account in (2, 0, -1, 99):
        place(frames, account, BUY_YES, 4_000, 1)
        frames.cancel(account, 1, 1, 0)
        frames.reduce(account, 1, 1, 0, 1)
        frames.cancel_all(account, 0, 0, 0)
        frames.split(account, 1, 1)
        frames.merge(account, 1, 1)
    count = frames.count
    keys = node.venue.state.key_count
    trader.send(frames.take())
    codes = [reply.code for reply in await replies(trader, count)]

    assert codes == [Code.NOT_PERMITTED] * count
    assert node.venue.state.key_count == keys
    assert len(node.audited("attempt", "command")) == operators


# At the port for peers.


class Refusing(peers.Recorder):
    """Also records the errors of refused peers."""

    def peer_refused(self, error: ConsensusError) -> None:
        """Record the type of the error."""
        self.events.append(type(error).__name__)


HELLO = struct.Struct("<8sHHii32s32s")


def framed(body: bytes) -> bytes:
    """Return a frame of the handshake."""
    return struct.pack("<I", len(body)) + body


def hello(
    magic: bytes = MAGIC,
    version: int = PROTOCOL_VERSION,
    sender: int = 2,
    receiver: int = 1,
    genesis: bytes = peers.ONE.genesis_hash,
) -> bytes:
    """Return a peer's hello frame, valid unless an argument is changed."""
    return framed(HELLO.pack(magic, version, 0, sender, receiver, bytes(32), genesis))


INVALID_HELLOS = {
    "HTTP": b"GET /status HTTP/1.1\r\nHost: node\r\n\r\n",
    "TLS": b"\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03" + bytes(300),
    "not our protocol": hello(magic=bytes(8)),
    "older version": hello(version=PROTOCOL_VERSION - 1),
    "newer version": hello(version=PROTOCOL_VERSION + 1),
    "another cluster": hello(genesis=b"x" * 32),
    "no member": hello(sender=9),
    "the node itself": hello(sender=1),
    "looking for another node": hello(receiver=3),
}
Prove = Callable[[bytes, bytes], bytes]
"""Makes a proof of the transcript and of the node's own proof."""
PROOFS: dict[str, Prove] = {
    "wrong key": lambda transcript, _: blake3(b"dialer" + transcript, key=b"x" * 32).digest(),
    "zeros": lambda *_: bytes(32),
    "nothing": lambda *_: b"",
    "too short": lambda *_: bytes(31),
    "too long": lambda *_: bytes(64),
    "the node's own": lambda _, proof: proof,
}


def at_peer_port(talk: Callable[[int, Refusing], Awaitable[None]]) -> None:
    """Run `talk` against the port of node 1."""

    async def run() -> None:
        recorder = Refusing()
        async with asyncio.timeout(peers.DEADLINE), peers.node_one(recorder) as port:
            await talk(port, recorder)

    asyncio.run(run())


async def end_of(reader: asyncio.StreamReader) -> None:
    """Wait until the node has closed the connection."""
    try:
        while await reader.read(1 << 16):
            pass
    except ConnectionResetError:
        return


@pytest.mark.parametrize("data", INVALID_HELLOS.values(), ids=INVALID_HELLOS)
def test_peer_connection_with_an_invalid_hello_is_closed(data: bytes) -> None:
    async def talk(port: int, recorder: Refusing) -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        writer.write(data)
        await end_of(reader)
        writer.close()
        assert not any("there" in one for one in recorder.events)

    at_peer_port(talk)


@pytest.mark.parametrize("prove", PROOFS.values(), ids=PROOFS)
def test_peer_without_a_valid_proof_of_the_cluster_key_is_refused(prove: Prove) -> None:
    async def talk(port: int, recorder: Refusing) -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        writer.write(hello())
        (size,) = struct.unpack("<I", await reader.readexactly(4))
        reply = await reader.readexactly(size)
        body, proof = reply[: HELLO.size], reply[HELLO.size :]
        writer.write(framed(prove(blake3(hello()[4:] + body).digest(), proof)))
        await end_of(reader)
        writer.close()
        assert recorder.events == ["PeerRefusedError"]

    at_peer_port(talk)


def skipping(wire: PeerWire, _: PeerWire) -> bytes:
    """Leave out one frame."""
    wire.encode_frame(NewerTerm(0))
    return b"".join(wire.encode_frame(NewerTerm(0)))


BROKEN: dict[str, Callable[[PeerWire, PeerWire], bytes]] = {
    "repeated frame": lambda wire, _: b"".join(wire.encode_frame(NewerTerm(0))) * 2,
    "skipped frame": skipping,
    "frame of another connection": lambda _, other: b"".join(
        other.encode_frame(PreVoteRequest(9, 9, 9))
    ),
    "empty frame": lambda *_: frame_header(0) + bytes(MAC_SIZE),
    "frame that is too long": lambda *_: frame_header(MAX_BODY + 1) + bytes(MAC_SIZE),
}


@pytest.mark.parametrize("encode", BROKEN.values(), ids=BROKEN)
def test_authenticated_peer_that_sends_an_invalid_frame_is_disconnected(
    encode: Callable[[PeerWire, PeerWire], bytes],
) -> None:
    async def talk(port: int, recorder: Refusing) -> None:
        _, first, other = await peers.connect_as(port, 3)
        reader, writer, wire = await peers.connect_as(port, 2)
        writer.write(encode(wire, other))
        await end_of(reader)
        assert "WireError" in recorder.events
        for one in (first, writer):
            one.close()

    at_peer_port(talk)


# At the operators' page.


@pytest.mark.parametrize("method", ["POST", "PUT", "DELETE", "PATCH", "OPTIONS", "TRACE"])
def test_operator_page_refuses_methods_other_than_reads(method: str) -> None:
    assert status_of(method, "/status") >= 400


@pytest.mark.parametrize(
    "target",
    [
        "/../cluster.key",
        "/%2e%2e/operator.key",
        "/node.toml",
        "//etc/passwd",
        "/STATUS",
        "/status;a",
    ],
)
def test_operator_page_serves_no_files_or_unknown_paths(target: str) -> None:
    assert status_of("GET", target) >= 400


def status_of(method: str, target: str) -> int:
    """Return the status with which a page answers."""
    page = OperatorPage("127.0.0.1", 0, readings)
    page.start()
    try:
        connection = HTTPConnection("127.0.0.1", page.port, timeout=30)
        connection.request(method, target, body=b"" if method == "GET" else b"{}")
        status = connection.getresponse().status
        connection.close()
        return status
    finally:
        page.stop()
