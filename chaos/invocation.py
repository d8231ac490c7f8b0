"""Builds command lines that can be pasted into a shell in the current folder."""

import shlex
import sys
from pathlib import Path


def invocation(*words: str) -> str:
    """Return a command line of this program with these arguments, quoted for a shell."""
    return shlex.join([_interpreter(), "-m", "quorumbook.chaos", *words])


def invocation_given(*more: str) -> str:
    """Return this process' command line, including the values that were drawn for it."""
    return invocation(*sys.argv[1:], *more)


def _interpreter() -> str:
    """Return a path to the interpreter, as short as it can be: `.venv/bin/python`."""
    found = Path(sys.executable or "python")
    if found.is_relative_to(Path.cwd()) and found.parent != Path.cwd():
        return str(found.relative_to(Path.cwd()))
    return str(found)
