"""What a table of odds must know of Polymarket's two versions of markets.

This is in the program and not in the shipped files, because an upgrade does not change an
operator's copies of them.
"""

from collections.abc import Collection, Mapping
from typing import Final
from urllib.parse import parse_qs, urlsplit

from quorumbook.cluster.runtime.catalogue.lines import LineKind

FIRST_VERSION: Final = "v1"
VERSION_POINTER: Final = "/version"
TYPE_POINTER: Final = "/sportsMarketType"
GAME_POINTER: Final = "/events/0/gameId"
LINE_TYPES: Final = {
    LineKind.SPREAD: "spreads",
    LineKind.TOTAL: "totals",
    LineKind.MAP: "child_moneyline",
}
MAP_HANDICAP: Final = "map_handicap"
"""The type of a spread in esports."""
KINDS_OF_TYPES: Final = {
    **{name: kind for kind, name in LINE_TYPES.items()},
    MAP_HANDICAP: LineKind.SPREAD,
}
LINE_PRICES: Final = {
    "yes": "/outcomePrices/0",
    "no": "/outcomePrices/1",
    "bid": "/bestBid",
    "ask": "/bestAsk",
}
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


def types_of(kinds: Collection[LineKind]) -> list[str]:
    """Return the types of markets that have such lines."""
    return [name for name, kind in KINDS_OF_TYPES.items() if kind in kinds]


def with_line_types(url: str, kinds: Collection[LineKind]) -> str:
    """Return an address that also lists these lines, if it asks for certain types of markets."""
    asked = parse_qs(urlsplit(url).query).get("sports_market_types")
    missing = [name for name in types_of(kinds) if asked and name not in asked]
    return url + "".join(f"&sports_market_types={name}" for name in missing)


def token_pointer(pointer: str, version: str) -> str:
    """Return where a market names its book. One of version 2 may have the old field as well."""
    return pointer.replace(_TOKENS, "/positionIds/") if version == "v2" else pointer
