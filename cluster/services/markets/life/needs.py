"""Finds what needs a person now.

It reads no account and no archived market, and asks further only about markets that do not trade.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from functools import partial
from typing import Final, NamedTuple

from quorumbook.client.pipelining import each, together
from quorumbook.client.record_types.life_records import ResolutionRecord
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.client.record_types.staff_records import FundingRecord
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.results import proposed_price
from quorumbook.cluster.services.markets.life.contradictions import match_results
from quorumbook.cluster.services.markets.life.office import Office, ask_each
from quorumbook.cluster.services.markets.life.people import people_of
from quorumbook.cluster.services.markets.life.questions import Question, question_of
from quorumbook.cluster.services.markets.life.situations import read_situation
from quorumbook.cluster.services.markets.life.waiting import Waiting, waiting
from quorumbook.cluster.services.markets.maker.shortfall import missing_cash
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.series import is_period
from quorumbook.cluster.services.markets.sports.table import is_match
from quorumbook.node.domain.terms import MarketState, ResolutionStage
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

FEED_WAIT_NS: Final = HOUR_NS // 4
"""So long after a market's close, its feed counts as silent."""
MATCH_WAIT_NS: Final = 6 * HOUR_NS
"""A match may close when it starts."""
_STOPPED: Final = frozenset({MarketState.CLOSED, MarketState.HALTED})


class NeedKind(StrEnum):
    """The most urgent come first."""

    WAITING = "waiting"
    DISPUTED = "disputed"
    PAST_END = "past_end"
    SILENT_FEED = "silent_feed"
    HALTED = "halted"
    MAKER_PAUSED = "maker_paused"
    MAKER_CASH = "maker_cash"


class Need(NamedTuple):
    """One thing to do."""

    kind: NeedKind
    event: int
    """0 for the maker's cash."""
    title: str
    """From the log."""
    text: str
    """What is the matter."""
    markets: tuple[int, ...] = ()
    is_for_operators: bool = False
    """Whether staff cannot settle it."""
    waiting: Waiting | None = None
    missing_cash: int = 0
    has_eliminations: bool = False
    """Whether it is about teams that are out of an event that goes on."""


class _Facts(NamedTuple):
    """What the log says about the markets that do not trade."""

    now_ns: int
    pending: Mapping[int, ResolutionRecord]
    closed_at_ns: Mapping[int, int]
    paused: set[int]
    by_stopped_keys: set[int]
    """Markets whose result the exchange will dispute at the end of its window."""
    of_staff: set[int]
    with_operators: set[int]
    """Markets of staff that operators have halted, disputed or decided, or taken the maker from."""


async def needs(office: Office) -> list[Need]:
    """Return all that needs a person now, the most urgent first."""
    queries = office.queries
    markets = await queries.markets(archived=False)
    # After the markets, so that each of those has its event.
    records, fundings, actions = await together(
        queries.events(archived=False), queries.fundings(), waiting(office)
    )
    events = {event.number: event for event in records}
    facts = await _read_facts(office, markets, fundings)
    by_event: dict[int, list[MarketRecord]] = defaultdict(list)
    for market in markets:
        by_event[market.event].append(market)
    numbers = {action.event for action in actions}
    stopped = {
        market.event
        for market in markets
        if market.state in _STOPPED or market.number in facts.paused
    }
    numbers |= {
        number
        for number in stopped & events.keys()
        if any(_needs_of(question_of(events[number], by_event[number], {}), facts))
    }
    chosen = [events[number] for number in sorted(numbers & events.keys())]
    its_markets = [market for event in chosen for market in by_event[event.number]]
    entries = await office.entries(office.subjects(chosen, its_markets)) if chosen else {}
    questions = {
        event.number: question_of(event, by_event[event.number], entries) for event in chosen
    }
    found = [
        _waiting_need(action, questions[action.event], facts)
        for action in actions
        if action.event in questions
    ]
    # Whoever has signed a result has dealt with its event for now.
    signed = {part.number("event") for action in actions for part in action.action.parts}
    signed |= {action.event for action in actions}
    others = [
        need
        for number, question in questions.items()
        for need in _needs_of(question, facts)
        if number not in signed or need.kind is NeedKind.DISPUTED
    ]
    found += await each(partial(_after_match, office), others)
    found += await _cash_need(office, markets)
    return sorted(found, key=lambda need: list(NeedKind).index(need.kind))


