"""What to read of a file whose zeros at the end a running node writes over."""

from pathlib import Path

import pytest

from quorumbook.node.telemetry.live_file import settled_size


@pytest.mark.parametrize("written", [b"", b"x", b"record\0\0record", b"r" * 100_000])
@pytest.mark.parametrize("zeros", [0, 1, 65_536, 200_001])
def test_reading_ends_where_the_zeros_begin(tmp_path: Path, written: bytes, zeros: int) -> None:
    """Whatever is written behind that place meanwhile is left to the next reader."""
    path = tmp_path / "segment"
    path.write_bytes(written + bytes(zeros))
    with path.open("rb") as file:
        assert settled_size(file.fileno()) == (len(written), len(written) + zeros)
