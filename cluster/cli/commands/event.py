"""`quorumbook event`: events, which are groups of markets."""

from pathlib import Path

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.cli.commands import event_changes
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import (
    read_stake,
)
from quorumbook.cluster.cli.commands.options.market_names import EVENT
from quorumbook.cluster.cli.commands.options.titles import first_texts, keep_texts, read_titles
from quorumbook.cluster.cli.commands.options.values import TITLE
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.pages import Page, page_options
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.market_table import COLUMNS, as_dict, row
from quorumbook.cluster.runtime.parsing.titles import log_name
from quorumbook.node.domain.terms import EventKind


@click.group("event", short_help="create, halt, clarify, postpone, close and show events")
def command() -> None:
    """Create, change and show events. An event is a group of markets.

    `quorumbook result` gives an event its result.

    Example: quorumbook event create "Who wins the race?" --exclusive
    """


for _command in event_changes.COMMANDS:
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
