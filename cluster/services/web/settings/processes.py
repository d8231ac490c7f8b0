"""The web processes of a cluster on this machine."""

from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.local.side_processes import lock_file, running
from quorumbook.cluster.runtime.service.probe import NO_ANSWER, ask_health
from quorumbook.cluster.runtime.service.probe import STOPPED as STOPPED  # noqa: PLC0414 - the answer of `health_of`
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.config import ConfigError

FILE: Final = "web.toml"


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
        return ask_health(load_settings(root / web.name / FILE).own)
    except ConfigError:
        return NO_ANSWER
