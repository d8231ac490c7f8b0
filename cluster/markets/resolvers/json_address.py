"""Reads a number from a JSON document on the web."""

import asyncio
import json
import os
import re
from decimal import Decimal
from http import HTTPStatus
from typing import Final

import aiohttp
import orjson

from quorumbook.cluster.markets.resolvers.reading import NotYetError, Reading, SourceFailedError
from quorumbook.cluster.markets.source import JsonAddress, with_time
from quorumbook.contracts.proxies import proxy_of

BYTES_MAX: Final = 4 << 20
"""Of an answer, after it is decompressed."""
TIMEOUT_SECONDS: Final = 10.0
PAUSE_SECONDS: Final = 3.0
"""Between the two readings that must be equal."""
_HEADERS: Final = {"Accept": "application/json", "Cache-Control": "no-cache"}
_NUMBER: Final = re.compile(r"-?\d+(\.\d+)?([eE][+-]?\d{1,3})?", re.ASCII)
_INDEX: Final = re.compile(r"0|[1-9]\d{0,8}", re.ASCII)
_DIGITS_MAX: Final = 80
_MEANINGS: Final = (
    (TimeoutError, "does not answer in time"),
    (aiohttp.ClientSSLError, "has a TLS certificate that is not accepted here"),
    (aiohttp.ClientPayloadError, "ends its answer in the middle"),
    (ValueError, "cannot be asked with this address and these headers"),
)


class JsonReader:
    """Asks only the host that the source names: it follows no redirect."""

    def __init__(self, timeout_s: float = TIMEOUT_SECONDS, pause_s: float = PAUSE_SECONDS) -> None:
        """Wait `timeout_s` for a whole answer, and `pause_s` between two readings."""
        self._timeout = aiohttp.ClientTimeout(total=timeout_s)
        self._pause_s = pause_s

    async def read(self, source: JsonAddress, at_ns: int) -> Reading:
        """Return a value that was read twice. Raises NotYetError or SourceFailedError."""
        try:
            first = await self._read_once(source, at_ns)
            await asyncio.sleep(self._pause_s)
            second = await self._read_once(source, at_ns)
        except SourceFailedError as error:
            raise SourceFailedError(f"{source.label} {error}") from error
        if first != second:
            raise SourceFailedError(f"{source.label} changed its value from {first} to {second}")
        return Reading(first, {"url": with_time(source.url, at_ns)})

    async def _read_once(self, source: JsonAddress, at_ns: int) -> Decimal:
        try:
            content = await self._fetch(with_time(source.url, at_ns), _headers(source))
        except (aiohttp.ClientError, OSError, ValueError) as error:
            meanings = (text for kind, text in _MEANINGS if isinstance(error, kind))
            raise SourceFailedError(next(meanings, "cannot be reached")) from error
        document = _document(content)
        if source.final is not None:
            final = _field(document, with_time(source.final, at_ns))
            if not isinstance(final, bool):
                raise SourceFailedError(f"has neither true nor false at {source.final}")
            if not final:
                raise NotYetError(f"{source.label} says that the value is not final")
        pointer = with_time(source.value, at_ns)
        return _number(_field(document, pointer), pointer)

    async def _fetch(self, url: str, headers: dict[str, str]) -> bytes:
        content = bytearray()
        async with (
            aiohttp.ClientSession(timeout=self._timeout, headers=headers) as session,
            session.get(url, allow_redirects=False, proxy=proxy_of(url)) as response,
        ):
            if response.status != HTTPStatus.OK:
                moved = ", a redirect, which is not followed" * (response.status // 100 == 3)
                raise SourceFailedError(f"answers HTTP {response.status}{moved}")
            async for part in response.content.iter_chunked(1 << 16):
                content += part
                if len(content) > BYTES_MAX:
                    raise SourceFailedError(f"answers with more than {BYTES_MAX >> 20} MiB")
        return bytes(content)


def _headers(source: JsonAddress) -> dict[str, str]:
    for _, variable in source.headers:
        if not os.environ.get(variable):
            raise SourceFailedError(f"needs the variable {variable}, which is not set")
    return _HEADERS | {name: os.environ[variable].strip() for name, variable in source.headers}


def _document(content: bytes) -> object:
    """Return a document with its numbers as texts: a float would lose digits."""
    try:
        text = content.decode("utf-8-sig")
        orjson.loads(text)  # It is stricter: it refuses NaN and deep nesting.
        return json.loads(text, parse_float=str, parse_int=str)
    except (ValueError, RecursionError) as error:
        raise SourceFailedError("answers with something that is not JSON") from error


def _field(document: object, pointer: str) -> object:
    """Return what a JSON pointer (RFC 6901) names."""
    for escaped in pointer.split("/")[1:]:
        name = escaped.replace("~1", "/").replace("~0", "~")
        if isinstance(document, dict) and name in document:
            document = document[name]
        elif isinstance(document, list) and _INDEX.fullmatch(name) and int(name) < len(document):
            document = document[int(name)]
        else:
            raise SourceFailedError(f"has nothing at {pointer}")
    return document


def _number(field: object, pointer: str) -> Decimal:
    if not isinstance(field, str) or len(field) > _DIGITS_MAX or not _NUMBER.fullmatch(field):
        raise SourceFailedError(f"has no number at {pointer}")
    return Decimal(field)
