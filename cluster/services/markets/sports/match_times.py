"""Gives the markets of a match the times that follow from what its provider says."""

from typing import Final

from quorumbook.client import Client, RejectedError
from quorumbook.client.record_types.life_records import TimesRecord
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_MARGINS_SECONDS: Final = (1, 4, 16)
"""A time must be in the log's future when its command arrives."""
_LATE_NS: Final = 600 * SECOND_NS
"""A provider may show a match as upcoming for this long after it has started on time."""


async def follow_match(
    client: Client, number: int, match: Match, fixture: Fixture, before: Fixture | None
) -> bool:
    """Move the start of a market, or close it. Return whether that was needed.

    `before` is what the provider said last time. Raises ClientError.
    """
    for margin in _MARGINS_SECONDS:
        times = await client.queries.market_times(number)
        if times is None or not times.closes_at_ns:
            return False
        soon_ns = (await client.queries.status(linearizable=True)).stamp_ns + margin * SECOND_NS
        closes_ns = min(times.closes_at_ns, max(soon_ns, _close(match, fixture)))
        starts_ns = _start(times, fixture, before, soon_ns)
        starts_ns = starts_ns if starts_ns < closes_ns else 0
        is_same = (closes_ns, starts_ns) == (times.closes_at_ns, times.starts_at_ns)
        if is_same or times.closes_at_ns <= soon_ns:
            return False
        try:
            await client.admin.set_market_times(
                number,
                opens_at_ns=times.opens_at_ns,
                closes_at_ns=closes_ns,
                starts_at_ns=starts_ns,
            )
        except RejectedError as error:
            if error.code is not Code.TIMES_INVALID or margin == _MARGINS_SECONDS[-1]:
                raise
        else:
            break
    return True


def _close(match: Match, fixture: Fixture) -> int:
    is_over = fixture.status in {Status.FINISHED, Status.CANCELLED}
    has_other_teams = fixture.teams and not fixture.has_teams(match.teams)
    return 0 if is_over or has_other_teams else match.deadline_ns


def _start(times: TimesRecord, fixture: Fixture, before: Fixture | None, soon_ns: int) -> int:
    """Return when open orders must be cancelled; 0 if that is not known, or is done."""
    if fixture.status is Status.UPCOMING and fixture.starts_ns > soon_ns:
        return fixture.starts_ns
    if fixture.status not in {Status.UPCOMING, Status.PLAYING}:
        return 0
    if times.starts_at_ns:
        return min(times.starts_at_ns, soon_ns)  # It has started early.
    if before is None or before.status not in {Status.UPCOMING, Status.POSTPONED}:
        return 0
    is_late = fixture.status is Status.PLAYING and soon_ns - before.starts_ns > _LATE_NS
    return soon_ns if is_late or before.status is Status.POSTPONED else 0
