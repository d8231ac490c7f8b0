"""A cluster of real processes, operated through the command line as a person would."""

import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import await_agreement, free_base_port
from quorumbook.cluster.demo.load.flow import write_flow
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import await_leader, await_stopped, start_node
from quorumbook.cluster.runtime.local.status import fetch, fetch_status
from tests.support.terminal import Terminal
from tests.support.waiting import PATIENCE_SECONDS, wait_until

pytestmark = pytest.mark.integration


def test_market_is_created_traded_resolved_and_paid_out(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    alice = qb("account", "create", "alice", "--deposit", "100")["account"]
    bob = qb("account", "create", "bob", "--deposit", "100")["account"]
    event = qb("event", "create", "Who wins?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Red Rum", "--open")["market"])
    place = ("order", "place", "--market", market)
    rested = qb(*place, "alice", *["--buy", "yes", "--price", "0.4", "--shares", "10"])
    filled = qb(*place, "bob", *["--buy", "no", "--price", "0.65", "--shares", "4"])
    book = qb("depth", market)
    await_agreement(qb.deployment)  # Any node may answer `watch`.
    seen = qb("watch", market, "--updates", "1")
    orders = qb("order", "list", "alice")
    qb("order", "cancel", str(alice), "--market", market, "--order", str(rested["order"]))
    qb("market", "halt", market)
    qb("market", "open", market)
    qb("market", "close", market)
    qb("resolution", "propose", market, "1")
    wait_until(lambda: qb("account", "show", "alice")["cash_free"] == 102_400_000)
    rejected = qb(*place, "bob", *["--buy", "no", "--price", "0.5", "--shares", "1"], code=1)

    assert filled["filled_lots"] == 400
    assert (book["bids"], book["asks"]) == ([[4_000, 600]], [])
    assert (seen["bid"], seen["bid_lots"], seen["ask"]) == (4_000, 600, None)
    assert (seen["last_price"], seen["last_side"], seen["volume"]) == (4_000, "ask", 400)
    assert [(one["order"], one["leaves"], one["intent"]) for one in orders] == [
        (rested["order"], 600, "buy_yes")
    ]
    assert qb("account", "show", str(bob))["cash_free"] == 97_600_000
    assert qb("market", "show", market)["state"] == "resolved"
    assert [one["name"] for one in qb("event", "list")] == ["Who wins?"]
    assert qb("account", "deposit", "bob", "2.5")["deposited"] == 2_500_000
    assert "MARKET_NOT_OPEN" in rejected
    alone = qb("event", "create", "Who else wins?", "--exclusive")["event"]
    assert "only resolve to YES" in qb("market", "create", str(alone), "Red", "--open", code=1)
    assert qb("market", "list", "--event", str(alone)) == []
    assert qb("verify")["ok"]


