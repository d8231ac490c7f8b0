"""Points a stopped cluster at SQLite or PostgreSQL, and saves or loads the latter."""

import json
import re
import subprocess
import tomllib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from tests.support.history.postgresql_server import PostgresqlServer, find_programs

SQLITE: Final = "../history/history.db"
DUMP: Final = "postgresql.sql"
"""In the cluster's folder."""


def use_database(data: Path, database: str) -> None:
    """Have the recorder and the web process use this database from their next start on."""
    settings = data / "web-1" / "web.toml"
    line = f"database = {json.dumps(database)}"
    settings.write_text(re.sub(r"(?m)^database = .*", lambda _: line, settings.read_text()))
    address = data / "history" / "address"
    address.unlink(missing_ok=True)
    if database != SQLITE:
        address.touch(0o600)
        address.write_text(f"{database}\n")


def web_address(data: Path) -> str:
    """Return host and port of the cluster's web process."""
    return str(tomllib.loads((data / "web-1" / "web.toml").read_text())["listen"])


@contextmanager
def empty_postgresql() -> Iterator[str]:
    """Run a server, and return the address of an empty database."""
    server = PostgresqlServer()
    try:
        server.start()
        yield server.create_database("quorumbook")
    finally:
        server.remove()


def save(address: str, file: Path) -> None:
    """Write a dump as plain SQL, without the commands that only new versions of psql know."""
    lines = _run("pg_dump", "--no-owner", address).splitlines(keepends=True)
    file.write_text("".join(one for one in lines if not re.match(r"\\(un)?restrict ", one)))


def load(address: str, file: Path) -> None:
    """Restore a dump."""
    _run("psql", "--set=ON_ERROR_STOP=1", f"--file={file}", address)


def _run(program: str, *words: str) -> str:
    folder = find_programs()
    assert folder is not None
    return subprocess.run(
        [folder / program, *words], check=True, capture_output=True, text=True
    ).stdout
