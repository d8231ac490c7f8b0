"""Records an exchange: each event once, whatever is killed, and whenever.

After any error, and when another process has written, everything in memory is dropped, and the
recorder goes on from what the database says. A slow or lost database never slows the exchange: the
nodes keep the events until they are asked for.
"""

import asyncio
from collections.abc import Callable
from typing import Final

import structlog

from quorumbook.client import ClientError, SubscriptionRefusedError
from quorumbook.client.history.database import (
    Claim,
    Database,
    DatabaseError,
    LoginError,
    UnsuitableDatabaseError,
    open_database,
)
from quorumbook.client.history.source import HistoryMismatchError, OtherClusterError
from quorumbook.client.streams.reader import Reader
from quorumbook.cluster.services.history.binding import bind, prepare_recording
from quorumbook.cluster.services.history.following import Following
from quorumbook.cluster.services.history.progress import Progress
from quorumbook.cluster.services.history.writer import HistoryWriter, OtherRecorderError
from quorumbook.node.protocol.refusals import Refusal

RETRY_SECONDS: Final = (0.5, 1.0, 2.0, 5.0)
STANDBY_SECONDS: Final = 1.0
SETUP_ERRORS: Final = (UnsuitableDatabaseError, LoginError, OtherClusterError)
"""Waiting does not help with these. They end a recorder that has never worked."""
_log = structlog.get_logger()


class Recorder:
    """Records until it is cancelled. Of several, one records and the others stand by."""

    def __init__(self, address: str, make_reader: Callable[[], Reader]) -> None:
        """Record into the database at `address` what `make_reader` gives access to."""
        self._address = address
        self._make_reader = make_reader
        self._has_started = False
        """Whether it has recorded or stood by."""
        self.progress = Progress()

    async def run(self) -> None:
        """Record, and begin again after errors. Raises SETUP_ERRORS."""
        attempt = 0
        while True:
            before = self.progress.events
            try:
                await self._record()
            except OtherRecorderError as error:
                _log.warning("history_interrupted", part="recorder", reason=str(error))
            except (ClientError, OSError) as error:
                if isinstance(error, SETUP_ERRORS) and not self._has_started:
                    raise
                part = "database" if isinstance(error, DatabaseError) else "exchange"
                self.progress.fail(part, _explained(error))
                self.progress.has_gap |= _is_gap(error)
                if isinstance(error, HistoryMismatchError):
                    _log.error("history_mismatch", reason=str(error))
                else:
                    _log.warning("history_interrupted", part=part, reason=_explained(error))
            finally:
                self.progress.is_recording = False
            attempt = 0 if self.progress.events > before else attempt + 1
            await asyncio.sleep(RETRY_SECONDS[min(attempt, len(RETRY_SECONDS) - 1)])

    async def _record(self) -> None:
        database = await asyncio.to_thread(open_database, self._address)
        try:
            await asyncio.to_thread(prepare_recording, database)
            give_up = await self._claim(database)
            try:
                await self._follow(database, give_up)
            finally:
                give_up()
        finally:
            database.close()

    async def _claim(self, database: Database) -> Claim:
        """Wait until no other recorder works with this database."""
        is_told = False
        while True:
            give_up = await _claim_once(database)
            if give_up is not None:
                return give_up
            self.progress.trouble, self._has_started = "", True
            self.progress.has_gap = False  # Whoever has the claim reports or fills it.
            if not is_told:
                _log.info("history_standby", database=database.name)
                is_told = True
            await asyncio.sleep(STANDBY_SECONDS)

    async def _follow(self, database: Database, claim: Claim) -> None:
        reader = self._make_reader()
        writer: HistoryWriter | None = None
        try:
            while True:
                verified = await bind(database, reader)
                if writer is None:
                    writer = await asyncio.to_thread(HistoryWriter, database)
                await asyncio.to_thread(writer.limit_complete, verified.log_index)
                positions = writer.positions.values()
                _log.info(
                    "history_recording",
                    database=database.name,
                    log_index=min(one.complete_index for one in positions),
                    events=sum(one.events for one in positions),
                )
                self.progress.is_recording = self._has_started = True
                await Following(reader, writer, self.progress, claim).run(verified.connection)
        finally:
            await reader.close()


def _is_gap(error: Exception) -> bool:
    return isinstance(error, SubscriptionRefusedError) and error.reason is Refusal.TOO_OLD


def _explained(error: Exception) -> str:
    """Return what happened, and what to do if waiting does not help."""
    if _is_gap(error):
        return f"{error}; `quorumbook history rebuild` records the missing events from the backups"
    return str(error)


async def _claim_once(database: Database) -> Claim | None:
    """Claim the database if it is free; whoever is cancelled meanwhile gives it up again."""
    claiming = asyncio.ensure_future(asyncio.to_thread(database.claim, "recorder"))
    try:
        return await asyncio.shield(claiming)
    except asyncio.CancelledError:
        claiming.add_done_callback(_give_up)
        raise


def _give_up(claiming: asyncio.Future[Claim | None]) -> None:
    if not claiming.cancelled() and claiming.exception() is None:
        give_up = claiming.result()
        if give_up is not None:
            give_up()
