"""The table `[matches.odds]`: where the maker reads outside odds, and how it quotes around them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Final

from quorumbook.cluster.runtime.catalogue.lines import LineKind
from quorumbook.cluster.services.markets import cells
from quorumbook.cluster.services.markets.secret_addresses import VARIABLE
from quorumbook.cluster.services.markets.source import check_url
from quorumbook.cluster.services.markets.sports.odds_rules import SourceRules, parse_source_rules
from quorumbook.cluster.services.markets.sports.polymarket_format import (
    is_polymarket,
    with_both_versions,
    with_line_types,
)
from quorumbook.cluster.services.markets.sports.provider import Provider, parse_list, read_pointer
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_NEEDED: Final = ("starts", "home", "away", "home_odds", "away_odds")
_WITH_BOOKS: Final = ("starts", "home", "away", "token")
_OPTIONAL: Final = ("draw_odds", "updated", "bid", "ask")
_OTHER: Final = (
    *("names", "leagues", "pays", "poll", "max_age"),
    *("pause", "spread", "live_spread", "in_play", "spreads", "totals", "maps"),
)
SIDE_KEYS: Final = {
    LineKind.SPREAD: ("home_odds", "away_odds"),
    LineKind.TOTAL: ("over_odds", "under_odds"),
    LineKind.MAP: ("home_odds", "away_odds"),
}
"""The pointers to the odds of YES and NO, in the part for each kind of line."""


@dataclass(frozen=True, slots=True)
class OddsSource:
    """What the table says."""

    provider: Provider
    is_decimal: bool
    """Whether the numbers are decimal odds, and not probabilities."""
    poll_ns: int
    max_age_ns: int
    """The maker does not quote around odds that are older."""
    pause_ns: int
    """How long it stays out after a change of the score."""
    spread: int
    live_spread: int
    """Between its best bid and ask during a match."""
    in_play: bool
    """Whether it quotes during a match at all."""
    is_american: bool = False
    """Whether the numbers are odds like +150 and -120."""
    pays: SourceRules = field(default_factory=SourceRules)
    leagues: Mapping[str, str] = field(default_factory=dict)
    """By its name in the feed of matches, what stands for each league in the address."""
    books_url: str = ""
    """Where the order books are, if the list only names each match's token."""
    depth: int = 0
    """The shares that each side of a book must offer."""
    is_polymarket: bool = False
    """Whether its entries are markets in Polymarket's format, which have a version."""
    line_kinds: tuple[LineKind, ...] = ()
    parts: Mapping[LineKind, Mapping[str, str]] = field(default_factory=dict)
    """The pointers to each kind of line in a match's entry. Polymarket's format needs none."""


def parse_odds_source(table: object, kinds: tuple[LineKind, ...] = ()) -> OddsSource:
    """Return what the table says. Raises ValueError with the cause."""
    if not isinstance(table, dict):
        raise ValueError("write it as the table [matches.odds]")  # noqa: TRY004 - a file's mistake
    if "books" in table:
        provider = parse_list(table, _WITH_BOOKS, (), ("books", "depth", *_OTHER))
        form = "probability"
    else:
        provider = parse_list(table, _NEEDED, _OPTIONAL, ("format", "books", *_OTHER))
        form = str(table.get("format", "")).casefold()
    if is_polymarket(table):
        url = with_line_types(with_both_versions(provider.list_url), kinds)
        provider = replace(provider, list_url=url)
    if form not in {"decimal", "american", "probability"}:
        raise ValueError(
            '`format` is "decimal" for odds like 2.50, "american" for +150, '
            'or "probability" for 0.40'
        )
    if ("bid" in table) != ("ask" in table):
        raise ValueError("give both `bid` and `ask`, or neither")
    poll_ns = _read(table, "poll", _span, 10 * SECOND_NS)
    max_age_ns = _read(table, "max_age", _span, max(30 * SECOND_NS, 3 * poll_ns))
    if max_age_ns < 2 * poll_ns:
        raise ValueError("`max_age` is at least twice `poll`, or quotes would end between polls")
    pays = parse_source_rules(table)
    in_play = _read(table, "in_play", cells.read_flag, default=False)
    if in_play and pays.differ_in_play:
        raise ValueError(
            "by `pays`, a match that breaks off pays otherwise there, so write in_play = false"
        )
    return OddsSource(
        provider,
        form == "decimal",
        poll_ns,
        max_age_ns,
        _read(table, "pause", _span, 15 * SECOND_NS),
        _read(table, "spread", cells.read_price, 400),
        _read(table, "live_spread", cells.read_price, 800),
        in_play,
        form == "american",
        pays,
        _leagues(table, provider.list_url),
        _read(table, "books", _books_url, ""),
        _read(table, "depth", _depth, 200),
        is_polymarket(table),
        kinds,
        _parts(table, kinds),
    )


def _parts(
    table: Mapping[str, object], kinds: tuple[LineKind, ...]
) -> dict[LineKind, dict[str, str]]:
    parts = {}
    for kind in LineKind:
        name, needed = f"{kind}s", ("line", *SIDE_KEYS[kind])
        given = table.get(name)
        if is_polymarket(table):
            if given is not None:
                raise ValueError(f"remove `{name}`: Polymarket's lines are found without it")
        elif given is not None or kind in kinds:
            if not isinstance(given, dict) or given.keys() - {"updated"} != {*needed}:
                raise ValueError(
                    f"that line needs the table [matches.odds.{name}], with the pointers "
                    f"{', '.join(needed)}, and perhaps `updated`"
                )
            parts[kind] = {key: read_pointer(pointer, key) for key, pointer in given.items()}
    return parts


def _leagues(table: Mapping[str, object], url: str) -> dict[str, str]:
    given = table.get("leagues", {})
    if not isinstance(given, dict) or not all(type(one) in {str, int} for one in given.values()):
        raise ValueError('`leagues` is a table like { PL = "soccer_epl" }')
    if bool(given) != ("{league}" in url):
        raise ValueError("for several leagues, put {league} into `json`, and give `leagues`")
    return {name: str(one) for name, one in given.items()}


def _read[Value](
    table: Mapping[str, object], key: str, read: Callable[[str], Value], default: Value
) -> Value:
    try:
        return read(str(table[key])) if key in table else default
    except ValueError as error:
        raise ValueError(f"`{key}`: {error}") from error


def _books_url(text: str) -> str:
    check_url(text.strip())
    if "{" in VARIABLE.sub("", text):
        raise ValueError("give the address that answers for several tokens, without a placeholder")
    return text.strip()


def _depth(text: str) -> int:
    if not text.isdecimal() or not int(text):
        raise ValueError("write a whole number of shares, from 1")
    return int(text)


def _span(text: str) -> int:
    if not (span_ns := cells.read_span(text, most_days=1)):
        raise ValueError("give a time from 1s on, such as 10s or 5m")
    return span_ns
