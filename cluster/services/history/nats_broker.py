"""NATS JetStream: a stream for each feed.

Each message names the sequence of the one before it, and the server refuses it if that is not its
last. So a retry cannot add a duplicate, and a lost message stops those after it.

The last message says where to go on. Retention limits can delete it, so a bookmark for each feed is
kept in one more stream. It may be some messages old: the sequences say how many.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Any, Final, Self

import structlog

from quorumbook.cluster.services.history.nats_connection import (
    NatsConnection,
    NatsOptions,
    NotFoundError,
)
from quorumbook.cluster.services.history.publisher import (
    FEEDS,
    VERSION,
    Bookmark,
    BrokerSetupError,
    Message,
    Position,
)
from quorumbook.config.json_text import decode_json, encode_json

PREFIX: Final = "quorumbook"
BOOKMARKS: Final = "quorumbook-bookmarks"
"""The stream, and the first part of its subjects: subscribers of `quorumbook.>` do not see them."""
_BOOKMARKS_BYTES: Final = 1 << 20
_NO_OPTIONS: Final = NatsOptions()
_log = structlog.get_logger()


class NatsBroker:
    """Publishes to `quorumbook.FEED...` in the streams `quorumbook-FEED`."""

    def __init__(self, connection: NatsConnection) -> None:
        """Use an open connection."""
        self._connection = connection
        self._stream = connection.jetstream
        self._sequences: dict[str, int] = {}
        self._has_bookmarks = False

    @classmethod
    async def connect(cls, address: str, options: NatsOptions = _NO_OPTIONS) -> Self:
        """Connect, and create the streams that are missing. Raises ConnectionError."""
        connection = NatsConnection()
        await connection.open(address, options)
        broker = cls(connection)
        try:
            await broker._prepare(options)
        except BaseException:
            await broker.close()
            raise
        return broker

    @classmethod
    @asynccontextmanager
    async def opened(cls, address: str, options: NatsOptions = _NO_OPTIONS) -> AsyncIterator[Self]:
        """Connect for the time of a block."""
        broker = await cls.connect(address, options)
        try:
            yield broker
        finally:
            await broker.close()

    async def _prepare(self, options: NatsOptions) -> None:
        wanted = _settings(options)
        configs = []
        for feed in FEEDS.values():
            config = await self._ensure(_name(feed), subjects=[f"{PREFIX}.{feed}.>"], **wanted)
            _check(config, feed, wanted)
            configs.append(config)
        try:
            await self._ensure(
                BOOKMARKS,
                subjects=[f"{BOOKMARKS}.*"],
                max_msgs_per_subject=1,
                max_bytes=_BOOKMARKS_BYTES,
                num_replicas=configs[0].num_replicas,
            )
            await self._save("check", 0, Bookmark(Position(0, 0)))
        except ConnectionError as error:
            if any(one.max_age or one.retention != "limits" for one in configs):
                reason = f"streams that delete messages need the stream {BOOKMARKS}: {error}"
                raise type(error)(reason) from error
            _log.warning("history_without_bookmarks", reason=str(error))
        else:
            self._has_bookmarks = True

    async def _ensure(self, name: str, **settings: Any) -> Any:  # noqa: ANN401 - the client is optional
        """Return the configuration of a stream; create it if it is missing."""
        async with self._connection.errors_named():
            try:
                return (await self._stream.stream_info(name)).config
            except NotFoundError:
                return (await self._stream.add_stream(name=name, **settings)).config

    async def last(self, feed: str) -> Bookmark | None:
        """Return the position of the last message."""
        async with self._connection.errors_named():
            sequence = (await self._stream.stream_info(_name(feed))).state.last_seq
            try:
                message = await self._stream.get_msg(_name(feed), sequence) if sequence else None
            except NotFoundError:
                found = await self._bookmark(feed, sequence)
            else:
                found = _bookmark_of(feed, message) if message else Bookmark(Position(0, 0))
                if self._has_bookmarks and self._sequences.get(feed) != sequence:
                    await self._save(feed, sequence, found)
        self._sequences[feed] = sequence
        return found if sequence else None

    async def _bookmark(self, feed: str, sequence: int) -> Bookmark:
        """Return the position of a message that is gone."""
        with suppress(NotFoundError):
            saved = await self._stream.get_last_msg(BOOKMARKS, f"{BOOKMARKS}.{feed}")
            at, log_index, ordinal, stamp_ns = decode_json(saved.data)
            if at <= sequence:
                return Bookmark(Position(log_index, ordinal), stamp_ns, sequence - at)
        raise BrokerSetupError(
            f"NATS: the last message of {_name(feed)} was deleted, and there is no bookmark that "
            "says where to go on: delete the stream to publish all events again"
        )

    async def _save(self, feed: str, sequence: int, bookmark: Bookmark) -> None:
        content = encode_json([sequence, *bookmark.position, bookmark.stamp_ns])
        async with self._connection.errors_named():
            await self._stream.publish(f"{BOOKMARKS}.{feed}", content)

    async def publish(self, feed: str, messages: Sequence[Message]) -> None:
        """Append messages."""
        last = self._sequences[feed]
        sending = [
            self._stream.publish(
                ".".join((PREFIX, *message.topic)),
                message.body,
                headers={
                    "Nats-Msg-Id": message.position.message_id,
                    "Nats-Expected-Last-Sequence": str(last + place),
                    "Quorumbook-Version": str(VERSION),
                },
            )
            for place, message in enumerate(messages)
        ]
        async with self._connection.errors_named():
            answers = await asyncio.gather(*sending, return_exceptions=True)
            for sequence, answer in enumerate(answers, last + 1):
                if isinstance(answer, BaseException):
                    raise answer
                if answer.seq != sequence:
                    raise ConnectionError(f"message {sequence} was stored as {answer.seq}")
        self._sequences[feed] = last + len(messages)
        if self._has_bookmarks and messages:
            newest = Bookmark(messages[-1].position, messages[-1].stamp_ns)
            await self._save(feed, self._sequences[feed], newest)

    async def close(self) -> None:
        """Close the connection."""
        await self._connection.close()


def _name(feed: str) -> str:
    return f"{PREFIX}-{feed}"


def _settings(options: NatsOptions) -> dict[str, float]:
    """Return what the options say about streams, by the client's names."""
    given = {
        "num_replicas": options.replicas,
        "max_age": options.max_age and options.max_age / 1e9,
        "max_bytes": options.max_bytes,
    }
    return {name: value for name, value in given.items() if value}


