"""`quorumbook event`: events, which are groups of markets."""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.cli.commands import event_changes, event_results
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import (
    confirm_market,
    read_stake,
    yes_option,
)
from quorumbook.cluster.cli.commands.options.market_names import EVENT
from quorumbook.cluster.cli.commands.options.titles import first_texts, keep_texts, read_titles
from quorumbook.cluster.cli.commands.options.values import NUMBER, TITLE
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.pages import Page, page_options
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.market_table import COLUMNS, as_dict, row
from quorumbook.cluster.runtime.parsing.titles import log_name
from quorumbook.cluster.runtime.venue.results import require_no_window
from quorumbook.cluster.runtime.venue.settled_markets import for_event
from quorumbook.node.domain.terms import EventKind
from quorumbook.node.domain.units import PRICE_SCALE


@click.group("event", short_help="create, halt, clarify, postpone, close and show events")
def command() -> None:
    """Create, change and show events. An event is a group of markets.

    `quorumbook result` gives an event its result.

    Example: quorumbook event create "Who wins the race?" --exclusive
    """


for _command in (*event_changes.COMMANDS, *event_results.COMMANDS):
    command.add_command(_command)


@command.command("create", short_help="create an event")
@click.argument("name", type=TITLE)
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
    """Create an event called NAME, a title of up to 300 characters.

    An exclusive event needs all its markets before the first one opens.

    Example: quorumbook event create "Who wins the race?" --exclusive
    """
    kind = {"exclusive": exclusive or augmented, "augmented": augmented}
    texts = first_texts(data, name)

    async def work(client: Client) -> int:
        number = (await client.admin.create_event(log_name(name), key=None, **kind)).result
        await keep_texts(data, client, texts, event=number)
        return number

    number = trade(data, work)
    return Result(
        {"event": number, "name": log_name(name), "title": name, **kind}, f"event {number}: {name}"
    )


@command.command("resolve", short_help="resolve an exclusive event to its winner")
@click.argument("event", type=EVENT)
@click.argument("winner", type=NUMBER)
@yes_option
@data_option
@prints_result
def resolve(event: int, winner: int, *, yes: bool, data: Path) -> Result:
    """Resolve the exclusive EVENT: its market WINNER to YES, all others to NO.

    Positions are paid at once. Markets with a challenge window need `quorumbook event propose`.

    Example: quorumbook event resolve 1 3
    """
    del yes
    advice = f"`quorumbook event propose {event} {winner}` proposes the winner"
    read(data, lambda client: require_no_window(client, winner, advice))
    confirm_market(data, winner, "Pay out this result now?", PRICE_SCALE)
    index = trade(
        data, lambda client: for_event(client, event, client.admin.resolve_event(event, winner))
    ).log_index
    return Result(
        {"event": event, "winner": winner, "log_index": index},
        f"event {event} is resolved as of log index {index}: market {winner} has won",
    )


@command.command("show", short_help="show an event and its markets")
@click.argument("event", type=EVENT)
@wide_option
@data_option
@prints_result
def show(event: int, *, data: Path) -> Result:
    """Show EVENT and its markets.

    Example: quorumbook event show 1
    """
    found, markets, titles = read(data, lambda client: read_stake(data, client, event))
    title = titles.of(found)
    return Result(
        {**_as_dict(found, title), "markets": [as_dict(one, titles.of(one)) for one in markets]},
        Table(COLUMNS, [row(one, titles.of(one)) for one in markets], f"event {event}: {title}"),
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
    found = list(page.of(events, lambda one: one.number))
    titles = read_titles(data, found, [])
    rows = [
        (one.number, titles.of(one), "yes" if one.exclusive else "no", one.markets, one.settled)
        for one in found
    ]
    return Result(
        [_as_dict(one, titles.of(one)) for one in found],
        Table(("event", "name", "exclusive", "markets", "settled"), rows),
    )


def _as_dict(event: EventRecord, title: str) -> dict[str, object]:
    return {
        "event": event.number,
        "name": event.name,
        "title": title,
        "exclusive": bool(event.exclusive),
        "augmented": event.exclusive == EventKind.AUGMENTED,
        "collateral_micro_usdc": event.collateral,
        "market_count": event.markets,
        "settled": event.settled,
    }
