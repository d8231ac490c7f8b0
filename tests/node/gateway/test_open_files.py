"""The node reserves file descriptors that clients cannot use."""

import resource
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.config import load_node
from quorumbook.node.gateway.open_files import RESERVED, TooFewFilesError, within_open_files
from tests.config.test_node_settings import write_node
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration

PROGRAM = """
import resource, sys
from pathlib import Path
from quorumbook.config import load_node
from quorumbook.node.gateway.open_files import within_open_files

resource.setrlimit(resource.RLIMIT_NOFILE, (int(sys.argv[2]), int(sys.argv[3])))
config = within_open_files(load_node(Path(sys.argv[1])))
print("connections", config.gateway.connections, *resource.getrlimit(resource.RLIMIT_NOFILE))
"""


def run(folder: Path, soft: int, hard: int) -> subprocess.CompletedProcess[str]:
    """Adjust a node's settings in a subprocess that has the given open file limits."""
    command = [sys.executable, "-c", PROGRAM, str(write_node(folder)), str(soft), str(hard)]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)


def test_connection_limit_is_reduced_to_fit_the_open_file_limit(tmp_path: Path) -> None:
    done = run(tmp_path, 256, 1_024)
    connections = int(done.stdout.splitlines()[-1].split()[1])

    assert 0 < connections <= 1_024 - RESERVED
    assert done.stdout.splitlines()[-1].split()[2:] == ["1024", "1024"]  # Raised to the hard limit.
    assert "connections_limited" in done.stdout


def test_node_refuses_to_start_with_too_few_open_files(tmp_path: Path) -> None:
    done = run(tmp_path, 128, 128)

    assert "TooFewFilesError: this process may have 128 open files" in done.stderr
    assert "ulimit -n" in done.stderr


def test_connection_limit_that_fits_the_open_file_limit_is_unchanged(tmp_path: Path) -> None:
    soft, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    config = load_node(write_node(tmp_path, "[gateway]\nconnections = 40\n"))
    if soft < RESERVED + 60:
        with pytest.raises(TooFewFilesError):
            within_open_files(config)
    else:
        assert within_open_files(config) is config
