"""The alert of the desk's API, triggered on a running cluster."""

from pathlib import Path
from typing import Final

import pytest

from tests.cluster.cli.desk.test_api_process import serving
from tests.support.free_ports import free_ports
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.staff import appoint_staff
from tests.support.terminal import running_cluster

pytestmark = [pytest.mark.integration, pytest.mark.soak]

FAILS: Final = {"QuorumbookDeskFails"}


def test_api_that_is_down_or_whose_key_is_stopped_raises_its_alert(tmp_path: Path) -> None:
    address = f"127.0.0.1:{free_ports(1)[0]}"
    with (
        running_cluster(tmp_path / "cluster") as cluster,
        alert_stack(tmp_path, cluster.deployment, {"quorumbook-desk": [address]}) as stack,
    ):
        (service,), alerts = appoint_staff(cluster, tmp_path, "service"), CausedAlerts(stack)
        alerts.await_firing(FAILS)
        with serving(service, "--metrics", address):
            alerts.await_silence(FAILS)
            cluster("staff", "stop", "service")
            alerts.await_firing(FAILS)
