"""The claimer's alerts, triggered on a running cluster with a vault."""

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.operations.deploy.programs import CLAIMER
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.settlement.claimer.budget import DAY_SECONDS, open_budget
from tests.cluster.services.web.conftest import Venue
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve

pytestmark = [pytest.mark.integration, pytest.mark.soak]

DOWN: Final = {"QuorumbookClaimerDown"}
LATE: Final = {"QuorumbookClaimsLate"}
LOW: Final = {"QuorumbookClaimBudgetLow"}
NO_RELAYS: Final = {"QuorumbookRelayBudgetLow"}
ETH: Final = 10**18


@pytest.fixture
def venue(tmp_path: Path) -> Iterator[Venue]:
    """Return a running exchange with a claimer, whose withdrawals are payable at once."""
    data = tmp_path / "cluster"
    try:
        yield Venue(data, "--claimer", "--withdrawal-delay", "0")
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


@pytest.mark.timeout(600)
def test_claimer_that_is_down_or_has_no_budget_raises_its_alerts(
    venue: Venue, tmp_path: Path
) -> None:
    cluster, wallet, alice = venue.terminal, venue.wallet(), Browser(venue.url)
    alice.log_in(wallet)
    approve(alice, wallet)
    port = CLAIMER.port_of(cluster.deployment.base_port)
    jobs = {"quorumbook-claimer": [f"{LOCAL_HOST}:{port}"]}
    budget_file = cluster.data / CLAIMER.folder / "budget.json"
    budget_files = (budget_file, budget_file.with_suffix(".relay-gas.json"))
    with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
        alerts = CausedAlerts(stack)
        wait_until(lambda: stack.value("quorumbook_claimer_ready") == 1, 120)
        alerts.await_silence(DOWN | LATE | LOW | NO_RELAYS)

        stop_side_processes(cluster.data, {CLAIMER.folder})
        alerts.await_firing(DOWN)

        for file in budget_files:
            with open_budget(file, ETH) as budget:
                # Spent tomorrow, so that no new budget begins if the test runs at midnight.
                assert budget.reserve({0: ETH}, time.time() + DAY_SECONDS)
                budget.settle({0: ETH})
        cluster("up", "--detach")
        alerts.await_silence(DOWN)
        alerts.await_firing(LOW | NO_RELAYS)
        alice("POST", "/v1/withdrawals", {"amount": "70"})
        alerts.await_firing(DOWN | LATE)

        stop_side_processes(cluster.data, {CLAIMER.folder})
        for file in budget_files:
            file.unlink()
        cluster("up", "--detach")
        wait_until(
            lambda: stack.value("quorumbook_claimer_paid_micro_usdc_total") == 70_000_000, 120
        )
        alerts.await_clear()
