"""Finds the other markets of a match's teams in the log, which keeps what a provider deletes."""

from typing import Final

from quorumbook.client.queries import Queries
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.sports.addresses import DAY_NS
from quorumbook.cluster.services.markets.sports.table import Matches

_PAGE: Final = 100


async def listed_meetings(queries: Queries, table: Matches, match: Match) -> list[Match]:
    """Return a table's recent matches of the same teams, also paid ones. Raises ClientError."""
    # A market is created before its deadline, so none before one with this deadline can matter.
    oldest = at_text(match.deadline_ns - table.wait_ns - table.ahead_ns - 2 * DAY_NS)
    records, before = await queries.markets(archived=False), 0
    while page := await queries.archived_markets(before=before, limit=_PAGE):
        records, before = records + page, page[-1].number
        names = (MATCH_MARKET.fullmatch(one.name) for one in page)
        if any(one and one["deadline"] < oldest for one in names):
            break
    found: list[Match] = []
    for record in (one for one in records if _has_teams(one, match)):
        event = await queries.event(record.event)
        plan = table.event_named(event.name, record.name) if event else None
        if plan is not None and (other := plan.markets[0].match):
            found.append(other)
    return found


def _has_teams(record: MarketRecord, match: Match) -> bool:
    name = MATCH_MARKET.fullmatch(record.name)
    return name is not None and {name["home"], name["away"]} == {*match.teams}
