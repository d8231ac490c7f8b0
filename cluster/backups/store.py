"""A store: the backups of one cluster, its log, and copies of its web tables.

    store.json                    a random id, and the cluster's genesis
    backups/TIME-INDEX/           what `backup create` writes; it counts once it has its manifest
    log/FIRST-LAST                committed entries, which are the same on every node
    database/TIME-BLAKE3          the web tables, without pictures
    trials/BACKUP                 empty: that backup has passed a trial
    writers/FINGERPRINT           empty: nodes with that cluster key have this log

No file is ever changed, so the programs of several nodes can write to one store. Each TIME is later
than all that the store had before, also if a clock is or was wrong: it gives the order of writing.
"""

import os
import re
import zlib
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Final, NamedTuple

import msgspec
from blake3 import blake3

from quorumbook.cluster.backups.files import (
    Files,
    FolderFiles,
    LockedFileError,
    MissingFileError,
    StoreError,
    is_address,
)
from quorumbook.cluster.parsing.written_times import moment_of, nanoseconds_of
from quorumbook.node.audit.archive import (
    MANIFEST_NAME,
    BackupDamagedError,
    BackupManifest,
    decode_manifest,
    hash_file,
)
from quorumbook.node.audit.past_state import JournalEntry, stamp_of

BACKUPS: Final = "backups"
LOG: Final = "log"
DATABASE: Final = "database"
TRIALS: Final = "trials"
IDENTITY: Final = "store.json"
_WRITERS: Final = "writers"
_FORMAT: Final = 1
_TIME: Final = "%Y%m%dT%H%M%S.%fZ"
_FOLDER: Final = re.compile(rf"({BACKUPS}/(\d{{8}}T\d{{6}}\.\d{{6}}Z)-(\d+))/")
_BACKUP: Final = re.compile(_FOLDER.pattern + MANIFEST_NAME)
_SEGMENT: Final = re.compile(rf"{LOG}/(\d{{20}})-(\d{{20}})")
_TABLES: Final = re.compile(rf"{DATABASE}/(\d{{8}}T\d{{6}}\.\d{{6}}Z)-([0-9a-f]{{64}})")
_TIME_STEP_NS: Final = 1_000
_DIGEST_SIZE: Final = 32


class DamagedFileError(StoreError):
    """A file of the store differs from what was written."""


DAMAGE: Final = (DamagedFileError, MissingFileError, BackupDamagedError)
"""The errors that are about one file, and not about the whole store."""


class Identity(msgspec.Struct, frozen=True):
    """Which store this is, and of which cluster."""

    format: int
    id: str
    genesis: bytes


class Backup(NamedTuple):
    """A finished backup. `folder` is "" if it is all that the address names."""

    created_ns: int
    """The TIME in its name. `Store.made_ns` has its date."""
    snapshot_index: int
    folder: str

    def file(self, name: str) -> str:
        """Return the name of one of its files in the store."""
        return f"{self.folder}/{name}".lstrip("/")


class Segment(NamedTuple):
    """A file with the entries from `first` to `last`."""

    first: int
    last: int
    name: str


class TablesCopy(NamedTuple):
    """A copy of the web tables."""

    created_ns: int
    name: str
    blake3: str
    written_ns: int
    """By another clock than the TIME in its name, which is later after a clock was ahead."""


