"""Connections to PostgreSQL that never wait without a limit, and that work through a pooler.

Nothing is set for a whole session: with PgBouncer, each transaction can get another one.
"""

import math
import os
import re
import threading
import time
from collections.abc import Generator
from concurrent.futures import FIRST_COMPLETED, Future, wait
from contextlib import suppress
from typing import Any, Final, NamedTuple

import psycopg
from psycopg.adapt import Loader
from psycopg.conninfo import conninfo_to_dict

from quorumbook.client.history.driver import WaitLimits
from quorumbook.client.history.server_identity import demanding_proof

_KEEPALIVE: Final = {"keepalives_idle": 10, "keepalives_interval": 3, "keepalives_count": 3}
_REFUSED_LOGIN: Final = re.compile(
    r"authentication failed|no password supplied|pg_hba\.conf|(database|role) \S+ does not exist"
    r"|no such (database|user)|permission denied|not permitted to log in|certificate"
)
_LISTS: Final = ("host", "hostaddr", "port")
_OTHERS_SECONDS: Final = 2.0
"""How long the other servers may take, once a primary has answered."""
_SILENT_SECONDS: Final = 0.1
"""The same for a server that was too slow the last time."""
_TIMELINE: Final = (
    "SELECT system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8) "
    "FROM pg_control_system()"
)
_silent: Final[set[str]] = set()
_newest: Final[dict[tuple[str, int], int]] = {}
"""The highest timeline that this process has used, by the servers and their system identifier."""


class NoAnswerError(psycopg.OperationalError):  # type: ignore[misc, unused-ignore]
    """The server did not answer in time."""


class _IntegerLoader(Loader):  # type: ignore[misc, unused-ignore]
    def load(self, data: Any) -> int:  # noqa: ANN401 - a buffer
        return int(bytes(data))


class LimitedConnection(psycopg.Connection[Any]):  # type: ignore[misc, unused-ignore]
    """Closes itself when an answer takes too long.

    The server's timeouts do not help if the server is frozen, and TCP does not notice that either.
    """

    answer_seconds: float = WaitLimits().connect

    def wait(self, gen: Any, *arguments: Any, **options: Any) -> Any:  # noqa: ANN401 - those of psycopg
        """Wait for the server. Raises NoAnswerError."""
        try:
            return super().wait(_limited(gen, self.answer_seconds), *arguments, **options)
        except NoAnswerError:
            self.close()
            raise

    def begin(self, limits: WaitLimits, *, read_only: bool) -> None:
        """Begin a transaction with its limits, in one round trip."""
        self.answer_seconds = limits.connect
        self.execute(beginning(limits, read_only=read_only), prepare=False)
        self.answer_seconds = limits.statement + limits.grace


def _limited(steps: Generator[Any, Any, Any], seconds: float) -> Generator[Any, Any, Any]:
    """Pass on the steps of one exchange with the server. psycopg resumes them every 0.1 s."""
    deadline = time.monotonic() + seconds
    try:
        awaited = next(steps)
        while True:
            ready = yield awaited
            if not ready and time.monotonic() > deadline:
                raise NoAnswerError(f"no answer within {seconds:g} s")
            awaited = steps.send(ready)
    except StopIteration as end:
        return end.value


def beginning(limits: WaitLimits, *, read_only: bool) -> str:
    """Return the statements that begin a transaction."""
    settings = {
        "statement_timeout": limits.statement,
        "lock_timeout": limits.lock,
        "idle_in_transaction_session_timeout": limits.idle,
    }
    values = {name: math.ceil(seconds * 1_000) for name, seconds in settings.items()}
    if not read_only:  # No timeout frees the locks of a machine that dies in the middle of a COPY.
        values |= {f"tcp_{name}": value for name, value in _KEEPALIVE.items()}
    mode = "REPEATABLE READ READ ONLY" if read_only else "READ COMMITTED READ WRITE"
    local = "".join(f"; SET LOCAL {name} = {value}" for name, value in values.items())
    return f"BEGIN ISOLATION LEVEL {mode}{local}"


def connect(address: str, limits: WaitLimits) -> LimitedConnection:
    """Connect. Settings in the address take precedence over the defaults here."""
    defaults: dict[str, Any] = {"fallback_application_name": "quorumbook", **_KEEPALIVE}
    if "PGCONNECT_TIMEOUT" not in os.environ:
        defaults["connect_timeout"] = math.ceil(limits.connect)
    settings = defaults | conninfo_to_dict(address) | {"client_encoding": "UTF8"}
    if _wants_primary_of_several(settings):
        return _newest_primary(settings, limits)
    return _connect(settings, limits)


