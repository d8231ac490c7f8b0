"""Services run only under the rules of this release and the last one. Nodes run under all."""

import json
import subprocess
import sys
from contextlib import contextmanager

import pytest

from quorumbook.cluster.cli.commands import upgrade_rules
from quorumbook.cluster.operations.deploy.programs import RECORDER
from quorumbook.cluster.operations.deploy.upgrading import Upgrade
from quorumbook.cluster.releases.readable import require_readable, require_recent_release
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.roles import protect_cluster
from quorumbook.cluster.runtime.venue.trading_rules import OLDEST_RULES
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.installations import install
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration

SERIES = '[[series]]\nname = "btc"\ntitle = "Up?"\nperiod = "1h"\nrule = "up or down"\n'


def rules_of(cluster):
    return cluster("config", "rules")["rules"]


def words_of(message):
    return " ".join(message.split())


def test_stopped_exchange_switches_before_its_services_start(make_cluster, tmp_path):
    cluster = make_cluster("cluster", rules=1)
    cluster("account", "create", "alice", "--deposit", "100")
    assert rules_of(cluster) == 1
    cluster("down")
    (file := tmp_path / "markets.csv").write_text("event,market,taker_delay\nWeather,Rain,1s\n")

    cluster("up", "--detach", "--markets", str(file))

    assert rules_of(cluster) == OLDEST_RULES
    assert [market["state"] for market in cluster("market", "list")] == ["open"]
    assert cluster("account", "show", "alice")["cash_free"] == 100_000_000


def test_services_stay_down_until_enough_operators_have_voted(make_cluster, tmp_path):
    cluster = make_cluster("cluster", rules=8)
    cluster("up", "--detach", "--chain", "dev")
    protect_cluster(cluster.deployment)
    for name in ("operator-2.key", "operator-3.key"):
        (cluster.data / "keys" / name).rename(tmp_path / name)
    cluster("down")

    refusal = words_of(cluster("up", "--detach", "--history", code=1))

    assert "the services need rules 9" in refusal
    assert "quorumbook votes join" in refusal
    assert not found(cluster.data, [RECORDER.pattern])
    cluster("--as", str(tmp_path / "operator-2.key"), "config", "rules", "9")
    wait_until(lambda: rules_of(cluster) == OLDEST_RULES)


@contextmanager
def scheduler(cluster, file):
    words = [sys.executable, "-m", "quorumbook.cluster", "series", "run", file, "--json"]
    output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    with subprocess.Popen([*words, "--data", cluster.data], **output) as process:
        try:
            yield map(json.loads, process.stdout)
        finally:
            process.terminate()


def test_service_waits_for_the_switch_and_then_works(make_cluster, tmp_path):
    cluster = make_cluster("cluster", rules=8)
    (file := tmp_path / "markets.toml").write_text(SERIES)

    with scheduler(cluster, file) as log:
        reason = next(line["reason"] for line in log if "reason" in line)
        assert reason == "rules 8 apply, and this needs rules 9: run `quorumbook upgrade`"
        assert cluster("market", "list") == []
        cluster("upgrade")
        wait_until(lambda: cluster("market", "list"))

    assert rules_of(cluster) == NEWEST_RULES


def test_waiting_services_do_not_hold_up_the_switch(make_cluster, monkeypatch):
    cluster = make_cluster("cluster", rules=8)
    monkeypatch.setattr(upgrade_rules, "PATIENCE_SECONDS", 10)
    monkeypatch.setattr(upgrade_rules, "_of_programs", lambda _: ["the scheduler is not ready"])

    cluster("upgrade")

    wait_until(lambda: rules_of(cluster) == NEWEST_RULES)


def test_upgrade_under_older_rules_changes_nothing(make_cluster, tmp_path):
    cluster = make_cluster("cluster", rules=8)
    other = Program(str(install(tmp_path / "other") / "python"))
    processes = [cluster.deployment.running(number) for number in (1, 2, 3)]
    advice = r"rules 8 apply.*Quorumbook 0\.9\.0 first"

    with pytest.raises(DeploymentError, match=advice):
        Upgrade(cluster.deployment, print).forward(other, NEWEST_RULES)
    with pytest.raises(DeploymentError, match=advice):  # A launched machine asks this.
        require_readable(cluster.data)

    assert [cluster.deployment.running(number) for number in (1, 2, 3)] == processes
    cluster("config", "rules", str(OLDEST_RULES))
    wait_until(lambda: rules_of(cluster) == OLDEST_RULES)
    require_readable(cluster.data)


def test_machine_with_an_older_release_is_refused_without_asking_a_node(tmp_path):
    project = tmp_path / "pyproject.toml"
    project.write_text('[project]\nversion = "0.8.0"\n')
    with pytest.raises(DeploymentError, match=r"runs Quorumbook 0\.8\.0\. Upgrade to .* 0\.9\.0"):
        require_recent_release(tmp_path)

    for version in ("0.9.0", "0.10.0", "1.0.0"):
        project.write_text(f'[project]\nversion = "{version}"\n')
        require_recent_release(tmp_path)
