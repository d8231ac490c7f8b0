"""Commands that make nodes close the connection, and backoff between reconnects."""

import asyncio
import random

import pytest

from quorumbook.client import ClientTiming, CommandRefusedError
from quorumbook.client.replies import Reply
from quorumbook.client.transport.connection import Address, RefusedMessage
from quorumbook.client.transport.leader_finder import LeaderFinder
from quorumbook.client.transport.refused_commands import RefusedCommands
from quorumbook.client.transport.resend import ResendQueue
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol import refusals
from quorumbook.node.protocol.command_frames import CommandFrames


def queue_of(count: int) -> ResendQueue:
    """Return a queue that has sent `count` orders, all in one piece."""
    frames = CommandFrames(1)
    for number in range(count):
        frames.place(1, 1, number + 1, 4_000, 1, 1, 1)
    queue = ResendQueue(16)
    queue.add(frames.take(), count)
    queue.sendable()
    return queue


def kinds(queue: ResendQueue) -> list[int]:
    """Return the types of the commands that are sent again, in order."""
    at = commands.FRAME_TYPE
    frames = [queue.frame(number) for number in range(queue.base, queue.next_sequence)]
    queue.rewind()
    assert queue.sendable() == b"".join(frames)
    return [int.from_bytes(frame[at : at + 2], "little") for frame in frames]


def cut(queue: ResendQueue, found: RefusedCommands, at: int, times: int = 3) -> bool:
    """Report `times` refusals of command `at`. Return whether the session can continue."""
    refused = RefusedMessage(refusals.FRAME_SIZE_MISMATCH, 1, at, 0, 0)
    return all(found.take_cut(queue, refused, bytes(16)) for _ in range(times))


def test_refused_command_is_replaced_in_the_resend_queue_only_after_three_refusals() -> None:
    """The first two refusals may be caused by corruption in transit."""
    queue, found = queue_of(3), RefusedCommands()
    assert cut(queue, found, 2, times=2)
    assert kinds(queue) == [commands.PLACE] * 3
    assert cut(queue, found, 2, times=1)
    assert kinds(queue) == [commands.PLACE, commands.CANCEL, commands.PLACE]


def test_command_that_was_executed_despite_refusals_is_reported_as_executed() -> None:
    found = RefusedCommands()
    cut(queue_of(2), found, 1)
    cut(queue_of(2), found, 2)
    executed = Reply(1, Code.OK, 1, 9, 77, 0)
    assert found.accepted(executed) == executed
    with pytest.raises(CommandRefusedError, match="FRAME_SIZE_MISMATCH"):
        found.accepted(Reply(1, Code.UNKNOWN_ORDER, 2, 9, 0, 0))


def test_refused_bytes_without_frame_boundaries_end_the_session() -> None:
    for garbage in (bytes(7), bytes(8)):
        queue = ResendQueue(16)
        queue.add(garbage, 1)
        queue.sendable()
        assert not cut(queue, RefusedCommands(), 1)


def test_repeated_immediate_disconnects_cause_backoff() -> None:
    class Draws(random.Random):
        """Counts the pauses, each of which has its jitter."""

        count = 0

        def uniform(self, a: float, b: float) -> float:
            self.count += 1
            return super().uniform(a, b)

    async def body() -> None:
        async def log_in(address: Address) -> Address:
            return address

        draws = Draws(1)
        timing = ClientTiming(backoff_least=0.0001, backoff_most=60)
        finder = LeaderFinder([Address("a", 1)], timing, draws)
        for pauses in (0, 0, 1, 2, 3):
            await finder.find(log_in, 60)
            assert draws.count == pauses

    asyncio.run(body())
