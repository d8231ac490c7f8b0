"""Decides whether two providers may mean the same team. Only odds use this, and no payout."""

import re
from functools import lru_cache
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.sports.known_names import usual_spelling

_KINDS: Final = re.compile(
    r"\b(?:(?P<women>w|wom[ae]ns?(?: s)?|[lw]fc|ladies"
    r"|frauen|dame[ns]|vrouwen|kvinner|fem(?:[aei]\w+)?)"
    r"|(?P<second>b|2|ii|reserves?)|(?P<third>c|3|iii)|(?P<academy>academy|academia)"
    r"|(?:u ?|sub ?)?(?P<age>1[5-9]|2[0-3])s?"
    r"|challengers?|cl|youth|young|junior|rookies|prospects|talent|next|nxt|fenix|bee|gc|tech"
    r"|jong|castilla|atletic|promesas|mestalla|fabril|primavera|futuro|blue(?: stars)?$)\b"
)
"""With one of these words, a name is that of a second team, a women's team or another college."""
_INITIALS: Final = re.compile(r"a[cs]|c[ades]|ec|rcd?|sd|ssc?|u[cds]|[ft]?sv|vf[bl]|[bfijs]k|[fi]f")
"""Two clubs of a town may differ only in these, as UD Ibiza and CD Ibiza do."""
_FORMS: Final = re.compile(
    rf"{_INITIALS.pattern}|1fc|clube?|calcio|boldklub|fodbold|fotball|d[aeo]|of|the"
    r"|team|e|e?sports?|gaming|\d\d|1[89]\d\d"
)
"""Names may differ in these words only if all others are equal: AC Milan is not Inter Milan."""
_COMMON: Final = re.compile(r".|\d+|united|city|town|real|st")
"""These words alone identify no team."""
_SPELLINGS: Final = re.compile(r"(?<=[aou])e|(?<=a)a|(?<=\w{4})s$")
"""Some write ö as oe and å as aa. Djurgården is also Djurgårdens IF."""
_TRANSCRIBED: Final = str.maketrans("yk", "ic")
"""As in Dynamo and Dinamo, or Olympiakos and Olympiacos. Short words stay: Lyon is not Lions."""
_STATE: Final = frozenset({"st", "state", "saint"})


class _Name(NamedTuple):
    letters: str
    kinds: set[str]
    words: set[str]
    core: set[str]
    """Its words without those of `_FORMS`."""
    needed: set[str]
    """A shorter name without these is another team's: Michigan is not Michigan St."""


@lru_cache(maxsize=1 << 16)
def are_similar(one: str, other: str) -> bool:
    """Return whether two plain names differ only in spelling, or in words such as a sponsor."""
    return _share_words(one, other) or _share_words(usual_spelling(one), usual_spelling(other))


def _share_words(one: str, other: str) -> bool:
    short, long = sorted((_read(one), _read(other)), key=lambda name: len(name.words))
    if short.letters == long.letters:
        return True
    if short.kinds != long.kinds or all(map(_COMMON.fullmatch, short.core)):
        return False
    first, second = ({*filter(_INITIALS.fullmatch, name.words)} for name in (short, long))
    if first and second and not first & second:
        return False
    return short.core == long.core or long.needed <= short.words <= long.words


@lru_cache(maxsize=8_192)
def _read(name: str) -> _Name:
    kinds = {one["age"] or one.lastgroup or one[0] for one in _KINDS.finditer(name)}
    # The words of a kind with several spellings count only as that kind.
    rest = _KINDS.sub(lambda one: "" if one.lastgroup else one[0], name).split()
    words = [_simplified(one) for one in rest]
    core = {one for one in words if not _FORMS.fullmatch(one)}
    letters = _simplified(name.replace(" ", ""))
    return _Name(letters, kinds, {*words}, core, {*words[1:]} & _STATE)


def _simplified(word: str) -> str:
    if len(word) < 4 or _COMMON.fullmatch(word) or _FORMS.fullmatch(word):
        return word
    word = _SPELLINGS.sub("", word)
    return word.translate(_TRANSCRIBED) if len(word) >= 6 else word
