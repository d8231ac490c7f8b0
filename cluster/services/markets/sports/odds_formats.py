"""Turns the numbers of a source of odds into chances, without the bookmaker's margin."""

import re
from collections.abc import Mapping, Sequence
from typing import Final

from quorumbook.cluster.services.markets.resolvers.json_fields import number_at, text_at
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.sports.odds_source import OddsSource

_SUM_MIN: Final = 0.95
_SUM_MAX: Final = 1.25
"""Of the chances with the margin. Other sums show a missing draw, or another kind of bet."""
BOOK_SPREAD_MAX: Final = 0.1
"""The middle of a wider book says little: that of an empty one is 0.50."""
BOOK_NOT_READ: Final = "its order book is not read yet"


def read_chances(
    entry: object, odds: OddsSource, pointers: Mapping[str, str], keys: Sequence[str]
) -> tuple[tuple[float, ...], float]:
    """Return the chances of the first two `keys`, and the distance of the source's bid and ask.

    Raises SourceFailedError.
    """

    def chance(key: str) -> float:
        if odds.is_american:
            return _american_chance(text_at(entry, pointers[key]), key)
        number = float(number_at(entry, pointers[key]))
        share = 1 / number if odds.is_decimal and number else number
        if not 0 < share < 1:
            kind = "decimal odds above 1" if odds.is_decimal else "a probability between 0 and 1"
            raise SourceFailedError(f"does not have {kind} for `{key}`")
        return share

    shares = [chance(key) for key in keys if key in pointers]
    if not _SUM_MIN <= sum(shares) <= _SUM_MAX:
        raise SourceFailedError("has chances that are far from adding up to 1")
    width = round(abs(chance("ask") - chance("bid")), 6) if "bid" in pointers else 0.0
    if width > BOOK_SPREAD_MAX:
        raise SourceFailedError(f"has a bid and an ask more than {BOOK_SPREAD_MAX:.2f} apart")
    return tuple(share / sum(shares) for share in shares[:2]), width


def _american_chance(text: str, key: str) -> float:
    """Return the chance of odds like +150 (100 win 150) or -120 (120 win 100)."""
    if text.casefold() in {"even", "evens", "ev"}:
        return 0.5
    plain = text.replace("\N{MINUS SIGN}", "-")
    if not re.fullmatch(r"[+-]?[1-9][0-9]{2,6}(\.[0-9]+)?", plain):
        raise SourceFailedError(f"does not have American odds like +150 or -120 for `{key}`")
    number = float(plain)
    return (100 if number > 0 else -number) / (100 + abs(number))
