"""Web process alerts, triggered on a running cluster."""

import os
import signal
import sqlite3
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import Final

import pytest
from websockets.sync.client import connect

from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts, repeating
from tests.support.terminal import Terminal, running_cluster
from tests.support.web.flood import flood
from tests.support.web.web_process import OtherWeb, new_trader, shift_clock

pytestmark = [pytest.mark.integration, pytest.mark.soak]

GONE: Final = {"QuorumbookWebDown", "QuorumbookWebUnavailable"}
WITHOUT_DATABASE: Final = {"QuorumbookWebWithoutDatabase", "QuorumbookWebErrors"}
WITHOUT_NODES: Final = {"QuorumbookWebUnavailable", "QuorumbookWebCheckFails"}
NEAR_LIMIT: Final = {"QuorumbookWebNearLimit"}
CONNECTIONS: Final = 20


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Terminal]:
    with running_cluster(tmp_path / "cluster") as terminal:
        terminal("up", "--detach", "--web")
        yield terminal


def test_each_fault_of_a_web_process_raises_its_alert(cluster: Terminal, tmp_path: Path) -> None:
    file = tmp_path / "web.db"
    web = OtherWeb(cluster.data, tmp_path / "web", database=str(file), connections=CONNECTIONS)
    jobs = {"quorumbook-web": [f"127.0.0.1:{web.port}"]}
    with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
        alerts = CausedAlerts(stack)
        alerts.await_firing(GONE)
        with web.running(), closing(sqlite3.connect(file, isolation_level=None)) as database:
            alice = new_trader(cluster, web.url)
            alerts.await_silence(GONE | WITHOUT_DATABASE | WITHOUT_NODES | NEAR_LIMIT)

            database.execute("ALTER TABLE web_keys RENAME TO away")
            with repeating(lambda: alice("POST", "/v1/api-keys", {}), 0.05):
                alerts.await_firing(WITHOUT_DATABASE)
            database.execute("ALTER TABLE away RENAME TO web_keys")
            alerts.await_clear()

            with ExitStack() as streams:
                for _ in range(CONNECTIONS - 2):
                    address = f"ws://127.0.0.1:{web.port}/v1/stream"
                    streams.enter_context(connect(address, proxy=None, max_queue=None))
                alerts.await_firing(NEAR_LIMIT)

            cluster("down")
            alerts.await_firing(WITHOUT_NODES)
            cluster("up", "--detach")
            alerts.await_clear()


def test_wrong_clock_raises_its_alert(
    cluster: Terminal, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shift_clock(monkeypatch, tmp_path, 120)
    web = OtherWeb(cluster.data, tmp_path / "web")
    jobs = {"quorumbook-web": [f"127.0.0.1:{web.port}"]}
    with web.running(), alert_stack(tmp_path, cluster.deployment, jobs) as stack:
        CausedAlerts(stack).await_firing({"QuorumbookWebClockWrong"})


def test_crowd_raises_the_alert_of_overload(cluster: Terminal, tmp_path: Path) -> None:
    url = cluster("status")["web"][0]["url"]
    jobs = {"quorumbook-web": [url.removeprefix("http://")]}
    with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
        alerts = CausedAlerts(stack)
        with flood(url) as first_refusal:  # Not for longer: here a scrape may take only a second.
            first_refusal.result(300)
        alerts.await_firing({"QuorumbookWebOverloaded"})
        alerts.await_clear()


def test_nodes_that_keep_pausing_raise_the_alert_of_slow_orders(
    cluster: Terminal, tmp_path: Path
) -> None:
    url = cluster("status")["web"][0]["url"]
    traders = [new_trader(cluster, url) for _ in range(6)]
    nodes = list(filter(None, map(cluster.deployment.running, (1, 2, 3))))

    def pause_nodes() -> None:
        for node in nodes:
            os.kill(node, signal.SIGSTOP)
        time.sleep(0.5)
        for node in nodes:
            os.kill(node, signal.SIGCONT)

    jobs = {"quorumbook-web": [url.removeprefix("http://")]}
    with alert_stack(tmp_path, cluster.deployment, jobs) as stack, ExitStack() as trading:
        alerts = CausedAlerts(stack)
        for trader in traders:
            trading.enter_context(repeating(partial(trader, "DELETE", "/v1/orders"), 0.2))
        with repeating(pause_nodes, 0.3):
            alerts.await_firing({"QuorumbookOrdersSlow"})
        alerts.await_clear()
