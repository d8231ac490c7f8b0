"""Names the markets with real money in which many wallets could block the book with dust."""

from typing import Final

from quorumbook.client import Client
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.node.domain.terms import MarketState

_CHECK: Final = "minimum sizes"
_OVER: Final = (MarketState.CLOSED, MarketState.RESOLVED, MarketState.VOIDED)
_NAMED: Final = 10
_ADVICE: Final = (
    "`quorumbook market grid N --min-shares 5`, and `min_shares` in the markets file for new ones"
)


async def check_minimum_sizes(client: Client) -> Finding:
    """Return a warning that names the markets which have not closed and have no minimum size."""
    without = []
    for market in await client.queries.markets(archived=False):
        rules = None if market.state in _OVER else await client.queries.rules(market.number)
        if rules is not None and not rules.min_lots:
            without.append(str(market.number))
    if not without:
        return Finding(_CHECK, "ok", "every market that has not closed has one")
    named = ", ".join(without[:_NAMED])
    if len(without) > _NAMED:
        named += f" and {len(without) - _NAMED:,} more"
    problem = f"none in market {named}: tiny orders of a few wallets can block a book"
    return Finding(_CHECK, "warning", problem, _ADVICE)
