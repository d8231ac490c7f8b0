"""How a search compares words, in the web process and in the tools of agents."""

import re
import unicodedata
from collections.abc import Iterable
from contextlib import suppress
from typing import Final

_AROUND_WORDS: Final = "\"'()[]{},.;:!?«»“”„\u2018\u2019¿¡"
_BETWEEN_TEAMS: Final = frozenset({"vs", "versus", "@"})
"""Titles write this in several ways, such as "Owls v Foxes", so a search does without it."""
_SAME_WORDS: Final = (
    ("bitcoin", "btc"),
    ("ethereum", "eth"),
    ("solana", "sol"),
    ("dogecoin", "doge"),
    ("football", "soccer", "futbol", "futebol", "축구"),
    ("basketball", "baloncesto", "basquete", "농구"),
    ("baseball", "beisbol", "beisebol", "야구"),
)
"""Folded names of one thing. The page shows these sports' categories in each of its languages."""
_OTHER_NAMES: Final = {name: set(names) - {name} for names in _SAME_WORDS for name in names}
TERMS_RANKED: Final = 10
_FILLERS: Final = frozenset(
    {"a", "an", "and", "at", "be", "by", "for", "in", "is", "of", "on", "or", "the", "to", "v"}
    | {"what", "when", "who", "will"}
)
_ENDINGS: Final = ("'s", "s", "es", "ed", "ing")
_SHORTEST_WORD: Final = 3
_MARKS: Final = re.compile(r"[\W_]+")
_KOREAN: Final = re.compile("[\u1100-\u11ff\uac00-\ud7a3]+")
_DOUBLE_VOWELS: Final = {
    "WA": "O-A",
    "WAE": "O-AE",
    "OE": "O-I",
    "WEO": "U-EO",
    "WE": "U-E",
    "WI": "U-I",
    "YI": "EU-I",
}
"""The Korean vowels that take two keys, by their names in Unicode."""


def fold(text: str) -> str:
    """Return a text without case and accents."""
    if text.isascii():
        return text.lower()
    letters = unicodedata.normalize("NFKD", text.casefold().replace("\u2019", "'"))
    plain = "".join(one for one in letters if not "\u0300" <= one <= "\u036f")
    return unicodedata.normalize("NFC", plain)


def words_of(search: str) -> list[str]:
    """Return the folded words that a search looks for, in any order."""
    words = fold(search).split()
    plain = [word for one in words if (word := one.strip(_AROUND_WORDS))] or words
    return [word for word in plain if not _only_separates(word)] or plain


def _only_separates(word: str) -> bool:
    """Return whether a word is "vs", or only punctuation, as in "Owls - Foxes"."""
    return word in _BETWEEN_TEAMS or all(unicodedata.category(mark)[0] == "P" for mark in word)


def _keystrokes() -> dict[int, str]:
    """Return the keys that type each Korean letter. One key types a consonant in any place."""
    keys = {}
    for code in range(0x1100, 0x1200):
        _, place, name = unicodedata.name(chr(code)).split(" ", 2)
        kind = "JUNGSEONG" if place == "JUNGSEONG" else "CHOSEONG"
        parts = _DOUBLE_VOWELS.get(name, name).split("-")
        with suppress(KeyError):  # No keyboard has the letters of old Korean.
            keys[code] = "".join(unicodedata.lookup(f"HANGUL {kind} {one}") for one in parts)
    return keys


_KEYSTROKES: Final = _keystrokes()


def _as_typed(folded: str) -> str:
    """Spell Korean key by key, so that a half-typed syllable is the start of the whole one."""
    if folded.isascii():
        return folded
    return _KOREAN.sub(
        lambda run: unicodedata.normalize("NFD", run[0]).translate(_KEYSTROKES), folded
    )


def _without_marks(word: str) -> str:
    """Return "geng" for "gen.g". A number keeps its marks, because 3.5 is not 35."""
    joined = _MARKS.sub("", word)
    return joined if joined.isalpha() else word


def _spaced(text: str) -> str:
    words = dict.fromkeys(_as_typed(fold(text)).split())
    for word in [one for one in words if not one.isalnum()]:
        words |= dict.fromkeys((*_MARKS.split(word), _without_marks(word)))
    return f" {' '.join(words)} "


def searchable(titles: str, details: str) -> str:
    """Return the text in which a `Term` looks: each word between spaces, the titles in line one."""
    return f"{_spaced(titles)}\n{_spaced(details)}"


def _other_forms(word: str) -> set[str]:
    """Return "cut" for "cuts" and "cutting". Most results are no words, and so match nothing."""
    stems = {word.removesuffix(one) for one in _ENDINGS if word.endswith(one)}
    if word.endswith(("ed", "ing")):
        stems |= {one + "e" for one in stems} | {
            one[:-1] for one in stems if one[-1:] == one[-2:-1]
        }
    stems = {one for one in stems if len(one) >= _SHORTEST_WORD}
    if len(word) > _SHORTEST_WORD and word.endswith(("ies", "y")):
        stems |= {word.removesuffix("ies") + "y", word.removesuffix("y") + "ies"}
    return stems | {one + "s" for one in stems}


class Term:
    """One of `words_of` a search, with the other ways in which a text may write it."""

    def __init__(self, word: str) -> None:
        """Prepare the spellings."""
        typed = _as_typed(word)
        spellings = {typed, _without_marks(typed)}
        forms = {f" {one} " for one in _other_forms(typed)}
        names = {f" {_as_typed(name)} " for name in _OTHER_NAMES.get(word, ())}
        forms |= names
        self._anywhere = (*spellings, *forms)
        if not word.isascii():  # Chinese has no spaces, and Korean joins words.
            self._as_word = self._anywhere
        elif len(word) < _SHORTEST_WORD or word.isdecimal():
            self._as_word = (f" {word} ",)
        else:
            self._as_word = (*(f" {one}" for one in spellings), *forms)

    def is_in(self, text: str) -> bool:
        """Return whether a `searchable` text has it, if only inside a longer word."""
        return any(map(text.__contains__, self._anywhere))

    def weight_in(self, text: str) -> int:
        """Return 2 if a word of the titles starts with it, 1 if one of the details does, or 0."""
        places = [place for place in map(text.find, self._as_word) if place >= 0]
        return 1 + (min(places) < text.find("\n")) if places else 0


def telling_terms(words: Iterable[str]) -> list[Term]:
    """Return the terms that rank the results. Their number limits the cost of a search."""
    telling = [one for one in dict.fromkeys(words) if one not in _FILLERS]
    return [Term(one) for one in telling[:TERMS_RANKED]]
