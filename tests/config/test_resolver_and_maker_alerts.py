"""Alerts of resolvers and the market maker, triggered on a running cluster."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.services.settlement.signers.key_signers import make_key
from tests.support.free_ports import free_ports
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import Terminal, running_cluster

pytestmark = pytest.mark.soak

MARKETS: Final = """
[[markets]]
event = "Down"
market = "Down"
closes = 2026-01-01T00:00:00Z
above = 1
source = {{ json = "http://127.0.0.1:{port}/{{time}}", value = "/price" }}
[[markets]]
event = "Simulated"
market = "Simulated"
closes = 2026-01-01T00:00:00Z
above = 1
source = {{ simulated = "BTC" }}
[[markets]]
event = "Quoted"
market = "Quoted"
liquidity = 100
"""


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a cluster with the three markets open."""
    with running_cluster(tmp_path_factory.mktemp("markets") / "cluster") as terminal:
        (terminal.data / "markets.toml").write_text(MARKETS.format(port=free_ports(1)[0]))
        for number, name in enumerate(("Down", "Simulated", "Quoted"), 1):
            terminal("event", "create", name, "--independent")
            terminal("market", "create", str(number), name)
            terminal("market", "open", str(number))
        yield terminal


@contextmanager
def running(cluster: Terminal, program: str, port: int, *options: str) -> Iterator[None]:
    """Run a resolver or the maker, with metrics at `port`."""
    words = [program, "run", str(cluster.data / "markets.toml"), *options]
    place = ["--metrics", f"127.0.0.1:{port}", "--data", str(cluster.data)]
    command = [sys.executable, "-m", "quorumbook.cluster", *words, *place]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()


def test_failing_source_and_dispute_raise_alerts_until_an_operator_decides(
    cluster: Terminal, tmp_path: Path
) -> None:
    (port,) = free_ports(1)
    cluster("keys", "init", "oracle")
    cluster("keys", "grant", "oracle", "resolver")
    cluster("config", "limit", "challenge_seconds", "20")
    jobs = {"quorumbook-resolver": [f"127.0.0.1:{port}"]}
    with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
        alerts = CausedAlerts(stack)
        alerts.await_firing({"QuorumbookResolverDown"})
        for market in ("1", "2"):
            cluster("market", "close", market)
        with running(
            cluster, "resolver", port, "--role-key", str(cluster.deployment.key_file("oracle"))
        ):
            alerts.await_firing({"QuorumbookSourceFails", "QuorumbookResultLate"})
            cluster("resolution", "propose", "2", "0")
            alerts.await_firing({"QuorumbookResultContested"})
            cluster("resolution", "decide", "2", "1")
            cluster("resolution", "propose", "1", "0.5")
            alerts.await_clear()


def test_maker_without_an_account_or_cash_raises_an_alert(
    cluster: Terminal, tmp_path: Path
) -> None:
    (port,) = free_ports(1)
    wallet = tmp_path / "wallet.key"
    make_key(wallet)
    with (
        alert_stack(
            tmp_path, cluster.deployment, {"quorumbook-maker": [f"127.0.0.1:{port}"]}
        ) as stack,
        running(cluster, "maker", port, "--wallet", str(wallet)),
    ):
        alerts = CausedAlerts(stack)
        alerts.await_firing({"QuorumbookMakerDown"})
        cluster("account", "create", "maker", "--wallet", str(wallet), "--deposit", "5")
        alerts.await_firing({"QuorumbookMakerRejected"})
        cluster("account", "deposit", "maker", "200")
        alerts.await_clear()
