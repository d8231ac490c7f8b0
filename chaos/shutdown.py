"""Shutdown on a signal: the first signal ends the run, and later ones do not interrupt cleanup."""

import signal
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Final

from quorumbook.chaos.report.run_report import RunReport
from quorumbook.cluster.runtime.local.processes import unwind

_SIGNALS: Final = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


class ShutdownRequestedError(KeyboardInterrupt):
    """Ctrl-C, SIGTERM or a closed terminal has asked this process to end."""

    def __init__(self, code: int) -> None:
        """Store the exit code for the signal, as in shells: 130 for Ctrl-C."""
        super().__init__()
        self.code: Final = code


class Ending:
    """How a run ended: normally, or because of a signal."""

    code = 0
    """The exit code for the signal; 0 if there was none."""


@contextmanager
def until_shutdown(report: RunReport) -> Iterator[Ending]:
    """Leave the block when a signal arrives, and note that in `report`.

    The report has the results so far. What the block created is removed on the way out, and further
    signals do not interrupt that.
    """
    ending = Ending()
    try:
        exit_on_first_signal()
        yield ending
    except ShutdownRequestedError as asked:
        report.interrupted, ending.code = True, asked.code


def exit_on_first_signal() -> None:
    """Make Ctrl-C, SIGTERM and a closed terminal end this process like an exception.

    Only the first signal counts, so further ones do not interrupt the removal of nodes and files.
    """
    at_first_signal(lambda code: unwind(ShutdownRequestedError(code)))


def at_first_signal(act: Callable[[int], object]) -> None:
    """Call `act` in the handler of the first of those signals, and ignore all later ones.

    It gets the exit code for the signal. SIGINT counts even if a shell ignored it, as for a job in
    the background; SIGHUP stays ignored if it was, as with `nohup`.
    """
    kinds = [
        kind
        for kind in _SIGNALS
        if kind is not signal.SIGHUP or signal.getsignal(kind) is not signal.SIG_IGN
    ]

    def interrupt(number: int, _frame: FrameType | None) -> None:
        for kind in kinds:
            signal.signal(kind, signal.SIG_IGN)
        act(128 + number)

    for kind in kinds:
        signal.signal(kind, interrupt)
