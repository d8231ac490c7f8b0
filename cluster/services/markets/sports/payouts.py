"""What the markets of a match pay, by the terms that `table.py` states."""

from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.model import Match
from quorumbook.cluster.services.markets.safeguards import HALF
from quorumbook.cluster.services.markets.sports.fixture import AWAY, DRAW, HOME, Fixture, Status
from quorumbook.cluster.services.markets.sports.table import BOTH
from quorumbook.node.domain.units import PRICE_SCALE

_THIRD: Final = PRICE_SCALE // 3
_VOID: Final = {BOTH: HALF, HOME: _THIRD, DRAW: PRICE_SCALE - 2 * _THIRD, AWAY: _THIRD}


class Payout(NamedTuple):
    """What YES pays in one market, and why. Resolvers must all give the same reason."""

    price: int
    reason: str


def without_result(match: Match, reason: str) -> Payout:
    """Return the payout for a match that does not count."""
    return Payout(_VOID[match.outcome], reason)


def is_without_result(price: int) -> bool:
    """Return whether a market has paid what it does for a match that does not count."""
    return price in _VOID.values()


def payout(match: Match, fixture: Fixture, now_ns: int) -> Payout | None:
    """Return the payout by a fixture that has the market's teams; None if that is still open."""
    if fixture.status is Status.CANCELLED:
        return without_result(match, "the match is cancelled")
    is_waiting = fixture.status in {Status.UPCOMING, Status.POSTPONED}
    if now_ns >= match.deadline_ns and (is_waiting or fixture.starts_ns > match.deadline_ns):
        return without_result(match, "the match was not played by the deadline")
    if not fixture.result:
        return None
    if fixture.result == DRAW:
        price = HALF if match.outcome == BOTH else PRICE_SCALE * (match.outcome == DRAW)
        return Payout(price, "the match ended in a draw")
    winner = fixture.teams[fixture.result == AWAY]
    # The provider may have swapped home and away since the match was listed.
    wins = (BOTH, HOME) if winner.digest == match.teams[0] else (AWAY,)
    return Payout(PRICE_SCALE * (match.outcome in wins), f"{winner.name} won")
