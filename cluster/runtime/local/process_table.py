"""What the kernel says about the processes of this machine.

A process ID that was written to a file proves nothing: another process may have that number by now,
and a process in a container has other numbers inside than outside. The kernel knows who holds a
lock and who listens at an address, and gives the numbers that count here.
"""

import fcntl
import os
import signal
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from ipaddress import ip_address
from pathlib import Path
from typing import Final

from quorumbook.config import Endpoint

_PROCESSES: Final = Path("/proc")
_LISTENING: Final = "0A"
_CONNECTED: Final = "01"
"""In the fourth column of /proc/net/tcp."""


class UnseenProcessError(Exception):
    """A process runs, but not where it can be seen from here."""


def lock_holder(lock_file: Path) -> int | None:
    """Return the process that has a lock file locked now, or None.

    If the process cannot be seen, for example in another container, the number comes from the file.
    """
    said = _locked_by(lock_file)
    return None if said is None else lock_owner(lock_file, said) or said


def signal_lock_holder(lock_file: Path, kind: signal.Signals) -> int | None:
    """Send a signal to the process that has a lock file locked, and return its number.

    Returns None if nobody has it. Raises UnseenProcessError if the process cannot be seen: then no
    signal is sent, also not to a process that happens to have the number in the file.
    """
    said = _locked_by(lock_file)
    reached = None if said is None else _signal_owner(lock_file, said, kind)
    if reached is None and _locked_by(lock_file) is not None:
        raise UnseenProcessError(
            f"the process that uses {lock_file.parent} cannot be seen from here: it may run in a "
            "container or as another user; stop it there"
        )
    return reached


def _locked_by(lock_file: Path) -> int | None:
    """Return the number in a lock file that is locked at this moment, or None."""
    try:
        descriptor = os.open(lock_file, os.O_RDONLY | os.O_CLOEXEC)
    except PermissionError:
        raise
    except OSError:
        return None  # The file was deleted, or its disk has failed and its process with it.
    try:
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except OSError:
        owner = os.pread(descriptor, 32, 0).strip()
        return int(owner) if owner.isdigit() else None
    finally:
        os.close(descriptor)
    return None


def lock_owner(file: Path, likely: int | None = None) -> int | None:
    """Return the process with an exclusive `flock` on `file`, or None if none can be seen.

    It cannot be seen from another container or by another user. `likely` is checked first.
    """
    try:
        wanted = file.stat()
    except OSError:
        return None
    if likely is not None and _holds(likely, wanted):
        return likely
    return next((process for process in _processes() if _holds(process, wanted)), None)


def _signal_owner(file: Path, likely: int | None, kind: signal.Signals) -> int | None:
    """Send a signal to the process that has the lock on `file`, and return its number.

    Returns None if no such process can be seen. No other process can get the signal, even if the
    owner ends at this moment and its number is reused.
    """
    process = lock_owner(file, likely)
    if process is None:
        return None
    with suppress(ProcessLookupError), _sender(process) as send:
        if lock_owner(file, process) == process:
            send(kind)
            return process
    return None


@contextmanager
def _sender(process: int) -> Iterator[Callable[[signal.Signals], None]]:
    """Return a function that sends a signal to this process.

    It never reaches a later process with the same number.
    """
    try:
        handle = os.pidfd_open(process)
    except ProcessLookupError:
        raise
    except AttributeError, OSError:
        # Some builds of Python lack it, and some containers forbid it. Then the number could only
        # be reused between the last check and the signal.
        yield lambda kind: os.kill(process, kind)
        return
    try:
        yield lambda kind: signal.pidfd_send_signal(handle, kind)
    finally:
        os.close(handle)


def listener(end: Endpoint) -> int | None:
    """Return the process that listens at the port of `end`, or None when none can be seen."""
    sockets = {
        f"socket:[{fields[9]}]"
        for table in ("tcp", "tcp6")
        for fields in _rows(_PROCESSES / "self" / "net" / table)
        if fields[3] == _LISTENING and int(fields[1].rpartition(":")[2], 16) == end.port
    }
    for process in _processes() if sockets else ():
        for descriptor in _descriptors(process):
            with suppress(OSError):
                if str(descriptor.readlink()) in sockets:
                    return process
    return None


