"""The parts of fair shares by themselves: who is one client, and in which order clients go on."""

import asyncio
import threading
import time
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from quorumbook.client import NotConnectedError
from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.cluster.services.web.transport.fairness import command_queue, shares
from quorumbook.cluster.services.web.transport.fairness.command_queue import (
    IN_FLIGHT_MAX,
    OF_OWNER_MAX,
    CommandQueue,
)
from quorumbook.cluster.services.web.transport.fairness.connections import (
    PROTECTED,
    Connections,
    Slot,
)
from quorumbook.cluster.services.web.transport.fairness.fair_store import FairStore
from quorumbook.cluster.services.web.transport.fairness.metering import (
    WAITING_MAX,
    Meter,
    metered_task,
    shared_task,
)
from quorumbook.cluster.services.web.transport.fairness.processor import Activity
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share, Shares
from quorumbook.cluster.services.web.transport.http.callers import Caller
from quorumbook.cluster.services.web.transport.http.headers import UNKNOWN_ADDRESS, Proxies
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.retries import answers
from tests.support.web.event_loop import in_event_loop

WALLETS = {1: b"alice", 2: b"alice", 3: b"bob"}


def new_shares(**settings: float) -> Shares:
    return Shares(RateSettings(**settings), lambda one: WALLETS.get(one, b""))  # type: ignore[arg-type]


def contended() -> Activity:
    activity = Activity()
    activity.contended_until = float("inf")
    return activity


def test_subaccounts_count_towards_their_owner_and_empty_wallets_towards_their_address() -> None:
    of = new_shares().of
    alice = of(Caller(account=1), "192.0.2.1")
    assert of(Caller(account=2, slot=1, key="agent"), "192.0.2.2") is alice
    assert of(Caller(account=3), "192.0.2.1") is not alice
    assert of(Caller(address=b"new"), "192.0.2.1") is of(Caller(), "192.0.2.1") is not alice


def test_addresses_of_one_ipv6_prefix_are_one_client() -> None:
    of = new_shares().of_address
    assert of("2001:db8:0:1::1") is of("2001:db8:0:1:ffff::2") is not of("2001:db8:0:2::1")
    assert of("::ffff:192.0.2.1") is of("192.0.2.1") is not of("::ffff:192.0.2.2")


def test_commas_do_not_make_a_client_pass_for_the_proxy() -> None:
    proxies = Proxies(["10.0.0.0/8"])
    assert (
        proxies.client_address({b"x-forwarded-for": b"," * 30_000}, "10.0.0.1") == UNKNOWN_ADDRESS
    )
    forwarded = {b"x-forwarded-for": b"," * 30_000 + b"192.0.2.1"}
    assert proxies.client_address(forwarded, "10.0.0.1") == "192.0.2.1"


def test_refusal_names_its_limit_and_the_time_to_wait() -> None:
    now = [0.0]
    known = Shares(RateSettings(rows_an_hour=2), bytes, lambda: now[0])
    share = known.of_address("192.0.2.1")
    share.take(Quota.ROWS, 2)
    with pytest.raises(Problem, match=r"2 an hour \(rows_an_hour\)") as raised:
        share.take(Quota.ROWS)
    problem = raised.value
    assert (problem.http_status, problem.status, problem.code) == (
        429,
        "refused",
        "too_many_requests",
    )
    assert (problem.retry_after_ms, known.refusals[Quota.ROWS]) == (1_800_000, 1)
    now[0] += 1_801
    share.take(Quota.ROWS)


def test_client_with_a_connection_is_not_forgotten(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shares, "KNOWN_MAX", 10)
    known = new_shares()
    connected, gone = known.of_address("192.0.2.1"), known.of_address("192.0.2.2")
    Connections(known).assign(Slot(lambda: None, bool), connected)
    for number in range(100):
        known.of_address(f"198.51.100.{number}")
    assert known.of_address("192.0.2.1") is connected
    assert known.of_address("192.0.2.2") is not gone


def test_full_process_closes_a_connection_of_the_client_with_the_most() -> None:
    known, closed = new_shares(), list[Share]()
    clients = Connections(known)
    small, large, new = (known.of_address(f"192.0.2.{one}") for one in (1, 2, 3))
    for share, count in ((small, PROTECTED), (large, PROTECTED + 2)):
        for _ in range(count):
            clients.assign(Slot(partial(closed.append, share), bool), share, is_websocket=True)
    assert not clients.make_room(large)
    assert [clients.make_room(new) for _ in range(3)] == [True, True, False]
    assert closed == [large, large]


def test_reserve_for_cancels_is_as_large_as_the_quota_of_connections() -> None:
    known = new_shares(connections=2)
    clients, share = Connections(known), known.of_address("192.0.2.1")
    slots = [Slot(lambda: None, bool) for _ in range(5)]
    for slot in slots[:4]:
        clients.assign(slot, share, may_cancel=True)
    assert [one.is_in_reserve for one in slots[:4]] == [False, False, True, True]
    with pytest.raises(Problem, match="2 HTTP connections"):
        clients.assign(slots[4], share, may_cancel=True)


