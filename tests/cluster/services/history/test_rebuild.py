"""The history can be rebuilt from saved logs alone."""

from pathlib import Path

import pytest

from quorumbook.client.history.database import Database, Row, open_database
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.rebuild import rebuild
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.audit.directory import AuditError
from quorumbook.node.audit.saved_log import archive_segments, committed_entries
from quorumbook.node.consensus.journal.journal import Journal
from tests.cluster.services.history.test_writer import ENDING
from tests.support.history.venue_log import VenueLog, feeds_of

SEGMENT_BYTES = 8_000


class LoggedNode:
    """The data folder of a node that deletes old segments while its log is archived."""

    def __init__(self, folder: Path, log: VenueLog, *, archived: bool = True) -> None:
        """Write the whole log, entry by entry."""
        self.folder, self.archive = folder / "node", folder / "archive"
        self.folder.mkdir()
        (self.folder / "genesis.bin").write_bytes(log.genesis.encode())
        journal = Journal(self.folder / "journal", segment_bytes=SEGMENT_BYTES)
        index = 0
        for index, group in log.groups:
            while journal.last_index < index - 1:  # Entries of Raft itself.
                journal.append(b"\1", journal.last_index + 1, 1)
            if index % 50 == 0:  # Another leader replaces an entry that was never committed.
                journal.append(b"\0lost", index, 1)
                journal.sync()
                journal.truncate_from(index)
            journal.append(b"\0" + group, index, 1)
            journal.commit = index
            journal.sync()
            if archived:
                archive_segments(self.folder, self.archive)
            if index % 100 == 0:
                journal.drop_before(index - 5)
        journal.close()


def contents(database: Database) -> dict[str, list[Row]]:
    """Return all tables whose rows do not depend on the size of transactions."""
    tables = ("accounts", "markets", "trades", "candles", "orders", "entries", "positions")
    with database.transaction(read_only=True) as transaction:
        return {name: sorted(transaction.rows(f"SELECT * FROM history_{name}")) for name in tables}  # noqa: S608


def test_history_is_rebuilt_from_an_archive(tmp_path: Path) -> None:
    """A rebuild also continues a history that a recorder has partly written."""
    log = VenueLog(3, 300, ENDING)
    node = LoggedNode(tmp_path, log)
    assert next(committed_entries([node.archive])).index == 1
    databases = [open_database(tmp_path / f"{number}.db") for number in range(3)]
    for place, database in enumerate(databases[:2]):  # The second one ends in the middle.
        writer = HistoryWriter(database)
        for index, events, _ in log.replay():
            if place == 0 or index < 150:
                writer.write(feeds_of(events), dict.fromkeys((1, 2, 3), index))
    for database in databases[1:]:
        assert list(rebuild(database, [node.archive, node.folder]))[-1] == log.groups[-1][0]
        assert contents(database) == contents(databases[0])
    claimed = databases[2].claim("recorder")
    assert claimed is not None
    with pytest.raises(DeploymentError, match="stop it first"):
        list(rebuild(databases[2], [node.archive]))
    claimed()
    for database in databases:
        database.close()


def test_gap_in_the_saved_log_is_reported(tmp_path: Path) -> None:
    """Without an archive, a node has only the end of its log."""
    node = LoggedNode(tmp_path, VenueLog(3, 300), archived=False)
    with pytest.raises(AuditError, match=r"entries 1 to \d+ are missing"):
        list(committed_entries([node.folder]))


def test_entries_that_a_snapshot_replaced_are_never_committed(tmp_path: Path) -> None:
    """A former leader has uncommitted entries beyond the snapshot that it gets."""
    journal = Journal(tmp_path / "journal")
    for index in range(1, 9):
        journal.append(b"\0kept" if index <= 3 else b"\0lost", index, 1)
    journal.commit = 3
    journal.sync()
    journal.reset(6, 2)
    journal.append(b"\0new", 7, 2)
    journal.commit = 7
    journal.close()

    with pytest.raises(AuditError, match="at index 6, and has no entries from 4 on"):
        list(committed_entries([tmp_path]))
