"""The temporary folder of a run. Its mounts, devices and processes are removed with it.

A run that was killed leaves its folder behind, and the next one removes it. A folder's name says
which process owns it: its number, when it started, and the machine or container that numbered it.
The processes that a run starts inherit the same name in a variable of their environment.
"""

import ctypes
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cache
from hashlib import blake2b
from pathlib import Path
from typing import Final

_PREFIX: Final = "quorumbook-chaos"
_OWNED: Final = re.compile(rf"{_PREFIX}-(\d+)-(\d+)-([0-9a-f]{{8}})-")
"""Number of the owner, when it started, and where."""
_OWNER_VARIABLE: Final = "QUORUMBOOK_CHAOS_OWNER"
_DETACH: Final = 2
_STATE_FIELD: Final = 0
"""The field of /proc/PID/stat, counted after the name in brackets."""
_START_TIME_FIELD: Final = 19
"""Another one: clock ticks since boot."""
_ENDED_STATES: Final = "ZX"
"""Of processes that have ended, even if their parent has not noticed it yet."""
_POLL_SECONDS: Final = 0.02
_SECONDS_MAX: Final = 5.0
_libc: Final = ctypes.CDLL(None, use_errno=True)


def owner_name() -> str:
    """Return a name for this process' files, from which later runs can tell whether it is alive."""
    return f"{_PREFIX}-{os.getpid()}-{_start_time(os.getpid())}-{_numbering()}-"


@cache
def _numbering() -> str:
    """Return a name for what gives processes their numbers: this boot and this PID namespace.

    The same number means another process elsewhere, and containers may share a folder.
    """
    boot = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
    namespace = Path("/proc/self/ns/pid").stat().st_ino
    return blake2b(f"{boot} {namespace}".encode(), digest_size=4).hexdigest()


@contextmanager
def workplace() -> Iterator[Path]:
    """Create a folder for this run, and remove it with everything in it, whatever happens.

    It first removes the folders of killed runs.
    """
    remove_leftovers()
    os.environ[_OWNER_VARIABLE] = owner_name()
    folder = Path(tempfile.mkdtemp(prefix=owner_name()))
    try:
        yield folder
    finally:
        take_down(folder)


def owned_folders(process: int) -> list[Path]:
    """Return the folders of the runs of a process."""
    return sorted(Path(tempfile.gettempdir()).glob(f"{_PREFIX}-{process}-*"))


def remove_leftovers() -> list[Path]:
    """Remove the folders of runs that have ended; return them."""
    leftovers = abandoned(Path(tempfile.gettempdir()))
    for folder in leftovers:
        take_down(folder)
    return leftovers


def abandoned(place: Path) -> list[Path]:
    """Return the folders in `place` of this user's runs that have certainly ended.

    Those of other containers and of earlier boots are not among them: who owns them is not known
    here.
    """
    return [
        path
        for path in sorted(place.glob(f"{_PREFIX}-*"))
        if (owned := _OWNED.match(path.name))
        and owned[3] == _numbering()
        and _start_time(int(owned[1])) != int(owned[2])
        and path.stat().st_uid == os.geteuid()
    ]


def take_down(folder: Path) -> None:
    """End the processes that its run started for it, unmount and detach all below, and delete it.

    Processes that others started go on, even if they have files open below `folder`.
    """
    deadline = time.monotonic() + _SECONDS_MAX
    while (users := _users(folder)) and time.monotonic() < deadline:
        for process in users:
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)
        time.sleep(_POLL_SECONDS)
    for mount in reversed(mounts_below(folder)):
        _libc.umount2(bytes(mount), _DETACH)
    for device in _loops_below(folder):
        subprocess.run(["losetup", "--detach", str(device)], check=False, capture_output=True)
    shutil.rmtree(folder, ignore_errors=True)


def mounts_below(folder: Path) -> list[Path]:
    """Return the mount points below `folder`, in the order in which they were mounted."""
    points = []
    for line in Path("/proc/self/mountinfo").read_text().splitlines():
        point = Path(line.split()[4].replace("\\040", " "))
        if point.is_relative_to(folder):
            points.append(point)
    return points


def _loops_below(folder: Path) -> list[Path]:
    devices = []
    for backing in Path("/sys/block").glob("loop*/loop/backing_file"):
        with suppress(OSError):
            if Path(backing.read_text().strip()).is_relative_to(folder):
                devices.append(Path("/dev") / backing.parts[3])
    return devices


def _users(folder: Path) -> list[int]:
    """Return the processes that the owner of `folder` has started and that use it."""
    owned = _OWNED.match(folder.name)
    if owned is None:
        return []
    mark = f"{_OWNER_VARIABLE}={owned[0]}".encode()
    return [
        int(process.name)
        for process in Path("/proc").iterdir()
        if process.name.isdigit()
        and int(process.name) != os.getpid()
        and _uses(process, folder, mark)
    ]


def _uses(process: Path, folder: Path, mark: bytes) -> bool:
    """Return whether a process has `mark` in its environment, and something to do with `folder`."""
    with suppress(OSError):  # It has ended, or belongs to another user.
        if mark not in (process / "environ").read_bytes().split(b"\0"):
            return False
        if f"{folder}/".encode() in (process / "cmdline").read_bytes():
            return True
        for link in (process / "cwd", *(process / "fd").iterdir()):
            with suppress(FileNotFoundError):  # Closed just now.
                if link.readlink().is_relative_to(folder):
                    return True
    return False


def _start_time(process: int) -> int:
    """Return when a process started; 0 when there is none, or when it has ended."""
    try:
        content = Path(f"/proc/{process}/stat").read_text()
    except FileNotFoundError, ProcessLookupError:
        return 0
    fields = content.rpartition(")")[2].split()
    return 0 if fields[_STATE_FIELD] in _ENDED_STATES else int(fields[_START_TIME_FIELD])
