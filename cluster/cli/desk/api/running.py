"""The process of the desk's API: its key, its token, its port and its health."""

import asyncio
import fcntl
import re
import secrets
import socket
import stat
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Final, override

import structlog
import uvicorn

from quorumbook.cluster.cli.desk.admission import HOST
from quorumbook.cluster.cli.desk.api.metrics import ApiStatus
from quorumbook.cluster.cli.desk.api.requests import DeskApi
from quorumbook.cluster.cli.desk.serving import server_settings
from quorumbook.cluster.runtime.local.secret_files import create
from quorumbook.cluster.runtime.output.console import currency_in
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.service.running import patiently, until_stopped
from quorumbook.cluster.runtime.service.steps import watched_step
from quorumbook.cluster.services.markets.life.office import CATALOGUE_FAILURES, Office
from quorumbook.cluster.services.markets.life.people import people_of

TOKEN_FILE: Final = "desk-api.token"  # noqa: S105 - a file's name
_TOKEN: Final = re.compile(r"[A-Za-z0-9_-]{32,200}")
_CHECK_SECONDS: Final = 5.0
_STOP_SECONDS: Final = 10
_log = structlog.get_logger()


class _Server(uvicorn.Server):
    @override
    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Leave the signals to `until_stopped`."""
        yield


async def serve_api(
    office: Office,
    data: Path,
    announce: Callable[[str, Path], None],
    port: int,
    metrics: tuple[str, int] | None,
) -> None:
    """Serve until SIGINT or SIGTERM. `announce` gets the address and the token's file.

    Raises DeploymentError and OSError.
    """
    if not office.is_staff:
        raise DeploymentError(
            "the API needs a key of staff, because an operator's could act without a second "
            "person and beyond the staff's limits. Give it a folder from `quorumbook staff init`"
        )
    await office.has_steps()
    _ = office.catalogue  # Without a database, it could never list anything.
    listen = partial(socket.create_server, (HOST, port))
    with _own_token(data / TOKEN_FILE) as token, patiently(listen, (HOST, port)) as listening:
        status = ApiStatus()
        api = DeskApi(office, currency_in(data), token, status)
        announce(f"http://{HOST}:{listening.getsockname()[1]}", data / TOKEN_FILE)
        await until_stopped(partial(_work, office, api, status, listening), status, metrics)


@contextmanager
def _own_token(file: Path) -> Iterator[str]:
    """Yield the token, which the first start makes. Its file is locked meanwhile."""
    with suppress(FileExistsError):
        create(file, f"{secrets.token_urlsafe(32)}\n".encode())
    with file.open("rb") as opened:
        try:
            fcntl.flock(opened, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise DeploymentError(f"another process serves the API of {file.parent}") from None
        token = opened.read().decode(errors="replace").strip()
        if file.stat().st_mode & stat.S_IRWXO or not _TOKEN.fullmatch(token):
            raise DeploymentError(
                f"{file} is open to every user, or has no token: delete it, and the next start "
                "makes a new one"
            )
        yield token


async def _work(office: Office, api: DeskApi, status: ApiStatus, listening: socket.socket) -> None:
    settings = server_settings(api)
    settings.timeout_graceful_shutdown = _STOP_SECONDS
    server = _Server(settings)
    serving = asyncio.create_task(server.serve([listening]))
    try:
        while not serving.done():
            await check_health(office, api, status)
            await asyncio.wait([serving], timeout=_CHECK_SECONDS)
    finally:
        server.should_exit = True
        await serving


async def check_health(office: Office, api: DeskApi, status: ApiStatus) -> None:
    """Try all that a listing needs, so that a failure shows before the next request does."""
    try:
        with watched_step("the check of the nodes and the database"):
            await api.open_session()
            await office.has_steps()  # Only a majority of the nodes answers this.
            own = await office.queries.own_key()
            member = (await people_of(office)).staff[own]
            if member.stopped or member.revoked:
                raise DeploymentError(f"operators have stopped the key of {member.name}")
            status.waiting = sum(vote.key == own for vote in await office.votes())
            await office.write(lambda _: None)
            # This opens a new connection, and so notices a password that has been replaced.
            await asyncio.to_thread(office.catalogue.titles, [("event", 1)])
    except CATALOGUE_FAILURES as error:
        if reason_of(error) != status.failure:
            _log.warning("desk_not_ready", reason=reason_of(error))
        status.failure = reason_of(error)
    else:
        status.failure = ""
