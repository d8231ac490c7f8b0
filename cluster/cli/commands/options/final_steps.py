"""A step that cannot be undone asks first, if a person is there to answer."""

import sys
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.options.titles import Titles, read_titles
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import price, print_lines, shares
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.market_table import RESOLVED, outcome_text
from quorumbook.node.domain.units import PRICE_SCALE

yes_option = click.option(
    "--yes", "-y", is_flag=True, help="In a terminal, do not ask before a step that is final."
)


class Stake(NamedTuple):
    """An event with its markets, as people need to see it before they decide."""

    event: EventRecord
    markets: list[MarketRecord]
    titles: Titles

    @property
    def unsettled(self) -> list[MarketRecord]:
        """Return the markets that have no final result."""
        return [one for one in self.markets if one.state not in RESOLVED]

    @property
    def money(self) -> int:
        """Return what the shares of its unsettled markets will be paid, in micro-USDC."""
        return self.event.collateral + sum(one.collateral for one in self.unsettled)

    @property
    def heading(self) -> str:
        """Return a line with the event's title and its money."""
        title = self.titles.of(self.event)
        return f"event {self.event.number}: {title}; {money(self.money)} at stake"

    def line(self, market: MarketRecord, outcome: int | None = None) -> str:
        """Return a line about a market, with the result that it is to get."""
        last = f", last traded at {price(market.last_price)}" if market.last_price else ""
        result = "" if outcome is None else f" -> {outcome_text(outcome)}"
        title = self.titles.of(market) or "placeholder"
        held = f"{shares(market.open_interest)} shares"
        return f"  market {market.number}: {title}{result} ({held}{last})"


async def read_stake(data: Path, client: Client, event: int) -> Stake:
    """Return an event with its markets and titles. Raises DeploymentError if there is none."""
    found = await client.queries.event(event)
    if found is None:
        raise DeploymentError(f"there is no event {event}")
    markets = await client.queries.markets(event)
    return Stake(found, markets, read_titles(data, [found], markets))


def is_asking() -> bool:
    """Return whether the running command asks: not with --yes or --json, and not in a script."""
    options = click.get_current_context().params
    return not options.get("yes") and not options.get("as_json") and sys.stdin.isatty()


def confirm(lines: Iterable[str], question: str) -> None:
    """Show what will happen and ask. Any answer but yes ends the program."""
    if is_asking():
        print_lines(*lines, err=True)
        require_yes(f"{question} This cannot be undone.")


def confirm_market(data: Path, market: int, question: str, outcome: int | None = None) -> None:
    """Ask before a final step for one market. For an unknown one, the step fails by itself."""

    async def work(client: Client) -> list[str]:
        found = await client.queries.market(market)
        if found is None or found.state in RESOLVED:
            return []
        stake = await read_stake(data, client, found.event)
        if not stake.event.exclusive:
            stake = stake._replace(markets=[found])
        lines = [stake.heading, stake.line(found, outcome)]
        if stake.event.exclusive and outcome == PRICE_SCALE:
            lines += [stake.line(one, 0) for one in stake.unsettled if one.number != market]
        return lines

    if is_asking() and (lines := read(data, work)):
        confirm(lines, question)
