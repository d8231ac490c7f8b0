"""How much to read of a zero-padded file while a running node writes to it."""

from pathlib import Path

import pytest

from quorumbook.node.telemetry.live_file import settled_size


@pytest.mark.parametrize("written", [b"", b"x", b"record\0\0record", b"r" * 100_000])
@pytest.mark.parametrize("zeros", [0, 1, 65_536, 200_001])
def test_written_size_of_a_file_excludes_trailing_zero_padding(
    tmp_path: Path, written: bytes, zeros: int
) -> None:
    path = tmp_path / "segment"
    path.write_bytes(written + bytes(zeros))
    with path.open("rb") as file:
        assert settled_size(file.fileno()) == (len(written), len(written) + zeros)
