"""Clients sign by themselves, and the gateway keeps their writes whole."""

import asyncio
import functools
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager

import pytest
import uvloop
from blake3 import blake3
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.client import Client, ClientTiming
from quorumbook.client.errors import CommandRefusedError, NotConnectedError, SessionLostError
from quorumbook.client.transport.write_coalescing import WriteCoalescing
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent
from quorumbook.node.engine.authority.signed_writes import read_run
from quorumbook.node.gateway.command_queue import Backlog, CommandQueue
from quorumbook.node.gateway.queries.venue_reads import VenueReads
from quorumbook.node.protocol import messages, refusals
from quorumbook.node.protocol.encoding import encode_heartbeat, encode_key_register
from quorumbook.node.protocol.framing import FrameScanner
from quorumbook.node.wallet.registration import SigningDomain
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.node.raw_client import RawClient, parse_reply
from tests.support.node.single_node import SingleNode, single_node
from tests.support.signed_writes import (
    ACCOUNTS,
    ALICE,
    BOB,
    WALLETS,
    SigningVenue,
    Write,
    signed_write,
)

pytestmark = pytest.mark.integration

CONTEXT = (32 | messages.TRACE_CONTEXT << 32).to_bytes(8, "little") + b"t" * 24


def write(first: int, count: int = 1, session: int = 7, time_ns: int = 0) -> Write:
    frames = [
        c.buy_yes(ACCOUNTS[ALICE], 1, 100, 1, name).frame(name)
        for name in range(first, first + count)
    ]
    return signed_write(ALICE, bytes(16), session, frames, time_ns)


def scanner_of(window: int = 1_024) -> FrameScanner:
    scanner = FrameScanner(4_096)
    scanner.open(7, 1, window, signs=True)
    return scanner


@given(cuts=st.lists(st.integers(0, 600)))
def test_scanner_returns_only_whole_writes_however_they_arrive(cuts: list[int]) -> None:
    first, second = write(1, 3), write(4, 2)
    data = first.wire + encode_heartbeat() + CONTEXT + second.wire
    scanner, chunks, contexts = scanner_of(), [], []
    places = [0, *sorted(cuts), len(data)]
    for start, end in zip(places, places[1:], strict=False):  # noqa: RUF007 - with the slices
        scanner.feed(data[start:end])
        assert not scanner.refusal
        if scanner.count:
            chunks.append(scanner.records)
            contexts = scanner.contexts
    one, two = b"".join(first.records), b"".join(second.records)
    assert chunks in ([one, two], [one + two])
    assert contexts == [CONTEXT + second.frames[0][:16]]


@pytest.mark.parametrize(
    ("sent", "refusal", "resend_from"),
    [(write(3, 2), refusals.SEQUENCE_GAP, 2), (write(1, 17), refusals.WINDOW_EXCEEDED, 1)],
)
def test_write_is_skipped_as_a_whole(sent: Write, refusal: int, resend_from: int) -> None:
    scanner = scanner_of(window=16)
    scanner.feed(write(1).wire)
    scanner.feed(sent.wire)
    assert (scanner.count, scanner.refusal, scanner.resend_from) == (0, refusal, resend_from)
    scanner.feed(write(1, 16).wire)
    assert (scanner.count, scanner.writes, scanner.expected) == (17, 1, 17)


def of_frames(*frames: bytes) -> bytes:
    return signed_write(ALICE, bytes(16), 7, frames, 0).wire


ONE, TWO, THREE = write(1, 3).frames