def _check(config: Any, feed: str, wanted: dict[str, float]) -> None:  # noqa: ANN401
    """Raise BrokerSetupError if a stream cannot take a feed, or is not as the options say."""
    subjects = f"{PREFIX}.{feed}.>"
    obstacles = [
        (subjects not in (config.subjects or ()), f"it lacks the subjects {subjects}"),
        (config.sealed, "it is sealed"),
        (config.no_ack, "it sends no acknowledgements"),
        (config.sources, "it also takes messages from other streams"),
    ]
    for name, value in wanted.items():
        own = getattr(config, name)
        obstacles.append((own != value, f"its {name} is {own}, not {value:.0f}"))
    for applies, reason in obstacles:
        if applies:
            raise BrokerSetupError(
                f"NATS: the stream {_name(feed)} cannot be used: {reason}. `nats stream edit` "
                "changes a stream"
            )


def _bookmark_of(feed: str, message: Any) -> Bookmark:  # noqa: ANN401
    try:
        event = decode_json(message.data)
        return Bookmark(Position(event["log_index"], event["ordinal"]), event["stamp_ns"])
    except (ValueError, KeyError, TypeError) as error:
        raise BrokerSetupError(
            f"NATS: message {message.seq} of {_name(feed)} is not an event: only the publisher may "
            f"write to {PREFIX}.>. Delete the stream to publish all events again"
        ) from error
