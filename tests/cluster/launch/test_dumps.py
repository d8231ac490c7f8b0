"""Only a whole dump from the database's own machine is ever loaded."""

from collections.abc import Iterator
from io import BytesIO
from pathlib import Path

import pytest

from quorumbook.cluster.backups.backup_key import BackupKey
from quorumbook.cluster.launch.people import Person
from quorumbook.cluster.launch.upkeep.dumps import Dumps
from quorumbook.cluster.output.failure import DeploymentError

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
