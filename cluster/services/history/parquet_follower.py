"""Appends the history to a folder of Parquet files, each row exactly once.

A file is written as a hidden draft. Then the position is saved with that file's name, and then the
draft is renamed. After a kill, a draft that the position names is renamed, and any other is
deleted. Finished files are never read again, so others may move or delete them.

That is why the position does not come from the names of the files.
"""

from pathlib import Path
from typing import Final

import msgspec

from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.source import require_readable
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history import log_ranges
from quorumbook.cluster.services.history.parquet_files import code_names, write_parquet
from quorumbook.cluster.services.history.writer import FEEDS
from quorumbook.config import durable_files

POSITION_FILE: Final = ".position.json"
FILE_EVENTS: Final = 200_000


class Position(msgspec.Struct, frozen=True):
    """What a folder contains, and up to which log entry."""

    kind: str
    account: int = 0
    market: int = 0
    log_index: int = 0
    stamp_ns: int = 0
    """That entry's time. Another cluster, or a restored one, has another time at this index."""
    file: str = ""


class ParquetFollower:
    """The caller locks the folder. Methods raise DeploymentError, DatabaseError and OSError."""

    def __init__(self, database: Database, folder: Path, start: Position) -> None:
        """Export what `start` selects."""
        self._database: Final = database
        self._folder: Final = folder
        self._start: Final = start
        self._kind: Final = log_ranges.ROW_KINDS[start.kind]
        self.rows = 0
        self.log_index = self._recover().log_index

    def step(self, events: int = FILE_EVENTS) -> bool:
        """Write the next file, if there are new rows. Return whether more are waiting."""
        at, kind = self._recover(), self._kind
        with self._database.transaction(read_only=True) as transaction:
            after, until = self._available(transaction, at)
            entries = log_ranges.next_range(transaction, kind.feed, after, until, events)
            if entries is None:
                return False
            rows = [
                row
                for row in log_ranges.rows_in(transaction, kind, entries)
                if at.market in {0, row.market} and (not at.account or row.account == at.account)
            ]
            names = log_ranges.names_of(transaction, kind, rows)
        last = entries.last
        name = f"{at.kind}-{after + 1:015}-{last.log_index:015}.parquet" if rows else ""
        if rows:
            texts = {**code_names(kind.record, rows), **names}
            write_parquet(self._draft(name), kind.record, rows, texts)
            durable_files.sync_folder(self._folder)
        at = msgspec.structs.replace(
            at, log_index=last.log_index, stamp_ns=last.stamp_ns, file=name
        )
        durable_files.write_whole(self._folder / POSITION_FILE, msgspec.json.encode(at))
        self.rows, self.log_index = self.rows + len(rows), self._recover().log_index
        return entries.is_full

    def _draft(self, name: str) -> Path:
        return self._folder / f".{name}.part"

    def _recover(self) -> Position:
        """Return the saved position, and give its file its name."""
        file, start = self._folder / POSITION_FILE, self._start
        if not file.exists() and any(self._folder.glob("*.parquet")):
            raise DeploymentError(f"{self._folder} has files of another export: name a new folder")
        try:
            at = msgspec.json.decode(file.read_bytes(), type=Position) if file.exists() else start
        except (msgspec.DecodeError, UnicodeDecodeError) as error:
            raise DeploymentError(f"{file} is damaged: export into a new folder") from error
        if Position(at.kind, at.account, at.market) != start:
            raise DeploymentError(
                f"{self._folder} has the {at.kind} of account {at.account} and market {at.market}, "
                "where 0 means all. Use the same options, or a new folder"
            )
        for draft in list(self._folder.glob(".*.parquet.part")):
            if draft == self._draft(at.file):
                durable_files.replace(draft, self._folder / at.file)
            else:
                draft.unlink()
        return at

    def _available(self, transaction: Transaction, at: Position) -> tuple[int, int]:
        """Return after and up to which log index the history continues the folder's files."""
        require_readable(transaction)
        feed, removed = self._kind.feed, 0
        if transaction.has_table("history_removed_feeds"):
            statement = "SELECT log_index FROM history_removed_feeds WHERE feed = ?"
            (removed,) = transaction.row(statement, (feed,)) or (0,)
        if 0 < at.log_index < removed:
            raise DeploymentError(
                f"the events up to log index {removed} were removed, and the export has reached "
                f"only {at.log_index}: export the rest into a new folder"
            )
        if at.log_index > removed:
            found = next(log_ranges.headers_after(transaction, feed, at.log_index - 1), None)
            if found is None or (found.log_index, found.stamp_ns) != (at.log_index, at.stamp_ns):
                raise DeploymentError(
                    f"the history lacks the exported events at log index {at.log_index}. If the "
                    "exchange was restored, the files have undone trades: export into a new folder"
                )
        indexes = transaction.rows("SELECT complete_index FROM history_streams")
        return max(at.log_index, removed), int(min(indexes)[0]) if len(indexes) == len(FEEDS) else 0
