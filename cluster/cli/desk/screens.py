"""What each screen shows, as JSON. web/page/src/desk/desk-requests.ts has the same shapes.

Amounts and times are texts, because a browser's numbers cannot hold them.
"""

import time
from collections import Counter
from collections.abc import Awaitable, Iterator, Sequence
from typing import Final

from quorumbook.client.pipelining import each
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.lines import LineKind
from quorumbook.cluster.runtime.output.console import shares, usdc
from quorumbook.cluster.runtime.output.market_table import state_of
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.stages import Stage, Standing, read_standings
from quorumbook.cluster.services.markets.importing import Import
from quorumbook.cluster.services.markets.life.finding import find_events
from quorumbook.cluster.services.markets.life.needs import Need, needs
from quorumbook.cluster.services.markets.life.office import Office, ask_each
from quorumbook.cluster.services.markets.life.people import acts_of, people_of
from quorumbook.cluster.services.markets.life.questions import Question, read_match
from quorumbook.cluster.services.markets.life.reviews import (
    Review,
    Reviewer,
    dispute_reasons,
    evidence_with,
)
from quorumbook.cluster.services.markets.life.waiting import Waiting, waiting
from quorumbook.cluster.services.markets.maker.funding import cash_for_rows
from quorumbook.cluster.services.markets.maker.log_terms import first_offers
from quorumbook.cluster.services.markets.model import MarketPlan, Terms
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

Json = dict[str, object]
_ROWS: Final = 100
_CENT: Final = 10_000

_RESUMED: Final = (
    "unfinished markets keep the terms, rules and funding that the interrupted listing has set"
)


async def person_screen(office: Office, currency: str) -> Json:
    """Return whose desk this is."""
    name = (await people_of(office)).name(await office.queries.own_key())
    return {"name": name, "is_staff": office.is_staff, "currency": currency}


async def needs_screen(office: Office) -> Json:
    """Return the most urgent needs. What this person can settle comes first."""
    found = await needs(office)
    found.sort(key=lambda need: office.is_staff and need.is_for_operators)
    return {
        "needs": [_need_json(need) for need in found[:_ROWS]],
        "total": len(found),
        "maker": f"0x{(await office.queries.maker()).address.hex()}",
    }


async def search_screen(office: Office, text: str) -> Json:
    """Return the first events that fit a text."""
    questions, total = await find_events(office, text, _ROWS)
    of_staff = await office.queries.staff_events()
    events = [
        {
            "event": question.number,
            "title": question.title,
            "of_staff": question.number in of_staff,
            "stages": Counter(found[market.number].stage for market in _named(question)),
        }
        for question, found in zip(questions, await _standings(office, questions), strict=True)
    ]
    return {"events": events, "total": total}


async def event_screen(office: Office, event: int) -> Json:
    """Return an event, or a match with its lines. Places without a name are only counted."""
    family = await read_match(office, event)
    main = family[0]
    standing = await Reviewer(office).standing(family)
    markets: list[Json] = []
    evidence: list[str] = []
    reasons: list[str] = []
    for question, stages in zip(family, await _standings(office, family), strict=True):
        markets += await _markets_json(office, question, stages)
        if any(own.stage is Stage.DISPUTED for own in stages.values()):
            reasons += dispute_reasons(question)
        pending = (own.resolution for own in stages.values() if own.resolution)
        for digest in dict.fromkeys(result.evidence for result in pending):
            found = evidence_with(question, digest)
            evidence += filter(None, [found.evidence])
            standing.differences += found.differences
    numbers = {question.number for question in family}
    return {
        "event": main.number,
        "title": main.title,
        "is_exclusive": bool(main.event.exclusive),
        "of_staff": main.number in await office.queries.staff_events(),
        "teams": next((question.teams for question in family if question.teams), ()),
        "spare": sum(not market.name for market in main.alive),
        "markets": markets,
        "evidence": list(dict.fromkeys(evidence)),
        "reasons": reasons,
        "rules": standing.rule_texts,
        "differences": list(dict.fromkeys(standing.differences)),
        "waiting": [
            _waiting_json(found) for found in await waiting(office) if found.event in numbers
        ],
    }


async def log_screen(office: Office) -> Json:
    """Return the limits of staff, and their last acts with the newest first."""
    await office.has_steps()  # Older rules have no staff.
    limits = await office.queries.staff_limits()
    acts = [
        {
            "at": at_text(act.at_ns),
            "people": act.people,
            "deed": act.deed,
            "market": act.market_name,
            "event": act.event,
            "title": act.event_name,
            "times": act.times,
        }
        for act in reversed(await acts_of(office, _ROWS))
    ]
    return {"acts": acts, **{name: usdc(amount) for name, amount in limits._asdict().items()}}


def review_json(found: Review) -> Json:
    """Return all of a review."""
    payouts = [
        {
            "market": payout.market,
            "title": payout.title,
            "price": payout.price,
            "sides": payout.sides,
            "to_yes": usdc(payout.to_yes),
            "to_no": usdc(payout.to_no),
        }
        for payout in found.payouts
        if payout.title or payout.price or payout.to_no
    ]
    return {
        "title": found.title,
        "effects": found.effects,
        "window_seconds": found.window_seconds,
        "paid_at": time_json(time.time_ns() + found.window_seconds * NANOSECONDS_PER_SECOND),
        "payouts": payouts,
        "total": usdc(sum(payout.to_yes + payout.to_no for payout in found.payouts)),
        "evidence": found.evidence,
        "note": found.note,
        "differences": found.differences,
        "rules": found.rule_texts,
    }


