"""Gives a step its first signature, and never its second. A request may be repeated."""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any, Final, Literal, NamedTuple

import msgspec

from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import each, together
from quorumbook.cluster.cli.desk import steps
from quorumbook.cluster.cli.desk.api.bodies import STEP_OF, Payout, StepReview
from quorumbook.cluster.cli.desk.api.errors import ApiError
from quorumbook.cluster.cli.desk.api.events import time_of
from quorumbook.cluster.runtime.catalogue.external_ids import key_of
from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.markets.life.actions import Action, Command, plain_text
from quorumbook.cluster.services.markets.life.office import Office, RefusedError, ask_each
from quorumbook.cluster.services.markets.life.questions import Question, read_question
from quorumbook.cluster.services.markets.life.results import winners_in
from quorumbook.cluster.services.markets.life.reviews import Review, Reviewer
from quorumbook.cluster.services.markets.life.signing import keep_evidence, sign
from quorumbook.cluster.services.markets.life.situations import Situation
from quorumbook.node.domain import commands
from quorumbook.node.domain.units import PRICE_SCALE

_LISTS_OF_MARKETS: Final = ("winners", "out", "back", "markets")
_ANSWERS: Final = frozenset({"yes", "no", "none"})


class Taken(NamedTuple):
    """What has become of a step."""

    status: Literal["preview", "waiting", "done"]
    id: str | None = None
    review: StepReview | None = None


async def take_step(
    office: Office, event: int, body: msgspec.Struct, *, previews: bool, replaces: bool
) -> Taken:
    """Plan and check a step as the page does, and sign it. Only one call may run for an event.

    Raises ApiError, and what `sign` does.
    """
    own = await office.queries.own_key()
    # Before the plan. If a person confirms meanwhile, a repeat must not start a second round.
    votes, question = await together(office.votes(), read_question(office, event))
    signed = {Command.voted(vote) for vote in votes if vote.key == own}
    step = await _step_of(office, question, body)
    if await _is_done(office, question, step):
        if isinstance(step, steps.Postpone):
            waits = {Command.voted(vote) for vote in await office.votes() if vote.key == own}
            _require_no_other_time(question, waits)
        return Taken("done")
    action = await step.plan(office)
    if not action.commands:
        return Taken("done")
    reviewer = Reviewer(office)
    shown = _review_of(await reviewer.review(action))
    if not replaces:
        _require_no_other_result(await reviewer.situation(question), action)
    await _require_first(office, action, own)
    if previews:
        return Taken("preview", None, shown)
    if signed >= {*action.commands} and not action.funding:  # A late team's price may be new.
        for part in action.parts:
            if "evidence" in part.fields:  # A crash may have come between the vote and its text.
                await keep_evidence(office, question, part.prices(question), action.evidence)
        return Taken("waiting", action.id, shown)
    waiting, _ = await sign(office, action)
    return Taken("waiting", waiting.action.id, shown) if waiting else Taken("done", None, shown)


async def _step_of(office: Office, question: Question, body: msgspec.Struct) -> steps.Step:
    """Return the desk's step, with numbers in place of the markets' external IDs."""
    fields: dict[str, Any] = msgspec.structs.asdict(body)
    named = partial(_named, office, question)
    for name in fields.keys() & _LISTS_OF_MARKETS:
        fields[name] = await each(named, fields[name])
    if fields.get("market"):
        fields["market"] = await named(fields["market"])
    if prices := fields.get("prices"):
        fields["prices"] = dict(zip(await each(named, prices), prices.values(), strict=True))
        if len(fields["prices"]) < len(prices):
            raise RefusedError("`prices` names a market twice")
    step: steps.Step = STEP_OF[type(body)](event=question.number, **fields)
    return step


async def _named(office: Office, question: Question, text: str) -> str:
    found = await office.queries.market_by_key(key_of(Kind.MARKET, text), of_staff=True)
    if found is None or found.event != question.number:
        return text
    others = {side.market for side in question.sides_called(text)} - {found.number}
    if others or (text.casefold() in _ANSWERS and not question.event.exclusive):
        raise RefusedError(
            f"{text!r} is the ID of market {found.number}, and has another meaning here too: name "
            "the market by # and its number"
        )
    return f"#{found.number}"


