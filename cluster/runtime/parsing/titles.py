"""Titles of events and markets, and the short names that stand for them in the log."""

from contextlib import suppress
from typing import Final

from blake3 import blake3

from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.node.domain.identifiers import NAME_SIZE

TITLE_CHARACTERS_MAX: Final = 300


def check_title(title: str) -> None:
    """Raise ValueError if a title is too long or not text."""
    if len(title) > TITLE_CHARACTERS_MAX:
        raise ValueError(
            f"the title has {len(title)} characters; it may have {TITLE_CHARACTERS_MAX}"
        )
    try:
        title.encode()
    except UnicodeEncodeError:
        raise ValueError(f"{title!r} is not UTF-8") from None


def name_key(name: str) -> str:
    """Return the form in which names and titles are compared."""
    return plain_name(name).casefold()


def log_name(title: str) -> str:
    """Return the name in the log: the title if it fits, or else its beginning and its hash."""
    if len(title.encode()) <= NAME_SIZE:
        return title
    end = f"... #{blake3(name_key(title).encode()).hexdigest(length=4)}"
    return plain_name(title).encode()[: NAME_SIZE - len(end)].decode(errors="ignore").rstrip() + end


def is_called(text: str, name: str, title: str) -> bool:
    """Return whether a text is the title of an event or a market, or the one that it had first."""
    return name_key(text) == name_key(title) or name_key(name) in names_for(text)


def names_for(text: str) -> set[str]:
    """Return the names in the log that a title may have got."""
    with suppress(UnicodeEncodeError):
        return {name_key(name) for name in (text, log_name(text), log_name(plain_name(text)))}
    return {name_key(text)}
