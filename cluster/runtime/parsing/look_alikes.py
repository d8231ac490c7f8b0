"""Finds names that look alike, with the confusable characters of Unicode Technical Standard 39."""

import re
import unicodedata
from typing import Final

_INVISIBLE: Final = re.compile(
    r"[\s\u034f\u17b4\u17b5\u180b-\u180f\u200b-\u200f\ufe00-\ufe0f\U000e0000-\U000e0fff]"
    r"|(?<=[ijl])\u0307"  # This dot disappears in the letter.
)
_WITHIN_ASCII: Final = str.maketrans(
    {"I": "l", "1": "l", "|": "l", "0": "O", "m": "rn", "`": "'", '"': "''"}
)


def skeleton(name: str) -> str:
    """Return the same text for names that look alike, such as Alice with a Latin or Cyrillic A."""
    letters = unicodedata.normalize("NFD", name)
    for _ in range(2):  # A replacement, or its decomposition, can be confusable itself.
        letters = unicodedata.normalize("NFKD", "".join(map(_prototype, letters)))
    return _INVISIBLE.sub("", letters).translate(_WITHIN_ASCII)


def _prototype(letter: str) -> str:
    """Return the text that stands for all characters that look like this one."""
    if letter.isascii():
        return letter
    # The table takes several megabytes, and many communities never need it.
    from confusable_homoglyphs.confusables import confusables_data

    # It puts direction marks around the letters of scripts that run from right to left.
    key = letter if letter in confusables_data else f"\u200e{letter}\u200e"
    alike: list[str] = [key, *(one["c"] for one in confusables_data.get(key, ()))]
    # A prototype lists all its look-alikes, and each of them lists only the prototype.
    return min(alike, key=lambda one: (not one.isascii(), -len(confusables_data.get(one, ())), one))
