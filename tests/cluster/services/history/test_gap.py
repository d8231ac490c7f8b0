"""The backups fill the history when the nodes have deleted events that it lacks."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest

from quorumbook import Client, Intent, NewOrder
from quorumbook.client.history import History, HistoryBehindError, all_items
from quorumbook.cluster.operations.deploy.programs import RECORDER
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.venue import clients
from quorumbook.config.outgoing.blocking import fetch_internal
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
SMALL = f"""
[storage]
event_journal_bytes_max = {2 << 20}
event_archive_bytes_max = {2 << 20}
journal_segment_bytes = {2 << 20}
journal_margin_bytes = {2 << 20}
"""
ROUNDS, ORDERS = 40, 5_000


async def requote(data: Path) -> int:
    """Cause more events than the nodes keep, and return the last log index."""
    orders = [NewOrder(market=1, intent=Intent.BUY_YES, price="0.40", shares="5")] * ORDERS
    index = 0
    async with Client.local(data, "maker") as maker, Client.local(data) as operator:
        for number in range(ROUNDS):
            await maker.orders.place_many(orders)
            index = (await maker.orders.cancel_all()).log_index
            if number % 5 == 4:
                await operator.admin.checkpoint()
            await asyncio.sleep(0.3)
        return index


def has_metric(terminal: Terminal, line: str) -> bool:
    """Return whether the recorder reports a value."""
    port = RECORDER.port_of(terminal.deployment.base_port)
    with suppress(OSError):
        return line in fetch_internal("127.0.0.1", port, "/metrics", 30).content.decode()
    return False


def test_one_command_fills_a_gap_while_the_recorder_keeps_trying(tmp_path: Path) -> None:
    (store := tmp_path / "store").mkdir()
    with running_cluster(tmp_path / "book", SMALL) as terminal:
        data = terminal.data
        assert "no backups are known" in terminal("history", "rebuild", code=1)
        terminal("up", "--backups", str(store), "--detach")
        terminal("event", "create", "Final", "--independent")
        terminal("market", "create", "1", "Home wins", "--open")
        terminal("account", "create", "maker", "--deposit", "100000")
        wait_until(lambda: any(store.glob("backups/*/manifest.signature")))
        stop_side_processes(data, [RECORDER.folder])
        newest = asyncio.run(requote(data))
        terminal.invoke(["up", "--detach", "--data", str(data)])
        wait_until(lambda: has_metric(terminal, "\nquorumbook_history_gap 1.0"))
        with History.local(data) as history:
            with pytest.raises(HistoryBehindError):
                history.await_index(newest, 0)
            wait_until(
                lambda: any(int(one.name[-20:]) >= newest for one in store.glob("log/0*[0-9]"))
            )
            assert terminal("history", "rebuild")["recorded_index"] >= newest
            terminal("event", "create", "Next", "--independent")
            status = clients.read(data, lambda client: client.queries.status(linearizable=True))
            history.await_index(status.log_index, 120)
            assert sum(1 for _ in all_items(history.orders, account=1)) == ROUNDS * ORDERS
        assert has_metric(terminal, "\nquorumbook_history_gap 0.0")