class Store:
    """Reads and writes the parts of a store. A single backup reads as a store with nothing else."""

    def __init__(self, files: Files) -> None:
        self.files: Final = files
        self.address: Final = files.address

    def identity(self) -> Identity | None:
        """Return the store's identity; None for a single backup, or where nothing is."""
        try:
            found = msgspec.json.decode(self.files.read(IDENTITY), type=Identity)
        except MissingFileError:
            return None
        except msgspec.DecodeError as error:
            raise DamagedFileError(f"{self.address}/{IDENTITY} is damaged") from error
        if found.format != _FORMAT:
            raise StoreError(f"a newer version of Quorumbook wrote {self.address}: install that")
        return found

    def create(self, genesis: bytes, store_id: str = "") -> Identity:
        """Make this the store of a cluster, with a new id unless one is given."""
        self.files.create()
        for backup in self.backups()[-1:]:  # The store has lost its identity.
            if self.manifest(backup).genesis_hash != blake3(genesis).hexdigest():
                raise StoreError(f"{self.address} has the backups of another cluster")
        identity = Identity(_FORMAT, store_id or new_store_id(), genesis)
        self.files.write(IDENTITY, msgspec.json.encode(identity))
        return identity

    def backups(self) -> list[Backup]:
        """Return the finished backups, oldest first: by their place in the log, then by name."""
        found = (_BACKUP.fullmatch(file.name) for file in self.files.below(BACKUPS))
        backups = [Backup(_time_in(one[2]), int(one[3]), one[1]) for one in found if one]
        return sorted(backups, key=lambda one: one.snapshot_index)

    def required_backups(self) -> list[Backup]:
        """Return the same, or the single backup at this address. Raises StoreError for none."""
        if found := self.backups():
            return found
        try:
            manifest = self.manifest(Backup(0, 0, ""))
        except MissingFileError:
            raise StoreError(
                f"{self.address} holds no {MANIFEST_NAME} and no {BACKUPS}/ with one: there is no "
                "finished backup"
            ) from None
        return [Backup(manifest.created_ns, manifest.snapshot_index, "")]

    def place_of(self, backup: Backup) -> str:
        """Return the address that names only this backup."""
        return f"{self.address}/{backup.folder}".removesuffix("/")

    def manifest(self, backup: Backup) -> BackupManifest:
        """Return what a backup contains."""
        content = self.files.read(backup.file(MANIFEST_NAME))
        return decode_manifest(Path(backup.folder or self.address), content)

    def made_ns(self, backup: Backup) -> int:
        """Return when a backup was made, by the clock of its machine."""
        try:
            return self.manifest(backup).created_ns
        except DAMAGE:
            return backup.created_ns

    def is_whole(self, backup: Backup) -> bool:
        """Return whether all files of a backup are there with their sizes, without reading them."""
        try:
            return self._has_files(backup, self.manifest(backup))
        except DAMAGE:
            return False

    def _has_files(self, backup: Backup, manifest: BackupManifest) -> bool:
        sizes = {file.name: file.size for file in self.files.below(backup.folder)}
        return all(sizes.get(backup.file(one.path)) == one.size for one in manifest.files)

    def _next_time(self, now_ns: int) -> int:
        """Return the TIME for a new backup or copy."""
        begun = (_FOLDER.match(file.name) for file in self.files.below(BACKUPS))
        times = [_time_in(one[2]) for one in begun if one]
        times += [one.created_ns for one in self.tables_copies()[-1:]]
        return _time_in(_time_text(max(now_ns, max(times, default=0) + _TIME_STEP_NS)))

    def add_backup(self, folder: Path, manifest: BackupManifest) -> Backup:
        """Upload a backup and delete its local files. It counts once all of it was read back."""
        time_ns, index = self._next_time(manifest.created_ns), manifest.snapshot_index
        backup = Backup(time_ns, index, f"{BACKUPS}/{_time_text(time_ns)}-{index}")
        for file in manifest.files:
            self.files.write(backup.file(file.path), folder / file.path)
            self.check(backup.file(file.path), file.blake3)
            (folder / file.path).unlink()
        if not self._has_files(backup, manifest):
            raise StoreError(f"{self.place_of(backup)} has lost files during its upload")
        self.files.write(backup.file(MANIFEST_NAME), folder / MANIFEST_NAME)
        self.manifest(backup)
        return backup

    def fetch_backup(self, backup: Backup, folder: Path, *, whole: bool = True) -> BackupManifest:
        """Download a backup to a new folder and check it; unless `whole`, only the node's part."""
        manifest = self.manifest(backup)
        (folder / "journal").mkdir(mode=0o700, parents=True)
        for file in manifest.files:
            if whole or file.is_of_node:
                self.fetch(backup.file(file.path), file.blake3, folder / file.path)
        (folder / MANIFEST_NAME).write_bytes(self.files.read(backup.file(MANIFEST_NAME)))
        return manifest

    def fetch(self, name: str, digest: str, target: Path) -> None:
        """Download a file. Raises DamagedFileError unless it has this blake3."""
        target.touch(0o600)
        with target.open("wb") as file:
            self.check(name, digest, file.write)

    def check(self, name: str, digest: str, take: Callable[[bytes], object] = len) -> None:
        """Read a file and pass its parts on. Raises DamagedFileError unless it has this blake3."""
        hasher = blake3()
        for part in self.files.parts(name):
            hasher.update(part)
            take(part)
        if hasher.hexdigest() != digest:
            raise DamagedFileError(f"{self.address}/{name} differs from what was written")

    def segments(self) -> list[Segment]:
        """Return the files of the log by their first index. Those of two nodes overlap."""
        return [
            Segment(int(found[1]), int(found[2]), file.name)
            for file in self.files.below(LOG)
            if (found := _SEGMENT.fullmatch(file.name))
        ]

    def add_segment(self, entries: Sequence[JournalEntry]) -> Segment:
        """Upload entries whose indexes have no gap."""
        body = zlib.compress(msgspec.msgpack.encode(entries), 1)
        first, last = entries[0].index, entries[-1].index
        segment = Segment(first, last, f"{LOG}/{first:020}-{last:020}")
        try:
            self.files.write(segment.name, blake3(body).digest() + body)
        except LockedFileError:  # Another node's program, or an earlier try, may have written it.
            with suppress(*DAMAGE):
                if self.entries_in(segment) == list(entries):
                    return segment
            raise
        return segment

    def entries_in(self, segment: Segment) -> list[JournalEntry]:
        """Return the entries of a file. Raises DamagedFileError."""
        content = self.files.read(segment.name)
        digest, body = content[:_DIGEST_SIZE], content[_DIGEST_SIZE:]
        if blake3(body).digest() == digest:
            entries = msgspec.msgpack.decode(zlib.decompress(body), type=list[JournalEntry])
            if (entries[0].index, entries[-1].index) == (segment.first, segment.last):
                return entries
        raise DamagedFileError(f"{self.address}/{segment.name} differs from what was written")

    def last_stamp_ns(self) -> int:
        """Return the log's time in its last file; 0 if that has none. Raises DamagedFileError."""
        newest = max(self.segments(), key=lambda one: one.last, default=None)
        return max(map(stamp_of, self.entries_in(newest))) if newest else 0

    def tables_copies(self) -> list[TablesCopy]:
        """Return the copies of the web tables, oldest first."""
        return [
            TablesCopy(_time_in(found[1]), file.name, found[2], file.written_ns)
            for file in self.files.below(DATABASE)
            if (found := _TABLES.fullmatch(file.name))
        ]

    def add_tables_copy(self, file: Path, created_ns: int) -> int:
        """Upload a copy of the web tables, and return the TIME in its name."""
        time_ns = self._next_time(created_ns)
        self.files.write(f"{DATABASE}/{_time_text(time_ns)}-{hash_file(file).hex()}", file)
        return time_ns

    def trials(self) -> dict[str, int]:
        """Return when backups last passed a trial, by their folders."""
        return {
            BACKUPS + file.name.removeprefix(TRIALS): file.written_ns
            for file in self.files.below(TRIALS)
        }

    def note_trial(self, backup: Backup) -> None:
        """Record that a backup has passed a trial now."""
        self.files.write(trial_name(backup.folder), b"")

    def writers(self) -> set[str]:
        """Return the fingerprints of the cluster keys whose nodes have this store's log."""
        return {file.name.removeprefix(f"{_WRITERS}/") for file in self.files.below(_WRITERS)}

    def note_writer(self, fingerprint: str) -> None:
        """Add one of them."""
        if fingerprint not in self.writers():
            self.files.write(f"{_WRITERS}/{fingerprint}", b"")


