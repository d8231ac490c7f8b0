"""Checks the number in a leader's reply, before more commands are signed for it."""

from quorumbook.client import Client
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.domain.terms import MarketState


async def require_created_market(client: Client, number: int, event: int, name: str) -> None:
    """Raise DeploymentError if commands are signed, and two nodes know another market by it."""
    found = await client.queries.market(number)
    if not client.two_nodes.requires_signatures:
        return
    if found is None or (found.event, found.name, found.state) != (
        event,
        name,
        MarketState.CREATED,
    ):
        raise DeploymentError(
            f"the leader calls the new market {number}, but two nodes know no such new market "
            "by that number. Nothing more was sent. See `quorumbook market list`"
        )
