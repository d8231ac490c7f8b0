"""Concurrent queries, order previews, and queries during `close`."""

import asyncio
import gc
import random
from decimal import Decimal

import pytest

from quorumbook.client import (
    Client,
    ClientTiming,
    NotConnectedError,
    QueryRefusedError,
    RejectedError,
    Reply,
)
from quorumbook.client.errors import LoginRefusedError
from quorumbook.client.streams.reader import QUERIES_AT_ONCE, Reader
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.services.web.transport.http.problems import problem_of
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.refusals import Refusal
from tests.support.free_ports import free_ports
from tests.support.node.gateway_node import set_up_market
from tests.support.node.raw_client import RawClient
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("linearizable", [False, True])
def test_concurrent_queries_above_the_node_limit_wait_in_the_client(*, linearizable: bool) -> None:
    async def body() -> None:
        async with asyncio.timeout(60), single_node() as node:
            await set_up_market(node)
            async with Client([("127.0.0.1", node.port)], OPERATOR) as client:
                markets = await asyncio.gather(
                    *(client.queries.market(1, linearizable=linearizable) for _ in range(300))
                )
                assert {market.number for market in markets if market} == {1}
                assert len(markets) == 300
            await RawClient.close_all()
            assert not any(node.gateway.counters.refusals)

    asyncio.run(body())


def test_query_timeout_excludes_the_time_queued_in_the_client() -> None:
    async def body() -> None:
        limits = GatewayLimits(query_ms=60_000)
        async with asyncio.timeout(60), single_node(limits=limits) as node:
            turns = asyncio.Semaphore(0)

            async def barrier() -> int:
                await turns.acquire()
                return node.venue.log_index

            node.read_barrier = barrier  # type: ignore[method-assign]
            reader = Reader(
                [Address("127.0.0.1", node.port)],
                OPERATOR,
                timing=ClientTiming(reply=0.4),
                random=random.Random(1),
            )
            first = [
                asyncio.ensure_future(reader.ask(messages.STATUS)) for _ in range(QUERIES_AT_ONCE)
            ]
            late = asyncio.ensure_future(reader.ask(messages.STATUS))
            results = await asyncio.gather(*first, return_exceptions=True)
            assert {type(result) for result in results} == {NotConnectedError}
            for _ in range(QUERIES_AT_ONCE + 1):
                turns.release()
            assert (await late).log_index == node.venue.log_index
            await reader.close()

    asyncio.run(body())


def test_pings_take_no_place_of_a_query_at_a_slow_node() -> None:
    async def body() -> None:
        async with asyncio.timeout(60), single_node() as node:
            confirmed, waiting = asyncio.Event(), []

            async def barrier() -> int:
                waiting.append(1)
                await confirmed.wait()
                return node.venue.log_index

            node.read_barrier = barrier  # type: ignore[method-assign]
            reader = Reader(
                [Address("127.0.0.1", node.port)],
                OPERATOR,
                timing=ClientTiming(),
                random=random.Random(1),
            )
            asked = asyncio.gather(*(reader.ask(messages.STATUS) for _ in range(150)))
            await eventually(lambda: len(waiting) >= QUERIES_AT_ONCE)
            for _ in range(2):
                (await reader.connected()).ping()
            await eventually(lambda: node.gateway.counters.queries >= len(waiting) + 2)
            confirmed.set()
            await asked
            assert not any(node.gateway.counters.refusals)
            await reader.close()

    asyncio.run(body())


def test_leader_that_needs_three_seconds_to_confirm_a_read_answers_it() -> None:
    async def body() -> None:
        async with asyncio.timeout(60), single_node() as node:

            async def barrier() -> int:
                await asyncio.sleep(3)
                return node.venue.log_index

            node.read_barrier = barrier  # type: ignore[method-assign]
            reader = Reader(
                [Address("127.0.0.1", node.port)],
                OPERATOR,
                timing=ClientTiming(),
                random=random.Random(1),
            )
            assert (await reader.ask(messages.STATUS)).log_index == node.venue.log_index
            assert not any(node.gateway.counters.refusals)
            await reader.close()

    asyncio.run(body())


def test_reader_keeps_to_the_smaller_cap_of_a_node_also_in_another_event_loop() -> None:
    port = free_ports(1)[0]
    addresses = [Address("127.0.0.1", port)]
    reader = Reader(addresses, OPERATOR, timing=ClientTiming(), random=random.Random(1))

    async def count_refusals() -> int:
        node = SingleNode(limits=GatewayLimits(queries=16))

        async def barrier() -> int:
            await asyncio.sleep(0.02)
            return node.venue.log_index

        node.read_barrier = barrier  # type: ignore[method-assign]
        await node.gateway.start("127.0.0.1", port)
        reader.open()
        await asyncio.gather(*(reader.ask(messages.STATUS) for _ in range(500)))
        await reader.close()
        reader.binding.release()
        await node.gateway.stop()
        return sum(node.gateway.counters.refusals)

    for _ in range(2):
        # The first 16 hold no place under the cap, so some more are refused while they wait.
        assert 0 < asyncio.run(count_refusals()) < 2 * QUERIES_AT_ONCE


