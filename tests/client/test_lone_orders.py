"""The short path for lone orders must do what the ordinary one does, whatever arrives meanwhile."""

import asyncio
import random
from typing import Any, Final, cast

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from nacl.signing import SigningKey

from quorumbook.client import (
    Client,
    ClientTiming,
    OutcomeUnknownError,
    SessionLostError,
    SessionOverError,
)
from quorumbook.client.errors import WrongContextError
from quorumbook.client.formats.messages import REPLY
from quorumbook.client.replies import Reply
from quorumbook.client.tracing import trace_context
from quorumbook.client.transport.connection import Connection
from quorumbook.node.domain import replies
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import FIRST_PRIVATE_EVENT
from quorumbook.node.domain.terms import Intent
from quorumbook.node.protocol.versions import TRACE_CONTEXT_SINCE

TRACE: Final = f"00-{'1' * 32}-{'2' * 16}-01"
HEAD: Final = REPLY.size.to_bytes(4, "little") + replies.REPLY.to_bytes(2, "little")
STEPS: Final = (
    *("place", "place", "accept", "accept", "traced", "cancel order", "no account", "give up"),
    *("reject", "repeat", "skip one", "in halves", "reply inside a reply", "drain", "reconnect"),
    "event",
)


def reply_frame(sequence: int, code: int = Code.OK) -> bytes:
    return HEAD + REPLY.pack(1, code, sequence, 100 + sequence, 200 + sequence, 0)[len(HEAD) :]


class Wire:
    """A transport that keeps what is written."""

    def __init__(self) -> None:
        self.written: list[bytes] = []
        self.is_closed = False

    def write(self, data: bytes) -> None:
        assert not self.is_closed  # uvloop raises then.
        self.written.append(data)

    def is_closing(self) -> bool:
        return self.is_closed

    def abort(self) -> None:
        """Keep the wire open, so that the steps can go on."""


class Trader:
    """A client with a session on a `Wire`. `on_replies` turns the short path off."""

    def __init__(self, *, is_short: bool, window: int = 4, reply_seconds: float = 1_000) -> None:
        self.client = Client(
            [("127.0.0.1", 1)],
            SigningKey(bytes(32)),
            window=window,
            timing=ClientTiming(reply=reply_seconds),
            random=random.Random(1),
            on_replies=None if is_short else lambda _: None,
        )
        self.session, self.wire = self.client.session, Wire()
        self.session.number = self.session.account = 1
        self.session.binding.bind()
        self.calls: list[asyncio.Task[Any]] = []
        self.connect()

    def connect(self) -> None:
        self.connection = self.session.connection = Connection(ClientTiming())
        self.connection.connection_made(cast("asyncio.Transport", self.wire))
        self.connection.version, self.connection._taker = TRACE_CONTEXT_SINCE, self.session
        self.session.queue.rewind()
        self.session.flush()

    def place(self, **terms: Any) -> asyncio.Task[Reply]:
        call = asyncio.create_task(self.client.orders.place(1, Intent.BUY_YES, 4_000, **terms))
        self.calls.append(call)
        return call

    async def warm_up(self) -> None:
        for step in 10 * ("place", "accept"):
            await self.do(step)

    async def do(self, step: str) -> None:
        queue = self.session.queue
        if step == "place":
            self.place(lots=1)
        elif step == "traced":
            with trace_context(TRACE):
                self.place(lots=2)
        elif step == "no account":
            self.place(lots=1, account=0)
        elif step == "cancel order":
            self.calls.append(asyncio.create_task(self.client.orders.cancel(1, order_id=7)))
        elif step == "give up":
            self.calls[-1].cancel()
        elif step == "drain":
            self.calls.append(asyncio.create_task(self.session.drained()))
        elif step == "reconnect":
            self.connect()
        elif queue.base < queue.sent:
            for data in self.answer(step, queue.base):
                self.connection.data_received(data)
        for _ in range(5):
            await asyncio.sleep(0)

    @staticmethod
    def answer(step: str, sequence: int) -> list[bytes]:
        frame, old = reply_frame(sequence), reply_frame(sequence - 1)
        return {
            "accept": [frame],
            "reject": [reply_frame(sequence, Code.INSUFFICIENT_FUNDS)],
            "repeat": [old],
            "event": [frame[:4] + FIRST_PRIVATE_EVENT.to_bytes(2, "little") + frame[6:]],
            "skip one": [reply_frame(sequence + 1)],
            "in halves": [frame[:20], frame[20:]],
            # The second read looks like the awaited reply, but begins inside another frame.
            "reply inside a reply": [old[:24], frame],
        }[step]

    def state(self) -> object:
        queue, waiters = self.session.queue, self.client._waiters
        numbers = (queue.base, queue.sent, queue.unsent, queue.next_sequence, waiters.log_index)
        outcomes = [
            one.done() and (one.cancelled() or repr(one.exception() or one.result()))
            for one in self.calls
        ]
        unanswered = list(queue.unanswered())
        return numbers, unanswered, list(waiters.waiting), outcomes, b"".join(self.wire.written)


