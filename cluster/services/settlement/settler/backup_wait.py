"""Delays the signature of a batch until the backups have the log entry that sealed it.

The signature waits, and not the transaction, because anybody can send a signed batch.
"""

import time
from collections.abc import Callable
from pathlib import Path
from typing import Final, Protocol

from quorumbook.client.record_types.vault_records import BatchRecord
from quorumbook.cluster.runtime.service.backup_progress import (
    BackupProgress,
    backup_folders,
    read_progress,
    skipped_until_ns,
)
from quorumbook.cluster.services.settlement.alarms import AheadOfBackupsAlarm, BackupsBehindAlarm

USUAL_S: Final = 60.0
"""A wait that healthy backups may cause. It costs no batch, because one is sealed each minute."""
ALARM_S: Final = 300.0
_DAY_S: Final = 86_400.0


class Backups(Protocol):
    """The backups of a settler's machine."""

    def progress(self) -> BackupProgress | None:
        """Return how far they reach; None if the machine makes none."""

    def skipped_until_ns(self) -> int:
        """Return until when an operator lets settlers sign without them."""


class BackupFolders:
    """Implements `Backups` with the files that `backup run` writes."""

    def __init__(self, root: Path) -> None:
        """Look at the backups of any node in the folder `root`."""
        self._root: Final = root

    def progress(self) -> BackupProgress | None:
        """Return how far the best of them reach; None if there are none."""
        found = filter(None, map(read_progress, backup_folders(self._root)))
        return max(found, key=lambda one: (one.log_index, one.copied_ns), default=None)

    def skipped_until_ns(self) -> int:
        """Return until when an operator lets settlers sign without them."""
        return max(map(skipped_until_ns, backup_folders(self._root)), default=0)


class BackupWait:
    """Decides whether a batch may be signed now.

    An exit that is not paid in three days freezes the vault, and it may need many batches. So the
    limit is not one for each batch. It holds for one outage, also if the settler restarts, and for
    all long waits of a day together. Beyond it, a batch waits only the usual time.
    """

    def __init__(
        self,
        backups: Backups,
        limit_s: float,
        clock: Callable[[], float] = time.monotonic,
        time_ns: Callable[[], int] = time.time_ns,
    ) -> None:
        """Wait for `backups` up to a limit. With 0, it neither waits nor raises alarms."""
        self._backups: Final = backups
        self._limit_s: Final = limit_s
        self._clock: Final = clock
        self._time_ns: Final = time_ns
        self._waiting: BatchRecord | None = None
        self._since = self._asked_at = 0.0
        self._day_began = clock()
        self._late_s = 0.0  # today's waits beyond the usual time
        self._ahead: BatchRecord | None = None  # the last batch that was allowed without backups

    def allows(self, batch: BatchRecord) -> bool:
        """Return whether the backups have a batch, or it must not wait any longer."""
        progress = self._progress()
        if progress is not None and progress.log_index < batch.log_index:
            self._count_wait(batch)
            if not self._is_skipped() and not self._has_run_out(batch, progress):
                return False
            self._ahead = batch
        self._waiting = None
        return True

    def pass_to(self, posted: int) -> None:
        """End the wait for a batch that has settled with the signatures of others."""
        if self._waiting is not None and self._waiting.sequence <= posted:
            self._waiting = None

    async def step(self) -> None:
        """Raise an alarm while a batch waits long, or the backups lack one that was signed."""
        progress = self._progress()
        if progress is None:
            return
        reason = progress.trouble or "`backup run` is slow, or does not run"
        if self._ahead is not None and progress.log_index < self._ahead.log_index:
            raise AheadOfBackupsAlarm(reason)
        if self._waiting is not None and self._clock() - self._since >= ALARM_S:
            raise BackupsBehindAlarm(self._waiting.sequence, reason)

    def _progress(self) -> BackupProgress | None:
        return self._backups.progress() if self._limit_s else None

    def _is_skipped(self) -> bool:
        return self._backups.skipped_until_ns() > self._time_ns()

    def _count_wait(self, batch: BatchRecord) -> None:
        now = self._clock()
        if now - self._day_began >= _DAY_S:
            self._day_began, self._late_s = now, 0.0
        if self._waiting is None or self._waiting.sequence != batch.sequence:
            self._waiting, self._since = batch, now
        elif now - self._since > USUAL_S:
            self._late_s += now - self._asked_at
        self._asked_at = now

    def _has_run_out(self, batch: BatchRecord, progress: BackupProgress) -> bool:
        now_ns = self._time_ns()
        # By its stamp too, or each batch of a backlog would wait the usual time again.
        waited_s = max(self._clock() - self._since, (now_ns - batch.stamp_ns) / 1e9)
        outage_s = (now_ns - (progress.copied_ns or batch.stamp_ns)) / 1e9
        return waited_s >= USUAL_S and max(outage_s, self._late_s) >= self._limit_s
