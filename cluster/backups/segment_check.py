"""Finds the files of a store's log that a restore would refuse, while the backups run."""

import structlog

from quorumbook.cluster.backups.files import DamagedFileError, MissingFileError, StoredFile
from quorumbook.cluster.backups.store import Segment, Store

_log = structlog.get_logger()


class SegmentCheck:
    """Reads each file of a signed store once, and again when it changes.

    It leaves out what this program has just written, and what is before the newest backup.
    """

    def __init__(self, store: Store) -> None:
        self._store = store
        self._written: set[str] = set()
        self._faults: dict[StoredFile, str] = {}
        """For each file of the last listing; "" if nothing is known against it."""

    @property
    def fault(self) -> str:
        """Return what is wrong with the first such file; "" if there is none."""
        return next(filter(None, self._faults.values()), "")

    def note_written(self, segment: Segment) -> None:
        """Spare the download of a file."""
        if self._store.key is not None:
            self._written.add(segment.name)

    def good_segments(self) -> list[Segment]:
        """List the log, without the files that do not count."""
        listed = self._store.segment_files()
        if self._store.key is None:
            return list(listed)
        needed_after, faults = self._store.newest_snapshot_index(), {}
        for segment, file in listed.items():
            if segment.name in self._written:
                self._written.discard(segment.name)
                faults[file] = ""
            elif file in self._faults:
                faults[file] = self._faults[file]
            elif segment.last > needed_after:
                faults[file] = self._fault_of(segment)
        self._faults = faults
        return [segment for segment, file in listed.items() if not faults.get(file)]

    def _fault_of(self, segment: Segment) -> str:
        try:
            self._store.body_of(segment)
        except MissingFileError:  # It has expired. The next listing shows a gap, if there is one.
            return ""
        except DamagedFileError as error:
            _log.error("backup_damaged", reason=str(error))
            return str(error)
        return ""
