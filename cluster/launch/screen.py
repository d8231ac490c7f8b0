"""Keeps the words of the first operator and the bucket off the screen of `join`.

They could pose as the fingerprint, in more spellings than a filter knows.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

from quorumbook.cluster.launch.waiting import FixedTextError
from quorumbook.cluster.local.secret_files import replace
from quorumbook.cluster.output.failure import DeploymentError, reason_of

_WARNING: Final = "Others may have written parts of this. Never read out a fingerprint from here."


class Screen:
    """Shows fixed texts, and writes all other reasons into a file."""

    def __init__(self, folder: Path) -> None:
        self._file = folder / "reason.txt"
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

    def awaited(self, text: str) -> str:
        """Return what a step waits for, without the reason that `retried` has added."""
        what, _, reason = text.partition(" (")
        return what + self._save(text) if reason else what

    def _save(self, reason: str) -> str:
        with suppress(OSError):
            self._file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            replace(self._file, f"{reason!a}\n{_WARNING}\n".encode())
            return f" ({self._file} has the reason)"
        return ""


@contextmanager
def own_errors() -> Iterator[None]:
    """Show the errors of a block that reads no text of the first operator."""
    try:
        yield
    except (DeploymentError, OSError) as error:
        raise FixedTextError(reason_of(error)) from error