def test_hundred_people_at_one_address_may_join_at_once() -> None:
    share = new_shares().of_address("192.0.2.1")
    assert all(share.try_take(Quota.JOINS) for _ in range(100))


def test_channels_move_with_their_socket_and_are_given_back() -> None:
    known = new_shares(connections=2)
    clients, address, owner = Connections(known), known.of_address("::1"), known.of_account(1)
    first, second = Slot(lambda: None, bool), Slot(lambda: None, bool)
    for slot in (first, second):
        clients.assign(slot, address, is_websocket=True)
    clients.follow(first, 50)
    with pytest.raises(Problem, match="50 channels"):
        clients.follow(second, 1)
    clients.assign(first, owner, is_websocket=True)
    clients.follow(second, 1)
    assert (address.channels, owner.channels) == (1, 50)
    clients.release(first)
    assert owner.channels == 0


@in_event_loop
async def test_owners_commands_are_sent_in_round_robin() -> None:
    queue, sent = CommandQueue(contended()), list[str]()
    assert queue.try_enter("others", IN_FLIGHT_MAX)

    async def send(owner: str) -> None:
        await queue.enter(owner, 1)
        sent.append(owner)

    tasks = [asyncio.create_task(send(one)) for one in ["eve"] * 500 + ["alice"] * 2]
    await asyncio.sleep(0)
    queue.leave("others", IN_FLIGHT_MAX)
    await asyncio.sleep(0)
    assert sent[:5] == ["eve", "alice", "eve", "alice", "eve"]
    assert sent.count("eve") == OF_OWNER_MAX
    for _ in range(4):
        queue.leave("eve", OF_OWNER_MAX)
    await asyncio.gather(*tasks)
    assert queue.waiting == 0


@in_event_loop
async def test_command_that_has_waited_too_long_is_refused_and_takes_no_room(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(command_queue, "WAIT_SECONDS", 0.01)
    queue = CommandQueue(contended())
    assert queue.try_enter("eve", OF_OWNER_MAX)
    with pytest.raises(NotConnectedError, match="not sent"):
        await queue.enter("eve", OF_OWNER_MAX)
    queue.leave("eve", OF_OWNER_MAX)
    assert queue.try_enter("eve", OF_OWNER_MAX)


def test_owner_who_is_alone_may_use_the_whole_window() -> None:
    queue = CommandQueue(Activity())
    assert sum(queue.try_enter("alice", 1) for _ in range(2 * IN_FLIGHT_MAX)) == IN_FLIGHT_MAX


@in_event_loop
async def test_cancel_does_not_wait_behind_its_owners_other_requests() -> None:
    share, started = new_shares(processor=10, burst_seconds=0.001).of_account(1), list[str]()

    async def request(kind: str) -> None:
        if not share.processor.must_wait:
            share.processor.charge(2)
        await Meter(share).turn(kind)
        started.append(kind)

    kinds = ["read"] * (WAITING_MAX + 1) + ["cancel"]
    ends = await asyncio.gather(*map(request, kinds), return_exceptions=True)
    assert started[:3] == ["read", "cancel", "read"]
    assert [one.code for one in ends if isinstance(one, Problem)] == ["too_many_requests"]


@in_event_loop
async def test_request_pays_for_its_own_tasks_but_not_for_shared_ones() -> None:
    asyncio.get_running_loop().set_task_factory(metered_task)
    known = new_shares(processor=0.001, burst_seconds=20)
    alice, bob = known.of_account(1), known.of_account(3)

    async def burn() -> None:
        until = time.thread_time() + 0.03
        while time.thread_time() < until:
            pass

    async def with_own_task() -> None:
        await asyncio.create_task(burn())

    async def with_shared_task() -> None:
        await shared_task(burn())

    await Meter(alice).run(with_own_task())
    await Meter(bob).run(with_shared_task())
    await asyncio.sleep(0.05)
    assert (alice.processor.must_wait, bob.processor.must_wait) == (True, False)


def test_old_answers_to_retries_are_limited_by_their_size(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(answers, "KEPT_BYTES", 100)
    now = [0.0]
    known = answers.Idempotency(clock=lambda: now[0])
    for key in ("old", "new"):
        assert known.begin((1, key), ()) is None
        known.end((1, key), bytes(80))
        now[0] += answers.WINDOW_SECONDS + 1
    assert known.begin((1, "old"), ()) is None
    with pytest.raises(Problem, match="another request"):
        known.begin((1, "new"), ("other",))


@in_event_loop
async def test_one_address_does_not_get_all_threads_of_the_database(tmp_path: Path) -> None:
    known, release = new_shares(), threading.Event()
    with closing(FairStore(open_database(tmp_path / "web.db"))) as store:
        store.migrate()
        slow = [store.read(lambda _: release.wait(60)) for _ in range(10)]
        tasks = [asyncio.create_task(Meter(known.of_address("::1")).run(one)) for one in slow]
        order = Meter(known.of_account(1)).run(store.read(lambda _: "found"))
        try:
            assert await asyncio.create_task(order) == "found"
        finally:
            release.set()
        assert all(await asyncio.gather(*tasks))
