"""A program goes on when its log cannot be written."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.integration
PROGRAM = """
import logging, os, sys, structlog
from quorumbook.cluster.runtime.service.logs import log_to_output
log_to_output(as_json=True)
working = os.dup(1)
if sys.argv[1] == "full":
    os.dup2(os.open("/dev/full", os.O_WRONLY), 1)
else:
    reading, writing = os.pipe()
    os.close(reading)
    os.dup2(writing, 1)
for _ in range(500):
    structlog.get_logger().info("lost")
logging.getLogger("library").error("lost too")
os.dup2(working, 1)
structlog.get_logger().info("written")
"""


@pytest.mark.parametrize("fault", ["full", "closed pipe"])
def test_lost_lines_end_nothing_and_are_counted_later(fault: str, tmp_path: Path) -> None:
    done = subprocess.run(
        [sys.executable, "-c", PROGRAM, fault], capture_output=True, check=True, cwd=tmp_path
    )

    last = json.loads(done.stdout.splitlines()[-1])
    assert (last["event"], last["lines"]) == ("log_lines_dropped", 501)