@pytest.mark.parametrize(
    ("sent", "refusal"),
    [
        (ONE, refusals.SIGNATURE_REQUIRED),
        (write(1, session=8).wire, refusals.MESSAGE_INVALID),
        (write(1, 342).wire, refusals.MESSAGE_INVALID),
        (of_frames(), refusals.MESSAGE_INVALID),
        (of_frames(ONE, TWO[:-8]), refusals.MESSAGE_INVALID),
        (of_frames(ONE, TWO[:4]), refusals.MESSAGE_INVALID),
        (of_frames(ONE, CONTEXT, TWO), refusals.MESSAGE_INVALID),
        (of_frames(ONE, write(2).wire), refusals.MESSAGE_INVALID),
        (of_frames(ONE, THREE), refusals.SEQUENCE_INVALID),
        (of_frames(ONE, TWO[:4] + b"\x7f" + TWO[5:]), refusals.FRAME_TYPE_UNKNOWN),
    ],
    ids=range(10),
)
def test_malformed_write_closes_the_connection(sent: bytes, refusal: int) -> None:
    scanner = scanner_of()
    scanner.feed(sent)
    assert (scanner.count, scanner.refusal) == (0, refusal)


def queued(*writes: Write, turn_bytes: int = 65_536) -> CommandQueue:
    queue, backlog = CommandQueue(turn_bytes, lambda: None), Backlog()
    backlog.is_signed = True
    records = [record for one in writes for record in one.records]
    queue.add(backlog, b"".join(records), len(records))
    return queue


@pytest.mark.parametrize(("turn_bytes", "entry_bytes"), [(100, 65_536), (65_536, 4_072)])
def test_write_that_is_larger_than_a_turn_or_an_entry_stays_whole(
    turn_bytes: int, entry_bytes: int
) -> None:
    writes = [write(1, 341), write(342, 341)]
    queue, parts = queued(*writes, turn_bytes=turn_bytes), []
    while taken := queue.take(entry_bytes):
        parts += taken[0]
    assert parts == [b"".join(one.records) for one in writes]
    assert (queue.size, queue.count) == (0, 0)


def test_entry_gets_no_more_signatures_than_the_engine_verifies() -> None:
    queue = queued(*[write(1)] * 300)
    register = encode_key_register(WALLETS[BOB].register(SigningDomain(bytes(16)), bytes(32), 1))
    for _ in range(260):
        queue.add_internal(register)
    counts = [taken[1] for taken in iter(lambda: queue.take(1 << 20), None)]
    assert counts == [256, 4 + 2 * 252, 2 * 48]


def linked(links: list[bool]) -> list[Write]:
    """Return a write for each value, which says whether it includes the hash of the one before."""
    writes = [write(1)]
    for is_linked in links:
        last = writes[-1]
        previous = last.hash if is_linked else bytes(32)
        writes.append(last._replace(header=last.header[:32] + previous + last.header[64:]))
        writes[-1] = writes[-1]._replace(hash=blake3(writes[-1].header[16:64] + ONE).digest())
    return writes[1:]


def test_backlog_of_small_linked_writes_leaves_in_one_entry() -> None:
    queue = queued(*linked([True] * 1_000))
    assert [taken[1] for taken in iter(lambda: queue.take(1 << 20), None)] == [2_000]


@given(
    links=st.lists(st.booleans(), max_size=4),
    together=st.integers(1, 300),
    turn_bytes=st.integers(100, 65_536),
)
def test_client_that_omits_links_cannot_exceed_the_signatures_of_an_entry(
    links: list[bool], together: int, turn_bytes: int
) -> None:
    writes = [b"".join(one.records) for one in linked([False, *links] * 300)]
    queue, backlog = CommandQueue(turn_bytes, lambda: None), Backlog()
    backlog.is_signed = True
    for first in range(0, len(writes), together):
        arrived = writes[first : first + together]
        queue.add(backlog, b"".join(arrived), 2 * len(arrived))

    entries = [b"".join(taken[0]) for taken in iter(lambda: queue.take(1 << 20), None)]

    assert (b"".join(entries), queue.count) == (b"".join(writes), 0)
    for entry in entries:
        offset = signatures = 0
        while run := read_run(entry, offset, len(entry)):
            offset, signatures = run[-1].end, signatures + 1
        assert offset == len(entry)
        assert signatures <= 256


