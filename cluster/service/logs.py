"""What a program says, a line each, for people or as JSON."""

import os
import sys

import structlog


def _for_people() -> structlog.dev.ConsoleRenderer:
    """Use colours on a terminal only, and print no local variables: they can hold secrets."""
    colors = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
    return structlog.dev.ConsoleRenderer(
        colors=colors, exception_formatter=structlog.dev.plain_traceback
    )


def log_to_output(*, as_json: bool) -> None:
    """Write this process's log to its standard output, for the program that runs it."""
    renderer: structlog.types.Processor = (
        structlog.processors.JSONRenderer() if as_json else _for_people()
    )
    structlog.configure(
        processors=[
            structlog.processors.add_log_level,
            structlog.processors.TimeStamper(fmt="iso", utc=True),
            renderer,
        ],
    )
