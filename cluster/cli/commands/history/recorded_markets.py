"""Markets as arguments of `quorumbook history`, whose names are in the database."""

from pathlib import Path
from typing import Final

import click

from quorumbook.client import ClientError
from quorumbook.cluster.cli.commands.options.market_names import MarketType, NamedMarket
from quorumbook.cluster.cli.commands.options.values import NUMBER, NUMBER_OR_ALL
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained


class RecordedMarketType(MarketType):
    """A market's number, or its name; this needs no running node."""

    def markets(self, data: Path, ctx: click.Context, *, archived: bool) -> list[NamedMarket]:
        """Return all markets in the database."""
        from quorumbook.cluster.operations.deploy.history import open_history

        del ctx, archived
        with failures_explained(ClientError), open_history(data) as history:
            found = history.markets(totals=False)
        return [NamedMarket(one.market, one.name, one.event, one.state) for one in found]

    def titled(
        self, data: Path, ctx: click.Context, markets: list[NamedMarket], *, archived: bool
    ) -> list[NamedMarket]:
        """Return the markets as they are: without a node, only their first titles are known."""
        del data, ctx, archived
        return markets


MARKET: Final = RecordedMarketType(NUMBER)
MARKET_OR_ALL: Final = RecordedMarketType(NUMBER_OR_ALL)
"""0 means all markets."""
