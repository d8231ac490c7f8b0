"""The commands of `quorumbook market` for times, terms, price grid, circuit breaker and delay.

The venue sets several values with one command, so these commands read the current values first and
keep those that you leave out.
"""

import re
from decimal import Decimal
from math import ceil
from pathlib import Path
from typing import Final

import click

from quorumbook.client import Client
from quorumbook.client.record_types.life_records import TermsRecord, TimersRecord, TimesRecord
from quorumbook.client.record_types.records import RulesRecord
from quorumbook.cluster.cli.commands.options.changed_options import named_of
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.timestamps import TIME_OR_NEVER, WINDOW
from quorumbook.cluster.cli.commands.options.titles import first_texts, keep_rules
from quorumbook.cluster.cli.commands.options.values import PRICE, SECONDS, SHARES, USDC
from quorumbook.cluster.cli.commands.reporting.currency import currency
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.venue_access import trade
from quorumbook.cluster.runtime.output.console import price
from quorumbook.cluster.runtime.output.market_table import (
    delay_text,
    grid_text,
    guards_text,
    terms_dict,
    terms_text,
    times_text,
)
from quorumbook.cluster.runtime.venue.market_rules import (
    change_terms,
    give_grid,
    give_guards,
    market_with_rules,
)
from quorumbook.cluster.runtime.venue.votes import with_texts
from quorumbook.node.domain.records import MOST_ATTESTATIONS
from quorumbook.node.domain.units import MAX_TAKER_DELAY_NS, NANOSECONDS_PER_SECOND


@click.command("times", short_help="set automatic opening and closing times")
@click.argument("market", type=MARKET)
@click.option(
    "--opens", "opens_at_ns", type=TIME_OR_NEVER, help="When the market opens automatically."
)
@click.option(
    "--closes", "closes_at_ns", type=TIME_OR_NEVER, help="When the market closes automatically."
)
@click.option(
    "--starts",
    "starts_at_ns",
    type=TIME_OR_NEVER,
    help="When the game starts. Open orders are cancelled then.",
)
@data_option
@prints_result
def set_times(market: int, *, data: Path, **chosen: int | None) -> Result:
    """Set when MARKET opens and closes automatically; `never` removes a time.

    Times that you leave out stay as they are.

    Example: quorumbook market times 1 --closes 2027-01-01T12:00:00Z
    """
    named = named_of(chosen)

    async def work(client: Client) -> tuple[int, TimesRecord, TimersRecord]:
        known = await client.queries.market_times(market) or TimesRecord(market, 0, 0, 0)
        times = known._replace(**named)
        chosen_ns = {name: getattr(times, name) for name in chosen}
        index = (await client.admin.set_market_times(market, **chosen_ns)).log_index
        return index, times, await client.queries.market_timers(market) or TimersRecord()

    index, times, timers = trade(data, work)
    return Result(
        {**times._asdict(), "log_index": index},
        f"market {market}, as of log index {index}: {times_text(times, timers)}",
    )


@click.command("grid", short_help="set valid prices and sizes")
@click.argument("market", type=MARKET)
@click.option("--tick", type=PRICE, help="Distance between two prices, e.g. 0.01.")
@click.option(
    "--edge", type=PRICE, help="Use a finer tick within this distance of 0 and 1; 0 turns it off."
)
@click.option("--edge-tick", type=PRICE, help="The finer tick, e.g. 0.001.")
@click.option(
    "--min-shares", "min_lots", type=SHARES, help="Smallest order, in shares; 0 means no minimum."
)
@click.option(
    "--min-value",
    type=USDC,
    help="Smallest value of an order that trades at once, in USDC; 0 means no minimum.",
)
@data_option
@prints_result
def set_grid(market: int, *, tick: int | None, data: Path, **chosen: int | None) -> Result:
    """Set the valid prices and sizes of orders in MARKET.

    Open orders at prices that are no longer valid are cancelled. A minimum applies only to new
    orders, so smaller open ones stay. Settings that you leave out stay as they are.

    Example: quorumbook market grid 1 --tick 0.01 --edge 0.04 --edge-tick 0.001 --min-shares 5
    """
    named = named_of({"tick": tick, **chosen})
    named.pop("tick", None)
    if named.get("edge") == 0:
        named["edge_tick"] = 0

    async def work(client: Client) -> tuple[int, int, RulesRecord]:
        known, rules = await market_with_rules(client, market)
        wanted = known.tick if tick is None else tick
        rules = rules._replace(**named)
        if bool(rules.edge) != bool(rules.edge_tick):
            raise click.UsageError("--edge and --edge-tick belong together: give both")
        return (await give_grid(client, market, wanted, rules)).log_index, wanted, rules

    index, wanted, rules = trade(data, work)
    return Result(
        {**rules._asdict(), "tick": wanted, "log_index": index},
        f"market {market}, as of log index {index}: {grid_text(wanted, rules, currency())}",
    )


