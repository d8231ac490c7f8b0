"""A node's folder whose journal grows as a test says, and the backup program beside it."""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import Any, Final

from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.services.backups.log_copy import LogCopy
from quorumbook.cluster.services.backups.schedule import Periods, Schedule
from quorumbook.cluster.services.backups.store import Store
from quorumbook.node.audit.past_state import PastState
from quorumbook.node.audit.replay import Replay, StateDigests
from quorumbook.node.consensus.journal.journal import Journal, JournalEntry
from quorumbook.node.storage.data_directory import DataDirectory
from tests.support.free_ports import free_ports
from tests.support.node.data_directories import GENESIS, build_log, write_snapshot
from tests.support.terminal import Terminal
from tests.support.web.browser import Browser

LOG: Final = build_log(120).entries
"""Entry N has the time N milliseconds after 1970."""
ENTRIES: Final = [JournalEntry(index, term, data[0], data[1:]) for data, index, term in LOG]


class GrowingNode:
    """Writes the entries of LOG to a real journal with small segments."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        directory = DataDirectory(folder)
        directory.create()
        directory.write_genesis(GENESIS)
        self.journal = Journal(directory.journal, segment_bytes=4_000, reserved_bytes=1_000)
        self.journal.save_vote(1, 1)

    def grow(self, last: int, *, commit: int | None = None) -> None:
        """Append the entries up to `last`, each in a flush, and record the commit index."""
        for entry in LOG[self.journal.last_index : last]:
            self.journal.append(*entry)
            self.journal.sync()
        self.journal.commit = last if commit is None else commit
        self.journal.hint_commit()
        self.journal.sync()

    def restart(self) -> None:
        """Open the journal again. Its next flush begins a segment."""
        self.journal.close()
        self.journal = Journal(self.folder / "journal", segment_bytes=4_000, reserved_bytes=1_000)

    def snapshot(self) -> int:
        """Write a snapshot of all entries, delete the segments before it, and return its index."""
        for file in self.folder.glob("state.lmdb*"):
            file.unlink()
        index = write_snapshot(self.folder, LOG[: self.journal.last_index]).index
        self.journal.drop_before(index)
        self.journal.sync()
        self.journal.save_vote(1, 1)  # The next flush deletes them.
        self.journal.sync()
        return index

    def log_copy(self, store: Store) -> LogCopy:
        """Return a newly started copy of this node's log."""
        return LogCopy(self.folder, self.folder.with_suffix(".held"), store)

    def schedule(self, store: Store, database: str | None = None, **periods: float) -> Schedule:
        """Return a newly started backup program."""
        work = self.folder.with_suffix(".work")
        work.mkdir(exist_ok=True)
        return Schedule(self.folder, work, store, database, Periods(**periods))


def round_of(schedule: Schedule) -> str:
    """Run each job once, and return the program's trouble."""
    for job in schedule.jobs:
        job.run()
    return schedule.trouble()


@cache
def digests_at(index: int) -> StateDigests:
    """Return the digests of an auditor's replay of LOG up to an index."""
    replay = Replay(GENESIS)
    replay.feed(ENTRIES[:index])
    return replay.digests()


@cache
def halted_digests_at(index: int) -> StateDigests:
    """Return those of a cluster that was restored to that index, and so starts halted."""
    state = PastState(GENESIS.encode())
    for entry in ENTRIES[:index]:
        state.apply(entry)
    state.halt(0)
    return state.digests()


def stored_entries(store: Store) -> list[JournalEntry]:
    """Return the entries in all files of a store's log."""
    return [entry for one in store.segments() for entry in store.entries_in(one)]


def flip_bit(file: Path) -> None:
    """Damage a file in its middle."""
    content = bytearray(file.read_bytes())
    content[len(content) // 2] ^= 1
    file.write_bytes(content)


def backup_command(*words: object, code: int = 0, env: dict[str, str] | None = None) -> Any:
    """Run `quorumbook backup`; return its JSON, or all its text if it is to fail."""
    result = CliRunner().invoke(app, ["backup", *map(str, words), "--json"], env=env)
    assert result.exit_code == code, (words, result.output, result.exception)
    assert result.exception is None or isinstance(result.exception, SystemExit), result.exception
    return " ".join(result.output.split()) if code else json.loads(result.stdout.splitlines()[-1])


@contextmanager
def backup_program(terminal: Terminal, store: Path | str, *words: str) -> Iterator[Browser]:
    """Run `backup run` for node 2, and yield its HTTP port. It must end well after SIGTERM."""
    address = f"127.0.0.1:{free_ports(1)[0]}"
    command = [sys.executable, "-m", "quorumbook.cluster", "backup", "run", "2", str(store), *words]
    options = ["--log-every", "0.2s", "--metrics", address, "--data", str(terminal.data)]
    # In the session of the other tests, its thread of low priority would get almost no time.
    with subprocess.Popen([*command, *options], start_new_session=True) as process:
        try:
            yield Browser(f"http://{address}")
        finally:
            process.terminate()
    assert process.returncode == 0
