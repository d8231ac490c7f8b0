"""A store: the backups of one cluster, its log, and copies of its web tables."""

import os
import re
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec
from blake3 import blake3

from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.backups.encryption import EncryptedFiles, encrypted_size
from quorumbook.cluster.services.backups.files import (
    DamagedFileError,
    Files,
    FolderFiles,
    ForgedFileError,
    LockedFileError,
    MissingFileError,
    StoredFile,
    StoreError,
    is_address,
)
from quorumbook.cluster.services.backups.identity import (
    IDENTITY,
    Identity,
    claimed_identity,
    new_identity,
    require_key,
)
from quorumbook.cluster.services.backups.layout import (
    BACKUP_NAME,
    BACKUPS,
    DATABASE,
    DESCRIPTION_NAME,
    DESCRIPTIONS,
    FOLDER_NAME,
    IDS,
    LOG,
    SEGMENT_NAME,
    TABLES_NAME,
    TRIALS,
    WRITERS,
    Backup,
    Segment,
    TablesCopy,
    is_of_backup,
    time_in,
    time_text,
    trial_name,
)
from quorumbook.cluster.services.backups.signatures import SIGNATURE_SIZE, Signed, is_signed, sign
from quorumbook.node.audit.archive import (
    MANIFEST_NAME,
    SIGNATURE_NAME,
    BackupDamagedError,
    BackupManifest,
    decode_manifest,
    hash_file,
)
from quorumbook.node.audit.past_state import JournalEntry, stamp_of
from quorumbook.node.telemetry.gradual_deletion import delete_gradually

__all__ = [
    "BACKUPS",
    "DAMAGE",
    "TRIALS",
    "Backup",
    "Segment",
    "Store",
    "TablesCopy",
    "gaps_in",
    "is_of_backup",
    "new_store_id",
    "open_files",
    "open_store",
    "ranges_of",
    "sign_backup",
    "trial_name",
]

_TIME_STEP_NS: Final = 1_000
_DIGEST_SIZE: Final = 32


DAMAGE: Final = (DamagedFileError, MissingFileError, BackupDamagedError)
"""The errors that are about one file, and not about the whole store."""


