"""Sends the recorded events to other systems: each once and in order.

Another broker only has to implement `Broker`. The broker itself says what it has last, and that
event must be in the history: otherwise the broker has the events of another log.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AbstractAsyncContextManager
from typing import Any, Final, NamedTuple, Protocol

import structlog

from quorumbook.client import ClientError
from quorumbook.client.event_types.event_header import parse_header
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.private_events import ParlayChanged
from quorumbook.client.history.database import Database, DatabaseUnavailableError, Transaction
from quorumbook.client.history.event_log import frames_after
from quorumbook.client.history.source import require_readable
from quorumbook.client.names import text_of
from quorumbook.client.wide_numbers import with_text_forms
from quorumbook.cluster.services.history.progress import PublisherProgress
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.protocol.event_routes import behind_position
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE

VERSION: Final = 1
"""Of the messages. A new field does not change it, a field with another meaning does."""
FEEDS: Final = {EXECUTIONS: "executions", MARKET_DATA: "markets", VENUE: "venue"}
BATCH: Final = 500
LOOK_SECONDS: Final = 0.1
IDLE_CHECK_SECONDS: Final = 5.0
"""Without events to publish, so often the broker is asked whether it is still there."""
RETRY_SECONDS: Final = 1.0
_log = structlog.get_logger()


class BrokerSetupError(ConnectionError):
    """The broker cannot be used until somebody changes it. It ends a publisher at its start."""


class Position(NamedTuple):
    """The event that a broker has last."""

    log_index: int
    ordinal: int

    @property
    def message_id(self) -> str:
        """Return the id of the event's message: the same however often it is sent."""
        return f"{self.log_index}-{self.ordinal}"


class Bookmark(NamedTuple):
    """A position with what proves that it is one of this history."""

    position: Position
    stamp_ns: int = 0
    """Of the event at `position`; 0 if it is not known."""
    later: int = 0
    """How many more events the broker has had after that one."""


class Message(NamedTuple):
    """One event."""

    position: Position
    topic: tuple[str, ...]
    """The feed, the account or market unless it is the exchange's, and the type of the event."""
    body: bytes
    """JSON."""
    stamp_ns: int = 0


class Broker(Protocol):
    """Keeps the messages of each feed in order. Errors are raised as ConnectionError."""

    async def last(self, feed: str) -> Bookmark | Position | None:
        """Return the position of the last message of a feed, None before the first."""

    async def publish(self, feed: str, messages: Sequence[Message]) -> None:
        """Append messages, and return once they are durable.

        If it fails, the broker has the first ones or none: never a later one without those before.
        """


async def keep_publishing(
    database: Database,
    connect: Callable[[], AbstractAsyncContextManager[Broker]],
    progress: PublisherProgress,
) -> None:
    """Publish until cancelled, and begin again after errors. Raises BrokerSetupError."""
    while True:
        try:
            async with connect() as broker:
                _log.info("history_publishing")
                await publish_all(database, broker, progress)
        except (ConnectionError, ClientError) as error:
            if isinstance(error, BrokerSetupError) and not progress.has_worked:
                raise
            progress.fail(str(error))
            _log.warning("history_not_published", reason=str(error))
            await asyncio.sleep(RETRY_SECONDS)


async def publish_all(
    database: Database, broker: Broker, progress: PublisherProgress | None = None
) -> None:
    """Publish what was recorded and what will be, until cancelled. Raises ConnectionError."""
    known = progress or PublisherProgress()
    feeds = [_Feed(database, broker, feed, known) for feed in FEEDS]
    for feed in feeds:  # Nothing is published unless all feeds are of this history.
        await feed.find_place()
    await _all_or_none([feed.step() for feed in feeds])
    known.succeed()
    await _all_or_none([feed.run() for feed in feeds])


async def _all_or_none(work: Sequence[Awaitable[object]]) -> None:
    """Run everything; the first failure ends the rest."""
    tasks = [asyncio.ensure_future(one) for one in work]
    try:
        await asyncio.gather(*tasks)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


