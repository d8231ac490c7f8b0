"""The alert for events that the nodes have deleted before the recorder got them."""

import asyncio
from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.programs import RECORDER
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from tests.cluster.services.history.test_gap import SMALL, requote
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import running_cluster


@pytest.mark.soak
def test_recorder_that_was_down_for_too_long_raises_an_alert(tmp_path: Path) -> None:
    with running_cluster(tmp_path / "book", SMALL) as qb:
        qb("up", "--history", "--detach")
        qb("event", "create", "Final", "--independent")
        qb("market", "create", "1", "Home wins", "--open")
        qb("account", "create", "maker", "--deposit", "100000")
        stop_side_processes(qb.data, [RECORDER.folder])
        asyncio.run(requote(qb.data))
        qb.invoke(["up", "--detach", "--data", str(qb.data)])
        jobs = {"quorumbook-history": [f"127.0.0.1:{RECORDER.port_of(qb.deployment.base_port)}"]}
        with alert_stack(tmp_path, qb.deployment, jobs) as stack:
            CausedAlerts(stack).await_firing({"QuorumbookHistoryGap"})
