"""`quorumbook market`: creates markets, changes their state and shows them."""

import time
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from pathlib import Path

import click

from quorumbook.client import Client, Reply
from quorumbook.client.pipelining import together
from quorumbook.client.record_types.life_records import TermsRecord, TimersRecord, TimesRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.cli.commands.market_settings import COMMANDS
from quorumbook.cluster.cli.commands.options.amounts import Tick
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import confirm_market, yes_option
from quorumbook.cluster.cli.commands.options.market_names import EVENT, EVENT_OR_ALL, MARKET
from quorumbook.cluster.cli.commands.options.office_work import at_office, require_right_opening
from quorumbook.cluster.cli.commands.options.timestamps import TIME, TIME_OR_NEVER
from quorumbook.cluster.cli.commands.options.titles import (
    Titles,
    first_texts,
    keep_texts,
    titles_of,
)
from quorumbook.cluster.cli.commands.options.values import FEE_BPS, TITLE
from quorumbook.cluster.cli.commands.reporting.currency import currency
from quorumbook.cluster.cli.commands.reporting.failures import WrongInputError
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.pages import Page, page_options
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.series import import_markets
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import price, print_lines, shares
from quorumbook.cluster.runtime.output.market_table import (
    COLUMNS,
    STATES,
    as_dict,
    delay_text,
    grid_text,
    guards_text,
    row,
    state_of,
    terms_dict,
    terms_text,
    times_text,
)
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.titles import log_name, name_key
from quorumbook.cluster.runtime.venue.created import require_created_market
from quorumbook.cluster.runtime.venue.market_rules import MarketTemplate, give_rules, model_of
from quorumbook.cluster.runtime.venue.real_markets import MIN_LOTS, NEEDS_CLOSING, has_real_money
from quorumbook.cluster.runtime.venue.roles import protection_of
from quorumbook.cluster.runtime.venue.settled_markets import for_market
from quorumbook.cluster.runtime.venue.votes import with_texts


@click.group(
    "market",
    short_help="create, import, open, halt, close, resolve and show markets",
)
def command() -> None:
    """Create, open, halt, close, resolve and show markets.

    Example: quorumbook market create 1 "Red Rum" && quorumbook market open 1
    """


for _one in (*COMMANDS, import_markets):
    command.add_command(_one)


@command.command("create", short_help="create a market in an event")
@click.argument("event", type=EVENT)
@click.argument("name", type=TITLE, required=False)
@click.option(
    "--tick",
    type=Tick(),
    default=1,
    show_default=True,
    help="Distance between two valid prices, such as 0.01. A whole number counts units of 0.0001.",
)
@click.option(
    "--taker-fee-bps",
    type=FEE_BPS,
    default=0,
    show_default=True,
    help="Fee of the taker, in basis points.",
)
@click.option(
    "--maker-fee-bps",
    type=FEE_BPS,
    default=0,
    show_default=True,
    help="Fee of the maker, in basis points.",
)
@click.option(
    "--like",
    type=MARKET,
    help="Copy fees, price grid, circuit breaker and trading limits from this market, instead "
    "of using the options above.",
)
@click.option(
    "--closes",
    "closes_at_ns",
    type=TIME_OR_NEVER,
    help="When the market closes automatically. Real money needs a time, or `never`.",
)
@click.option(
    "--open",
    "at_once",
    is_flag=True,
    help="Open the market at once. An exclusive event accepts no more markets after that.",
)
@data_option
@prints_result
def create(
    event: int,
    name: str | None,
    tick: int,
    taker_fee_bps: int,
    maker_fee_bps: int,
    *,
    like: int | None,
    closes_at_ns: int | None,
    at_once: bool,
    data: Path,
) -> Result:
    """Create a market called NAME, a title of up to 300 characters, in EVENT.

    Without a NAME, create a placeholder in an augmented event; `quorumbook market name` names it
    later.

    Example: quorumbook market create 1 "Red Rum" --tick 0.001 --taker-fee-bps 25
    """
    title, name = name, name and log_name(name)
    texts = first_texts(data, title or "")

    async def work(client: Client) -> int:
        is_real = await has_real_money(client)
        if is_real and closes_at_ns is None:
            raise WrongInputError(f"--closes is missing: {NEEDS_CLOSING}")
        if closes_at_ns and closes_at_ns <= time.time_ns():
            raise WrongInputError(f"--closes: {at_text(closes_at_ns)} has passed")
        model = await model_of(client, like) if like else None
        if model and model.limits is None:
            raise WrongInputError(
                "--like also copies trading limits, which this key may not read: use an "
                "operator's key, or leave out --like"
            )
        needs_vote = bool(
            model and any(model.limits or ()) and (await protection_of(client)).operators
        )
        if needs_vote and at_once:
            raise WrongInputError(
                f"the trading limits of market {like} need a vote, so leave out --open, and open "
                "the new market after that vote"
            )
        if at_once:
            await _require_rivals(client, event, "its first market", 1)
        fees = {"taker_fee_bps": taker_fee_bps, "maker_fee_bps": maker_fee_bps}
        number = (
            await client.admin.create_market(event, name or "", tick=tick, key=None, **fees)
        ).result
        await require_created_market(client, number, event, name or "")
        await keep_texts(data, client, texts, market=number)
        if closes_at_ns:
            await client.admin.set_market_times(number, closes_at_ns=closes_at_ns)
        if is_real and not model:
            await client.admin.set_grid(number, tick, min_lots=MIN_LOTS)
        if needs_vote:
            print_lines(f"market {number} is created. Only its limits wait for a vote", err=True)
        if model:
            await give_rules(client, number, model)
        if at_once:
            await _open(client, number)
        return number

    number = trade(data, work)
    return Result(
        {"market": number, "event": event, "name": name, "title": title, "open": at_once},
        f"market {number}: {title or 'placeholder'}{', open' if at_once else ''}",
    )