class _Feed:
    """Publishes the events of one feed."""

    def __init__(
        self, database: Database, broker: Broker, feed: int, progress: PublisherProgress
    ) -> None:
        self._database = database
        self._broker = broker
        self._feed = feed
        self._name = FEEDS[feed]
        self._progress = progress
        self._place = Bookmark(Position(0, 0))

    async def find_place(self) -> None:
        last = await self._broker.last(self._name) or Position(0, 0)
        self._place = last if isinstance(last, Bookmark) else Bookmark(last)
        await asyncio.to_thread(self._read)

    async def run(self) -> None:
        heard_at = time.monotonic()
        while True:
            if await self.step():
                heard_at = time.monotonic()
            elif time.monotonic() - heard_at > IDLE_CHECK_SECONDS:
                await self.find_place()
                heard_at = time.monotonic()
            else:
                await asyncio.sleep(LOOK_SECONDS)

    async def step(self) -> bool:
        """Publish the next events; return whether there were any."""
        frames = await asyncio.to_thread(self._read)
        if not frames:
            self._progress.finish(self._name)
            return False
        messages = [message_of(self._name, event) for event in iterate_events(frames)]
        skipped = self._place.later
        if skipped:  # These were published before, but others may wait behind them.
            self._progress.wait(self._name, messages[-1].stamp_ns)
        for at in range(skipped, len(messages), BATCH):
            batch = messages[at : at + BATCH]
            self._progress.wait(self._name, batch[0].stamp_ns)
            await self._broker.publish(self._name, batch)
            self._progress.events += len(batch)
        last = messages[-1]
        self._place = Bookmark(last.position, last.stamp_ns, max(0, skipped - len(messages)))
        return True

    def _read(self) -> bytes:
        """Return the next events, after checking that the one before them is in this history."""
        (log_index, ordinal), stamp_ns, _ = self._place
        with self._database.transaction(read_only=True) as transaction:
            require_readable(transaction)
            newest = transaction.row(
                "SELECT log_index, ordinal, stamp_ns FROM history_streams WHERE feed = ?",
                (self._feed,),
            )
            if newest == (log_index, ordinal, stamp_ns):
                return b""
            if log_index:
                self._require_place(transaction)
            return next(frames_after(transaction, self._feed, log_index, ordinal), b"")

    def _require_place(self, transaction: Transaction) -> None:
        position, stamp_ns, _ = self._place
        own = next(frames_after(transaction, self._feed, position[0], position[1] - 1), b"")
        if own and own != behind_position(own, *position):
            if stamp_ns in {0, parse_header(own, 0).stamp_ns}:
                return
        elif self._was_removed(transaction):
            return
        elif not transaction.row(
            "SELECT 1 FROM history_streams WHERE feed = ? "
            "AND (complete_index >= ? OR stamp_ns > ? AND ? > 0)",
            (self._feed, position.log_index, stamp_ns, stamp_ns),
        ):
            raise DatabaseUnavailableError(
                f"the broker has {self._name} up to log index {position.log_index}, and the "
                "history is not recorded that far"
            )
        raise BrokerSetupError(
            f"the broker's last message of {self._name}, {position.message_id}, is not in this "
            "history: it is of another cluster, or was lost in a restore. Delete the streams to "
            "publish all events again"
        )

    def _was_removed(self, transaction: Transaction) -> bool:
        """Return whether the broker's last event was removed. Raises if later ones were, too."""
        log_index = self._place.position.log_index
        if not transaction.row("SELECT 1 FROM history_removed WHERE log_index >= ?", (log_index,)):
            return False
        if transaction.has_table("history_removed_feeds") and transaction.row(
            "SELECT 1 FROM history_removed_feeds WHERE feed = ? AND log_index > ?",
            (self._feed, log_index),
        ):
            raise BrokerSetupError(
                f"events of {self._name} after log index {log_index} were removed from the history "
                "before they were published. Delete the streams to publish the rest"
            )
        return True


def message_of(feed: str, event: Event) -> Message:
    """Return an event as a message."""
    header = event.header
    known = header.kind in EventType._value2member_map_
    kind = EventType(header.kind).name.lower() if known else f"type_{header.kind}"
    fields: dict[str, Any] = {"type": kind, **header._asdict()}
    del fields["kind"]
    for name, value in zip(event._fields[1:], event[1:], strict=True):
        if isinstance(value, bytes):
            fields[name] = text_of(value) if name == "name" else value.hex()
        else:
            fields[name] = value
    if isinstance(event, ParlayChanged):
        del fields["packed_legs"]
        fields["legs"] = [one._asdict() for one in event.legs]
    # A broker keeps each topic in memory, so parlays share one.
    name = "parlays" if header.stream >= FIRST_PARLAY else str(header.stream)
    stream = () if feed == FEEDS[VENUE] else (name,)
    body = encode_json(with_text_forms(fields))
    position = Position(header.log_index, header.ordinal)
    return Message(position, (feed, *stream, kind), body, header.stamp_ns)
