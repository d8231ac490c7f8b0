"""Reads a number from a JSON document on the web."""

import asyncio
import os
import re
import time
from collections import defaultdict
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from http import HTTPStatus
from typing import Final
from urllib.parse import quote, urlsplit

from quorumbook.cluster.services.markets.resolvers.answer_notes import AnswerNotes
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document, read_value
from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    MissingSecretError,
    NoAccessError,
    NoAnswerError,
    NotYetError,
    Reading,
    SourceFailedError,
)
from quorumbook.cluster.services.markets.resolvers.user_agent import user_agent
from quorumbook.cluster.services.markets.secret_addresses import VARIABLE, public
from quorumbook.cluster.services.markets.source import JsonAddress, with_time
from quorumbook.config.outgoing.asynchronous import fetch
from quorumbook.config.outgoing.messages import Answer, Failure, Request, RequestError, Retry
from quorumbook.config.outgoing.retries import retry_after_s

BYTES_MAX: Final = 4 << 20
"""Of an answer, after it is decompressed."""
TIMEOUT_SECONDS: Final = 10.0
PAUSE_SECONDS: Final = 3.0
"""Between the two readings that must be equal."""
_HEADERS: Final = {"Accept": "application/json", "Cache-Control": "no-cache"}
_WITH_BODY: Final = _HEADERS | {"Content-Type": "application/json"}
_BUSY_SECONDS: Final = 10.0
"""The pause after HTTP 429 that names none."""
_TURN_SECONDS: Final = 1.0
"""So long a request waits for the one before it, whose answer may ask for a pause."""
_ERROR_CODE: Final = re.compile(rb'"error_code"\s*:\s*"([A-Z_]{1,60})"')
"""The Odds API answers 401 both to a wrong key and when the credits are used up."""
_KEPT: Final = 4_096
_GONE: Final = {HTTPStatus.MOVED_PERMANENTLY, HTTPStatus.PERMANENT_REDIRECT, HTTPStatus.GONE}
_DENIED: Final = {401, 402, 403, 407, 429, 451}
_OWN_FAILURES: Final = {
    *(Failure.UNUSABLE, Failure.AUTHORITIES, Failure.CERTIFICATE),
    *(Failure.PROXY_KIND, Failure.PROXY_SILENT, Failure.PROXY_REFUSES),
}


class _Server:
    """One host, and the pause that it has asked for."""

    def __init__(self) -> None:
        self._lock = asyncio.Lock()
        self.free_at = 0.0
        self.reason = ""

    @asynccontextmanager
    async def turn(self) -> AsyncIterator[None]:
        """Wait until a request may go. Raises NoAccessError during a pause."""
        async with AsyncExitStack() as held:
            with suppress(TimeoutError):
                async with asyncio.timeout(_TURN_SECONDS):
                    await held.enter_async_context(self._lock)
            if time.monotonic() < self.free_at:
                raise NoAccessError(self.reason)
            yield


