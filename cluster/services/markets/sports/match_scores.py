"""Writes the scores of running matches into the database, from which web processes show them."""

import asyncio
from collections.abc import Mapping
from typing import Final

import structlog

from quorumbook.client.history.database import DatabaseError
from quorumbook.cluster.runtime.catalogue.live_scores import LiveScore, ScoreStatus, write_scores
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_STATUSES: Final[dict[Status, ScoreStatus]] = {
    Status.PLAYING: "playing",
    Status.FINISHED: "finished",
}
_FRESH_POLLS: Final = 3
_FRESH_MIN_NS: Final = 10 * NANOSECONDS_PER_SECOND
_log = structlog.get_logger()


class MatchScores:
    """Publishes the scores of one table. If that fails, they only grow old."""

    def __init__(self, catalogue: CatalogueAccess, poll_ns: int) -> None:
        """Write to the database of `catalogue`."""
        self._catalogue = catalogue
        self._fresh_ns = max(_FRESH_POLLS * poll_ns, _FRESH_MIN_NS)
        self._begun: set[int] = set()
        self._is_failing = False

    async def publish(
        self, matches: Mapping[int, Match], fixtures: Mapping[str, Fixture], read_ns: int
    ) -> None:
        """Write what was read at `read_ns` about some matches, which are given by their event."""
        self._begun &= matches.keys()
        scores = []
        for event, match in matches.items():
            fixture = fixtures.get(match.id)
            if fixture is None or not fixture.has_teams(match.teams):
                continue
            if fixture.status in _STATUSES or event in self._begun:
                self._begun.add(event)
                scores.append(self._score(event, match, fixture, read_ns))
        try:
            if scores:
                await asyncio.to_thread(self._write, scores)
            self._is_failing = False
        except DatabaseError as error:
            if not self._is_failing:
                _log.warning("scores_not_published", reason=str(error))
            self._is_failing = True

    def _score(self, event: int, match: Match, fixture: Fixture, read_ns: int) -> LiveScore:
        # The provider may have swapped home and away since the match was listed.
        home, away = (0, 1) if fixture.teams[0].digest == match.teams[0] else (1, 0)
        points = fixture.score or (None, None)
        return LiveScore(
            event=event,
            event_name=match.event_name,
            status=_STATUSES.get(fixture.status, "suspended"),
            home=fixture.teams[home].name,
            away=fixture.teams[away].name,
            home_score=points[home],
            away_score=points[away],
            clock=fixture.clock,
            period=fixture.period,
            read_ns=read_ns,
            stale_ns=read_ns + self._fresh_ns,
        )

    def _write(self, scores: list[LiveScore]) -> None:
        with self._catalogue.prepare().transaction() as transaction:
            write_scores(transaction, scores)
