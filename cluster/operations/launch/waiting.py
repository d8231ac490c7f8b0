"""Procedures are generators. They yield what they wait for, and their caller sleeps."""

from collections.abc import Callable, Generator
from contextlib import closing

from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of

type Waits[T] = Generator[str, None, T]


class RefusedError(DeploymentError):
    """A check has failed, and waiting would not help."""


class FixedTextError(RefusedError):
    """Its message has no text of the first operator or the bucket, so `join` may show it."""


def retried[T](what: str, call: Callable[[], T]) -> Waits[T]:
    """Return the result of a call, and repeat it while a service fails. Raises RefusedError."""
    while True:
        try:
            return call()
        except RefusedError:
            raise
        except (DeploymentError, OSError) as error:
            yield f"{what} ({reason_of(error)})"


def reworded[T](steps: Waits[T], reword: Callable[[str], str]) -> Waits[T]:
    """Run a procedure, and change each text that it waits with."""
    with closing(steps):
        try:
            while True:
                yield reword(next(steps))
        except StopIteration as end:
            result: T = end.value
            return result


def until_done(what: str, step: Callable[[], str]) -> Waits[None]:
    """Repeat a step as long as it returns something to wait for."""
    while awaited := (yield from retried(what, step)):
        yield awaited
