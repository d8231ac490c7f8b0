"""Runs a command under the restrictions of the systemd units that need no systemd."""

import shutil
import subprocess
import sys
from functools import cache
from typing import Final

CONFINED: Final = """
import ctypes, os, sys
ctypes.CDLL(None).prctl(65, 1, 0, 0, 0)
os.execvp(sys.argv[1], sys.argv[1:])
"""
"""Runs a command that may not make memory executable (PR_SET_MDWE), if the kernel can forbid it."""


def confined(command: list[str], trace: str) -> list[str]:
    """Return `command` wrapped to write the system calls that the units forbid to `trace`."""
    command = [sys.executable, "-c", CONFINED, *command]
    if not shutil.which("strace"):
        return command
    allowed = ",".join(f"?{name}" for name in sorted(allowed_calls()))
    traced = ["strace", "-f", "--seccomp-bpf", "-qqq", "-e", "signal=none"]
    return [*traced, "-e", f"trace=!{allowed}", "-o", trace, *command]


@cache
def allowed_calls() -> set[str]:
    """Return the system calls that the units allow."""
    return calls_of("@system-service") - calls_of("@privileged") - calls_of("@resources")


def calls_of(group: str) -> set[str]:
    """Return the system calls in a group of systemd's."""
    result = subprocess.run(
        ["systemd-analyze", "syscall-filter", group], capture_output=True, text=True, check=True
    )
    names = {line.strip() for line in result.stdout.splitlines()[1:]}
    calls = {name for name in names if name and name[0] not in "@#"}
    return calls.union(*(calls_of(name) for name in names if name.startswith("@")))
