"""An exchange is backed up while it trades, lost with all its files, and restored to a point."""

import re
import shutil
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.services.backups.store import open_store
from quorumbook.node.audit.verify import verify
from tests.support.backups import backup_command, backup_program
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until
from tests.support.web.web_process import (
    at,
    is_ready,
    new_program,
    new_trader,
    revoke_itself,
    status_of,
)

pytestmark = pytest.mark.integration
ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}


@contextmanager
def restored(old: Path, store: Path, *point: object) -> Iterator[Terminal]:
    """Restore beside the old cluster's folder, and stop the new cluster afterwards."""
    deployment = create_deployment(old.with_name("new"), Plan(3, free_base_port(), "dev"))
    backup_command("restore", store, deployment.root, *point, "--secrets", old)
    try:
        yield Terminal(deployment.root)
    finally:
        stop_all(deployment)


def commit_index(terminal: Terminal) -> int:
    return max(one.commit_index for one in poll_status(terminal.deployment).values() if one)


@pytest.mark.slow
def test_running_node_is_backed_up_and_a_new_cluster_goes_on_from_there(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "old") as old:
        old("account", "create", "alice", "--deposit", "70")
        old("snapshot", "create")
        old("account", "deposit", "alice", "7")
        assert old("backup", "create", "1", str(tmp_path / "backup"))["database"] is False
        assert "add --no-database" in old("backup", "run", "1", str(tmp_path / "store"), code=1)
        before = old("account", "show", "alice")

    with restored(old.data, tmp_path / "backup", "--latest") as new:
        new("up", "--detach")
        assert new("status")["restrictions"] == ["halted"]
        new("pause", "none")
        assert new("account", "show", "alice") == before
        new("account", "deposit", "alice", "1")


@pytest.mark.soak
def test_history_that_survived_is_rewound_to_the_point(tmp_path: Path) -> None:
    store = tmp_path / "store"
    with running_cluster(tmp_path / "old") as old:
        old("up", "--detach", "--history")
        old("account", "create", "alice", "--deposit", "70")
        time_ns = time.time_ns()
        old("account", "deposit", "alice", "7")
        lost = commit_index(old)
        wait_until(lambda: old("history", "status")["recorded_index"] >= lost, 120)
        old("backup", "run", "3", str(store), "--once")

    with restored(old.data, store, "--to-time", time_ns) as new:
        shutil.copytree(old.data / "history", new.data / "history")
        assert "rewound" in new("backup", "restore-database", str(store))["history"]
        new("up", "--detach", "--history")
        new("account", "deposit", "alice", "1")
        newest = commit_index(new)
        wait_until(lambda: new("history", "status")["recorded_index"] >= newest, 120)
        assert len(new("history", "statement", "alice")["items"]) == 2


@pytest.mark.soak
def test_backups_are_sound_while_the_node_cuts_its_journal_all_the_time(tmp_path: Path) -> None:
    small = "\n[storage]\njournal_segment_bytes = 4096\njournal_margin_bytes = 16384\n"
    store = tmp_path / "store"
    with running_cluster(tmp_path / "old", small) as old:
        old("account", "create", "alice")

        def trade() -> None:
            old("account", "deposit", "alice", "1")
            old("snapshot", "create")

        with backup_program(old, store, "--no-database", "--every", "1s") as program:
            wait_until(lambda: status_of(program, "/readyz") == 200, 300)
            while len(open_store(str(store)).backups()) < 6 or commit_index(old) < 300:
                trade()
        old("backup", "run", "2", str(store), "--once", "--no-database")
        assert not (old.data / "node-2" / "journal" / "segment-00000001.journal").exists()

    assert len(backup_command("list", store)["log"]) == 1
    assert backup_command("try", store)["compared_from_index"]
    for backup in (store / "backups").glob("*/manifest.json"):
        assert verify([backup.parent]).ok


@pytest.mark.soak
def test_store_outlives_a_member_and_the_new_cluster_has_its_own_members(tmp_path: Path) -> None:
    store, once = tmp_path / "store", ("--once", "--no-database")
    with running_cluster(tmp_path / "old", "\n[timing]\ncatch_up_ms = 200\n") as old:
        try:
            old("account", "create", "alice", "--deposit", "70")
            old("backup", "run", "3", str(store), *once)
            old("members", "replace", "3")
            wait_until(lambda: [one.number for one in old.deployment.members] == [1, 2, 4], 300)
            old("snapshot", "create")
            old("account", "deposit", "alice", "7")
            index = commit_index(old)
            wait_until(lambda: getattr(poll_status(old.deployment)[4], "commit_index", 0) >= index)
            old("backup", "run", "4", str(store), *once)
        finally:
            stop_all(old.deployment)

    assert backup_command("try", store)["compared_from_index"] == 0
    with restored(old.data, store, "--latest") as new:
        new("up", "--detach")
        assert new("status")["restrictions"] == ["halted"]
        new("pause", "none")
        new("account", "deposit", "alice", "1")
        assert new("account", "show", "alice")["cash_free"] == 78_000_000
        assert [one.number for one in new.deployment.members] == [1, 2, 3]


