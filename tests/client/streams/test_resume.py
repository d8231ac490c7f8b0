"""How a client resumes its session and its streams after a reconnect."""

import asyncio

import pytest

from quorumbook.client import SessionOverError, SubscriptionRefusedError
from quorumbook.client.event_types.private_events import OrderRested
from quorumbook.client.streams.subscription import ROUNDS_MOST
from quorumbook.node.domain.terms import Intent
from quorumbook.node.gateway.connection import Connection
from quorumbook.node.gateway.feeds.feeds import Feeds
from quorumbook.node.gateway.feeds.subscription import Subscription
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.refusals import Refusal
from tests.client.test_client import client_of, with_nodes
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import TRADERS, SingleNode

pytestmark = pytest.mark.integration


@with_nodes
async def test_session_used_by_another_client_while_disconnected_is_lost(
    nodes: list[SingleNode],
) -> None:
    """Otherwise the next command would get the reply to the other client's command."""
    async with client_of(nodes, TRADERS[0]) as client:
        session = client.session
        connection, session.connection = session.connection, None
        assert connection is not None
        connection.abort()
        other = await RawClient.connect_trader(nodes[0].port, TRADERS[0], session=session.number)
        frames = CommandFrames(1)
        frames.cancel_all(1, 0, 0, 0)
        other.send(frames.take())
        await other.read_frame()
        await RawClient.close_all()
        await session._reconnect()
        with pytest.raises(SessionOverError, match="SESSION_TAKEN_OVER"):
            await client.orders.place(1, Intent.BUY_YES, 4_000, 5)


@with_nodes
async def test_concurrent_queries_refused_by_a_follower_switch_node_only_once(
    nodes: list[SingleNode],
) -> None:
    async with client_of([nodes[1], nodes[2], nodes[0]], TRADERS[0]) as client:
        await client.market_data.market(1)
        before = nodes[1].gateway.counters.logins_accepted
        await asyncio.gather(*(client.queries.market(1) for _ in nodes))
        assert nodes[1].gateway.counters.logins_accepted == before


@with_nodes
async def test_replay_is_too_old_only_if_no_node_has_the_events(nodes: list[SingleNode]) -> None:
    lagging = [nodes[1], nodes[2], nodes[0]]
    for node in lagging[:2]:
        node.history.groups.clear()
        node.history.oldest_index = node.venue.log_index + 1
    async with client_of(lagging, TRADERS[0]) as client:
        following = await client.market_data.executions(after=0)
        async for event in following:
            assert event.header.stream_sequence == 1
            break
        following.close()
        nodes[0].history.groups.clear()
        nodes[0].history.oldest_index = nodes[0].venue.log_index + 1
        with pytest.raises(SubscriptionRefusedError) as caught:
            await client.market_data.executions(after=0)
        assert caught.value.reason == Refusal.TOO_OLD


@with_nodes
async def test_restarting_iteration_over_a_stream_loses_no_event(nodes: list[SingleNode]) -> None:
    async with client_of(nodes, TRADERS[0]) as client:
        feed = await client.market_data.book(1)
        own = await client.market_data.executions()
        last = own.last_sequence + 5
        for price in range(1, 6):
            await client.orders.place(1, Intent.BUY_YES, price, 1)
        while own.last_sequence < last or feed._subscription.last_sequence < feed.book.sequence + 5:
            await asyncio.sleep(0.001)
        seen = [(await anext(aiter(own))).header.stream_sequence for _ in range(5)]
        assert seen == list(range(last - 4, last + 1))
        for price in range(1, 6):
            book = await feed.until(feed.book.sequence + 1)
            assert book.bids == dict.fromkeys(range(1, price + 1), 1)


@with_nodes
async def test_resumed_stream_retries_nodes_that_have_not_replayed_their_log(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes, TRADERS[0]) as client:
        following = await client.market_data.executions()
        check = Feeds._check
        reasons = [Refusal.STREAM_UNKNOWN, Refusal.NOT_PERMITTED] * len(nodes)

        def lagging(feeds: Feeds, connection: Connection, wanted: Subscription) -> tuple[int, int]:
            return (int(reasons.pop()), 1) if reasons else check(feeds, connection, wanted)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(Feeds, "_check", lagging)
            client._reader.restart()
            placed = await client.orders.place(1, Intent.BUY_YES, 4_000, 5)
            event = await anext(aiter(following))
        assert isinstance(event, OrderRested)
        assert event.order_id == placed.result
        assert not reasons


@with_nodes
async def test_resume_from_a_future_sequence_fails_after_limited_retries(
    nodes: list[SingleNode],
) -> None:
    async with client_of(nodes, TRADERS[0]) as client:
        with pytest.raises(SubscriptionRefusedError) as caught:
            await client.market_data.executions(after=1_000)
        assert caught.value.reason == Refusal.NOT_YET_APPLIED
        assert client._reader.reconnections < 3 * ROUNDS_MOST


@with_nodes
async def test_new_subscription_on_a_lagging_node_skips_earlier_own_commands(
    nodes: list[SingleNode],
) -> None:
    leader, follower = nodes[:2]
    async with client_of([follower, leader], TRADERS[0]) as client:
        await client.queries.market(1, linearizable=False)
        late: list[tuple[int, bytes]] = []
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(follower, "apply", lambda *entry: late.append(entry))
            await client.orders.place(1, Intent.BUY_YES, 4_000, 5)
            following = await client.market_data.executions()
        for entry in late:
            follower.apply(*entry)
        placed = await client.orders.place(1, Intent.BUY_YES, 4_000, 5)
        event = await anext(aiter(following))
        assert isinstance(event, OrderRested)
        assert event.order_id == placed.result
