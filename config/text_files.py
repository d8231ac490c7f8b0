"""Text files that people have written or saved, whatever program they used.

Every file of a user is read here, so that all of them accept the same encodings.
"""

import codecs
import re
import tomllib
import unicodedata
from collections.abc import Callable
from pathlib import Path
from typing import Any, Final

TOML_DEPTH_MAX: Final = 32

_MARKS: Final = (
    # UTF-32 first: its little-endian mark begins with that of UTF-16.
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)


class TextFileError(ValueError):
    """A file is not text in an encoding that is supported; the message says how to fix it."""

    def __init__(self, source: str, reason: str) -> None:
        super().__init__(f"{source}: {reason}")
        self.source = source
        self.reason = reason


def printable(text: str) -> str:
    """Return `text` with escapes for what acts on a terminal: messages quote what files say."""
    if text.isprintable():
        return text
    return "".join(
        one if one.isprintable() or one == "\n" else one.encode("unicode_escape").decode()
        for one in text
    )


class TooDeepError(tomllib.TOMLDecodeError):
    """A TOML document is nested more deeply than any real one."""

    def __init__(self) -> None:
        """Name the limit. The arguments of the base class differ between versions of Python."""
        ValueError.__init__(
            self, f"its lists and tables are nested more than {TOML_DEPTH_MAX} deep"
        )


def parse_toml(text: str, parse_float: Callable[[str], object] = float) -> dict[str, Any]:
    """Return a document that recursive code can walk. Raises TOMLDecodeError."""
    try:
        document = tomllib.loads(text, parse_float=parse_float)
    except RecursionError:
        raise TooDeepError from None
    level: list[Any] = [document]
    for _ in range(TOML_DEPTH_MAX + 1):
        values = (outer.values() if isinstance(outer, dict) else outer for outer in level)
        level = [inner for some in values for inner in some if isinstance(inner, dict | list)]
    if level:
        raise TooDeepError
    return document


def toml_fault(text: str, error: tomllib.TOMLDecodeError) -> str:
    """Return the parser's message, and name a character there that only looks like ASCII."""
    if place := re.search(r"line (\d+), column (\d+)\)$", str(error)):
        line, column = map(int, place.groups())
        found = text.split("\n")[line - 1][column - 1 : column]
        if not found.isascii():
            name = unicodedata.name(found, "unknown").lower()
            return f"{error}. Replace the character U+{ord(found):04X} ({name}) there"
    return str(error)


def read_text(file: Path) -> str:
    r"""Return the text of `file` with `\n` at the end of each line.

    Raises OSError when it cannot be read, and TextFileError when it is not text.
    """
    return decode(file.read_bytes(), str(file))


def decode(content: bytes, source: str) -> str:
    r"""Return `content` as text with `\n` at the end of each line.

    A byte order mark decides the encoding; without one it is UTF-8, whatever the locale says.
    Raises TextFileError, which begins with `source`, for anything else.
    """
    marks = ((mark, name) for mark, name in _MARKS if content.startswith(mark))
    mark, encoding = next(marks, (b"", "utf-8"))
    body = content[len(mark) :]
    try:
        text = body.decode(encoding)
    except UnicodeDecodeError as error:
        line = body[: error.start].decode(encoding, errors="replace").count("\n") + 1
        raise TextFileError(source, _not_text(line, body[error.start], encoding)) from error
    if "\0" in text:
        line = text[: text.index("\0")].count("\n") + 1
        raise TextFileError(
            source,
            f"line {line} contains a null byte, so this is not a text file, or it is UTF-16 "
            "without a byte order mark; save it as UTF-8",
        )
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _not_text(line: int, byte: int, encoding: str) -> str:
    if encoding == "utf-8":
        return f"line {line} is not UTF-8 (byte 0x{byte:02x}); save the file as UTF-8"
    return f"line {line} is not valid {encoding.upper()}; save the file as UTF-8"
