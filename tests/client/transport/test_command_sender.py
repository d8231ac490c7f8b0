"""Waiting for the replies to commands."""

import asyncio
import struct

from quorumbook.client.commands.command_sender import ReplyWaiters


def test_reply_that_arrives_before_its_waiting_task_starts_is_delivered() -> None:
    """Gathered tasks start in a later step of the loop than the call."""
    frames = b"".join(struct.pack("<8xiiqqqq", 1, 0, sequence, 0, 0, 0) for sequence in (7, 8))

    async def wait() -> list[int]:
        waiters = ReplyWaiters()
        replies = asyncio.gather(
            *(waiters.reply_within(0.5, one, waiters.expect(one)) for one in (7, 8))
        )
        waiters.take_replies(frames)
        return [reply.sequence for reply in await replies]

    assert asyncio.run(wait()) == [7, 8]
