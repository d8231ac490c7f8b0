"""A new leader logs the change of leader if the venue is configured to pause after one."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.protocol.command_frames import CommandFrames
from tests.support.node.gateway_node import BUY_YES, place, replies, set_up_market, with_single_node
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import TRADERS, SingleNode

pytestmark = pytest.mark.integration


@with_single_node()
async def test_venue_is_post_only_after_a_leader_change_if_configured(node: SingleNode) -> None:
    operator = await set_up_market(node)
    node.gateway.leadership_gained()
    assert node.gateway.take(1 << 20) is None
    session = node.venue.session(1)
    assert session is not None
    frames = CommandFrames(int(session.next_sequence))
    frames.configure(Limit.RESUME_SECONDS, 60)
    operator.send(frames.take())
    assert (await replies(operator, 1))[0].code == Code.OK
    trader = await RawClient.connect_trader(node.port, TRADERS[0])
    node.gateway.leadership_gained()
    frames = CommandFrames(1)
    place(frames, 1, BUY_YES, 4_000, 100)
    trader.send(frames.take())
    assert (await replies(trader, 1))[0].code == Code.PAUSED_POST_ONLY
