"""The payer's alert, triggered on a running exchange with play money."""

from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.operations.deploy.programs import PAYER
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.waiting import wait_until
from tests.support.web.play_exchange import play_exchange

pytestmark = [pytest.mark.integration, pytest.mark.soak]

FAILING: Final = {"QuorumbookRewardsFailing"}


def test_payer_that_is_down_raises_its_alert(tmp_path: Path) -> None:
    with play_exchange(tmp_path, "--payer") as exchange:
        cluster = exchange.terminal
        jobs = {PAYER.job: [f"{LOCAL_HOST}:{PAYER.port_of(cluster.deployment.base_port)}"]}
        with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
            alerts = CausedAlerts(stack)
            wait_until(lambda: stack.value("quorumbook_payer_ready") == 1)
            alerts.await_silence(FAILING)

            stop_side_processes(cluster.data, {PAYER.folder})
            alerts.await_firing(FAILING)
            cluster("up", "--detach")
            alerts.await_clear()
