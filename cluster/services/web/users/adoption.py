"""Finds out whom API keys and catalogue entries are about that have only a number.

Version 12dd9f1 wrote such rows, and the command line does while the cluster is stopped. A row is
about today's holder of its number, unless that one is younger than the row, or the history knows
another one.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection
from contextlib import suppress
from typing import Final, NamedTuple

import structlog

from quorumbook.client import ClientError
from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.public_events import MarketCreated
from quorumbook.client.event_types.venue_events import AccountOpened, EventCreated
from quorumbook.client.history.database import DatabaseError, DatabaseUnavailableError, Transaction
from quorumbook.client.history.source import require_loaded
from quorumbook.client.queries import Queries
from quorumbook.client.streams.reader import Reader
from quorumbook.client.streams.subscription import Subscription
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange.catalogue import LOST, Kind, Subjects
from quorumbook.cluster.services.web.exchange.venue.owners import owner_text
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task
from quorumbook.node.protocol.messages import MARKET_DATA, VENUE

CLOCKS_NS: Final = 10**9
"""How far the log's clock may be ahead of the clock that stamped a row."""
SEARCH_SECONDS: Final = 20.0
"""For the past events of the nodes."""
_AGAIN_SECONDS: Final = 5.0
_ACCOUNT: Final = "account"
_RECORDED: Final = {
    _ACCOUNT: "SELECT account, address, stamp_ns FROM history_accounts",
    Kind.EVENT.value: "SELECT event, name, stamp_ns FROM history_events",
    Kind.MARKET.value: "SELECT market, name, stamp_ns FROM history_markets",
}
_log = structlog.get_logger()
Number = tuple[str, int]
"""What is numbered (account, event or market), and its number."""


class _Holder(NamedTuple):
    """What has a number today."""

    name: bytes | str
    """The address of an account, or the name of an event or a market."""
    identity: str


class _Orphan(NamedTuple):
    number: Number
    written_ns: int
    key: str
    """The id of an API key; "" for an entry of the catalogue."""


async def read_subjects(reader: Reader) -> Subjects:
    """Return all events and markets, as the leader has them. Raises ClientError."""
    markets = {one.number: one for one in await Queries(reader).markets()}
    events = {one.number: one for one in await Queries(reader).events()}
    return Subjects((await reader.connected()).cluster, events, markets)


async def _read_holders(reader: Reader) -> dict[Number, _Holder]:
    subjects = await read_subjects(reader)
    holders = {
        (_ACCOUNT, one.number): _Holder(one.address, owner_text(subjects.cluster, one.address))
        for one in await Queries(reader).accounts()
    }
    for kind, records in ((Kind.EVENT, subjects.events), (Kind.MARKET, subjects.markets)):
        for number, record in records.items():
            holders[kind.value, number] = _Holder(record.name, subjects.of(kind, number))
    return holders


async def adopt(store: Store, reader: Reader) -> None:
    """Give each such row its owner or subject, or mark it as lost. Raises ClientError."""
    orphans = await store.read(_read_orphans)
    if not orphans:
        return
    holders = await _read_holders(reader)
    created: dict[Number, int] = {}
    for number, (name, stamp_ns) in (await _recorded(store)).items():
        if number in holders and holders[number].name != name:
            del holders[number]  # The number had two holders. A row may be about either.
        created[number] = stamp_ns
    unknown = {one.number for one in orphans if one.number in holders} - created.keys()
    created |= await _search(reader, unknown)
    identities = {
        one: holders[one.number].identity
        for one in orphans
        if one.number in holders and created.get(one.number, 0) <= one.written_ns + CLOCKS_NS
    }
    await store.write(lambda one: _write(one, {row: identities.get(row, LOST) for row in orphans}))
    _log.info("rows_adopted", adopted=len(identities), lost=len(orphans) - len(identities))


