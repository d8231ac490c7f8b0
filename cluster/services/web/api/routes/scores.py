"""The scores of running matches."""

from typing import Final

import msgspec

from quorumbook.cluster.runtime.catalogue.live_scores import ScoreStatus, read_scores
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Cache, Call, Operations
from quorumbook.cluster.services.web.views.about import MS
from quorumbook.cluster.services.web.views.order_views import Number

operations: Final = Operations("Markets")


class ScoresQuery(msgspec.Struct, frozen=True):
    """All matches, or the one of an event."""

    event: Number | None = None


class Score(msgspec.Struct, frozen=True):
    """How a match stands. This is for display, and never decides a payout.

    `time` is when the provider was last read, and `age_ms` how long before this answer that was.
    From `stale_at` on, a newer reading is overdue. `clock` and `period` are the provider's texts.
    """

    event: int
    status: ScoreStatus
    home: str
    away: str
    home_score: int | None
    away_score: int | None
    clock: str | None
    period: str | None
    time: int
    stale_at: int
    age_ms: int


class Scores(msgspec.Struct, frozen=True):
    """The matches that have begun, until an hour after their last reading."""

    data: list[Score]


@operations.get("/v1/scores", for_play_money=True, cache=Cache())
async def list_scores(call: Call, query: ScoresQuery) -> Scores:
    """List the score and the clock of running matches."""
    found = await current_scores(call.services)
    return Scores([one for one in found if query.event in {None, one.event}])


async def current_scores(services: Services) -> list[Score]:
    """Return the scores of this exchange's events. Raises DatabaseError."""
    rows, events = await services.store.read(read_scores), services.markets.events
    return [
        Score(
            *(one.event, one.status, one.home, one.away, one.home_score, one.away_score),
            *(one.clock or None, one.period or None, one.read_ns // MS, one.stale_ns // MS),
            max(0, now_ms() - one.read_ns // MS),
        )
        for one in rows
        if one.event in events and events[one.event].name == one.event_name
    ]
