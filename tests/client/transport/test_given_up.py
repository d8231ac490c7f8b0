"""An order is not sent again after its caller has given up."""

import asyncio
import struct

import pytest

from quorumbook.client import OutcomeUnknownError, Reply
from quorumbook.client.transport import session
from quorumbook.client.transport.given_up import drop_given_up
from quorumbook.client.transport.resend import ResendQueue
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import CANCEL, PAUSE, PLACE
from quorumbook.node.domain.terms import PauseLevel, PauseScope
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.client.test_client import client_of, with_nodes
from tests.client.transport.test_resending import kinds, queue_of
from tests.support.node.single_node import TRADERS, SingleNode


def test_only_orders_that_were_given_up_in_time_are_replaced() -> None:
    queue, given_up = queue_of(4), {0: 1.0, 2: 1.0, 3: 9.0}
    drop_given_up(queue, given_up, 5)
    assert given_up == {2: 1.0, 3: 9.0}  # They are on their way.
    queue.rewind()
    drop_given_up(queue, given_up, 5)
    assert kinds(queue) == [PLACE, CANCEL, PLACE, PLACE]


def test_cancel_is_sent_although_nobody_waits_for_it() -> None:
    frames, queue = CommandFrames(1), ResendQueue(4)
    frames.cancel(1, 1, 7, 0)
    queue.add(cancel := frames.take(), 1)
    drop_given_up(queue, {1: 0.0}, 5)
    assert queue.sendable() == cancel


def test_halt_is_sent_and_a_resumption_is_not() -> None:
    frames, queue = CommandFrames(1), ResendQueue(4)
    for level in (PauseLevel.HALTED, PauseLevel.NONE):
        frames.pause(PauseScope.VENUE, 0, level)
    queue.add(frames.take(), 2)
    drop_given_up(queue, {1: 0.0, 2: 0.0}, 5)
    assert kinds(queue) == [PAUSE, CANCEL]


@pytest.mark.parametrize(
    ("grant", "end"),
    [
        (commands.APPROVAL_SET, commands.APPROVAL_END),
        (commands.APPROVAL_SET, commands.APPROVAL_TIGHTEN),
        (commands.AGENT_SET, commands.AGENT_REVOKE),
        (commands.KEY_GRANT, commands.KEY_REVOKE),
    ],
)
def test_revocation_is_sent_and_a_grant_is_not(grant: int, end: int) -> None:
    queue = ResendQueue(4)
    for sequence, kind in enumerate((grant, end), 1):
        queue.add(struct.pack("<IHxxQ", 16, kind, sequence), 1)
    drop_given_up(queue, {1: 0.0, 2: 0.0}, 5)
    assert kinds(queue) == [CANCEL, end]


@pytest.mark.parametrize("result", [commands.PROPOSE, commands.DECIDE, commands.EVENT_PROPOSE])
def test_dispute_is_sent_and_a_result_is_not(result: int) -> None:
    queue = ResendQueue(4)
    for sequence, kind in enumerate((result, commands.DISPUTE), 1):
        queue.add(struct.pack("<IHxxQ", 16, kind, sequence), 1)
    drop_given_up(queue, {1: 0.0, 2: 0.0}, 5)
    assert kinds(queue) == [CANCEL, commands.DISPUTE]


@pytest.mark.integration
@with_nodes
async def test_held_orders_run_only_for_callers_that_still_wait(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, TRADERS[0]) as client:
        sender, connection = client.resolving._sender, client.session.connection
        assert connection is not None

        def place(name: int) -> asyncio.Future[Reply]:
            return sender.submit(
                lambda frames: frames.place(sender.account, 1, name, 4_000, 1, 1, 100)
            )

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(session, "UNSIGNED_SECONDS", 0)
            patch.setattr(connection, "write", lambda _frames: None)
            place(1).cancel()
            waiting = place(2)
            patch.setattr(sender, "_reply_seconds", 0.05)
            with pytest.raises(OutcomeUnknownError):
                await place(3)
            connection.abort()
            assert (await waiting).code == Code.OK
            await client.session.drained()
        orders = await client.queries.open_orders(sender.account)
        assert [one.client_order_id for one in orders] == [2]
