"""Keeps the words of the first operator and the bucket off the screen of `join`.

They could pose as the fingerprint, in more spellings than a filter knows.
"""

import dataclasses
import os
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, suppress
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Final

from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of

_STDERR: Final = 2
_WARNING: Final = "Others may have written parts of this. Never read out a fingerprint from here."


class Screen:
    """Shows fixed texts, and writes all other reasons into a file."""

    def __init__(self, folder: Path) -> None:
        self._file = folder / "reason.txt"
        self._output = folder / "output.txt"
        self.shows_reasons = False

    @contextmanager
    def failing_as(self, text: str) -> Iterator[None]:
        """Give each error this text, unless its own is fixed."""
        try:
            yield
        except Exception as error:  # A traceback would quote them too.
            if self.shows_reasons or isinstance(error, FixedTextError):
                raise
            if isinstance(error, OSError) and isinstance(error.errno, int):
                text += f": {os.strerror(error.errno)}"
            raise FixedTextError(text + self._save(reason_of(error))) from None

    @contextmanager
    def hiding_output(self, person: Person) -> Iterator[Person]:
        """Save what a block tells the person, and what it and its programs write to stderr.

        It changes the whole process, so the block must not yield to other procedures.
        """
        if self.shows_reasons:
            yield person
            return
        with TemporaryFile("a+", 1, errors="backslashreplace", dir=self._output.parent) as output:
            try:
                with _stderr_to(output):
                    yield dataclasses.replace(person, tell=lambda line: print_lines(line, err=True))
            finally:
                output.seek(0)
                if (lines := output.read().splitlines()) and _write(self._output, *lines):
                    person.tell(f"{self._output} has the installation's messages and warnings.")

    def awaited(self, text: str) -> str:
        """Return what a step waits for, without the reason that `retried` has added."""
        what, _, reason = text.partition(" (")
        return what + self._save(text) if reason else what

    def _save(self, reason: str) -> str:
        return f" ({self._file} has the reason)" if _write(self._file, reason) else ""


def _write(file: Path, *lines: str) -> bool:
    with suppress(OSError):
        file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        replace(file, "\n".join([*map(ascii, lines), _WARNING, ""]).encode())
        return True
    return False


@contextmanager
def _stderr_to(file: IO[str]) -> Iterator[None]:
    before = os.dup(_STDERR)
    try:
        os.dup2(file.fileno(), _STDERR)
        with redirect_stderr(file):
            yield
    finally:
        os.dup2(before, _STDERR)
        os.close(before)


@contextmanager
def own_errors() -> Iterator[None]:
    """Show the errors of a block that reads no text of the first operator."""
    try:
        yield
    except (DeploymentError, OSError) as error:
        raise FixedTextError(reason_of(error)) from error