async def _is_done(office: Office, question: Question, step: steps.Step) -> bool:
    """Return whether a result is paid, a note added or a time moved. Raises ApiError."""
    if isinstance(step, steps.Postpone):
        alive = [market.number for market in question.alive]
        all_times = await ask_each(office.queries.market_times, alive)
        return bool((step.starts or step.closes) and alive) and len(alive) == sum(
            step.starts in {None, time_of(one.starts_at_ns)}
            and step.closes in {None, time_of(one.closes_at_ns)}
            for one in all_times
        )
    if isinstance(step, steps.Note):
        market = question.side_called(step.market).market if step.market else 0
        wanted = market, rules_hash(plain_text(step.text, "the note"))
        notes = await office.queries.notes(question.number)
        return any((note.market, note.text_hash) == wanted for note in notes)
    paid = {key: one.price for key, one in question.markets.items() if one.state in RESOLVED}
    is_same = _is_paid_as(question, step, paid) if paid else None
    if is_same is False:
        prices = ", ".join(f"market {key} at {price}" for key, price in paid.items())
        raise ApiError("result_conflict", f"another result is paid, and that is final: {prices}")
    return bool(is_same)


def _is_paid_as(question: Question, step: steps.Step, paid: Mapping[int, int]) -> bool | None:
    """Return whether a step's markets are paid as it says; None unless all of them are paid."""
    match step:
        case steps.Winner(winners=[_, *_]) if not question.unsettled:
            for word in step.winners:
                if word.casefold() not in _ANSWERS:
                    question.side_called(word)  # A name that means nothing is no other result.
            try:
                winners = winners_in(question, step.winners)
            except RefusedError:
                return False
            return all(price == PRICE_SCALE * (key in winners) for key, price in paid.items())
        case steps.Void() if not question.unsettled:
            if question.event.exclusive:
                return PRICE_SCALE not in paid.values()
            return {*paid.values()} == {PRICE_SCALE // 2}
        case steps.Settle(markets=names, price=price):
            pass
        case steps.Out(out=[_, *_] as names, back=[]):
            price = 0
        case _:
            return None
    numbers = {question.side_called(name).market for name in names}
    return all(paid[key] == price for key in numbers) if numbers <= paid.keys() else None


def _require_no_other_result(situation: Situation, action: Action) -> None:
    """Keep a late repeat from undoing a dispute or a correction that has come since."""
    prices = {
        number: price
        for command in action.commands
        for number, price in situation.prices_in(command).items()
    }
    standing = situation.undisputed
    others = {
        key for key in prices if key in situation.pending and standing.get(key) != prices[key]
    }
    for command in situation.signed.keys() - {*action.commands}:
        others |= situation.prices_in(command).keys() & prices.keys()
    if others:
        raise ApiError(
            "result_conflict",
            f"{situation.names(others)} has a result that is different, has other evidence, or is "
            "disputed. To correct it, send this with `replace=true`",
        )


def _require_no_other_time(question: Question, signed: Iterable[Command]) -> None:
    """Refuse while people can still confirm other times that this key has signed."""
    for command in signed:
        if any(
            one.kind == commands.EVENT_TIMES and one.is_about(question) for one in command.parts
        ):
            raise RefusedError(
                "the event has these times, but a postponement of this API still waits: withdraw "
                f"its signature {Action((command,)).id}"
            )


async def _require_first(office: Office, action: Action, own: int) -> None:
    for vote in await office.votes():
        if vote.key != own and Command.voted(vote) in action.commands:
            raise ApiError(
                "needs_person",
                "somebody has signed this step, and a program never confirms one. Another person "
                f"runs: quorumbook confirm {action.id}",
            )


def _review_of(found: Review) -> StepReview:
    payouts = [
        Payout(one.market, one.title, one.price, one.to_yes, one.to_no) for one in found.payouts
    ]
    return StepReview(found.effects, payouts, found.window_seconds, found.differences)
