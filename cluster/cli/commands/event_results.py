"""The commands of `quorumbook event` that close an event, and propose or correct its result.

Under rules 9, each is one command of the engine, and so one vote. Older rules need a command for
each market, of which a joined vote would execute only the first.
"""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Final, NamedTuple

import click

from quorumbook.client import Client
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import (
    Stake,
    confirm,
    read_stake,
    yes_option,
)
from quorumbook.cluster.cli.commands.options.market_names import EVENT
from quorumbook.cluster.cli.commands.options.office_work import act, at_office, office_of
from quorumbook.cluster.cli.commands.reporting.failures import WrongInputError
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.market_table import outcome_text
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.joiners import without_joiners
from quorumbook.cluster.runtime.venue.results import (
    Step,
    proposed_price,
    results_of,
    steps_for,
    take,
    void_prices_of,
)
from quorumbook.cluster.runtime.venue.roles import protection_of
from quorumbook.cluster.runtime.venue.votes import with_texts
from quorumbook.cluster.services.markets.life.changes import plan_close
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.questions import Question, find_lines, read_question
from quorumbook.cluster.services.markets.life.results import dispute_of, winners_in
from quorumbook.cluster.services.markets.life.signing import keep_evidence, take_precautions
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.node.domain import since
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

_EVIDENCE_MAX: Final = 20_000
_RESULT_BY_MARKET: Final = (
    "`quorumbook resolution propose` or `decide`. First stop each wrong result with `quorumbook "
    "resolution dispute MARKET`, which needs no vote"
)


class Decision(NamedTuple):
    """The results that an event's unsettled markets are to get."""

    stake: Stake
    question: Question
    prices: dict[int, int]
    before: dict[int, int]
    """What is proposed or disputed now."""
    steps: list[Step]
    """What older rules need for that. There are none if it is proposed already."""
    voids: bool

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
    """Close all markets of EVENT permanently, and the lines of a match. Orders are cancelled.

    Example: quorumbook event close 1
    """
    del yes
    stake = read(data, lambda client: read_stake(data, client, event))
    lines_of_match = partial(find_lines, event=stake.event)
    if read(data, _has_whole_events) and at_office(data, lines_of_match, sends=False):
        return act(data, lambda office: plan_close(office, event), "Close it permanently?")
    trading = _trading(stake)
    lines = [stake.heading, *map(stake.line, trading)]
    if trading:
        confirm(lines, f"Close {len(trading)} markets, and cancel their orders?")

    async def work(client: Client) -> None:
        still_trading = _trading(stake._replace(markets=await client.queries.markets(event)))
        if still_trading and await _has_whole_events(client):
            await client.admin.close_event(event, stake.unsettled[-1].number)
            return
        await _require_one_vote(client, len(still_trading), "`quorumbook market close MARKET`")
        for market in still_trading:
            await client.admin.close_market(market.number)

    trade(data, work)
    return Result(
        {**_as_dict(stake), "closed": [one.number for one in trading]},
        *lines,
        "closed" if trading else "it was closed already",
    )


_evidence_option: Final = click.option(
    "--evidence",
    default="",
    help="A text or an address that shows the result. Traders see it; the log has its hash.",
)


def _result_options(command: Callable[..., None]) -> Callable[..., None]:
    winners = click.argument("winners", nargs=-1, required=True, metavar="WINNER...")
    return click.argument("event", type=EVENT)(
        winners(_evidence_option(yes_option(data_option(command))))
    )


@click.command("propose", short_help="propose the winner of a closed event")
@_result_options
@prints_result
def propose(
    event: int, winners: tuple[str, ...], *, evidence: str, yes: bool, data: Path
) -> Result:
    """Propose that the market WINNER of the closed EVENT resolves to YES, and the others to NO.

    Nothing is paid until the challenge window has passed. An event that is not exclusive may have
    several winners, or `none`. With only one market, write `yes` or `no`, or the winning team.
    `quorumbook result` does the same, and also closes the event.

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

    While the correction waits for votes, the results that it replaces are disputed, so that they
    are not paid. The challenge window starts again. Before rules 4, it does not if the result is
    disputed or comes from resolvers: once the first window has passed, the correction is final at
    once.

    Example: quorumbook event correct 1 "Crisp"
    """
    del yes
    return _resolve(data, event, winners, evidence, is_correction=True)


@click.command("void", short_help="propose that a closed event has no winner")
@click.argument("event", type=EVENT)
@_evidence_option
@yes_option
@data_option
@prints_result
def void(event: int, *, evidence: str, yes: bool, data: Path) -> Result:
    """Propose that the closed EVENT has no winner. This replaces any result that is not final.

    Each market pays 0.50 to both sides. In an exclusive event, the named outcomes share 1 USDC
    equally. Nothing is paid until the challenge window has passed.

    Example: quorumbook event void 1 --evidence "The race was cancelled."
    """
    del yes
    return _resolve(data, event, None, evidence, is_correction=False)


