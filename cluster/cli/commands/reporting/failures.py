"""Turns expected errors into a sentence and exit code 1."""

from collections.abc import Iterator
from contextlib import contextmanager

import click

from quorumbook.cluster.runtime.output import failure
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import ConfigError


class VoteCounted(click.ClickException):
    """Ends a command that has changed nothing yet, so that a script does not go on."""

    exit_code = failure.VOTE_COUNTED

    def __init__(self, waiting: failure.VotesMissingError) -> None:
        """Pass on the message, and the IDs for --json."""
        super().__init__(str(waiting))
        self.ids = waiting.ids


class WrongInputError(click.ClickException):
    """The user has asked for something that does not fit a market or an event.

    The exit code is 1, and not that of wrong usage: only the exchange's state shows the mistake.
    """


@contextmanager
def failures_explained(*kinds: type[Exception]) -> Iterator[None]:
    """End the program with code 1 and one sentence for a known error, or for one of `kinds`."""
    explained: tuple[type[Exception], ...] = (DeploymentError, ConfigError, OSError, *kinds)
    try:
        yield
    except failure.VotesMissingError as error:
        raise VoteCounted(error) from error
    except explained as error:
        raise click.ClickException(failure.reason_of(error)) from error
