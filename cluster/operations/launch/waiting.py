"""Procedures are generators. They yield what they wait for, and their caller sleeps."""

from collections.abc import Callable, Generator
from contextlib import closing
from typing import TypeVar

from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of

_T = TypeVar("_T")
Waits = Generator[str, None, _T]


class RefusedError(DeploymentError):
    """A check has failed, and waiting would not help."""


class FixedTextError(RefusedError):
    """Its message has no text of the first operator or the bucket, so `join` may show it."""


def retried(what: str, call: Callable[[], _T]) -> Waits[_T]:
    """Return the result of a call, and repeat it while a service fails. Raises RefusedError."""
    while True:
        try:
            return call()
        except RefusedError:
            raise
        except (DeploymentError, OSError) as error:
            yield f"{what} ({reason_of(error)})"


def reworded(steps: Waits[_T], reword: Callable[[str], str]) -> Waits[_T]:
    """Run a procedure, and change each text that it waits with."""
    with closing(steps):
        try:
            while True:
                yield reword(next(steps))
        except StopIteration as end:
            result: _T = end.value
            return result


def until_done(what: str, step: Callable[[], str]) -> Waits[None]:
    """Repeat a step as long as it returns something to wait for."""
    while awaited := (yield from retried(what, step)):
        yield awaited
