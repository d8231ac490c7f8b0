"""Notices titles that were corrected in a file, which identifies a market by its first title."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import combinations
from typing import Final

from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.model import Place

_WORD: Final = re.compile(r"\w+")
_LETTERS_MIN: Final = 3
_LETTERS_MAX: Final = 40
_SIMILARITY_MIN: Final = 0.8


class LeftTitles:
    """The titles of events or markets that a file lacks. A new title may correct one of them."""

    def __init__(self, titles: Mapping[int, str]) -> None:
        """Take them by their numbers."""
        self._titles = titles
        self._by_words: defaultdict[tuple[str, ...], list[int]] = defaultdict(list)
        for number, title in titles.items():
            self._by_words[_words(title)].append(number)
        self._by_remnant: defaultdict[str, set[str]] = defaultdict(set)
        for word in {word for words in self._by_words for word in words}:
            for remnant in _remnants(word):
                self._by_remnant[remnant].add(word)

    def refuse_typo(self, place: Place, column: str, title: str) -> None:
        """Raise MarketsFileError if a new title corrects one of them."""
        if not self._titles:
            return
        words = _words(title)
        alike = set(self._by_words.get(words, ()))
        for at, word in enumerate(words):
            for other in set().union(*(self._by_remnant.get(one, ()) for one in _remnants(word))):
                alike.update(self._by_words.get((*words[:at], other, *words[at + 1 :]), ()))
        for number in sorted(alike):
            if is_respelled(first := self._titles[number], title):
                raise place.error(
                    column,
                    f'it looks like a corrected title of {column} {number}, "{first}". If it is, '
                    f"write that title in a column {column}_was; if both shall exist, give each a "
                    "row",
                )


def _words(title: str) -> tuple[str, ...]:
    return tuple(_WORD.findall(name_key(title)))


def _remnants(word: str) -> set[str]:
    """Return a word's sorted letters, less up to two. A misspelling shares one of these."""
    if not (word.isalpha() and _LETTERS_MIN <= len(word) <= _LETTERS_MAX):
        return set()
    letters = sorted(word)
    sizes = range(len(word) - 2, len(word) + 1)
    return {"".join(some) for size in sizes for some in combinations(letters, size)}


def is_respelled(first: str, second: str) -> bool:
    """Return whether two titles differ only in punctuation, or in the spelling of one word."""
    old, new = _words(first), _words(second)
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