def _resolve(
    data: Path, event: int, winners: Sequence[str] | None, evidence: str, *, is_correction: bool
) -> Result:
    """Give an event its result. Without `winners`, it is void."""
    if (
        len(evidence) > _EVIDENCE_MAX
        or not without_joiners(evidence).replace("\n", " ").isprintable()
    ):
        raise click.UsageError(f"--evidence is plain text of up to {_EVIDENCE_MAX:,} characters")

    async def plan(client: Client) -> Decision:
        decision = await _decision(data, client, event, winners)
        if not decision.voids:
            _require_fitting(decision, is_correction=is_correction)
        if not await _has_whole_events(client):
            await _require_one_vote(client, len(decision.steps), _RESULT_BY_MARKET)
        return decision

    decision = read(data, plan)
    if any(one.is_final for one in decision.steps):
        confirm(decision.lines(), "Pay out this result now?")

    async def work(client: Client) -> tuple[int, bool]:
        digest = evidence_hash(evidence) if evidence else bytes(EVIDENCE_SIZE)

        with office_of(data, client) as office:
            keep = partial(keep_evidence, office, decision.question, decision.prices, evidence)
            await with_texts(_send(office, decision, digest), keep)
        pending = (await results_of(client, decision.prices)).values()
        return max((one.final_at_ns for one in pending), default=0), not pending

    final_at_ns, is_final = trade(data, work)
    until = f"final at {at_text(final_at_ns)}; until then, `quorumbook event correct` changes it"
    results = [{"market": number, "price": price} for number, price in decision.prices.items()]
    return Result(
        {**_as_dict(decision.stake), "results": results, "final_at_ns": final_at_ns or None},
        *decision.lines(),
        "the result is final" if is_final else until,
    )


async def _has_whole_events(client: Client) -> bool:
    return (await client.queries.status(linearizable=True)).rules_version >= since.WHOLE_EVENTS


async def _require_one_vote(client: Client, commands: int, by_market: str) -> None:
    """Raise DeploymentError if older rules would need more than one vote."""
    if commands > 1 and (await protection_of(client)).operators:
        raise DeploymentError(
            f"under these rules, this takes {commands} separate votes, so none was cast. After "
            f"`quorumbook upgrade` has switched to rules {since.WHOLE_EVENTS}, it is one vote. "
            f"Until then, vote on each market with {by_market}"
        )


async def _send(office: Office, decision: Decision, evidence: bytes) -> None:
    client = office.client
    if not decision.steps:
        return
    if not await _has_whole_events(client):
        for step in decision.steps:
            await take(client, step, evidence)
        return
    prices = decision.prices
    winners = None if decision.voids else [market for market in prices if prices[market]]
    if await office.needs_second_person():
        await _dispute_replaced(office, decision, evidence)
    await client.admin.propose_event(decision.stake.event.number, list(prices), winners, evidence)


async def _dispute_replaced(office: Office, decision: Decision, evidence: bytes) -> None:
    """Keep wrong results from being paid while their correction waits. One key may do that."""
    wrong = [market for market, old in decision.before.items() if old != decision.prices[market]]
    await take_precautions(office, [dispute_of(market, evidence) for market in wrong])
    if wrong:
        print_lines("the replaced result is disputed, and waits for this correction", err=True)


async def _decision(
    data: Path, client: Client, event: int, winners: Sequence[str] | None
) -> Decision:
    stake = await read_stake(data, client, event)
    if not stake.unsettled:
        reason = "is resolved, and that is final" if stake.markets else "has no markets"
        raise WrongInputError(f"event {event} {reason}")
    if trading := _trading(stake):
        raise WrongInputError(
            f"market {trading[0].number} is not closed; `quorumbook event close {event}` closes all"
        )
    with office_of(data, client, writes=False, warns=False) as office:  # `read_stake` has warned.
        question = await read_question(office, event)
    numbers = [market.number for market in stake.unsettled]
    if winners is None:
        prices = void_prices_of(stake.event, stake.unsettled)
    else:
        chosen = winners_in(question, winners)
        prices = {market: PRICE_SCALE if market in chosen else 0 for market in numbers}
    results = await results_of(client, prices)
    proposed = {number: proposed_price(found) for number, found in results.items()}
    before = {number: price for number, price in proposed.items() if price is not None}
    has_one_winner = bool(stake.event.exclusive) and winners is not None
    is_protected = bool((await protection_of(client)).operators)
    steps = await steps_for(
        client, prices, exclusive=has_one_winner, waits_for_votes=is_protected, results=results
    )
    return Decision(stake, question, prices, before, steps, voids=winners is None)


def _require_fitting(decision: Decision, *, is_correction: bool) -> None:
    """Raise WrongInputError for a proposal that would replace one, and a correction of none."""
    event = decision.stake.event.number
    if is_correction and not decision.before:
        raise WrongInputError(
            f"event {event} has no proposed result; `quorumbook event propose` proposes one"
        )
    if not is_correction and (
        any(one.market in decision.before for one in decision.steps)
        or any(decision.prices[market] != price for market, price in decision.before.items())
    ):
        raise WrongInputError(
            f"event {event} has another or a disputed result; use `quorumbook event correct`"
        )


def _trading(stake: Stake) -> list[MarketRecord]:
    return [one for one in stake.unsettled if one.state != MarketState.CLOSED]


def _as_dict(stake: Stake) -> dict[str, object]:
    return {
        "event": stake.event.number,
        "title": stake.titles.of(stake.event),
        "at_stake_micro_usdc": stake.money,
    }


COMMANDS: Final = (close, propose, correct, void)
