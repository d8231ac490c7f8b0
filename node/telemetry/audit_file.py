"""Append-only files of JSON lines, each of which carries a hash over itself and all before it.

`node.audit.trail` reads and verifies them. What is lost, cut or edited breaks the chain, and `head`
says how far it reached: whoever cuts lines off the end must change that too.
"""

import errno
import os
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from blake3 import blake3

from quorumbook.config.durable_files import open_to_append, sync_folder
from quorumbook.config.json_text import decode_json
from quorumbook.node.telemetry.disk_reserve import room_for_others
from quorumbook.node.telemetry.json_lines import json_line

NO_HASH: Final = bytes(32)
"""The previous hash of the very first line."""
HEAD_NAME: Final = "head"
HASH_TAIL: Final = len(',"hash":""}') + 2 * len(NO_HASH)
"""The end of each line, which its hash does not cover."""
BEGUN: Final = "file_begun"
_FILES: Final = 8
"""Number of files that share the size limit."""
_MODE: Final = 0o600


def hash_line(previous: bytes, facts: Mapping[str, Any]) -> tuple[bytes, bytes]:
    """Return the line with `facts` that follows the line whose hash is `previous`, and its hash."""
    body = json_line(facts)
    digest = blake3(previous + body).digest()
    return body[:-1] + b',"hash":"' + digest.hex().encode() + b'"}\n', digest


def file_name(number: int) -> str:
    """Return the name of the file that begins with line `number`."""
    return f"{number:012d}.jsonl"


class AuditFile:
    """A file of hash-chained lines. After creation, call its methods in one thread at a time.

    `carried` are fields of which a restarted process needs the last values: each new file begins
    with them, and `last` has them.
    """

    def __init__(self, folder: Path, most_bytes: int, carried: Sequence[str] = ()) -> None:
        """Continue after the last valid line in `folder`. Raises OSError."""
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._folder = folder
        self._most_bytes = most_bytes
        self._carried = carried
        self.last: dict[str, int] = {}
        self.number = 0
        self.missing = 0
        """Number of lines that were written and are missing now."""
        self._hash = NO_HASH
        self._size = 0
        self._file = -1
        self._head = os.open(folder / HEAD_NAME, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, _MODE)
        sync_folder(folder)
        sync_folder(folder.parent)
        self._resume()

    def _resume(self) -> None:
        sound = self._take_end()
        said, digest = self._read_head()
        if said > self.number or (said == self.number and not sound):
            # Go on where the chain was: the gap stays to be seen.
            self.missing = max(said - self.number, 1)
            self.number, self._hash = said, digest
            self.close_file()

    def _read_head(self) -> tuple[int, bytes]:
        try:
            number, digest = os.pread(self._head, 128, 0).split()
            return int(number), bytes.fromhex(digest.decode())
        except ValueError:
            return 0, NO_HASH  # There is none yet, or not any more.

    def _take_end(self) -> bool:
        """Continue after the last complete line, and drop an incomplete one after it."""
        files = self._files()
        content = files[-1].read_bytes() if files else b""
        while files and b"\n" not in content:  # It was just being begun.
            files.pop().unlink()
            content = files[-1].read_bytes() if files else b""
        if not files:
            return True
        end = content.rindex(b"\n") + 1
        try:
            line = decode_json(content[content.rfind(b"\n", 0, end - 1) + 1 : end])
            self.number, self._hash = int(line["number"]), bytes.fromhex(line["hash"])
        except ValueError, KeyError, TypeError:
            self.number = int(files[-1].stem)  # Not ours any more; the next file has a new name.
            return False
        self.last = {name: line[name] for name in self._carried if name in line}
        if end < len(content):
            os.truncate(files[-1], end)
        self._size = end
        self._file = os.open(files[-1], os.O_WRONLY | os.O_APPEND | os.O_CLOEXEC)
        return True

    def _files(self) -> list[Path]:
        return sorted(self._folder.glob("[0-9]*.jsonl"))

    def append(self, lines: Sequence[Mapping[str, Any]]) -> None:
        """Write `lines` durably, each with its number; all of them, or none and OSError."""
        if room_for_others(self._folder) <= 0:
            reason = "the journal needs the rest of the disk"
            raise OSError(errno.ENOSPC, reason, str(self._folder))
        before = self.number, self._hash, self.last
        if self._size >= self._most_bytes // _FILES:
            self.close_file()
        out = bytearray()
        try:
            if self._file < 0:
                out += self._begin(lines[0])
            for facts in lines:
                out += self._seal(facts)
            self._write(out)
        except OSError:
            self.number, self._hash, self.last = before
            if self._file >= 0:
                with suppress(OSError):
                    os.ftruncate(self._file, self._size)
            if not self._size:
                self.close_file()
            raise
        self._size += len(out)
        os.pwrite(self._head, f"{self.number:020d} {self._hash.hex()}\n".encode(), 0)

    def _write(self, out: bytes | bytearray) -> None:
        written = os.write(self._file, out)
        if written < len(out):
            raise OSError(f"{written} of {len(out)} bytes were written")
        os.fdatasync(self._file)

    def _seal(self, facts: Mapping[str, Any]) -> bytes:
        self.number += 1
        line, self._hash = hash_line(self._hash, {"number": self.number, **facts})
        kept = {name: facts[name] for name in self._carried if name in facts}
        if kept:
            self.last = kept
        return line

    def _begin(self, first: Mapping[str, Any]) -> bytes:
        """Start a new file, and delete the oldest ones if the total is too large."""
        files = self._files()
        sizes = [path.stat().st_size for path in files]
        while len(files) > 1 and sum(sizes) > self._most_bytes * (_FILES - 1) // _FILES:
            files.pop(0).unlink()
            sizes.pop(0)
        path = self._folder / file_name(self.number + 1)
        self._file, _ = open_to_append(path, _MODE)
        self._size = 0
        # Otherwise a power loss may delete the file, though its lines were synced.
        sync_folder(self._folder)
        oldest = int(files[0].stem) if files else self.number + 1
        return self._seal(
            {
                "time_ms": first["time_ms"],
                "event": BEGUN,
                "previous": self._hash.hex(),
                "oldest": oldest,
                **self.last,
            }
        )

    def close_file(self) -> None:
        """Begin a new file with the next line."""
        if self._file >= 0:
            os.close(self._file)
            self._file = -1
        self._size = 0

    def close(self) -> None:
        """Write nothing more."""
        self.close_file()
        os.close(self._head)
