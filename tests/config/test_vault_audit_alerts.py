"""Alerts of the vault's audit, triggered with a running audit and a development chain."""

import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from tests.cluster.services.settlement.published.vaults import Exchange, T
from tests.config.test_systemd_units import HOSTS
from tests.support.free_ports import free_ports
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.settlement.development_chain import DEVCHAIN, running
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak

JOB: Final = "quorumbook-vault-audit"


@pytest.mark.timeout(600)
def test_created_money_and_a_dead_chain_node_each_raise_an_alert(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "cluster")
    terminal("create", *HOSTS, "--base-port", str(free_base_port()))
    target = f"127.0.0.1:{free_ports(1)[0]}"
    with ExitStack() as ending, ExitStack() as chain:
        vault = Exchange(chain.enter_context(running(DEVCHAIN)), tmp_path)
        vault.settle()
        place = ("--rpc", vault.url, "--vault", vault.deployed.address, "--data", str(tmp_path))
        words = ("settlement", "audit", *place, "--follow", "--metrics", target)
        program = Path(sys.executable).with_name("quorumbook")
        audit = ending.enter_context(subprocess.Popen([program, *words]))
        ending.callback(audit.terminate)
        stack = ending.enter_context(alert_stack(tmp_path, terminal.deployment, {JOB: [target]}))
        wait_until(lambda: stack.value("sum(quorumbook_vault_audit_up_to_date)") == 1, 120)
        alerts = CausedAlerts(stack)
        alerts.await_silence({"QuorumbookVaultAuditFails", "QuorumbookVaultNotAudited"})

        vault.steal({T: 1})
        alerts.await_firing({"QuorumbookVaultAuditFails"})
        chain.close()
        alerts.await_firing({"QuorumbookVaultNotAudited"})
