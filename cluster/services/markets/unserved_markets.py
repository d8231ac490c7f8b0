"""Keeps markets from opening that were scheduled from a file, and are no longer in it.

The exchange opens them by its own timers. No resolver would decide them, so bets would be stuck.
"""

from quorumbook.client import Client
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.listing import withdraw
from quorumbook.cluster.services.markets.series import is_period
from quorumbook.cluster.services.markets.sports.table import is_match
from quorumbook.node.domain.terms import MarketState


async def shut_unserved(
    client: Client, file: MarketsFile, before: MarketsFile | None = None
) -> list[int]:
    """Return the markets that were going to open, and no longer do. Raises ClientError.

    Periods and matches are known by their names. Only the earlier file shows which rows had a rule.
    """
    queries, served = client.queries, Directory(file)
    markets = await queries.markets(archived=False)
    events = await queries.events(archived=False)
    await served.refresh(queries)  # Later than the lists, so that it lacks none of their markets.
    names = {event.number: event.name for event in events}
    unserved = {
        market.number
        for market in markets
        if is_period(name := names.get(market.event, "")) or is_match(name, market.name)
    }
    if before is not None:
        earlier = Directory(before)
        await earlier.refresh(queries)
        unserved |= {number for number, listed in earlier.listed.items() if listed.plan.rule}
    waiting = {market.number for market in markets if market.state == MarketState.CREATED}
    numbers = sorted((unserved & waiting) - served.listed.keys())
    return [number for number in numbers if await withdraw(client, number)]
