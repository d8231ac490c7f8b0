"""Side processes can be found and stopped, even if the command that started them failed."""

import os
from importlib.util import find_spec
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.local import fork_server
from quorumbook.cluster.runtime.local.programs import Program, running_program
from quorumbook.cluster.runtime.local.side_processes import (
    SideProcess,
    call_where_imported,
    lock_file,
    running,
    sharing_imports,
    start,
    start_again,
    stop_side_processes,
)
from tests.support.paths import ROOT
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


def test_side_process_is_found_after_an_interrupted_start(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Ctrl-C may arrive after the process starts and before its PID is written."""

    def interrupted(*_: object) -> int:
        raise KeyboardInterrupt

    chain = SideProcess(tmp_path / "chain", ("settlement", "devchain", "--port", "0"))
    with monkeypatch.context() as patched:
        patched.setattr(os, "pwrite", interrupted)
        with pytest.raises(KeyboardInterrupt):
            start(chain)

    wait_until(lambda: running(chain.folder) is not None)
    assert stop_side_processes(tmp_path) == ["chain"]
    assert running(chain.folder) is None


def chain_in(folder: Path, *options: str) -> SideProcess:
    return SideProcess(folder, ("settlement", "devchain", "--port", "0", "--json", *options))


def is_forked(side: SideProcess) -> bool:
    """Return whether a process has the command line that the fork server gives."""
    found = running_program(lock_file(side.folder.parent, side.folder.name))
    assert found is not None
    assert found.program.is_same(Program.own())
    assert found.words[2:] == side.words
    return "pwrite" not in found.words[1]


def test_forked_processes_are_independent_and_can_be_upgraded(tmp_path: Path) -> None:
    first = chain_in(tmp_path / "first")
    second = chain_in(tmp_path / "second", "--keep", str(tmp_path / "blöcke 2"))
    try:
        with sharing_imports():
            assert start(second)
            assert start(first)
            assert not start(first)
        wait_until(lambda: all("http://" in side.log.read_text() for side in (first, second)))
        for side in (first, second):
            process = running(side.folder)
            assert process == os.getsid(process or 0)
            assert is_forked(side)

        before = running_program(lock_file(tmp_path, "second"))
        assert before is not None
        assert stop_side_processes(tmp_path, ["second"]) == ["second"]
        assert running(first.folder) is not None
        assert start_again(second.folder, before, Program.own())
        assert not is_forked(second)
    finally:
        stop_side_processes(tmp_path)


def test_command_line_that_is_too_long_for_a_fork_is_started_alone(tmp_path: Path) -> None:
    long = chain_in(tmp_path / "long", "--keep", str(tmp_path / ("x" * 200)))
    try:
        with sharing_imports():
            start(SideProcess(tmp_path / "short", ("doctor", "--help")))
            start(long)
        assert not is_forked(long)
    finally:
        stop_side_processes(tmp_path)


def test_process_whose_imports_fail_is_started_alone_and_logs_its_error(tmp_path: Path) -> None:
    side = SideProcess(tmp_path / "side", ("unknown",))
    with sharing_imports():
        assert start(side)
    wait_until(lambda: running(side.folder) is None)
    assert "No such command" in side.log.read_text()


def caller(fails_elsewhere: int) -> list[str]:
    assert fails_elsewhere in {0, os.getpid()}
    return [str(os.getpid())]


def test_function_is_called_here_if_no_fork_can_call_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ROOT))  # The server imports this module.
    here = [str(os.getpid())]
    with sharing_imports():
        assert call_where_imported(caller, [], 0) == here
        start(SideProcess(tmp_path / "side", ("status", "--help")))
        assert call_where_imported(caller, [], 0) != here
        assert call_where_imported(caller, [], os.getpid()) == here
    stop_side_processes(tmp_path)


def test_modules_that_are_imported_ahead_exist() -> None:
    assert all(find_spec(name) for names in fork_server.LATE_IMPORTS.values() for name in names)
