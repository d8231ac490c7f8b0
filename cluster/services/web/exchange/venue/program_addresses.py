"""Where nodes and settlers answer HTTP: as the settings say, until the members change."""

import asyncio
from contextlib import suppress
from typing import Final

from quorumbook.client import ClientError
from quorumbook.client.queries import Queries
from quorumbook.cluster.runtime.local.deployment import SETTLER_PORT
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, endpoint_of
from quorumbook.config import Endpoint

_MEMBERS_SECONDS: Final = 0.5


async def nodes_and_settlers(
    settings: WebSettings, queries: Queries
) -> tuple[list[Endpoint], list[Endpoint]]:
    """Return the addresses of both. It does not wait long for the nodes, which may be down."""
    ends, nodes = [*map(endpoint_of, settings.status)], [*map(endpoint_of, settings.nodes)]
    with suppress(ClientError, TimeoutError):
        async with asyncio.timeout(_MEMBERS_SECONDS):
            members = await queries.members(linearizable=False)
        if ends and members and members[0].version:
            ends = [Endpoint(member.host, member.http_port) for member in members]
            nodes = [Endpoint(member.host, member.client_port) for member in members]
    beside_nodes = [Endpoint(node.host, node.port + SETTLER_PORT) for node in nodes]
    return ends, [*map(endpoint_of, settings.settlers)] or beside_nodes


async def gas_payers(settings: WebSettings, queries: Queries) -> list[Endpoint]:
    """Return the addresses of the settlers, and that of the claimer if it is known."""
    _, settlers = await nodes_and_settlers(settings, queries)
    relayer = settings.chain.relayer if settings.chain else ""
    return [*settlers, endpoint_of(relayer)] if relayer else settlers
