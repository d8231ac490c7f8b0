"""Decides whether two providers may mean the same team. Only odds use this, and no payout."""

import re
from functools import lru_cache
from typing import Final

from quorumbook.cluster.markets.matches.known_names import usual_spelling

_OTHER_TEAM: Final = re.compile(
    r"academy|academia|challengers?|cl|youth|young|junior|rookies|reserves?|jong|castilla|atletic"
    r"|primavera|next|futuro|blue|[bcw23]|ii|iii|(u|sub)?(1[5-9]|2[0-3])s?"
    r"|wom[ae]ns?|wfc|ladies|frauen|vrouwen|fem|fem[aei]\w+|gc|state|tech"
)
"""With one of these words, a name is that of a second team, a women's team or another college."""
_COMMON: Final = re.compile(r".|\d+|team|club|united|city|town|real|esports?|gaming|de|the")
"""These words alone identify no team."""


@lru_cache(maxsize=1 << 16)
def are_similar(one: str, other: str) -> bool:
    """Return whether two plain names differ only in spelling, or in words such as a sponsor."""
    return _share_words(one, other) or _share_words(usual_spelling(one), usual_spelling(other))


def _share_words(one: str, other: str) -> bool:
    (first, first_kind), (second, second_kind) = _words(one), _words(other)
    if "".join(first) == "".join(second):
        return True
    short, long = sorted(({*first}, {*second}), key=len)
    return first_kind == second_kind and short <= long and not all(map(_COMMON.fullmatch, short))


@lru_cache(maxsize=8_192)
def _words(name: str) -> tuple[list[str], set[str]]:
    """Return a name's words, and those that mark another team. Some write ö or ø as oe."""
    words = [
        one if _COMMON.fullmatch(one) else re.sub(r"(?<=[aou])e|(?<=a)a", "", one)
        for one in name.split()
    ]
    return words, {*filter(_OTHER_TEAM.fullmatch, name.split())}