@pytest.mark.soak
def test_keys_catalogue_and_history_follow_a_restore_to_an_index(tmp_path: Path) -> None:
    store = tmp_path / "store"
    with running_cluster(tmp_path / "old") as old:
        old("up", "--detach", "--web")
        url = old("status")["web"][0]["url"]
        old("event", "create", "Weather", "--independent")
        old("market", "create", "1", "Rain", "--open")
        alice = new_trader(old, url)
        stolen = new_program(alice)
        old("snapshot", "create")
        with backup_program(old, store, "--database-every", "0.2s") as program:
            wait_until(lambda: status_of(program, "/readyz") == 200, 300)
            old("web", "describe", "market", "1", "--rules", "If it rains", "--slug", "rain")
            early = new_program(alice)
            assert early("POST", "/v1/orders", ORDER).status < 300
            index = commit_index(old)
            assert early("POST", "/v1/orders", ORDER).status < 300
            late = new_program(alice)
            assert revoke_itself(stolen) == 200
            wait_until(lambda: backup_command("try", store)["api_keys"] == 2, 300)
            wait_until(lambda: open_store(str(store)).segments()[-1].last > index)
            old("node", "stop", "2")
            wait_until(lambda: status_of(program, "/readyz") == 503)
    shutil.rmtree(old.data / "history")

    with restored(old.data, store, "--to-index", index) as new:
        result = new("backup", "restore-database", str(store))
        assert (result["valid_keys"], result["later_keys"]) == (1, 1)
        new("up", "--detach", "--web")
        new("pause", "none")
        url = new("status")["web"][0]["url"]
        wait_until(lambda: is_ready(url), 120)
        bot = at(url, early)

        assert [status_of(at(url, one)) for one in (early, late, stolen)] == [200, 401, 401]
        assert len(bot("GET", "/v1/orders").json["data"]) == 1
        assert bot("GET", "/v1/markets/1").json["slug"] == "rain"
        assert bot("POST", "/v1/orders", ORDER).status < 300
        wait_until(lambda: len(new("history", "orders", "1")["items"]) == 2, 120)
        assert "unchanged" in new("backup", "restore-database", str(store))["history"]
        assert "was restored from" in new("backup", "run", "1", str(store), "--once", code=1)


@pytest.mark.slow
def test_history_in_postgresql_is_dumped_and_a_restore_goes_on_from_the_dump(
    tmp_path: Path,
) -> None:
    server, store = PostgresqlServer(), tmp_path / "store"
    try:
        server.start()
        lost, empty = server.create_database("lost"), server.create_database("empty")
        with running_cluster(tmp_path / "old") as old:
            old("up", "--detach", "--history", lost)
            old("event", "create", "Weather", "--independent")
            old("market", "create", "1", "Rain", "--open")
            old("account", "create", "alice", "--deposit", "70")
            order = ("--market", "1", "--buy", "yes", "--price", "0.4", "--shares", "10")
            old("order", "place", "alice", *order)
            wait_until(lambda: old("history", "orders", "1")["items"])
            old("up", "--detach", "--backups", str(store))
            wait_until(lambda: list(store.glob("history-dumps/*/*.hash")))
            assert old("backup", "dump", str(store))["dump"] is None
            old("order", "place", "alice", *order)
            index = commit_index(old)
            wait_until(
                lambda: any(part.last >= index for part in open_store(str(store)).segments())
            )
            wait_until(lambda: open_store(str(store)).backups())
        backup_command("verify", store, "--data", old.data)

        # If only the database is lost, there is no restore point, and the dump is still loaded.
        alone = {"QUORUMBOOK_HISTORY": server.create_database("alone")}
        backup_command("restore-database", store, "--data", old.data, env=alone)
        database = open_database(alone["QUORUMBOOK_HISTORY"])
        with closing(database), database.transaction() as transaction:
            assert transaction.row("SELECT count(*) FROM history_orders") == (1,)

        with restored(old.data, store, "--latest") as new:
            words = ("restore-database", store, "--data", new.data)
            history = backup_command(*words, env={"QUORUMBOOK_HISTORY": empty})["history"]
            new("up", "--detach", "--history", empty)
            assert len(new("history", "orders", "1")["items"]) == 2
        assert re.match(r"recorded from log index [1-9]", history)
    finally:
        server.remove()
