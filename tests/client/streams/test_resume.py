"""What a client finds when it comes back: its session, and the past of its streams."""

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
async def test_a_session_that_another_has_used_is_lost(nodes: list[SingleNode]) -> None:
    """Also when the client was away: its next command would get the outcome of the other's."""
    async with client_of(nodes, TRADERS[0]) as client:
        session = client.session
        connection, session._connection = session._connection, None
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
async def test_several_questions_move_on_to_the_leader_together(nodes: list[SingleNode]) -> None:
    """A node that refuses three is left once: three times would lead back to it."""
    async with client_of([nodes[1], nodes[2], nodes[0]], TRADERS[0]) as client:
        await client.market_data.market(1)
        before = nodes[1].gateway.counters.logins_accepted
        await asyncio.gather(*(client.queries.market(1) for _ in nodes))
        assert nodes[1].gateway.counters.logins_accepted == before


@with_nodes
async def test_a_past_is_looked_for_at_all_nodes(nodes: list[SingleNode]) -> None:
    """One that was sent a snapshot holds none of it; it is too old only where no other has it."""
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
async def test_who_stops_listening_for_a_while_misses_nothing(nodes: list[SingleNode]) -> None:
    """What had come with the last event that it looked at is there when it goes on."""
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
async def test_a_stream_outlives_nodes_that_do_not_know_it_yet(nodes: list[SingleNode]) -> None:
    """Started again, a node serves what its checkpoint holds until it has applied its log."""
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
async def test_a_past_that_never_was_is_refused(nodes: list[SingleNode]) -> None:
    """Every node is asked again, as it may lag, but neither for ever nor without a pause."""
    async with client_of(nodes, TRADERS[0]) as client:
        with pytest.raises(SubscriptionRefusedError) as caught:
            await client.market_data.executions(after=1_000)
        assert caught.value.reason == Refusal.NOT_YET_APPLIED
        assert client._reader.reconnections < 3 * ROUNDS_MOST


@with_nodes
async def test_a_stream_begins_after_the_own_commands(nodes: list[SingleNode]) -> None:
    """Also at a follower that has not executed them yet, and does so a moment later."""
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
