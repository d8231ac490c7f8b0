"""The processes, namespaces and disks that a run must remove at its end.

Everything is registered before it is made and removed in reverse order.
"""

import subprocess
from collections.abc import Callable, Mapping, Sequence
from typing import IO, Final

Undo = Callable[[], None]
Stream = int | IO[bytes] | None
"""Where a process reads or writes; None: where this one does."""
_NOWHERE: Final = subprocess.DEVNULL
_END_SECONDS: Final = 20.0


class Resources:
    """The things to remove, newest first.

    Each `undo` must also work if its thing was never created.
    """

    def __init__(self) -> None:
        """Start with nothing."""
        self._undo: dict[int, tuple[str, Undo]] = {}
        self._next = 0

    def add(self, what: str, undo: Undo) -> int:
        """Register a thing before it is created; return its ticket."""
        self._next += 1
        self._undo[self._next] = (what, undo)
        return self._next

    def start(
        self,
        what: str,
        words: Sequence[str],
        *,
        stdin: Stream = _NOWHERE,
        stdout: Stream = _NOWHERE,
        stderr: Stream = _NOWHERE,
        environment: Mapping[str, str] | None = None,
    ) -> tuple[subprocess.Popen[bytes], int]:
        """Start a process that no signal to this one reaches; return it and its ticket."""
        started: list[subprocess.Popen[bytes]] = []
        ticket = self.add(what, lambda: _end(started))
        process = subprocess.Popen(
            words,
            stdin=stdin,
            stdout=stdout,
            stderr=stderr,
            start_new_session=True,
            env=environment,
        )
        started.append(process)
        return process, ticket

    def remove(self, ticket: int) -> None:
        """Remove one thing now, if it still exists."""
        found = self._undo.pop(ticket, None)
        if found is not None:
            found[1]()

    def remove_all(self, down_to: int = 0) -> list[str]:
        """Remove everything registered after ticket `down_to`.

        Return what could not be removed, and why.
        """
        failed = []
        for ticket in sorted(self._undo, reverse=True):
            if ticket <= down_to:
                break
            what, undo = self._undo.pop(ticket)
            try:
                undo()
            except Exception as error:  # noqa: BLE001 - the rest must be removed all the same
                failed.append(f"{what}: {error!r}")
        return failed

    @property
    def newest(self) -> int:
        """Return the ticket of the newest thing; 0 if there is none."""
        return self._next

    @property
    def names(self) -> list[str]:
        """Return the existing things, oldest first."""
        return [what for what, _ in self._undo.values()]


def _end(started: list[subprocess.Popen[bytes]]) -> None:
    for process in started:
        process.kill()
        process.wait(_END_SECONDS)
        for pipe in (process.stdin, process.stdout):
            if pipe is not None:
                pipe.close()