@pytest.mark.slow
def test_two_clusters_that_replay_one_flow_end_with_equal_ledgers(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    """The result does not depend on how commands are batched into log entries."""
    file = tmp_path / "flow.csv.gz"
    write_flow(file, generate_flow(6_000, runners=3, seed=4).rows)
    ledgers = []
    for name, window in (("one", "8192"), ("two", "64")):
        qb = make_cluster(name)
        replies = tmp_path / f"{name}.bin"
        output = qb("replay", str(file), "--window", window, "--save-replies", str(replies))
        audit = qb("verify", "--acknowledgements", str(replies))
        ledgers.append({node["end"]["ledger"] for node in audit["nodes"]})

        assert output["unexplained"] == []
        assert sum(output["codes"].values()) == output["commands"] == 6_000
        assert audit["acknowledgements"]["found"] == audit["acknowledgements"]["total"] > 0
    assert ledgers[0] == ledgers[1]
    assert len(ledgers[0]) == 1


def test_replay_over_many_connections_has_no_unexplained_rejections(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    file = tmp_path / "flow.csv.gz"
    write_flow(file, generate_flow(4_000, runners=3, seed=4).rows)
    qb = make_cluster("cluster")
    output = qb("replay", str(file), "--connections", "10", "--window", "512")

    assert output["unexplained"] == []
    assert sum(output["codes"].values()) == 4_000


def test_node_stopped_during_a_snapshot_catches_up_to_the_same_digest(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    file = tmp_path / "flow.csv.gz"
    write_flow(file, generate_flow(3_000, runners=3, seed=4).rows)
    qb = make_cluster("cluster")
    follower = next(one["node"] for one in qb("status")["nodes"] if one["role"] == "follower")
    qb("node", "stop", str(follower))
    qb("replay", str(file))
    index = qb("snapshot", "create")["index"]
    qb("node", "start", str(follower))
    await_agreement(qb.deployment)
    wait_until(lambda: {one["checkpoint"]["index"] for one in qb("status")["nodes"]} == {index})
    digests = {
        (one["checkpoint"]["state_digest"], one["checkpoint"]["ledger_digest"])
        for one in qb("status")["nodes"]
    }

    assert len(digests) == 1
    assert [one["index"] for one in qb("snapshot", "list")] == [index] * 3
    assert qb("verify")["ok"]


def test_damaged_node_refuses_to_start_and_recovers_from_its_peers(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    qb("snapshot", "create")
    wait_until(lambda: all(one["checkpoint"]["index"] for one in qb("status")["nodes"]))
    qb("node", "stop", "2")
    snapshot = qb.deployment.folder(2) / "state.lmdb"
    content = bytearray(snapshot.read_bytes())
    content[len(content) // 2] ^= 1
    snapshot.write_bytes(content)
    refused = qb("node", "start", "2", code=1)
    qb("node", "start", "2", "--recover")
    await_agreement(qb.deployment)

    assert "damaged" in refused
    assert "--recover" in refused
    assert (qb.deployment.folder(2) / "damaged-1" / "state.lmdb").exists()
    assert qb("verify")["ok"]


def test_recovering_node_gets_a_snapshot_when_the_log_is_compacted(
    make_cluster: Callable[..., Terminal], tmp_path: Path
) -> None:
    file = tmp_path / "flow.csv.gz"
    write_flow(file, generate_flow(8_000, runners=3, seed=4).rows)
    small = "\n[storage]\njournal_segment_bytes = 65536\njournal_margin_bytes = 4096\n"
    qb = make_cluster("cluster", small)
    qb("replay", str(file), "--window", "64")
    index = qb("snapshot", "create")["index"]
    wait_until(lambda: {one["checkpoint"]["index"] for one in qb("status")["nodes"]} == {index})
    qb("account", "create", "alice", "--deposit", "100")
    wait_until(
        lambda: all(qb("log", "info", str(number))["base_index"] > 1 for number in (1, 2, 3))
    )
    qb("node", "stop", "2")
    qb("node", "start", "2", "--recover")
    await_agreement(qb.deployment)
    wait_until(lambda: qb("status")["nodes"][1]["checkpoint"]["index"] == index)
    log = (qb.deployment.folder(2) / "log" / "node.jsonl").read_text()

    assert '"event":"state_replaced"' in log
    assert qb("log", "info", "2")["base_index"] > 1
    assert qb("verify")["ok"]


def test_closed_market_is_emptied_without_further_commands(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    file = tmp_path / "flow.csv.gz"
    rows = [
        row
        for row in generate_flow(12_000, runners=2, seed=4).rows
        if row.action == "place" and row.price < 1_000
    ]
    write_flow(file, [row._replace(side="buy", lots=1) for row in rows])
    qb = make_cluster("cluster")
    market = qb("replay", str(file))["markets"][0]
    before = qb("market", "show", str(market))["orders"]
    qb("market", "close", str(market))
    wait_until(lambda: qb("market", "show", str(market))["orders"] == 0)

    assert before > 0
    assert len({one.chain_digest for one in await_agreement(qb.deployment)}) == 1


def test_stopped_leader_is_replaced_and_the_cluster_restarts_with_its_data(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    before = await_leader(qb.deployment)
    qb("node", "stop", str(before.node))
    after = await_leader(qb.deployment)
    stopped = qb("down")["stopped"]
    qb("up", "--detach")

    assert after.node != before.node
    assert len(stopped) == 2
    assert qb("account", "show", "alice")["cash_free"] == 100_000_000
    assert (
        '"event":"node_stopped"'
        in (qb.deployment.folder(before.node) / "log" / "node.jsonl").read_text()
    )


def test_leader_metrics_cover_every_stage_of_a_command(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    qb(
        "order",
        "place",
        "alice",
        "--market",
        "9",
        "--buy",
        "yes",
        "--price",
        "0.4",
        "--shares",
        "1",
        code=1,
    )
    leader = qb.deployment.member(await_leader(qb.deployment).node)
    cluster = f'cluster="{qb("status")["nodes"][0]["cluster_id"]}"'
    metrics = (fetch(leader, "/metrics") or b"").decode()

    assert f'quorumbook_rejections_total{{{cluster},code="UNKNOWN_MARKET"}} 1.0' in metrics
    assert f"quorumbook_is_leader{{{cluster}}} 1.0" in metrics
    for stage in ("waiting", "quorum", "apply", "reply", "total"):
        count = next(
            line
            for line in metrics.splitlines()
            if line.startswith(f'quorumbook_stage_seconds_count{{{cluster},stage="{stage}"}}')
        )
        assert float(count.split()[-1]) > 0
    assert fetch(leader, "/healthz") == b"ok\n"


def test_killed_node_can_be_started_again_but_not_twice(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    killed = qb("node", "kill", "1")
    gone = fetch_status(qb.deployment, qb.deployment.member(1))
    qb("node", "kill", "1", code=1)
    qb("node", "start", "1")
    twice = qb("node", "start", "1", code=1)
    wait_until(lambda: all(one["answers"] for one in qb("status")["nodes"]))

    assert killed["signal"] == "SIGKILL"
    assert gone is None
    assert "runs already" in twice


@pytest.mark.parametrize("kind", [signal.SIGINT, signal.SIGHUP, signal.SIGTERM])
def test_signal_during_up_leaves_no_node_running(tmp_path: Path, kind: signal.Signals) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev"))
    program = (
        "import signal; signal.signal(signal.SIGINT, signal.default_int_handler);"
        "from quorumbook.cluster.cli.app import main; main()"
    )
    starting = subprocess.Popen(
        [sys.executable, "-c", program, "up", "--data", str(deployment.root)],
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    wait_until((deployment.folder(1) / "log" / "stderr.log").exists)
    starting.send_signal(kind)
    starting.send_signal(kind)

    assert starting.wait(PATIENCE_SECONDS) == 1
    assert [deployment.running(number) for number in (1, 2, 3)] == [None] * 3


def test_another_cluster_on_the_same_ports_is_detected(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    qb = make_cluster("cluster")
    base = qb.deployment.member(1).client_port - 10
    other = Terminal(tmp_path / "other")
    create_deployment(other.data, Plan(3, base, "dev"))
    refused = other("up", "--detach", code=1)
    status = other("status", code=1)
    account = other("account", "list", code=1)

    assert "is in use" in refused
    assert "another cluster" in refused
    assert "another cluster" in status
    assert "another cluster" in account
    assert qb("status")["leader"] > 0


def test_node_rejoins_after_being_restored_from_its_backup(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    folder, backup = qb.deployment.folder(3), str(tmp_path / "backup")
    qb("node", "stop", "3")
    made = qb("backup", "create", "3", backup)
    run = CliRunner().invoke
    verified = run(app, ["backup", "verify", backup, "--json"])
    folder.rename(tmp_path / "lost")
    restored = run(app, ["backup", "restore", backup, str(folder)])
    for name in ("cluster.key", "node.toml"):
        shutil.copy2(tmp_path / "lost" / name, folder / name)
    shutil.copytree(tmp_path / "lost" / "tls", folder / "tls")
    qb("node", "start", "3")
    await_agreement(qb.deployment)

    assert json.loads(verified.stdout)["files"] == made["files"] > 1
    assert restored.exit_code == 0, restored.output
    assert all(name in restored.stdout for name in ("cluster.key", "node.toml", "tls"))
    assert qb("log", "verify", "3")["sound"]
    assert qb("verify")["ok"]


def test_two_node_processes_cannot_run_on_one_folder(
    make_cluster: Callable[[str], Terminal],
) -> None:
    """A frozen process keeps its lock. A second process could vote twice."""
    qb = make_cluster("cluster")
    process = qb.deployment.running(3)
    assert process is not None
    os.kill(process, signal.SIGSTOP)
    try:
        with pytest.raises(Exception, match="runs already"):
            start_node(qb.deployment, 3)
    finally:
        os.kill(process, signal.SIGCONT)
    qb("node", "stop", "3")

    assert await_stopped(qb.deployment, [3]) == []


@pytest.mark.slow
def test_demo_survives_a_leader_kill_and_all_its_checks_pass(tmp_path: Path) -> None:
    data = tmp_path / "demo"
    create_deployment(data, Plan(1, free_base_port(), "default"))
    (data / "demonstration").touch()  # The marker of an earlier demo.
    words = ["demo", "--once", "--rows", "8000", "--data", str(data), "--json"]
    result = CliRunner().invoke(app, words)
    output = json.loads(result.stdout)

    assert result.exit_code == 0, result.output
    assert all(claim["held"] for claim in output["claims"])
    assert len(output["claims"]) == 8
    assert output["page"]["answered"] == output["page"]["asked"] > 0
    assert output["killed"]["node"] != output["leader_after"]
    assert 0 < output["killed"]["after_commands"] < 8_000
    assert output["failover_gap_ns"] > 0
    assert output["audit"]["acknowledgements"]["found"] == 8_000
    assert len({node["chain_digest"] for node in output["nodes"]}) == 1


def test_demo_refuses_a_folder_with_a_real_cluster(
    make_cluster: Callable[..., Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("down")
    refused = CliRunner().invoke(app, ["demo", "--once", "--data", str(qb.data)])

    assert refused.exit_code == 1
    assert "is not a demonstration" in refused.output
    assert (qb.deployment.folder(1) / "journal").exists()