@given(st.lists(st.sampled_from(STEPS), max_size=12), st.sampled_from([1, 4]))
@example(["place", "place", "accept", "accept"], 1)
@example(["place", "place", "accept", "accept"], 4)
@example(["place", "drain", "accept"], 4)
@example(["place", "give up", "accept", "place", "reject"], 4)
@example(["place", "reconnect", "repeat", "accept"], 4)
@example(["place", "skip one", "accept", "traced", "accept"], 4)
@example(["place", "reply inside a reply"], 4)
@example(["no account", "place", "in halves"], 4)
@example(["place", "place", "skip one"], 4)
@example(["place", "event"], 4)
def test_both_paths_send_the_same_bytes_and_give_the_same_results(
    steps: list[str], window: int
) -> None:
    async def run() -> None:
        short, ordinary = (Trader(is_short=one, window=window) for one in (True, False))
        for step in (*(10 * ("place", "accept")), *steps):
            await short.do(step)
            await ordinary.do(step)
            assert short.state() == ordinary.state(), step

    asyncio.run(run())


def test_lone_order_and_its_reply_skip_the_session(monkeypatch: pytest.MonkeyPatch) -> None:
    async def run() -> None:
        trader = Trader(is_short=True)
        await trader.warm_up()
        monkeypatch.setattr(trader.session, "send", None)
        monkeypatch.setattr(trader.session, "take_replies", None)
        await trader.do("place")
        await trader.do("accept")
        assert trader.calls[-1].result() == Reply(1, Code.OK, 11, 111, 211, 0)

    asyncio.run(run())


def test_reply_inside_a_frame_that_began_before_the_order_is_not_taken() -> None:
    async def run() -> None:
        trader = Trader(is_short=True)
        await trader.warm_up()
        trader.connection.data_received(reply_frame(10)[:24])
        await trader.do("place")
        await trader.do("accept")
        assert not trader.calls[-1].done()

    asyncio.run(run())


def test_order_waits_for_the_next_connection_if_this_one_is_closing() -> None:
    async def run() -> None:
        trader = Trader(is_short=True)
        await trader.warm_up()
        trader.wire.is_closed = True
        call = trader.place(lots=1)
        await asyncio.sleep(0)
        trader.wire = Wire()
        trader.connect()
        await trader.do("accept")
        assert (call.result().sequence, len(trader.wire.written)) == (11, 1)

    asyncio.run(run())


def test_orders_without_a_reply_time_out_also_after_a_pause() -> None:
    async def run() -> None:
        trader = Trader(is_short=True, reply_seconds=0.05)
        await trader.warm_up()
        for pause in (0, 0.1):
            await asyncio.sleep(pause)
            with pytest.raises(OutcomeUnknownError):
                await asyncio.wait_for(trader.place(lots=1), 30)
            await trader.do("accept")

    asyncio.run(run())


def test_order_that_cannot_be_encoded_leaves_no_bytes_and_no_gap() -> None:
    async def run() -> None:
        trader = Trader(is_short=True)
        await trader.warm_up()
        lone = trader.client.orders._lone
        assert lone is not None
        with pytest.raises(ValueError, match="32 bits"):
            lone.place(1, 1 << 40, 1, 4_000, 1, 1, 1)
        await trader.do("place")
        await trader.do("accept")
        assert trader.calls[-1].result().sequence == 11
        assert len({len(frame) for frame in trader.wire.written}) == 1

    asyncio.run(run())


def test_session_that_is_over_sends_nothing() -> None:
    async def run() -> None:
        trader = Trader(is_short=True)
        await trader.warm_up()
        trader.session.failure = SessionLostError(11, "the client was closed")
        with pytest.raises(SessionOverError):
            await trader.place(lots=1)
        assert len(trader.wire.written) == 10

    asyncio.run(run())


def test_other_thread_cannot_place_a_lone_order() -> None:
    async def run() -> None:
        trader = Trader(is_short=True)
        await trader.warm_up()
        with pytest.raises(WrongContextError):
            await asyncio.to_thread(
                asyncio.run, trader.client.orders.place(1, Intent.BUY_YES, 4_000, 1)
            )
        assert len(trader.wire.written) == 10

    asyncio.run(run())


def test_new_order_does_not_overtake_one_that_must_be_sent_again() -> None:
    async def run() -> None:
        trader = Trader(is_short=False)
        await trader.do("place")
        trader.session.queue.rewind()  # As after a refusal with WINDOW_EXCEEDED.
        await trader.do("place")
        first, second = (frame for _, frame in trader.session.queue.unanswered())
        assert trader.wire.written == [first, first + second]

    asyncio.run(run())
