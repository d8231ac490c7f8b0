"""A running node detects the loss of its folder, and a starting node reports its progress."""

import os
import shutil
import sys
from pathlib import Path
from subprocess import run

import pytest

from quorumbook.config import load_node
from quorumbook.node.machine import EXIT_FAILED
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.folder_watch import FolderWatch, OpenFile
from quorumbook.node.storage.start_notice import START_NOTICE, StartNotice
from tests.config.test_node_settings import write_node


def test_folder_watch_reports_a_moved_or_replaced_file_on_the_second_check(tmp_path: Path) -> None:
    """The first check may happen while the journal switches files."""
    directory = DataDirectory(tmp_path / "node-1")
    directory.create()
    directory.locked()
    watch = FolderWatch(lambda: [directory.open_lock])
    assert [watch.check() for _ in range(3)] == [None] * 3

    (tmp_path / "node-1").rename(tmp_path / "elsewhere")
    assert [watch.check(), watch.check()] == [None, directory.lock_file]
    (tmp_path / "elsewhere").rename(tmp_path / "node-1")
    assert [watch.check(), watch.check()] == [None, None]

    shutil.copytree(tmp_path / "node-1", tmp_path / "copy")
    shutil.rmtree(tmp_path / "node-1")
    (tmp_path / "copy").rename(tmp_path / "node-1")
    assert [watch.check(), watch.check()] == [None, directory.lock_file]


def test_folder_watch_ignores_a_journal_file_deleted_after_rotation(tmp_path: Path) -> None:
    files = []
    for name in ("one", "two"):
        path = tmp_path / name
        files.append(OpenFile(os.open(path, os.O_CREAT | os.O_WRONLY), path))
    current = [files[0]]
    watch = FolderWatch(lambda: current)
    files[0].path.unlink()
    assert watch.check() is None
    current[:] = [files[1]]
    assert [watch.check(), watch.check()] == [None, None]
    for file in files:
        os.close(file.descriptor)


def test_startup_progress_is_written_to_a_file_that_is_removed_afterwards(tmp_path: Path) -> None:
    seconds = iter(range(100))
    notice = StartNotice(tmp_path, lambda: float(next(seconds)))
    notice.tell("checking the snapshot")
    assert (tmp_path / START_NOTICE).read_text() == "checking the snapshot\n"

    pages = [(b"%d" % number, b"") for number in range(4_096)]
    taken = notice.counted(iter(pages), len(pages))
    assert [next(taken) for _ in range(2_100)] == pages[:2_100]
    assert (tmp_path / START_NOTICE).read_text() == "loading the snapshot: 50%\n"
    assert list(taken) == pages[2_100:]

    notice.end()
    notice.end()
    assert list(tmp_path.iterdir()) == []


@pytest.mark.integration
def test_unusable_log_folder_is_reported_in_one_line(tmp_path: Path) -> None:
    settings = write_node(tmp_path)
    data = Path(load_node(settings).data)
    data.mkdir(exist_ok=True)
    (data / "log").touch()
    command = [sys.executable, "-m", "quorumbook.node", "--config", str(settings)]
    ended = run(command, check=False, capture_output=True, text=True)
    assert ended.returncode == EXIT_FAILED
    assert ended.stderr.splitlines() == [f"FileExistsError: [Errno 17] File exists: '{data}/log'"]
