"""Reads the Parquet files with each finished day's trades and depth changes.

A day is one table for all markets, in the order of the log, cut into parts. It begins with the
terms and the book of each market, so it needs no other day. Reading needs pyarrow.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from datetime import date, timedelta
from hashlib import sha256
from itertools import pairwise
from os import PathLike
from pathlib import Path
from typing import Any, Final, NamedTuple, Self

import msgspec

from quorumbook.client.errors import ClientError
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.node.domain.terms import CREATED, INDEPENDENT, SHAPED

OPENING_TERMS: Final = "opening_terms"
OPENING_DEPTH: Final = "opening_depth"
TERMS: Final = "terms"
DEPTH: Final = "depth"
TRADE: Final = "trade"
BATCH_ROWS: Final = 65_536
_FIRST_DAY: Final = date(1970, 1, 1)
_TEXTS: Final = ("kind", "side", "terms")
_NAME: Final = re.compile(
    # Nanoseconds since 1970 fit into 64 bits only in these centuries.
    r"((?:19|20|21)\d\d-\d\d-\d\d)-([0-9a-f]{16})-([1-9]\d{0,5})-of-([1-9]\d{0,5})\.parquet",
    re.ASCII,
)


class DayFilesError(ClientError):
    """The files of past days are incomplete or damaged, or pyarrow is not installed."""


class DayRow(NamedTuple):
    """The columns of the files. Prices are those of YES in 0.0001 USDC, and sizes are in lots."""

    stamp_ns: int
    log_index: int
    """With `ordinal`, it identifies the event. Both are 0 in the rows that open a day."""
    ordinal: int
    market: int
    kind: str
    side: str = ""
    """The side of a level, or of a trade's taker: `bid` or `ask`."""
    price: int = 0
    lots: int = 0
    """The size of a trade, or the new size of a level."""
    change: int = 0
    """The level's new size less its old one."""
    traded: int = 0
    """The lots that trades took from the level. The rest of `change` was added or cancelled."""
    fill_id: int = 0
    terms: str = ""
    """All of the market's `MarketTerms`, as JSON."""


class MarketTerms(msgspec.Struct, frozen=True, kw_only=True):
    """What a market's public events have said about it. Codes and units are the engine's."""

    market: int
    name: str = ""
    event: int = 0
    event_name: str = ""
    event_kind: int = INDEPENDENT
    state: int = CREATED
    result: int = 0
    """The final price of YES, once the market is resolved or voided."""
    tick: int = 0
    edge: int = 0
    edge_tick: int = 0
    min_lots: int = 0
    min_value: int = 0
    shape: int = SHAPED
    taker_bps: int = 0
    maker_bps: int = 0
    rebate_bps: int = 0
    cap: int = 0
    delay_ns: int = 0
    reference: int = 0
    band: int = 0
    move: int = 0
    window_ns: int = 0
    pause_ns: int = 0
    opens_at_ns: int = 0
    closes_at_ns: int = 0
    starts_at_ns: int = 0
    auction_at_ns: int = 0
    market_pause: int = 0
    event_pause: int = 0
    stop: int = 0
    is_complete: bool = True
    """False if the market's first events were removed before any file was made. Then only its
    names and its state are certain."""


class FileName(NamedTuple):
    """The name of one part of a day. Another content has another `version`."""

    day: date
    version: str
    part: int
    parts: int

    def __str__(self) -> str:
        """Return the name, such as `2027-01-09-5f0c1e2d3a4b6978-1-of-3.parquet`."""
        return f"{self.day}-{self.version}-{self.part}-of-{self.parts}.parquet"

    @classmethod
    def parse(cls, name: str) -> Self | None:
        """Return what a name says, or None if no day's file has such a name."""
        if (found := _NAME.fullmatch(name)) is None:
            return None
        try:
            return cls(date.fromisoformat(found[1]), found[2], int(found[3]), int(found[4]))
        except ValueError:
            return None


def version_of(hashes: Iterable[str]) -> str:
    """Return the version of a day whose parts have these SHA-256 hashes."""
    return sha256("".join(hashes).encode()).hexdigest()[:16]


