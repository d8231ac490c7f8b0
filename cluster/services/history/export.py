"""Exports: a CSV file, or a folder of Parquet files, that an interrupted export continues.

DRAFT is beside the result. It has the rows so far, and a state that says where they end: whatever
is behind that, from an export that was killed, is written again.
"""

import csv
import os
import time
from collections.abc import Callable, Iterator, Sequence
from io import StringIO
from pathlib import Path
from typing import Any, Final, NamedTuple, Protocol

import msgspec

from quorumbook.client.history import History
from quorumbook.client.history.records import (
    FillRecord,
    PastLeg,
    PastOrder,
    StatementEntry,
    TradeRecord,
)
from quorumbook.cluster.runtime.output import csv_text
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.parquet_files import (
    code_names,
    require_parquet,
    write_parquet,
)

PAGE_ROWS: Final = 100_000
"""Between two states, and in each Parquet file."""
KINDS: Final[dict[str, type[Any]]] = {
    "fills": FillRecord,
    "trades": TradeRecord,
    "orders": PastOrder,
    "statement": StatementEntry,
    "parlay-legs": PastLeg,
}


class Selection(msgspec.Struct, frozen=True):
    """What is exported."""

    kind: str
    account: int
    market: int
    since_ns: int
    until_ns: int
    """0: when the export began."""
    layout: str
    """The format with its options: an export continues only what looks the same."""


class State(msgspec.Struct):
    """How far an export is."""

    selection: Selection
    cursor: str = ""
    rows: int = 0
    size: int = 0
    """Bytes of a CSV file, or number of Parquet files."""
    rewinds: int = 0
    """Of the history. After another one, the rows so far may be of lost events."""


class Output(Protocol):
    """Where rows go; `size` after each call is what the state keeps."""

    def write(self, records: Sequence[Any]) -> int:
        """Write rows durably, and return the new size."""

    def finish(self) -> None:
        """Give the result its name."""


class Step(NamedTuple):
    """How far an export is."""

    rows: int
    share: float
    """Of the way through the accounts or markets, or of one the time; from 0 to 1."""


class CsvOutput:
    """One file, which Excel and LibreOffice open as it is."""

    def __init__(
        self, target: Path, record: type[Any], state: State, *, decimal_comma: bool
    ) -> None:
        """Continue the draft behind `state.size` bytes."""
        self._target = target
        self._draft = target.with_name(f"{target.name}.part")
        self._decimal_comma = decimal_comma
        with self._draft.open("ab") as file:
            file.truncate(state.size)
        if not state.size:
            # Excel takes a file for UTF-8 only with this mark.
            self._append("\ufeff" + self._lines([csv_text.head(record)]))

    def write(self, records: Sequence[Any]) -> int:
        """Append rows."""
        comma = self._decimal_comma
        return self._append(
            self._lines(csv_text.cells(one, decimal_comma=comma) for one in records)
        )

    def _lines(self, rows: Iterator[list[str]] | list[list[str]]) -> str:
        text = StringIO()
        # Where the comma is the decimal point, spreadsheets expect semicolons between columns.
        csv.writer(text, delimiter=";" if self._decimal_comma else ",").writerows(rows)
        return text.getvalue()

    def _append(self, text: str) -> int:
        with self._draft.open("ab") as file:
            file.write(text.encode())
            file.flush()
            os.fsync(file.fileno())
            return file.tell()

    def finish(self) -> None:
        """Give the file its name."""
        self._draft.replace(self._target)


class ParquetOutput:
    """A folder of files, each with up to a million rows."""

    def __init__(self, target: Path, record: type[Any], state: State) -> None:
        """Continue behind `state.size` files."""
        require_parquet()
        self._record = record
        self._target = target
        self._draft = target.with_name(f"{target.name}.part")
        self._draft.mkdir(exist_ok=True)
        self._count = state.size
        for file in sorted(self._draft.glob("part-*.parquet"))[state.size :]:
            file.unlink()  # Of an export that was killed, or of another one.

    def write(self, records: Sequence[Any]) -> int:
        """Write a file with these rows."""
        self._count += 1
        names = {f"{field}_name": one for field, one in code_names(self._record, records).items()}
        write_parquet(self._draft / f"part-{self._count:05}.parquet", self._record, records, names)
        return self._count

    def finish(self) -> None:
        """Give the folder its name."""
        self._draft.rename(self._target)


def export(
    history: History,
    selection: Selection,
    target: Path,
    make_output: Callable[[State], Output],
    page_rows: int = PAGE_ROWS,
    *,
    await_window: Callable[[int], None] = lambda _until_ns: None,
) -> Iterator[Step]:
    """Write everything that is selected to `target`, and yield how far that is.

    An earlier export of the same, that was interrupted, is continued. Raises DeploymentError when
    the target exists. `await_window` gets the window's end before any row is read, and may raise.
    """
    if target.exists():
        raise DeploymentError(f"{target} exists already; choose another name")
    state_file = target.with_name(f"{target.name}.state")
    rewinds = history.source().rewinds
    state = _state_of(state_file, selection, rewinds)
    selection = state.selection
    await_window(selection.until_ns)
    output = make_output(state)
    record = KINDS[selection.kind]
    progress = _Progress(history.last_key(record), selection)
    while True:
        page = history.scan(
            record,
            account=selection.account,
            market=selection.market,
            since_ns=selection.since_ns,
            until_ns=selection.until_ns,
            limit=page_rows,
            cursor=state.cursor,
        )
        if history.source().rewinds != rewinds:
            raise DeploymentError("the history was rewound during the export: run it again")
        if page.items or not state.rows:
            state.size = output.write(page.items)
        state.rows += len(page.items)
        state.cursor = page.cursor
        if not page.cursor:
            break
        _save(state_file, state)
        yield Step(state.rows, progress.share(page.items[-1]))
    output.finish()
    state_file.unlink(missing_ok=True)
    yield Step(state.rows, 1.0)


class _Progress:
    """Tells how far a row is. Rows are sorted by account or market, and then by time."""

    def __init__(self, last_key: int, selection: Selection) -> None:
        self._last_key = last_key
        is_one = selection.market if selection.kind == "trades" else selection.account
        self._until_ns = selection.until_ns if is_one else 0
        self._first_ns = 0

    def share(self, record: Any) -> float:  # noqa: ANN401
        if not self._until_ns:
            return min(int(record[0]) / max(self._last_key, 1), 1.0)
        time_ns = next(
            int(value)
            for name, value in zip(record._fields, record, strict=True)
            if name.endswith("_ns")
        )
        self._first_ns = self._first_ns or time_ns
        return (time_ns - self._first_ns) / max(self._until_ns - self._first_ns, 1)


def _state_of(file: Path, selection: Selection, rewinds: int) -> State:
    """Return where an interrupted export of the same rows is, or the beginning."""
    try:
        state = msgspec.json.decode(file.read_bytes(), type=State)
    except FileNotFoundError, msgspec.MsgspecError:
        state = None
    is_same = state is not None and selection == _until(state.selection, selection.until_ns)
    if state is not None and is_same and state.rewinds == rewinds:
        return state
    return State(_until(selection, selection.until_ns or time.time_ns()), rewinds=rewinds)


def _until(selection: Selection, until_ns: int) -> Selection:
    return msgspec.structs.replace(selection, until_ns=until_ns)


def _save(file: Path, state: State) -> None:
    draft = file.with_name(f"{file.name}.new")
    draft.write_bytes(msgspec.json.encode(state))
    draft.replace(file)
