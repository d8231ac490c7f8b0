"""Files with one record and its checksum."""

from pathlib import Path
from typing import Final

import msgspec
from blake3 import blake3

from quorumbook.cluster.runtime.local.secret_files import replace

_CHECKSUM_SIZE: Final = 32


def write_checked(file: Path, record: msgspec.Struct) -> None:
    """Replace a file so that it survives a power loss. Raises OSError."""
    content = msgspec.msgpack.encode(record)
    replace(file, blake3(content).digest() + content)


def read_checked[Record: msgspec.Struct](file: Path, kind: type[Record]) -> Record | None:
    """Return a file's record; None if the file is missing, damaged or unreadable."""
    try:
        whole = file.read_bytes()
        checksum, content = whole[:_CHECKSUM_SIZE], whole[_CHECKSUM_SIZE:]
        if blake3(content).digest() == checksum:
            return msgspec.msgpack.decode(content, type=kind)
    except OSError, msgspec.DecodeError:
        pass
    return None
