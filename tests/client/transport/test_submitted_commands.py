"""Commands that get a future and share one timer, and commands that are sent alone."""

import asyncio
import os
import struct
from collections.abc import Callable
from contextlib import closing
from random import Random, SystemRandom

import pytest

from quorumbook.client import Reply
from quorumbook.client.commands.random_ids import id_source
from quorumbook.client.commands.reply_waiters import ReplyWaiters
from quorumbook.client.errors import OutcomeUnknownError, RejectedError, SessionLostError
from quorumbook.client.wide_numbers import EXACT_MAX
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.client.test_client import client_of, with_nodes
from tests.support.node.single_node import TRADERS, SingleNode


class SteppedLoop(asyncio.SelectorEventLoop):
    """A loop whose clock only the test moves."""

    now = 0.0

    def time(self) -> float:
        """Return the test's time."""
        return self.now

    def advance(self, seconds: float) -> None:
        """Move the clock, and run what is due."""
        self.now += seconds
        self.run_until_complete(asyncio.sleep(0))


def reply(sequence: int, code: int = 0) -> bytes:
    """Return the frame of a reply."""
    return struct.pack("<8xiiqqqq", 1, code, sequence, 100 + sequence, 0, 0)


def waiting(waiters: ReplyWaiters, loop: SteppedLoop) -> Callable[[int], asyncio.Future[Reply]]:
    """Return a function that waits 10 s for the reply to a sequence number."""
    return lambda sequence: waiters.outcome_of(sequence, 10, Reply.accepted, loop)


@pytest.mark.integration
def test_each_future_gets_its_own_outcome() -> None:
    waiters = ReplyWaiters()
    with closing(SteppedLoop()) as loop:
        done, rejected, cancelled, lost = map(waiting(waiters, loop), (1, 2, 3, 4))
        cancelled.cancel()
        waiters.take_replies(reply(1) + reply(2, Code.UNKNOWN_MARKET) + reply(3))
        waiters.take_loss(4, 4, "gone")

    assert done.result().sequence == 1
    assert isinstance(rejected.exception(), RejectedError)
    assert isinstance(lost.exception(), SessionLostError)
    assert waiters.log_index == 102


@pytest.mark.integration
def test_each_command_times_out_at_its_own_deadline() -> None:
    waiters = ReplyWaiters()
    with closing(SteppedLoop()) as loop:
        wait = waiting(waiters, loop)
        wait(1)
        waiters.take_replies(reply(1))
        loop.advance(4)
        second = wait(2)
        loop.advance(3)
        third = wait(3)
        loop.advance(3.5)
        assert not second.done()
        loop.advance(4)
        assert isinstance(second.exception(), OutcomeUnknownError)
        assert not third.done()
        loop.advance(3)
        assert isinstance(third.exception(), OutcomeUnknownError)


@pytest.mark.integration
def test_time_begins_again_after_the_program_was_stopped() -> None:
    with closing(SteppedLoop()) as loop:
        future = waiting(ReplyWaiters(), loop)(1)
        loop.advance(60)
        loop.advance(9)
        assert not future.done()
        loop.advance(1.5)
        assert isinstance(future.exception(), OutcomeUnknownError)


@pytest.mark.integration
def test_commands_time_out_in_a_second_loop_too() -> None:
    waiters = ReplyWaiters()
    with closing(SteppedLoop()) as loop:
        waiting(waiters, loop)(1)
        waiters.take_replies(reply(1))
    with closing(SteppedLoop()) as loop:
        future = waiting(waiters, loop)(2)
        loop.advance(10.5)
        assert isinstance(future.exception(), OutcomeUnknownError)


@pytest.mark.integration
@with_nodes
async def test_lone_and_submitted_commands_run_once_and_in_order(nodes: list[SingleNode]) -> None:
    """After some lone commands the next one leaves at once, and those behind it must follow."""
    async with client_of(nodes, TRADERS[0]) as trader:
        replies = [await trader.orders.place(1, Intent.BUY_YES, 4_000, 1) for _ in range(12)]
        submit, terms = trader.orders.sender.submit, (4_000, Intent.BUY_YES, TimeInForce.GTC, 1)
        first = submit(lambda frames: frames.place(1, 1, 71, *terms))
        with pytest.raises(ValueError, match="too large"):
            submit(lambda frames: frames.place(1, 1 << 40, 72, *terms))
        repeated = submit(lambda frames: frames.place(1, 1, 71, *terms))
        last = submit(lambda frames: frames.place(1, 1, 73, *terms))
        await trader.session.drained()
        replies += [first.result(), last.result()]

        assert isinstance(repeated.exception(), RejectedError)
        assert [one.sequence for one in replies] == [*range(1, 14), 15]
        assert len(await trader.queries.open_orders()) == 14


def test_random_ids_differ_and_are_exact_in_json() -> None:
    draw = id_source(SystemRandom())
    ids = {draw() for _ in range(1_000)}

    assert len(ids) == 1_000
    assert min(ids) > 0
    assert EXACT_MAX // 4 < max(ids) <= EXACT_MAX
    assert id_source(Random(1))() == id_source(Random(1))()


@pytest.mark.integration
@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_forked_process_does_not_draw_the_ids_of_its_parent() -> None:
    draw = id_source(SystemRandom())
    draw()
    read, write = os.pipe()
    child = os.fork()
    if not child:
        os.write(write, b"%d" % draw())
        os._exit(0)
    os.waitpid(child, 0)
    theirs = int(os.read(read, 100))
    os.close(read)
    os.close(write)

    assert theirs != draw()
