"""All operations of this API."""

from typing import Final

from starlette.routing import Route

from quorumbook.cluster.services.web.api.adapters.polymarket import (
    account_routes,
    data_routes,
    gamma_routes,
    heartbeat_routes,
    history_routes,
    login_routes,
    market_routes,
    order_routes,
    price_routes,
    reward_routes,
)
from quorumbook.cluster.services.web.api.adapters.polymarket.data_routes import DataEndpoint
from quorumbook.cluster.services.web.api.adapters.polymarket.endpoint import ClobEndpoint
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operation,
    Operations,
)
from quorumbook.cluster.services.web.api.serving.routing import routes_of
from quorumbook.cluster.services.web.transport.http.problems import Problem

_TOPICS: Final = (
    *(order_routes, price_routes, account_routes, market_routes, history_routes),
    *(gamma_routes, heartbeat_routes, login_routes, reward_routes),
)
OPERATIONS: Final[list[Operation]] = [one for module in _TOPICS for one in module.operations.all]
MISSING: Final = Operations("Polymarket: the rest")


class MissingEndpoint(ClobEndpoint):
    """Answers 404, whatever the parameters are."""

    checks_reads = False


@MISSING.delete("/polymarket/{rest:path}", Access.PUBLIC)
@MISSING.post("/polymarket/{rest:path}", Access.PUBLIC)
@MISSING.get("/polymarket/{rest:path}")
async def refuse(call: Call) -> None:
    """Say that something of Polymarket's does not exist here."""
    raise Problem(404, "not_found", f"/{call.path['rest']} does not exist on this exchange")


def clob_routes(services: Services) -> list[Route]:
    """Return the routes to them."""
    data = [DataEndpoint(one, services) for one in data_routes.operations.all]
    clob = [ClobEndpoint(one, services) for one in OPERATIONS]
    return routes_of([*data, *clob, *(MissingEndpoint(one, services) for one in MISSING.all)])
