"""The queues that put cancels before orders, and orders before reads."""

import asyncio
import time
from collections.abc import Awaitable
from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest

from quorumbook import Intent, NewOrder
from quorumbook.client import ClientError, NotConnectedError
from quorumbook.client.transport.resend import ResendQueue
from quorumbook.cluster.services.web.api.stream import outbox
from quorumbook.cluster.services.web.api.trading import acting
from quorumbook.cluster.services.web.api.trading.placing import place_orders
from quorumbook.cluster.services.web.exchange.venue.exchange import STALLED_SECONDS, Exchange
from quorumbook.cluster.services.web.exchange.venue.history_threads import HistoryThreads
from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.cluster.services.web.transport.fairness import (
    command_queue,
    order_queue,
    query_queue,
    unsent_orders,
)
from quorumbook.cluster.services.web.transport.fairness.command_queue import (
    IN_FLIGHT_MAX,
    OF_OWNER_MAX,
    CommandQueue,
)
from quorumbook.cluster.services.web.transport.fairness.metering import Meter
from quorumbook.cluster.services.web.transport.fairness.overload import Overload
from quorumbook.cluster.services.web.transport.fairness.query_queue import (
    QUERIES_AT_ONCE,
    QueryQueue,
)
from quorumbook.cluster.services.web.transport.fairness.shares import Shares
from quorumbook.cluster.services.web.transport.fairness.unsent_orders import UnsentOrders
from quorumbook.cluster.services.web.transport.http.callers import Weight
from quorumbook.cluster.services.web.transport.http.problems import (
    OverloadedError,
    Problem,
    overloaded,
    problem_of,
)
from quorumbook.cluster.services.web.users.retries import EarlierOrders
from quorumbook.cluster.services.web.users.retries.recent_orders import RecentOrders
from quorumbook.node.protocol.messages import MAX_QUERIES
from tests.cluster.services.web.test_fair_shares import contended
from tests.support.web.event_loop import in_event_loop


async def started(*work: Awaitable[None]) -> list[asyncio.Task[Any]]:
    """Start tasks, and let each take its first step."""
    tasks = [*map(asyncio.ensure_future, work)]
    await asyncio.sleep(0)
    return tasks


@in_event_loop
async def test_reads_are_refused_while_orders_wait_and_then_the_orders_that_are_late() -> None:
    now = [0.0]
    overload = Overload(lambda: now[0])
    orders = await started(*map(overload.orders.turn, range(500)))
    with pytest.raises(Problem, match="too busy for this read"):
        overload.check_room_for_reads()
    assert overload.refused_orders == 0

    now[0] += 2
    refusals: list[Any] = [*filter(None, await asyncio.gather(*orders, return_exceptions=True))]
    assert len(refusals) == 500 - order_queue.OWNERS_A_ROUND - order_queue.WAITING_LEAST
    assert {(one.http_status, one.retry_after_ms) for one in refusals} == {(503, 2_000)}
    assert overload.is_reported
    overload.check_room_for_reads()


@in_event_loop
async def test_orders_of_a_few_busy_makers_never_wait() -> None:
    orders = await started(*map(Overload(float).orders.turn, ["alice", "bob"] * 500))
    assert [one.result() for one in orders] == [None] * 1_000


@in_event_loop
async def test_cancel_has_room_in_a_full_window_but_stays_behind_its_owners_orders() -> None:
    queue, sent = CommandQueue(contended()), list[str]()
    full = sum(queue.try_enter(owner, 1) for owner in range(IN_FLIGHT_MAX))

    async def send(owner: str, kind: str) -> None:
        await queue.enter(owner, 1, is_cancel=kind == "cancel")
        sent.append(f"{owner} {kind}")

    asked = [("alice", "order"), ("eve", "order"), ("alice", "cancel"), ("bob", "cancel")]
    tasks = await started(*(send(*one) for one in asked))
    assert sent == ["bob cancel"]
    for owner in range(full):
        queue.leave(owner, 1)
    await asyncio.gather(*tasks)
    assert sent == ["bob cancel", "alice order", "alice cancel", "eve order"]


