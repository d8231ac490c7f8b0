"""Loads the history from a file of pg_dump into a database that is in use, without a superuser.

pg_restore commits each table's rows and each index by itself. So after an interruption, the
database shows what is missing. The dump's web tables, owners and grants are left out: the backups
have newer web tables, and the roles' setup decides the rights.
"""

import os
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.client.history.database import MAINTENANCE_LIMITS, Database, DatabaseError
from quorumbook.client.history.source import LOADING
from quorumbook.cluster.operations.launch.upkeep import loading_mark
from quorumbook.cluster.operations.launch.upkeep.postgresql_programs import Programs
from quorumbook.cluster.runtime.output.failure import DeploymentError

APPLICATION: Final = "quorumbook load"
JOBS: Final = min(8, max(2, os.cpu_count() or 2))
_LINE: Final = re.compile(r"^\d+; \d+ \d+ ([A-Z]+(?: [A-Z]+)*) (\S+) (.*)$", re.MULTILINE)
_TABLES: Final = ("TABLE", "FOREIGN TABLE", "TABLE ATTACH")
_ROWS: Final = "TABLE DATA"
_INDEXES: Final = ("INDEX", "CONSTRAINT")
_ATTACH: Final = "INDEX ATTACH"
_SET_UP_ALREADY: Final = re.compile(rf"(TABLE |COLUMN )?(web_|schema_versions|{LOADING})")
_AS_OWNER: Final = ("--no-owner", "--no-acl", "--no-tablespaces", "--no-comments")


class _Entry(NamedTuple):
    """A line of `pg_restore --list`."""

    line: str
    kind: str
    schema: str
    names: list[str]
    """Its own, or its table's and then its own. Its owner's comes last."""

    @property
    def is_history(self) -> bool:
        is_named = re.fullmatch("history_[a-z0-9_]+", self.names[0]) and self.names[0] != LOADING
        kinds = (*_TABLES, _ROWS, *_INDEXES, _ATTACH)
        return bool(is_named) and self.schema == "public" and self.kind in kinds

    @property
    def is_other(self) -> bool:
        """Whether it is an administrator's own, or the copy of a rewind."""
        schema = self.names[0] if self.kind == "SCHEMA" else self.schema
        if schema == "public":
            is_ours = self.is_history or _SET_UP_ALREADY.match(" ".join(self.names))
            return not is_ours and self.kind not in {"SCHEMA", "ACL", "DEFAULT ACL", "COMMENT"}
        return schema != "-" and not schema.startswith("quorumbook")


