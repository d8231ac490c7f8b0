"""Settlement of real processes through crashes, once signatures are required."""

import asyncio
import os
import shutil
import signal
import time
import tomllib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event

import pytest
from prometheus_client.parser import text_string_to_metric_families

from quorumbook.client import Client
from quorumbook.cluster.demo.load.demonstration import await_final
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.node.confirmation.lateness import TIME_LIMIT_NS
from quorumbook.node.domain.terms import Intent
from tests.support.backups import backup_command
from tests.support.signed_exchange import SignedExchange, signed_exchange
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

pytestmark = [pytest.mark.integration, pytest.mark.soak]

LATE_SECONDS = TIME_LIMIT_NS / 1e9 + 1


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SignedExchange]:
    with signed_exchange(tmp_path_factory.mktemp("three") / "cluster", 3) as exchange:
        yield exchange


def held_back_seconds(qb: SignedExchange, number: int, sequence: int) -> float:
    """Return how long a settler has waited for confirmations; 0 until it has judged the batch."""
    settings = tomllib.loads((qb.data / f"settler-{number}" / "settler.toml").read_text())
    page = Browser(f"http://127.0.0.1:{settings['http_port']}")("GET", "/metrics")
    values = {
        (one.name, one.labels.get("step")): one.value
        for family in text_string_to_metric_families(page.content.decode())
        for one in family.samples
    }
    if values["quorumbook_settler_batch", "judged"] < sequence:
        return 0
    return values["quorumbook_settler_batch_unconfirmed_seconds", None]


def assert_unsigned(qb: SignedExchange, sequence: int) -> None:
    """Check that the settlers of all running nodes have seen a batch, and hold it back."""
    running = [one.number for one in qb.deployment.members if qb.deployment.running(one.number)]
    wait_until(lambda: min(held_back_seconds(qb, one, sequence) for one in running) >= 3)
    batch = read(qb.data, lambda client: client.vault.batch(sequence))
    assert batch is not None
    assert not batch.signatures


def test_three_nodes_settle(qb: SignedExchange) -> None:
    qb.await_posted(qb.trade())
    shown = qb("node", "accept", "1")
    assert (shown["needed"], shown["replicas"], shown["has_key"]) == (3, 3, True)


def test_two_of_three_settle_after_one_vote_and_the_third_returns(qb: SignedExchange) -> None:
    lost = qb.leader()
    key = qb.replica_key(lost)
    qb("node", "kill", str(lost))
    sequence = qb.trade()
    assert_unsigned(qb, sequence)

    qb.vote("risk", "stop", "key", key)
    qb.await_posted(sequence)

    time.sleep(LATE_SECONDS)
    qb("node", "start", str(lost))
    qb.vote("risk", "lift", "key", key)
    qb.await_posted(qb.trade())
    assert qb.confirmation(lost).needed == 3


@pytest.mark.parametrize("options", [(), ("--recover",)])
def test_node_that_catches_up_by_snapshot_needs_nobody(
    qb: SignedExchange, options: tuple[str, ...]
) -> None:
    behind = qb.leader() % 3 + 1
    qb("node", "kill", str(behind))
    (qb.data / f"node-{behind}" / "log" / "node.jsonl").unlink()
    sequence = qb.trade()
    index = max(qb("snapshot", "create")["index"] for _ in range(20))  # More than the margin.
    wait_until(lambda: qb.confirmation(qb.leader()).snapshot_index >= index)
    time.sleep(LATE_SECONDS)

    qb("node", "start", str(behind), *options)

    qb.await_posted(sequence)
    assert qb.logged(behind, "state_replaced")


def test_node_that_has_lost_its_folder_still_knows_the_replicas(qb: SignedExchange) -> None:
    lost = qb.leader() % 3 + 1
    qb("node", "kill", str(lost))
    folder = qb.data / f"node-{lost}"
    for name in ("confirmations", "state.lmdb"):
        (folder / name).unlink(missing_ok=True)

    qb("node", "start", str(lost), "--recover")

    assert (folder / "replicas.txt").read_text().count("\n") == 4
    qb.await_posted(qb.trade())


