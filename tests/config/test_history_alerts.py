"""History alerts, triggered on a running cluster with a recorder and a publisher."""

import signal
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Final

import pytest

from tests.cluster.services.webhooks.test_sending import Site
from tests.support.arbitrum.exchange import metric
from tests.support.free_ports import free_ports
from tests.support.history.nats_server import nats_server
from tests.support.monitoring.alert_stack import AlertStack, alert_stack
from tests.support.monitoring.background_trading import prepare, trading
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak

BEHIND: Final = {"QuorumbookHistoryBehind"}
STOPPED: Final = {"QuorumbookHistoryStopped"}
UNPUBLISHED: Final = {"QuorumbookHistoryUnpublished"}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a running cluster with an account, and a key for its recorder."""
    with running_cluster(tmp_path_factory.mktemp("recorded") / "cluster") as terminal:
        prepare(terminal)
        terminal("keys", "init", "history")
        terminal("keys", "grant", "history", "broker")
        yield terminal


@contextmanager
def running(cluster: Terminal, port: int, *words: str) -> Iterator[None]:
    """Run a command of `quorumbook history` that serves its metrics at `port`."""
    place = ["--metrics", f"127.0.0.1:{port}", "--data", str(cluster.data)]
    command = [sys.executable, "-m", "quorumbook.cluster", "history", *words, *place]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()


@contextmanager
def watched(
    cluster: Terminal, folder: Path, port: int
) -> Iterator[tuple[AlertStack, CausedAlerts]]:
    """Watch the cluster, and the process that serves its metrics at `port`."""
    jobs = {"quorumbook-history": [f"127.0.0.1:{port}"]}
    with alert_stack(folder, cluster.deployment, jobs) as stack:
        yield stack, CausedAlerts(stack)


def test_blocked_or_stopped_recorder_raises_an_alert(cluster: Terminal, tmp_path: Path) -> None:
    (port,) = free_ports(1)
    record = (port, "record")
    with watched(cluster, tmp_path, port) as (stack, alerts):
        with running(cluster, *record):
            wait_until(lambda: stack.value("quorumbook_history_recording") == 1, 120)
            alerts.await_silence(BEHIND | STOPPED)
            database = cluster.data / "history" / "history.db"
            with closing(sqlite3.connect(database, isolation_level=None)) as other:
                other.execute("BEGIN EXCLUSIVE")
                with trading(cluster):
                    alerts.await_firing(BEHIND)
            alerts.await_clear()
        alerts.await_firing(STOPPED)
        with running(cluster, *record):
            alerts.await_clear()


def test_frozen_nats_server_raises_an_alert_until_it_resumes(
    cluster: Terminal, tmp_path: Path
) -> None:
    recorder, publisher = free_ports(2)
    with (
        nats_server(tmp_path) as broker,
        running(cluster, recorder, "record"),
        watched(cluster, tmp_path, publisher) as (stack, alerts),
    ):
        wait_until((cluster.data / "history" / "history.db").exists, 120)
        with running(cluster, publisher, "publish", broker.address):
            wait_until(
                lambda: (stack.value("quorumbook_history_publisher_events_total") or 0) > 0, 120
            )
            alerts.await_silence(UNPUBLISHED)
            broker.process.send_signal(signal.SIGSTOP)
            with trading(cluster):
                alerts.await_firing(UNPUBLISHED)
            broker.process.send_signal(signal.SIGCONT)
            alerts.await_clear()


def test_exporter_raises_an_alert_while_it_gets_no_new_rows(
    cluster: Terminal, tmp_path: Path
) -> None:
    (recorder, exporter), folder = free_ports(2), tmp_path / "statements"
    with watched(cluster, tmp_path, exporter) as (_, alerts), ExitStack() as exporting:
        with running(cluster, recorder, "record"):
            wait_until(lambda: metric(recorder, "history_recorded_index") > 0)
            words = ("export", "statement", str(folder), "--follow", "--every", "1s")
            exporting.enter_context(running(cluster, exporter, *words))
            wait_until(lambda: any(folder.glob("*.parquet")))
        alerts.await_firing({"QuorumbookHistoryNotExported"})
        with running(cluster, recorder, "record"):
            alerts.await_clear()


def test_dead_receiver_of_webhooks_and_unreadable_history_raise_alerts(
    cluster: Terminal, tmp_path: Path
) -> None:
    (tmp_path / "site").mkdir()
    site = Site(tmp_path / "site")  # Its events are old, so a queue is behind at once.
    history = sqlite3.connect(site.data / "history" / "history.db", isolation_level=None)
    with closing(history), watched(cluster, tmp_path, site.metrics) as (_, alerts), site.sender():
        alerts.await_firing({"QuorumbookWebhooksBehind"})
        with site.receiver("backend"), site.receiver("chat"):
            alerts.await_clear()
        history.execute("UPDATE history_source SET mismatch = 'of another log'")
        alerts.await_firing({"QuorumbookWebhooksStopped"})
        history.execute("UPDATE history_source SET mismatch = ''")
        alerts.await_clear()
