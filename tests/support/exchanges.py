"""Running exchanges of each kind, for fixtures."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from click.testing import Result

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.starting import start_exchange
from quorumbook.cluster.runtime.local.deployment import Plan
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.failure import VOTE_COUNTED
from tests.support.terminal import Terminal


class Operators(Terminal):
    """The command line of two operators. The second repeats each command that needs a vote."""

    def invoke(self, words: list[str]) -> Result:
        """Return the result of the last vote."""
        result = super().invoke(words)
        if result.exit_code == VOTE_COUNTED:
            return super().invoke(["--as", "operator-2", *words])
        return result


def described(kind: Kind | None, profile: str = "dev", **fields: Any) -> Description:
    """Return an exchange of three nodes at free ports."""
    return Description(Plan(3, free_base_port(), profile), kind, **fields)


@contextmanager
def running_exchange(
    data: Path, kind: Kind | None, profile: str = "dev", **fields: Any
) -> Iterator[Operators]:
    """Run a new exchange, with more fields of its description."""
    started = start_exchange(data, described(kind, profile, **fields))
    try:
        assert not started.failures
        yield Operators(data)
    finally:
        stop_all(started.deployment)
