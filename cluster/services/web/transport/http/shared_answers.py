"""Answers that are the same for everybody: computed once for equal requests, and compressed."""

import asyncio
import re
import zlib
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Mapping
from typing import Final, NamedTuple

from blake3 import blake3

BYTES_KEPT: Final = 32 << 20
JOIN_SECONDS: Final = 1.0
"""How long a request waits for a computation that began before it. That one may be waiting for the
other requests of its own client."""
_POPULAR_SECONDS: Final = 0.5
"""An answer that is wanted so soon after it has expired has many readers."""
_ENTRY_BYTES: Final = 512
"""What a kept answer needs beside its content."""
_COMPRESSED_FROM: Final = 512
_LEVEL: Final = 3
_WITH_GZIP_HEADER: Final = 31
_COMPRESSED_AT_ONCE: Final = 1 << 16
_GZIP: Final = re.compile(
    rb"(?:^|,)\s{0,8}gzip\s{0,8}(?:;\s{0,8}q=(?:1|0\.0{0,2}[1-9])[0-9.]{0,4}\s{0,8})?(?:,|$)"
)


class Content:
    """The body of an answer, with its validator and its compressed form."""

    def __init__(self, plain: bytes) -> None:
        """Compress it when a client first asks for that."""
        self.plain: Final = plain
        self._tag = b'"%b"' % blake3(plain).hexdigest(length=12).encode()
        self._compressed = b""

    async def prepare(
        self, headers: Mapping[bytes, bytes], pause: Callable[[], Awaitable[None]]
    ) -> None:
        """Compress a long body ahead of `for_request`, with a `pause` after each part."""
        if len(self.plain) > _COMPRESSED_AT_ONCE and not self._compressed and _takes_gzip(headers):
            compressor, parts = zlib.compressobj(_LEVEL, wbits=_WITH_GZIP_HEADER), []
            for begin in range(0, len(self.plain), _COMPRESSED_AT_ONCE):
                parts.append(compressor.compress(self.plain[begin : begin + _COMPRESSED_AT_ONCE]))
                await pause()
                if self._compressed:  # Another request has been faster.
                    return
            self._compressed = b"".join([*parts, compressor.flush()])

    def for_request(
        self,
        headers: Mapping[bytes, bytes],
        extra: list[tuple[bytes, bytes]],
        *,
        by_origin: bool = False,
    ) -> tuple[int, bytes]:
        """Return the status and the body for a request's headers, and fill in `extra`."""
        # nginx before 1.23 reads only one Vary header.
        vary = b"Accept-Encoding, Origin" if by_origin else b"Accept-Encoding"
        # The validator is weak, because the compressed form has the same one.
        extra += [(b"etag", b"W/" + self._tag), (b"vary", vary)]
        known = headers.get(b"if-none-match", b"")
        if self._tag in known or known == b"*":
            return 304, b""
        if len(self.plain) < _COMPRESSED_FROM or not _takes_gzip(headers):
            return 200, self.plain
        extra.append((b"content-encoding", b"gzip"))
        self._compressed = self._compressed or zlib.compress(self.plain, _LEVEL, _WITH_GZIP_HEADER)
        return 200, self._compressed


def _takes_gzip(headers: Mapping[bytes, bytes]) -> bool:
    return bool(_GZIP.search(headers.get(b"accept-encoding", b"").lower()))


class Computed(NamedTuple):
    """An answer, and when its computation began."""

    content: Content
    began: float


class SharedAnswers:
    """Gives no request an answer whose computation began earlier than the request allows."""

    def __init__(self, clock: Callable[[], float]) -> None:
        """Start with none."""
        self.clock: Final = clock
        self._kept: OrderedDict[bytes, Computed] = OrderedDict()
        self._kept_bytes = 0
        self._running: dict[bytes, asyncio.Task[Computed]] = {}
        self.computed = 0
        """How many computations have begun."""

    def is_shared(self, key: bytes, max_age: float) -> bool:
        """Return whether others ask for the same, so that one computation serves many."""
        kept, oldest = self._kept.get(key), self.clock() - max_age - _POPULAR_SECONDS
        return key in self._running or (kept is not None and kept.began > oldest)

    async def get(
        self, key: bytes, max_age: float, compute: Callable[[], Awaitable[bytes]]
    ) -> Computed:
        """Return an answer that is up to `max_age` seconds old. Raises what `compute` raises.

        With 0, the requests that arrive during one computation share the next one.
        """
        oldest = self.clock() - max_age
        kept = self._kept.get(key)
        if kept is not None and kept.began > oldest:
            self._kept.move_to_end(key)
            return kept
        earlier = self._running.get(key)
        if earlier is not None:
            await asyncio.wait([earlier], timeout=JOIN_SECONDS)
            has_answer = earlier.done() and not earlier.cancelled() and not earlier.exception()
            if has_answer and earlier.result().began > oldest:
                return earlier.result()
        task = self._running.get(key)
        if task is None or task is earlier:
            task = asyncio.create_task(self._compute(key, compute, is_kept=max_age > 0))
            self._running[key] = task
            task.add_done_callback(lambda done: self._finish(key, done))
        return await asyncio.shield(task)

    async def _compute(
        self, key: bytes, compute: Callable[[], Awaitable[bytes]], *, is_kept: bool
    ) -> Computed:
        self.computed += 1
        began = self.clock()
        found = Computed(Content(await compute()), began)
        if is_kept or key in self._kept:  # Who has seen a change must not get the older answer.
            self._keep(key, found)
        return found

    def _finish(self, key: bytes, task: asyncio.Task[Computed]) -> None:
        if self._running.get(key) is task:
            del self._running[key]
        if not task.cancelled():
            task.exception()  # Its requests report it, if any is left.

    def _keep(self, key: bytes, found: Computed) -> None:
        before = self._kept.get(key)
        if _size(key, found) > BYTES_KEPT // 8 or (before and before.began > found.began):
            return
        self._kept[key] = found
        self._kept.move_to_end(key)
        self._kept_bytes += _size(key, found) - (_size(key, before) if before else 0)
        while self._kept_bytes > BYTES_KEPT:
            self._kept_bytes -= _size(*self._kept.popitem(last=False))


def _size(key: bytes, one: Computed) -> int:
    return _ENTRY_BYTES + len(key) + len(one.content.plain)
