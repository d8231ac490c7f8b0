"""Compares what a source of odds pays in unusual cases with what our markets pay.

Ours pay the team that the feed names as the winner, also after a walkover or a retirement. They pay
all outcomes equally for a match that is abandoned, and treat a tie as `draws` says.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.sports.polymarket_format import is_polymarket

WINNER: Final = "winner"
HALF: Final = "half"
REFUND: Final = "refund"
MAY_BE_WALKOVER: Final = (
    "its odds are near 0.50 or have moved towards it, and their source pays 0.50 for some matches "
    "that are not played out"
)
_NEAR: Final = 0.03
_MOVE: Final = 0.10


class OtherRulesError(Exception):
    """Odds are for a bet that pays otherwise than our market; the message says how."""


class SourceRules(NamedTuple):
    """What a source pays in each case; "" if that is not known."""

    walkover: str = ""
    retirement: str = ""
    abandoned: str = ""
    tie: str = ""

    @property
    def differ_in_play(self) -> bool:
        """Whether a match that breaks off pays otherwise there."""
        return self.retirement in {HALF, REFUND} or self.abandoned == WINNER

    def verify_draws(self, draws: str, *, has_draw_odds: bool) -> None:
        """Raise OtherRulesError if the odds never count for a table with this `draws`."""
        if has_draw_odds and draws == "none":
            raise OtherRulesError(
                'its odds have a draw, so they are not for the winner that draws = "none" pays'
            )
        if not has_draw_odds and draws == "half" and self.tie in {WINNER, REFUND}:
            raise OtherRulesError(
                "a tie pays 0.50 here but not at the source of its odds, so give `draw_odds`"
            )

    def may_expect_half(self, lead: float, largest: float, *, is_live: bool) -> bool:
        """Return whether a price may show that the source is going to pay 0.50.

        `lead` is the distance of the price from 0.50, and `largest` the most that it has been.
        """
        is_near, has_moved = lead <= _NEAR, not is_live and largest - lead > _MOVE
        if HALF in {self.walkover, self.retirement}:
            # After such news, one side is certain here. A new maker has not seen the move.
            return is_near or has_moved
        # A cancelled match pays 0.50 here too, but a leg of a parlay drops out at its own price.
        return HALF in self and is_near and has_moved


_OF_POLYMARKET: Final = SourceRules(HALF, WINNER, HALF, HALF)
"""By the rules of its esports markets, which differ most from ours."""


def parse_source_rules(table: Mapping[str, object]) -> SourceRules:
    """Return what `pays` says in a table of odds. Raises ValueError with the cause."""
    given = table.get("pays", {})
    if not isinstance(given, dict) or not given.keys() <= {*SourceRules._fields}:
        raise ValueError(
            f"`pays` is a table with some of the keys {', '.join(SourceRules._fields)}"
        )
    for key, value in given.items():
        if value not in (WINNER, HALF, REFUND):
            raise ValueError(f'`pays`: {key} is "{WINNER}", "{HALF}" or "{REFUND}"')
    # Files from before this key have no `pays`.
    return (_OF_POLYMARKET if is_polymarket(table) else SourceRules())._replace(**given)