def test_old_refusal_is_not_named_for_a_query_that_waits_at_a_node_again() -> None:
    async def body() -> None:
        async with asyncio.timeout(60), single_node(limits=GatewayLimits(queries=1)) as node:
            turns = asyncio.Semaphore(0)

            async def barrier() -> int:
                await turns.acquire()
                return node.venue.log_index

            node.read_barrier = barrier  # type: ignore[method-assign]
            timing = ClientTiming(reply=2)
            reader = Reader(
                [Address("127.0.0.1", node.port)], OPERATOR, timing=timing, random=random.Random(1)
            )
            first, second = (asyncio.ensure_future(reader.ask(messages.STATUS)) for _ in range(2))
            await eventually(lambda: any(node.gateway.counters.refusals))
            turns.release()
            await first
            with pytest.raises(NotConnectedError, match="the node is slow"):
                await second
            await reader.close()

    asyncio.run(body())


def test_code_of_a_newer_exchange_is_a_rejection_with_its_number() -> None:
    with pytest.raises(RejectedError, match="UNKNOWN_9876: the exchange is newer") as rejection:
        Reply(1, 9_876, 2, 3, 0, 0).accepted()

    code = rejection.value.code
    assert (code, code.name, isinstance(code, Code)) == (9_876, "UNKNOWN_9876", True)
    assert "UNKNOWN_9876" in str(LoginRefusedError(Refusal.SESSION_NOT_OPENED, 9_876))
    assert problem_of(rejection.value).code == "unknown_9876"


def test_preview_matches_the_result_of_placing_the_order() -> None:
    async def body() -> None:
        async with asyncio.timeout(60), single_node() as node:
            await set_up_market(node)
            async with (
                Client([("127.0.0.1", node.port)], TRADERS[0]) as maker,
                Client([("127.0.0.1", node.port)], TRADERS[1]) as taker,
            ):
                await maker.orders.place(1, Intent.BUY_YES, 4_000, 100)
                await maker.orders.place(1, Intent.BUY_YES, 3_900, 100)
                order = (1, Intent.BUY_NO, 6_200, 150)
                seen = await taker.queries.preview(*order)
                assert (seen.code, seen.filled, seen.rested) == (Code.OK, 150, 0)
                assert seen.average_price == Decimal("0.6033333333333333333333333333")
                reply = await taker.orders.place(*order)
                assert reply.filled == seen.filled
                account = await taker.queries.account()
                assert account is not None
                assert account.cash_free == seen.cash_free
                dear = await taker.queries.preview(1, Intent.BUY_NO, 6_200, 10**9)
                assert (dear.code, dear.average_price) == (Code.INSUFFICIENT_FUNDS, None)
            await RawClient.close_all()

    asyncio.run(body())


def test_close_fails_a_pending_query_without_reconnecting() -> None:
    async def body() -> None:
        async with asyncio.timeout(60), single_node() as node:
            await set_up_market(node)
            await RawClient.close_all()
            barrier = asyncio.Event()
            node.read_barrier = barrier.wait  # type: ignore[method-assign]
            client = Client([("127.0.0.1", node.port)], OPERATOR)
            asking = asyncio.ensure_future(client.queries.market(1, linearizable=True))
            while not node.gateway.counters.queries:
                await asyncio.sleep(0.001)
            await client.close()
            with pytest.raises(NotConnectedError, match="closed"):
                await asking
            barrier.set()
            while node.gateway.counters.connections_open:
                await asyncio.sleep(0.001)

    asyncio.run(body())


def test_close_while_connecting_raises_not_connected_in_pending_queries() -> None:
    async def body() -> None:
        async with asyncio.timeout(60):
            client = Client([("127.0.0.1", 1)], OPERATOR)  # Nobody listens there.
            asking = asyncio.ensure_future(client.queries.market(1))
            given_up = asyncio.ensure_future(client.queries.market(1))
            await asyncio.sleep(0.01)
            given_up.cancel()
            await client.close()
            with pytest.raises(NotConnectedError, match="closed"):
                await asking
            with pytest.raises(asyncio.CancelledError):
                await given_up

    asyncio.run(body())


def test_query_for_something_missing_leaves_nothing_to_the_garbage_collector() -> None:
    def refusals_in_memory() -> int:
        return sum(type(one) is QueryRefusedError for one in gc.get_objects())

    async def body() -> None:
        async with single_node() as node, Client([("127.0.0.1", node.port)], OPERATOR) as client:
            before = refusals_in_memory()
            assert await client.queries.market(99) is None
            await asyncio.sleep(0)  # Until then, the event loop holds the answer.
            assert refusals_in_memory() == before

    gc.disable()
    try:
        asyncio.run(body())
    finally:
        gc.enable()
