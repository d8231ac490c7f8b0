"""What a program says, a line each, for people or as JSON."""

import logging
import os
import sys
import threading
from typing import Final

import structlog
from structlog.stdlib import ProcessorFormatter
from structlog.types import Processor


def _for_people() -> structlog.dev.ConsoleRenderer:
    """Use colours on a terminal only, and print no local variables: they can hold secrets."""
    colors = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
    return structlog.dev.ConsoleRenderer(
        colors=colors, exception_formatter=structlog.dev.plain_traceback
    )


class _Output:
    """The standard output as it is at each moment. A log that fails must not end the program."""

    def __init__(self) -> None:
        self.dropped = 0
        self._writing = threading.RLock()

    def msg(self, line: str) -> None:
        """Write a line, or count it as lost."""
        with self._writing:
            try:
                structlog.WriteLogger(sys.stdout).msg(line)
            except OSError:
                self.dropped += 1
                return
            dropped, self.dropped = self.dropped, 0
        if dropped:
            structlog.get_logger().warning("log_lines_dropped", lines=dropped)

    debug = info = warning = error = critical = msg


_OUTPUT: Final = _Output()


class _Printer(logging.Handler):
    def emit(self, record: logging.LogRecord) -> None:
        _OUTPUT.msg(self.format(record))


def log_to_output(*, as_json: bool, takes_root: bool = False) -> None:
    """Write this process's log to its standard output, for the program that runs it.

    `takes_root` is for a program with a library that would set up Python's root logger itself.
    """
    stamps: list[Processor] = [
        structlog.processors.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
    ]
    as_text: list[Processor] = [_for_people()]
    if as_json:
        as_text = [structlog.processors.format_exc_info, structlog.processors.JSONRenderer()]
    structlog.configure(processors=[*stamps, *as_text], logger_factory=lambda *_: _OUTPUT)
    # Libraries such as asyncio and uvicorn use Python's own logging, which writes plain text.
    handler = _Printer()
    handler.setLevel(logging.WARNING)
    handler.setFormatter(
        ProcessorFormatter(
            foreign_pre_chain=stamps,
            processors=[ProcessorFormatter.remove_processors_meta, *as_text],
        )
    )
    logging.lastResort = handler
    if takes_root:
        logging.basicConfig(handlers=[handler])
