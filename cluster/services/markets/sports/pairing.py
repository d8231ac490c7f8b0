"""Finds a match at a second provider, which has other IDs and spells teams otherwise."""

import re
from collections.abc import Iterable
from functools import lru_cache
from typing import Final
from unicodedata import combining, normalize

from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.sports.fixture import Fixture
from quorumbook.cluster.services.markets.sports.provider import Provider

APART_MAX_NS: Final = 2 * HOUR_NS
"""The same teams may play twice in a day."""
_CLUB_WORDS: Final = frozenset({"fc", "afc", "cf", "sc", "and"})
_PLAIN: Final = str.maketrans(
    {"ø": "o", "\N{LATIN SMALL LETTER DOTLESS I}": "i", "ł": "l", "đ": "d", "ð": "d", "ħ": "h"}
    | {"ə": "a", "æ": "ae", "œ": "oe", "þ": "th", ".": ""}
)
"""Unicode does not split these letters into a plain one and an accent."""


def counterpart(
    fixture: Fixture, second: Provider, others: Iterable[Fixture], apart_ns: int = APART_MAX_NS
) -> Fixture | None:
    """Return the same teams' match with the nearest start. Its result is in `fixture`'s order."""
    renamed = {plain_name(own): plain_name(first) for own, first in second.names.items()}
    wanted, found = [plain_name(one.name) for one in fixture.teams], []
    for one in others:
        if one.teams and abs(one.starts_ns - fixture.starts_ns) <= apart_ns:
            teams = [
                renamed.get(plain_name(team.name), plain_name(team.name)) for team in one.teams
            ]
            if teams == wanted:
                found.append(one)
            elif teams[::-1] == wanted:
                found.append(one.swapped())
    return min(found, key=lambda one: abs(one.starts_ns - fixture.starts_ns), default=None)


def spellings(name: str, second: Provider) -> list[str]:
    """Return a team's name at the first provider, and those that the settings give for it."""
    return [
        name,
        *(own for own, first in second.names.items() if plain_name(first) == plain_name(name)),
    ]


def not_paired(fixture: Fixture, second: Provider) -> str:
    """Return the message for a match without a counterpart."""
    teams = " v ".join(one.name for one in fixture.teams)
    return (
        f"{second.name} does not list {teams} near that time; other names of teams go into `names`"
    )


@lru_cache(maxsize=8_192)
def plain_name(name: str) -> str:
    """Return a team's name without case, accents, punctuation and words such as "FC"."""
    letters = "".join(one for one in normalize("NFKD", name.casefold()) if not combining(one))
    words = re.findall(r"\w+", letters.translate(_PLAIN))
    return " ".join(one for one in words if one not in _CLUB_WORDS) or letters
