"""Side processes can be found and stopped, even if the command that started them failed."""

import os
from pathlib import Path

import pytest

from quorumbook.cluster.local.side_processes import SideProcess, running, start, stop_side_processes
from tests.support.terminal import settle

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

    settle(lambda: running(chain.folder) is not None)
    assert stop_side_processes(tmp_path) == ["chain"]
    assert running(chain.folder) is None
