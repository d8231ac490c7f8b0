"""Copies PostgreSQL into the bucket, because the nodes' backups lack the older history.

STORE-dumps/postgresql/TIME.dump      the first piece of pg_dump's output
STORE-dumps/postgresql/TIME.dump.N    each further piece. All are encrypted with the backup key
STORE-dumps/postgresql/TIME.hash      the pieces' hashes, authenticated with the machine's own key

Each piece is a small file, so no dump meets S3's limits on the parts or the size of a file. Earlier
versions wrote one piece of any size.

Loading a dump runs its SQL as the database's owner. Every operator has the backup key, so only the
last file shows that the database's machine has written it.
"""

import dataclasses
import hmac
import math
import shutil
import time
from collections.abc import Callable, Generator, Iterable, Mapping
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from typing import IO, Final, NamedTuple

from blake3 import blake3

from quorumbook.client.history.database import Database, DatabaseError, open_database
from quorumbook.client.history.source import require_loaded
from quorumbook.cluster.operations.launch.kept_secrets import read_kept
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.upkeep import loading_mark
from quorumbook.cluster.operations.launch.upkeep.dump_archive import DumpArchive
from quorumbook.cluster.operations.launch.upkeep.postgresql_programs import Programs
from quorumbook.cluster.operations.launch.upkeep.reporter import DUMPED
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.encryption import EncryptedFiles, blocks_of
from quorumbook.cluster.services.backups.files import (
    DamagedFileError,
    LockedFileError,
    MissingFileError,
    StoreError,
)
from quorumbook.cluster.services.backups.store import open_files
from quorumbook.config.durable_files import make_folder, replace

PERIOD_SECONDS: Final = 7 * 86_400
"""The backups have the log of 14 days, which fills the gap after a dump."""
PIECE_BYTES: Final = 32 << 20
WHOLE: Final = "whole.dump"
"""The downloaded dump, in `load_folder`."""
_KEPT: Final = 3
_FOLDER: Final = "postgresql"
_HASH_BYTES: Final = 32
_HASH_FILE_BYTES_MOST: Final = 1 << 28
"""Enough for 256 TiB. A larger file is somebody else's, and must not fill the memory."""
_ABANDONED_NS: Final = 3 * 86_400 * 10**9
"""No dump runs for so long, because its unit ends it."""
_SPARE_BYTES: Final = 2 << 30
_UNREADABLE: Final = """
    SELECT format('%I.%I', nspname, relname),
        starts_with(relname, 'history_') AND nspname = 'public'
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p', 'S') AND nspname !~ '^(pg_|information_schema$)'
    AND NOT (has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT'))"""
Show = Callable[[str], None]


class Folders(NamedTuple):
    """Where a load needs room."""

    download: Path
    database: Path
    """PostgreSQL's. If it is not on this machine, its room is not checked."""


def is_due(machine: Machine) -> bool:
    """Return whether the last dump is a week old."""
    return time.time() - (machine.reported / DUMPED).stat().st_mtime >= PERIOD_SECONDS


def load_folder(machine: Machine) -> Path:
    """Return the folder that exists while the history waits to be loaded."""
    return machine.progress / "history-load"


def own_dumps(machine: Machine) -> Dumps:
    """Return the dumps that a machine writes. Raises DeploymentError, OSError."""
    variables, key = machine.variables("backup.env"), read_kept(machine).dump_key
    if not key or backup_key.VARIABLE not in variables:
        raise DeploymentError("only the machine with the database and the recorder makes dumps")
    return Dumps(variables["QUORUMBOOK_BACKUPS"], variables[backup_key.VARIABLE], variables, key)


def dump_database(machine: Machine) -> str:
    """Write a dump, and return its address. Raises DeploymentError, DatabaseError, OSError."""
    dumps = own_dumps(machine)
    with closing(dump_of(machine.database())) as parts, Progress() as progress:
        address = dumps.write(parts, progress)
    (machine.reported / DUMPED).touch()
    return address