@in_event_loop
async def test_full_queue_of_one_owner_refuses_only_its_orders(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(command_queue, "WAITING_MAX", 3)
    queue = CommandQueue(contended())
    assert queue.try_enter("eve", OF_OWNER_MAX)
    tasks = await started(*(queue.enter("eve", 1) for _ in range(3)))
    with pytest.raises(OverloadedError):
        await queue.enter("eve", 1)
    tasks += await started(queue.enter("eve", 1, is_cancel=True), queue.enter("alice", 1))
    queue.leave("eve", OF_OWNER_MAX)
    await asyncio.gather(*tasks)


@in_event_loop
async def test_cancel_waits_for_earlier_orders_and_refuses_those_that_take_too_long(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(unsent_orders, "WAIT_SECONDS", 0.01)
    orders = UnsentOrders(overloaded)
    quick, stuck, of_another = orders.add(1), orders.add(1, "socket"), orders.add(2)
    (cancel,) = await started(orders.wait(1))
    await asyncio.sleep(0)  # Requests of the cancel's own round count as earlier ones.
    later = orders.add(1)
    assert not cancel.done()
    orders.remove(quick)
    await cancel
    assert [one for one in (quick, stuck, of_another, later) if one.refusal] == [stuck]
    with pytest.raises(Problem, match="not executed"):
        orders.note_sending(stuck)


class Node:
    """Answers the queries of a queue when the test says so."""

    def __init__(self) -> None:
        self.queue, self.asked, self.answers = QueryQueue(bool), list[str](), asyncio.Event()
        self._shares = Shares(RateSettings(), lambda _: b"")

    def ask(self, client: str, weight: Weight) -> Awaitable[None]:
        async def query() -> None:
            async with self.queue:
                self.asked.append(client)
                await self.answers.wait()

        meter = Meter(self._shares.of_address(client))
        meter.weight = weight
        return meter.run(query())


@in_event_loop
async def test_queries_of_cancels_orders_and_other_readers_pass_a_flood_of_reads(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(query_queue, "READ_WAIT_SECONDS", 600)
    node = Node()
    others = [("reader", Weight.READ), ("order", Weight.WRITE), ("cancel", Weight.CANCEL)]
    tasks = await started(*(node.ask(*one) for one in [("eve", Weight.READ)] * 200 + others))
    usual = QUERIES_AT_ONCE - query_queue.RESERVED
    assert node.asked == ["eve"] * usual + ["cancel"]
    node.answers.set()
    await asyncio.gather(*tasks)
    assert node.asked[usual + 1 : usual + 4] == ["order", "eve", "reader"]


@in_event_loop
async def test_even_cancels_leave_room_for_two_pings() -> None:
    node = Node()
    tasks = await started(*(node.ask("eve", Weight.CANCEL) for _ in range(50)))
    assert len(node.asked) == QUERIES_AT_ONCE <= MAX_QUERIES - 2
    node.answers.set()
    await asyncio.gather(*tasks)


@in_event_loop
async def test_reads_behind_a_silent_node_are_refused_and_take_no_room(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(query_queue, "READ_WAIT_SECONDS", 0.01)
    node, usual = Node(), QUERIES_AT_ONCE - query_queue.RESERVED
    for rounds in (1, 2):
        tasks = await started(*(node.ask("eve", Weight.READ) for _ in range(50)))
        errors: list[Any] = await asyncio.gather(*tasks[usual:], return_exceptions=True)
        assert {problem_of(one).code for one in errors} == {"overloaded"}
        assert len(node.asked) == rounds * usual
        for task in tasks:
            task.cancel()
        await asyncio.wait(tasks)


@in_event_loop
async def test_one_socket_is_written_before_the_many_of_another_client() -> None:
    sockets, written = outbox.Outbox(), asyncio.Queue[str]()
    for client in ["eve"] * 150 + ["alice"]:
        sockets.add(client, partial(written.put_nowait, client))
    assert [await written.get() for _ in range(151)].index("alice") == 1


@in_event_loop
async def test_time_in_the_database_delays_only_its_clients_queries() -> None:
    shares = Shares(RateSettings(processor=0.05, burst_seconds=0.01), lambda _: b"")
    threads, eve = HistoryThreads(float, overloaded), shares.of_address("eve")
    for work in (partial(time.sleep, 0.1), bool):
        await Meter(eve, eve.streams).run(threads.run(work))
    assert shares.activity.delays == 1
    assert not eve.processor.must_wait
    assert not shares.of_address("alice").history.must_wait
    threads.pool.shutdown()


@in_event_loop
async def test_retry_of_an_order_that_was_sent_is_unknown_and_not_refused() -> None:
    unused: Any = None
    feed: Any = SimpleNamespace(recent_orders=RecentOrders(0, unused))
    earlier = EarlierOrders(unused, feed, may_repeat=True)
    sent, new = (
        NewOrder(market=1, intent=Intent.BUY_YES, price=100, lots=100, client_order_id=one)
        for one in (1, 2)
    )
    earlier.note_sent(sent)
    assert earlier.unless_sent(sent, overloaded()).status == "unknown"
    assert earlier.unless_sent(new, overloaded()).status == "refused"


@in_event_loop
async def test_exchange_is_stalled_while_its_oldest_command_has_no_reply(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("quorumbook.cluster.services.web.exchange.venue.exchange._AGAIN_SECONDS", 0)
    session = SimpleNamespace(failure=None, number=1, leader="node", queue=ResendQueue(8))
    client: Any = SimpleNamespace(session=session)
    exchange = Exchange(lambda: client)
    (running,) = await started(exchange.run())
    for sent, answered, is_stalled in ((0, 0, False), (1, 0, True), (0, 1, False)):
        session.queue.next_sequence += sent
        session.queue.base += answered
        assert not exchange.is_stalled
        for _ in range(2 * STALLED_SECONDS):
            await asyncio.sleep(0)
        assert exchange.is_stalled == is_stalled
    running.cancel()


@pytest.mark.parametrize("wait", [False, True])
@in_event_loop
async def test_orders_that_wait_for_no_delay_count_as_in_flight_until_their_replies(
    monkeypatch: pytest.MonkeyPatch, *, wait: bool
) -> None:
    monkeypatch.setattr(acting, "_SENDING_SECONDS", 0)
    queue, replies = CommandQueue(contended()), asyncio.Future[list[ClientError]]()
    call = Mock(turn=None, unsent=None, span=None, needs_deadline=False)
    services = call.services
    services.commands, services.retries.earlier_orders = queue, AsyncMock()
    services.retries.earlier_orders.return_value = EarlierOrders(Mock(), None, may_repeat=False)
    services.admission.has_rules = services.vault_condition.is_outdated = False
    services.exchange.client.orders.delayed = None
    services.exchange.orders_in().place_many.return_value = replies
    orders = [NewOrder(market=1, intent=Intent.BUY_YES, price=100, lots=100)] * OF_OWNER_MAX
    if wait:
        work = place_orders(call, orders, [False] * len(orders), may_repeat=False)
    else:
        work = acting.act(call, lambda entry: entry.place_many(orders), "", len(orders))
    (sending,) = await started(work)
    for _ in range(3):
        await asyncio.sleep(0)
    assert queue.try_enter(services.shares.of_account(), 1) == wait
    replies.set_result([NotConnectedError("the nodes are gone")] * len(orders))
    await sending
    assert queue.try_enter(services.shares.of_account(), 1)
