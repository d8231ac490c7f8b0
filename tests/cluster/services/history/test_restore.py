"""A database belongs to one cluster and its log, also after either was restored."""

import asyncio
import json
import shutil
import time
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from click.testing import CliRunner, Result

from quorumbook.client.history import History, HistoryMismatchError
from quorumbook.client.history.database import open_database
from quorumbook.client.history.source import OtherClusterError, update_source
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.deploy.history import history_process
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_recorder import (
    BRISK,
    check,
    recorded,
    recorder_of,
    recording,
    trade,
)
from tests.support.history.exchange import ME, Exchange
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.node.gateway_node import set_up_market, with_single_node
from tests.support.node.single_node import CLUSTER_ID, SingleNode, single_node
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


def as_released(address: str | Path) -> None:
    """Drop what a database of release 12dd9f1 does not have."""
    with closing(open_database(address)) as database, database.transaction() as transaction:
        transaction.execute("DROP TABLE history_source")
        transaction.execute("DROP TABLE history_removed_feeds")
        transaction.execute("DELETE FROM schema_versions WHERE name = 'history_source'")


async def record(node: SingleNode, file: Path, trades: int) -> None:
    await trade(node, trades)
    async with recording(recorder_of(node.port, file)) as recorder:
        await recorded(node, recorder)


@with_single_node(limits=BRISK)
async def test_outdated_dump_from_the_last_release_is_readable_and_recording_resumes(
    node: SingleNode,
) -> None:
    with TemporaryDirectory() as folder:
        file, dump = Path(folder) / "history.db", Path(folder) / "dump.db"
        await set_up_market(node)
        await record(node, file, 2)
        as_released(file)
        shutil.copy(file, dump)
        await record(node, file, 2)
        with History.open(dump) as history:
            assert len(history.trades(1).items) == 3
            await record(node, dump, 2)
            assert history.source().cluster_id == CLUSTER_ID
        check(node, dump)


@with_single_node(limits=BRISK)
async def test_log_that_diverges_from_the_history_is_not_recorded(node: SingleNode) -> None:
    with TemporaryDirectory() as folder:
        file = Path(folder) / "history.db"
        await set_up_market(node)
        await record(node, file, 3)
        async with single_node(limits=BRISK) as restored:
            restored.begins_ns = node.venue.stamp_ns + 1
            await set_up_market(restored)
            for trades in (0, 9):
                await trade(restored, trades)
                async with recording(recorder_of(restored.port, file)) as recorder:
                    while "rewind" not in recorder.progress.trouble:
                        await asyncio.sleep(0.01)
                with History.open(file) as history, pytest.raises(HistoryMismatchError):
                    history.entries(1)
        await record(node, file, 1)  # The right cluster makes it readable again.
        check(node, file)
        with History.open(file) as history:
            assert history.entries(1).items


@with_single_node(limits=BRISK)
async def test_recorder_of_another_cluster_exits_without_changing_the_history(
    node: SingleNode,
) -> None:
    with TemporaryDirectory() as folder:
        file = Path(folder) / "history.db"
        await set_up_market(node)
        await record(node, file, 1)
        with closing(open_database(file)) as database, database.transaction() as transaction:
            update_source(transaction, cluster_id=b"another cluster.")
        with pytest.raises(OtherClusterError, match=CLUSTER_ID.hex()):
            await recorder_of(node.port, file).run()
        with History.open(file) as history:
            assert len(history.trades(1).items) == 1


def test_rewind_keeps_a_copy_and_continues_after_an_interruption(
    address: str, tmp_path: Path
) -> None:
    def answers(history: History) -> list[object]:
        lists = history.entries(ME), history.orders(ME), history.positions(ME), history.leaders()
        return [*lists, history.markets(), history.book(1), history.recorded_index()]

    def interrupt(_: int) -> None:
        raise InterruptedError

    exchange = Exchange(tmp_path)
    exchange.trade(Intent.BUY_YES, 5, 0.40)
    with exchange.history(address) as history:
        before, index = answers(history), history.recorded_index()
    exchange.trade(Intent.SELL_YES, 2, 0.50)
    with exchange.history(address) as history, closing(open_database(address)) as database:
        lost = answers(history)
        with pytest.raises(InterruptedError):
            rewind(database, lambda: index, interrupt)
        with pytest.raises(HistoryMismatchError, match="run it again"):
            history.entries(ME)
        copy = rewind(database, lambda: 0, lambda _: None).copy
        assert answers(history) == before
        if database.kind == "postgresql":
            copy = f"{address}&options=-csearch_path%3D{copy}"
    with History.open(copy) as kept:
        assert answers(kept) == lost


