"""A restored cluster reuses lost IDs. Their new owners inherit no key, login, text or history."""

import os
import shutil
import signal
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import NamedTuple

import pytest
from click.testing import CliRunner

from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.catalogue.migrations import FIRST, MIGRATIONS
from quorumbook.cluster.runtime.local.side_processes import running
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.web_process import (
    OtherWeb,
    at,
    checks_of,
    is_ready,
    new_program,
    new_trader,
    status_of,
)

pytestmark = [pytest.mark.integration, pytest.mark.slow, pytest.mark.xdist_group("web-restore")]
ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.4", "shares": "10"}
RELEASED_COLUMNS = {
    "web_keys": "id, account, label, access, networks, created_at, expires_at, revoked_at",
    "web_logins": "name, address, expires_at, access",
    "web_catalogue": (
        "kind, number, slug, category, description, rules, source, source_url, picture, changed_at"
    ),
}


class Restored(NamedTuple):
    """Alice is in the backup. Bob was lost with it, and Carol has his number now."""

    terminal: Terminal
    urls: list[str]
    """Three web processes: restarted, kept running, and frozen during the restore."""
    alice: Browser
    alices_bot: Browser
    bob: Browser
    bobs_bot: Browser
    carol: Browser
    was_ready_without_nodes: bool


def describe_new_market(terminal: Terminal, number: int, name: str) -> None:
    terminal("event", "create", f"About {name}", "--independent")
    terminal("market", "create", str(number), name, "--open")
    for kind in ("event", "market"):
        texts = ("--rules", f"Rules of {name}", "--slug", name.lower())
        terminal("web", "describe", kind, str(number), *texts)


def restore(terminal: Terminal, backups: Path) -> None:
    for number in (1, 2, 3):
        folder, lost = terminal.data / f"node-{number}", backups / f"lost-{number}"
        folder.rename(lost)
        words = ["backup", "restore", str(backups / str(number)), str(folder)]
        assert CliRunner().invoke(app, words).exit_code == 0
        shutil.copytree(lost / "tls", folder / "tls")
        for name in ("node.toml", "cluster.key"):
            shutil.copy(lost / name, folder)


@pytest.fixture(scope="module")
def restored(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Restored]:
    folder = tmp_path_factory.mktemp("restored")
    with running_cluster(folder / "cluster") as terminal:
        terminal("up", "--detach", "--web")
        url = terminal("status")["web"][0]["url"]
        describe_new_market(terminal, 1, "Rain")
        alice = new_trader(terminal, url)
        alices_bot = new_program(alice)
        terminal("down")
        for number in "123":
            terminal("backup", "create", number, str(folder / number))
        terminal("up", "--detach")
        awake, frozen = (OtherWeb(terminal.data, folder / name) for name in ("awake", "frozen"))
        with awake.running(), frozen.running() as process:
            describe_new_market(terminal, 2, "Snow")
            bob = new_trader(terminal, url)
            bobs_bot = new_program(bob)
            for one in (awake, frozen):
                wait_until(lambda: status_of(at(one.url, bobs_bot)) == 200)  # noqa: B023
                assert status_of(at(one.url, bob)) == 200
            wait_until(lambda: bool(bob("GET", "/v1/activity").json.get("data")), 60)
            process.send_signal(signal.SIGSTOP)
            terminal("down")
            wait_until(lambda: not checks_of(awake.url)["accounts"])
            was_ready = is_ready(awake.url)
            restore(terminal, folder)
            terminal("up", "--detach")
            wait_until(lambda: is_ready(url), 60)
            carol = new_trader(terminal, url)
            terminal("event", "create", "About Hail", "--independent")
            terminal("market", "create", "2", "Hail", "--open")
            process.send_signal(signal.SIGCONT)
            assert status_of(at(frozen.url, bobs_bot)) != 200
            urls = [url, awake.url, frozen.url]
            wait_until(lambda: all(status_of(at(one, carol)) == 200 for one in urls), 60)
            yield Restored(terminal, urls, alice, alices_bot, bob, bobs_bot, carol, was_ready)


