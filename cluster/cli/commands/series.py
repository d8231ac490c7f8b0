"""`quorumbook series` and `quorumbook market import`: the commands that create from a file."""

import asyncio
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.history.recorder import node_options
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.key_options import role_key_option
from quorumbook.cluster.cli.commands.options.office_work import warn
from quorumbook.cluster.cli.commands.options.titles import catalogue_of
from quorumbook.cluster.cli.commands.reporting.currency import currency
from quorumbook.cluster.cli.commands.reporting.failures import WrongInputError, failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option, wide_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.own_key import own_key_file
from quorumbook.cluster.runtime.local.staff_folder import read_access
from quorumbook.cluster.runtime.output.console import price, print_lines, usdc
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.clients import find_access

if TYPE_CHECKING:
    from quorumbook.cluster.services.markets.importing import Import
    from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan

_FILE = click.Path(dir_okay=False, path_type=Path)
_COLUMNS = (
    *("line", "event", "market", "closes", "exclusive", "opens"),
    *("liquidity", "price", "challenge", "fees, bps", "tick", "delay"),
)


def creator_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that name the exchange, and the key that creates markets."""
    key = role_key_option(
        help="A creator's key. By default keys/creator.key in --data, or else the operator's.",
    )
    return node_options(key(command))


def _connector(
    data: Path, nodes: tuple[Address, ...], key: Path | None, authorities: Path | None
) -> Callable[[], Client]:
    from quorumbook.client.history.location import history_address
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.markets.programs import CREATOR

    if not nodes and read_access(data):
        nodes_of_staff, own, trusted = find_access(data, sends=True)
        return lambda: Client(nodes_of_staff, own, tls=trusted, two_nodes=True)
    if nodes and not data.is_dir() and history_address(data).startswith(str(data)):
        raise DeploymentError(
            "titles and rules belong in the database of the web processes: name it in "
            "QUORUMBOOK_HISTORY"
        )
    key = key or own_key_file(data if nodes else open_deployment(data).root, preferred=CREATOR)
    source = find_source(data, nodes, key, authorities)
    return lambda: Client(source.nodes, source.key, tls=source.authorities, two_nodes=True)


@click.command("import", short_help="create the markets of a CSV or TOML file")
@click.argument("file", type=_FILE)
@click.option("--dry-run", is_flag=True, help="Show what would be created, and create nothing.")
@creator_options
@wide_option
@data_option
@prints_result
def import_markets(
    file: Path,
    *,
    dry_run: bool,
    nodes: tuple[Address, ...],
    key: Path | None,
    authorities: Path | None,
    data: Path,
) -> Result:
    """Create the markets in FILE that do not exist yet, and change nothing else.

    FILE is CSV or TOML. The columns `event` and `market` are enough; others are exclusive, opens,
    closes, starts, timezone, category, description, rules, source, picture, tick, fees, challenge,
    quorum, price, liquidity and spare. The exchange's market maker then quotes each row with
    liquidity. If a row is bad, nothing is created. After an interruption, run it again.

    Example: quorumbook market import markets.csv --dry-run
    """
    from quorumbook.cluster.operations.deploy.maker import maker_cash
    from quorumbook.cluster.services.markets.file import read_markets_file
    from quorumbook.cluster.services.markets.life.listings import preview_listing, publish_listing
    from quorumbook.cluster.services.markets.life.office import Office
    from quorumbook.cluster.services.markets.maker.funding import cash_needed

    async def work(client: Client) -> Result:
        with catalogue_of(data) as catalogue, Progress() as progress:
            try:
                await client.open()
                office = Office(client, catalogue, client.cluster_id, warn)
                planned = await preview_listing(office, content, cash=cash, currency=currency())
                new = planned.new
                _print_notes(planned.notes)  # Before anything is created.
                summary = planned.summary("would be created" if dry_run else "created", currency())
                if not dry_run:
                    await publish_listing(office, planned, progress)
            except RejectedError as error:
                raise DeploymentError(f"{advised(error)}. Import again to continue") from error
            finally:
                await client.close()
        return _imported(planned, new, summary, dry_run=dry_run)

    with failures_explained(ClientError):
        content = read_markets_file(file)
        connect = _connector(data, nodes, key, authorities)
        cash = maker_cash(data) if cash_needed(content) and not nodes else None
        return asyncio.run(work(connect()))


def _print_notes(notes: Iterable[str]) -> None:
    for note in notes:
        print_lines(f"note: {note}", err=True)


def _imported(
    planned: Import, new: list[tuple[EventPlan, MarketPlan]], summary: str, *, dry_run: bool
) -> Result:
    lines = {(event.name, market.name) for event, market in new}
    markets = [
        {
            "event": one.event.number if one.event else None,
            "market": one.markets[market.name].number if market.name in one.markets else None,
            "new": (one.plan.name, market.name) in lines,
            **_as_dict(one.plan, market),
        }
        for one in planned.listings
        for market in one.plan.with_spares
    ]
    record = {"dry_run": dry_run, "new": len(new), "markets": markets, "notes": planned.notes}
    table = [Table(_COLUMNS, [_row(*one) for one in new])] if new else []
    return Result(record, *table, summary)


def _as_dict(event: EventPlan, market: MarketPlan) -> dict[str, object]:
    terms = market.terms
    return {
        "event_title": event.title,
        "title": market.title,
        "exclusive": event.exclusive,
        "opens_at_ns": market.opens_ns or None,
        "closes_at_ns": market.closes_ns or None,
        "tick": terms.tick,
        "taker_fee_bps": terms.taker_fee_bps,
        "maker_fee_bps": terms.maker_fee_bps,
        "challenge_ns": terms.challenge_ns,
        "taker_delay_ns": market.taker_delay_ns(time.time_ns()),
        "price": terms.price,
        "liquidity_micro_usdc": terms.liquidity,
    }


def _row(event: EventPlan, market: MarketPlan) -> tuple[object, ...]:
    from quorumbook.cluster.runtime.parsing.written_durations import duration_text

    terms, delay_ns = market.terms, market.taker_delay_ns(time.time_ns())
    return (
        market.place.line,
        event.title,
        market.title or "(spare place)",
        at_text(market.closes_ns) if market.closes_ns else "-",
        "yes" if event.exclusive else "no",
        at_text(market.opens_ns) if market.opens_ns > time.time_ns() else "now",
        usdc(terms.liquidity) if terms.liquidity else "-",
        price(terms.price) if terms.price else "-",
        duration_text(terms.challenge_ns),
        f"{terms.taker_fee_bps} / {terms.maker_fee_bps}",
        price(terms.tick),
        f"{delay_ns / 1e9:g}s" if delay_ns else "-",
    )


@click.group("series", short_help="create a market for each period, from a template")
def command() -> None:
    """Create, open and close a market for each period, from the templates in a markets file.

    Example: quorumbook series run markets.toml
    """


@command.command("run", short_help="create the markets of each period until stopped")
@click.argument("file", type=_FILE)
@creator_options
@metrics_option
@data_option
@json_option
def run(
    file: Path,
    *,
    nodes: tuple[Address, ...],
    key: Path | None,
    authorities: Path | None,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Create the markets of the series and matches in FILE ahead of time, until stopped.

    It may be killed at any time, or run twice: no market is created twice. QUORUMBOOK_HISTORY names
    the database for titles and rules if it is not the one of the cluster in --data.

    Example: quorumbook series run markets.toml --metrics 127.0.0.1:7406
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.running import until_stopped
    from quorumbook.cluster.services.markets.accepted import is_copy, read_file_in_use
    from quorumbook.cluster.services.markets.file import read_markets_file
    from quorumbook.cluster.services.markets.programs import is_remembered, record_of
    from quorumbook.cluster.services.markets.scheduler import Scheduler

    log_to_output(as_json=as_json)
    with failures_explained(ClientError), catalogue_of(data) as catalogue:
        # It sells new markets, so only a file that `up` has accepted before may be ambiguous.
        is_in_use = is_copy(data, file) or is_remembered(data, record_of(file.absolute()))
        content = read_file_in_use(data, file) if is_in_use else read_markets_file(file)
        if not content.templates and file.suffix.lower() != ".toml":
            raise WrongInputError(f"{file} has no [[series]] or [[matches]]")
        # After the last series was removed, a scheduler must still keep its periods shut.
        scheduler = Scheduler(content, _connector(data, nodes, key, authorities), catalogue)
        asyncio.run(until_stopped(scheduler.run, scheduler, metrics))


@command.command("show", short_help="show the next periods of a file's series")
@click.argument("file", type=_FILE)
@wide_option
@prints_result
def show(file: Path) -> Result:
    """Show the markets of the next three periods of each series in FILE. This needs no cluster.

    For [[matches]], it asks the provider, and shows the matches that would be listed now.

    Example: quorumbook series show markets.toml
    """
    from itertools import islice

    from quorumbook.cluster.services.markets.file import read_markets_file
    from quorumbook.cluster.services.markets.safeguards import with_safeguards
    from quorumbook.cluster.services.markets.sports.fixtures import preview

    with failures_explained():
        content = read_markets_file(file)
        matches, notes = asyncio.run(preview(content.matches))
    _print_notes([*content.notes, *notes])
    _print_notes(
        f"the prices of {series.name} are an example: each period gets its own when it opens"
        for series in content.series
        if series.ladder
    )
    _print_notes(
        f"the lines of {table.name} are not shown here: each match gets them after its listing"
        for table in content.matches
        if table.lines.kinds
    )
    if content.events:
        _print_notes(["rows are not shown here; `quorumbook market import --dry-run` shows them"])
    found = [
        (event, market)
        for series in content.series
        for event in map(series.event, islice(series.starts(time.time_ns(), 1 << 63), 3))
        for market in with_safeguards(event).markets
    ]
    found += [(event, market) for event in matches for market in event.markets]
    records = [{**_as_dict(*one), "rules": one[1].texts.rules} for one in found]
    return Result(records, Table(_COLUMNS, [_row(*one) for one in found]))
