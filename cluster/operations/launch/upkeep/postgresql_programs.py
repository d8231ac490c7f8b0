"""Runs PostgreSQL's own programs against an address, which may name several hosts."""

import os
import subprocess
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import IO, Final

from quorumbook.client.history.database import open_database
from quorumbook.client.history.server_identity import demanding_proof
from quorumbook.cluster.runtime.output.failure import DeploymentError

_DEFAULTS: Final = {
    "connect_timeout": "10",
    # Without these, a program would wait for hours for a server whose machine has died.
    "keepalives_idle": "10",
    "keepalives_interval": "5",
    "keepalives_count": "6",
}
_WATCH_SECONDS: Final = 2.0
_TOO_OLD: Final = ("version mismatch", "unsupported version")


class Programs:
    """pg_dump, pg_restore and psql. Methods raise DeploymentError with the program's reason."""

    def __init__(self, address: str, application: str) -> None:
        """Log in with `application` as the name of the sessions. Raises DatabaseError."""
        from psycopg.conninfo import conninfo_to_dict, make_conninfo

        with closing(open_database(address)) as database, database.transaction() as one:
            self._version = int(one.rows("SHOW server_version_num")[0][0]) // 10_000
        settings = {**_DEFAULTS, **conninfo_to_dict(address), "application_name": application}
        settings = demanding_proof(settings)
        # Debian keeps each version apart. pg_dump refuses a newer server, and an older server
        # refuses what a newer pg_restore sends.
        path = f"/usr/lib/postgresql/{self._version}/bin:{os.environ.get('PATH', os.defpath)}"
        self._variables = {"PATH": path, "LC_ALL": "C"}
        if password := settings.pop("password", ""):  # Everybody can read a process's arguments.
            self._variables["PGPASSWORD"] = str(password)
        self.login: Final = ("--no-password", f"--dbname={make_conninfo('', **settings)}")
        """The arguments that name the database."""

    def output(self, *words: str | Path) -> Iterator[bytes]:
        """Yield a program's output. Closing the iterator ends the program."""
        with self._running(words, subprocess.PIPE) as (process, _):
            assert process.stdout is not None
            while part := process.stdout.read(1 << 20):
                yield part

    def text(self, *words: str | Path) -> str:
        """Return a program's short output."""
        return b"".join(self.output(*words)).decode(errors="replace")

    def run(self, *words: str | Path, watch: Callable[[str], None] = lambda _: None) -> None:
        """Run a program. Every few seconds, `watch` gets all its messages so far."""
        with self._running(words, subprocess.DEVNULL) as (process, messages):
            while process.poll() is None:
                try:
                    process.wait(_WATCH_SECONDS)
                except subprocess.TimeoutExpired:
                    watch(_text_of(messages))

    @contextmanager
    def _running(
        self, words: tuple[str | Path, ...], output: int
    ) -> Iterator[tuple[subprocess.Popen[bytes], IO[bytes]]]:
        package = f"apt install postgresql-client-{self._version}"
        with NamedTemporaryFile() as messages:
            try:
                process = subprocess.Popen(
                    words,
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=messages,
                    env=self._variables,
                )
            except FileNotFoundError:
                raise DeploymentError(f"{words[0]} is missing: {package}") from None
            with process:
                try:
                    yield process, messages
                except BaseException:
                    process.terminate()  # pg_restore then ends its workers, too.
                    raise
            if process.returncode:
                lines = _text_of(messages).splitlines()
                errors = [one for one in lines if "error:" in one.lower()] or lines[-1:]
                reason = " ".join(errors[:2]) or f"exit code {process.returncode}"
                advice = f". It needs: {package}" * any(one in reason for one in _TOO_OLD)
                raise DeploymentError(f"{words[0]} has failed: {reason}{advice}")


def _text_of(file: IO[bytes]) -> str:
    """Read by the name, because the program writes at the position of the open file."""
    return Path(file.name).read_text(errors="replace")
