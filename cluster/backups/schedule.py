"""The backup program of one node: its jobs, when each is due, and what is wrong with them."""

import fcntl
import shutil
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import structlog

from quorumbook.client.history.database import open_database
from quorumbook.cluster.backups.contents import TABLES_FILE, Contents
from quorumbook.cluster.backups.expiry import expire, newest_with_tables
from quorumbook.cluster.backups.files import StoreError
from quorumbook.cluster.backups.log_copy import LogCopy
from quorumbook.cluster.backups.priority import lower_priority
from quorumbook.cluster.backups.store import Backup, Store
from quorumbook.cluster.backups.web_tables import copy_tables
from quorumbook.cluster.output.failure import DeploymentError, reason_of
from quorumbook.node.audit.archive import back_up_live

TABLES_COPIES_KEPT: Final = 3
LATE_SECONDS: Final = 120.0
"""How long a job may run beyond its turn before the program is unhealthy."""
_LOOK_SECONDS: Final = 60.0
"""Between two looks at the store for its newest backup and trial."""
_AGAIN_SECONDS: Final = 3_600.0
"""After which a backup that lacks the database is repeated."""
_RETRY_SECONDS_MAX: Final = 300.0
_STOP_SECONDS: Final = 10.0
_log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class Periods:
    """How often each part is copied, and for how long it is kept; in seconds."""

    backup: float = 86_400
    keep: float = 14 * 86_400
    log: float = 10
    database: float = 60


@dataclass(slots=True)
class Job:
    """Work that is repeated in a thread of its own, so that a slow one delays no other."""

    name: str
    work: Callable[[], None]
    seconds: float
    retry_seconds_max: float
    done_at: float = 0.0
    """When the last run that succeeded began, in seconds since 1970."""
    failures: int = 0
    failure: str = ""

    def run(self) -> bool:
        """Do the work once; return whether it succeeded."""
        began = time.time()
        try:
            self.work()
        except Exception as error:  # noqa: BLE001 - whatever it is, it must show, and be tried again
            reason = reason_of(error)
            if reason != self.failure:
                _log.error("backup_failed", part=self.name, reason=reason)
            self.failures, self.failure = self.failures + 1, reason
            return False
        if self.failure:
            _log.info("backup_recovered", part=self.name)
        self.done_at, self.failure = began, ""
        return True


