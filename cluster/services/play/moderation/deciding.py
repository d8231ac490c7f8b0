"""Closes, resolves, corrects and cancels questions. Each step may be repeated."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Final

import msgspec
import structlog

from quorumbook.client import RejectedError
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.cancellation import CANCELLED
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    REFUND_FROM,
    RIGHTS_ENDED,
    find_request,
    is_replaced,
)
from quorumbook.cluster.runtime.catalogue.questions import QuestionResult
from quorumbook.cluster.runtime.catalogue.refunds import refunds_of
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.services.markets.life.actions import Action
from quorumbook.cluster.services.markets.life.changes import plan_close
from quorumbook.cluster.services.markets.life.contradictions import ContradictionError
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.results import (
    plan_last_prices,
    plan_markets,
    plan_winner,
)
from quorumbook.cluster.services.markets.life.reviews import Reviewer
from quorumbook.cluster.services.markets.life.signing import RejectedStepError, keep_evidence, sign
from quorumbook.cluster.services.markets.life.situations import pending_results
from quorumbook.cluster.services.markets.texts import OpenCatalogue
from quorumbook.cluster.services.play.moderation.jobs import (
    DATABASE_FAILS,
    Job,
    NotYetError,
    RequestError,
)
from quorumbook.cluster.services.play.moderation.payments import amount_text
from quorumbook.cluster.services.play.moderation.question import Question, question_of
from quorumbook.cluster.services.play.moderation.refunding import refund
from quorumbook.cluster.services.play.moderation.stakes import accounts_of_person, note_stake
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.terms import ResolutionStage
from quorumbook.node.domain.units import PRICE_SCALE

_FINAL: Final = "the result is paid and final: if it is wrong, cancel and refund the question"
_PASSING: Final = frozenset(
    {
        *(Code.MARKET_SWEEPING, Code.MARKET_STATE_INVALID),
        *(Code.RESOLUTION_PENDING, Code.RESOLUTION_NOT_PROPOSED, Code.EVENT_CHANGED),
    }
)
"""Orders are still being cancelled, or a result has become final since it was read."""
_log = structlog.get_logger()


async def close(job: Job) -> None:
    """End betting permanently."""
    question = await question_of(job)
    stake = await _close_with_stake(job, question)
    await job.save(summary=f'closed "{question.title}"{stake}')


async def resolve(job: Job) -> None:
    """Halt a question and propose its result. Only the action "correct" replaces another one."""
    question, is_correction = await question_of(job), job.request.action == "correct"
    asked = msgspec.convert(job.request.arguments["body"], QuestionResult)
    prices = {one.number: PRICE_SCALE * (one.number == asked.winner) for one in question.markets}
    if asked.winner not in prices and (asked.winner or question.event.exclusive):
        raise RequestError("choose one of this question's answers")
    unsettled = [market.number for market in question.unsettled]
    if any(
        one.price != prices[one.number] for one in question.markets if one.number not in unsettled
    ):
        raise RequestError(_FINAL)
    before = await pending_results(_office(job), unsettled)
    if is_correction and unsettled and not before:
        raise RequestError("this question has no result to correct")
    if not is_correction and any(prices[market] != found.price for market, found in before.items()):
        raise RequestError("another result is proposed already: correct it if it is wrong")
    await note_stake(job, question)  # It also marks the request as begun.
    if unsettled:
        await _give(job, question, await _plan_result(job, question, asked))
    stake = await note_stake(job, question)  # With any bet of the last moment.
    verb = "corrected" if is_correction else "resolved"
    await job.save(summary=f'{verb} "{question.title}": {question.answer(prices)}{stake}')


async def cancel(job: Job) -> None:
    """Pay a question out at its last prices unless it is paid, and then refund it."""
    question, is_new = await question_of(job), "title" not in job.request.progress
    stake = await _close_with_stake(job, question) if is_new else job.request.progress["stake"]
    pending = [await job.client.queries.resolution(one.number) for one in question.unsettled]
    # A proposal that was disputed since would never be paid.
    if is_new or not all(one and one.stage == ResolutionStage.PROPOSED for one in pending):
        await _close(job, question)
        if unsettled := [market.number for market in (await question_of(job)).unsettled]:
            event = question.event.number
            action = await plan_last_prices(_office(job), event, unsettled, CANCELLED)
            await _give(job, question, action)
    summary = f'cancelled "{question.title}"{stake}'
    if is_new:
        is_match = any(MATCH_MARKET.fullmatch(one.name) for one in question.markets)
        if is_match and not question.unsettled and await job.client.queries.house():
            summary += "; parlays keep the result that was paid"
        await job.save(title=question.title, stake=stake, summary=summary)
    markets = [one.number for one in question.markets]
    await refund(job, markets)
    if (returned := await _own_refund(job, markets)) > 0:
        summary = (
            f"{job.request.progress['summary']}, and got a loss of {amount_text(returned)} back"
        )
        if "returned" not in job.request.progress:
            await job.save(summary=summary, returned=returned)


async def suspend(job: Job) -> None:
    """Dispute the unpaid result of a moderator who has lost their rights. Another one decides."""
    question = await question_of(job)
    find = partial(find_request, request_id=job.request.arguments["decision"])
    decision = await job.store.read(find)
    proposed = set(decision.progress.get("proposed", ())) if decision else set()
    if decision is None or not proposed:
        raise RequestError("no result was proposed")
    if await job.store.read(partial(is_replaced, decision=decision)):
        raise RequestError("another moderator has replaced the result")
    # A cancellation that has paid a market at its last price must go on to the refund.
    if REFUND_FROM in decision.progress or proposed - {one.number for one in question.unsettled}:
        raise RequestError(_FINAL)
    with _retrying_transient_rejections():
        for market in sorted(proposed):
            found = await job.client.queries.resolution(market)
            if found and found.stage == ResolutionStage.PROPOSED:
                await job.client.resolving.dispute(market, bytes(EVIDENCE_SIZE))
    if decision.state == "waiting":
        ended = decision._replace(state="failed", reason=RIGHTS_ENDED)
        await Job(job.client, job.store, decision).update(ended)
    stake = await note_stake(job, question)
    await job.save(summary=f'stopped the result of "{question.title}"{stake}')


async def _own_refund(job: Job, markets: list[int]) -> int:
    """Return what a refund has returned to its moderator and to their agents."""
    who, queries, total = job.request.asked_by, job.client.queries, 0
    owner = await queries.account_at(who) if who else None
    for number in await accounts_of_person(job.client, owner.number) if owner else ():
        if account := await queries.account(number):
            read = partial(refunds_of, address=account.address, markets=markets)
            total += sum((await job.store.read(read)).values())
    return total


async def _close_with_stake(job: Job, question: Question) -> str:
    """End betting, and return what the moderator holds, including a bet of the last moment."""
    await note_stake(job, question)  # It also marks the request as begun.
    await _close(job, question)
    return await note_stake(job, question)


def _office(job: Job) -> Office:
    """Return the granter's access. A step is repeated later, so it waits for the catalogue."""

    def wait(reason: str) -> None:
        _log.warning("request_waits", id=job.request.id, reason=reason)
        raise NotYetError(DATABASE_FAILS)

    return Office(job.client, OpenCatalogue(job.store.database), job.client.cluster_id, wait)


