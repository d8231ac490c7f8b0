"""The granter's alert, triggered on a running exchange with play money."""

from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.operations.deploy.programs import GRANTER
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.waiting import wait_until
from tests.support.web.play_exchange import await_grant, play_exchange

pytestmark = [pytest.mark.integration, pytest.mark.soak]

FAILING: Final = {"QuorumbookGrantsFailing"}


def test_granter_that_is_down_or_is_rejected_raises_its_alert(tmp_path: Path) -> None:
    with play_exchange(tmp_path) as exchange:
        cluster, jobs = exchange.terminal, {GRANTER.job: [str(exchange.granter)]}
        with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
            alerts = CausedAlerts(stack)
            wait_until(lambda: stack.value("quorumbook_granter_ready") == 1)
            alerts.await_silence(FAILING)

            stop_side_processes(cluster.data, {GRANTER.folder})
            alerts.await_firing(FAILING)
            cluster("up", "--detach")
            alerts.await_silence(FAILING)

            cluster("config", "limit", "accounts", "1")
            alice = exchange.visitor()
            assert alice("POST", "/v1/play/join", {}).json["account"] is None
            alerts.await_firing(FAILING)
            assert "TOO_MANY_ACCOUNTS" in exchange.granter_health()

            cluster("config", "limit", "accounts", "100")
            await_grant(alice)
            wait_until(lambda: stack.value("quorumbook_granter_grants_total") == 1)
            alerts.await_clear()
