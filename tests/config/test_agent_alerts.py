"""The alert of the MCP server for agents, triggered on a running cluster."""

from pathlib import Path
from typing import Final

import httpx2
import pytest

from tests.support.agents.conversation import http_server
from tests.support.free_ports import free_ports
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import running_cluster
from tests.support.web.web_process import OtherWeb

pytestmark = [pytest.mark.integration, pytest.mark.soak]

FAILS: Final = {"QuorumbookAgentServerFails"}


def test_server_that_is_down_or_has_no_exchange_raises_its_alert(tmp_path: Path) -> None:
    (port,) = free_ports(1)
    jobs = {"quorumbook-agent": [f"127.0.0.1:{port}"]}
    with (
        running_cluster(tmp_path / "cluster") as cluster,
        alert_stack(tmp_path, cluster.deployment, jobs) as stack,
    ):
        cluster("up", "--detach", "--web")
        web, alerts = OtherWeb(cluster.data, tmp_path / "web"), CausedAlerts(stack)
        alerts.await_firing(FAILS)
        with http_server(web.url, port) as url:
            with web.running():
                alerts.await_silence(FAILS)
            alerts.await_firing(FAILS)
            assert httpx2.get(f"{url}/health").status_code == 503
