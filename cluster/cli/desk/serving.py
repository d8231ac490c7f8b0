"""Listens on loopback, and leads the browser there without showing the link to other users."""

import socket
import webbrowser
from collections.abc import Callable
from pathlib import Path
from threading import Thread
from typing import Final

import uvicorn
from starlette.types import ASGIApp

from quorumbook.cluster.cli.desk.admission import HOST, Admission
from quorumbook.cluster.cli.desk.requests import Desk
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.console import currency_in
from quorumbook.cluster.services.markets.life.office import Office

LINK_FILE: Final = "desk.html"
"""Every user of a computer can read a browser's arguments, so it gets this file, not the link."""


def server_settings(application: ASGIApp) -> uvicorn.Config:
    """Return the settings of a server that logs no request and believes no proxy."""
    return uvicorn.Config(
        application,
        ws="none",
        lifespan="off",
        log_config=None,
        access_log=False,
        proxy_headers=False,
        server_header=False,
    )


async def serve(
    office: Office, data: Path, announce: Callable[[str], None], *, opens_browser: bool
) -> None:
    """Serve until SIGINT or SIGTERM. `data` is absolute, and `announce` gets the link."""
    await office.has_steps()
    file = data / LINK_FILE
    # At a fixed port, an earlier listener could have left a service worker in the browser.
    with socket.create_server((HOST, 0)) as listening:
        admission = Admission(listening.getsockname()[1])
        desk = Desk(office, currency_in(data), admission, lambda: file.unlink(missing_ok=True))
        if opens_browser:
            page = f'<!doctype html><meta http-equiv="refresh" content="0;url={admission.link}">'
            replace(file, page.encode())
            # Some browsers return only when they are closed.
            Thread(target=webbrowser.open, args=(file.as_uri(),), daemon=True).start()
        announce(admission.link)
        try:
            await uvicorn.Server(server_settings(desk)).serve([listening])
        finally:
            file.unlink(missing_ok=True)
