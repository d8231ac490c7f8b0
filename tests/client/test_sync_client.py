"""The client without asyncio."""

import asyncio
import signal
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import CancelledError
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

import pytest
from nacl.signing import SigningKey

from quorumbook.client import Client, ClientError, NewOrder, RejectedError, SyncClient
from quorumbook.client.event_types.private_events import OrderRested
from quorumbook.node.domain.terms import Intent
from tests.client.test_client import QUICK, set_up
from tests.support.node.single_node import OPERATOR, TRADERS, SingleNode, single_node

pytestmark = pytest.mark.integration


@contextmanager
def node_in_a_thread() -> Iterator[SingleNode]:
    """Run a node with market 1 and two accounts on a loop of its own."""
    nodes: list[SingleNode] = []
    ready = threading.Event()
    loop = asyncio.new_event_loop()
    stop = asyncio.Event()

    async def serve() -> None:
        async with single_node() as node:
            nodes.append(node)
            ready.set()
            await stop.wait()

    thread = threading.Thread(target=lambda: loop.run_until_complete(serve()))
    thread.start()
    assert ready.wait(20)
    try:
        with client_of(nodes[0], OPERATOR) as operator:
            operator.run(set_up(operator.client))
            assert operator.queries.treasury().accounts == 2
        yield nodes[0]
    finally:
        loop.call_soon_threadsafe(stop.set)
        thread.join()
        loop.close()


def client_of(node: SingleNode, key: SigningKey) -> SyncClient:
    """Return an open client of `node`."""
    return SyncClient(lambda: Client([("127.0.0.1", node.port)], key, timing=QUICK))


def test_sync_client_trades_and_reads_streams() -> None:
    with node_in_a_thread() as node, client_of(node, TRADERS[0]) as trader:
        stream = trader.run(trader.client.market_data.executions())
        placed = trader.orders.place(1, Intent.BUY_YES, 4_000, 10)
        rested = next(trader.iterate(stream))
        assert isinstance(rested, OrderRested)
        assert rested.order_id == placed.result
        with pytest.raises(RejectedError):
            trader.orders.cancel(1, order_id=77)
        trader.order_groups.limit(1, 5)
        book = trader.market_data.book(1)
        trader.orders.place_many(
            [NewOrder(market=1, intent=Intent.BUY_YES, price=4_100, lots=7, group=1)]
        )
        next(trader.iterate(book.updates()))
        assert book.book.bids == {4_000: 10, 4_100: 7}
        trader.unsubscribe(book)


def test_iteration_interrupted_by_a_signal_loses_no_event() -> None:
    class InterruptionError(Exception):
        pass

    def interrupt(*_: object) -> None:
        raise InterruptionError

    previous = signal.signal(signal.SIGALRM, interrupt)
    try:
        with node_in_a_thread() as node, client_of(node, TRADERS[0]) as trader:
            stream = trader.market_data.executions()
            seen: list[int] = []
            for _ in range(5):
                signal.setitimer(signal.ITIMER_REAL, 0.05)
                with suppress(InterruptionError):
                    seen.extend(one.header.stream_sequence for one in trader.iterate(stream))
                trader.orders.place(1, Intent.BUY_YES, 4_000, 10)
                trader.orders.place(1, Intent.BUY_YES, 4_000, 10)
            events = trader.iterate(stream)
            while len(seen) < 10:
                seen.append(next(events).header.stream_sequence)
            assert seen == list(range(seen[0], seen[0] + 10))
    finally:
        signal.signal(signal.SIGALRM, previous)


def test_signal_handler_can_use_and_close_the_sync_client() -> None:
    with node_in_a_thread() as node:
        client = client_of(node, TRADERS[0])
        calls: list[int] = []

        def ask(*_: object) -> None:
            client.run(asyncio.sleep(0))
            calls.append(1)
            signal.setitimer(signal.ITIMER_REAL, 0.0001)

        def close(*_: object) -> None:
            client.close()

        previous = signal.signal(signal.SIGALRM, ask)
        try:
            signal.setitimer(signal.ITIMER_REAL, 0.0001)
            while len(calls) < 300:
                client.run(asyncio.sleep(0))
            signal.signal(signal.SIGALRM, close)
            with suppress(CancelledError, ClientError):
                while True:
                    client.run(asyncio.sleep(0))
            client.close()
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)
            signal.signal(signal.SIGALRM, previous)
        with pytest.raises(ClientError, match="the client was closed"):
            client.queries.account()


def test_read_only_sync_client_opens_no_session() -> None:
    with node_in_a_thread() as node:
        opened = node.gateway.counters.sessions_opened
        make = partial(Client, [("127.0.0.1", node.port)], TRADERS[0], timing=QUICK)
        with SyncClient(make, reads_only=True) as reader:
            stream = reader.market_data.executions(after=0)
            assert next(reader.iterate(stream)).header.stream_sequence == 1
            assert reader.queries.account() is not None
        assert node.gateway.counters.sessions_opened == opened


def test_closing_the_sync_client_wakes_waiting_threads() -> None:
    with node_in_a_thread() as node:
        client = client_of(node, TRADERS[0])
        stream = client.market_data.executions()
        waits: list[Callable[[], Any]] = [
            lambda: list(client.iterate(stream)),
            partial(client.run, asyncio.sleep(3_600)),
        ]
        ends: list[BaseException | None] = []

        def wait(what: Callable[[], Any]) -> None:
            try:
                what()
            except (CancelledError, ClientError) as error:
                ends.append(error)
            else:
                ends.append(None)

        threads = [threading.Thread(target=wait, args=(one,)) for one in waits]
        for thread in threads:
            thread.start()
        while client.run(waiting()) < len(waits):
            pass
        client.close()
        client.close()
        for thread in (*threads, client._thread):
            thread.join(20)
            assert not thread.is_alive()
        assert len(ends) == len(waits)
        while node.gateway.counters.connections_open:
            time.sleep(0.001)


def test_calls_that_race_with_close_do_not_hang() -> None:
    with node_in_a_thread() as node:
        for _ in range(20):
            client = client_of(node, TRADERS[0])
            over = threading.Event()

            def ask(client: SyncClient = client, over: threading.Event = over) -> None:
                while not over.is_set():
                    with suppress(CancelledError, ClientError):
                        client.run(asyncio.sleep(0))

            threads = [threading.Thread(target=ask, daemon=True) for _ in range(4)]
            for thread in threads:
                thread.start()
            client.close()
            over.set()
            for thread in threads:
                thread.join(20)
                assert not thread.is_alive()


async def waiting() -> int:
    """Return the number of pending calls from other threads."""
    return len(asyncio.all_tasks()) - 1