class Exchange:
    """A node with a protected venue."""

    def __init__(self, venue: SigningVenue, node: SingleNode) -> None:
        self.venue, self.node = venue, node

    def switch(self) -> None:
        votes = [self.venue.record(r.SignaturesRequire(), one) for one in self.venue.operators]
        self.node.commit(votes[1:], 2)
        assert self.node.venue.requires_signatures

    def client(self, ahead_seconds: int = 0) -> Client:
        timing = ClientTiming(wall_ns=lambda: self.node.venue.stamp_ns + ahead_seconds * 10**9)
        return Client([("127.0.0.1", self.node.port)], ALICE, timing=timing)

    @property
    def orders(self) -> int:
        market = self.node.venue.market(1)
        assert market is not None
        return market.order_count


@asynccontextmanager
async def exchange(*, switched: bool = True) -> AsyncIterator[Exchange]:
    venue = SigningVenue()
    async with single_node(venue=venue.venue) as node:
        made = Exchange(venue, node)
        if switched:
            made.switch()
        try:
            yield made
        finally:
            await RawClient.close_all()


def in_loop[**P](test: Callable[P, Coroutine[None, None, None]]) -> Callable[P, None]:
    @functools.wraps(test)
    def run(*args: P.args, **kwargs: P.kwargs) -> None:
        uvloop.run(asyncio.wait_for(test(*args, **kwargs), 60))

    return run


async def buy(client: Client) -> None:
    await client.orders.place(1, Intent.BUY_YES, 100, 1_000)


@in_loop
async def test_orders_on_their_way_at_the_switch_are_signed_and_run_once() -> None:
    async with exchange(switched=False) as one, one.client() as client:
        await buy(client)
        assert client.session.signer is None
        one.node.pause_commits()
        waiting = asyncio.gather(*(buy(client) for _ in range(500)))
        while one.node.gateway.command_queue.count < 500:
            await asyncio.sleep(0.001)

        one.switch()
        one.node.resume_commits()
        await waiting

        assert (one.orders, client.session.reconnections) == (501, 1)
        assert (await client.queries.signing()).required


@in_loop
async def test_lone_orders_and_lone_cancels_are_signed() -> None:
    async with exchange() as one, one.client() as client:
        for _ in range(20):
            await buy(client)
        assert (client.session.sends_alone, one.orders) == (True, 20)
        await client.orders.cancel_all()
        assert (one.orders, client.session.reconnections) == (0, 0)


