"""Notices titles that were corrected in a file, which identifies a market by its first title."""

import re
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from typing import Final

from quorumbook.cluster.markets.listing import Listing
from quorumbook.cluster.markets.model import Place
from quorumbook.cluster.parsing.titles import name_key

_WORD: Final = re.compile(r"\w+")
_LETTERS_MIN: Final = 3
_SIMILARITY_MIN: Final = 0.8


def refuse_typo(place: Place, column: str, title: str, left: Mapping[int, str]) -> None:
    """Raise MarketsFileError if a new title corrects one of `left`, which the file lacks."""
    for number, first in left.items():
        if is_respelled(first, title):
            raise place.error(
                column,
                f'it looks like a corrected title of {column} {number}, "{first}". If it is, write '
                f"that title in a column {column}_was; if both shall exist, give each a row",
            )


def is_respelled(first: str, second: str) -> bool:
    """Return whether two titles differ only in punctuation, or in the spelling of one word."""
    old, new = (_WORD.findall(name_key(one)) for one in (first, second))
    if len(old) != len(new) or not old:
        return False
    changed = [pair for pair in zip(old, new, strict=True) if pair[0] != pair[1]]
    if not changed:  # "Above 5" and "Above -5" are two questions.
        return not any(map(str.isdigit, first))
    word, other = changed[0]
    return (
        len(changed) == 1
        and (word + other).isalpha()
        and min(len(word), len(other)) >= _LETTERS_MIN
        and (
            sorted(word) == sorted(other)
            or SequenceMatcher(None, word, other).ratio() >= _SIMILARITY_MIN
        )
    )


def unserved_rows(listings: Sequence[Listing]) -> Iterator[str]:
    """Yield a message for each row whose market resolvers and the market maker would not find."""
    for one in listings:
        for market in one.plan.markets:
            if one.event is None or not (market.rule or market.terms.liquidity):
                continue
            names = [("event", one.plan.name, one.event.name)]
            if found := one.markets.get(market.name):
                names.append(("market", market.name, found.name))
            for column, planned, first in names:
                if name_key(planned) != name_key(first):
                    yield (
                        f"{market.place.of(column)}: resolvers and the market maker know only the "
                        f'first title; write "{first}" in a column {column}_was'
                    )