@command.command("open", short_help="open a market, or end a halt")
@click.argument("market", type=MARKET)
@data_option
@prints_result
def open_market(market: int, *, data: Path) -> Result:
    """Open MARKET for trading, for the first time or after a halt.

    Example: quorumbook market open 1
    """
    at_office(data, partial(require_right_opening, market=market), sends=False)
    return _advance(data, market, "open", lambda client: _open(client, market))


@command.command("halt", short_help="halt trading; orders stay")
@click.argument("market", type=MARKET)
@data_option
@prints_result
def halt(market: int, *, data: Path) -> Result:
    """Halt trading in MARKET. Its orders stay and can be cancelled.

    Example: quorumbook market halt 1
    """
    return _advance(data, market, "halted", lambda client: client.admin.halt_market(market))


@command.command("close", short_help="close a market permanently and cancel its orders")
@click.argument("market", type=MARKET)
@yes_option
@data_option
@prints_result
def close(market: int, *, yes: bool, data: Path) -> Result:
    """Close MARKET permanently. Its orders are cancelled.

    Example: quorumbook market close 1
    """
    del yes
    confirm_market(data, market, "Close this market, and cancel its orders?")
    return _advance(data, market, "closed", lambda client: client.admin.close_market(market))


@command.command("name", short_help="name a placeholder of an augmented event")
@click.argument("market", type=MARKET)
@click.argument("name", type=TITLE)
@data_option
@prints_result
def name_outcome(market: int, name: str, *, data: Path) -> Result:
    """Name MARKET, a placeholder of an augmented event. It can be opened afterwards.

    Example: quorumbook market name 4 "Red Rum"
    """
    texts = first_texts(data, name)

    async def work(client: Client) -> int:
        found = await client.queries.market(market)
        # The engine rejects any other only at the last vote, and its texts must stay.
        is_placeholder = found is not None and not found.name
        reply = await with_texts(
            client.admin.name_outcome(market, log_name(name)),
            partial(
                keep_texts,
                data,
                client,
                texts if is_placeholder else {},
                market=market,
                name=log_name(name),
            ),
        )
        return reply.log_index

    index = trade(data, work)
    return Result(
        {"market": market, "name": log_name(name), "title": name, "log_index": index},
        f"market {market} is called {name} as of log index {index}",
    )


@command.command("auction", short_help="start an opening auction")
@click.argument("market", type=MARKET)
@click.option("--at", "begins", type=TIME, help="When the auction starts. Default: now.")
@click.option("--off", is_flag=True, help="Remove the scheduled start.")
@data_option
@prints_result
def call_auction(market: int, *, begins: int | None, off: bool, data: Path) -> Result:
    """Start an opening auction in MARKET: orders rest and may cross until the market opens.

    Then they trade at one price. The market opens with `quorumbook market open`, or at its opening
    time.

    Example: quorumbook market auction 1
    """
    if off and begins:
        raise click.UsageError("give --at or --off, not both")
    at = -1 if off else begins or 0
    call = trade(data, lambda client: client.admin.schedule_auction(market, begins_at_ns=at))
    if off:
        when = "does not start automatically"
    else:
        when = f"starts at {at_text(at)}" if at else "has started"
    return Result(
        {"market": market, "begins_at_ns": at, "log_index": call.log_index},
        f"market {market}: the auction {when} (log index {call.log_index})",
    )


