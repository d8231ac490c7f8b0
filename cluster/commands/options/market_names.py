"""The type of arguments and options that name a market, by its number or by its name."""

from difflib import get_close_matches
from pathlib import Path
from typing import Any, Final, NamedTuple

import click

from quorumbook.cluster.commands.options.values import NUMBER, NUMBER_OR_ALL, owner_of
from quorumbook.cluster.commands.venue_access import read
from quorumbook.cluster.output.visible_text import visible
from quorumbook.cluster.parsing.typed_names import plain_name
from quorumbook.cluster.venue.clients import OPERATOR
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
        markets = ctx.meta.get(__name__)
        if markets is None:
            markets = ctx.meta[__name__] = self.markets(ctx.params["data"], ctx)
        found = [one for one in markets if _printed(one.name) == _printed(value)] or [
            one for one in markets if _printed(plain_name(one.name)) == _printed(plain_name(value))
        ]
        if len(found) != 1:
            self.fail(_explanation(value, found, markets), param, ctx)
        return found[0].number

    def markets(self, data: Path, ctx: click.Context) -> list[NamedMarket]:
        """Return all markets of the cluster, read with the key that the command uses."""
        account = ctx.params.get("account")
        key = owner_of(account).key if account else OPERATOR
        found = read(data, lambda client: client.queries.markets(), key)
        return [NamedMarket(one.number, one.name, one.event, one.state) for one in found]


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
