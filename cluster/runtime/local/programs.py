"""Which installation of Quorumbook a process runs, and how to start others with the same one.

Each version has a virtual environment of its own, so its interpreter identifies the version.
"""

import os
import shutil
import sys
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.process_table import (
    UnseenProcessError,
    environment_of,
    lock_holder,
    lock_owner,
)
from quorumbook.node.passing_errors import WAIT_VARIABLE

_PROCESSES: Final = Path("/proc")
_PACKAGE: Final = "quorumbook"
_PATH: Final = "PYTHONPATH"
_SAFE_PATH: Final = "PYTHONSAFEPATH"
_WAIT_SECONDS: Final = "3"
"""For an address. A person waits for the command, and may have mistyped the host."""
_OWN_VARIABLES: Final = "QUORUMBOOK_"


class Program(msgspec.Struct, frozen=True):
    """An installation of Quorumbook."""

    python: str
    """The interpreter of its virtual environment."""
    path: str = ""
    """PYTHONPATH."""

    @staticmethod
    def own() -> Program:
        """Return the program that this process runs."""
        path = os.environ.get(_PATH, "")
        folder = Path(__file__).resolve().parents[3]
        if sys.path and not sys.flags.safe_path and Path(sys.path[0]).resolve() == folder:
            path = _joined(str(folder), path)  # `python -m quorumbook.cluster` in a checkout.
        return Program(sys.executable, path)

    @property
    def place(self) -> str:
        """Return the folder of the virtual environment, as people know it."""
        return str(Path(self.python).parent.parent)

    def variables(self) -> dict[str, str]:
        """Return the environment for its processes.

        They never import what happens to be in the folder of the command, such as another version.
        """
        variables = {WAIT_VARIABLE: _WAIT_SECONDS, **os.environ, _PATH: self.path, _SAFE_PATH: "1"}
        if not self.path:
            del variables[_PATH]
        # A person's passphrase must not stay in a program, or in the record of its upgrade.
        return {name: one for name, one in variables.items() if not name.endswith("_PASSPHRASE")}

    def is_same(self, other: Program) -> bool:
        """Return whether both are one installation, whatever its interpreter is called."""
        folders = [os.path.realpath(Path(one.python).parent) for one in (self, other)]
        return folders[0] == folders[1] and self.path == other.path


class Running(msgspec.Struct, frozen=True):
    """How a running process was started."""

    program: Program
    words: tuple[str, ...]
    """Its command line, without the interpreter."""
    folder: str
    """The folder in which it was started."""
    variables: dict[str, str]
    """Those of its environment variables that Quorumbook reads. They may contain secrets."""
    is_service: bool = False
    """Whether systemd has started it."""


def running_program(lock_file: Path) -> Running | None:
    """Return how the process that has a lock file locked was started; None if nobody has it.

    Raises UnseenProcessError if it cannot be seen from here.
    """
    # In this order, a process that takes the lock in between does not look like an unseen one.
    holder = lock_holder(lock_file)
    if holder is None:
        return None
    process = lock_owner(lock_file, holder)
    if process is None:
        if lock_holder(lock_file) is None:
            return None  # It has just ended.
        raise UnseenProcessError(_unseen(lock_file))
    folder = _PROCESSES / str(process)
    try:
        words = [os.fsdecode(word) for word in (folder / "cmdline").read_bytes().split(b"\0")[:-1]]
        variables = environment_of(process)
        place = str((folder / "cwd").readlink())
    except FileNotFoundError:
        return None  # It has just ended.
    except OSError as error:
        raise UnseenProcessError(_unseen(lock_file)) from error
    return Running(
        _program(words, place, variables),
        tuple(words[1:]),
        place,
        {name: value for name, value in variables.items() if name.startswith(_OWN_VARIABLES)},
        variables.get("SYSTEMD_EXEC_PID") == str(process),
    )


def _program(words: list[str], folder: str, variables: dict[str, str]) -> Program:
    python = words[0]
    if "/" not in python:
        python = shutil.which(python, path=variables.get("PATH")) or python
    start = words[1:4]  # -m quorumbook.node, perhaps with -P before it, or -c and a program.
    path = variables.get(_PATH, "")
    is_safe = "-P" in start or variables.get(_SAFE_PATH)
    if not is_safe and (Path(folder) / _PACKAGE).is_dir():
        path = _joined(folder, path)  # Python looks there first.
    return Program(os.path.normpath(Path(folder) / python), path)


def _joined(first: str, path: str) -> str:
    return os.pathsep.join(part for part in (first, path) if part)


def _unseen(lock_file: Path) -> str:
    return (
        f"the process that uses {lock_file.parent} cannot be seen from here: it may run in a "
        "container or as another user; upgrade it there"
    )
