"""Settlement alerts, triggered on a running cluster with a vault."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from typing import Final

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.settlement import METRICS_PORT
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from tests.support.monitoring import settlement_faults
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.background_trading import prepare
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak

JOB: Final = "quorumbook-settler"
FAULTS: Final[dict[Callable[[Terminal], AbstractContextManager[None]], set[str]]] = {
    settlement_faults.ended_chain: {"QuorumbookChainUnanswered", "QuorumbookProviderFails"},
    settlement_faults.sender_without_eth: {"QuorumbookGasLow"},
    settlement_faults.provider_that_hides_a_deposit: {
        "QuorumbookProvidersDiffer",
        "QuorumbookDepositsStuck",
    },
    settlement_faults.fast_deposits_without_a_stopper: {"QuorumbookFastDepositsSuspended"},
    settlement_faults.settlers_that_pay_too_little: {
        "QuorumbookBatchWaits",
        "QuorumbookBatchesUnsigned",
        "QuorumbookGasExpensive",
    },
    settlement_faults.wrong_signer: {"QuorumbookSettlerAlarm"},
    settlement_faults.unannounced_keys: {"QuorumbookUnannouncedKeys"},
    settlement_faults.ended_settler: {"QuorumbookSettlerDown"},
}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a running cluster with a development chain, which seals a batch each second."""
    terminal = Terminal(tmp_path_factory.mktemp("settled") / "cluster")
    try:
        terminal("up", "--chain", "dev", "--base-port", str(free_base_port()), "--detach")
        terminal("config", "limit", "batch_seconds", "1")
        prepare(terminal)
        yield terminal
    finally:
        if terminal.data.exists():
            stop_all(terminal.deployment)


@pytest.fixture(scope="module")
def alerts(cluster: Terminal, tmp_path_factory: pytest.TempPathFactory) -> Iterator[CausedAlerts]:
    """Return the alerts of the cluster."""
    deployment = cluster.deployment
    settlers = [f"{one.host}:{one.client_port + METRICS_PORT}" for one in deployment.members]
    with alert_stack(tmp_path_factory.mktemp("stack"), deployment, {JOB: settlers}) as stack:
        wait_until(lambda: stack.value(f'sum(up{{job="{JOB}"}})') == 3, 120)
        yield CausedAlerts(stack)


@pytest.mark.timeout(600)
@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
def test_settlement_fault_raises_its_alerts(
    cluster: Terminal,
    alerts: CausedAlerts,
    fault: Callable[[Terminal], AbstractContextManager[None]],
) -> None:
    alerts.await_silence(FAULTS[fault])
    with fault(cluster):
        alerts.await_firing(FAULTS[fault])


def test_stopping_all_settlers_raises_the_no_settler_alert(
    cluster: Terminal, alerts: CausedAlerts
) -> None:
    stop_side_processes(cluster.data, {"settler-1", "settler-2", "settler-3"})
    alerts.await_firing({"QuorumbookNoSettler"})
    cluster("up", "--detach")


def test_settlement_alerts_clear_after_the_runbook_repairs(alerts: CausedAlerts) -> None:
    alerts.await_clear()


def test_batch_signed_with_stolen_keys_raises_the_vault_attacked_alert(
    cluster: Terminal, alerts: CausedAlerts
) -> None:
    # This test comes last, because nothing clears the alert.
    with settlement_faults.stolen_keys(cluster):
        alerts.await_firing({"QuorumbookVaultAttacked"})
