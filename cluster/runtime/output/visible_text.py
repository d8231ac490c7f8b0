"""Makes text that other people wrote, such as the names of markets, safe to print.

Terminals execute control characters: they clear the screen, change the title or reverse the text
that follows. Names may contain such characters, so they are printed as escapes.
"""

import re
import sys
from typing import Final
from unicodedata import category

_HIDDEN: Final = frozenset({"Cc", "Cf", "Co", "Cs", "Zl", "Zp"})
"""Control and format characters (zero width and direction too), private use, line separators."""
_NOT_ASCII: Final = re.compile(r"[^\x00-\x7e]")


def visible(text: str) -> str:
    """Return `text` as one line without control characters, in the terminal's encoding."""
    if not text.isprintable():  # Most text is printable and skips the slow check.
        text = "".join(_escaped(one) if category(one) in _HIDDEN else one for one in text)
    if text.isascii():
        return text
    encoding = getattr(sys.stdout, "encoding", None) or "utf-8"
    return text.encode(encoding, "backslashreplace").decode(encoding)


def visible_json(encoded: bytes) -> bytes:
    """Return the same JSON value with hidden characters as escapes, which parsers decode."""
    if encoded.isascii() and b"\x7f" not in encoded:
        return encoded
    return _NOT_ASCII.sub(_json_escaped, encoded.decode()).encode()


def _escaped(character: str) -> str:
    return character.encode("unicode_escape").decode()


def _json_escaped(found: re.Match[str]) -> str:
    character = found[0]
    if category(character) not in _HIDDEN:
        return character
    units = character.encode("utf-16-be", "surrogatepass")
    return "".join(f"\\u{units[at : at + 2].hex()}" for at in range(0, len(units), 2))
