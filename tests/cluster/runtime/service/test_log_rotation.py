"""Log rotation for settlers, signers and recorders."""

import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.integration

LINES = 2_000
PROGRAM = f"""
import asyncio
from quorumbook.cluster.runtime.service.log_rotation import reopen_on_signal

async def main():
    reopen_on_signal(rotate_at_bytes=20_000, look_every_seconds=0.001)
    for number in range({LINES}):
        print(f"line {{number:05}}", flush=True)
        await asyncio.sleep(0)
    await asyncio.sleep(0.01)

asyncio.run(main())
"""


def test_full_log_file_is_rotated_without_losing_a_line(tmp_path: Path) -> None:
    file, old = tmp_path / "output.log", tmp_path / "output.log.1"
    with file.open("ab") as output:
        subprocess.run([sys.executable, "-c", PROGRAM], stdout=output, stderr=output, check=True)

    lines = old.read_text().splitlines() + file.read_text().splitlines()

    assert lines == [f"line {number:05}" for number in range(LINES)]
    assert old.stat().st_size >= 20_000
