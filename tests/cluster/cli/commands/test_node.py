"""`quorumbook node`: warnings and advice when a node is stopped or started."""

import os
import pty
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.processes import start_node
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


def test_stopping_a_node_that_the_majority_needs_asks_or_warns(
    make_cluster: Callable[[str], Terminal],
) -> None:
    """In a terminal the command asks first. In a script it warns and stops the node."""
    qb = make_cluster("cluster")
    harmless = qb("node", "stop", "1")
    wait_until(lambda: bool(qb("status")["leader"]))
    words = [
        sys.executable,
        "-m",
        "quorumbook.cluster",
        "node",
        "stop",
        "2",
        "--data",
        str(qb.data),
    ]
    ours, theirs = pty.openpty()
    with subprocess.Popen(words, stdin=theirs, stdout=theirs, stderr=theirs) as asking:
        os.close(theirs)
        os.write(ours, b"n\n")
        refused = asking.wait()
        asked = os.read(ours, 4_096).decode()
    os.close(ours)
    running = [one for one, status in poll_status(qb.deployment).items() if status is not None]
    scripted = subprocess.run(
        words, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )

    assert harmless["signal"] == "SIGTERM"
    assert refused == 1
    assert "no majority" in " ".join(asked.split())
    assert running == [2, 3]
    assert scripted.returncode == 0
    assert "warning: without node 2, 1 of 3 nodes run: no majority" in scripted.stderr


def test_start_advice_omits_recover_for_a_folder_restored_from_backup(tmp_path: Path) -> None:
    """`--recover` would set the restored data aside."""
    made = create_deployment(tmp_path / "cluster", Plan(3, 7_400, "dev"))
    folder = made.folder(3)
    for name in ("node.toml", "cluster.key"):
        (folder / name).unlink()
    shutil.rmtree(folder / "tls")
    with pytest.raises(DeploymentError) as lost:
        start_node(made, 3)
    (folder / "state.lmdb").touch()
    with pytest.raises(DeploymentError) as restored:
        start_node(made, 3)

    for refusal in (lost, restored):
        assert "copy cluster.key, node.toml from another node's folder" in str(refusal.value)
        assert "set number = 3" in str(refusal.value)
        assert "`quorumbook keys issue-certificates` creates its tls" in str(refusal.value)
    assert str(lost.value).endswith("then `quorumbook node start 3 --recover`")
    assert str(restored.value).endswith("then `quorumbook node start 3`")
