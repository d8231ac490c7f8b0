"""Chooses the markets and the period of a backtest from the days' rows."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, takewhile
from pathlib import Path
from typing import Any, Final

from msgspec.structs import replace

from quorumbook.client.history import day_files
from quorumbook.client.history.day_files import MarketTerms, parse_terms, read_batches, terms_text
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.parsing.titles import name_key, names_for
from quorumbook.node.domain.terms import AUCTION, CLOSED, OPEN, RESOLVED, UNCROSSING, VOIDED

Row = tuple[Any, ...]
"""It has the fields of `DayRow`."""
_TITLES_NAMED: Final = 5
_ENDED: Final = frozenset({CLOSED, RESOLVED, VOIDED})


def find_markets(paths: Sequence[Path], named: Sequence[str]) -> set[int]:
    """Return the markets with these numbers or titles, or in events with these titles.

    Raises DeploymentError for a name that the files do not have.
    """
    import pyarrow.compute as pc

    keys = {name: names_for(name) for name in named}
    found: dict[str, set[int]] = {name: set() for name in named}
    titles: set[str] = set()
    for batch in read_batches(paths):
        texts = batch["terms"].filter(pc.not_equal(batch["terms"], ""))
        for terms in map(parse_terms, texts.to_pylist()):
            if len(titles) < _TITLES_NAMED and terms.name:
                titles.add(terms.name)
            own = {name_key(terms.name), name_key(terms.event_name)}
            for name, wanted in keys.items():
                if name == str(terms.market) or own & wanted:
                    found[name].add(terms.market)
    for name in (name for name in named if not found[name]):
        some = ", ".join(map(repr, sorted(titles))) or "none"
        raise DeploymentError(f"the files have no market or event {name!r}. Titles there: {some}")
    return set().union(*found.values())


def period(
    rows: Iterable[Row], since_ns: int, until_ns: int
) -> tuple[int, list[Row], Iterator[Row]]:
    """Return when the replay starts, rows that build the books of that moment, and the rest.

    It starts at `since_ns`, or later when a market first takes orders. `until_ns` is 0 for no end.
    Raises DeploymentError if no market takes orders in the period.
    """
    rest = iter(rows)
    if until_ns:
        rest = takewhile(lambda row: row[0] < until_ns, rest)
    markets: dict[int, MarketTerms] = {}
    books: dict[int, dict[tuple[str, int], int]] = {}
    trading: set[int] = set()
    start_ns = since_ns
    for row in rest:
        stamp_ns, _, _, market, kind, side, price, lots, _, _, _, text = row
        is_opening = kind in {day_files.OPENING_TERMS, day_files.OPENING_DEPTH}
        if trading and stamp_ns >= start_ns and not (is_opening and stamp_ns == start_ns):
            rest = chain([row], rest)
            break
        start_ns = max(start_ns, stamp_ns)
        if text:
            terms = markets[market] = parse_terms(text)
            (trading.add if terms.state in {OPEN, AUCTION} else trading.discard)(market)
            if terms.state in _ENDED:
                del markets[market]
                books.pop(market, None)
        elif kind != day_files.TRADE and market in markets:
            book = books.setdefault(market, {})
            book[side, price] = lots
            if not lots:
                del book[side, price]
    else:
        raise DeploymentError("in this period, nothing happens in a market that takes orders")
    opening = (
        _opening(start_ns, terms, books.get(market, {})) for market, terms in markets.items()
    )
    return start_ns, [*chain.from_iterable(opening)], rest


def _opening(stamp_ns: int, terms: MarketTerms, book: dict[tuple[str, int], int]) -> Iterator[Row]:
    def terms_row(terms: MarketTerms) -> Row:
        return stamp_ns, 0, 0, terms.market, day_files.TERMS, "", 0, 0, 0, 0, 0, terms_text(terms)

    if book:  # A market that is halted or paused now took these orders earlier.
        state = AUCTION if terms.state in {AUCTION, UNCROSSING} else OPEN
        yield terms_row(replace(terms, state=state, market_pause=0, event_pause=0))
    for (side, price), lots in book.items():
        yield stamp_ns, 0, 0, terms.market, day_files.DEPTH, side, price, lots, lots, 0, 0, ""
    yield terms_row(terms)
