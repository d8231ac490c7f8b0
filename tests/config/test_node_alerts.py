"""Node alerts, triggered on a running cluster. They clear after the runbook's repair."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack
from pathlib import Path
from typing import Final

import pytest

from quorumbook.chaos.disks.ext4_disk import DiskUnavailableError
from quorumbook.chaos.real.volume import Volume
from tests.support.monitoring import node_faults
from tests.support.monitoring.alert_stack import alert_stack
from tests.support.monitoring.background_trading import prepare
from tests.support.monitoring.caused_alerts import CausedAlerts
from tests.support.monitoring.node_faults import SETTINGS, Watched
from tests.support.terminal import running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.soak

DISK_BYTES: Final = 13_000_000_000
"""The size of a sparse disk image."""
FAULTS: Final[dict[Callable[[Watched], AbstractContextManager[None]], set[str]]] = {
    node_faults.restarts: {"QuorumbookNodeRestarts"},
    node_faults.leaders_that_pause: {"QuorumbookFrequentElections"},
    node_faults.outage_during_a_challenge_window: {"QuorumbookResultsDelayed"},
    node_faults.overloaded_snapshots: {"QuorumbookLongPauses"},
    node_faults.ended_certificate: {
        "QuorumbookCertificateEnds",
        "QuorumbookCertificateEndsThisWeek",
        "QuorumbookNodeIsolated",
        "QuorumbookPeersRefused",
    },
    node_faults.slow_disks: {
        "QuorumbookCommandsSlow",
        "QuorumbookCommandsWait",
        "QuorumbookSlowDisk",
    },
    node_faults.hung_disks: {"QuorumbookNodeMakesNoProgress", "QuorumbookTradingStandsStill"},
    node_faults.new_node_that_never_starts: {"QuorumbookMemberChangeStuck"},
    node_faults.crowd: {"QuorumbookClientsRefused", "QuorumbookConnectionsNearlyFull"},
    node_faults.low_limit_of_keys: {"QuorumbookLimitNearlyUsed"},
    node_faults.halt: {"QuorumbookTradingStopped"},
    node_faults.few_open_files: {"QuorumbookFewOpenFiles"},
    node_faults.suspended_follower: {"QuorumbookNodeDown", "QuorumbookNodeLags"},
    node_faults.truncated_journal: {"QuorumbookNodeRecovers"},
    node_faults.full_disk: {"QuorumbookDiskFillsUp", "QuorumbookDiskFull"},
    node_faults.wrong_clock_of_one_machine: {"QuorumbookClockWrong", "QuorumbookLogTimeWrong"},
    node_faults.other_states: {"QuorumbookStatesDiffer"},
}
"""Alerts with the longest time windows come first, because all must clear at the end."""


@pytest.fixture(scope="module")
def watched(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Watched]:
    """Return a running cluster, on a disk of its own if this machine allows that."""
    folder = tmp_path_factory.mktemp("watched")
    with ExitStack() as ending:
        disk = own_disk(ending, folder)
        place = disk.path if disk else folder
        cluster = ending.enter_context(running_cluster(place / "cluster", SETTINGS))
        prepare(cluster)
        yield Watched(cluster, disk)


def own_disk(ending: ExitStack, folder: Path) -> Volume | None:
    """Return a mounted disk, which `ending` removes; None where that is not allowed."""
    volume = Volume(folder / "disk", folder / "image", image_bytes=DISK_BYTES)
    try:
        return ending.enter_context(volume)
    except DiskUnavailableError:
        return None


@pytest.fixture(scope="module")
def alerts(watched: Watched, tmp_path_factory: pytest.TempPathFactory) -> Iterator[CausedAlerts]:
    """Return the alerts of the cluster."""
    with alert_stack(tmp_path_factory.mktemp("stack"), watched.cluster.deployment) as stack:
        wait_until(
            lambda: stack.value('sum(up{job="quorumbook"}) + sum(quorumbook_is_leader)') == 4, 120
        )
        yield CausedAlerts(stack)


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.__name__)
def test_node_fault_raises_its_alerts(
    watched: Watched,
    alerts: CausedAlerts,
    fault: Callable[[Watched], AbstractContextManager[None]],
) -> None:
    alerts.await_silence(FAULTS[fault])
    with fault(watched):
        alerts.await_firing(FAULTS[fault])


def test_node_alerts_clear_after_the_runbook_repairs(alerts: CausedAlerts) -> None:
    alerts.await_clear()