def test_exchange_that_was_stopped_under_load_needs_nobody(qb: SignedExchange) -> None:
    sending, stopped = Event(), Event()

    async def send_all_the_time(client: Client) -> None:
        async def send() -> None:
            while True:
                await client.orders.cancel_all()
                sending.set()

        senders = [asyncio.create_task(send()) for _ in range(4)]
        await asyncio.to_thread(stopped.wait)
        for one in senders:
            one.cancel()
        await asyncio.gather(*senders, return_exceptions=True)

    with ThreadPoolExecutor(1) as thread:
        thread.submit(trade, qb.data, send_all_the_time, "alice")
        try:
            wait_until(sending.is_set)
            qb("down")
        finally:
            stopped.set()
        time.sleep(LATE_SECONDS)
    qb("up", "--detach")
    qb.await_posted(qb.trade())


def test_command_that_was_late_on_all_nodes_waits_for_two_administrators(
    qb: SignedExchange,
) -> None:
    await_final(qb.data)  # The order must not queue behind a settler's report.
    leader = qb.leader()
    followers = [number for number in (1, 2, 3) if number != leader]
    processes = [qb.deployment.running(number) or 0 for number in followers]
    assert all(processes)

    async def send_while_followers_stand_still(client: Client) -> None:
        for process in processes:
            os.kill(process, signal.SIGSTOP)
        sent = asyncio.ensure_future(client.orders.place(1, Intent.BUY_YES, 100, 100))
        await asyncio.sleep(LATE_SECONDS)
        # Together, the followers could elect a leader that lacks the entry.
        os.kill(processes[0], signal.SIGCONT)
        try:
            await sent
        finally:
            os.kill(processes[1], signal.SIGCONT)

    trade(qb.data, send_while_followers_stand_still, "alice")
    sequence = qb.trade()
    assert_unsigned(qb, sequence)

    for number in followers:
        shown = qb("node", "accept", str(number))
        assert shown["waits_for"] == "late_entry"
        assert [one["what"] for one in shown["late"]["effects"]] == ["placed"]
        accept = ("node", "accept", str(number), str(shown["waiting_index"]))
        assert "does not have that" in qb(*accept, "ab" * 32, code=1)
        qb(*accept, shown["waiting_digest"])

    qb.await_posted(sequence)
    assert "waits for nothing" in qb("node", "accept", str(leader), "1", "ab" * 32, code=1)


def test_new_member_needs_nobody(qb: SignedExchange) -> None:
    qb("node", "kill", "3")
    qb("members", "replace", "3")
    qb.await_posted(qb.trade())
    assert (qb.data / "node-4" / "replicas.txt").exists()
    assert qb.confirmation(4).has_key


def test_exchange_that_is_restored_to_the_confirmed_entry_settles(
    qb: SignedExchange, tmp_path: Path
) -> None:
    """It is the last test of this cluster."""
    qb.await_posted(qb.trade())
    store, new = tmp_path / "store", SignedExchange(tmp_path / "new")
    port = qb.deployment.base_port
    qb("down")
    qb("backup", "run", "1", str(store), "--once", "--no-database")
    options = ("--confirmed", "--secrets", qb.data, "--base-port", port)
    result = backup_command("restore", store, new.data, *options)
    assert result["confirmed_index"] == result["log_index"]
    assert (new.data / "replicas.txt").exists()
    for folder in (qb.data / "chain", *qb.data.glob("settler-*")):
        shutil.copytree(folder, new.data / folder.name, dirs_exist_ok=True)
    time.sleep(LATE_SECONDS)
    try:
        new("up", "--detach")
        new.vote("pause", "none")
        new.await_posted(new.trade())
    finally:
        stop_all(new.deployment)


def test_five_nodes_settle_through_crashes_without_an_operator(tmp_path: Path) -> None:
    with signed_exchange(tmp_path / "cluster", 5) as qb:
        first = qb.leader()
        qb("node", "kill", str(first))
        qb.await_posted(qb.trade())

        second = qb.leader()
        qb("node", "kill", str(second))
        sequence = qb.trade()
        assert_unsigned(qb, sequence)
        time.sleep(LATE_SECONDS)

        qb("node", "start", str(first))
        qb.await_posted(sequence)
        assert qb.confirmation(first).needed == 4
