"""Closes, resolves, corrects and cancels questions. Each step may be repeated."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from typing import Final

import msgspec

from quorumbook.client import RejectedError
from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.cancellation import CANCELLED
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    REFUND_FROM,
    RIGHTS_ENDED,
    find_request,
    is_replaced,
)
from quorumbook.cluster.runtime.catalogue.questions import QuestionResult
from quorumbook.cluster.runtime.catalogue.refunds import refunds_of
from quorumbook.cluster.runtime.catalogue.tables import write_evidence
from quorumbook.cluster.runtime.catalogue.team_names import MATCH_MARKET
from quorumbook.cluster.runtime.venue.results import Step, proposed_price, steps_for, take
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.cluster.services.play.moderation.jobs import Job, NotYetError, RequestError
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
        *(Code.RESOLUTION_PENDING, Code.RESOLUTION_NOT_PROPOSED),
    }
)
"""Orders are still being cancelled, or a result has become final since it was read."""


async def close(job: Job) -> None:
    """End betting permanently."""
    question = await question_of(job)
    stake = await _close_with_stake(job, question)
    await job.save(summary=f'closed "{question.title}"{stake}')


async def resolve(job: Job) -> None:
    """Close a question and propose its result. Only the action "correct" replaces another one."""
    question, is_correction = await question_of(job), job.request.action == "correct"
    asked = msgspec.convert(job.request.arguments["body"], QuestionResult)
    prices = {one.number: PRICE_SCALE * (one.number == asked.winner) for one in question.markets}
    if asked.winner not in prices and (asked.winner or question.event.exclusive):
        raise RequestError("choose one of this question's answers")
    unsettled = {one.number: prices[one.number] for one in question.unsettled}
    if any(
        one.price != prices[one.number] for one in question.markets if one.number not in unsettled
    ):
        raise RequestError(_FINAL)
    before = await _proposed(job, question)
    if is_correction and unsettled and not before:
        raise RequestError("this question has no result to correct")
    if not is_correction and any(prices[market] != price for market, price in before.items()):
        raise RequestError("another result is proposed already: correct it if it is wrong")
    stake = await _close_with_stake(job, question)
    steps = await steps_for(job.client, unsettled, exclusive=bool(question.event.exclusive))
    await _take(job, question, steps, asked.evidence.strip())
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
        await _propose_last_prices(job, await question_of(job))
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


async def _propose_last_prices(job: Job, question: Question) -> None:
    last = {one.number: one.last_price for one in question.unsettled}
    if question.event.exclusive:
        prices = _divide(PRICE_SCALE - question.event.price_sum, last)
    else:
        prices = {market: price or PRICE_SCALE // 2 for market, price in last.items()}
    before = await _proposed(job, question)
    steps = await steps_for(job.client, prices, exclusive=False)
    # A proposed winner comes first: it must not become final beside the new prices.
    steps.sort(key=lambda one: -before.get(one.market, 0))
    await _take(job, question, steps, CANCELLED)


def _divide(total: int, last_prices: Mapping[int, int]) -> dict[int, int]:
    """Return prices near the last ones that add up to `total`. A last price of 0 is none."""
    untraded = sum(not one for one in last_prices.values())
    usual = max(1, (total - sum(last_prices.values())) // max(1, untraded))
    weights = {market: price or usual for market, price in last_prices.items()}
    prices = {market: total * one // sum(weights.values()) for market, one in weights.items()}
    if prices:
        prices[min(prices, key=prices.__getitem__)] += total - sum(prices.values())
    return prices


async def _close(job: Job, question: Question) -> None:
    for market in question.trading:
        try:
            await job.client.admin.close_market(market.number)
        except RejectedError as error:
            if error.code is not Code.MARKET_STATE_INVALID:  # Otherwise its timer was first.
                raise


async def _proposed(job: Job, question: Question) -> dict[int, int]:
    return {
        one.number: price
        for one in question.unsettled
        if (price := proposed_price(await job.client.queries.resolution(one.number))) is not None
    }


async def _take(job: Job, question: Question, steps: list[Step], evidence: str) -> None:
    digest = evidence_hash(evidence) if evidence else bytes(EVIDENCE_SIZE)

    def keep_evidence(transaction: Transaction) -> None:
        for one in steps:
            write_evidence(transaction, one.market, question.subjects, digest, evidence, one.price)

    if evidence:
        await job.store.write(keep_evidence)
    proposed = sorted({*job.request.progress.get("proposed", ()), *(one.market for one in steps)})
    await job.save(proposed=proposed)
    with _retrying_transient_rejections():
        for step in steps:
            await take(job.client, step, digest)


@contextmanager
def _retrying_transient_rejections() -> Iterator[None]:
    try:
        yield
    except RejectedError as error:
        if error.code in _PASSING:
            raise NotYetError(error.explanation) from error
        raise
