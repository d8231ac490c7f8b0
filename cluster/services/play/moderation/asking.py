"""Creates and edits the questions of moderators. Each step may be repeated."""

import time
from functools import partial
from typing import Any

import msgspec

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.moderation_tables import Request
from quorumbook.cluster.runtime.catalogue.questions import (
    USUAL_CHALLENGE_SECONDS,
    NewQuestion,
    QuestionEdit,
    event_name,
    is_question,
    subject_of,
)
from quorumbook.cluster.runtime.catalogue.tables import Kind, hide_earlier_texts, write_entry
from quorumbook.cluster.runtime.parsing.titles import log_name, name_key
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan, Terms, Texts
from quorumbook.cluster.services.play.moderation.jobs import Job, RequestError
from quorumbook.cluster.services.play.moderation.question import (
    Question,
    question_of,
    read_question,
)
from quorumbook.cluster.services.play.moderation.stakes import note_stake
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC, NANOSECONDS_PER_SECOND, PRICE_SCALE


def plan_of(request: Request) -> EventPlan:
    """Return the event that a request asks for."""
    asked = msgspec.convert(request.arguments["body"], NewQuestion)
    texts, closes_ns = (
        Texts(asked.category.strip(), asked.description.strip()),
        asked.closes_at * 10**6,
    )
    terms = Terms(
        challenge_ns=(asked.challenge_seconds or USUAL_CHALLENGE_SECONDS) * NANOSECONDS_PER_SECOND,
        price=None if asked.answers else asked.chance * PRICE_SCALE // 100,
        liquidity=asked.liquidity * MICRO_USDC_PER_USDC,
    )
    markets = tuple(
        MarketPlan(log_name(plain_name(one)), one, terms, closes_ns=closes_ns, texts=texts)
        for one in asked.answers or [asked.title]
    )
    name = event_name(asked.title, request.id)
    return EventPlan(name, asked.title, bool(asked.answers), markets, texts)


async def ask(job: Job) -> None:
    """Create a question and open it."""
    client, plan = job.client, plan_of(job.request)
    found = await listing.survey(client, plan)
    if found.event is None:
        _require_future(plan.markets[0].closes_ns)
    event = await listing.create_event(client, found)
    # The market maker looks for this subject as soon as a market exists.
    await job.update(job.request._replace(subject=subject_of(event)))
    await listing.create(client, found)
    subjects = (await read_question(client, job.store, event)).subjects

    def describe(transaction: Transaction) -> None:
        listing.describe(transaction, client.cluster_id, found, {})
        picture = {"picture": job.request.arguments["body"].get("picture", "")}
        write_entry(transaction, Kind.EVENT, event.number, picture, subjects, is_original=True)

    await job.store.write(describe)
    await listing.finish(client, found)
    await job.save(summary=f'asked "{plan.title}"')


async def edit(job: Job) -> None:
    """Change texts, the picture or the closing time."""
    question = await question_of(job)
    asked = msgspec.convert(job.request.arguments["body"], QuestionEdit)
    titles = {one.number: question.title_of(one) for one in question.markets}
    titles |= {one.market: one.title for one in asked.answers}
    if len(titles) > len(question.markets):
        raise RequestError("this question has no such answer")
    if asked.answers and len(set(map(name_key, titles.values()))) < len(titles):
        raise RequestError("two answers are the same")
    if asked.hide_earlier and not is_question(question.event.name):
        raise RequestError("only a question that was asked on this page can hide its first texts")
    stake = await note_stake(job, question)
    if "changes" not in job.request.progress:  # A repeated run would find nothing changed.
        await job.save(changes=await _differences(job, question, asked))
    if asked.closes_at is not None:
        await _move_close(job, question, asked.closes_at * 10**6)
    await job.store.write(partial(_write_texts, question=question, asked=asked))
    hidden = ", and hid its earlier texts" if asked.hide_earlier else ""
    await job.save(summary=f'edited "{asked.title or question.title}"{hidden}{stake}')


async def _differences(job: Job, question: Question, asked: QuestionEdit) -> list[dict[str, Any]]:
    """Return each field that an edit changes, with its text before and after."""
    event = question.entry_of(question.event) | {"title": question.title_of(question.event)}
    answers = {one.number: question.title_of(one) for one in question.markets}
    found: list[tuple[str, str, str, int | None]] = [
        (name, event.get(name, ""), text.strip(), None)
        for name, text in msgspec.structs.asdict(asked).items()
        if isinstance(text, str)
    ]
    new_answers = {one.market: one.title for one in asked.answers}
    found += [("answer", answers[market], title, market) for market, title in new_answers.items()]
    if asked.closes_at is not None and question.trading:
        times = await job.client.queries.market_times(question.trading[0].number)
        closes_at = times.closes_at_ns // 10**6 if times else 0
        found.append(("closes_at", str(closes_at or ""), str(asked.closes_at or ""), None))
    return [
        {"field": name, "before": old, "after": new, "market": market}
        for name, old, new, market in found
        if old != new
    ]


def _write_texts(transaction: Transaction, question: Question, asked: QuestionEdit) -> None:
    event, given = question.event, msgspec.structs.asdict(asked)
    changes = {name: text.strip() for name, text in given.items() if isinstance(text, str)}
    titles = {one.market: {"title": one.title} for one in asked.answers}
    before = question.entry_of(event) | {"title": question.title_of(event)}
    write_entry(transaction, Kind.EVENT, event.number, changes, question.subjects)
    for market in question.markets:  # What only repeats the event's text changes with it.
        own = question.entry_of(market) | {"title": question.title_of(market)}
        new = {name: changes[name] for name in changes if own.get(name, "") == before.get(name, "")}
        new |= titles.get(market.number, {})
        if new:
            write_entry(transaction, Kind.MARKET, market.number, new, question.subjects)
    if asked.hide_earlier:
        hide_earlier_texts(transaction, Kind.EVENT, event.number, question.subjects)
        for market in question.markets:
            hide_earlier_texts(transaction, Kind.MARKET, market.number, question.subjects)


async def _move_close(job: Job, question: Question, closes_ns: int) -> None:
    _require_future(closes_ns)
    if not question.trading:
        raise RequestError("betting has ended permanently: ask the question again")
    entries = map(question.entry_of, question.markets)
    if any(one.get("series") or one.get("resolver_rule") for one in entries):
        raise RequestError("the markets file decides when this question closes")
    for market in question.trading:
        times = await job.client.queries.market_times(market.number)
        await job.client.admin.set_market_times(
            market.number,
            opens_at_ns=times.opens_at_ns if times else 0,
            closes_at_ns=closes_ns,
            starts_at_ns=times.starts_at_ns if times else 0,
        )


def _require_future(closes_ns: int) -> None:
    if 0 < closes_ns <= time.time_ns():
        raise RequestError("the time at which betting ends has passed")
