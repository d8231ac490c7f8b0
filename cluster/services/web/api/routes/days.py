"""Each finished day's trades and depth changes as Parquet files, which the recorder has made."""

from collections.abc import Callable
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.day_files import FileName, day_of, start_of
from quorumbook.client.history.days import CHUNK_BYTES, StoredFile, find_file, read_chunk, read_days
from quorumbook.client.history.source import HistoryBehindError
from quorumbook.cluster.services.web.api.serving.operations import Cache, Call, Operations
from quorumbook.cluster.services.web.transport.http.downloads import Download
from quorumbook.cluster.services.web.transport.http.lists import LIMIT_DEFAULT, LIMIT_MAX, Page
from quorumbook.cluster.services.web.transport.http.periods import PeriodQuery, Time
from quorumbook.cluster.services.web.transport.http.problems import Problem, refused
from quorumbook.cluster.services.web.views.market_views import MS

operations: Final = Operations("History")
_RETRY_MS: Final = 5_000


class DaysQuery(PeriodQuery, frozen=True):
    """Which page of the days that overlap a period."""

    cursor: Time | None = None
    limit: Annotated[int, Meta(ge=1, le=LIMIT_MAX)] = LIMIT_DEFAULT


class DayFile(msgspec.Struct, frozen=True):
    """One part of a day, at `/v1/days/NAME`. `size` is in bytes."""

    name: str
    size: int
    rows: int
    sha256: str


class MarketDay(msgspec.Struct, frozen=True):
    """A finished day in UTC, such as 2027-01-09, with its files in the order of the log."""

    day: str
    files: list[DayFile]


@operations.get("/v1/days", for_play_money=True, cache=Cache())
async def list_days(call: Call, query: DaysQuery) -> Page[MarketDay]:
    """List finished days' files.

    They have all trades and depth changes, also of open markets. The oldest day comes first.
    """
    since_ns, until_ns = query.period()
    if since_ns == until_ns:
        return Page([])
    first, last = day_of(max(since_ns, (query.cursor or 0) * MS)), day_of(until_ns - 1)
    found = await _read(call, lambda one: read_days(one, first, last, query.limit + 1))
    following = next((start_of(files[0].name.day) // MS for files in found[query.limit :]), None)
    return Page([*map(_day, found[: query.limit])], None if following is None else str(following))


@operations.get("/v1/days/{name}", for_play_money=True, knows_caller=True)
async def get_day_file(call: Call) -> Download:
    """Download a day's file.

    It is Parquet, and a name always has the same content. The header `Range` asks for a part of it.
    """
    name = FileName.parse(call.path["name"])
    # `Past` takes None for a history that is not recorded.
    (file,) = await _read(call, lambda one: [find_file(one, name)]) if name else [None]
    if file is None:
        raise _gone()

    async def read(offset: int) -> bytes:
        number, within = divmod(offset, CHUNK_BYTES)
        chunk = await _read(call, lambda one: read_chunk(one, file.name, number) or b"")
        if not chunk[within:]:
            raise _gone()
        return chunk[within:]

    return Download(file.size, file.sha256, read)


async def _read[Found](call: Call, work: Callable[[Transaction], Found]) -> Found:
    try:
        return await call.services.past.read(work)
    except HistoryBehindError as error:
        raise refused("history_behind", str(error), wait_ms=_RETRY_MS) from error


def _day(files: list[StoredFile]) -> MarketDay:
    views = [DayFile(str(file.name), file.size, file.rows, file.sha256) for file in files]
    return MarketDay(str(files[0].name.day), views)


def _gone() -> Problem:
    return Problem(404, "not_found", "there is no such file: `GET /v1/days` has the current names")
