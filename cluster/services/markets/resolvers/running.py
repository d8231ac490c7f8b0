"""A resolver's process."""

import asyncio

from quorumbook.client import Client
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.service.running import until_stopped
from quorumbook.cluster.runtime.service.source import Source
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.observations import Observations
from quorumbook.cluster.services.markets.resolvers.live_prices import show_live_prices
from quorumbook.cluster.services.markets.resolvers.metrics import ResolverMetrics
from quorumbook.cluster.services.markets.resolvers.publishing import CataloguePublisher
from quorumbook.cluster.services.markets.resolvers.resolver import Resolver
from quorumbook.cluster.services.markets.resolvers.sources import (
    Sources,
    chain_urls,
    check_readable,
)
from quorumbook.cluster.services.markets.texts import CatalogueAccess


async def run_resolver(
    exchange: Source, file: MarketsFile, database: str | None, metrics: Address | None
) -> None:
    """Resolve until SIGTERM or SIGINT. Raises DeploymentError for a file that it must not use."""
    check_readable(file)
    client = Client(exchange.nodes, exchange.key, tls=exchange.authorities, two_nodes=True)
    sources = Sources(chain_urls(file.resolvers))
    publisher = CataloguePublisher(Observations(database)) if database else None
    catalogue = CatalogueAccess(database) if database else None
    resolver = Resolver(
        client, exchange.key, file, sources, publisher=publisher, catalogue=catalogue
    )

    async def work() -> None:
        await resolver.refuse_edited_rules()
        async with asyncio.TaskGroup() as group:
            group.create_task(resolver.run())
            if publisher is not None:
                group.create_task(publisher.run())
            if database:
                group.create_task(show_live_prices(file, database, resolver.status.cases.values()))

    figures = ResolverMetrics(resolver.status, lambda: publisher.trouble if publisher else "")
    try:
        await until_stopped(work, figures, metrics)
    finally:
        await sources.close()
        await client.close()
