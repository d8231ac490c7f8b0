"""A power loss while the child process commits leaves the old or the new snapshot, whole."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.chaos.disks.ext4_disk import Ext4Disk, missing_for_ext4_disk
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.paced_writes import PACED_BYTES
from quorumbook.node.storage.probe import inspect
from quorumbook.node.storage.snapshot_file import read_pages
from tests.node.storage.test_snapshot_store import digests
from tests.node.storage.test_snapshot_writer import NEW, NODE, OLD
from tests.support.paths import ROOT

pytestmark = [pytest.mark.integration, pytest.mark.slow]


@pytest.mark.parametrize("written_bytes", [PACED_BYTES // 8, PACED_BYTES, sys.maxsize])
def test_power_loss_during_or_after_a_large_commit(tmp_path: Path, written_bytes: int) -> None:
    if missing := missing_for_ext4_disk():
        pytest.skip(f"no disk to cut: {missing}")
    with Ext4Disk(tmp_path / "disk", tmp_path / "image", seed=written_bytes) as disk:
        snapshot = DataDirectory(disk.path).snapshot
        command = [sys.executable, "-c", NODE, str(disk.path)]
        with subprocess.Popen(command, cwd=ROOT, start_new_session=True) as node:
            while node.poll() is None:
                if snapshot.exists() and snapshot.stat().st_size >= written_bytes:
                    os.killpg(node.pid, signal.SIGSTOP)
                    break
            disk.lose_power()
            node.kill()  # Its child dies with it.
        disk.restore_power()

        index = inspect(snapshot, digests).index
        assert dict(read_pages(snapshot)) == {1: OLD, 2: NEW}[index]
        assert node.returncode == -signal.SIGKILL or (node.returncode, index) == (0, 2)