def tcp_ports(process: int) -> tuple[frozenset[int], frozenset[int]]:
    """Return the ports at which a process listens, and those that it is connected to."""
    rows = _sockets(process)
    listening = (fields[1] for fields in rows if fields[3] == _LISTENING)
    connected = (fields[2] for fields in rows if fields[3] == _CONNECTED)
    return _ports(listening), _ports(connected)


def listening_addresses(process: int) -> list[Endpoint]:
    """Return the addresses at which a process listens. Linux takes 0.0.0.0 and :: for loopback."""
    found = []
    for fields in _sockets(process):
        if fields[3] == _LISTENING:
            digits, port = fields[1].split(":")
            words = (int(digits[at : at + 8], 16) for at in range(0, len(digits), 8))
            host = ip_address(b"".join(word.to_bytes(4, sys.byteorder) for word in words))
            found.append(Endpoint(str(host), int(port, 16)))
    return found


def _sockets(process: int) -> list[list[str]]:
    sockets = set()
    for descriptor in _descriptors(process):
        with suppress(OSError):
            sockets.add(str(descriptor.readlink()))
    if not any(one.startswith("socket:") for one in sockets):
        return []  # It is still starting. The kernel's tables are slow to read.
    return [
        fields
        for table in ("tcp", "tcp6")
        for fields in _rows(_PROCESSES / "self" / "net" / table)
        if f"socket:[{fields[9]}]" in sockets
    ]


def _ports(addresses: Iterable[str]) -> frozenset[int]:
    return frozenset(int(address.rpartition(":")[2], 16) for address in addresses)


def start_time(process: int) -> float | None:
    """Return when a process was started, in Unix seconds; None if it has ended."""
    try:
        fields = (_PROCESSES / str(process) / "stat").read_bytes().rpartition(b")")[2].split()
    except OSError:
        return None
    booted = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)
    return booted + int(fields[19]) / os.sysconf("SC_CLK_TCK")


def environment_of(process: int) -> dict[str, str]:
    """Return the variables with which a process was started. Raises OSError."""
    said = (_PROCESSES / str(process) / "environ").read_bytes().split(b"\0")
    return dict(os.fsdecode(one).split("=", 1) for one in said if b"=" in one)


def describe(process: int) -> str:
    """Return a process's number with the name of its program, or the settings file of a node."""
    words = [""]
    with suppress(OSError):
        words = (_PROCESSES / str(process) / "cmdline").read_text(errors="replace").split("\0")
    if words[1:4] == ["-m", "quorumbook.node", "--config"]:
        name = f"the node of {words[4]}"
    else:  # Its other arguments may be secrets.
        is_script = Path(words[0]).name.startswith("python") and not words[1].startswith("-")
        name = Path(words[1] if is_script else words[0]).name
    return f"process {process} ({name})" if name else f"process {process}"


def _holds(process: int, wanted: os.stat_result) -> bool:
    """Return whether a process has that file open with an exclusive lock on it."""
    for descriptor in _descriptors(process):
        try:
            if not os.path.samestat(descriptor.stat(), wanted):
                continue
            facts = (descriptor.parents[1] / "fdinfo" / descriptor.name).read_text().splitlines()
        except OSError:
            continue  # It was closed, or the process has ended.
        if any(line.startswith("lock:") and "FLOCK" in line and "WRITE" in line for line in facts):
            return True
    return False


def _processes() -> Iterator[int]:
    return (int(entry.name) for entry in _PROCESSES.iterdir() if entry.name.isdigit())


def _descriptors(process: int) -> Iterator[Path]:
    """Yield the open files of a process; none if it has ended or belongs to another user."""
    folder = _PROCESSES / str(process)
    with suppress(OSError):
        found = list((folder / "fd").iterdir())
        # The main thread of a dying process can end first. Then only the others show its files.
        yield from found or (folder / "task").glob("*/fd/*")


def _rows(table: Path) -> list[list[str]]:
    try:
        return [line.split() for line in table.read_text().splitlines()[1:]]
    except OSError:
        return []
