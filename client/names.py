"""Decodes the names of events, markets and outcomes."""

from typing import NamedTuple


def text_of(name: bytes) -> str:
    """Return the text of a name.

    The exchange stores any bytes. Bytes that are not valid UTF-8 are replaced, so that one such
    name does not make a whole list unreadable.
    """
    return name.rstrip(b"\x00").decode(errors="replace")


def visible(text: str) -> str:
    """Return `text` as one line, with control characters escaped so that terminals ignore them."""
    if text.isprintable():
        return text
    return "".join(
        one if one.isprintable() else one.encode("unicode_escape").decode() for one in text
    )


def repr_with_text(event: NamedTuple) -> str:
    """Return the `repr` of an event, with its name as text instead of bytes."""
    fields = event._asdict()
    fields["name"] = text_of(fields["name"])
    said = ", ".join(f"{field}={value!r}" for field, value in fields.items())
    return f"{type(event).__name__}({said})"
