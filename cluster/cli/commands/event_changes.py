"""The commands of `quorumbook event` that change an event while it trades.

Each covers a whole event, or a match with its lines, and works for staff and for operators.
"""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import read_stake, yes_option
from quorumbook.cluster.cli.commands.options.market_names import EVENT
from quorumbook.cluster.cli.commands.options.office_work import act
from quorumbook.cluster.cli.commands.options.timestamps import TIME
from quorumbook.cluster.cli.commands.options.values import PRICE, USDC
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.services.markets.life import changes, results
from quorumbook.node.domain.terms import MarketState

_event_argument: Final = click.argument("event", type=EVENT)
_markets_option: Final = click.option(
    "--market", "markets", multiple=True, metavar="MARKET", help="Only this market or team."
)


def _acts(command: Callable[..., Result]) -> Callable[..., None]:
    return data_option(prints_result(command))


@click.command("halt", short_help="halt trading; orders stay")
@_event_argument
@_markets_option
@_acts
def halt(event: int, *, markets: tuple[str, ...], data: Path) -> Result:
    """Halt trading in EVENT at once. Its orders stay, and can be cancelled.

    Only `event open` ends the halt, also of a market that was to open later. An auction loses its
    orders.

    Example: quorumbook event halt 1
    """
    return act(data, partial(changes.plan_halt, event=event, markets=markets))


@click.command("open", short_help="open new markets, or end a halt")
@_event_argument
@yes_option
@_acts
def open_event(event: int, *, yes: bool, data: Path) -> Result:
    """Open the halted markets of EVENT. If there are none, open those that have not opened yet.

    Ending a halt takes a second person. A market whose result is signed or proposed stays halted.

    Example: quorumbook event open 1
    """
    del yes
    return act(data, partial(changes.plan_opening, event=event), "Open it?")


@click.command("close", short_help="close all markets of an event permanently")
@_event_argument
@yes_option
@data_option
@prints_result
def close(event: int, *, yes: bool, data: Path) -> Result:
    """Close all markets of EVENT permanently, and the lines of a match. Orders are cancelled.

    Example: quorumbook event close 1
    """
    del yes
    stake = read(data, lambda client: read_stake(data, client, event))
    closed = [market.number for market in stake.unsettled if market.state != MarketState.CLOSED]
    about = {"event": event, "title": stake.titles.of(stake.event), "closed": closed}
    plan = partial(changes.plan_close, event=event)
    question = "Close it permanently, and cancel its orders? This cannot be undone."
    return act(data, plan, question, at_stake_micro_usdc=stake.money, **about)


@click.command("clarify", short_help="add a dated note to the rules")
@_event_argument
@click.argument("text")
@click.option("--market", default="", metavar="MARKET", help="The note is only about this market.")
@yes_option
@_acts
def clarify(event: int, text: str, *, market: str, yes: bool, data: Path) -> Result:
    """Add TEXT to the rules of EVENT as a dated note. The rules themselves stay.

    Once a second person confirms it, the markets are halted, all orders are cancelled, the market
    maker leaves, and traders see the note. `event open` and `event maker --resume` go on.

    Example: quorumbook event clarify 1 "A win on penalties counts."
    """
    del yes
    plan = partial(changes.plan_note, event=event, text=text, market=market)
    return act(data, plan, "Sign this note?")


@click.command("postpone", short_help="move the start or the close")
@_event_argument
@click.option("--starts", type=TIME, help="The new start of the match. The close moves with it.")
@click.option("--closes", type=TIME, help="The new close.")
@yes_option
@_acts
def postpone(
    event: int, *, starts: int | None, closes: int | None, yes: bool, data: Path
) -> Result:
    """Move the start or the close of EVENT, which must not have closed yet.

    Example: quorumbook event postpone 1 --starts 2031-06-02T18:00Z
    """
    del yes
    plan = partial(
        changes.plan_postponement, event=event, starts_ns=starts or 0, closes_ns=closes or 0
    )
    return act(data, plan, "Sign these times?")


@click.command("add", short_help="add a late team to a tournament")
@_event_argument
@click.argument("name")
@click.option("--price", type=PRICE, help="Where the maker starts. Default: as an average team.")
@yes_option
@_acts
def add(event: int, name: str, *, price: int | None, yes: bool, data: Path) -> Result:
    """Give the next spare place of EVENT to the team NAME, and open its market.

    Example: quorumbook event add 1 Herons --price 0.2
    """
    del yes
    plan = partial(changes.plan_late_team, event=event, name=name, price=price or 0)
    return act(data, plan, "Add this team?")


@click.command("dispute", short_help="stop a proposed result from being paid")
@_event_argument
@click.argument("reason")
@_markets_option
@_acts
def dispute(event: int, reason: str, *, markets: tuple[str, ...], data: Path) -> Result:
    """Dispute the proposed results of EVENT. Nothing is paid until `quorumbook result` decides.

    Example: quorumbook event dispute 1 "The league has corrected the score."
    """
    return act(data, partial(results.plan_dispute, event=event, reason=reason, markets=markets))


@click.command("fund", short_help="let the market maker quote")
@_event_argument
@click.argument("liquidity", type=USDC)
@click.option(
    "--price",
    "prices",
    type=(str, PRICE),
    multiple=True,
    metavar="MARKET PRICE",
    help="Where the maker starts for a market or team. Default: its last price, or even prices.",
)
@yes_option
@_acts
def fund(
    event: int, liquidity: int, *, prices: tuple[tuple[str, int], ...], yes: bool, data: Path
) -> Result:
    """Let the exchange's market maker quote in EVENT, and lose up to LIQUIDITY in each market.

    That cannot be changed later. A row of `market import` with `liquidity` is funded already.

    Example: quorumbook event fund 1 200 --price Owls 0.6
    """
    del yes
    plan = partial(changes.plan_funding, event=event, liquidity=liquidity, prices=dict(prices))
    return act(data, plan, "Fund the maker?")


@click.command("maker", short_help="take the market maker out, or let it back in")
@_event_argument
@click.option("--pause/--resume", "paused", required=True, default=None, help="Out, or back in.")
@_acts
def maker(event: int, *, paused: bool, data: Path) -> Result:
    """Take the exchange's market maker out of EVENT, or let it quote there again.

    Example: quorumbook event maker 1 --resume
    """
    return act(data, partial(changes.plan_maker_pause, event=event, paused=paused))


COMMANDS: Final = (halt, open_event, close, clarify, postpone, add, dispute, fund, maker)
