"""Serves a machine's free disk space, the result of its last sync, and the signed settings.

It has no key and no rights. Machines without the bucket's key fetch the settings here.
"""

import shutil
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final, Literal
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

import msgspec
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service.metric_tables import gauges

STATUS: Final = "status.json"
SETTINGS: Final = "settings.json"
PUBLISHED: Final = "published.json"
DATABASE: Final = "database.json"
DUMPED: Final = "dumped"
"""An empty file, which has the time of the last dump."""
_PREFIX: Final = "quorumbook_machine"
_FOLDERS: Final = ("quorumbook", "postgresql", "prometheus", "quorumbook-signer")
_DISKS: Final = ("/", *(f"/var/lib/{name}" for name in _FOLDERS), "/var/log", "/var/cache", "/opt")
SILENT_SECONDS_MAX: Final = 900
_UNWATCHED_SECONDS_MAX: Final = 60
Role = Literal["primary", "standby", "waiting", "replaced", "empty"]


class Status(msgspec.Struct, frozen=True):
    """The result of a machine's last sync."""

    version: int = 0
    """Of the settings in use."""
    synced_at: float = 0
    failed: list[str] = []
    """The names of the steps that have failed. Only the machine's journal has the reasons."""
    release: str = ""
    keep_unfilled_orders_days: int = 0
    """What the database was last given."""
    timelines: dict[str, int] = {}
    """On a node's machine: the database's newest timeline, by PostgreSQL's system identifier."""
    servers: dict[str, bool] = {}
    """Whether each of Debian's servers on this machine works."""
    site_certificate_end: float | None = None
    """On the proxy's machine: when the certificate that visitors get expires."""
    published: int = 0
    """The serial number of the last change of hosts that it can pass on."""
    newest_rules: int = 0
    """The newest trading rules of the installed release; 0 up to version 0.8.0."""
    unready: list[str] = []
    """The programs that are stopped or not ready, and "upgrade" while one is unfinished."""


class DatabaseStatus(msgspec.Struct, frozen=True):
    """What `database watch` has last found on one of two database servers."""

    checked_at: float
    role: Role
    answers: bool
    system: str
    timeline: int
    lag_seconds: float | None
    """Only a primary knows how far the other server is behind."""

    @property
    def is_recent(self) -> bool:
        """Whether the watch still runs."""
        return time.time() - self.checked_at < _UNWATCHED_SECONDS_MAX


def read_status(folder: Path) -> Status:
    """Return the last result, or an empty one."""
    with suppress(OSError, msgspec.DecodeError):
        return msgspec.json.decode((folder / STATUS).read_bytes(), type=Status)
    return Status()


class Reporter:
    """Reads the disks and a folder whenever it is asked."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self.pages: Final[dict[str, WSGIApplication]] = {
            f"/{name}": self._send for name in (STATUS, SETTINGS, PUBLISHED, DATABASE)
        }

    def trouble(self) -> str:
        """Return why the machine may be out of date; "" if it is not."""
        status = read_status(self._folder)
        if time.time() - status.synced_at > SILENT_SECONDS_MAX:
            return "quorumbook-sync has not finished in the last 15 minutes"
        return f"quorumbook-sync fails at: {', '.join(status.failed)}" if status.failed else ""

    def collect(self) -> Iterator[Metric]:
        """Yield every figure."""
        devices, free, size = set(), {}, {}
        for path in _DISKS:
            with suppress(OSError):  # Each machine has only some of these folders.
                if (device := Path(path).stat().st_dev) not in devices:
                    usage = shutil.disk_usage(path)
                    devices.add(device)
                    free[path], size[path] = usage.free, usage.total
        age = database = None
        with suppress(OSError, msgspec.DecodeError):
            content = (self._folder / DATABASE).read_bytes()
            database = msgspec.json.decode(content, type=DatabaseStatus)
        is_primary = database and database.role == "primary"
        with suppress(FileNotFoundError):
            age = time.time() - (self._folder / DUMPED).stat().st_mtime
        status = read_status(self._folder)
        is_recent = time.time() - status.synced_at <= SILENT_SECONDS_MAX
        end = status.site_certificate_end
        yield from gauges(
            _PREFIX,
            ("disk_free_bytes", "Free disk space", "path", free),
            ("disk_size_bytes", "A disk's size", "path", size),
            ("synced", "1 if the last sync is recent and has worked", not self.trouble()),
            (
                "settings_timestamp_seconds",
                "When the settings in use were proposed; 0 for those of the launch",
                status.version // 10**9,
            ),
            (
                "server_up",
                "1 if Caddy, PostgreSQL, Prometheus or Alertmanager answered at the last sync",
                "server",
                status.servers if is_recent else {},
            ),
            (
                "site_certificate_seconds",
                "Time until the certificate that the proxy serves expires",
                end - time.time() if end else None,
            ),
            (
                "dump_age_seconds",
                "Time since the database was dumped",
                None if is_primary is False else age,
            ),
            (
                "database_watched",
                "1 if quorumbook-database runs on this server, which is one of two with PostgreSQL",
                database.is_recent if database else None,
            ),
            (
                "database_primary",
                "1 if this server is the primary, and answers",
                bool(is_primary and database.answers) if database else None,
            ),
            (
                "standby_lag_seconds",
                "On the primary: the age of the oldest write that the standby is not known to have",
                database.lag_seconds if database else None,
            ),
        )

    def _send(self, request: WSGIEnvironment, start: StartResponse) -> Iterable[bytes]:
        try:
            content = (self._folder / request["PATH_INFO"][1:]).read_bytes()
        except FileNotFoundError:
            start("404 Not Found", [])
            return []
        start("200 OK", [("Content-Type", "application/json")])
        return [content]
