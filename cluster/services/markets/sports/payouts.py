"""What the markets of a match pay, by the terms that `table.py` states."""

from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.lines import Line, LineKind
from quorumbook.cluster.runtime.catalogue.tables import FinalScore
from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.safeguards import HALF
from quorumbook.cluster.services.markets.sports.fixture import (
    AWAY,
    DRAW,
    HOME,
    Fixture,
    LineFacts,
    Status,
)
from quorumbook.cluster.services.markets.sports.table import BOTH
from quorumbook.node.domain.units import PRICE_SCALE

_THIRD: Final = PRICE_SCALE // 3
_VOID: Final = {BOTH: HALF, HOME: _THIRD, DRAW: PRICE_SCALE - 2 * _THIRD, AWAY: _THIRD}


class Payout(NamedTuple):
    """What YES pays in one market, and why. Resolvers must all give the same reason."""

    price: int
    reason: str
    score: FinalScore | None = None
    """What bettors are shown as the cause, if the match was played out."""


def without_result(match: Match, reason: str) -> Payout:
    """Return the payout for a match that does not count."""
    return Payout(HALF if match.line else _VOID[match.outcome], reason)


def is_without_result(price: int) -> bool:
    """Return whether a market has paid what it does for a match that does not count."""
    return price in _VOID.values()


def payout(match: Match, fixture: Fixture, now_ns: int) -> Payout | None:
    """Return the payout by a fixture that has the market's teams; None if that is still open.

    Raises SourceFailedError if the match is over, and the fixture cannot decide a line.
    """
    reason = ""
    is_waiting = fixture.status in {Status.UPCOMING, Status.POSTPONED}
    if fixture.status is Status.CANCELLED:
        reason = "the match is cancelled"
    elif now_ns >= match.deadline_ns and (is_waiting or fixture.starts_ns > match.deadline_ns):
        reason = "the match was not played by the deadline"
    if not reason and not fixture.result:
        return None
    # The provider may have swapped home and away since the match was listed.
    is_swapped = fixture.has_teams(match.teams) and fixture.teams[0].digest != match.teams[0]
    listed = fixture.swapped() if is_swapped else fixture
    if match.line and fixture.has_teams(match.teams):
        return _of_line(match, match.line, listed, reason)
    if reason:
        return without_result(match, reason)
    score = _score_of_winner(listed)
    if fixture.result == DRAW:
        price = HALF if match.outcome == BOTH else PRICE_SCALE * (match.outcome == DRAW)
        return Payout(price, "the match ended in a draw", score)
    winner = fixture.teams[fixture.result == AWAY]
    # The provider may have swapped home and away since the match was listed.
    wins = (BOTH, HOME) if winner.digest == match.teams[0] else (AWAY,)
    return Payout(PRICE_SCALE * (match.outcome in wins), f"{winner.name} won", score)


def _score_of_winner(fixture: Fixture) -> FinalScore | None:
    """Return the score, unless something else has decided, such as extra time or a forfeit."""
    for points in (fixture.for_lines.score, fixture.score):
        if points and not fixture.for_lines.is_forfeit:
            home, away = points
            if fixture.result == (HOME if home > away else AWAY if away > home else DRAW):
                return _final_score(fixture, points)
    return None


def _final_score(fixture: Fixture, points: tuple[int, ...]) -> FinalScore | None:
    if not points:
        return None
    return FinalScore(fixture.teams[0].name, fixture.teams[1].name, points[0], points[1])


def _of_line(match: Match, line: Line, fixture: Fixture, unplayed: str) -> Payout:
    """Return the payout of a line. `unplayed` is why the match does not count, if so."""
    facts = fixture.for_lines
    # A completed map stands, whatever became of the match.
    needs_map = line.kind is LineKind.MAP and fixture.starts_ns <= match.deadline_ns
    if unplayed and not needs_map:
        return Payout(HALF, unplayed)
    if facts.doubt:
        raise SourceFailedError(facts.doubt)
    if (wins := yes_wins(line, facts)) is None:
        reason = "the map was not completed" if needs_map else "the match was forfeited"
        return Payout(HALF, reason)
    sides = line.sides(*(team.name for team in fixture.teams))
    return Payout(PRICE_SCALE * wins, f"{sides[not wins]} won", _final_score(fixture, facts.score))


def yes_wins(line: Line, facts: LineFacts) -> bool | None:
    """Return whether YES has won a line; None if that was not played out."""
    if line.kind is LineKind.MAP:
        winner = facts.maps[int(line.number) - 1] if len(facts.maps) >= line.number else ""
        return winner == HOME if winner in {HOME, AWAY} else None
    if not facts.score:
        return None
    home, away = facts.score
    return home + line.number > away if line.is_spread else home + away > line.number
