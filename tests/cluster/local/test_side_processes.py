"""What runs beside nodes is found again, whatever became of the command that started it."""

import os
from pathlib import Path

import pytest

from quorumbook.cluster.local.side_processes import SideProcess, running, start, stop_side_processes
from tests.support.terminal import settle

pytestmark = pytest.mark.integration


def test_a_companion_is_found_though_its_start_was_interrupted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Ctrl-C may strike when the process is there and nobody has noted its number."""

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
