"""Checks of the machine: its clock, the disk with the data, limits, and the installed program."""

import os
import re
import resource
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.monitoring.disk_latency import measure_syncs
from quorumbook.cluster.operations.monitoring.kernel_clock import read_kernel_clock
from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.runtime.service.finding import Finding, Status
from quorumbook.node._pure import build_form

OPEN_FILES_RESERVED: Final = 176
"""What a node needs beside those for clients: for its data, its peers, and operators."""
SYNC_NS_MAX: Final = 20_000_000
DISK_FREE_WARNING: Final = 10_000_000_000
DISK_FREE_ERROR: Final = 2_000_000_000
_IN_MEMORY: Final = frozenset({"tmpfs", "ramfs"})
_REMOTE: Final = frozenset({"nfs", "nfs4", "cifs", "smb3", "9p", "ceph", "fuse.sshfs"})
_MS: Final = 1_000_000


def check_clock() -> Finding:
    """Check that a program keeps the clock right."""
    try:
        clock = read_kernel_clock()
    except OSError as error:
        return Finding("clock", "warning", f"cannot be read: {error.strerror}", "run this as root")
    if clock.is_synchronised:
        return Finding("clock", "ok", f"synchronised, at most {clock.error_us_max // 1_000} ms off")
    return Finding(
        "clock",
        "warning",
        "the kernel does not know of any synchronisation",
        "install chrony (`apt install chrony`) and see `chronyc tracking`",
    )


def check_disk(folder: Path) -> Iterator[Finding]:
    """Check the file system below `folder`: its kind, free space and latency."""
    kind = _file_system(folder)
    if kind in _IN_MEMORY:
        advice = "use a disk: a restart of the machine deletes what is in memory"
        yield Finding(f"disk of {folder}", "error", f"{kind}, in memory", advice)
    elif kind in _REMOTE:
        advice = "use a disk of this machine: orders wait for each sync, and locks may fail"
        yield Finding(f"disk of {folder}", "warning", f"{kind}, over the network", advice)
    elif kind == "overlay":
        advice = "mount a volume: what is in the container's own files ends with the container"
        yield Finding(f"disk of {folder}", "error", "the container's own files", advice)
    yield _check_free_space(folder)
    try:
        latency = measure_syncs(folder)
    except OSError as error:
        yield Finding(
            "disk latency", "error", f"{folder} cannot be written: {error.strerror}", "repair that"
        )
        return
    times = f"{_ms(latency.p50_ns)} ms, one in a hundred {_ms(latency.p99_ns)} ms"
    found = f"a sync in {folder} takes {times}"
    if latency.p99_ns <= SYNC_NS_MAX:
        yield Finding("disk latency", "ok", found)
    else:
        advice = "use an SSD with power-loss protection that no other program writes to"
        yield Finding("disk latency", "warning", found, advice)


def check_open_files(processes: Sequence[int], connections: int) -> Finding:
    """Check that a node may open a file for each client.

    The limit is that of the running nodes, or else of whoever would start one here.
    """
    limits = [_hard_limit(process) for process in processes or [os.getpid()]]
    least = min((limit for limit in limits if limit is not None), default=None)
    if least is None:
        advice = "run this as the user of the nodes, or as root"
        return Finding("open files", "warning", "the limit cannot be read", advice)
    needed = connections + OPEN_FILES_RESERVED
    if least >= needed:
        return Finding("open files", "ok", f"enough for {connections:,} clients")
    found = f"a node may open {least:,}, and needs {needed:,} for {connections:,} clients"
    more = max(65_536, needed)
    advice = f"set LimitNOFILE={more} (systemd) or `ulimit -n {more}`, and restart the node"
    return Finding("open files", "warning", found, advice)


def check_swap(processes: Sequence[int]) -> Finding:
    """Check that no part of a running node is swapped out: reading it back stops all trading."""
    swapped_kb = sum(map(_swapped_kb, processes))
    if not swapped_kb:
        return Finding("swap", "ok", "no node is swapped out")
    advice = "set MemorySwapMax=0 (systemd), or `swapoff -a`, and restart the node"
    return Finding("swap", "warning", f"{swapped_kb // 1_024} MiB of nodes are swapped out", advice)


def check_program() -> Finding:
    """Check that the compiled core is installed."""
    version, form = installed_version(), build_form()
    found = f"quorumbook {version}, {form}"
    if form == "compiled":
        return Finding("program", "ok", found)
    advice = "get gcc and Python's headers, then install again: compiled, it is far faster"
    return Finding("program", "warning", found, advice)


def _check_free_space(folder: Path) -> Finding:
    free = shutil.disk_usage(folder).free
    found = f"{folder} has {free / 1e9:.1f} GB left"
    if free >= DISK_FREE_WARNING:
        return Finding("disk space", "ok", found)
    status: Status = "warning" if free >= DISK_FREE_ERROR else "error"
    return Finding("disk space", status, found, "see `A full disk` in docs/on-call/nodes.md")


def _ms(nanoseconds: int) -> str:
    return f"{nanoseconds / _MS:.1f}"


def _file_system(folder: Path) -> str:
    """Return the kind of file system that `folder` is on, "" if the system does not say."""
    path, best, kind = folder.resolve(), -1, ""
    for line in _lines(Path("/proc/mounts")):
        _, place, found, *_ = line.split(" ")
        mounted = Path(re.sub(r"\\(\d{3})", lambda code: chr(int(code[1], 8)), place))
        if path.is_relative_to(mounted) and len(mounted.parts) >= best:
            best, kind = len(mounted.parts), found  # The last of equal ones covers the others.
    return kind


def _hard_limit(process: int) -> int | None:
    """Return how many files a process may open, None if it has ended or belongs to others."""
    try:
        _, hard = resource.prlimit(process, resource.RLIMIT_NOFILE)
    except OSError:
        return None
    return 1 << 63 if hard == resource.RLIM_INFINITY else hard


def _swapped_kb(process: int) -> int:
    for line in _lines(Path(f"/proc/{process}/status")):
        if line.startswith("VmSwap:"):
            return int(line.split()[1])
    return 0


def _lines(file: Path) -> list[str]:
    try:
        return file.read_text(errors="replace").splitlines()
    except OSError:
        return []
