"""Runs a command's work with a client. A failure ends the program with its reason."""

from collections.abc import Awaitable, Callable, Iterable
from pathlib import Path

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue import clients


def trade[T](data: Path, work: Callable[[Client], Awaitable[T]], key: str = clients.OPERATOR) -> T:
    """Run `work` in an open session of `key`."""
    with failures_explained():
        return clients.trade(data, work, key)


def trade_each(data: Path, works: Iterable[Callable[[Client], Awaitable[object]]]) -> None:
    """Run independent commands. All their votes are cast, so that others can join each of them."""
    waiting = []
    with failures_explained():
        for work in works:
            try:
                clients.trade(data, work)
            except VotesMissingError as error:
                waiting.append(error)
        if waiting:
            ids = [name for error in waiting for name in error.ids]
            raise VotesMissingError("\n".join(map(str, waiting)), ids)


def read[T](data: Path, work: Callable[[Client], Awaitable[T]], key: str = clients.OPERATOR) -> T:
    """Run `work`, which only sends queries, without opening a session."""
    with failures_explained():
        return clients.read(data, work, key)
