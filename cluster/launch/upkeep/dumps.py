"""Copies PostgreSQL into the bucket, because the nodes' backups lack the older history.

STORE-dumps/postgresql/TIME.dump    the output of pg_dump, encrypted with the backup key
STORE-dumps/postgresql/TIME.hash    its hash, authenticated with the machine's own key

Loading a dump runs its SQL as the superuser. Every operator has the backup key, so only the second
file shows that the database's machine has written it.
"""

import dataclasses
import hmac
import os
import subprocess
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing, suppress
from tempfile import TemporaryFile
from typing import IO, Final

from blake3 import blake3

from quorumbook.client.history.database import open_database
from quorumbook.cluster.backups import backup_key
from quorumbook.cluster.backups.encryption import EncryptedFiles
from quorumbook.cluster.backups.files import DamagedFileError, LockedFileError, MissingFileError
from quorumbook.cluster.backups.store import open_files
from quorumbook.cluster.launch.kept_secrets import read_kept
from quorumbook.cluster.launch.machine import Machine
from quorumbook.cluster.launch.people import Person
from quorumbook.cluster.launch.upkeep.reporter import DUMPED
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.config.durable_files import remove, write_whole

PERIOD_SECONDS: Final = 7 * 86_400
"""The backups have the log of 14 days, which fills the gap after a dump."""
_KEPT: Final = 3
_FOLDER: Final = "postgresql"
_DROP_WEB_TABLES: Final = """
SET client_min_messages = warning;
DO $$ DECLARE name text; BEGIN
  FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename ~ '^web_'
  LOOP EXECUTE format('DROP TABLE IF EXISTS public.%I CASCADE', name); END LOOP;
END $$;
DELETE FROM schema_versions WHERE split_part(name, '_', 1) = 'web';
"""
"""The backups have newer copies of these tables, whose rows would not replace the dump's."""


def is_due(machine: Machine) -> bool:
    """Return whether the last dump is a week old."""
    return time.time() - (machine.reported / DUMPED).stat().st_mtime >= PERIOD_SECONDS


def dump_database(machine: Machine) -> str:
    """Write a dump, and return its address. Raises DeploymentError, OSError."""
    variables, key = machine.variables("backup.env"), read_kept(machine).dump_key
    if not key or backup_key.VARIABLE not in variables:
        raise DeploymentError("only the machine with the database and the recorder makes dumps")
    store, line = variables["QUORUMBOOK_BACKUPS"], variables[backup_key.VARIABLE]
    address = Dumps(store, line, variables, key).write(_Output())
    (machine.reported / DUMPED).touch()
    return address


class Dumps:
    """The dumps that belong to one store of backups. Methods raise DeploymentError, OSError."""

    def __init__(self, store: str, line: str, variables: Mapping[str, str], key: bytes) -> None:
        """Take the `line` of the backup key, and the machine's own `key`."""
        cipher = dataclasses.replace(backup_key.parse_key(line, "backup.env"), encrypts=True)
        self._plain = open_files(f"{store.rstrip('/')}-dumps", variables)
        self._plain.create()
        self._files, self._key = EncryptedFiles(self._plain, cipher), key

    def write(self, parts: Iterable[bytes]) -> str:
        """Upload a dump, and delete old ones. It needs no room on the disk."""
        name, hashed = f"{_FOLDER}/{time.time_ns()}", _Hashed(parts)
        self._files.write(f"{name}.dump", hashed)
        if not hashed.digest:
            raise DeploymentError("the dump has ended early")
        self._plain.write(f"{name}.hash", self._authenticated(name, hashed.digest))
        with suppress(LockedFileError):  # A later run deletes it, when Object Lock allows that.
            for old in list(self._own())[_KEPT:][::-1]:
                self._plain.delete([f"{old}.dump", f"{old}.hash"])
        return f"{self._files.address}/{name}.dump"

    def fetch_newest(self, target: IO[bytes], person: Person) -> bool:
        """Download the newest dump that is authentic and whole; return False if there is none."""
        for name, digest in self._own().items():
            target.seek(0)
            target.truncate()
            hashed = _Hashed(self._files.parts(f"{name}.dump"))
            with suppress(DamagedFileError, MissingFileError):
                target.writelines(hashed)
            if hashed.digest == digest:
                target.flush()
                target.seek(0)
                return True
            person.warn(f"{name}.dump is damaged or forged, and is left out")
        return False

    def load_newest(self, machine: Machine, person: Person) -> None:
        """Give a new database the history, unless its administrator has loaded one."""
        unfinished = machine.progress / "dump-unfinished"
        with closing(open_database(machine.database())) as database, database.transaction() as one:
            if one.has_table("history_log") and not unfinished.exists():
                return
        with TemporaryFile(dir=machine.progress) as dump:
            if not self.fetch_newest(dump, person):
                person.tell("The bucket has no dump of the history.")
                return
            write_whole(unfinished, b"")
            options = ("--clean", "--if-exists", "--create", "--exit-on-error")
            list(_as_postgres("pg_restore", *options, "--dbname=postgres", given=dump))
        list(_as_postgres("psql", "-qX", "-c", _DROP_WEB_TABLES, "quorumbook"))
        remove(unfinished)
        person.tell("The history was loaded from the newest dump.")

    def _own(self) -> dict[str, bytes]:
        """Return the hashes of this machine's dumps by name, the newest first."""
        found = {}
        for file in reversed(self._plain.below(_FOLDER)):
            name, _, ending = file.name.rpartition(".")
            if ending == "hash":
                content = next(self._plain.parts(file.name), b"")
                if hmac.compare_digest(content, self._authenticated(name, content[:32])):
                    found[name] = content[:32]
        return found

    def _authenticated(self, name: str, digest: bytes) -> bytes:
        return digest + blake3(digest + name.encode(), key=self._key).digest()


class _Hashed:
    """Passes parts on. `digest` is set only once the last one has passed."""

    def __init__(self, parts: Iterable[bytes]) -> None:
        self._parts, self.digest = parts, b""

    def __iter__(self) -> Iterator[bytes]:
        hasher, self.digest = blake3(), b""
        for part in self._parts:
            hasher.update(part)
            yield part
        self.digest = hasher.digest()


class _Output:
    """A dump. If an upload is repeated, pg_dump runs again."""

    def __iter__(self) -> Iterator[bytes]:
        # An outdated time of use could end an API key that has open orders.
        without = "--exclude-table-data=web_key_uses"
        return _as_postgres("pg_dump", "--format=custom", without, "quorumbook")


def _as_postgres(*words: str, given: IO[bytes] | None = None) -> Iterator[bytes]:
    """Yield the output of a program that logs in as the database's superuser."""
    with subprocess.Popen(
        words,
        stdin=given or subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        user="postgres",
        group="postgres",
        extra_groups=[],
        cwd="/",
        env={"PATH": os.defpath},
    ) as process:
        assert process.stdout is not None
        while part := process.stdout.read(1 << 20):
            yield part
    if process.returncode:
        raise DeploymentError(f"{words[0]} has failed with exit code {process.returncode}")
