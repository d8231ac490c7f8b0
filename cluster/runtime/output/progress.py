"""The progress of a long command, on stderr, so that stdout has only the result."""

import shutil
import sys
import time
from types import TracebackType
from typing import Final, Self

from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.visible_text import visible

_TERMINAL_SECONDS: Final = 0.1
_LINE_SECONDS: Final = 15.0


class Progress:
    """Shows the current step: in a terminal on one changing line, elsewhere every 15 seconds.

    Use it in a `with` statement. At its end, the line in the terminal is removed.
    """

    def __init__(self, *, quiet: bool = False) -> None:
        """Show nothing outside terminals if `quiet`, for output that only programs read."""
        self._in_terminal = sys.stderr.isatty()
        self._quiet = quiet and not self._in_terminal
        self._next = time.monotonic() + (0 if self._in_terminal else _LINE_SECONDS)
        self._shown = 0

    def __enter__(self) -> Self:
        """Return the object itself."""
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Remove the line."""
        self._replace_line("")

    def __call__(self, step: str) -> None:
        """Show the current step, unless another one was shown just before."""
        now = time.monotonic()
        if self._quiet or now < self._next:
            return
        if self._in_terminal:
            self._next = now + _TERMINAL_SECONDS
            self._replace_line(step)
        else:
            self._next = now + _LINE_SECONDS
            print_lines(step, err=True)

    def note(self, text: str) -> None:
        """Print a line that stays."""
        self._replace_line("")
        print_lines(text, err=True)

    def _replace_line(self, text: str) -> None:
        """Overwrite the terminal's line with spaces first: not every terminal can clear a line."""
        if not self._in_terminal or not (text or self._shown):
            return
        text = visible(text)[: shutil.get_terminal_size().columns - 1]
        print(f"\r{text:<{self._shown}}\r{text}", end="", file=sys.stderr, flush=True)
        self._shown = len(text)
