"""Channels of the web API's WebSocket, which go on after a lost connection."""

import asyncio
import logging
from collections.abc import AsyncGenerator, Sequence
from contextlib import aclosing
from dataclasses import dataclass, replace
from typing import Final

import msgspec
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidStatus, WebSocketException

from quorumbook.client.web import answers
from quorumbook.client.web.backlog import book_of, changed_book, read_ahead
from quorumbook.client.web.requests import (
    REQUEST_SECONDS,
    ApiError,
    ApiKey,
    Json,
    certificate_error,
    signed_headers,
)
from quorumbook.client.web.values import Time, read
from quorumbook.config import chance
from quorumbook.config.outgoing.certificates import tls_context
from quorumbook.config.outgoing.proxies import usable_proxy_of
from quorumbook.config.outgoing.retries import PASSING_STATUSES

_SILENCE_SECONDS: Final = 5.0
"""The server sends a heartbeat every second."""
_PAUSES_SECONDS: Final = (0.25, 5.0)
_KEY_ENDED: Final = 1008
_MESSAGE_BYTES_MAX: Final = 64 << 20
_PASSING: Final = ("unavailable", "too_many", "overloaded", "stopping", "login_required")
"""Errors have no status. A login can fail while the server cannot reach its database."""
_EVENTS_MISSED: Final = (
    "the exchange cannot send the account's events after sequence %s, so a snapshot follows. Get "
    "the missed fills from `fills`"
)
_log = logging.getLogger("quorumbook")


class Channel:
    """Subscriptions to one channel, for one market or many, with a connection of their own."""

    def __init__(
        self, url: str, key: ApiKey | None, topics: Sequence[Json], patience_seconds: float
    ) -> None:
        """Give up after `patience_seconds` only if the channel has never worked."""
        self._url, self._key, self._topics = url, key, topics
        self._name: str = topics[0]["channel"]
        self._patience_seconds = patience_seconds
        self._sequences: dict[int, int] = {}
        """By `book_of`."""
        self._has_worked = False

    def messages(self) -> AsyncGenerator[Json]:
        """Yield a snapshot, and then updates or a newer snapshot. Raises ApiError."""
        return read_ahead(self._received(), self._name)

    async def _received(self) -> AsyncGenerator[Json]:
        clock, (pause, longest) = asyncio.get_running_loop().time, _PAUSES_SECONDS
        give_up_at = clock() + self._patience_seconds
        while True:
            try:
                # A signature opens only one connection.
                target = f"/v1/stream?nonce={chance.new_uuid()}"
                headers = signed_headers(self._key, "GET", target, b"")
                async with await open_socket(self._url, target, headers) as socket:
                    await self._subscribe(socket)
                    while (message := await self._next(socket)) is not None:
                        pause, self._has_worked = _PAUSES_SECONDS[0], True
                        yield message
            except (ApiError, OSError, WebSocketException) as cause:
                error = as_api_error(cause, self._url)
                if error.status == "rejected" or (not self._has_worked and clock() > give_up_at):
                    raise error from None
                pause = max(pause, error.wait_seconds)
            await asyncio.sleep(pause * chance.source().uniform(1, 1.5))
            pause = min(longest, 2 * pause)

    async def _subscribe(self, socket: ClientConnection) -> None:
        if self._name != "account":  # Only that one can continue where it was.
            self._sequences.clear()
        after = {"after": self._sequences[0]} if self._sequences else {}
        for topic in self._topics:
            await socket.send(msgspec.json.encode({"op": "subscribe", **topic, **after}).decode())

    async def _next(self, socket: ClientConnection) -> Json | None:
        """Return the next message of the channel; None if one is missing before it."""
        while True:
            async with asyncio.timeout(_SILENCE_SECONDS):
                message: Json = msgspec.json.decode(await socket.recv())
            if message["type"] == "error":
                is_passing = any(one in message["code"] for one in _PASSING)
                status = "refused" if is_passing else "rejected"
                raise ApiError(status, message["code"], message["message"], message)
            market = book_of(message, self._name)
            if message["type"] == "update" and message["previous"] != self._sequences.get(market):
                return None
            if message["type"] in {"snapshot", "update"}:
                if message.get("events_missed"):
                    _log.warning(_EVENTS_MISSED, self._sequences.get(market))
                self._sequences[market] = message["sequence"]
                return message


async def open_socket(url: str, target: str, headers: dict[str, str]) -> ClientConnection:
    """Return a new WebSocket to a site. Raises ApiError, OSError, WebSocketException."""
    return await connect(
        url.replace("http", "ws", 1) + target,
        additional_headers=headers,
        ssl=tls_context() if url.startswith("https") else None,
        proxy=usable_proxy_of(url),
        open_timeout=REQUEST_SECONDS,
        close_timeout=1,
        ping_interval=None,
        max_size=_MESSAGE_BYTES_MAX,
    )


def as_api_error(cause: Exception, url: str) -> ApiError:
    """Return what the failure of a WebSocket means for its user."""
    if isinstance(cause, ApiError):
        return cause
    if distrust := certificate_error(cause, url):
        return distrust
    if isinstance(cause, ConnectionClosed) and cause.rcvd and cause.rcvd.code == _KEY_ENDED:
        return ApiError("rejected", "key_invalid", "the API key was revoked, or has expired")
    if isinstance(cause, InvalidStatus) and cause.response.status_code not in PASSING_STATUSES:
        text = f"the stream answers HTTP {cause.response.status_code}: check address, key and clock"
        return ApiError("rejected", "stream_refused", text)
    reason = type(cause).__name__
    if isinstance(cause, InvalidStatus):
        reason = f"HTTP {cause.response.status_code}"
    return ApiError("refused", "exchange_unreachable", f"the stream fails ({reason})")


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchedBook(answers.Book):
    """An order book from a stream."""

    time: Time
    """When the server sent this state."""


async def whole_books(channel: Channel) -> AsyncGenerator[WatchedBook]:
    """Yield the newest book of a market whenever it has changed. Raises ApiError."""
    async with aclosing(channel.messages()) as messages:
        books: dict[int, Json] = {}
        async for message in messages:
            market, is_whole = message["market"], message["type"] == "snapshot"
            books[market] = message if is_whole else changed_book(books[market], message)
            yield read(books[market], WatchedBook)


async def whole_accounts(
    channel: Channel,
) -> AsyncGenerator[answers.AccountSnapshot | answers.AccountUpdate]:
    """Yield each message with all positions, although only changes are sent. Raises ApiError."""
    async with aclosing(channel.messages()) as messages:
        held: dict[int, answers.Position] = {}
        async for message in messages:
            if message["type"] == "snapshot":
                snapshot = read(message, answers.AccountSnapshot)
                held = {position.market: position for position in snapshot.positions}
                yield snapshot
                continue
            update = read(message, answers.AccountUpdate)
            changed = {position.market: position for position in update.positions}
            if update.changes_only:
                held |= changed
                for market in (
                    market for market, now in changed.items() if not (now.yes or now.no)
                ):
                    del held[market]
            else:
                held = changed
            if update.events:  # Another one only delivers an average price.
                yield replace(update, positions=[*held.values()], changes_only=None)
