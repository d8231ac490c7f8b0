"""Reads a source's WebSocket for the maker, and connects again whenever it ends or goes silent."""

import asyncio
import time
from contextlib import aclosing
from datetime import datetime
from typing import Final

from quorumbook.cluster.services.markets.maker.prices import logarithm
from quorumbook.cluster.services.markets.resolvers.json_address import with_secrets
from quorumbook.cluster.services.markets.resolvers.json_fields import (
    number_at,
    read_document,
    text_at,
    time_in,
)
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.source import Stream
from quorumbook.config.outgoing.asynchronous import listen
from quorumbook.config.outgoing.messages import Request, RequestError
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_SILENCE_SECONDS: Final = 10.0
_TROUBLE_SECONDS: Final = 30.0
_RETRY_SECONDS: Final = (1.0, 30.0)
_BYTES_MAX: Final = 1 << 20
_SECONDS_DIGITS: Final = 10


def read_message(message: bytes, stream: Stream) -> tuple[int, float]:
    """Return a message's whole second and its level. Raises SourceFailedError, ValueError."""
    document = read_document(message)
    level, text = logarithm(number_at(document, stream.value)), text_at(document, stream.time)
    if text.isdecimal() and len(text) > _SECONDS_DIGITS:
        text = str(int(text) + 1)  # A candle that ends at .999 has the next second's first price.
    at = time_in(text)
    if not isinstance(at, datetime):
        raise SourceFailedError(f"has no time at {stream.time}")
    return int(at.timestamp()) * SECOND_NS, level


class PriceStream:
    """Keeps only the newest price, so that a busy stream never builds a backlog."""

    def __init__(self, stream: Stream) -> None:
        """`run` does the reading."""
        self._stream = stream
        self._newest = 0, 0.0
        self._has_news = asyncio.Event()
        self._heard_at = time.monotonic()
        self._failure = ""

    @property
    def trouble(self) -> str:
        """Why no price has come for a while; "" if one has."""
        if time.monotonic() - self._heard_at < _TROUBLE_SECONDS:
            return ""
        return f"its stream {self._failure or 'sends no new price'}, so the maker only polls"

    async def next(self) -> tuple[int, float]:
        """Wait for a new price; return its time and level."""
        await self._has_news.wait()
        self._has_news.clear()
        return self._newest

    async def run(self) -> None:
        """Read until cancelled."""
        least, most = _RETRY_SECONDS
        pause = least
        while True:
            began = time.monotonic()
            try:
                request = Request(
                    with_secrets(self._stream.url),
                    body=self._stream.send.encode(),
                    seconds=_SILENCE_SECONDS,
                    bytes_max=_BYTES_MAX,
                )
                async with aclosing(listen(request)) as messages:
                    async for message in messages:
                        self._take(message)
            except (RequestError, SourceFailedError) as error:
                self._failure = str(error)
            # Providers ban those who connect too often.
            pause = least if self._heard_at - began > most else min(most, 2 * pause)
            await asyncio.sleep(pause)

    def _take(self, message: bytes) -> None:
        try:
            found = read_message(message, self._stream)
        except (SourceFailedError, ValueError) as error:
            self._failure = str(error)  # Streams also send receipts and heartbeats.
            return
        if found[0] > time.time_ns() + SECOND_NS:
            self._failure = "is ahead of this machine's clock"
        elif found[0] >= self._newest[0] and found != self._newest:
            self._newest, self._heard_at, self._failure = found, time.monotonic(), ""
            self._has_news.set()
