"""The alerts of backups, triggered on a running cluster."""

import os
from pathlib import Path
from typing import Final

import pytest

from tests.support.backups import backup_command, backup_program
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.terminal import running_cluster, settle

pytestmark = [pytest.mark.integration, pytest.mark.soak]

FAILING: Final = {"QuorumbookBackupFailing"}
MISSING: Final = {"QuorumbookBackupMissing"}
UNTRIED: Final = {"QuorumbookBackupUntried"}


@pytest.mark.timeout(900)
def test_lost_store_and_old_trial_raise_their_alerts(tmp_path: Path) -> None:
    store, options = tmp_path / "store", ("--no-database", "--every", "15s")
    with (
        running_cluster(tmp_path / "cluster") as cluster,
        backup_program(cluster, store, *options) as program,
    ):
        jobs = {"quorumbook-backup": [program.url.removeprefix("http://")]}
        with alert_stack(tmp_path, cluster.deployment, jobs) as stack:
            alerts = CausedAlerts(stack)
            settle(lambda: stack.value("quorumbook_backup_ready") == 1, 120)
            alerts.await_silence(FAILING | MISSING | UNTRIED)

            store.rename(tmp_path / "unmounted")
            alerts.await_firing(FAILING | MISSING)
            (tmp_path / "unmounted").rename(store)
            alerts.await_clear()

            backup_command("try", store)
            for file in (store / "trials").iterdir():
                os.utime(file, (1, 1))
            alerts.await_firing(UNTRIED)
            backup_command("try", store)
            alerts.await_clear()
