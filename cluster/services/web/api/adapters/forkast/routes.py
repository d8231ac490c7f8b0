"""The addresses of the API for Forkast's client, all below /forkast/."""

from typing import Final

from starlette.routing import Route

from quorumbook.cluster.services.web.api.adapters.forkast import (
    chain_calls,
    markets,
    orders,
    wallet,
)
from quorumbook.cluster.services.web.api.adapters.forkast.access import ForkastEndpoint
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.routing import routes_of

_TOPICS: Final = (orders, markets, wallet, chain_calls)
OPERATIONS: Final = [one for topic in _TOPICS for one in topic.operations.all]


def forkast_routes(services: Services) -> list[Route]:
    """Return the routes."""
    return routes_of([ForkastEndpoint(one, services) for one in OPERATIONS])
