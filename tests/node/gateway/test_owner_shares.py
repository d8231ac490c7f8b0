"""Each owner's share of the command queue, and the budgets behind it, on a manual clock."""

from collections import Counter
from functools import partial
from typing import Any, cast

from quorumbook.node.gateway.backpressure import Backpressure
from quorumbook.node.gateway.budgets import Budgets
from quorumbook.node.gateway.command_pacing import CONTENTION_SECONDS, TURN_BYTES, CommandPacing
from quorumbook.node.gateway.command_queue import Backlog, CommandQueue
from quorumbook.node.gateway.counters import GatewayCounters
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.gateway.task_queue import TaskQueue
from tests.node.gateway.test_command_queue_and_limits import Transport, numbers, record
from tests.node.gateway.test_public_feeds import Call, Clock

EVE, ALICE, BROKER = 1, 2, -7
RATE = 1_000
SIZE = len(record(1, 1))
ENTRY = 1 << 20


class Loop(Clock):
    """A manual clock whose callbacks take arguments."""

    def call_later(self, delay: float, what: Any, *arguments: object) -> Call:
        """Schedule a callback."""
        return super().call_later(delay, partial(what, *arguments))

    def call_soon(self, what: Any) -> None:
        """Schedule a callback for the next step."""
        self.call_later(0, what)


class Leader:
    """A command queue with pacing. A session's number is given with its commands."""

    def __init__(self, turn_bytes: int = 65_536, factor: int = 1) -> None:
        """Start empty, with a rate factor for Eve."""
        self.loop = Loop()
        self.pacing = CommandPacing(
            cast("Any", self.loop), RATE, lambda owner: factor if owner == EVE else 1
        )
        self.queue = CommandQueue(turn_bytes, lambda: None, self.pacing)

    def send(self, client: int, session: int, count: int) -> Backlog:
        """Queue commands on a new connection."""
        backlog = Backlog()
        backlog.client, backlog.trades = client, True
        self.queue.add(backlog, record(session, 1) * count, count)
        return backlog

    def entry(self, size: int = ENTRY) -> Counter[int]:
        """Take a log entry, and return its commands by session."""
        taken = self.queue.take(size) if self.queue.count else None
        return Counter(session for session, _ in numbers(taken[0] if taken else []))

    def trade_for(self, seconds: float, *, missed: bool = False) -> int:
        """Let Alice send a command every millisecond; return how many of session 1 were taken."""
        taken = 0
        for _ in range(int(seconds * 1_000)):
            self.send(ALICE, 99, 1)
            entry = self.entry()
            assert entry[99] == 1
            assert entry[1] * SIZE <= 2 * TURN_BYTES
            taken += entry[1]
            self.pacing.charge_missed(EVE, entry[1] * missed)
            self.loop.now += 0.001
            self.loop.step()
        return taken


def test_sixteen_sessions_of_an_owner_get_as_much_as_one_session_of_another() -> None:
    leader = Leader(turn_bytes=10 * SIZE)
    for session in range(1, 17):
        leader.send(EVE, session, 1_000)
    leader.send(ALICE, 99, 1_000)
    entry = leader.entry(320 * SIZE)
    assert entry == {**dict.fromkeys(range(1, 17), 10), 99: 160}


def test_owner_is_paced_only_while_another_one_trades() -> None:
    leader = Leader()
    leader.send(EVE, 1, 20_000)
    assert leader.entry() == {1: 20_000}
    leader.send(EVE, 1, 20_000)
    assert RATE < leader.trade_for(1) <= 2 * RATE + TURN_BYTES // SIZE
    assert 0.8 * 2 * RATE < leader.trade_for(2) < 1.1 * 2 * RATE
    leader.loop.now += CONTENTION_SECONDS
    leader.loop.step()
    assert leader.entry()[1] > 10_000
    assert (leader.queue.count, leader.queue.size, leader.queue.size_of(EVE)) == (0, 0, 0)


def test_rate_factor_multiplies_an_owners_pace() -> None:
    leader = Leader(factor=5)
    leader.send(EVE, 1, 40_000)
    leader.trade_for(1)
    assert 0.8 * 10 * RATE < leader.trade_for(2) < 1.1 * 10 * RATE


def test_cancels_of_missing_orders_cost_more_than_real_commands() -> None:
    leader = Leader()
    leader.send(EVE, 1, 20_000)
    assert leader.trade_for(4, missed=True) < 2 * RATE


def test_broker_is_never_paced() -> None:
    leader = Leader()
    leader.send(ALICE, 99, 1)
    leader.send(BROKER, 1, 20_000)
    assert leader.entry() == {1: 20_000, 99: 1}


def test_cancel_from_a_quiet_session_passes_the_flood_of_its_owner() -> None:
    leader = Leader()
    for session in range(1, 17):
        leader.send(EVE, session, 1_000)
    leader.trade_for(0.1)
    leader.send(EVE, 17, 1)
    leader.loop.run()
    assert leader.entry()[17] == 1


def test_sessions_that_keep_sending_a_few_commands_do_not_starve_a_cancel() -> None:
    leader = Leader()
    runaway, cancel = [Backlog() for _ in range(8)], None

    for step in range(5_000):
        if step == 2_000:
            cancel = leader.send(EVE, 9, 1)
        runaway = [one if one.count else leader.send(EVE, 2, 64) for one in runaway]
        leader.send(BROKER, 99, 1)
        leader.entry()
        leader.loop.now += 0.001
        leader.loop.step()

    assert cancel is not None
    assert cancel.count == 0


def test_paused_owner_leaves_nothing_behind_when_the_leadership_is_lost() -> None:
    leader = Leader()
    leader.send(EVE, 1, 20_000)
    leader.trade_for(0.1)
    leader.queue.clear()
    leader.loop.run()
    assert (leader.queue.count, leader.queue.size, leader.queue.size_of(EVE)) == (0, 0, 0)


def test_full_queue_of_one_owner_pauses_only_its_busy_connections() -> None:
    leader = Leader()
    limits = GatewayLimits(pending_bytes=1_000 * SIZE, pending_bytes_total=16_000 * SIZE)
    pressure = Backpressure(limits, leader.queue, GatewayCounters())
    reading = []
    for client, count in ((EVE, 900), (EVE, 900), (EVE, 900), (EVE, 1), (ALICE, 900)):
        transport = Transport()
        pressure.added(leader.send(client, 1, count), transport)
        reading.append(transport.reading)
    assert reading == [True, True, False, True, True]


def test_tasks_of_a_client_in_debt_wait_while_those_of_others_run() -> None:
    loop: Any = Loop()
    budgets, done = Budgets(loop.time, 10, 1.5), list[int]()
    queue = TaskQueue(loop, budgets, 100)

    def work(client: int) -> None:
        budgets.charge(client, 1)
        done.append(client)

    for client in (*[EVE] * 5, ALICE, *[BROKER] * 5):
        queue.add(client, partial(work, client))
    loop.step()
    assert Counter(done) == {EVE: 2, ALICE: 1, BROKER: 5}
    loop.run()
    assert done.count(EVE) == 5


def test_budgets_forget_clients_whose_buckets_are_full() -> None:
    loop = Loop()
    budgets = Budgets(loop.time, 1, 1)
    for address in range(10_000):
        loop.now += 0.1
        budgets.charge(str(address), 1)
    assert len(budgets._full_at) < 2_000
