"""What a cluster's folder says about its automatic start.

DATA/autostart/run         the script that systemd runs; it names the installation
DATA/autostart/variables   the environment of the programs, which may contain secrets
DATA/autostart/paused      exists while somebody has stopped something on purpose
DATA/autostart/check.lock  held by the check that runs
"""

import fcntl
import hashlib
import os
import shlex
import signal
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final, Literal

from quorumbook.cluster.runtime.local.process_table import UnseenProcessError, signal_lock_holder
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace, sync_folder
from quorumbook.node.folder_owner import acting_as, other_owner
from quorumbook.node.passing_errors import WAIT_VARIABLE
from quorumbook.node.watchdog import ALIVE_VARIABLE

FOLDER: Final = "autostart"
_CHECK: Final = "quorumbook.cluster.deploy.autostart_check"
"""Stored scripts have this name, so it must never change."""
UNITS: Final = Path("/etc/systemd/system")
PAUSED: Final = "autostart is paused until the next `quorumbook up --detach`"
_CHECK_LOCK: Final = "check.lock"
_KEPT: Final = ("QUORUMBOOK_", "AWS_", "PG", "SSL_CERT_", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY")


def unit_of(root: Path) -> str:
    """Return the name of the units, which differs for each folder."""
    return f"quorumbook-exchange-{hashlib.sha256(bytes(root.resolve())).hexdigest()[:8]}"


def autostart_state(root: Path) -> Literal["on", "paused", "off"]:
    """Return whether the exchange returns by itself. A moved or restored folder has no units."""
    if not ((UNITS / f"{unit_of(root)}.timer").exists() and (root / FOLDER).exists()):
        return "off"
    return "paused" if (root / FOLDER / "paused").exists() else "on"


def pause_autostart(root: Path) -> bool:
    """Leave stopped programs stopped, also after a reboot; return whether autostart is set up."""
    if autostart_state(root) == "off":
        return False
    # An empty file also fits on a full disk. Root must not follow a link of the folder's owner.
    with acting_as(other_owner(root / "node.lock")):
        (root / FOLDER / "paused").touch()
    sync_folder(root / FOLDER)
    # A check that has begun would go on starting programs, and may hang.
    with suppress(UnseenProcessError):
        signal_lock_holder(root / FOLDER / _CHECK_LOCK, signal.SIGKILL)
    return True


@contextmanager
def checking(root: Path) -> Iterator[None]:
    """Let `pause_autostart` end this process."""
    with (root / FOLDER / _CHECK_LOCK).open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        lock.write(str(os.getpid()))
        lock.flush()
        yield


def resume_autostart(root: Path) -> None:
    """Start stopped programs again from now on, with this installation."""
    if (root / FOLDER).exists():
        use_this_installation(root)
        (root / FOLDER / "paused").unlink(missing_ok=True)


def use_this_installation(root: Path) -> None:
    """Let systemd start programs with this process's version, if autostart is set up."""
    folder, program = root.resolve() / FOLDER, Program.own()
    words = [program.python, "-P", "-m", _CHECK, str(folder.parent)]
    lines = [
        shlex.join([".", str(folder / "variables")]),
        *([_export("PYTHONPATH", program.path)] if program.path else []),
        f'exec {shlex.join(words)} "$1"\n',
    ]
    if folder.exists():
        replace(folder / "run", os.fsencode("\n".join(lines)))


def save_variables(root: Path, environment: Mapping[str, str]) -> list[str]:
    """Keep the variables that programs read, and return their names."""
    names = sorted(
        one
        for one in environment
        if one.upper().startswith(_KEPT)
        and one.isidentifier()
        and one not in {WAIT_VARIABLE, ALIVE_VARIABLE}  # Each start sets these anew.
        and not one.endswith("_PASSPHRASE")
    )
    make_folder(root / FOLDER)
    text = "".join(f"{_export(name, environment[name])}\n" for name in names)
    replace(root / FOLDER / "variables", os.fsencode(text))
    return names


def _export(name: str, value: str) -> str:
    return f"export {name}={shlex.quote(value)}"
