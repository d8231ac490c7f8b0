"""Explains why a command for a market or an event that is already resolved was rejected.

The exchange reports the first rule that such a command breaks, which is rarely the real cause.
"""

from collections.abc import Awaitable
from typing import Final

from quorumbook.client import Client, RejectedError, Reply
from quorumbook.cluster.runtime.output.console import price
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState

_OF_SETTLED: Final = frozenset(
    {
        Code.MARKET_STATE_INVALID,
        Code.RESOLUTION_NOT_PROPOSED,
        Code.RESOLUTION_SUM_INVALID,
        Code.WINNER_INVALID,
    }
)


async def for_market(client: Client, market: int, command: Awaitable[Reply]) -> Reply:
    """Await a command. Raises DeploymentError if it is rejected because the market is settled."""
    try:
        return await command
    except RejectedError as error:
        found = await client.queries.market(market) if error.code in _OF_SETTLED else None
        if found is None or found.state not in RESOLVED:
            raise
        state = MarketState(found.state).name.lower()
        reason = f"market {market} is already {state}, at {price(found.price)}"
        raise DeploymentError(f"rejected: {error.code.name}: {reason}") from error
