"""One file records which programs a cluster wants."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.history import has_history
from quorumbook.cluster.operations.deploy.programs import BACKUP, OF_MARKETS, PROGRAMS, kind_of
from quorumbook.cluster.operations.deploy.starter import program_states
from quorumbook.cluster.operations.deploy.wanted import FILE, forget, read_wanted, want
from quorumbook.cluster.runtime.output.failure import DeploymentError

OLD_FILES = ("history/output.log", "web-1/web.toml", "claimer/gas.key", "resolver-2/process.lock")


@pytest.fixture
def older(tmp_path: Path) -> Path:
    for name in OLD_FILES:
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).touch()
    return tmp_path


def test_older_cluster_wants_the_programs_whose_files_it_has(older: Path) -> None:
    assert read_wanted(older).programs == ["claimer", "recorder", "web", "resolver"]


def test_recorder_is_still_wanted_after_its_log_was_deleted(older: Path) -> None:
    want(older, BACKUP, "/mnt/backups")
    (older / "history" / "output.log").unlink()
    forget(older, OF_MARKETS)

    assert has_history(older)
    assert read_wanted(older).programs == ["backup", "claimer", "recorder", "web"]
    assert read_wanted(older).backups == "/mnt/backups"


def test_wanted_program_whose_folder_is_gone_is_shown_as_stopped(tmp_path: Path) -> None:
    want(tmp_path, BACKUP, "/mnt/backups")

    assert program_states(tmp_path) == [("backup", None, "stopped")]


@pytest.mark.parametrize("content", [b"", b"\xff", b'{"programs": "web"}'])
def test_damaged_file_is_named(tmp_path: Path, content: bytes) -> None:
    (tmp_path / FILE).write_bytes(content)
    with pytest.raises(DeploymentError, match=FILE):
        read_wanted(tmp_path)


def test_programs_of_one_machine_have_their_own_folders_and_ports() -> None:
    local = [one for one in PROGRAMS if one.folder or one.name == "node"]
    ports = [one.port_of(0, n) for one in local for n in range(1, 10 if one.port_step else 2)]

    assert len(ports) == len(set(ports))
    assert all(kind_of(one.folder.format(n=2)) is one for one in local if one.folder)
