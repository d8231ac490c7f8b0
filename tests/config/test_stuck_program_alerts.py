"""A program whose step never ends is not ready, raises an alert, and is not restarted for that."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.cluster.runtime.service.steps import StepMetrics, watched_step
from quorumbook.config import Endpoint
from tests.support.free_ports import free_ports
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts

pytestmark = pytest.mark.integration


@pytest.fixture
def program() -> Iterator[Endpoint]:
    address = Endpoint("127.0.0.1", free_ports(1)[0])
    stop = serve(StepMetrics(), *address, trouble=str)
    yield address
    stop()


def test_only_an_overdue_step_fails_the_readiness_check(program: Endpoint) -> None:
    with watched_step("a long step", 3_600):
        assert not why_unready(program)
        with watched_step("a short step", 0):
            assert "a short step has not finished" in why_unready(program)
            assert not why_unready(program, "/livez")
        assert not why_unready(program)


@pytest.mark.soak
def test_overdue_step_raises_an_alert_until_it_ends(program: Endpoint, tmp_path: Path) -> None:
    jobs = {"quorumbook-settler": [str(program)]}
    with alert_stack(tmp_path, Deployment(tmp_path, (), ""), jobs) as stack:
        alerts = CausedAlerts(stack)
        with watched_step("a step", 0):
            alerts.await_firing({"QuorumbookProgramStuck"})
        alerts.await_clear()