class DumpArchive:
    """A downloaded dump. Its methods raise DeploymentError, DatabaseError, OSError."""

    def __init__(self, file: Path, address: str, database: Database) -> None:
        """Load into the `database` at `address`. Small files are written beside `file`."""
        self._file, self._database = file, database
        self._programs = Programs(address, APPLICATION)
        listed = _LINE.finditer(self._programs.text("pg_restore", "--list", file))
        self._entries = [_Entry(one[0], one[1], one[2], one[3].split(" ")) for one in listed]

    def load(
        self, show: Callable[[str], None], warn: Callable[[str], None], check: Callable[[], None]
    ) -> None:
        """Add what a database with the loading mark lacks, and note that it has the dump.

        While rows and indexes load, `check` may raise an error to stop that.
        """
        self._end_earlier_sessions()
        loading = loading_mark.read_loading(self._database)
        assert loading is not None
        if not loading.has_tables:
            show("creating the tables")
            self._create_tables()
        self._load_in_parallel(show, check)
        show("collecting statistics")
        self._analyze()
        try:
            self._in_one_transaction([one for one in self._entries if one.is_other])
        except DeploymentError as error:
            warn(f"what the dump has beside the history is left out: {error}")
        self._in_one_transaction(
            self._of(_ATTACH),
            *self._versions(),
            f"UPDATE public.{LOADING} SET has_dump = true",  # noqa: S608
        )

    def _of(self, *kinds: str) -> list[_Entry]:
        return [one for one in self._entries if one.is_history and one.kind in kinds]

    def _end_earlier_sessions(self) -> None:
        """End what a killed load has left running, which could load a table twice."""
        with self._database.transaction() as transaction:
            earlier = (
                "FROM pg_stat_activity WHERE application_name = ? AND datname = current_database()"
            )
            transaction.rows(f"SELECT pg_terminate_backend(pid, 30000) {earlier}", (APPLICATION,))
        with self._database.transaction() as transaction:
            if transaction.row(f"SELECT 1 {earlier}", (APPLICATION,)):
                raise DeploymentError("the sessions of an earlier load have not ended: try again")

    def _create_tables(self) -> None:
        with self._database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
            servers = {
                name for (name,) in transaction.rows("SELECT srvname FROM pg_foreign_server")
            }
            loading_mark.drop_history(transaction)
        named = {one.names[0] for one in self._entries if one.kind == "SERVER"}
        if self._of("FOREIGN TABLE") and named and not named & servers:
            raise DeploymentError(
                f"some months are on other servers: {', '.join(sorted(named))}. Create these "
                "servers and their user mappings again, as docs/operate/history.md shows"
            )
        self._in_one_transaction(
            self._of(*_TABLES),
            f"UPDATE public.{LOADING} SET has_tables = true",  # noqa: S608
        )

    def _load_in_parallel(self, show: Callable[[str], None], check: Callable[[], None]) -> None:
        wanted = self._of(_ROWS, *_INDEXES)
        missing = [one for one in wanted if self._prepare(one)]

        def watch(messages: str) -> None:
            check()
            done = len(wanted) - len(missing) + messages.count("pg_restore: finished item")
            step = f"{done} of {len(wanted)} tables and indexes are loaded"
            with suppress(DatabaseError), self._database.transaction(read_only=True) as transaction:
                ((size,),) = transaction.rows("SELECT pg_database_size(current_database())")
                step += f", and the database has {size / 1e9:.1f} GB"
            show(step)

        if missing:
            watch("")
            options = (f"--jobs={JOBS}", "--exit-on-error", "--verbose", *self._programs.login)
            self._programs.run(*self._restoring(missing), *options, watch=watch)

    def _prepare(self, entry: _Entry) -> bool:
        """Return whether an entry is missing. If so, free the room of an interrupted attempt."""
        with self._database.transaction(limits=MAINTENANCE_LIMITS) as transaction:
            if entry.kind != _ROWS:  # A key has an index of its own name.
                return not transaction.has_table(entry.names[entry.kind == "CONSTRAINT"])
            if transaction.row(f"SELECT 1 FROM ONLY {entry.names[0]} LIMIT 1"):  # noqa: S608
                return False
            transaction.execute(f"TRUNCATE ONLY {entry.names[0]}")
            return True

    def _analyze(self) -> None:
        """Without statistics, the first queries could read whole tables."""
        for entry in self._of(_ROWS):
            # The orders' statistics include moved months, whose server may be down.
            with (
                suppress(DatabaseError),
                self._database.transaction(limits=MAINTENANCE_LIMITS) as transaction,
            ):
                transaction.execute(f"ANALYZE {entry.names[0]}")

    def _versions(self) -> list[str]:
        """Return the statements that note which migrations the dump's history has had."""
        rows = [one for one in self._entries if (one.kind, one.schema) == (_ROWS, "public")]
        table = [one for one in rows if one.names[0] == "schema_versions"]
        text = self._programs.text(*self._restoring(table), "--file=-") if table else ""
        return [
            (
                "CREATE TABLE IF NOT EXISTS public.schema_versions "
                "(name TEXT PRIMARY KEY, version BIGINT NOT NULL)"
            ),
            *(
                f"INSERT INTO public.schema_versions VALUES ('{name}', {version})"  # noqa: S608
                for name, version in re.findall(r"(?m)^(history\w*)\t(\d+)$", text)
            ),
        ]

    def _in_one_transaction(self, entries: Sequence[_Entry], *statements: str) -> None:
        script, commands = (
            self._file.with_name("part.sql"),
            [f"--command={one}" for one in statements],
        )
        try:
            if entries:
                self._programs.run(*self._restoring(entries), f"--file={script}")
                commands.insert(0, f"--file={script}")
            if commands:
                options = ("--no-psqlrc", "--single-transaction", "--set=ON_ERROR_STOP=1")
                self._programs.run("psql", *options, *self._programs.login, *commands)
        finally:
            script.unlink(missing_ok=True)

    def _restoring(self, entries: Sequence[_Entry]) -> list[str | Path]:
        """Return the command that restores only some entries."""
        listed = self._file.with_name("entries.txt")
        listed.write_text("".join(f"{one.line}\n" for one in entries))
        return ["pg_restore", *_AS_OWNER, f"--use-list={listed}", self._file]
