"""Sends an action with this person's key, and keeps the texts that others need to read it."""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Final, NamedTuple

from quorumbook.client import RejectedError
from quorumbook.client.history.database import Transaction
from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.cluster.runtime.catalogue.notes import keep_text
from quorumbook.cluster.runtime.catalogue.tables import Kind, write_entry, write_evidence
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.life.actions import Action, Command
from quorumbook.cluster.services.markets.life.changes import require_trading_rival
from quorumbook.cluster.services.markets.life.contradictions import CHECKED, require_consistent
from quorumbook.cluster.services.markets.life.late_prices import keep_signed_price
from quorumbook.cluster.services.markets.life.office import CATALOGUE_FAILURES, Office, RefusedError
from quorumbook.cluster.services.markets.life.questions import Question, read_question
from quorumbook.cluster.services.markets.life.reviews import Reviewer
from quorumbook.cluster.services.markets.life.situations import pending_results
from quorumbook.cluster.services.markets.life.waiting import Waiting, find_waiting, waiting
from quorumbook.cluster.services.markets.maker.log_terms import require_budget
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code

_HALTED_ALREADY: Final = (commands.MARKET_HALT, Code.MARKET_STATE_INVALID)
"""Only the engine can tell a lasting halt from a circuit breaker's, so both get this command."""


class Signed(NamedTuple):
    """What has become of an action."""

    waiting: Waiting | None
    """What the next person confirms; None if all is executed."""
    final_at_ns: int
    """When its results are paid unless somebody disputes them; 0 if it has none that wait."""


class RejectedStepError(DeploymentError):
    """The engine has rejected a step. The message says how much of it was done."""

    def __init__(self, rejections: Sequence[RejectedError], others: int) -> None:
        """Keep the rejections, beside which so many other commands were sent."""
        reasons = "; ".join(dict.fromkeys(error.explanation for error in rejections))
        super().__init__(
            reasons + (f". The other {others} of its commands were sent" if others else "")
        )
        self.rejections: Final = rejections


async def sign(office: Office, action: Action) -> Signed:
    """Send an action, as the first person or as the second. It may be repeated after a failure.

    Raises DeploymentError, which says how much was done.
    """
    reviewer = Reviewer(office)
    questions = {part: await reviewer.question(part) for part in action.parts}
    about = {part: question for part, question in questions.items() if question}
    await require_still_right(office, reviewer, action)
    if any(part.kind == commands.EVENT_CLARIFY for part in about):
        await _keep_note(office, reviewer, action, about.values())
    if action.funding:
        await require_budget(office.client, action.funding.number("liquidity"))
        if not action.is_waiting and await office.needs_second_person():
            (adding,) = action.commands
            await keep_signed_price(office, about[adding], adding, action.funding)
    if action.precautions and not action.is_guarded and await office.needs_second_person():
        await take_precautions(office, action.precautions)
    votes, done, failures = set(), [], []
    for command, error in await each(partial(_send, office), action.commands):
        if error is None:
            done += command.parts
        elif error.code is Code.VOTES_MISSING:
            votes.add(command)
        elif (command.kind, error.code) != _HALTED_ALREADY:
            failures.append(error)
    waits = [part for command in votes for part in command.parts]
    sent = [part for part in (*done, *waits) if part in about]
    for part in sent:
        if "evidence" in part.fields:
            await keep_evidence(office, about[part], part.prices(about[part]), action.evidence)
        if part.kind == commands.EVENT_TIMES and part in done:
            await publish_start(office, part)
    if failures:
        raise RejectedStepError(failures, len(sent))
    if action.funding and not votes:
        await _fund_late_team(office, action.funding)
    open_actions = await waiting(office) if votes else []
    decided = [number for part in done if part in about for number in part.prices(about[part])]
    return Signed(
        next((found for found in open_actions if votes & {*found.action.commands}), None),
        max(
            (found.final_at_ns for found in (await pending_results(office, decided)).values()),
            default=0,
        ),
    )


async def require_still_right(office: Office, reviewer: Reviewer, action: Action) -> None:
    """Raise RefusedError if other steps have overtaken an action since it was planned or read."""
    if action.is_waiting:
        await find_waiting(office, action.id)  # Or this would be the first vote of a new round.
    for part in action.parts:
        if part.kind == commands.OUTCOME_ADD and (question := await reviewer.question(part)):
            require_trading_rival(question)
    checked = next((part for part in action.parts if part.kind in CHECKED), None)
    if checked and (question := await reviewer.question(checked)):
        await require_consistent(office, await reviewer.situation(question), action)


async def take_precautions(office: Office, precautions: Iterable[Command]) -> None:
    """Send all halts and disputes, also after a failure. Raises DeploymentError for a dispute."""
    failures = [
        f"market {command.market} ({error.explanation})"
        for command, error in await each(partial(_send, office), precautions)
        # A market that cannot be halted does not trade.
        if error and command.kind == commands.DISPUTE and error.code is not Code.RESOLUTION_DISPUTED
    ]
    if failures:
        raise DeploymentError(
            f"no vote was cast, because the dispute of {', '.join(failures)} has failed. All other "
            "replaced results are disputed: repeat the command with the results that are final"
        )


async def keep_evidence(
    office: Office, question: Question, prices: dict[int, int], text: str
) -> None:
    """Publish the text behind a hash. This comes last: a dispute must not wait for a database."""
    subjects = office.subjects([question.event], question.markets.values())

    def write(transaction: Transaction) -> None:
        for market, price in prices.items():
            write_evidence(transaction, market, subjects, evidence_hash(text), text, price)
        if not prices:
            keep_text(transaction, question.number, subjects, evidence_hash(text), text)

    try:
        if text:
            await office.write(write)
    except CATALOGUE_FAILURES as error:
        office.warn(f"traders cannot see the evidence: {error}")


async def _send(office: Office, command: Command) -> tuple[Command, RejectedError | None]:
    """Return the command with its rejection. It leaves at once, so commands keep their order."""
    vote = VoteRecord(0, 0, command.kind, 0, 0, len(command.body), command.body)
    try:
        await office.client.admin.join_vote(vote)
    except RejectedError as error:
        return command, error
    return command, None


async def _fund_late_team(office: Office, funding: Command) -> None:
    _, error = await _send(office, funding)
    if error:
        raise DeploymentError(
            f"the team is added, but the maker does not quote it ({error.explanation}): fund the "
            "maker there"
        )


async def _keep_note(
    office: Office, reviewer: Reviewer, action: Action, questions: Iterable[Question]
) -> None:
    """Make sure that the catalogue has the text. Markets must not halt for a note that is lost."""
    text = action.note or (await reviewer.review(action)).note
    if not text:
        raise RefusedError("the catalogue lacks the text of this note: ask for it, and add it too")

    def write(transaction: Transaction) -> None:
        for question in questions:
            subjects = office.subjects([question.event], ())
            keep_text(transaction, question.number, subjects, rules_hash(text), text)

    await office.write(write)


async def publish_start(office: Office, command: Command) -> None:
    """Write the start of an EVENT_TIMES into the catalogue, because the log will forget it."""
    question = await read_question(office, command.number("event"))
    starts_ns = command.number("starts_at")
    subjects = office.subjects([question.event], question.markets.values())
    start = {"game_start": str(starts_ns)}

    def write(transaction: Transaction) -> None:
        for market in question.alive:
            write_entry(transaction, Kind.MARKET, market.number, start, subjects)

    try:
        if starts_ns:
            await office.write(write)
    except CATALOGUE_FAILURES as error:
        office.warn(f"traders still see the old start: {error}")
