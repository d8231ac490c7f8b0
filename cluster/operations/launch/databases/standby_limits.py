"""Keeps five settings of a standby as high as its primary's.

With a lower one, PostgreSQL pauses the replay, refuses to start, and shuts down when it is
promoted. The primary's values arrive with its log and are kept in the standby's control file, so
they are known after the primary is lost. Functions need root, and raise DeploymentError or OSError.
"""

import re
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.machines.local_server import LocalServer
from quorumbook.cluster.runtime.output.failure import DeploymentError

_IN_CONTROL_FILE: Final = {
    "max_connections": "max_connections",
    "max_worker_processes": "max_worker_processes",
    "max_wal_senders": "max_wal_senders",
    "max_prepared_transactions": "max_prepared_xacts",
    "max_locks_per_transaction": "max_locks_per_xact",
}
_OWN_FILE: Final = "conf.d/quorumbook-limits.conf"


def raise_limits(server: LocalServer) -> list[str]:
    """Raise the settings that are too low in a standby's files, and return their names."""
    raised = []
    for name, needed in _needed(server).items():
        if _configured(server, name) < needed:
            _write(server, name, needed)
            raised.append(name)
            if _configured(server, name) < needed:
                raise DeploymentError(
                    f"this standby needs {name} = {needed}, like its primary, but a file that "
                    "postgresql.conf includes sets less. Raise it there, and restart PostgreSQL"
                )
    return raised


def restart_if_too_low(server: LocalServer, *, is_running: bool) -> list[str]:
    """Let a standby run with the settings that it needs, and return those that were too low."""
    too_low = raise_limits(server)
    if is_running:  # Its files may have been corrected without a restart.
        too_low = [
            name
            for name, needed in _needed(server).items()
            if int(server.sql(f"SHOW {name}")) < needed
        ]
    if too_low:
        server.control("restart")
    return too_low


def _needed(server: LocalServer) -> dict[str, int]:
    shown = server.run("pg_controldata", str(server.data))
    values = dict(re.findall(r"(?m)^(\w+) setting: +(\d+)$", shown))
    return {name: int(values[label]) for name, label in _IN_CONTROL_FILE.items()}


def _configured(server: LocalServer, name: str) -> int:
    return int(server.run("postgres", "-C", name, "-D", str(server.settings)))


def _write(server: LocalServer, name: str, value: int) -> None:
    """Change the line that counts. A second one would override what is written there later."""
    line, setting = re.compile(rf"(?im)^[ \t]*{name}\b.*$"), f"{name} = {value}"
    for file in reversed(_files(server)):
        if line.search(text := server.read(file).decode()):
            server.write(file, line.sub(setting, text), file.stat().st_mode & 0o777)
            return
    own = server.settings / _OWN_FILE
    heading = "# Written by Quorumbook. A standby needs at least the values of its primary.\n"
    server.write(own, f"{server.read(own).decode() if own.exists() else heading}{setting}\n")


def _files(server: LocalServer) -> list[Path]:
    """Return the files of settings, in the order in which PostgreSQL reads them."""
    included = sorted(server.settings.glob("conf.d/*.conf"))
    return [server.settings / "postgresql.conf", *included, server.data / "postgresql.auto.conf"]