def listing_json(planned: Import, currency: str, least_window: int) -> Json:
    """Return the markets that a listing would create or finish, as they were understood."""
    events = [
        {
            "title": listing.plan.title,
            "joins": listing.event and (listing.event.number, listing.event.name),
            "is_exclusive": listing.plan.exclusive,
            "spare": sum(not market.title for market in markets),
            "markets": [
                _planned_json(market, offers.get(market.name), least_window)
                for market in markets
                if market.title
            ],
        }
        for listing in planned.listings
        for offers in [first_offers(listing.plan)]
        if (
            markets := [
                market
                for market in listing.plan.with_spares
                if market.name in listing.unfinished or market.name not in listing.markets
            ]
        )
    ]
    is_resumed = any(listing.unfinished for listing in planned.listings)
    return {
        "summary": planned.summary("new", currency),
        "notes": [*planned.notes, *[_RESUMED] * is_resumed],
        "events": events,
        "cash": usdc(cash_for_rows(planned.new)),
    }


def time_json(time_ns: int) -> str:
    """Return a time, or "" for none."""
    return at_text(time_ns) if time_ns else ""


def _named(question: Question) -> Iterator[MarketRecord]:
    return (market for market in question.markets.values() if market.name)


async def _standings(office: Office, questions: Sequence[Question]) -> list[dict[int, Standing]]:
    queries = office.queries
    votes = await (queries.staff_votes() if office.is_staff else queries.votes())

    async def read_votes() -> list[VoteRecord]:
        return votes

    def read(question: Question) -> Awaitable[dict[int, Standing]]:
        markets, is_exclusive = [*question.markets.values()], bool(question.event.exclusive)
        return read_standings(queries, markets, read_votes, is_exclusive=is_exclusive)

    return await each(read, questions)


async def _markets_json(
    office: Office, question: Question, stages: dict[int, Standing]
) -> list[Json]:
    alive = [market.number for market in question.alive]
    times = {found.market: found for found in await ask_each(office.queries.market_times, alive)}
    fundings = {found.market: found for found in await office.queries.fundings(question.number)}
    rows: list[Json] = []
    for market in _named(question):
        number, line = market.number, question.line_in(market.number)
        its_times, funding, own = times.get(number), fundings.get(number), stages[number]
        running = None if own.stage is Stage.DISPUTED else own.resolution
        rows.append(
            {
                "market": number,
                "title": question.title_of(number),
                "sides": question.sides_of(number),
                "is_line": question.is_lines,
                "follows_score": line is not None and line.kind is not LineKind.MAP,
                "state": state_of(market),
                "stage": own.stage,
                "follows_winner": own.follows_winner,
                "last_price": market.last_price,
                "result": own.price,
                "final": time_json(running.final_at_ns if running else 0),
                "starts": time_json(its_times.starts_at_ns if its_times else 0),
                "closes": time_json(its_times.closes_at_ns if its_times else 0),
                "liquidity": usdc(funding.liquidity) if funding and funding.price else "",
                "is_maker_out": bool(funding and funding.paused_by),
            }
        )
    return rows


def _need_json(need: Need) -> Json:
    return {
        "kind": need.kind.value,
        "event": need.event,
        "title": need.title,
        "text": need.text,
        "is_for_operators": need.is_for_operators,
        "has_eliminations": need.has_eliminations,
        "waiting": need.waiting and _waiting_json(need.waiting),
        "missing_cash": usdc(need.missing_cash),
    }


def _waiting_json(found: Waiting) -> Json:
    return {
        "id": found.action.id,
        "purpose": found.purpose,
        "people": found.people,
        "is_own": found.is_own,
        "can_refuse": found.can_refuse,
    }


def _other_terms(market: MarketPlan) -> str:
    """Return the terms that a file has set, and that the preview has no column for."""
    terms, usual = market.terms, Terms()
    named = (
        (terms.tick != usual.tick, f"a tick of {terms.tick / 100:g} cents"),
        (terms.quorum, f"{terms.quorum} resolvers"),
        (terms.taker_delay_ns, f"a taker delay of {terms.taker_delay_ns // 10**6} ms"),
        (terms.min_lots, f"orders of at least {shares(terms.min_lots)} shares"),
        (terms.min_value, f"orders worth at least {usdc(terms.min_value)}"),
    )
    return ", ".join(text for is_set, text in named if is_set)


def _planned_json(market: MarketPlan, offer: tuple[int, int] | None, least_window: int) -> Json:
    terms = market.terms
    price, bet = offer or (terms.price or 0, 0)
    return {
        "title": market.title,
        "rules": market.texts.rules,
        "source": " ".join(filter(None, (market.texts.source, market.texts.source_url))),
        "description": market.texts.description,
        "terms": _other_terms(market),
        "opens": time_json(market.opens_ns),
        "starts": time_json(market.starts_ns),
        "closes": time_json(market.closes_ns),
        "price": price,
        "largest_bet": usdc(bet - bet % _CENT),
        "liquidity": usdc(terms.liquidity),
        "fees_bps": (terms.taker_fee_bps, terms.maker_fee_bps),
        "challenge_seconds": max(least_window, terms.challenge_ns // NANOSECONDS_PER_SECOND),
    }
