"""What a table of odds must know of Polymarket's two versions of markets.

This is in the program and not in the shipped files, because an upgrade does not change an
operator's copies of them.
"""

from collections.abc import Mapping
from typing import Final
from urllib.parse import parse_qs, urlsplit

FIRST_VERSION: Final = "v1"
VERSION_POINTER: Final = "/version"
_TOKENS: Final = "/clobTokenIds/"


def is_polymarket(table: Mapping[str, object]) -> bool:
    """Return whether a table of odds has the pointers that only Polymarket's format has."""
    pointers = (str(table.get(key)) for key in ("home_odds", "token"))
    return any(pointer.startswith(("/outcomePrices/", _TOKENS)) for pointer in pointers)


def with_both_versions(url: str) -> str:
    """Return an address that names versions. Without any, Polymarket lists only the first."""
    if "version" in parse_qs(urlsplit(url).query):
        return url
    return f"{url}{'&' if '?' in url else '?'}version=v1&version=v2"


def token_pointer(pointer: str, version: str) -> str:
    """Return where a market names its book. One of version 2 may have the old field as well."""
    return pointer.replace(_TOKENS, "/positionIds/") if version == "v2" else pointer
