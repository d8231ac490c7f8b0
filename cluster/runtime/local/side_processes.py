"""What runs beside a cluster's nodes on this machine.

A side process has a folder of its own in the cluster's. It holds the lock there from before its
first instruction until it ends, for whatever reason.
"""

import fcntl
import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.local.fork_server import ForkServer
from quorumbook.cluster.runtime.local.ownership import program_owner
from quorumbook.cluster.runtime.local.process_table import (
    UnseenProcessError,
    lock_holder,
    signal_lock_holder,
)
from quorumbook.cluster.runtime.local.programs import Program, Running
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.folder_owner import acting_as
from quorumbook.node.watchdog import ALIVE_FILE, ALIVE_VARIABLE

STOP_SECONDS_MAX: Final = 15.0
_LOCK: Final = "process.lock"
_POLL_SECONDS: Final = 0.05
_PROGRAM: Final = (
    "import os; os.pwrite({lock}, str(os.getpid()).encode(), 0); "
    "from quorumbook.cluster.__main__ import main; main()"
)
"""The process writes its own number into the lock file. Its parent may be killed before it could.

It may run another release, and all have this entry point.
"""
SETTLEMENT: Final = ("chain", "settler-*")
_children: Final[list[subprocess.Popen[bytes]]] = []
"""Processes started by this one. They keep running when it ends."""
_fork_server: Final[ContextVar[ForkServer | None]] = ContextVar("fork_server", default=None)


class SideProcess(NamedTuple):
    """A command of `quorumbook` that runs until it is stopped."""

    folder: Path
    words: tuple[str, ...]

    @property
    def log(self) -> Path:
        """Return the file with its output."""
        return self.folder / "output.log"


def running(folder: Path) -> int | None:
    """Return the process id of the side process in a folder, or None."""
    return lock_holder(folder / _LOCK)


def lock_file(root: Path, name: str) -> Path:
    """Return the file that the side process of that name has locked while it runs."""
    return root / name / _LOCK


@contextmanager
def sharing_imports() -> Iterator[None]:
    """Let `start` fork side processes from one process, which imports their modules only once."""
    program = Program.own()
    with closing(ForkServer(program.python, program.variables())) as server:
        before = _fork_server.set(server)
        try:
            yield
        finally:
            _fork_server.reset(before)


def import_ahead(commands: Iterable[str]) -> None:
    """Let a running fork server import what these commands need, and do not wait for it."""
    if server := _fork_server.get():
        for command in commands:
            server.import_ahead(command.split())


def call_where_imported(
    function: Callable[..., list[str]], imports: list[str], *arguments: object
) -> list[str]:
    """Call a function in a fork of the running fork server, to spare this process its imports.

    If that fails for any reason, it is called again here, where it can raise its error.
    """
    server = _fork_server.get()
    return (server and server.call(function, imports, arguments)) or function(*arguments)


def start(side: SideProcess) -> bool:
    """Start a side process, detached from this terminal; return False if it runs already."""
    return _start(side, Program.own(), None, {}, _fork_server.get())


def start_again(folder: Path, before: Running, program: Program) -> bool:
    """Start a side process as it was started before, perhaps with another program."""
    words = before.words[before.words.index("-c") + 2 :]
    return _start(SideProcess(folder, words), program, before.folder, before.variables)


def _start(
    side: SideProcess,
    program: Program,
    place: str | None,
    variables: Mapping[str, str],
    server: ForkServer | None = None,
) -> bool:
    make_folder(side.folder)
    with program_owner(side.folder / _LOCK) as owner, ExitStack() as files:
        with acting_as(owner):
            lock = os.open(side.folder / _LOCK, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
            files.callback(os.close, lock)
            log = files.enter_context(open(side.log, "ab", opener=_private))
        # The imports come before the lock, which must not be held long without a process in it.
        if owner or running(side.folder) or not (server and server.prepare(side.words)):
            server = None
        if not _take(lock):
            return False
        os.ftruncate(lock, 0)
        variables = {**variables, ALIVE_VARIABLE: str(side.folder.absolute() / ALIVE_FILE)}
        if server:
            server.fork(side.words, variables, lock, log.fileno())
            return True
        child = subprocess.Popen(
            [
                program.python,
                "-c",
                _PROGRAM.format(lock=lock),
                *side.words,
            ],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            # The child inherits the lock, which is released when both have closed it.
            pass_fds=(lock,),
            env={**program.variables(), **variables, **({"HOME": owner.home} if owner else {})},
            user=owner.user if owner else None,
            group=owner.group if owner else None,
            extra_groups=owner.groups if owner else None,
            cwd=place,
            start_new_session=True,
        )
        _children.append(child)
        os.pwrite(lock, str(child.pid).encode(), 0)
    return True


def _take(lock: int) -> bool:
    """Lock a side process' file; False if it is running.

    A check by others holds the lock only briefly.
    """
    for pause_s in (0.01, 0.05, 0.2, 0.0):
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            time.sleep(pause_s)
        else:
            return True
    return False


def require(side: SideProcess) -> None:
    """Raise DeploymentError with its last error if a side process has ended."""
    if running(side.folder) is None:
        text = side.log.read_text(errors="replace") if side.log.exists() else ""
        lines = text.strip().splitlines()
        said = lines[-1] if lines else "it said nothing"
        with suppress(ValueError, LookupError, TypeError):
            said = json.loads(said)["error"]
        raise DeploymentError(f"{side.folder.name} has ended: {said}")


def found(root: Path, patterns: Iterable[str] = SETTLEMENT) -> dict[str, int | None]:
    """Return the process ids of a cluster's side processes by name; None for a stopped one."""
    folders = sorted(folder for pattern in patterns for folder in root.glob(pattern))
    # Unlike `Path.exists`, this passes over a folder that we may not enter, such as lost+found.
    return {one.name: running(one) for one in folders if os.path.exists(one / _LOCK)}  # noqa: PTH110


def stop_side_processes(root: Path, chosen: Container[str] | None = None) -> list[str]:
    """Stop all or the chosen side processes of a cluster, gracefully and then by force.

    Return their names. Raises DeploymentError, after the others have ended, for one that cannot be
    reached from here.
    """
    names = _running(root, chosen)
    failures: list[UnseenProcessError] = []
    for kind in (signal.SIGTERM, signal.SIGKILL):
        failures = []
        for name in _running(root, chosen):
            try:
                signal_lock_holder(root / name / _LOCK, kind)
            except UnseenProcessError as error:
                failures.append(error)
        deadline = time.monotonic() + STOP_SECONDS_MAX
        while len(_running(root, chosen)) > len(failures) and time.monotonic() < deadline:
            time.sleep(_POLL_SECONDS)
    _children[:] = [child for child in _children if child.poll() is None]
    if failures:
        raise DeploymentError(str(failures[0])) from failures[0]
    return names


def _running(root: Path, chosen: Container[str] | None = None) -> list[str]:
    processes = found(root, ["*"]).items()
    return [name for name, process in processes if process and (chosen is None or name in chosen)]


def _private(path: str, flags: int) -> int:
    return os.open(path, flags, 0o600)
