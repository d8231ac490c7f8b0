"""Records an error of a run as a violation, so that the report is still written."""

import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

import click

FINISHED: Final = "the run comes to its end"
"""The invariant that an error violates, because later checks did not run."""


@contextmanager
def report_failures(
    violate: Callable[[str, str], object], *known: type[Exception]
) -> Iterator[None]:
    """Report an error of the block to `violate`, and continue after it.

    `violate` gets an invariant and a description. An error that is not of the `known` kinds is a
    bug: its traceback goes to standard error. Exceptions of click are about the command line and
    are passed on, and so are signals.
    """
    try:
        yield
    except click.ClickException:
        raise
    except Exception as error:  # noqa: BLE001 - what was judged before is worth its report
        if not isinstance(error, known):
            traceback.print_exception(error)
        violate(FINISHED, f"{type(error).__name__}: {error}")