class Store:
    """Reads and writes the parts of a store. A single backup reads as a store with nothing else."""

    def __init__(self, files: Files, key: BackupKey | None = None) -> None:
        """With a key, only what it has signed is ever returned. Listings are not checked."""
        self.key: Final = key
        self.files: Final = files if key is None else EncryptedFiles(files, key)
        self.address: Final = files.address
        self._plain = files
        """For what names the key, and for empty files."""
        self._known_scope: str | None = None

    def identity(self) -> Identity | None:
        """Return the store's identity; None for a single backup, or where nothing is."""
        found = claimed_identity(self._plain)
        if found is not None:
            require_key(found, self.key, self.address)
        return found

    def create(self, genesis: bytes, store_id: str = "", scope: str = "") -> Identity:
        """Make this the store of a cluster, with a new id and scope unless they are given."""
        self.files.create()
        identity = new_identity(
            store_id or new_store_id(), genesis, self.key, scope or new_store_id()
        )
        self.keep_to(identity)
        for backup in self.backups()[-1:]:  # The store has lost its identity.
            if self.manifest(backup).genesis_hash != blake3(genesis).hexdigest():
                raise StoreError(f"{self.address} has the backups of another cluster")
        # Not every server can refuse a second write, so another program may replace the identity.
        with suppress(LockedFileError):
            self._plain.write(f"{IDS}/{identity.id}", b"")
        self._plain.write(IDENTITY, msgspec.json.encode(identity))
        return identity

    def ids(self) -> set[str]:
        """Return the ids that programs have given this store. Anybody who can write may add one."""
        return {file.name.removeprefix(f"{IDS}/") for file in self.files.below(IDS)}

    def keep_to(self, identity: Identity) -> None:
        """Sign and accept only files of the store with this identity from now on."""
        self._known_scope = identity.signed.scope if identity.signed else None

    def _scope(self, key: BackupKey) -> str:
        """Return the scope of the identity; without one, that of the newest genuine backup."""
        if self._known_scope is None and (identity := self.identity()) is not None:
            self.keep_to(identity)
        if self._known_scope is None:
            *others, oldest = reversed(self.backups() or [Backup(0, 0, "")])
            for backup in others:
                with suppress(*DAMAGE):
                    self._known_scope = self._signed_manifest(key, backup)[0].scope
                    return self._known_scope
            self._known_scope = self._signed_manifest(key, oldest)[0].scope
        return self._known_scope

    def backups(self) -> list[Backup]:
        """Return the finished backups, oldest first: by their place in the log, then by name."""
        found = (BACKUP_NAME.fullmatch(file.name) for file in self.files.below(BACKUPS))
        backups = [Backup(time_in(one[2]), int(one[3]), one[1]) for one in found if one]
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
        return decode_manifest(Path(backup.folder or self.address), self._manifest_text(backup))

    def _manifest_text(self, backup: Backup) -> bytes:
        if self.key is None:
            return self.files.read(backup.file(MANIFEST_NAME))
        signed, content = self._signed_manifest(self.key, backup)
        if signed.scope != self._scope(self.key):
            raise ForgedFileError(self.place_of(backup), self.key.name)
        return content

    def _signed_manifest(self, key: BackupKey, backup: Backup) -> tuple[Signed, bytes]:
        name = backup.file(MANIFEST_NAME)
        content = self.files.read(name)
        with suppress(*DAMAGE):
            signed = self.signature_of(backup)
            # A single backup may have been copied out of a store.
            is_in_place = name == (signed.name if backup.folder else Path(signed.name).name)
            if is_in_place and signed.is_of(key, content):
                return signed, content
        raise ForgedFileError(f"{self.address}/{name}", key.name)

    def signature_of(self, backup: Backup) -> Signed:
        """Return the signature that a backup has, without checking it."""
        name = backup.file(SIGNATURE_NAME)
        try:
            return msgspec.json.decode(self._plain.read(name), type=Signed)
        except msgspec.DecodeError as error:
            raise DamagedFileError(f"{self.address}/{name} is damaged") from error

    def newest_snapshot_index(self) -> int:
        """Return the highest index of a backup, or 0. With a key, only genuine ones count."""
        for backup in reversed(self.backups()):
            with suppress(*DAMAGE):
                return (self.manifest(backup) if self.key else backup).snapshot_index
        return 0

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
        return all(
            sizes.get(backup.file(one.path)) in {one.size, encrypted_size(one.size)}
            for one in manifest.files
        )

    def _next_time(self, now_ns: int) -> int:
        """Return the TIME for a new backup or copy."""
        begun = (FOLDER_NAME.match(file.name) for file in self.files.below(BACKUPS))
        times = [time_in(one[2]) for one in begun if one]
        times += [one.created_ns for one in self.tables_copies()[-1:]]
        return time_in(time_text(max(now_ns, max(times, default=0) + _TIME_STEP_NS)))

    def add_backup(self, folder: Path, manifest: BackupManifest) -> Backup:
        """Upload a backup and delete its local files. It counts once all of it was read back."""
        time_ns, index = self._next_time(manifest.created_ns), manifest.snapshot_index
        backup = Backup(time_ns, index, f"{BACKUPS}/{time_text(time_ns)}-{index}")
        for file in manifest.files:
            self.files.write(backup.file(file.path), folder / file.path)
            self.check(backup.file(file.path), file.blake3)
            delete_gradually(folder / file.path)  # It is on the journal's disk.
        if not self._has_files(backup, manifest):
            raise StoreError(f"{self.place_of(backup)} has lost files during its upload")
        name, content = backup.file(MANIFEST_NAME), (folder / MANIFEST_NAME).read_bytes()
        if self.key is not None:
            signed = Signed.of(self.key, self._scope(self.key), name, content)
            self._plain.write(backup.file(SIGNATURE_NAME), msgspec.json.encode(signed))
        self.files.write(name, content)
        self.manifest(backup)
        return backup

    def fetch_backup(self, backup: Backup, folder: Path, *, whole: bool = True) -> BackupManifest:
        """Download a backup to a new folder and check it; unless `whole`, only the node's part."""
        content = self._manifest_text(backup)  # Only once: the store may change meanwhile.
        manifest = decode_manifest(Path(backup.folder or self.address), content)
        (folder / "journal").mkdir(mode=0o700, parents=True)
        for file in manifest.files:
            if whole or file.is_of_node:
                self.fetch(backup.file(file.path), file.blake3, folder / file.path)
        (folder / MANIFEST_NAME).write_bytes(content)
        return manifest

    def fetch(self, name: str, digest: str, target: Path) -> None:
        """Download a file. Raises DamagedFileError unless it has this blake3."""
        target.touch(0o600)
        with target.open("wb") as file:
            self.check(name, digest, file.write)

    def check(self, name: str, digest: str, take: Callable[[bytes], object] = len) -> None:
        """Read a file and pass its parts on. Raises DamagedFileError unless it has this blake3."""
        if name.startswith(f"{DATABASE}/"):
            self.require_genuine_copy(name)
        hasher = blake3()
        for part in self.files.parts(name):
            hasher.update(part)
            take(part)
        if hasher.hexdigest() != digest:
            raise DamagedFileError(f"{self.address}/{name} differs from what was written")

    def segments(self) -> list[Segment]:
        """Return the files of the log by their first index. Those of two nodes overlap."""
        return sorted(segment for segment, _ in self.scan_log())

    def scan_log(self) -> Iterator[tuple[Segment, StoredFile]]:
        """Yield the files of the log in any order. Five nodes write 600,000 in two weeks."""
        for file in self.files.scan(LOG):
            if found := SEGMENT_NAME.fullmatch(file.name):
                yield Segment(int(found[1]), int(found[2]), file.name), file

    def add_segment(self, entries: Sequence[JournalEntry]) -> Segment:
        """Upload entries whose indexes have no gap."""
        body = zlib.compress(msgspec.msgpack.encode(entries), 1)
        first, last = entries[0].index, entries[-1].index
        segment = Segment(first, last, f"{LOG}/{first:020}-{last:020}")
        head = self._signature(segment.name, body) or blake3(body).digest()
        try:
            self.files.write(segment.name, head + body)
        except LockedFileError:  # Another node's program, or an earlier try, may have written it.
            with suppress(*DAMAGE):
                if self.entries_in(segment) == list(entries):
                    return segment
            raise
        return segment

    def entries_in(self, segment: Segment) -> list[JournalEntry]:
        """Return the entries of a file. Raises DamagedFileError."""
        body = zlib.decompress(self.body_of(segment))
        entries = msgspec.msgpack.decode(body, type=list[JournalEntry])
        if (entries[0].index, entries[-1].index) != (segment.first, segment.last):
            raise DamagedFileError(f"{self.address}/{segment.name} differs from what was written")
        return entries

    def body_of(self, segment: Segment) -> bytes:
        """Return the same, still compressed."""
        content, size = self.files.read(segment.name), SIGNATURE_SIZE if self.key else _DIGEST_SIZE
        head, body = content[:size], content[size:]
        if self.key is None and blake3(body).digest() != head:
            raise DamagedFileError(f"{self.address}/{segment.name} differs from what was written")
        self._require_signed(segment.name, body, head)
        return body

    def _signature(self, name: str, content: bytes) -> bytes:
        return sign(self.key, self._scope(self.key), name, content) if self.key else b""

    def _require_signed(self, name: str, content: bytes, signature: bytes) -> None:
        if self.key and not is_signed(self.key, self._scope(self.key), name, content, signature):
            raise ForgedFileError(f"{self.address}/{name}", self.key.name)

    def last_stamp_ns(self) -> int:
        """Return the log's time in its last file; 0 if that has none. Raises DamagedFileError."""
        newest = max(self.segments(), key=lambda one: one.last, default=None)
        return max(map(stamp_of, self.entries_in(newest))) if newest else 0

    def tables_copies(self) -> list[TablesCopy]:
        """Return the copies of the web tables, oldest first."""
        return [
            TablesCopy(time_in(found[1]), file.name, found[2], file.written_ns)
            for file in self.files.below(DATABASE)
            if (found := TABLES_NAME.fullmatch(file.name))
        ]

    def add_tables_copy(self, file: Path, created_ns: int) -> int:
        """Upload a copy of the web tables, and return the TIME in its name."""
        time_ns = self._next_time(created_ns)
        name = f"{DATABASE}/{time_text(time_ns)}-{hash_file(file).hex()}"
        self.files.write(f"{name}-{self._signature(name, b'').hex()}".removesuffix("-"), file)
        return time_ns

    def require_genuine_copy(self, name: str) -> None:
        """Raise ForgedFileError unless time and hash in the name of a copy are signed."""
        found = TABLES_NAME.fullmatch(name)
        signature = (found and found[3]) or ""
        self._require_signed(name.removesuffix(f"-{signature}"), b"", bytes.fromhex(signature))

    def add_description(self, content: bytes) -> None:
        """Add the exchange's settings, unless they are the newest already."""
        last, digest = self._last_description(), blake3(content).hexdigest()
        if last is None or last[2] != digest:
            name = f"{DESCRIPTIONS}/{int(last[1]) + 1 if last else 1:08}-{digest}"
            self.files.write(f"{name}-{self._signature(name, b'').hex()}", content)

    def newest_description(self) -> bytes:
        """Return those that were added last; nothing if there are none. Raises StoreError."""
        if (last := self._last_description()) is None:
            return b""
        self._require_signed(last[0].rpartition("-")[0], b"", bytes.fromhex(last[3]))
        parts: list[bytes] = []
        self.check(last[0], last[2], parts.append)
        return b"".join(parts)

    def _last_description(self) -> re.Match[str] | None:
        found = (DESCRIPTION_NAME.fullmatch(file.name) for file in self.files.below(DESCRIPTIONS))
        return max(filter(None, found), key=lambda name: name[0], default=None)

    def trials(self) -> dict[str, int]:
        """Return when backups last passed a trial, by their folders."""
        return {
            BACKUPS + file.name.removeprefix(TRIALS): file.written_ns
            for file in self.files.below(TRIALS)
        }

    def note_trial(self, backup: Backup) -> None:
        """Record that a backup has passed a trial now."""
        self._plain.write(trial_name(backup.folder), b"")

    def writers(self) -> set[str]:
        """Return the fingerprints of the cluster keys whose nodes have this store's log."""
        return {file.name.removeprefix(f"{WRITERS}/") for file in self.files.below(WRITERS)}

    def note_writer(self, fingerprint: str) -> None:
        """Add one of them."""
        if fingerprint not in self.writers():
            self._plain.write(f"{WRITERS}/{fingerprint}", b"")


