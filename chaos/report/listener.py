"""Handles a closed standard output, as after `| head`."""

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def tolerate_closed_pipe() -> Iterator[None]:
    """Print in this block: if the reader closes the pipe, the run continues without output."""
    try:
        yield
        sys.stdout.flush()
    except BrokenPipeError:
        # Buffered output is dropped too, instead of failing when the process ends.
        nowhere = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nowhere, sys.stdout.fileno())
        os.close(nowhere)
