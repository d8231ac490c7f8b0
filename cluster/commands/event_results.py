"""The commands of `quorumbook event` that close an event, propose its winner and correct that."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final, NamedTuple

import click

from quorumbook.client import Client, ClientError
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.options.final_steps import (
    Stake,
    confirm,
    outcome_text,
    read_stake,
    yes_option,
)
from quorumbook.cluster.commands.options.market_names import EVENT, is_called
from quorumbook.cluster.commands.options.titles import catalogue_of
from quorumbook.cluster.commands.reporting.result import Result, prints_result
from quorumbook.cluster.commands.venue_access import read, trade
from quorumbook.cluster.markets.model import evidence_hash
from quorumbook.cluster.output.console import print_lines
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.output.market_table import RESOLVED
from quorumbook.cluster.output.times import at_text
from quorumbook.cluster.parsing.joiners import without_joiners
from quorumbook.cluster.venue.results import Step, proposed_price, steps_for, take
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

_EVIDENCE_MAX: Final = 20_000


class Decision(NamedTuple):
    """The results that an event's unsettled markets are to get."""

    stake: Stake
    prices: dict[int, int]
    before: dict[int, int]
    """What is proposed or disputed now."""
    steps: list[Step]

    def lines(self) -> list[str]:
        """Return the event, its money, and each market with its result."""
        lines = [self.stake.heading]
        for one in self.stake.unsettled:
            new, old = self.prices[one.number], self.before.get(one.number)
            instead = "" if old in {None, new} else f", instead of {outcome_text(old or 0)}"
            lines.append(self.stake.line(one, new) + instead)
        return lines


@click.command("close", short_help="close all markets of an event permanently")
@click.argument("event", type=EVENT)
@yes_option
@data_option
@prints_result
def close(event: int, *, yes: bool, data: Path) -> Result:
    """Close all markets of EVENT permanently. Their orders are cancelled.

    Example: quorumbook event close 1
    """
    del yes
    stake = read(data, lambda client: read_stake(data, client, event))
    trading = _trading(stake)
    lines = [stake.heading, *map(stake.line, trading)]
    if trading:
        confirm(lines, f"Close {len(trading)} markets, and cancel their orders?")

    async def work(client: Client) -> None:
        for one in _trading(stake._replace(markets=await client.queries.markets(event))):
            await client.admin.close_market(one.number)

    trade(data, work)
    return Result(
        {**_as_dict(stake), "closed": [one.number for one in trading]},
        *lines,
        "closed" if trading else "it was closed already",
    )


def _result_options(command: Callable[..., None]) -> Callable[..., None]:
    evidence = click.option(
        "--evidence",
        default="",
        help="A text or an address that shows the result. Traders see it; the log has its hash.",
    )
    winners = click.argument("winners", nargs=-1, required=True, metavar="WINNER...")
    return click.argument("event", type=EVENT)(winners(evidence(yes_option(data_option(command)))))


@click.command("propose", short_help="propose the winner of a closed event")
@_result_options
@prints_result
def propose(
    event: int, winners: tuple[str, ...], *, evidence: str, yes: bool, data: Path
) -> Result:
    """Propose that the market WINNER of the closed EVENT resolves to YES, and the others to NO.

    Nothing is paid until the challenge window has passed. An event that is not exclusive may have
    several winners, or `none`. With only one market, write `yes` or `no`.

    Example: quorumbook event propose 1 "Red Rum"
    """
    del yes
    return _resolve(data, event, winners, evidence, is_correction=False)


@click.command("correct", short_help="replace a proposed winner, or decide a dispute")
@_result_options
@prints_result
def correct(
    event: int, winners: tuple[str, ...], *, evidence: str, yes: bool, data: Path
) -> Result:
    """Replace the proposed result of EVENT: WINNER resolves to YES, the others to NO.

    The challenge window starts again. Before rules 4, it does not if the result is disputed or
    comes from resolvers: once the first window has passed, the correction is final at once.

    Example: quorumbook event correct 1 "Crisp"
    """
    del yes
    return _resolve(data, event, winners, evidence, is_correction=True)


