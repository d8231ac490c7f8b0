"""The ext4 image with simulated power loss."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from quorumbook.chaos.disks.ext4_disk import Ext4Disk, missing_for_ext4_disk
from quorumbook.chaos.disks.workplace import mounts_below, workplace
from quorumbook.chaos.real.volume import Volume
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.storage import durable

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(
        bool(missing_for_ext4_disk()), reason=f"no such disk: {missing_for_ext4_disk()}"
    ),
]


@pytest.fixture(scope="module")
def disk() -> Iterator[Ext4Disk]:
    """Return a mounted disk."""
    with (
        workplace() as folder,
        Ext4Disk(folder / "disk", folder / "image", seed=3, image_bytes=256 << 20) as mounted,
    ):
        yield mounted


def loops_on(image: Path) -> list[str]:
    """Return the loop devices of an image."""
    found = []
    for device in Path("/sys/block").glob("loop*/loop/backing_file"):
        with suppress(OSError):  # Others' devices may go while we look.
            if device.read_text().strip() == str(image):
                found.append(device.parts[3])
    return found


def test_power_loss_keeps_synced_data_and_can_lose_unsynced_data(disk: Ext4Disk) -> None:
    lost = 0
    for number in range(8):
        durable.write_whole(disk.path / f"kept-{number}", b"kept" * 3_000)
        (disk.path / f"never-{number}").write_bytes(b"x" * 100_000)
        disk.lose_power()
        with pytest.raises(OSError, match="Input/output"):
            (disk.path / "other").write_bytes(b"x")
        disk.restore_power()
        never = disk.path / f"never-{number}"
        lost += not never.exists() or never.read_bytes() != b"x" * 100_000
        for kept in range(number + 1):
            assert (disk.path / f"kept-{kept}").read_bytes() == b"kept" * 3_000

    assert lost == 8


def test_journal_keeps_durable_entries_across_power_losses(disk: Ext4Disk) -> None:
    index = 0
    for _ in range(8):
        journal = Journal(disk.path / "journal", segment_bytes=4_000)
        assert journal.last_index >= index
        index = journal.last_index
        for _ in range(20):
            index += 1
            journal.append(b"payload" * 20, index, 1)
            journal.sync()
        segment = journal.disk.open_segment
        assert segment is not None
        os.write(segment[0], b"unsynced" * 2_000)
        disk.lose_power()
        os.close(segment[0])
        disk.restore_power()


def test_power_returns_after_another_namespace_has_let_go_of_the_disk(disk: Ext4Disk) -> None:
    words = ["unshare", "--mount", "sh", "-c", "echo; sleep 0.5"]
    with subprocess.Popen(words, stdout=subprocess.PIPE) as other:
        assert other.stdout is not None
        other.stdout.readline()
        disk.lose_power()
        disk.restore_power()

    assert (disk.path / "afterwards").write_bytes(b"x") == 1


def test_filling_a_disk_tolerates_concurrent_writes() -> None:
    """A node may use the free space between measuring and filling it."""
    with workplace() as folder, Volume(folder / "d", folder / "i", image_bytes=64 << 20) as disk:
        disk.fill(leave_bytes=-(1 << 20))  # More than there is.

        with pytest.raises(OSError, match="No space left"):
            (disk.path / "file").write_bytes(bytes(1 << 20))
        disk.free()
        (disk.path / "file").write_bytes(bytes(1 << 20))


def test_closing_the_disk_removes_mount_loop_device_and_image(tmp_path: Path) -> None:
    with Ext4Disk(tmp_path / "disk", tmp_path / "image", image_bytes=64 << 20) as disk:
        file = (disk.path / "log").open("wb")
        assert len(loops_on(tmp_path / "image")) == 1
    file.close()

    assert mounts_below(tmp_path) == []
    assert loops_on(tmp_path / "image") == []
    assert list(tmp_path.iterdir()) == []