def test_candles_extend_to_now_only_while_the_recorder_is_current(tmp_path: Path) -> None:
    exchange, day_ns = Exchange(tmp_path), 86_400 * 10**9
    exchange.trade(Intent.BUY_YES, 1, 0.40)
    with exchange.history() as history, closing(open_database(history.name)) as database:
        traded_ns = history.trades(1).items[0].stamp_ns
        with pytest.MonkeyPatch.context() as patch:
            now_ns = traded_ns + 9 * day_ns
            patch.setattr(time, "time_ns", lambda: now_ns)
            for confirmed_ns, count in ((0, 1), (now_ns - 5 * day_ns, 5), (now_ns - 1, 10)):
                with database.transaction() as transaction:
                    update_source(transaction, confirmed_ns=confirmed_ns)
                candles = history.candles(1, day_ns, since_ns=0, until_ns=2 * now_ns)
                assert len(candles) == count


def statement(terminal: Terminal, account: str) -> Result:
    """Ask for what is recorded. The test stops the recorder, so the history may be behind."""
    words = ["history", "statement", account, "--partial", "--json"]
    return terminal.invoke([*words, "--data", str(terminal.data)])


def deposits(terminal: Terminal, account: str) -> list[int]:
    """Return the recorded amounts in USDC. The command must succeed."""
    result = statement(terminal, account)
    assert result.exit_code == 0, result.output
    return [one["amount"] // 10**6 for one in json.loads(result.stdout)["items"]]


def await_deposit(terminal: Terminal, account: str, amount: int) -> None:
    """Wait for an account's only deposit. The command may fail until the programs have started."""
    wait_until(lambda: statement(terminal, account).exit_code == 0, 120)
    wait_until(lambda: deposits(terminal, account) == [amount], 120)


def restore_nodes(terminal: Terminal, backups: Path) -> None:
    for number in "123":
        terminal("node", "stop", number)
    for number in "123":
        folder, lost = terminal.data / f"node-{number}", backups / f"lost-{number}"
        shutil.rmtree(lost, ignore_errors=True)
        folder.rename(lost)
        words = ["backup", "restore", str(backups / number), str(folder)]
        assert CliRunner().invoke(app, words).exit_code == 0
        shutil.copytree(lost / "tls", folder / "tls")
        for name in ("node.toml", "cluster.key"):
            shutil.copy(lost / name, folder)
    for number in "123":
        terminal("node", "start", number)


@pytest.mark.slow
def test_history_follows_a_cluster_that_was_restored_from_backups(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    """The backups begin with a snapshot, so the nodes cannot send the first events again."""
    with running_cluster(tmp_path / "cluster") as terminal:
        terminal("up", "--detach", "--history", postgresql.create_database("restored"))
        terminal("account", "create", "alice", "--deposit", "1000")
        terminal("snapshot", "create")
        terminal("account", "deposit", "alice", "1")
        terminal("down")
        for number in "123":
            terminal("backup", "create", number, str(tmp_path / number))
        terminal("up", "--detach")
        for new, lost in (("bob", 555), ("carol", 70)):
            terminal("account", "create", new, "--deposit", str(lost))
            await_deposit(terminal, "2", lost)
            if new == "carol":  # This time no recorder is there to notice.
                stop_side_processes(terminal.data)
            restore_nodes(terminal, tmp_path)
            wait_until(lambda: "history rewind" in statement(terminal, "1").output, 120)
            assert statement(terminal, "1").exit_code == 1
            assert "history rewind" in terminal("history", "statement", "2", code=1)
            if new == "bob":
                assert "history rewind" in terminal("status")["history_trouble"]
            terminal("history", "rewind")
            assert deposits(terminal, "1") == [1, 1000]
            assert deposits(terminal, "2") == []
        assert history_process(terminal.data) is None
        assert "\x1b" not in (terminal.data / "history" / "output.log").read_text()