async def _read_facts(
    office: Office, markets: Sequence[MarketRecord], fundings: Sequence[FundingRecord]
) -> _Facts:
    queries = office.queries
    stopped = [market for market in markets if market.state in _STOPPED]
    results = await ask_each(queries.resolution, [market.number for market in stopped])
    pending = {found.market: found for found in results if proposed_price(found) is not None}
    closed = [market.number for market in stopped if market.state == MarketState.CLOSED]
    terms, people, of_staff, status, staff_events = await together(
        ask_each(queries.market_terms, [key for key in closed if key not in pending]),
        people_of(office),
        queries.staff_markets(),
        queries.status(linearizable=True),
        queries.staff_events(),
    )
    members = people.staff
    staff = members.keys() | {0}
    stopped_keys = {key for key, member in members.items() if member.stopped or member.revoked}
    with_operators = {
        own.market
        for own in of_staff
        if own.halted_by not in staff
        or ((found := pending.get(own.market)) and (found.held_by or not own.key))
    }
    return _Facts(
        status.stamp_ns,
        pending,
        {found.market: found.closed_at_ns for found in terms},
        {funding.market for funding in fundings if funding.paused_by},
        {own.market for own in of_staff if stopped_keys & {own.key, own.second_key}},
        staff_events,
        with_operators | {funding.market for funding in fundings if funding.paused_by not in staff},
    )


def _needs_of(question: Question, facts: _Facts) -> Iterator[Need]:
    def need(kind: NeedKind, text: str, markets: list[int]) -> Need:
        is_held = question.number not in facts.of_staff or bool(facts.with_operators & {*markets})
        return Need(kind, question.number, question.title, text, tuple(markets), is_held)

    states = {market.number: market.state for market in question.unsettled}
    pending = {number: facts.pending[number] for number in states if number in facts.pending}
    if disputed := [
        number
        for number, found in pending.items()
        if found.stage == ResolutionStage.DISPUTED or number in facts.by_stopped_keys
    ]:
        names = ", ".join(repr(question.title_of(number)) for number in disputed)
        text = f"the result of {names} is disputed, or its key is stopped"
        goes_on = bool(question.event.exclusive and question.alive)
        yield need(NeedKind.DISPUTED, text, disputed)._replace(
            has_eliminations=goes_on and not any(found.price for found in pending.values())
        )
    if question.event.exclusive and any(found.price for found in pending.values()):
        return  # The winner settles the other outcomes.
    if closed := [key for key in states if key in facts.closed_at_ns]:
        since_ns = min(facts.closed_at_ns[number] for number in closed)
        text = f"it closed at {at_text(since_ns)}, and has no result"
        wait_ns = None if question.number in facts.of_staff else _feed_wait_ns(question, closed[0])
        if wait_ns is None:
            yield need(NeedKind.PAST_END, text, closed)
        elif facts.now_ns > since_ns + wait_ns:
            yield need(NeedKind.SILENT_FEED, f"{text} from its feed", closed)
    if halted := [
        key for key in states if states[key] == MarketState.HALTED and key not in pending
    ]:
        yield need(
            NeedKind.HALTED,
            f"{len(halted)} of its markets {'are' if halted[1:] else 'is'} halted",
            halted,
        )
    if paused := [key for key in states if states[key] == MarketState.OPEN and key in facts.paused]:
        yield need(NeedKind.MAKER_PAUSED, "it trades, and the maker is kept out", paused)


async def _after_match(office: Office, need: Need) -> Need:
    """Return a need. Markets that were halted at the end of their match need a result instead."""
    if need.kind is NeedKind.HALTED and match_results(await read_situation(office, need.event)):
        text = f"its match is over, and {len(need.markets)} of its markets have no result"
        return need._replace(kind=NeedKind.PAST_END, text=text)
    return need


def _feed_wait_ns(question: Question, market: int) -> int | None:
    """Return how long a market's feed may take; None if it has no feed."""
    if is_match(question.event.name, question.markets[market].name):
        return MATCH_WAIT_NS
    has_rule = is_period(question.event.name) or question.text("market", market, "resolver_rule")
    return FEED_WAIT_NS if has_rule else None


def _waiting_need(action: Waiting, question: Question, facts: _Facts) -> Need:
    who, until = " and ".join(action.people), at_text(action.expiry_ns)
    text = f"{action.purpose} by {who} waits for a second person until {until}"
    is_held = question.number not in facts.of_staff
    return Need(NeedKind.WAITING, question.number, question.title, text, (), is_held, action)


async def _cash_need(office: Office, markets: Sequence[MarketRecord]) -> list[Need]:
    """Return a need if the maker cannot pay for the markets in which it should quote."""
    queries = office.queries
    if not any((await queries.maker()).address):
        return []
    missing = await missing_cash(queries)
    # The log does not say what the markets of a file need, but an empty account serves none.
    if not missing and any(market.state == MarketState.OPEN for market in markets):
        has_orders = any(market.orders for market in markets)
        is_empty = not has_orders and not (await queries.staff_limits()).maker_cash
        missing = MICRO_USDC_PER_USDC * is_empty
    text = "the maker lacks cash, so books stay thin or empty"
    need = Need(NeedKind.MAKER_CASH, 0, "", text, is_for_operators=True, missing_cash=missing)
    return [need] * (missing > 0)
