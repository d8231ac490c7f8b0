"""A `real` exchange with the production timing goes on by itself when nodes are slow or frozen."""

import asyncio
import dataclasses
import os
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from random import Random

import pytest
import uvloop

from quorumbook import Client, ClientError, Intent, NewOrder, Scope, load_key
from quorumbook.client.errors import NotConnectedError
from quorumbook.client.streams.reader import Reader
from quorumbook.client.timing import ClientTiming
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy import autostart_check
from quorumbook.cluster.operations.deploy.autostart import save_variables
from quorumbook.cluster.operations.deploy.programs import NODE
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.status import fetch_status
from quorumbook.node.protocol import messages
from tests.support.signed_exchange import SignedExchange
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]

BRIEF = ClientTiming(reply=3)
FLOOD_SECONDS = 12
"""Without backpressure, followers at a quarter of the speed are over five seconds late by then."""


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SignedExchange]:
    qb = SignedExchange(tmp_path_factory.mktemp("slow") / "book")
    port = str(free_base_port())
    try:
        qb("up", "--kind", "real", "--profile", "production", "--detach", "--base-port", port)
        qb.vote("config", "limit", "batch_seconds", "1")
        for name in ("alice", "bob", "eve"):
            qb("account", "create", name, "--deposit", "1000")
        qb("event", "create", "sky", "--independent")
        qb("market", "create", "1", "rain", "--open")
        yield qb
    finally:
        if holds_cluster(qb.data):
            stop_all(qb.deployment)


def send(qb: SignedExchange, nodes: list[int], kind: signal.Signals) -> None:
    for node in nodes:
        process = qb.deployment.running(node)
        assert process is not None
        os.kill(process, kind)


@contextmanager
def starved(qb: SignedExchange, nodes: list[int], stopped_seconds: float) -> Iterator[None]:
    """Let the nodes run for only 10 ms after each stop, as a container's processor quota does."""
    processes = [qb.deployment.running(node) or 0 for node in nodes]
    assert all(processes)
    is_over = threading.Event()

    def starve() -> None:
        while not is_over.is_set():
            for kind, seconds in ((signal.SIGSTOP, stopped_seconds), (signal.SIGCONT, 0.01)):
                for process in processes:
                    os.kill(process, kind)
                time.sleep(seconds)

    thread = threading.Thread(target=starve)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


def test_slow_followers_do_not_make_settlement_wait_for_a_person(qb: SignedExchange) -> None:
    followers = [node for node in (1, 2, 3) if node != qb.leader()]
    orders = [NewOrder(market=1, intent=Intent.BUY_YES, price="0.10", shares="1")] * 2_000
    until = time.monotonic() + FLOOD_SECONDS

    async def flood() -> None:
        async with Client.local(qb.data, "eve") as eve:
            while time.monotonic() < until:
                with suppress(ClientError):
                    await eve.orders.place_many(orders)
                    await eve.orders.cancel_all()

    async def trade(name: str, intent: Intent) -> None:
        async with Client.local(qb.data, name) as trader:
            while time.monotonic() < until:
                await trader.orders.place(1, intent, price="0.5", shares="1")
                await asyncio.sleep(0.5)

    async def play() -> None:
        traders = trade("alice", Intent.BUY_YES), trade("bob", Intent.BUY_NO)
        await asyncio.gather(*traders, flood(), flood())

    with starved(qb, followers, 0.03):
        uvloop.run(play())

    qb.await_posted(qb.trade())
    assert [qb.confirmation(node).waits_for for node in (1, 2, 3)] == ["", "", ""]


def test_maker_keeps_its_order_when_the_leader_freezes(qb: SignedExchange) -> None:
    leader = qb.leader()

    async def play() -> None:
        async with Client.local(qb.data, "alice") as maker:
            await maker.accounts.cancel_on_disconnect(Scope.KEY)
            order = await maker.orders.place(1, Intent.BUY_YES, price="0.1", shares="1")
            assert await maker.queries.order(order.result)  # Its reader is at the leader too.
            frozen = maker.session.leader
            send(qb, [leader], signal.SIGSTOP)
            try:
                await asyncio.sleep(6)  # The grace period is over by then.
                assert maker.session.leader not in {None, frozen}
                assert await maker.queries.order(order.result)
            finally:
                send(qb, [leader], signal.SIGCONT)

    uvloop.run(play())
    qb.await_posted(qb.trade())


def test_node_that_hears_no_leader_refuses_to_answer_with_old_state(qb: SignedExchange) -> None:
    lone = next(node for node in (1, 2, 3) if node != qb.leader())
    others = [node for node in (1, 2, 3) if node != lone]
    key, address = load_key(qb.data / "keys" / "alice.key"), qb.deployment.member(lone).client
    tls = qb.deployment.client_authorities()

    async def play() -> None:
        reader = Reader([Address(*address)], key, timing=BRIEF, random=Random(1), tls=tls)
        await reader.ask(messages.DEPTH, 1, linearizable=False)
        send(qb, others, signal.SIGSTOP)
        try:
            await asyncio.sleep(5.5)
            with pytest.raises(NotConnectedError, match="NOT_YET_APPLIED"):
                await reader.ask(messages.DEPTH, 1, linearizable=False)
            await reader.ask(messages.STATUS, linearizable=False)
        finally:
            send(qb, others, signal.SIGCONT)
            await reader.close()

    time.sleep(3)  # Nothing may be under way when a majority stops, or it would be late.
    uvloop.run(play())
    qb.await_posted(qb.trade())


def test_hung_node_is_killed_and_started_again(
    qb: SignedExchange, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(autostart_check, "NODE", dataclasses.replace(NODE, hung_seconds=8))
    monkeypatch.setattr(autostart_check, "autostart_state", lambda _root: "on")
    save_variables(qb.data, {})
    hung = next(node for node in (1, 2, 3) if node != qb.leader())
    before = {node: qb.deployment.running(node) for node in (1, 2, 3)}
    send(qb, [hung], signal.SIGSTOP)

    def restarted() -> list[int]:
        assert autostart_check.start_stopped(qb.data) == []
        return [node for node in before if qb.deployment.running(node) != before[node]]

    wait_until(lambda: restarted() != [])

    assert restarted() == [hung]
    assert fetch_status(qb.deployment, qb.deployment.member(hung)) is not None


def test_starved_leader_hands_over(qb: SignedExchange) -> None:
    leader = qb.leader()
    term = qb("status")["nodes"][0]["term"]

    def has_left() -> bool:
        # On a busy test machine, the starved leader may also miss its heartbeats and be deposed.
        return qb.logged(leader, "leader_starved") or qb("status")["nodes"][0]["term"] > term

    with starved(qb, [leader], 0.08):
        wait_until(has_left)
        wait_until(lambda: qb("status")["leader"] not in {0, leader})

    qb.await_posted(qb.trade())