class Adoption:
    """Adopts rows in a web process, every few seconds and when a request needs one."""

    def __init__(
        self, store: Store, connect: Callable[[], Reader], changed: Callable[[], Awaitable[None]]
    ) -> None:
        """Call `changed` after each search."""
        self._store = store
        self._connect = connect
        self._changed = changed
        self._running: asyncio.Task[None] | None = None

    async def run(self) -> None:
        """Look for new rows for as long as the process runs."""
        try:
            while True:
                with suppress(ClientError):  # Database and cluster have their own alerts.
                    await self.now()
                await asyncio.sleep(_AGAIN_SECONDS)
        finally:
            if self._running is not None:
                self._running.cancel()

    async def now(self) -> None:
        """Return when the rows are adopted. Raises ClientError."""
        if self._running is None or self._running.done():
            self._running = shared_task(self._adopt())
        await asyncio.shield(self._running)

    async def _adopt(self) -> None:
        reader = self._connect()
        try:
            await adopt(self._store, reader)
            await self._changed()
        finally:
            await reader.close()


def _read_orphans(transaction: Transaction) -> list[_Orphan]:
    keys = transaction.rows(
        "SELECT account, created_at, id FROM web_keys WHERE owner = '' AND revoked_at = 0"
    )
    entries = transaction.rows(
        "SELECT kind, number, changed_at FROM web_catalogue WHERE subject = ''"
    )
    return [
        *(_Orphan((_ACCOUNT, account), at_ms * 10**6, key) for account, at_ms, key in keys),
        *(_Orphan((kind, number), at_ns, "") for kind, number, at_ns in entries),
    ]


def _write(transaction: Transaction, identities: dict[_Orphan, str]) -> None:
    transaction.execute_many(
        "UPDATE web_keys SET owner = ? WHERE id = ? AND owner = ''",
        [(identity, one.key) for one, identity in identities.items() if one.key],
    )
    transaction.execute_many(
        "UPDATE web_catalogue SET subject = ? WHERE kind = ? AND number = ? AND subject = ''",
        [(identity, *one.number) for one, identity in identities.items() if not one.key],
    )


async def _recorded(store: Store) -> dict[Number, tuple[bytes | str, int]]:
    """Return the name and the time of creation that the history has for each number."""

    def read(transaction: Transaction) -> dict[Number, tuple[bytes | str, int]]:
        require_loaded(transaction)  # An adoption is final.
        return {
            (kind, number): (name, stamp_ns)
            for kind, statement in _RECORDED.items()
            if transaction.has_table(f"history_{kind}s")
            for number, name, stamp_ns in transaction.rows(statement)
        }

    try:
        return await store.read(read)
    except DatabaseUnavailableError:
        raise
    except DatabaseError:
        return {}  # This user of the database may not read the history.


async def _search(reader: Reader, numbers: Collection[Number]) -> dict[Number, int]:
    """Return when things were created, as far as the nodes still have their events."""
    created: dict[Number, int] = {}
    try:
        async with asyncio.timeout(SEARCH_SECONDS):
            if any(kind != Kind.MARKET.value for kind, _ in numbers):
                newest = (await Queries(reader).status(linearizable=True)).stream_sequence
                await _read_creations(reader, VENUE, 0, newest, created)
            for kind, number in numbers:
                if kind == Kind.MARKET.value:
                    await _read_creations(reader, MARKET_DATA, number, 1, created)
    except TimeoutError:
        _log.warning("past_events_too_slow", seconds=SEARCH_SECONDS)
    return {number: stamp_ns for number, stamp_ns in created.items() if number in numbers}


async def _read_creations(
    reader: Reader, feed: int, stream: int, until: int, created: dict[Number, int]
) -> None:
    """Add the creations among the events of a stream up to a sequence."""
    past = await reader.follow(Subscription(reader, feed, stream, last_sequence=0, partial=True))
    try:
        is_complete = False
        while not is_complete:
            is_complete = past.last_sequence >= until  # Also if the nodes have none of them left.
            with suppress(TimeoutError):
                async with asyncio.timeout(0.05):
                    for event in iterate_events(await past.batch()):
                        if isinstance(event, AccountOpened):
                            created[_ACCOUNT, event.account] = event.header.stamp_ns
                        elif isinstance(event, EventCreated):
                            created[Kind.EVENT.value, event.event] = event.header.stamp_ns
                        elif isinstance(event, MarketCreated):
                            created[Kind.MARKET.value, stream] = event.header.stamp_ns
    finally:
        past.close()