def day_of(time_ns: int) -> date:
    """Return the day in UTC that has a time."""
    return _FIRST_DAY + timedelta(days=time_ns // DAY_NS)


def start_of(day: date) -> int:
    """Return the time at which a day begins in UTC."""
    return (day - _FIRST_DAY).days * DAY_NS


def parse_terms(text: str) -> MarketTerms:
    """Return the terms in a row."""
    return msgspec.json.decode(text, type=MarketTerms)


def terms_text(terms: MarketTerms) -> str:
    """Return terms as a row has them."""
    return msgspec.json.encode(terms).decode()


def require_pyarrow() -> Any:  # noqa: ANN401 - pyarrow is optional
    """Return the module `pyarrow`, with its part for Parquet. Raises DayFilesError."""
    try:
        import pyarrow as pa  # noqa: PLC0415
        import pyarrow.parquet  # noqa: PLC0415
    except ImportError as error:
        raise DayFilesError(
            "Parquet needs a library: install the extra `parquet`, or run pip install pyarrow"
        ) from error
    return pa


def day_schema() -> Any:  # noqa: ANN401
    """Return the columns as a `pyarrow.Schema`."""
    pa = require_pyarrow()
    types = {"stamp_ns": pa.timestamp("ns", tz="UTC")} | dict.fromkeys(_TEXTS, pa.string())
    return pa.schema(
        pa.field(name, types.get(name, pa.int64()), nullable=False) for name in DayRow._fields
    )


def day_paths(places: Iterable[str | PathLike[str]]) -> list[Path]:
    """Return some files, and those in some folders, in the order of the log.

    Raises DayFilesError if a part or a day between two others is missing, or a day is there twice.
    """
    files: dict[FileName, Path] = {}
    for place in map(Path, places):
        if not place.exists():
            raise DayFilesError(f"{place} does not exist")
        found = [*place.glob("*.parquet")] if place.is_dir() else [place]
        if not found:
            raise DayFilesError(f"{place} has no Parquet files")
        for file in found:
            if (name := FileName.parse(file.name)) is None:
                raise DayFilesError(f"{file} does not have the name of a day's file")
            files[name] = file
    _require_whole_days(files)
    return [files[name] for name in sorted(files)]


def _require_whole_days(names: Iterable[FileName]) -> None:
    days: defaultdict[date, list[FileName]] = defaultdict(list)
    for name in sorted(names):
        days[name.day].append(name)
    for day, parts in days.items():
        if len({name.version for name in parts}) > 1:
            raise DayFilesError(f"there are two versions of {day}: delete the one that is older")
        for number in range(1, parts[0].parts + 1):
            if (name := parts[0]._replace(part=number)) not in parts:
                raise DayFilesError(f"{name} is missing")
    for earlier, later in pairwise(days):
        if (following := earlier + timedelta(days=1)) != later:
            raise DayFilesError(f"the files of {following} are missing")


def count_rows(paths: Iterable[Path]) -> int:
    """Return the number of rows in some files, without reading them. Raises DayFilesError."""
    count = 0
    for path in paths:
        with _opened(path) as file:
            count += file.metadata.num_rows
    return count


def read_batches(paths: Iterable[Path], markets: Collection[int] | None = None) -> Iterator[Any]:
    """Yield the rows of some or all markets as `pyarrow.RecordBatch`, one at a time in memory.

    Raises DayFilesError.
    """
    return _batches(paths, markets, None)


def read_table(paths: Iterable[Path], markets: Collection[int] | None = None) -> Any:  # noqa: ANN401
    """Return the rows of some or all markets as one `pyarrow.Table`. Raises DayFilesError."""
    return require_pyarrow().Table.from_batches(read_batches(paths, markets), day_schema())


def read_rows(
    paths: Iterable[Path], markets: Collection[int] | None = None
) -> Iterator[tuple[Any, ...]]:
    """Yield the rows of some or all markets as plain tuples, with the fields of `DayRow`.

    Memory does not grow with the files. Raises DayFilesError.
    """
    for batch in _batches(paths, markets, _TEXTS):
        yield from zip(*map(_values, batch.columns, DayRow._fields, strict=True), strict=True)


def _values(column: Any, name: str) -> Iterable[Any]:  # noqa: ANN401
    """Return a column's values from its buffer, many times as fast as `to_pylist`."""
    if name in _TEXTS:
        places = memoryview(column.indices.buffers()[1]).cast("i")
        texts = column.dictionary.to_pylist()
        return map(texts.__getitem__, places[column.offset :][: len(column)].tolist())
    return memoryview(column.buffers()[1]).cast("q")[column.offset :][: len(column)].tolist()


def _batches(
    paths: Iterable[Path], markets: Collection[int] | None, encoded: Collection[str] | None
) -> Iterator[Any]:
    """Yield batches, in which the columns in `encoded` are dictionaries."""
    pa = require_pyarrow()
    for path in paths:
        with _opened(path, encoded) as file:
            try:
                for batch in file.iter_batches(BATCH_ROWS, columns=DayRow._fields):
                    chosen = batch if markets is None else _of_markets(batch, markets)
                    if chosen.num_rows:
                        yield chosen
            except (pa.ArrowException, OSError) as error:
                raise DayFilesError(f"{path} is damaged: {error}") from error


def _of_markets(batch: Any, markets: Collection[int]) -> Any:  # noqa: ANN401
    import pyarrow.compute as pc  # noqa: PLC0415

    pa = require_pyarrow()
    return batch.filter(pc.is_in(batch["market"], pa.array([*markets], pa.int64())))


def _opened(path: Path, encoded: Collection[str] | None = None) -> Any:  # noqa: ANN401
    pa = require_pyarrow()
    try:
        stored = pa.parquet.read_schema(path)
        if not all(field in stored for field in day_schema()):
            raise DayFilesError(f"{path} does not have the columns of a day's file")
        return pa.parquet.ParquetFile(
            path, read_dictionary=encoded, page_checksum_verification=True
        )
    except (pa.ArrowException, OSError) as error:
        raise DayFilesError(f"{path} cannot be read: {error}") from error