class Schedule:
    """Keeps a store up to date with one node and the database."""

    def __init__(
        self,
        node: Path,
        work: Path,
        store: Store,
        database: str | None,
        periods: Periods,
        check_node: Callable[[], None] = lambda: None,
    ) -> None:
        """Use the folder `work`. `check_node` raises unless the node follows its cluster."""
        self._node = node
        self._scratch = work / "scratch"
        self._store = store
        self._database = database
        self._check_node = check_node
        self._tables_digest = b""
        self._tables_copied_at = 0.0
        self._lacks_database = ""
        self._expiry_due_for: Backup | None = None
        """The newest backup, until those that it makes unnecessary are deleted."""
        self._stopping = threading.Event()
        self.periods: Final = periods
        self.log: Final = LogCopy(node, work / "held", store)
        self.newest_backup_at = 0.0
        self._tried_at = time.time()
        self._log_job = Job("log", self._copy_log, periods.log, periods.log)
        self._hold_job = Job("hold", self.log.hold, 1, 1)
        self.jobs: Final = [self._hold_job, self._log_job]
        if database is not None:
            self.jobs.append(Job("database", self._copy_tables, periods.database, periods.database))
        self._backup_job = Job(
            "backup", self._back_up_if_due, min(periods.backup, _LOOK_SECONDS), _RETRY_SECONDS_MAX
        )
        self.jobs.append(self._backup_job)
        shutil.rmtree(self._scratch, ignore_errors=True)
        self._scratch.mkdir(mode=0o700)

    @property
    def untried_seconds(self) -> float:
        """Return the time since the last trial that passed; without one, since the first backup."""
        return time.time() - self._tried_at

    def trouble(self) -> str:
        """Return why the store is not up to date; "" if it is."""
        now = time.time()
        for job in self.jobs:
            if job.failure:
                return f"{job.name}: {job.failure}"
        for job in self.jobs:
            if job is self._backup_job:
                continue  # A large one takes long. Its age is checked below.
            if not job.done_at:
                return f"{job.name}: not copied yet"
            if now - job.done_at > job.seconds + LATE_SECONDS:
                return f"{job.name}: not copied for {now - job.done_at:.0f} s"
        if not self.newest_backup_at:
            return "backup: there is none yet"
        age = now - self.newest_backup_at
        is_late = age > 1.25 * self.periods.backup + LATE_SECONDS
        return f"backup: the newest is {age:.0f} s old" if is_late else ""

    def run_once(self) -> None:
        """Copy the log, make a backup whether it is due or not, and copy the log again."""
        self.log.hold()  # It also deletes the segments of a journal that was replaced.
        self.log.copy()
        self._back_up()
        self.log.copy()
        self.log.hold()
        if self._lacks_database:
            raise DeploymentError(f"the backup was saved, but {self._lacks_database}")

    @contextmanager
    def running(self) -> Iterator[None]:
        """Run all jobs during the block. The log is copied once more at its end."""
        threads = {
            job.name: threading.Thread(target=self._repeat, args=[job], name=job.name, daemon=True)
            for job in self.jobs
        }
        for thread in threads.values():
            thread.start()
        try:
            yield
        finally:
            self._stopping.set()
            deadline = time.monotonic() + _STOP_SECONDS
            for thread in threads.values():  # An upload that is cut off leaves no finished file.
                thread.join(max(0, deadline - time.monotonic()))

    def _repeat(self, job: Job) -> None:
        if job is self._backup_job:  # The others are short, and must keep up with a busy node.
            lower_priority()
        retry_seconds = 0.5
        while True:
            if job not in (self._log_job, self._hold_job) and not self.log.is_same_log:
                pause = 0.1
            elif job.run():
                pause, retry_seconds = job.seconds, 0.5
            else:
                pause = retry_seconds = min(2 * retry_seconds, job.retry_seconds_max)
            if self._stopping.wait(pause):
                break
        if job is self._log_job:
            job.run()

    def _copy_log(self) -> None:
        self.log.copy()
        self._check_node()

    def _copy_tables(self) -> None:
        assert self._database is not None
        with (
            TemporaryDirectory(dir=self._scratch) as scratch,
            closing(open_database(self._database, create=False)) as database,
        ):
            file, began_ns = Path(scratch, TABLES_FILE), time.time_ns()
            digest = copy_tables(database, file, pictures=False)
            # A restore takes the newest copy, and a backup has the time of its end. So it may hide
            # a copy with a change, such as a revoked key, that came while it was written.
            if digest == self._tables_digest and self._tables_copied_at > self.newest_backup_at:
                return
            self._store.add_tables_copy(file, began_ns)
        self._tables_digest, self._tables_copied_at = digest, began_ns / 1e9
        old = self._store.tables_copies()[:-TABLES_COPIES_KEPT]
        self._store.files.delete(one.name for one in old)

    def _back_up_if_due(self) -> None:
        if self._store.identity() is None:
            raise StoreError(
                f"{self._store.address} has lost its files; if you mean to begin anew, restart this"
            )
        backups = self._store.backups()
        self.newest_backup_at = backups[-1].created_ns / 1e9 if backups else 0
        oldest_ns = backups[0].created_ns if backups else time.time_ns()
        self._tried_at = max(self._store.trials().values(), default=oldest_ns) / 1e9
        # After a gap, no older backup leads to the newest entries.
        reaches_log = any(one.snapshot_index + 1 >= self.log.first_index for one in backups)
        is_due = not reaches_log or time.time() - self.newest_backup_at >= self.periods.backup
        if is_due or self._is_database_due(backups):
            self._check_node()
            self._back_up()
        else:
            self._expire()
        if self._lacks_database:
            raise DeploymentError(self._lacks_database)

    def _is_database_due(self, backups: list[Backup]) -> bool:
        """Return whether the recent backups lack the database, as those of other nodes may."""
        if self._lacks_database:
            return time.time() - self.newest_backup_at >= _AGAIN_SECONDS
        return self._database is not None and not any(
            time.time() - one.created_ns / 1e9 < self.periods.backup
            for one in newest_with_tables(self._store, backups)
        )

    def _back_up(self) -> None:
        began, contents = time.monotonic(), Contents(self._database)
        with TemporaryDirectory(dir=self._scratch) as scratch:
            manifest = back_up_live(self._node, Path(scratch, "backup"), contents)
            backup = self._store.add_backup(Path(scratch, "backup"), manifest)
        self.newest_backup_at = backup.created_ns / 1e9
        _log.info(
            "backup_saved",
            backup=self._store.place_of(backup),
            size_bytes=manifest.size_bytes,
            seconds=round(time.monotonic() - began, 1),
        )
        self._lacks_database = contents.failure and f"it lacks the database: {contents.failure}"
        self._expiry_due_for = backup
        self._expire()

    def _expire(self) -> None:
        """Delete old backups. After a failure each round tries again, so that its alert stays."""
        if self._expiry_due_for is not None:
            for one in expire(self._store, self._expiry_due_for, int(self.periods.keep * 1e9)):
                _log.info("backup_expired", backup=self._store.place_of(one))
            self._expiry_due_for = None


@contextmanager
def work_folder(folder: Path) -> Iterator[Path]:
    """Create the program's own folder, and keep a second program out of it."""
    folder.mkdir(mode=0o700, exist_ok=True)
    with (folder / "backup.lock").open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise DeploymentError(
                f"another `backup run` works in {folder}; `backup create` can run beside it"
            ) from None
        yield folder
