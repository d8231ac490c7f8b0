"""The types of arguments and options that name a market or an event, by number or by title."""

from difflib import get_close_matches
from functools import partial
from pathlib import Path
from typing import Any, Final, NamedTuple

import click

from quorumbook.cluster.cli.commands.options.titles import read_titles, titles_of_all
from quorumbook.cluster.cli.commands.options.values import NUMBER, NUMBER_OR_ALL, owner_of
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.cluster.runtime.parsing.titles import is_called, names_for
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.node.domain.terms import MarketState

_CANDIDATES_MAX: Final = 10


class NamedMarket(NamedTuple):
    """What identifies a market to people."""

    number: int
    name: str
    event: int
    state: int


class MarketType(click.ParamType[int]):
    """A market's number, or a name that no other market has."""

    name = "market"

    def __init__(self, numbers: click.IntRange) -> None:
        """Accept `numbers`, and the names of markets."""
        self._numbers: Final = numbers

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return the market's number. Only a name needs a query.

        The command has `--data`, which is read before all other options.
        """
        try:
            int(value)
        except ValueError:
            pass
        else:
            return self._numbers.convert(value, param, ctx)
        if ctx is None or ctx.resilient_parsing:  # Completion in a shell asks no node.
            self.fail(f"{value!r} is not a number", param, ctx)
        found, markets = self._find(value, ctx, archived=False)
        if not found:  # Only now: there may be millions of archived markets.
            found, markets = self._find(value, ctx, archived=True)
        if len(found) != 1:
            self.fail(_explanation(value, found, markets), param, ctx)
        return found[0].number

    def _find(
        self, name: str, ctx: click.Context, *, archived: bool
    ) -> tuple[list[NamedMarket], list[NamedMarket]]:
        """Return the markets with a name or title, and all that were looked at."""
        data, kept = ctx.params["data"], f"{__name__} {archived}"
        if kept not in ctx.meta:
            ctx.meta[kept] = self.markets(data, ctx, archived=archived)
        markets = ctx.meta[kept]
        if not _called(name, markets):  # Only now: a name in the log needs no database.
            markets = self.titled(data, ctx, markets, archived=archived)
        return _called(name, markets), markets

    def markets(self, data: Path, ctx: click.Context, *, archived: bool) -> list[NamedMarket]:
        """Return the markets of the cluster, read with the key that the command uses."""
        found = read(data, lambda client: client.queries.markets(archived=archived), _key(ctx))
        return [NamedMarket(one.number, one.name, one.event, one.state) for one in found]

    def titled(
        self, data: Path, ctx: click.Context, markets: list[NamedMarket], *, archived: bool
    ) -> list[NamedMarket]:
        """Return the markets with their titles in place of their names."""
        titles = read(data, partial(titles_of_all, data, archived=archived), _key(ctx))
        return [one._replace(name=titles.markets.get(one.number, one.name)) for one in markets]


class EventType(click.ParamType[int]):
    """An event's number, or a title that no other event has."""

    name = "event"

    def __init__(self, numbers: click.IntRange) -> None:
        """Accept `numbers`, and the titles of events."""
        self._numbers: Final = numbers

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return the event's number. Only a title needs a query."""
        if ctx is None or ctx.resilient_parsing or str(value).strip().lstrip("+-").isdigit():
            return self._numbers.convert(value, param, ctx)
        data = ctx.params["data"]
        found = _events_called(value, data, archived=False) or _events_called(
            value, data, archived=True
        )
        if len(found) > 1:
            numbers = ", ".join(map(str, found[:_CANDIDATES_MAX]))
            self.fail(
                f"{len(found)} events are called {value!r}, give a number: {numbers}", param, ctx
            )
        if not found:
            self.fail(f"no event is called {value!r}; see `quorumbook event list`", param, ctx)
        return found[0]


def _events_called(text: str, data: Path, *, archived: bool) -> list[int]:
    events = read(data, lambda client: client.queries.events(archived=archived))
    titles = read_titles(data, events, [])
    return [one.number for one in events if is_called(text, one.name, titles.of(one))]


def _called(text: str, markets: list[NamedMarket]) -> list[NamedMarket]:
    names = {_printed(one) for one in names_for(text)}
    return [one for one in markets if _printed(one.name) == _printed(text)] or [
        one for one in markets if _printed(plain_name(one.name)) in names
    ]


def _key(ctx: click.Context) -> str:
    account = ctx.params.get("account")
    return owner_of(account).key if account else OPERATOR


def _printed(name: str) -> str:
    """Return a name as commands print it, in the form in which names are compared."""
    return visible(name).strip().casefold()


def _explanation(name: str, found: list[NamedMarket], markets: list[NamedMarket]) -> str:
    """Return why a name means no market, with the markets that it may mean."""
    if found:
        return f"{len(found)} markets are called {name!r}, give a number: {_listed(found)}"
    if not markets:
        return f"no market is called {name!r}; there are no markets"
    wanted = _printed(name)
    named = {_printed(one.name) for one in markets if one.name}
    similar = {one for one in named if wanted and wanted in one}
    similar.update(get_close_matches(wanted, named, _CANDIDATES_MAX))
    likely = [one for one in markets if _printed(one.name) in similar]
    if likely:
        return f"no market is called {name!r}; similar names: {_listed(likely)}"
    return f"no market is called {name!r}; there are: {_listed(markets)}"


def _listed(markets: list[NamedMarket]) -> str:
    shown = ", ".join(map(_described, markets[:_CANDIDATES_MAX]))
    more = len(markets) - _CANDIDATES_MAX
    return f"{shown} and {more} more (`quorumbook market list`)" if more > 0 else shown


def _described(market: NamedMarket) -> str:
    state = MarketState(market.state).name.lower()
    return f"{market.number} ({market.name or 'placeholder'}, event {market.event}, {state})"


MARKET: Final = MarketType(NUMBER)
MARKET_OR_ALL: Final = MarketType(NUMBER_OR_ALL)
"""0 means all markets."""
EVENT: Final = EventType(NUMBER)
EVENT_OR_ALL: Final = EventType(NUMBER_OR_ALL)
