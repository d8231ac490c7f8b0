"""Names as people type and paste them: with differences that nobody can see."""

from typing import Final
from unicodedata import normalize

_REPLACED: Final = {
    **dict.fromkeys(map(ord, "\u00ad\u200b\u200e\u200f\u2060\ufeff")),  # They have no width.
    **dict.fromkeys(map(ord, "\u2018\u2019"), "'"),
    **dict.fromkeys(map(ord, "\u201c\u201d"), '"'),
    **dict.fromkeys(map(ord, "\u2010\u2011\u2013\u2212"), "-"),
}
"""What web pages and word processors put into text, or put in place of what was typed."""


def plain_name(name: str) -> str:
    """Return a name with single ordinary spaces, plain quotes and hyphens, and composed accents."""
    return " ".join(normalize("NFC", name.translate(_REPLACED)).split())
