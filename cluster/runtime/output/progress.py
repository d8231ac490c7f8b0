"""The progress of a long command, on stderr, so that stdout has only the result."""

import sys
import time
from types import TracebackType
from typing import TYPE_CHECKING, Final, Self

from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.visible_text import visible

if TYPE_CHECKING:
    from rich.live import Live

_TERMINAL_SECONDS: Final = 0.1
_LINE_SECONDS: Final = 15.0
_BAR_WIDTH: Final = 20


def bar(done: int, total: int) -> str:
    """Return a progress bar with its numbers, for a step's text."""
    filled = _BAR_WIDTH * done // total if total else _BAR_WIDTH
    return f"[{'#' * filled:.<{_BAR_WIDTH}}] {done:,} of {total:,}"


class Progress:
    """Shows the current step: in a terminal on one changing line, elsewhere every 15 seconds.

    Use it in a `with` statement. At its end, the line in the terminal is removed.
    """

    def __init__(self, *, quiet: bool = False) -> None:
        """Show nothing outside terminals if `quiet`, for output that only programs read."""
        self._in_terminal = sys.stderr.isatty()
        self._quiet = quiet and not self._in_terminal
        self._next = time.monotonic() + (0 if self._in_terminal else _LINE_SECONDS)
        self._line: Live | None = None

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
        self._remove_line()

    def __call__(self, step: str) -> None:
        """Show the current step, unless another one was shown just before."""
        now = time.monotonic()
        if self._quiet or now < self._next:
            return
        if self._in_terminal:
            self._next = now + _TERMINAL_SECONDS
            self._show_line(step)
        else:
            self._next = now + _LINE_SECONDS
            print_lines(step, err=True)

    def note(self, text: str) -> None:
        """Print a line that stays."""
        self._remove_line()
        print_lines(text, err=True)

    def _show_line(self, step: str) -> None:
        # Only a terminal needs rich, which is slow to load.
        from rich.console import Console
        from rich.live import Live
        from rich.text import Text

        if self._line is None:
            self._line = Live(
                console=Console(stderr=True),
                auto_refresh=False,
                transient=True,
                redirect_stdout=False,  # rich would fold other output, and read markup in it.
                redirect_stderr=False,
            )
            self._line.start()
            self._line.console.show_cursor()  # It would stay hidden if the command were killed.
        self._line.update(Text(visible(step), no_wrap=True, overflow="crop"), refresh=True)

    def _remove_line(self) -> None:
        if self._line is not None:
            self._line.stop()
            self._line = None