def new_store_id() -> str:
    """Return an id that no other store has."""
    return os.urandom(16).hex()


def sign_backup(folder: Path, key: BackupKey) -> None:
    """Sign a single backup that was just written."""
    signed = Signed.of(key, new_store_id(), MANIFEST_NAME, (folder / MANIFEST_NAME).read_bytes())
    FolderFiles(folder).write(SIGNATURE_NAME, msgspec.json.encode(signed))


def open_store(address: str, key: BackupKey | None = None) -> Store:
    """Return the store in a folder or at s3://BUCKET/PREFIX. Raises StoreError."""
    return Store(open_files(address), key)


def open_files(address: str, environment: Mapping[str, str] = os.environ) -> Files:
    """Return the files at such an address. Raises StoreError."""
    if not address.strip():
        raise StoreError("name a folder or s3://BUCKET/PREFIX for the backups")
    if not is_address(address):
        return FolderFiles(Path(address))
    if not address.lower().startswith("s3://"):
        raise StoreError(
            "backups are in a folder or at s3://BUCKET/PREFIX; the address of an S3 server "
            "belongs into AWS_ENDPOINT_URL"
        )
    try:
        from quorumbook.cluster.services.backups.s3 import S3Files
    except ModuleNotFoundError as error:
        raise StoreError("S3 needs another package: pip install 'quorumbook[s3]'") from error
    return S3Files(address, environment)


def ranges_of(segments: Iterable[Segment]) -> list[tuple[int, int]]:
    """Return first and last index of each stretch of the log that has no gap."""
    # The first pass leaves little to sort if the files come in order, as they usually do.
    return _merged(sorted(_merged((one.first, one.last) for one in segments)))


def _merged(ranges: Iterable[tuple[int, int]]) -> list[tuple[int, int]]:
    merged: list[tuple[int, int]] = []
    for first, last in ranges:
        if merged and merged[-1][0] <= first <= merged[-1][1] + 1:
            merged[-1] = (merged[-1][0], max(merged[-1][1], last))
        else:
            merged.append((first, last))
    return merged


def gaps_in(ranges: Iterable[tuple[int, int]], first: int, last: int) -> list[tuple[int, int]]:
    """Return the stretches from `first` to `last` that `ranges_of` did not find."""
    gaps = []
    for begin, end in (*ranges, (last + 1, last + 1)):
        if first < min(begin, last + 1):
            gaps.append((first, min(begin - 1, last)))
        first = max(first, end + 1)
    return gaps