def _connect(settings: dict[str, Any], limits: WaitLimits) -> LimitedConnection:
    connection: LimitedConnection = LimitedConnection.connect(
        autocommit=True, **demanding_proof(settings)
    )
    try:
        connection.answer_seconds = limits.connect
        # A pooler makes up the process ID, and may lose prepared statements between transactions.
        if connection.execute("SELECT pg_backend_pid()").fetchone() != (
            connection.info.backend_pid,
        ):
            connection.prepare_threshold = None
    except BaseException:
        connection.close()
        raise
    # Sums of BIGINT are NUMERIC there; the interface has integers only.
    connection.adapters.register_loader("numeric", _IntegerLoader)
    return connection


def is_login_refused(error: Exception) -> bool:
    """Return whether the server refused user, password or database. libpq has no code for it."""
    text = str(error)
    return text.startswith("connection failed") and bool(_REFUSED_LOGIN.search(text))


def is_server_unproven(error: Exception) -> bool:
    """Return whether the server could not log in with channel binding. libpq has no code for it."""
    return bool(re.search("channel binding (is )?required", str(error)))


class _Primary(NamedTuple):
    connection: LimitedConnection
    system: int
    timeline: int


def _wants_primary_of_several(settings: dict[str, Any]) -> bool:
    """Return whether an address names several servers, and needs the one that takes writes."""
    wants_primary = settings.get("target_session_attrs") in {"read-write", "primary"}
    return wants_primary and len(_servers(settings)) > 1


def _servers(settings: dict[str, Any]) -> list[dict[str, str]]:
    """Return each server's part of the lists; none if they do not match, which libpq explains."""
    lists = {name: str(settings[name]).split(",") for name in _LISTS if settings.get(name)}
    count = max(len(lists.get(name, ())) for name in ("host", "hostaddr"))
    if len(lists.get("port", ())) == 1:
        lists["port"] *= count
    if any(len(values) != count for values in lists.values()):
        return []
    return [{name: values[place] for name, values in lists.items()} for place in range(count)]


def _newest_primary(settings: dict[str, Any], limits: WaitLimits) -> LimitedConnection:
    """Ask all servers at once, and take the highest timeline: each promotion raises it.

    libpq takes the first server that accepts writes, which may be an old primary. It also waits
    for a dead server's whole timeout, on every connection.
    """
    servers = _servers(settings)
    attempts = {_attempt(settings | one, limits): str(one) for one in servers}
    chosen: _Primary | None = None
    try:
        _await_answers(attempts)
        found = [one.result() for one in attempts if one.done() and not one.exception()]
        if not found:
            reasons = [str(one.exception()) for one in attempts]
            # A refused login is recognised by the start of the text, which a timeout lacks.
            reasons.sort(key=lambda text: not text.startswith("connection failed"))
            raise psycopg.OperationalError("; ".join(reasons))
        copies = (one for one in found if one.system == found[0].system)
        best = max(copies, key=lambda one: one.timeline)
        known = (str(servers), best.system)
        if best.timeline < _newest.get(known, 0):
            raise psycopg.OperationalError(
                "only an old primary answers, which another server has replaced. If it was "
                "restored on purpose, restart this program"
            )
        _newest[known], chosen = best.timeline, best
        return best.connection
    finally:
        for attempt in attempts:
            attempt.add_done_callback(lambda one: _close_unless(one, chosen))


def _await_answers(attempts: dict[Future[_Primary], str]) -> None:
    pending = set(attempts)
    while pending:
        done, pending = wait(pending, return_when=FIRST_COMPLETED)
        if any(not one.exception() for one in done):
            break
    wait([one for one in pending if attempts[one] not in _silent], _OTHERS_SECONDS)
    wait(pending, _SILENT_SECONDS)
    for attempt, server in attempts.items():
        (_silent.discard if attempt.done() else _silent.add)(server)


def _attempt(settings: dict[str, Any], limits: WaitLimits) -> Future[_Primary]:
    attempt: Future[_Primary] = Future()

    def run() -> None:
        try:
            attempt.set_result(_with_timeline(_connect(settings, limits)))
        except BaseException as error:  # noqa: BLE001 - the caller must never wait for ever
            attempt.set_exception(error)

    # A daemon, so that a command does not wait at its end for a dead server.
    threading.Thread(target=run, name="database attempt", daemon=True).start()
    return attempt


def _with_timeline(connection: LimitedConnection) -> _Primary:
    try:
        # Some hosted databases hide these functions. They keep their old primaries away themselves.
        with suppress(psycopg.ProgrammingError, psycopg.NotSupportedError, psycopg.InternalError):
            ((system, timeline),) = connection.execute(_TIMELINE, prepare=False).fetchall()
            return _Primary(connection, system, int(timeline, 16))
    except BaseException:
        connection.close()
        raise
    return _Primary(connection, 0, 0)


def _close_unless(attempt: Future[_Primary], chosen: _Primary | None) -> None:
    if not attempt.exception() and attempt.result() is not chosen:
        attempt.result().connection.close()
