"""Only a whole dump from the database's own machine is ever loaded."""

import os
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.upkeep import dumps as module
from quorumbook.cluster.operations.launch.upkeep.dumps import Dumps
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.backups.encryption import encrypted_size

LINE = BackupKey.new().for_reading().line


def newest(dumps: Dumps) -> bytes | None:
    """Return the dump that a new machine would load."""
    target = BytesIO()
    return target.read() if dumps.fetch_newest(target, Person({}, print, str, Path())) else None


def test_three_encrypted_dumps_stay_and_a_failed_one_replaces_none(tmp_path: Path) -> None:
    def failing() -> Iterator[bytes]:
        yield b"half of it"
        raise DeploymentError("pg_dump has failed")

    dumps = Dumps(str(tmp_path / "store"), LINE, {}, bytes(32))
    assert newest(dumps) is None
    files = [Path(dumps.write([b"history ", b"%d" % number])) for number in range(4)]
    with pytest.raises(DeploymentError):
        dumps.write(failing())
    assert sorted(tmp_path.rglob("*.dump")) == files[1:]
    assert b"history" not in files[-1].read_bytes()
    assert newest(dumps) == b"history 3"


def test_holder_of_the_backup_key_cannot_supply_a_dump(tmp_path: Path) -> None:
    own, other = (Dumps(str(tmp_path / "store"), LINE, {}, one * 32) for one in (b"a", b"b"))
    own.write([b"first"])
    second, false = Path(own.write([b"second"])), Path(other.write([b"false"]))
    assert newest(own) == b"second"
    for content in (false.read_bytes(), b"not encrypted", second.read_bytes()[:-1]):
        second.write_bytes(content)
        assert newest(own) == b"first"


@pytest.fixture
def in_pieces(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Dumps:
    """Return dumps whose pieces have four bytes."""
    monkeypatch.setattr(module, "PIECE_BYTES", 4)
    return Dumps(str(tmp_path / "store"), LINE, {}, bytes(32))


@pytest.mark.parametrize("size", [3, 4, 5, 48])
def test_no_file_grows_with_the_dump(in_pieces: Dumps, tmp_path: Path, size: int) -> None:
    content = os.urandom(size)
    for _ in range(4):
        in_pieces.write([content])
    pieces = list(tmp_path.rglob("*.dump*"))
    assert len(pieces) == 3 * (size // 4 + 1)
    assert max(one.stat().st_size for one in pieces) <= encrypted_size(4)
    assert newest(in_pieces) == content


def test_dump_with_a_missing_or_exchanged_piece_is_left_out(in_pieces: Dumps) -> None:
    in_pieces.write([b"older"])
    first = Path(in_pieces.write([b"aaaabbbbcc"]))
    second = Path(f"{first}.1")
    second.write_bytes(first.read_bytes())
    assert newest(in_pieces) == b"older"
    second.unlink()
    assert newest(in_pieces) == b"older"


def test_interrupted_download_keeps_its_whole_pieces(in_pieces: Dumps) -> None:
    Path(in_pieces.write([b"aaaabbbbcc"])).unlink()
    target = BytesIO(b"aaaab?")
    assert in_pieces.fetch_newest(target, Person({}, print, str, Path()))
    assert target.read() == b"aaaabbbbcc"


def test_failed_and_killed_dumps_leave_no_pieces(in_pieces: Dumps, tmp_path: Path) -> None:
    def failing() -> Iterator[bytes]:
        yield b"several pieces"
        raise DeploymentError("pg_dump has failed")

    with pytest.raises(DeploymentError):
        in_pieces.write(failing())
    assert not list(tmp_path.rglob("*.dump*"))

    whole, killed, running = (Path(in_pieces.write([b"aaaabb"])) for _ in range(3))
    for one in (killed, running):
        one.with_suffix(".hash").unlink()
    for one in (whole, killed, Path(f"{killed}.1")):
        os.utime(one, (0, 0))
    last = Path(in_pieces.write([b"new"]))
    left = {whole, Path(f"{whole}.1"), running, Path(f"{running}.1"), last}
    assert set(tmp_path.rglob("*.dump*")) == left