async def _plan_result(job: Job, question: Question, asked: QuestionResult) -> Action:
    office, event, evidence = _office(job), question.event.number, asked.evidence.strip() or None
    if len(question.markets) == 1 and not question.event.exclusive:
        price = PRICE_SCALE if asked.winner else 0
        plan = partial(plan_markets, office, event, _names(question.markets), price, evidence)
    else:
        winners = [f"#{asked.winner}" if asked.winner else "none"]
        plan = partial(plan_winner, office, event, winners, evidence)
    try:
        return await plan()
    except ContradictionError as error:
        if job.request.action != "correct":
            raise RequestError("that contradicts another result of this match") from error
        # Moderators correct a match market by market, so the others wait as disputes meanwhile.
        for market in error.markets:
            with _retrying_transient_rejections():
                await job.client.resolving.dispute(market, bytes(EVIDENCE_SIZE))
        return await plan()


async def _close(job: Job, question: Question) -> None:
    if not question.trading:
        return
    markets = _names(question.trading)
    with _retrying_transient_rejections():  # Its timer may be first.
        await sign(_office(job), await plan_close(_office(job), question.event.number, markets))


async def _give(job: Job, question: Question, action: Action) -> None:
    """Send results. Their evidence and markets are saved first, as a repeat would not know them."""
    office = _office(job)
    reviewer, proposed = Reviewer(office), {*job.request.progress.get("proposed", ())}
    for part in action.parts:
        if (about := await reviewer.question(part)) and (prices := part.prices(about)):
            await keep_evidence(office, about, prices, action.evidence)
            # A winner settles its rivals, which get no proposal.
            has_winner = question.event.exclusive and PRICE_SCALE in prices.values()
            proposed |= {market for market, price in prices.items() if price or not has_winner}
    await job.save(proposed=sorted(proposed))
    with _retrying_transient_rejections():
        await sign(office, replace(action, evidence=""))


def _names(markets: Iterable[MarketRecord]) -> list[str]:
    return [f"#{market.number}" for market in markets]


@contextmanager
def _retrying_transient_rejections() -> Iterator[None]:
    try:
        try:
            yield
        except RejectedStepError as error:
            raise error.rejections[0] from None
    except RejectedError as error:
        if error.code in _PASSING:
            raise NotYetError(error.explanation) from error
        raise
