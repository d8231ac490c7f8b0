"""The web processes of a cluster on this machine."""

from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Final, NamedTuple

import orjson

from quorumbook.cluster.local.side_processes import lock_file, running
from quorumbook.cluster.local.status import TIMEOUT_SECONDS
from quorumbook.cluster.web.settings import load_settings
from quorumbook.config import ConfigError

FILE: Final = "web.toml"
STOPPED: Final = "stopped"


class WebProcess(NamedTuple):
    """A web process of a cluster on this machine."""

    name: str
    process: int | None
    url: str


def find_web(root: Path) -> list[WebProcess]:
    """Return the web processes of the cluster in `root`, also those that are stopped."""
    found = []
    for file in sorted(root.glob(f"web-*/{FILE}")):
        try:
            url = load_settings(file).url
        except ConfigError:
            url = ""
        found.append(WebProcess(file.parent.name, running(file.parent), url))
    return found


def health_of(root: Path, web: WebProcess) -> str:
    """Return what a web process says about itself, such as `ok` or `degraded: database`."""
    # Only a process that `up` started has a lock. systemd or another machine may run the others.
    is_ours = lock_file(root, web.name).exists()
    if web.process is None and is_ours:
        return STOPPED
    try:
        address = load_settings(root / web.name / FILE).own
        with closing(HTTPConnection(*address, timeout=TIMEOUT_SECONDS)) as connection:
            connection.request("GET", "/readyz")
            answer = orjson.loads(connection.getresponse().read())
    except (ConfigError, OSError, HTTPException, ValueError):
        return "no answer"
    failed = ", ".join(name for name, is_ok in answer["checks"].items() if not is_ok)
    return f"{answer['status']}: {failed}" if failed else "ok"