@click.command("circuit-breaker", short_help="set price band and circuit breaker")
@click.argument("market", type=MARKET)
@click.option(
    "--reference",
    type=PRICE,
    default=0,
    help="Reference price for the price band and for the next fill.",
)
@click.option(
    "--band",
    type=PRICE,
    help="Price band: how far an order's price may be from the reference; 0 means no limit.",
)
@click.option(
    "--move", type=PRICE, help="Largest price change within the window; 0 means no limit."
)
@click.option(
    "--window", "window_ns", type=SECONDS, help="Length of the window: seconds, or like 5m."
)
@click.option(
    "--pause",
    "pause_ns",
    type=SECONDS,
    help="How long the market halts after a larger change: seconds, or like 5m.",
)
@data_option
@prints_result
def set_guards(market: int, *, reference: int, data: Path, **chosen: int | None) -> Result:
    """Set the price band and the circuit breaker of MARKET.

    The price band rejects orders too far from the reference price. The circuit breaker halts the
    market before a fill that would move the price too far. Settings that you leave out stay as they
    are. The reference price follows the market's fills, but only
    when the market keeps trading at the new price.

    Example: quorumbook market circuit-breaker 1 --band 0.2 --move 0.1 --window 60 --pause 30
    """
    named = named_of({"reference": reference or None, **chosen})
    named.pop("reference", None)
    for span in {"window_ns", "pause_ns"} & set(named):
        named[span] *= NANOSECONDS_PER_SECOND
    if named.get("move") == 0:
        named |= {"window_ns": 0, "pause_ns": 0}

    async def work(client: Client) -> tuple[int, RulesRecord]:
        _, known = await market_with_rules(client, market)
        rules = known._replace(**named)
        if len({bool(part) for part in (rules.move, rules.window_ns, rules.pause_ns)}) > 1:
            raise click.UsageError("--move, --window and --pause belong together: give all three")
        return (await give_guards(client, market, rules, reference=reference)).log_index, rules

    index, rules = trade(data, work)
    around = f"; the reference is {price(reference)}" if reference else ""
    return Result(
        {**rules._asdict(), "reference": reference, "log_index": index},
        f"market {market}, as of log index {index}: {guards_text(rules)}{around}",
    )


def _delay_ns(context: click.Context, parameter: click.Parameter, text: str) -> int:
    """Read a delay such as 1.25, 1.25s or 250ms."""
    found = re.fullmatch(r"([0-9]*\.?[0-9]+) ?(ms|s|)", text.strip().lower())
    delay_ns = Decimal(found[1]) * 10 ** (6 if found[2] == "ms" else 9) if found else None
    if delay_ns is None or delay_ns > MAX_TAKER_DELAY_NS:
        why = f"{text!r} is no time from 0 to 10 seconds: write it like 1.25s or 250ms"
        raise click.BadParameter(why, context, parameter)
    return ceil(delay_ns)


@click.command("delay", short_help="let orders wait before they take")
@click.argument("market", type=MARKET)
@click.argument("delay", callback=_delay_ns)
@data_option
@prints_result
def set_delay(market: int, delay: int, *, data: Path) -> Result:
    """Let orders in MARKET wait for DELAY before they take, so that makers can cancel first.

    DELAY is at most 10s, and 0 turns it off. A waiting order cannot be cancelled.

    Example: quorumbook market delay 1 250ms
    """

    async def work(client: Client) -> int:
        return (await client.admin.set_taker_delay(market, delay)).log_index

    index = trade(data, work)
    return Result(
        {"market": market, "taker_delay_ns": delay, "log_index": index},
        f"market {market}, as of log index {index}: {delay_text(delay)}",
    )


@click.command("terms", short_help="set challenge window, quorum and rules, before it opens")
@click.argument("market", type=MARKET)
@click.option(
    "--challenge",
    type=WINDOW,
    help="How long a proposed result can be corrected or disputed, such as 1h; 0 pays at once.",
)
@click.option(
    "--quorum", type=click.IntRange(1, MOST_ATTESTATIONS), help="How many resolvers must agree."
)
@click.option("--rules", help="When YES wins. The catalogue gets the text, and the log its hash.")
@data_option
@prints_result
def set_terms(
    market: int, *, challenge: int | None, quorum: int | None, rules: str | None, data: Path
) -> Result:
    """Set how MARKET is resolved. This is fixed once it opens.

    Settings that you leave out stay as they are.

    Example: quorumbook market terms 1 --challenge 2h --rules "YES wins if it rains in Paris."
    """
    named_of({"challenge": challenge, "quorum": quorum, "rules": None if rules is None else 1})
    texts = first_texts(data, "", rules or "")

    async def work(client: Client) -> tuple[int, TermsRecord]:
        async def keep_text() -> None:
            if texts and rules:
                await keep_rules(data, client, market, rules)

        reply = await with_texts(
            change_terms(client, market, challenge_seconds=challenge, quorum=quorum, rules=rules),
            keep_text,
        )
        terms = await client.queries.market_terms(market)
        assert terms is not None
        return reply.log_index, terms

    index, terms = trade(data, work)
    return Result(
        {"market": market, **terms_dict(terms), "log_index": index},
        f"market {market}, as of log index {index}: {terms_text(terms)}",
    )


COMMANDS: Final = (set_times, set_terms, set_grid, set_guards, set_delay)
