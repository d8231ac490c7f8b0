"""A machine's reporter raises its alerts, and the heartbeat reaches only its own receiver."""

import os
import shutil
import time
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch.upkeep.reporter import (
    DATABASE,
    DUMPED,
    STATUS,
    DatabaseStatus,
    Reporter,
    Status,
)
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.service.health import serve
from tests.support.free_ports import free_ports
from tests.support.monitoring.alert_stack import Notice, alert_stack
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def note_database(folder: Path, *, checked_at: float, answers: bool, lag_seconds: float) -> None:
    """Write what `database watch` has found on a primary."""
    status = DatabaseStatus(checked_at, "primary", answers, "1", 1, lag_seconds)
    (folder / DATABASE).write_bytes(msgspec.json.encode(status))


def test_machines_alerts_fire_and_clear(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev"))
    (port,), disk, reporter = free_ports(1), shutil.disk_usage("/"), Reporter(tmp_path)
    jobs = {"quorumbook-machine": [f"127.0.0.1:{port}"]}
    with alert_stack(tmp_path, deployment, jobs) as stack, ExitStack() as ending:
        alerts = CausedAlerts(stack)
        alerts.await_firing({"QuorumbookMachineDown"})
        monkeypatch.setattr(shutil, "disk_usage", lambda _: disk._replace(free=0))
        (tmp_path / DUMPED).touch()
        os.utime(tmp_path / DUMPED, (0, 0))
        ending.callback(serve(reporter, "127.0.0.1", port))
        alerts.await_firing({"QuorumbookMachineDiskFillsUp", "QuorumbookMachineDiskFull"})
        alerts.await_firing({"QuorumbookMachineOutOfDate", "QuorumbookDumpMissing"})
        note_database(tmp_path, checked_at=0, answers=False, lag_seconds=600)
        alerts.await_firing({"QuorumbookDatabaseWithoutPrimary", "QuorumbookStandbyBehind"})
        alerts.await_firing({"QuorumbookDatabaseUnwatched"})
        faulty = Status(synced_at=time.time(), servers={"caddy": False}, site_certificate_end=1)
        (tmp_path / STATUS).write_bytes(msgspec.json.encode(faulty))
        alerts.await_firing({"QuorumbookServerDown", "QuorumbookSiteCertificateEnds"})

        note_database(tmp_path, checked_at=time.time() + 3_600, answers=True, lag_seconds=0)
        monkeypatch.setattr(shutil, "disk_usage", lambda _: disk._replace(free=disk.total))
        (tmp_path / DUMPED).touch()
        (tmp_path / STATUS).write_bytes(msgspec.json.encode(Status(synced_at=time.time())))
        alerts.await_clear()
        heartbeat = Notice("heartbeat", "Watchdog", "firing")
        wait_until(lambda: heartbeat in stack.notices, 120)
        assert {one for one in stack.notices if one.alert == "Watchdog"} == {heartbeat}


@pytest.mark.parametrize(("broken", "other"), [("pager", "chat"), ("heartbeat", "pager")])
def test_refusing_receiver_is_reported_to_another_and_stops_the_heartbeat(
    tmp_path: Path, broken: str, other: str
) -> None:
    # No node runs, so there is a critical alert to send.
    deployment = create_deployment(tmp_path / "cluster", Plan(3, free_base_port(), "dev"))
    with alert_stack(tmp_path, deployment) as stack:
        stack.refusing.add(broken)
        wait_until(
            lambda: Notice(other, "QuorumbookNotificationsFail", "firing") in stack.notices, 180
        )
        wait_until(lambda: "Watchdog" not in stack.firing(), 180, every=0.1)

        stack.refusing.clear()
        wait_until(lambda: Notice("pager", "QuorumbookNoLeader", "firing") in stack.notices, 180)
        wait_until(lambda: "Watchdog" in stack.firing(), 180, every=0.1)
