"""`quorumbook top` shows a running cluster as it is."""

import asyncio
from pathlib import Path

import pytest
from textual.widgets import DataTable, Static

from quorumbook.client import Client
from quorumbook.cluster.operations.monitoring.top_screen import TopScreen
from quorumbook.cluster.runtime.local.live_figures import quantile
from quorumbook.cluster.runtime.local.processes import await_leader
from quorumbook.cluster.runtime.venue.clients import read
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration

INFINITY = float("inf")


def test_top_shows_trades_and_a_lost_node(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "cluster") as terminal:
        prepare(terminal)

        async def look(client: Client) -> None:
            screen = TopScreen(terminal.deployment, client, "", 0.2)
            async with screen.run_test(size=(140, 40)):
                await eventually(lambda: "[b]Rain[/b]" in cells(screen, "#markets"), every=0.05)
                await asyncio.to_thread(trade, terminal)
                await eventually(lambda: "3.00" in cells(screen, "#markets"), every=0.05)
                await asyncio.to_thread(terminal, "node", "kill", "3")
                await eventually(lambda: "does not answer" in cells(screen, "#nodes"), every=0.05)
                summary = screen.query_one("#summary", Static)
                await eventually(lambda: "2 of 3 nodes answer" in str(summary.render()), every=0.05)

        read(terminal.data, look)
        await_leader(terminal.deployment)  # Node 3 may have led.
        figures = terminal("top", "--every", "0.2")

    assert figures["leader"] in {1, 2}
    assert [node["answers"] for node in figures["nodes"]] == [True, True, False]


def test_quantile_is_interpolated_within_its_bucket_as_in_prometheus() -> None:
    assert quantile({1.0: 0, INFINITY: 0}, 0.5) is None
    assert quantile({1.0: 0, 2.0: 10, INFINITY: 10}, 0.5) == pytest.approx(1.5)
    assert quantile({1.0: 0, 2.0: 0, INFINITY: 10}, 0.5) == pytest.approx(2.0)


def prepare(terminal: Terminal) -> None:
    """Open a market whose name looks like markup, and fund two traders."""
    terminal("event", "create", "Weather", "--independent")
    terminal("market", "create", "1", "[b]Rain[/b]", "--open")
    for name in ("alice", "bob"):
        terminal("account", "create", name, "--deposit", "100")


def trade(terminal: Terminal) -> None:
    """Trade three shares."""
    words = ("--market", "1", "--shares", "3", "--price")
    terminal("order", "place", "alice", "--buy", "yes", *words, "0.4")
    terminal("order", "place", "bob", "--buy", "no", *words, "0.6")


def cells(screen: TopScreen, table: str) -> str:
    """Return all that a table shows."""
    found = screen.query_one(table, DataTable)
    return "\n".join(str(cell) for row in range(found.row_count) for cell in found.get_row_at(row))