@command.command("auction-price", short_help="show the current price of an auction")
@click.argument("market", type=MARKET)
@data_option
@prints_result
def show_clearing(market: int, *, data: Path) -> Result:
    """Show the price and volume at which the auction of MARKET would trade if it opened now.

    Example: quorumbook market auction-price 1
    """
    found = read(data, lambda client: client.queries.auction_price(market))
    if found is None:
        return Result({"market": market}, f"market {market}: the book is not crossed")
    side = "buy" if found.surplus > 0 else "sell"
    rest = f"; imbalance: {shares(abs(found.surplus))} to {side}" if found.surplus else ""
    return Result(
        {"market": market, **found._asdict()},
        f"market {market}: {shares(found.lots)} shares would trade at {price(found.price)}{rest}",
    )


@command.command("show", short_help="show a market, its rules and its times")
@click.argument("market", type=MARKET)
@wide_option
@data_option
@prints_result
def show(market: int, *, data: Path) -> Result:
    """Show MARKET with its trading rules and its opening and closing times.

    Example: quorumbook market show 1 --json
    """

    async def work(
        client: Client,
    ) -> tuple[MarketTemplate, TimesRecord, TimersRecord, TermsRecord, int, Titles]:
        queries = client.queries
        model, times, timers, terms, delay_ns = await together(
            model_of(client, market),
            queries.market_times(market),
            queries.market_timers(market),
            queries.market_terms(market),
            queries.taker_delay(market),
        )
        assert terms is not None
        times, timers = times or TimesRecord(market, 0, 0, 0), timers or TimersRecord()
        return model, times, timers, terms, delay_ns, await titles_of(data, client, [model[0]])

    (found, rules, limits), times, timers, terms, delay_ns, titles = read(data, work)
    all_rules = {**rules._asdict(), **times._asdict(), **timers._asdict()}
    text = [
        grid_text(found.tick, rules, currency()),
        guards_text(rules),
        times_text(times, timers),
        terms_text(terms),
    ]
    if delay_ns:
        text.append(delay_text(delay_ns))
    if limits is None:
        text.append("trading limits are not shown, because this key may not read them")
    elif any(limits):
        text.append(f"orders and positions are limited: quorumbook risk limits market {market}")
    return Result(
        {
            **as_dict(found, titles.of(found)),
            **all_rules,
            **terms_dict(terms),
            "taker_delay_ns": delay_ns,
            "limits": None if limits is None else limits._asdict(),
        },
        Table(COLUMNS, [row(found, titles.of(found))]),
        *text,
    )


@command.command("list", short_help="list markets")
@click.option("--event", type=EVENT_OR_ALL, default=0, help="Only markets of this event.")
@click.option("--state", type=click.Choice(STATES), help="Only markets in this state.")
@click.option("--name", "part", default="", help="Only markets whose title contains this text.")
@page_options
@wide_option
@data_option
@prints_result
def list_markets(event: int, state: str | None, part: str, *, page: Page, data: Path) -> Result:
    """List markets.

    Example: quorumbook market list --state open --name rain
    """
    archived = state in {None, "resolved", "voided"}

    async def work(client: Client) -> tuple[Sequence[MarketRecord], Titles]:
        markets = await client.queries.markets(event, archived=archived)
        wanted = [one for one in markets if state in {None, state_of(one)}]
        if not part:
            shown = page.of(wanted, lambda one: one.number)
            return shown, await titles_of(data, client, list(shown))
        titles = await titles_of(data, client, wanted)
        wanted = [one for one in wanted if name_key(part) in name_key(titles.of(one))]
        return page.of(wanted, lambda one: one.number), titles

    found, titles = read(data, work)
    return Result(
        (as_dict(one, titles.of(one)) for one in found),
        Table(COLUMNS, (row(one, titles.of(one)) for one in found)),
    )


async def _open(client: Client, market: int) -> Reply:
    """Open a market, unless it is the only one of an exclusive event.

    Such a market could only resolve to YES.
    """
    found = await client.queries.market(market)
    if found is not None:
        await _require_rivals(client, found.event, f"market {market}", 2)
    return await client.admin.open_market(market)


async def _require_rivals(client: Client, number: int, market: str, least: int) -> None:
    """Raise WrongInputError for an exclusive event with fewer than `least` markets."""
    event = await client.queries.event(number)
    if event is not None and event.exclusive and event.markets < least:
        raise WrongInputError(
            f"{market} would be the only market of event {number}. The event is exclusive, so "
            "that market could only resolve to YES. Create all markets first, then run "
            "`quorumbook market open` for each"
        )


def _advance(
    data: Path, market: int, state: str, step: Callable[[Client], Awaitable[Reply]]
) -> Result:
    index = trade(data, lambda client: for_market(client, market, step(client))).log_index
    return Result(
        {"market": market, "state": state, "log_index": index},
        f"market {market} is {state} as of log index {index}",
    )
