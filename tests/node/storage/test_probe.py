"""The snapshot probe turns every outcome of its child process into a report or a typed error."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.node.storage import probe
from quorumbook.node.storage.errors import SnapshotUncheckedError
from quorumbook.node.storage.snapshot_checksum import seal_path
from quorumbook.node.storage.snapshot_store import SnapshotStore

pytestmark = pytest.mark.integration


@pytest.fixture
def snapshot(tmp_path: Path) -> Path:
    """Return an empty, valid snapshot file."""
    SnapshotStore(tmp_path).close()
    return tmp_path / "state.lmdb"


def replace_child(monkeypatch: pytest.MonkeyPatch, directory: Path, script: str) -> None:
    """Let a shell script stand in for the interpreter that the probe starts."""
    child = directory / "child"
    child.write_text(f"#!/bin/sh\n{script}\n")
    child.chmod(0o700)
    monkeypatch.setattr(sys, "executable", str(child))


@pytest.mark.parametrize(
    ("script", "reason"),
    [
        ("kill -KILL $$", "killed by signal 9.*memory"),
        ("kill -SEGV $$", "killed by signal 11"),
        ("echo 'no module named node' >&2; exit 1", "could not run.*node"),
    ],
)
def test_crash_of_the_snapshot_check_process_is_not_reported_as_damage(
    script: str, reason: str, snapshot: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """An operator should not rebuild a node because memory ran out or the install is broken."""
    replace_child(monkeypatch, tmp_path, script)

    with pytest.raises(SnapshotUncheckedError, match=reason) as caught:
        probe.probe_file(snapshot)
    assert "--recover" not in str(caught.value)


def test_snapshot_check_timeout_is_not_reported_as_damage(
    snapshot: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    replace_child(monkeypatch, tmp_path, "exec sleep 600")
    monkeypatch.setattr(probe, "_TIMEOUT_S", 0)

    with pytest.raises(SnapshotUncheckedError, match="did not finish"):
        probe.probe_file(snapshot)


def test_snapshot_check_without_enough_memory_or_a_file_exits_as_unchecked(
    snapshot: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    limits = f"ulimit -v 700000; exec {sys.executable} -m quorumbook.node.storage.probe {snapshot}"
    seal_path(snapshot).unlink()
    big = snapshot.stat().st_size + (4 << 30)
    os.truncate(snapshot, big)  # Sparse: it cannot be mapped whole.
    code = subprocess.run(["/bin/sh", "-c", limits], check=False).returncode
    assert code == probe.EXIT_UNCHECKED, capfd.readouterr()

    snapshot.unlink()
    assert probe.main([str(snapshot)]) == probe.EXIT_UNCHECKED


def test_new_snapshot_file_is_valid_and_empty(snapshot: Path) -> None:
    report = probe.probe_file(snapshot)

    assert (report.index, report.page_count, report.sealed) == (0, 0, True)
