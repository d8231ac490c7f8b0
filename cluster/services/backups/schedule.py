"""The backup program of one node: its jobs, when each is due, and what is wrong with them."""

import fcntl
import math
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
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.backup_progress import (
    BackupProgress,
    read_progress,
    write_progress,
)
from quorumbook.cluster.services.backups import description
from quorumbook.cluster.services.backups.age import Age
from quorumbook.cluster.services.backups.contents import TABLES_FILE, Contents
from quorumbook.cluster.services.backups.expiry import (
    expire,
    expire_tables_copies,
    newest_with_tables,
)
from quorumbook.cluster.services.backups.job import Job
from quorumbook.cluster.services.backups.log_copy import LogCopy
from quorumbook.cluster.services.backups.priority import lower_priority
from quorumbook.cluster.services.backups.statements import StatementCopy
from quorumbook.cluster.services.backups.store import Backup, Store
from quorumbook.cluster.services.backups.web_tables import copy_tables, has_rows
from quorumbook.node.audit.archive import back_up_live

LATE_SECONDS: Final = 120.0
"""How long a job may run beyond its turn before the program is unhealthy."""
_LOG_LATE_SECONDS: Final = 30.0
"""Shorter for the log, because settlers wait for its copy."""
_LOOK_SECONDS: Final = 60.0
"""Between two looks at the store for its newest backup and trial."""
_AGAIN_SECONDS: Final = 3_600.0
"""After which a backup that lacks the database is repeated, unless that returns sooner."""
_RETRY_SECONDS_MAX: Final = 300.0
_STATED_SECONDS: Final = 15.0
_STOP_SECONDS: Final = 10.0
_REPORT_SECONDS: Final = 0.25
_log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class Periods:
    """How often each part is copied, and for how long it is kept; in seconds."""

    backup: float = 86_400
    keep: float = 14 * 86_400
    log: float = 10
    database: float = 60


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
        self._work = work
        self._reported = read_progress(work)
        self._reported_copy_at = 0.0
        self._scratch = work / "scratch"
        self._store = store
        self._database = database
        self._check_node = check_node
        self._tables_digest = b""
        self._tables_time_ns = 0
        self._backup_time_ns = 0
        """The TIME in the names of this program's last copy, and of the store's last backup."""
        self._snapshot_index = 0
        """The highest of the store's backups."""
        self._backup_age, self._tables_age, self._trial_age = Age(), Age(), Age()
        self._untried_since: float | None = None
        self._has_locked_backups = False
        self._lacks_database = ""
        self._awaits_database_since = math.inf
        self._expiry_due_for: Backup | None = None
        """The newest backup, until those that it makes unnecessary are deleted."""
        self._stopping = threading.Event()
        self.periods: Final = periods
        self.log: Final = LogCopy(node, work / "held", store)
        self._statements = StatementCopy(node, store)
        self._log_job = Job("log", self._copy_log, periods.log, periods.log)
        self._hold_job = Job("hold", self.log.hold, 1, 1)
        look_seconds = min(periods.backup, _LOOK_SECONDS)
        self.jobs: Final = [
            self._hold_job,
            self._log_job,
            Job("check", self.log.check, periods.log, _LOOK_SECONDS),
        ]
        self._database_job = Job("database", self._copy_tables, periods.database, periods.database)
        if database is not None:
            self.jobs.append(self._database_job)
        self._described_at = 0
        if (node.parent / description.FILE).exists():
            self.jobs.append(Job("description", self._copy_description, periods.log, periods.log))
        self._backup_job = Job("backup", self._back_up_if_due, look_seconds, _RETRY_SECONDS_MAX)
        self._expiry_job = Job("expiry", self._expire, look_seconds, _RETRY_SECONDS_MAX)
        self._report_job = Job("report", self._report, _REPORT_SECONDS, 1)
        self.jobs.extend([self._backup_job, self._expiry_job, self._report_job])
        shutil.rmtree(self._scratch, ignore_errors=True)
        self._scratch.mkdir(mode=0o700)

    def add_dumps(self, dump_if_due: Callable[[], object]) -> None:
        """Also keep a history in PostgreSQL, which no backup contains. Call it before `running`."""

        def dump() -> None:
            self.log.binding.require_in_place()
            dump_if_due()

        self.jobs.append(Job("dump", dump, _AGAIN_SECONDS, _RETRY_SECONDS_MAX))

    @property
    def backup_age_seconds(self) -> float:
        """Return the age of the newest whole backup; infinite if none is known."""
        return self._backup_age.seconds

    @property
    def newest_backup_at(self) -> float:
        """Return the same in seconds since 1970, by this machine's clock; 0 if none is known."""
        return max(0.0, time.time() - self.backup_age_seconds)

    @property
    def untried_seconds(self) -> float:
        """Return the time since the last trial that passed; without one, since the first backup."""
        if math.isfinite(self._trial_age.seconds):
            return self._trial_age.seconds
        return 0.0 if self._untried_since is None else time.monotonic() - self._untried_since

    @property
    def is_expiry_failing(self) -> bool:
        """Return whether old backups stay. A lock is no trouble: it is there to keep them."""
        return self._has_locked_backups or bool(self._expiry_job.failure)

    def trouble(self) -> str:
        """Return why the store is not up to date; "" if it is."""
        now = time.monotonic()
        for job in self.jobs:
            if job.failure:
                return f"{job.name}: {job.failure}"
        for job in self.jobs:
            if job.name not in {"hold", "log", "database"}:
                continue  # The others may take long. The backup's age is checked below.
            if not job.done_at:
                return f"{job.name}: not copied yet"
            late_seconds = _LOG_LATE_SECONDS if job is self._log_job else LATE_SECONDS
            if now - job.done_at > job.seconds + late_seconds:
                return f"{job.name}: not copied for {now - job.done_at:.0f} s"
        age = self.backup_age_seconds
        if math.isinf(age):
            return "backup: there is none yet"
        if not self._reaches_log():
            return "backup: the log has a gap after the newest"
        is_late = age > 1.25 * self.periods.backup + LATE_SECONDS
        return f"backup: the newest is {age:.0f} s old" if is_late else ""

    def run_once(self) -> None:
        """Copy the log, make a backup whether it is due or not, and copy the log again."""
        self.log.hold()  # It also deletes the segments of a journal that was replaced.
        self.log.copy()
        self._back_up()
        self._statements.copy(self.log.last_index)
        has_stated_log = self._copy_stated_log()
        self.log.check()
        self.log.hold()
        if not self._expiry_job.run():
            reason = self._expiry_job.failure
            raise DeploymentError(f"the backup was saved, but old ones stay: {reason}")
        if self._lacks_database:
            raise DeploymentError(f"the backup was saved, but {self._lacks_database}")
        if not has_stated_log:
            raise DeploymentError(
                f"the backup was saved, but its log ends at entry {self.log.last_index}, and the "
                f"nodes' statements name entry {self._statements.stated_index}: run it again"
            )

    def _copy_stated_log(self) -> bool:
        """Copy the log as far as the statements go; return False if the journal stays behind.

        Statements confirm nothing without their entries.
        A journal records its commit index up to a second after the node has stated an entry.
        """
        deadline, stated = time.monotonic() + _STATED_SECONDS, self._statements.stated_index
        self.log.copy()
        while self.log.last_index < stated:
            if time.monotonic() > deadline:
                _log.warning("backup_log_behind", last=self.log.last_index, stated=stated)
                return False
            time.sleep(0.05)
            self.log.copy()
        return True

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
        if job.name in {
            "backup",
            "dump",
        }:  # The others are short, and must keep up with a busy node.
            lower_priority()
        retry_seconds = 0.5
        needs_store = job not in (self._log_job, self._hold_job, self._report_job)
        while True:
            if needs_store and not self.log.is_same_log:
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
        self._statements.copy(self.log.last_index)
        self._check_node()

    def _report(self) -> None:
        """Write down for the settlers how far a restore would reach."""
        before, copy_at = self._reported, self._log_job.done_at
        index = self.log.last_index  # First: a gap may come between this and the next lines.
        if (confirmed := self._statements.confirmed_index) is not None:
            index = min(index, confirmed)
        has_backup = math.isfinite(self.backup_age_seconds) and self._reaches_log()
        if not (has_backup and self.log.is_same_log):
            index, copy_at = 0, self._reported_copy_at
        is_newer = copy_at != self._reported_copy_at
        copied_ns = time.time_ns() if before is None or is_newer else before.copied_ns
        progress = BackupProgress(index, copied_ns, self.trouble())
        if progress != before:
            write_progress(self._work, progress)
        self._reported, self._reported_copy_at = progress, copy_at

    def _copy_description(self) -> None:
        root = self._node.parent
        files = (root / description.FILE, *root.glob("files"))
        # The log's job comes first, because it binds the store to this cluster.
        if (
            self._log_job.done_at
            and (at := max(f.stat().st_mtime_ns for f in files)) != self._described_at
        ):
            self.log.binding.require_in_place()
            description.keep_description(root, self._store)
            self._described_at = at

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
            if digest == self._tables_digest and self._tables_time_ns >= self._backup_time_ns:
                return
            if not has_rows(file):  # It would expire the copies that a new database waits for.
                return
            self.log.binding.require_in_place()
            time_ns = self._store.add_tables_copy(file, began_ns)
            self.log.binding.require_in_place()
        self._tables_digest, self._tables_time_ns = digest, time_ns

    def _back_up_if_due(self) -> None:
        self._look()
        is_due = not self._reaches_log() or self.backup_age_seconds >= self.periods.backup
        if is_due or self._statements.needs_backup or self._is_database_due():
            self._check_node()
            self._back_up()
        if self._lacks_database:
            raise DeploymentError(self._lacks_database)

    def _look(self) -> None:
        """Learn what the programs of other nodes and the trials have done, and what is lost."""
        store = self._store
        self.log.binding.require_in_place()
        backups = store.backups()
        self._snapshot_index = store.newest_snapshot_index()
        self._backup_time_ns = max((one.created_ns for one in backups), default=0)
        last = sorted(backups)[-1:]
        self._backup_age.look(self._dated([one for one in last if store.is_whole(one)]))
        if self._database is not None:
            self._tables_age.look(self._dated(newest_with_tables(store, sorted(backups))))
        self._trial_age.look(store.trials().items())
        if backups and self._untried_since is None:
            age = time.time() - store.made_ns(backups[0]) / 1e9
            self._untried_since = time.monotonic() - max(age, 0)

    def _dated(self, backups: list[Backup]) -> list[tuple[str, int]]:
        return [(one.folder, self._store.made_ns(one)) for one in backups]

    def _reaches_log(self) -> bool:
        """Return False after a gap, when no backup leads to the newest entries."""
        return self._snapshot_index + 1 >= self.log.first_index

    def _is_database_due(self) -> bool:
        """Return whether the recent backups lack the database, as those of other nodes may."""
        if self._lacks_database:
            return self._has_database_returned() or self.backup_age_seconds >= _AGAIN_SECONDS
        return self._database is not None and self._tables_age.seconds >= self.periods.backup

    def _has_database_returned(self) -> bool:
        return self._database_job.done_at > self._awaits_database_since

    def _back_up(self) -> None:
        began, contents = time.monotonic(), Contents(self._database)
        was_needed, had_returned = self._statements.needs_backup, self._has_database_returned()
        with TemporaryDirectory(dir=self._scratch) as scratch:
            manifest = back_up_live(self._node, Path(scratch, "backup"), contents)
            self.log.binding.require_in_place()
            backup = self._store.add_backup(Path(scratch, "backup"), manifest)
        self._statements.needs_backup = self._statements.needs_backup and not was_needed
        self._look()
        _log.info(
            "backup_saved",
            backup=self._store.place_of(backup),
            size_bytes=manifest.size_bytes,
            seconds=round(time.monotonic() - began, 1),
        )
        self._lacks_database = contents.failure and f"it lacks the database: {contents.failure}"
        # If it failed although the database answers, as without room, it would fail again at once.
        is_awaited = contents.failure and not had_returned
        self._awaits_database_since = time.monotonic() if is_awaited else math.inf
        self._expiry_due_for = backup

    def _expire(self) -> None:
        """Delete old backups. After a failure each round tries again, so that its alert stays."""
        store, periods, good = self._store, self.periods, self._expiry_due_for
        self.log.binding.require_in_place()
        expire_tables_copies(store)
        if good is None:
            return
        expired = expire(store, good, int(periods.keep * 1e9), int(periods.backup * 1e9))
        for one in expired.deleted:
            _log.info("backup_expired", backup=store.place_of(one))
        for one in expired.locked[:1]:
            _log.warning("backup_locked", backup=store.place_of(one), count=len(expired.locked))
        self._has_locked_backups = bool(expired.locked)
        if self._expiry_due_for is good:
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