class JsonReader:
    """Asks only the host that the source names: it follows no redirect."""

    def __init__(self, timeout_s: float = TIMEOUT_SECONDS, pause_s: float = PAUSE_SECONDS) -> None:
        """Wait `timeout_s` for a whole answer, and `pause_s` between two readings."""
        self._timeout_s = timeout_s
        self._pause_s = pause_s
        self._servers: dict[str, _Server] = defaultdict(_Server)
        self._seen: dict[tuple[JsonAddress, int], tuple[Reading, float]] = {}
        """The last reading for a time, and since when the source has given it."""

    async def read(self, source: JsonAddress, at_ns: int) -> Reading:
        """Return a value that was read now, and also a while ago.

        Raises NotYetError or SourceFailedError.
        """
        first, age_s = await self._observe(source, at_ns)
        if age_s > self._pause_s:
            return first
        await asyncio.sleep(self._pause_s - age_s)
        second, _ = await self._observe(source, at_ns)
        if first.value != second.value:
            raise SourceFailedError(
                f"{source.label} changed its value from {first.value} to {second.value}"
            )
        return second

    async def sample(self, source: JsonAddress, at_ns: int) -> Reading:
        """Return what one request finds. Raises NotYetError or SourceFailedError."""
        try:
            document = read_document((await self._fetch(source, at_ns)).content)
            value, update = read_value(document, source, at_ns)
        except (NotYetError, SourceFailedError) as error:
            raise type(error)(f"{source.label} {error}") from error
        return Reading(value, {"url": with_time(public(source.url), at_ns)}, update)

    async def document(
        self, source: JsonAddress, notes: AnswerNotes | None = None, body: bytes = b""
    ) -> object:
        """Return the whole answer of an address without a time. Raises SourceFailedError.

        A question in JSON as `body` is sent with POST.
        """
        answer = await self._fetch(source, 0, body)
        if notes is not None:
            notes.take(answer.headers)
        return read_document(answer.content)

    async def _observe(self, source: JsonAddress, at_ns: int) -> tuple[Reading, float]:
        """Return a reading, and for how many seconds the source has been seen to give its value."""
        try:
            reading = await self.sample(source, at_ns)
        except NotYetError:
            self._seen.pop((source, at_ns), None)
            raise
        now = time.monotonic()
        last, since = self._seen.pop((source, at_ns), (reading, now))
        since = since if last.value == reading.value else now
        if len(self._seen) >= _KEPT:
            del self._seen[next(iter(self._seen))]
        self._seen[source, at_ns] = reading, since
        return reading, now - since

    async def _fetch(self, source: JsonAddress, at_ns: int, body: bytes = b"") -> Answer:
        secrets = {name: _secret(variable) for name, variable in source.headers}
        request = Request(
            with_secrets(with_time(source.url, at_ns)),
            "POST" if body else "GET",
            body,
            headers=(_WITH_BODY if body else _HEADERS) | {"User-Agent": user_agent()} | secrets,
            seconds=self._timeout_s,
            bytes_max=BYTES_MAX,
            retry=Retry.DROPPED,
            is_idempotent=True,
        )
        server = self._servers[urlsplit(source.url).netloc]
        async with server.turn():
            answer = await _send(request)
            if answer.status == HTTPStatus.OK:
                return answer
            text = f"answers HTTP {answer.status}{_error_code(answer)}"
            wait_s = retry_after_s(answer.headers)
            if wait_s is None and answer.status == HTTPStatus.TOO_MANY_REQUESTS:
                wait_s = _BUSY_SECONDS
            if wait_s:
                server.free_at = max(server.free_at, time.monotonic() + wait_s)
                server.reason = f"{text} and asks for a pause of {wait_s:.0f} s"
                raise NoAccessError(server.reason)
        raise _refusal(source, answer.status, text)


async def _send(request: Request) -> Answer:
    try:
        return await fetch(request)
    except RequestError as error:
        if error.failure is Failure.TOO_LONG:
            raise BrokenSourceError(f"answers with more than {BYTES_MAX >> 20} MiB") from error
        kind = NoAccessError if error.failure in _OWN_FAILURES else NoAnswerError
        raise kind(str(error)) from error


def _error_code(answer: Answer) -> str:
    """Return the code in a refusal, in brackets. Its other texts could repeat the key."""
    found = _ERROR_CODE.search(answer.content)
    return f" ({found[1].decode()})" if found else ""


def _refusal(source: JsonAddress, status: int, text: str) -> SourceFailedError:
    text += ", a redirect, which is not followed" * (status // 100 == 3)
    has_secret = bool(source.headers) or public(source.url) != source.url
    if status in _GONE or (status == HTTPStatus.UNAUTHORIZED and not has_secret):
        return BrokenSourceError(text)
    return NoAccessError(text) if status in _DENIED else SourceFailedError(text)


def with_secrets(url: str) -> str:
    """Return an address with the values of its variables. Raises MissingSecretError."""
    return VARIABLE.sub(lambda one: quote(_secret(one[1]), safe=""), url)


def _secret(variable: str) -> str:
    if not (value := os.environ.get(variable, "").strip()):
        raise MissingSecretError(f"needs the variable {variable}, which is not set")
    return value
