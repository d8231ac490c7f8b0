"""`quorumbook event`: events, which are groups of markets."""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.options.values import NAME, NUMBER
from quorumbook.cluster.commands.reporting.output_options import wide_option
from quorumbook.cluster.commands.reporting.pages import Page, page_options
from quorumbook.cluster.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.commands.venue_access import read, trade
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.output.market_table import COLUMNS, as_dict, row
from quorumbook.cluster.venue.settled_markets import for_event
from quorumbook.node.domain.terms import EventKind


@click.group("event", short_help="create, resolve and show events (groups of markets)")
def command() -> None:
    """Create, resolve and show events. An event is a group of markets.

    Example: quorumbook event create "Who wins the race?" --exclusive
    """


@command.command("create", short_help="create an event")
@click.argument("name", type=NAME)
@click.option(
    "--exclusive/--independent",
    default=True,
    show_default=True,
    help="Whether exactly one market resolves to YES.",
)
@click.option(
    "--augmented",
    is_flag=True,
    help="An exclusive event whose first market is Other. Later markets can be named after "
    "trading has begun.",
)
@data_option
@prints_result
def create(name: str, *, exclusive: bool, augmented: bool, data: Path) -> Result:
    """Create an event called NAME.

    An exclusive event needs all its markets before the first one opens.

    Example: quorumbook event create "Who wins the race?" --exclusive
    """
    kind = {"exclusive": exclusive or augmented, "augmented": augmented}
    number = trade(data, lambda client: client.admin.create_event(name, **kind)).result
    return Result({"event": number, "name": name, **kind}, f"event {number}: {name}")


@command.command("resolve", short_help="resolve an exclusive event to its winner")
@click.argument("event", type=NUMBER)
@click.argument("winner", type=NUMBER)
@data_option
@prints_result
def resolve(event: int, winner: int, *, data: Path) -> Result:
    """Resolve the exclusive EVENT: its market WINNER to YES, all others to NO.

    Example: quorumbook event resolve 1 3
    """
    index = trade(
        data, lambda client: for_event(client, event, client.admin.resolve_event(event, winner))
    ).log_index
    return Result(
        {"event": event, "winner": winner, "log_index": index},
        f"event {event} is resolved as of log index {index}: market {winner} has won",
    )


@command.command("show", short_help="show an event and its markets")
@click.argument("event", type=NUMBER)
@wide_option
@data_option
@prints_result
def show(event: int, *, data: Path) -> Result:
    """Show EVENT and its markets.

    Example: quorumbook event show 1
    """

    async def work(client: Client) -> tuple[EventRecord, list[MarketRecord]]:
        found = await client.queries.event(event)
        if found is None:
            raise DeploymentError(f"there is no event {event}")
        return found, await client.queries.markets(event)

    found, markets = read(data, work)
    return Result(
        {**_as_dict(found), "markets": [as_dict(one) for one in markets]},
        Table(COLUMNS, [row(one) for one in markets], f"event {found.number}: {found.name}"),
    )


@command.command("list", short_help="list events")
@page_options
@data_option
@prints_result
def list_events(*, page: Page, data: Path) -> Result:
    """List all events.

    Example: quorumbook event list --json
    """
    events = read(data, lambda client: client.queries.events())
    found = page.of(events, lambda one: one.number)
    rows = [
        (one.number, one.name, "yes" if one.exclusive else "no", one.markets, one.settled)
        for one in found
    ]
    return Result(
        [_as_dict(one) for one in found],
        Table(("event", "name", "exclusive", "markets", "settled"), rows),
    )


def _as_dict(event: EventRecord) -> dict[str, object]:
    return {
        "event": event.number,
        "name": event.name,
        "exclusive": bool(event.exclusive),
        "augmented": event.exclusive == EventKind.AUGMENTED,
        "collateral_micro_usdc": event.collateral,
        "market_count": event.markets,
        "settled": event.settled,
    }