def test_process_without_nodes_is_not_ready(restored: Restored) -> None:
    assert not restored.was_ready_without_nodes


def test_credentials_of_an_account_lost_in_a_restore_do_not_work_for_its_reused_id(
    restored: Restored,
) -> None:
    for url in restored.urls:
        wait_until(lambda: is_ready(url))  # noqa: B023
        carol = at(url, restored.carol)
        assert at(url, restored.bobs_bot)("POST", "/v1/orders", ORDER).status == 401
        assert at(url, restored.bob)("POST", "/v1/orders", ORDER).json["code"] == "account_missing"
        assert carol("GET", "/v1/api-keys").json["data"] == []
        assert carol("GET", "/v1/orders").json["data"] == []
        for one in (restored.alice, restored.alices_bot):
            assert at(url, one)("POST", "/v1/orders", ORDER).status == 200


def test_history_that_diverged_in_a_restore_is_not_served_even_without_a_recorder(
    restored: Restored,
) -> None:
    database = open_database(history_address(restored.terminal.data))
    recorder = running(restored.terminal.data / "history")
    assert recorder is not None
    os.kill(recorder, signal.SIGKILL)
    with closing(database), database.transaction() as transaction:
        transaction.execute("UPDATE history_source SET mismatch = ''")
    for url in restored.urls:
        assert at(url, restored.carol)("GET", "/v1/activity").json["code"] == "history_unavailable"
        assert not checks_of(url)["history"]


@pytest.mark.parametrize("has_history", [True, False])
def test_rows_of_release_12dd9f1_are_adopted_only_by_their_own_account_or_market(
    restored: Restored, tmp_path: Path, *, has_history: bool
) -> None:
    """Database rows of that release hold only numeric IDs.

    The history or the nodes' events identify the owner.
    """
    data, file = restored.terminal.data, tmp_path / "released.db"
    with closing(open_database(file)) as old, closing(open_database(history_address(data))) as new:
        old.migrate(FIRST, MIGRATIONS[FIRST][:2])
        with new.transaction(read_only=True) as source, old.transaction() as target:
            for table, columns in RELEASED_COLUMNS.items():
                rows = source.rows(f"SELECT {columns} FROM {table}")  # noqa: S608
                target.insert(table, columns.split(", "), rows)
            for kind, name in (("account", "address"), ("event", "name"), ("market", "name")):
                if has_history:
                    table, names = f"history_{kind}s", [kind, name, "stamp_ns"]
                    target.execute(f"CREATE TABLE {table} ({', '.join(names)})")
                    target.insert(
                        table,
                        names,
                        source.rows(f"SELECT {', '.join(names)} FROM {table}"),  # noqa: S608
                    )
    web = OtherWeb(data, tmp_path, database=str(file))
    with web.running():
        known = (restored.alices_bot, restored.alice, restored.bobs_bot)
        assert [status_of(at(web.url, one)) for one in known] == [200, 200, 401]
        assert_texts_are_right(web.url)


def assert_texts_are_right(url: str) -> None:
    browser = Browser(url)
    for kind in ("events", "markets"):
        wait_until(lambda: b"Rules of Rain" in browser("GET", f"/v1/{kind}/rain").content)  # noqa: B023
        wait_until(lambda: b"Hail" in browser("GET", f"/v1/{kind}/2").content)  # noqa: B023
        assert b"Snow" not in browser("GET", f"/v1/{kind}/2").content
        assert status_of(browser, f"/v1/{kind}/snow") == 404


def test_texts_of_a_market_lost_in_a_restore_are_not_shown_for_its_reused_id(
    restored: Restored,
) -> None:
    for url in restored.urls:
        assert_texts_are_right(url)


def test_new_catalogue_entry_inherits_nothing_and_may_reuse_a_lost_slug(restored: Restored) -> None:
    restored.terminal("market", "create", "2", "Sleet")
    assert restored.terminal("web", "describe", "market", "3", "--slug", "snow")["slug"] == "snow"
    entry = restored.terminal("web", "describe", "market", "2", "--source", "The airport")

    assert (entry["source"], entry["rules"], entry["slug"]) == ("The airport", "", "")
