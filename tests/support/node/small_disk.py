"""A disk that a test can fill."""

import os
from collections.abc import Iterator
from pathlib import Path
from subprocess import run

import pytest

SIZE = 4 << 20


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    """Mount a file system of 4 MiB; skipped by name where that is not allowed."""
    mounted = tmp_path / "disk"
    mounted.mkdir()
    command = ["mount", "-t", "tmpfs", "-o", f"size={SIZE},mode=0700", "tmpfs", str(mounted)]
    if os.geteuid() != 0 or run(command, check=False, capture_output=True).returncode != 0:
        pytest.skip("a full disk needs the right to mount a tmpfs")
    yield mounted
    run(["umount", "--lazy", str(mounted)], check=True)
