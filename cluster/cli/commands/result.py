"""`quorumbook result`: the one command that gives a result, corrects it or withdraws it."""

import re
from functools import partial
from pathlib import Path
from typing import Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import yes_option
from quorumbook.cluster.cli.commands.options.market_names import EVENT
from quorumbook.cluster.cli.commands.options.office_work import act
from quorumbook.cluster.cli.commands.options.values import PRICE
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.services.markets.life.results import (
    plan_elimination,
    plan_markets,
    plan_void,
    plan_winner,
    plan_withdrawal,
)
from quorumbook.node.domain.units import PRICE_SCALE

_SCORE: Final = re.compile(r"(\d{1,4})\s*[:-]\s*(\d{1,4})", re.ASCII)
_QUESTION: Final = "Sign this result?"


@click.command("result", short_help="name a winner, eliminate a team, or void an event")
@click.argument("event", type=EVENT)
@click.argument("winners", nargs=-1, metavar="[WINNER]...")
@click.option(
    "--evidence",
    required=True,
    help="A text with links that shows the result. Traders see it; the log has its hash.",
)
@click.option("--out", multiple=True, metavar="TEAM", help="A team that is out. The others go on.")
@click.option("--back", multiple=True, metavar="TEAM", help="A team that was wrongly eliminated.")
@click.option("--void", is_flag=True, help="There is no winner, and all sides are paid the same.")
@click.option(
    "--withdraw",
    is_flag=True,
    help="Take back a result that is not final. Its markets stay halted.",
)
@click.option(
    "--market",
    "markets",
    multiple=True,
    metavar="MARKET",
    help="Only this market of an independent event. WINNER is then yes, no or a price.",
)
@click.option("--score", metavar="HOME:AWAY", help="Decides the spread and the total of a match.")
@yes_option
@data_option
@prints_result
def command(  # noqa: PLR0913 - one for each option
    event: int,
    winners: tuple[str, ...],
    *,
    evidence: str,
    out: tuple[str, ...],
    back: tuple[str, ...],
    void: bool,
    withdraw: bool,
    markets: tuple[str, ...],
    score: str | None,
    yes: bool,
    data: Path,
) -> Result:
    """Name the WINNER of EVENT: a team, a market's title, `yes`, `no`, `none` or `draw`.

    The command shows who will be paid how much. Trading halts at once, also in the rest of a
    match. Where a second person is needed, it prints what that person types. Nothing is paid until
    the challenge window has passed. Until then, the same command with another winner corrects the
    result, and --withdraw takes it back.

    Example: quorumbook result 1 Owls --evidence "2:1, https://example.org/final"
    """
    del yes
    if sum(map(bool, (winners or score, out or back, void, withdraw))) != 1 or (
        markets and (out or back or score or len(winners) > 1)
    ):
        raise click.UsageError("give either the WINNER, or --out, --void or --withdraw")

    if withdraw:
        plan = partial(plan_withdrawal, event=event, reason=evidence, markets=markets)
        return act(data, plan, "Withdraw this result?")
    if markets:
        price = PRICE_SCALE // 2 if void else _price(winners[0])
        return act(
            data,
            partial(plan_markets, markets=markets, price=price, event=event, evidence=evidence),
            _QUESTION,
        )
    if void:
        return act(data, partial(plan_void, event=event, evidence=evidence), _QUESTION)
    if out or back:
        return act(
            data,
            partial(plan_elimination, out=out, back=back, event=event, evidence=evidence),
            _QUESTION,
        )
    return act(
        data,
        partial(plan_winner, winners=winners, score=_score(score), event=event, evidence=evidence),
        _QUESTION,
    )


def _price(word: str) -> int:
    return int(PRICE.convert({"yes": "1", "no": "0"}.get(word.casefold(), word), None, None))


def _score(text: str | None) -> tuple[int, int] | None:
    if text is None:
        return None
    if (found := _SCORE.fullmatch(text.strip())) is None:
        raise click.UsageError("--score has the home team's score first, such as 3:1")
    return int(found[1]), int(found[2])
