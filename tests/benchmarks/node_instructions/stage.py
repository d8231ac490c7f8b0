"""A protected cluster that requires signed commands."""

from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, suppress
from typing import Final

from quorumbook import Client
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import VotesMissingError
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.runtime.venue.roles import require_signatures
from quorumbook.node.domain.limits import Limit
from tests.benchmarks.builds import THIS

NAMES: Final = tuple(f"trader-{number}" for number in range(8))
MARKET: Final = 1


class Stage:
    """A protected cluster with an open market and eight funded accounts."""

    def __init__(self, deployment: Deployment) -> None:
        """Set the cluster up."""
        self.deployment = deployment
        data = deployment.root
        self.accounts = [
            THIS.ask(data, "account", "create", name, "--deposit", "100000")["account"]
            for name in NAMES
        ]
        THIS.ask(data, "event", "create", "Benchmark", "--independent")
        THIS.ask(data, "market", "create", "1", "One", "--open")
        self._agree(lambda client: client.admin.configure(Limit.SESSIONS_PER_KEY, 64))
        self._agree(require_signatures)

    def _agree(self, vote: Callable[[Client], Awaitable[object]]) -> None:
        with suppress(VotesMissingError):
            trade(self.deployment.root, vote)
        trade(self.deployment.root, vote, "operator-2")

    async def clients(self, stack: AsyncExitStack, number: int) -> list[Client]:
        """Return open clients, which take the accounts in turn."""
        names = [NAMES[place % len(NAMES)] for place in range(number)]
        made = [Client.local(self.deployment.root, name) for name in names]
        for client in made:
            await stack.enter_async_context(client)
            assert client.session.signer is not None
        return made
