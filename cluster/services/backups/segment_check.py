"""Finds the files of a store's log that a restore would refuse, while the backups run."""

from array import array
from bisect import bisect_left
from collections.abc import Iterator

import structlog

from quorumbook.cluster.services.backups.files import DamagedFileError, MissingFileError, StoredFile
from quorumbook.cluster.services.backups.store import Segment, Store

_log = structlog.get_logger()


class SegmentCheck:
    """Reads each file of a signed store once, and again when it changes.

    It leaves out what this program has just written, and what is before the newest backup.
    """

    def __init__(self, store: Store) -> None:
        self._store = store
        self._written: set[str] = set()
        self._faults: dict[StoredFile, str] = {}
        self._good = array("q")
        """Sorted hashes of the names, sizes and dates of the good files: 8 bytes for each."""
        self.file_count = 0
        """Of the last listing."""

    @property
    def fault(self) -> str:
        """Return what is wrong with the first such file; "" if there is none."""
        return self._faults[min(self._faults)] if self._faults else ""

    def note_written(self, segment: Segment) -> None:
        """Spare the download of a file."""
        if self._store.key is not None:
            self._written.add(segment.name)

    def good_segments(self) -> list[Segment]:
        """List the log, without the files that do not count."""
        return sorted(self.scan())

    def scan(self) -> Iterator[Segment]:
        """Yield the same one by one, in any order. `fault` changes after the last."""
        needed_after = self._store.newest_snapshot_index() if self._store.key else None
        good, faults, self.file_count = array("q"), {}, 0
        for segment, file in self._store.scan_log():
            self.file_count += 1
            is_needed = needed_after is not None and segment.last > needed_after
            # Python hashes text with a secret key, so a forger cannot aim for a known hash.
            digest, fault = hash(repr(file)), self._faults.get(file, "")
            if segment.name in self._written:
                self._written.discard(segment.name)
                fault = ""
            elif is_needed and not fault and not self._was_good(digest):
                fault = self._fault_of(segment)
            if fault:
                faults[file] = fault
                continue
            if is_needed:
                good.append(digest)
            yield segment
        self._good, self._faults = array("q", sorted(good)), faults

    def _was_good(self, digest: int) -> bool:
        place = bisect_left(self._good, digest)
        return digest in self._good[place : place + 1]

    def _fault_of(self, segment: Segment) -> str:
        try:
            self._store.body_of(segment)
        except MissingFileError:  # It has expired. The next listing shows a gap, if there is one.
            return ""
        except DamagedFileError as error:
            _log.error("backup_damaged", reason=str(error))
            return str(error)
        return ""
