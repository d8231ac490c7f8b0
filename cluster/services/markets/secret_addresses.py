"""Keeps the secrets in a source's address out of texts, evidence, the database and messages."""

import re
from collections.abc import Callable
from typing import Final

from blake3 import blake3

SECRET_PREFIX: Final = "QUORUMBOOK_FEED_"  # noqa: S105 - the start of a variable's name
"""A markets file can have only these variables sent to a server."""
VARIABLE: Final = re.compile(rf"\{{({SECRET_PREFIX}\w+)\}}", re.ASCII)
"""Stands for a secret in an address."""
_HIDDEN: Final = "***"
_LOGIN: Final = re.compile(r"(https?://)[^\s/?#]*@", re.IGNORECASE)
_ADDRESS: Final = re.compile(
    r"(https?://[^\s/?#]*)((?:.*&[\w.%$-]+=)?"
    r'\S*(?:(?: +[^\s"/?&=]+){0,8} +[^\s"/?&=]*[/?&=]\S*)*)',
    re.IGNORECASE,
)
"""An address may have spaces and quotes, as in `?q=New York&appid=…`."""
_NAMED: Final = re.compile(
    r"([?&;#](?:[\w.%$-]*(?:key|token|secret|passw(?:or)?d|signature|credential|app_?id)"
    r"|auth|authorization|sig|pass|pwd|jwt)=)[^&;#]+",
    re.IGNORECASE,
)
_ASSET: Final = re.compile(
    r".(?:(?:base|quote|from|to|buy|sell)_?)?token=(?:[a-z]{2,5}|0x[0-9a-f]{40})", re.IGNORECASE
)
"""Such a token says which price is read, so traders must see it, and an edit must be noticed."""
_PART: Final = re.compile(r"(?<=[/=?])[\w+%~.-]{16,}", re.ASCII)
_RUN: Final = re.compile(r"[A-Za-z0-9]{12,}")
_READABLE: Final = re.compile(r"0x[0-9a-fA-F]{40}|(?:[A-Z]{1,15}|[a-z]*(?:[A-Z][a-z]{2,})*)\d*")
"""The address of a contract, or words and a number."""
_UUID: Final = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)


def without_keys(text: str) -> str:
    """Return a text whose addresses have no password, variable, or parameter like `apikey`."""
    return _hidden(text, lambda part: part)


def public(text: str) -> str:
    """Return a text as traders may see it. Parts of an address that look random are hidden too."""
    return _hidden(text, lambda _: _HIDDEN)


def comparable(text: str) -> str:
    """Return a text without secrets that still differs if a part that looks random differs.

    Such a part may be a key, but also the ID of a match.
    """
    return _hidden(text, lambda part: f"***{blake3(part.encode()).hexdigest(length=4)}")


def _hidden(text: str, instead: Callable[[str], str]) -> str:
    def part(found: re.Match[str]) -> str:
        return instead(found[0]) if _looks_random(found[0]) else found[0]

    def named(found: re.Match[str]) -> str:
        return found[0] if _ASSET.fullmatch(found[0]) else found[1] + _HIDDEN

    def address(found: re.Match[str]) -> str:
        return found[1] + _PART.sub(part, _NAMED.sub(named, VARIABLE.sub(_HIDDEN, found[2])))

    return _ADDRESS.sub(address, _LOGIN.sub(r"\1", text))


def _looks_random(part: str) -> bool:
    """Return whether a part is a UUID, or has a long run that is neither a word nor a number."""
    runs = _RUN.findall(part)
    return bool(_UUID.search(part)) or any(not _READABLE.fullmatch(run) for run in runs)