def dump_of(address: str) -> Generator[bytes]:
    """Yield a dump of all that the address's role can read. Raises DeploymentError, DatabaseError.

    A history that is being loaded is refused, because its dump would replace a whole one.
    """
    with closing(open_database(address)) as database, database.transaction() as transaction:
        require_loaded(transaction)
        unreadable = transaction.rows(_UNREADABLE)
    if needed := [name for name, is_history in unreadable if is_history]:
        raise DeploymentError(f"a dump needs the right to read {needed[0]}")
    programs = Programs(address, "quorumbook dump")
    yield from programs.output(
        *("pg_dump", "--format=custom", *programs.login),
        "--compress=1",  # The fastest. PostgreSQL keeps every replaced row until the dump ends.
        "--enable-row-security",  # The recorder's role reads schema_versions through a policy.
        "--exclude-table-data=web_key_uses",  # An outdated time could end a key with open orders.
        *(f"--exclude-table={name}" for name, _ in unreadable),  # Such as a provider's own.
    )


def _ignore(_: str) -> None:
    """Show no progress."""


class Dumps:
    """The dumps that belong to one store of backups. Methods raise DeploymentError, OSError."""

    def __init__(self, store: str, line: str, variables: Mapping[str, str], key: bytes) -> None:
        """Take the `line` of the backup key, and the machine's own `key`."""
        cipher = dataclasses.replace(backup_key.parse_key(line, "backup.env"), encrypts=True)
        self._plain = open_files(f"{store.rstrip('/')}-dumps", variables)
        self._plain.create()
        self._files, self._key = EncryptedFiles(self._plain, cipher), key

    def write(self, parts: Iterable[bytes], show: Show = _ignore) -> str:
        """Upload a dump, and delete old ones. It needs no room on the disk."""
        name, digests = f"{_FOLDER}/{time.time_ns()}", list[bytes]()
        self._delete_abandoned()
        try:
            for number, piece in enumerate(blocks_of(parts, PIECE_BYTES)):
                self._files.write(_piece_name(name, number), piece)
                digests.append(blake3(piece).digest())
                show(f"{number * PIECE_BYTES / 1e9:.1f} GB are uploaded")
        except BaseException:
            with suppress(StoreError, OSError):
                self._plain.delete(_piece_name(name, one) for one in range(len(digests)))
            raise
        self._plain.write(f"{name}.hash", self._authenticated(name, b"".join(digests)))
        with suppress(LockedFileError):  # A later run deletes it, when Object Lock allows that.
            for old, pieces in list(self._own().items())[_KEPT:][::-1]:
                names = (_piece_name(old, one) for one in range(len(pieces)))
                self._plain.delete([f"{old}.hash", *names])
        return f"{self._files.address}/{name}.dump"

    def newest_age_seconds(self) -> float:
        """Return the age of the newest authentic dump; infinite if there is none."""
        name = next(iter(self._own()), None)
        return time.time() - int(name.rpartition("/")[2]) / 1e9 if name else math.inf

    def newest_bytes(self) -> int | None:
        """Return about how large the newest authentic dump is; None if there is none."""
        name = next(iter(self._own()), None)
        files = self._plain.below(_FOLDER)
        return sum(one.size for one in files if one.name.startswith(f"{name}.")) if name else None

    def fetch_newest(self, target: IO[bytes], person: Person, show: Show = _ignore) -> bool:
        """Download the newest dump that is authentic and whole; return False if there is none.

        The pieces that `target` has from an interrupted download are kept.
        """
        for name, digests in self._own().items():
            target.seek(0)
            for number, digest in enumerate(digests):
                show(f"{number} of {len(digests)} pieces of the dump are downloaded")
                if not self._fetch_piece(_piece_name(name, number), digest, target):
                    person.warn(f"{name}.dump is damaged or forged, and is left out")
                    break
            else:
                target.truncate()
                target.flush()
                target.seek(0)
                return True
        return False

    def load_newest(
        self, machine: Machine, person: Person, complete: Callable[[Show], None] | None = None
    ) -> None:
        """Do `load_into` for the database of a server that has joined."""
        folders = Folders(load_folder(machine), machine.root / "var/lib/postgresql")
        self.load_into(machine.database(), folders, person, complete)

    def load_into(
        self,
        address: str,
        folders: Folders,
        person: Person,
        complete: Callable[[Show], None] | None = None,
    ) -> None:
        """Give a new database the history, unless its administrator has loaded one.

        Nobody can use the history until `complete` has returned. After an interruption, this goes
        on where it was. Also raises DatabaseError.
        """
        from quorumbook.cluster.services.history.binding import create_tables

        with closing(open_database(address)) as database, Progress() as progress:
            if loading_mark.read_loading(database) is None and self.newest_bytes() is None:
                person.tell("The bucket has no dump of the history.")
                return
            if not loading_mark.begin_loading(database):
                return
            show = loading_mark.Steps(database, progress)
            try:
                self._load(address, folders, database, person, show)
                show("migrating the tables")
                create_tables(database)
                if complete:
                    complete(show)
            except (DeploymentError, DatabaseError, OSError) as error:
                show.fail(reason_of(error))
                raise
            loading_mark.end_loading(database)
        person.tell("The history was loaded from the newest dump.")

    def _load(
        self, address: str, folders: Folders, database: Database, person: Person, show: Show
    ) -> None:
        loading, file = loading_mark.read_loading(database), folders.download / WHOLE
        assert loading is not None
        if not loading.has_dump:
            if not file.exists():
                with database.transaction() as transaction:  # They may be from another dump.
                    loading_mark.drop_history(transaction)
                self._download(file, person, show)
            check = partial(_require_room, folders.database, 0)
            DumpArchive(file, address, database).load(show, person.warn, check)
        file.unlink(missing_ok=True)

    def _download(self, file: Path, person: Person, show: Show) -> None:
        make_folder(file.parent)
        draft = file.with_name("partial.dump")
        draft.touch(0o600)
        _require_room(file.parent, (self.newest_bytes() or 0) - draft.stat().st_size)
        with draft.open("r+b") as target:
            # An empty history in its place would soon be dumped, and expire the real dumps.
            if not self.fetch_newest(target, person, show):
                raise DeploymentError(
                    f"{self._files.address} has no whole dump. Get its files back from the "
                    "bucket's earlier versions, or run `quorumbook machine load --give-up`"
                )
        replace(draft, file)

    def _fetch_piece(self, name: str, digest: bytes, target: IO[bytes]) -> bool:
        """Put a piece at the target's position, and return whether it is the right one."""
        start = target.tell()
        if blake3(target.read(PIECE_BYTES)).digest() == digest:
            return True
        target.seek(start)
        hasher = blake3()
        try:
            for part in self._files.parts(name):
                hasher.update(part)
                target.write(part)
        except DamagedFileError, MissingFileError:
            return False
        return hasher.digest() == digest

    def _own(self) -> dict[str, list[bytes]]:
        """Return the hashes of the pieces of this machine's dumps by name, the newest first."""
        found = {}
        for file in reversed(self._plain.below(_FOLDER)):
            name, _, ending = file.name.rpartition(".")
            if ending == "hash" and file.size <= _HASH_FILE_BYTES_MOST:
                content = self._plain.read(file.name)
                hashes = content[:-_HASH_BYTES]
                if hmac.compare_digest(content, self._authenticated(name, hashes)):
                    starts = range(0, len(hashes), _HASH_BYTES)
                    found[name] = [hashes[one : one + _HASH_BYTES] for one in starts]
        return found

    def _authenticated(self, name: str, hashes: bytes) -> bytes:
        return hashes + blake3(hashes + name.encode(), key=self._key).digest()

    def _delete_abandoned(self) -> None:
        """Delete the pieces that a killed dump, or an interrupted deletion, has left."""
        files, before_ns = self._plain.below(_FOLDER), time.time_ns() - _ABANDONED_NS
        whole = {one.name.removesuffix(".hash") for one in files if one.name.endswith(".hash")}
        for file in files:
            name, is_piece, _ = file.name.partition(".dump")
            if is_piece and name not in whole and file.written_ns < before_ns:
                with suppress(LockedFileError):
                    self._plain.delete([file.name])


def _require_room(folder: Path, size: int) -> None:
    """Keep a reserve, because a full disk would stop the running site's logins and revocations."""
    if folder.exists() and (lack := size + _SPARE_BYTES - shutil.disk_usage(folder).free) > 0:
        raise DeploymentError(f"the load needs at least {lack / 1e9:.1f} GB more room in {folder}")


def _piece_name(name: str, number: int) -> str:
    return f"{name}.dump.{number}" if number else f"{name}.dump"