@pytest.mark.parametrize("ending", ["flush", "close"])
@in_loop
async def test_delayed_write_leaves_at_once_on_request(
    ending: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with exchange() as one, one.client() as client:
        await buy(client)
        monkeypatch.setattr(WriteCoalescing, "_delay", lambda _: 3_600)
        session = client.session
        cancel = session.write(lambda frames: frames.cancel_all(ACCOUNTS[ALICE], 0, 0, 0))
        session.flush_soon()
        await asyncio.sleep(0)
        assert (session.queue.sent, session.queue.next_sequence) == (cancel, cancel + 1)

        if ending == "flush":
            session.flush()
        else:
            await session.close()

        while one.orders:
            await asyncio.sleep(0.001)


@in_loop
async def test_traced_commands_begin_writes_of_their_own() -> None:
    async with exchange() as one, one.client() as client:
        for name in range(1, 7):
            client.session.send(
                lambda f, name=name: f.place(ACCOUNTS[ALICE], 1, name, 100, 1, 1, 1),  # type: ignore[misc]
                CONTEXT * (name % 2),
            )
        await client.session.drained()
        assert (one.orders, client.session.reconnections) == (6, 0)


@in_loop
async def test_write_that_has_expired_in_the_queue_is_signed_again() -> None:
    async with exchange() as one, one.client() as client:
        one.node.pause_commits()
        waiting = asyncio.ensure_future(buy(client))
        while not one.node.gateway.command_queue.count:
            await asyncio.sleep(0.001)

        one.node.begins_ns = one.node.venue.stamp_ns + 31 * 10**9
        one.node.resume_commits()
        await waiting

        assert (one.orders, client.session.reconnections) == (1, 1)


@pytest.mark.parametrize("seconds", [-40, 40])
@in_loop
async def test_client_with_a_wrong_clock_gets_the_reason(seconds: int) -> None:
    async with exchange() as one, one.client(seconds) as client:
        with pytest.raises(SessionLostError, match=r"WRITE_EXPIRED.*check this machine's clock"):
            await buy(client)
        assert one.orders == 0


@in_loop
async def test_command_that_no_node_takes_is_left_out_of_its_write() -> None:
    async with exchange() as one, one.client() as client:
        wrong = client._sender.execute(lambda f: f.repeat(126, bytes(8)))
        results = await asyncio.gather(buy(client), wrong, buy(client), return_exceptions=True)
        assert [type(result) for result in results].count(CommandRefusedError) == 1
        assert one.orders == 2


@in_loop
async def test_client_signs_nothing_else_in_the_place_of_a_valid_command(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with exchange() as one, one.client() as client:
        await buy(client)
        monkeypatch.setattr(
            one.node.gateway.command_queue,
            "add",
            lambda *_: one.node.gateway._services.replies.taker(client.session.number).refuse(  # type: ignore[union-attr]
                refusals.FRAME_SIZE_MISMATCH
            ),
        )
        with pytest.raises(SessionLostError, match="FRAME_SIZE_MISMATCH"):
            await client.orders.cancel_all()


@in_loop
async def test_node_that_hides_the_switch_for_a_while_gets_no_cancel_left_out(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with exchange() as one:
        gateway, cuts = one.node.gateway, []

        def cut(*_: object) -> None:
            cuts.append(gateway._services.replies.taker(client.session.number))
            if len(cuts) == 3:  # The client now believes that the cancel is malformed.
                monkeypatch.undo()
            cuts[-1].refuse(refusals.FRAME_SIZE_MISMATCH)  # type: ignore[union-attr]

        monkeypatch.setattr(VenueReads, "requires_signatures", False)
        monkeypatch.setattr(gateway.command_queue, "add", cut)
        async with one.client() as client:
            cancel = client.orders.cancel_all()
            results = await asyncio.gather(cancel, buy(client), return_exceptions=True)

        assert (len(cuts), one.orders) == (3, 0)
        assert [type(result) for result in results] == [SessionLostError] * 2


@in_loop
async def test_bad_signature_closes_the_connection_and_uses_no_sequence() -> None:
    async with exchange() as one:
        raw = await RawClient.connect_trader(one.node.port, ALICE)
        genuine = write(1, session=raw.session, time_ns=one.node.venue.stamp_ns)

        raw.send(genuine._replace(header=genuine.header[:-1] + b"\1").wire)

        refused = await raw.read_refusal()
        assert (refused.reason, refused.detail) == (refusals.WRITE_REFUSED, Code.SIGNATURE_INVALID)
        assert await raw.is_disconnected()
        session = one.node.venue.session(raw.session)
        assert session is not None
        assert session.next_sequence == 1


@pytest.mark.parametrize("is_later", [False, True], ids=["logged in before", "logged in after"])
@in_loop
async def test_old_client_gets_a_session_and_is_refused_when_it_writes(*, is_later: bool) -> None:
    async with exchange(switched=is_later) as one:
        raw = await RawClient.connect_trader(one.node.port, ALICE)
        if not is_later:
            raw.send(ONE)
            assert parse_reply((await raw.read_frame())[1]).code == Code.OK
            one.switch()

        raw.send(ONE if is_later else TWO)

        assert (await raw.read_refusal()).reason == refusals.SIGNATURE_REQUIRED
        again = await RawClient.connect(one.node.port)
        again.send(again.login_frame(ALICE, session=raw.session))
        assert (await again.read_refusal()).reason == refusals.VERSION_UNSUPPORTED


@in_loop
async def test_program_can_refuse_to_sign_after_a_login() -> None:
    async def refuse() -> None:
        raise NotConnectedError("no second node")

    async with exchange() as one:
        client = one.client()
        client.session.before_signing = refuse
        with pytest.raises(NotConnectedError, match="no second node"):
            await client.open()
        await client.close()
