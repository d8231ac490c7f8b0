"""A file that an operation answers with, and the part of it that a request asks for."""

import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Final

from quorumbook.cluster.services.web.transport.http.problems import Problem

PARQUET: Final = "application/vnd.apache.parquet"
_RANGE: Final = re.compile(rb"bytes=([0-9]{0,18})-([0-9]{0,18})")


@dataclass(frozen=True, slots=True)
class Download:
    """A Parquet file whose address always has the same content."""

    size: int
    sha256: str
    read: Callable[[int], Awaitable[bytes]]
    """Returns some of the bytes from an offset on. Raises Problem, ClientError."""

    @property
    def tag(self) -> bytes:
        """The value of its ETag."""
        return b'"%b"' % self.sha256.encode()

    def range_for(self, headers: Mapping[bytes, bytes]) -> range | None:
        """Return the offsets that a request asks for; None for the whole file. Raises Problem.

        HTTP lets a server send the whole file for several ranges, or one that it cannot read.
        """
        found = _RANGE.fullmatch(headers.get(b"range", b""))
        if found is None or not any(found.groups()):
            return None
        if headers.get(b"if-range", self.tag) != self.tag:
            return None
        first, last = found.groups()
        if not first:
            wanted = range(max(0, self.size - int(last)), self.size)
        else:
            wanted = range(int(first), min(int(last or self.size) + 1, self.size))
        if not wanted:
            raise Problem(416, "range_invalid", f"the file has {self.size} bytes")
        return wanted
