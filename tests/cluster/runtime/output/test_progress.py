"""Long commands report their progress."""

import os
import pty
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.node.audit.verify import verify
from tests.support.node.data_directories import build_log, write_node

pytestmark = pytest.mark.integration

PROGRAM = """
from quorumbook.cluster.runtime.output.progress import Progress
with Progress() as progress:
    progress("[/] reading \\x1b[2J")
print("result")
"""


def test_audit_reports_progress_for_each_node(tmp_path: Path) -> None:
    log = build_log(100)
    nodes = [write_node(tmp_path / f"node-{number}", log) for number in (1, 2)]
    steps: list[str] = []
    report = verify(nodes, tell=steps.append)

    assert report.ok
    assert steps[0] == "node-1: reading the log and the snapshot"
    assert "node-2: 0% of the log replayed" in steps
    assert "% of the log replayed" in steps[-1]


def test_progress_line_is_erased_in_a_terminal_and_absent_in_a_pipe() -> None:
    main, terminal = pty.openpty()
    words = [sys.executable, "-c", PROGRAM]
    environment = {**os.environ, "TERM": "xterm"}
    done = subprocess.run(
        words, stdout=subprocess.PIPE, stderr=terminal, env=environment, text=True, check=True
    )
    os.close(terminal)
    shown = os.read(main, 4_096).decode()
    os.close(main)
    piped = subprocess.run(words, capture_output=True, text=True, check=True)

    assert done.stdout == "result\n"
    assert r"[/] reading \x1b[2J" in shown
    assert "\x1b[2J" not in shown
    assert shown.endswith("\x1b[2K")  # It erases the line.
    assert (piped.stdout, piped.stderr) == ("result\n", "")