def _resolve(
    data: Path, event: int, winners: Sequence[str], evidence: str, *, is_correction: bool
) -> Result:
    if (
        len(evidence) > _EVIDENCE_MAX
        or not without_joiners(evidence).replace("\n", " ").isprintable()
    ):
        raise click.UsageError(f"--evidence is plain text of up to {_EVIDENCE_MAX:,} characters")

    async def plan(client: Client) -> Decision:
        decision = await _decision(data, client, event, winners)
        _require_fitting(decision, is_correction=is_correction)
        return decision

    decision = read(data, plan)
    if any(one.is_final for one in decision.steps):
        confirm(decision.lines(), "Pay out this result now?")

    async def work(client: Client) -> tuple[int, bool]:
        digest = evidence_hash(evidence) if evidence else bytes(EVIDENCE_SIZE)
        for step in decision.steps:
            await take(client, step, digest)
        if evidence:
            _keep_evidence(data, client.cluster_id, decision, evidence)
        pending = [await client.queries.resolution(one) for one in decision.prices]
        return max((one.final_at_ns for one in pending if one), default=0), not any(pending)

    final_at_ns, is_final = trade(data, work)
    until = f"final at {at_text(final_at_ns)}; until then, `quorumbook event correct` changes it"
    results = [{"market": number, "price": price} for number, price in decision.prices.items()]
    return Result(
        {**_as_dict(decision.stake), "results": results, "final_at_ns": final_at_ns or None},
        *decision.lines(),
        "the result is final" if is_final else until,
    )


async def _decision(data: Path, client: Client, event: int, winners: Sequence[str]) -> Decision:
    stake = await read_stake(data, client, event)
    if not stake.unsettled:
        reason = "is resolved, and that is final" if stake.markets else "has no markets"
        raise DeploymentError(f"event {event} {reason}")
    if trading := _trading(stake):
        raise DeploymentError(
            f"market {trading[0].number} is not closed; `quorumbook event close {event}` closes all"
        )
    chosen = _winners(stake, winners)
    prices = {one.number: PRICE_SCALE if one.number in chosen else 0 for one in stake.unsettled}
    proposed = {one: proposed_price(await client.queries.resolution(one)) for one in prices}
    before = {number: price for number, price in proposed.items() if price is not None}
    steps = await steps_for(client, prices, exclusive=bool(stake.event.exclusive))
    return Decision(stake, prices, before, steps)


def _require_fitting(decision: Decision, *, is_correction: bool) -> None:
    """Raise DeploymentError for a proposal that would replace one, and a correction of none."""
    event = decision.stake.event.number
    if is_correction and not decision.before:
        raise DeploymentError(
            f"event {event} has no proposed result; `quorumbook event propose` proposes one"
        )
    if not is_correction and (
        any(one.market in decision.before for one in decision.steps)
        or any(decision.prices[market] != price for market, price in decision.before.items())
    ):
        raise DeploymentError(
            f"event {event} has another or a disputed result; use `quorumbook event correct`"
        )


def _winners(stake: Stake, words: Sequence[str]) -> set[int]:
    """Return the markets that words name. A title counts before `yes`, `no` and `none`."""
    word, event = " ".join(words).casefold(), stake.event
    if not event.exclusive and not _named(stake, words[0]):
        if word == "none" or (word == "no" and len(stake.markets) == 1):
            return set()
        if word == "yes" and len(stake.markets) == 1:
            return {stake.markets[0].number}
    chosen = set()
    for text in words:
        found = _named(stake, text)
        if len(found) != 1:
            known = ", ".join(
                f"{one.number} ({stake.titles.of(one)})" for one in found or stake.markets
            )
            count = "several markets" if found else "no market"
            raise DeploymentError(
                f"{text!r} names {count} of event {event.number}: there are {known}"
            )
        if found[0].state in RESOLVED and found[0].price != PRICE_SCALE:
            raise DeploymentError(f"market {found[0].number} has not won, and that is final")
        chosen.add(found[0].number)
    if event.exclusive and len(chosen) > 1:
        raise DeploymentError(f"event {event.number} is exclusive, so it has one winner")
    return chosen


def _named(stake: Stake, text: str) -> list[MarketRecord]:
    """Return the markets with a number or a title. `#3` is always a number."""
    return [
        one
        for one in stake.markets
        if text.removeprefix("#") == str(one.number)
        or is_called(text, one.name, stake.titles.of(one))
    ]


def _trading(stake: Stake) -> list[MarketRecord]:
    return [one for one in stake.unsettled if one.state != MarketState.CLOSED]


def _keep_evidence(data: Path, cluster_id: bytes, decision: Decision, text: str) -> None:
    """Keep the text for traders. This comes last: a correction must not wait for a database."""
    from quorumbook.cluster.catalogue.tables import Subjects, write_evidence

    event, markets, _ = decision.stake
    subjects = Subjects(cluster_id, {event.number: event}, {one.number: one for one in markets})
    try:
        with catalogue_of(data) as catalogue, catalogue.writing() as transaction:
            for market, price in decision.prices.items():
                write_evidence(transaction, market, subjects, evidence_hash(text), text, price)
    except (ClientError, DeploymentError) as error:
        print_lines(f"warning: traders cannot see the evidence: {error}", err=True)


def _as_dict(stake: Stake) -> dict[str, object]:
    return {
        "event": stake.event.number,
        "title": stake.titles.of(stake.event),
        "at_stake_micro_usdc": stake.money,
    }


COMMANDS: Final = (close, propose, correct)