def new_store_id() -> str:
    """Return an id that no other store has."""
    return os.urandom(16).hex()


def open_store(address: str) -> Store:
    """Return the store in a folder or at s3://BUCKET/PREFIX. Raises StoreError."""
    if not address.strip():
        raise StoreError("name a folder or s3://BUCKET/PREFIX for the backups")
    if not is_address(address):
        return Store(FolderFiles(Path(address)))
    if not address.lower().startswith("s3://"):
        raise StoreError(
            "backups are in a folder or at s3://BUCKET/PREFIX; the address of an S3 server "
            "belongs into AWS_ENDPOINT_URL"
        )
    try:
        from quorumbook.cluster.backups.s3 import S3Files
    except ModuleNotFoundError as error:
        raise StoreError("S3 needs another package: pip install 'quorumbook[s3]'") from error
    return Store(S3Files(address, os.environ))


def is_of_backup(name: str) -> bool:
    """Return whether a file is in the folder of a backup, finished or not."""
    return _FOLDER.match(name) is not None


def trial_name(folder: str) -> str:
    """Return the name of the file that records the trial of the backup in a folder."""
    return TRIALS + folder.removeprefix(BACKUPS)


def ranges_of(segments: Iterable[Segment]) -> list[tuple[int, int]]:
    """Return first and last index of each stretch of the log that has no gap."""
    ranges: list[tuple[int, int]] = []
    for one in segments:
        if ranges and one.first <= ranges[-1][1] + 1:
            ranges[-1] = (ranges[-1][0], max(ranges[-1][1], one.last))
        else:
            ranges.append((one.first, one.last))
    return ranges


def gaps_in(ranges: Iterable[tuple[int, int]], first: int, last: int) -> list[tuple[int, int]]:
    """Return the stretches from `first` to `last` that `ranges_of` did not find."""
    gaps = []
    for begin, end in (*ranges, (last + 1, last + 1)):
        if first < min(begin, last + 1):
            gaps.append((first, min(begin - 1, last)))
        first = max(first, end + 1)
    return gaps


def _time_text(time_ns: int) -> str:
    return moment_of(time_ns, UTC).strftime(_TIME)


def _time_in(text: str) -> int:
    return nanoseconds_of(datetime.strptime(text, _TIME).replace(tzinfo=UTC))
