"""With real money or protection, nobody rewrites the rules under which people have traded."""

from quorumbook.client import Client
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.catalogue.tables import CatalogueError, Kind, Subjects
from quorumbook.cluster.runtime.venue.real_markets import has_real_money
from quorumbook.cluster.runtime.venue.roles import protection_of


async def refuse_rewritten_rules(
    client: Client, subjects: Subjects, key: tuple[Kind, int], old: str, new: str
) -> None:
    """Raise CatalogueError for other rules, unless they restore those whose hash is in the log."""
    kind, number = key
    if new == old or not subjects.has_opened(kind, number):
        return
    if not (await protection_of(client)).operators and not await has_real_money(client):
        return
    event = number if kind is Kind.EVENT else subjects.markets[number].event
    markets = [number]
    if kind is Kind.EVENT:
        markets = [market.number for market in subjects.markets.values() if market.event == number]
    for market in markets:
        terms = await client.queries.market_terms(market)
        if new and terms is not None and terms.rules_hash == rules_hash(new):
            return
    raise CatalogueError(
        "trading has begun, so these rules stay. Two people add a dated note with "
        f"`quorumbook event clarify {event} TEXT`"
    )
