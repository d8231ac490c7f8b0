"""Brings the events of a file into the cluster.

Each step may be repeated, also by two programs at once. The cluster creates an event or a market
once for each key. The times of a market come last, so a market that has them is complete.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import takewhile
from typing import Final

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.client.history.database import Transaction
from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import each, each_after_first, together
from quorumbook.client.record_types.records import EventRecord, MarketRecord, StatusRecord
from quorumbook.cluster.runtime.catalogue.external_ids import (
    external_id_in,
    keep_external_id,
    key_of,
)
from quorumbook.cluster.runtime.catalogue.notes import keep_label, kept_label
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects, own_entry, write_entry
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.runtime.venue.market_rules import give_grid, market_with_rules
from quorumbook.cluster.runtime.venue.real_markets import MIN_LOTS, has_real_money
from quorumbook.cluster.runtime.venue.roles import is_staff
from quorumbook.cluster.services.markets.model import EventPlan, ExternalIdError, MarketPlan
from quorumbook.cluster.services.markets.safeguards import (
    is_sold_with,
    key_with_rule,
    sold_rules,
    with_safeguards,
)
from quorumbook.cluster.services.markets.texts import add_texts, planned_entry, show_repair
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

SURVEYED_AT_ONCE: Final = 16
"""Events of a file, and markets of each. The two multiply, and a query whose confirmation stands
behind thousands of others runs out of time."""
_MARGINS_SECONDS: Final = (1, 4, 16)
"""A time must be in the log's future when its command arrives, however long that takes."""


@dataclass(slots=True)
class Listing:
    """What the cluster has of a planned event."""

    plan: EventPlan
    event: EventRecord | None = None
    markets: dict[str, MarketRecord] = field(default_factory=dict)
    """By their planned name."""
    unfinished: set[str] = field(default_factory=set)
    """The markets that were created from a file and have no times yet."""
    created: set[str] = field(default_factory=set)
    """The markets that this program has just created, so they have no terms yet."""
    is_by_hand: bool = False
    """Whether the event was found by its name, not by its key."""
    safeguarded: set[str] = field(default_factory=set)
    """The markets that were created with the terms of `safeguards.py`."""
    without_line: set[str] = field(default_factory=set)
    """Those of them whose rules were written before rules named the threshold and the tie."""

    @property
    def sold(self) -> EventPlan:
        """Return the plan with the terms that the markets which exist were created with."""
        return with_safeguards(self.plan, self.safeguarded, self.without_line)

    @property
    def missing(self) -> list[MarketPlan]:
        """Return the markets that do not exist."""
        return [one for one in self.plan.with_spares if one.name not in self.markets]


def event_key(event: EventPlan) -> str:
    """Return the key with which the cluster creates an event only once."""
    return key_of(Kind.EVENT, event.external_id) if event.external_id else name_key(event.name)


def market_key(event: EventPlan, market: MarketPlan) -> str:
    """Return the key with which the cluster creates a market without a rule only once."""
    if market.external_id:
        return key_of(Kind.MARKET, market.external_id)
    key = f"{event_key(event)}\n{name_key(market.name)}"
    return f"{key}\n{market.match.rule}" if market.match else key


def require_same_event(plan: EventPlan, found: EventRecord) -> None:
    """Raise ExternalIdError if the event that has a plan's ID is another one."""
    is_same = name_key(found.name) == name_key(plan.name) and plan.exclusive == bool(
        found.exclusive
    )
    if plan.external_id and not is_same:
        kind = "exclusive " * bool(found.exclusive)
        advice = ", and a corrected title needs the first one in `event_was`"
        raise plan.markets[0].place.conflict(
            "external_id",
            f"{plan.external_id} is the ID of the {kind}event {found.number}, {found.name!r}. A "
            "new event needs a new ID" + advice * (not plan.fingerprint),
        )


def require_same_market(plan: MarketPlan, event: EventRecord | None, found: MarketRecord) -> None:
    """Raise ExternalIdError if the market that has a plan's ID is another one."""
    is_there = event is not None and found.event == event.number
    has_title = name_key(found.name) == name_key(plan.name)
    if plan.external_id and not (is_there and has_title):
        advice = ". If this row is that market, each row of its event needs the ID that the event "
        advice += "was listed with, which a single row has shared, as its `event_external_id`"
        raise plan.place.conflict(
            "external_id",
            f"{plan.external_id} is the ID of market {found.number}, {found.name!r}, in event "
            f"{found.event}. A new market needs a new ID" + advice * has_title,
        )


def other_request(plan: EventPlan, event: EventRecord, what: str) -> ExternalIdError:
    """Return the error for a program that repeats a listing with other content."""
    return plan.markets[0].place.conflict(
        "external_id",
        f"{plan.external_id} is the ID of event {event.number}, which was listed with {what}. "
        "Repeat the first request unchanged, or give a new event a new ID",
    )


async def survey(client: Client, plan: EventPlan, event: EventRecord | None = None) -> Listing:
    """Return what exists of an event, which is found by its key unless it is given."""
    queries, of_staff = client.queries, is_staff(client)
    listing = Listing(plan, event or await queries.event_by_key(event_key(plan), of_staff=of_staff))
    if listing.event is None:
        return listing
    listing.is_by_hand = event is not None
    named = {name_key(one.name): one for one in await client.queries.markets(listing.event.number)}
    # Only its key finds a spare place, before and after it has got a name.
    keys = [market_key(plan, spare) for spare in plan.spares]
    places = await each(partial(queries.market_by_key, of_staff=of_staff), keys, SURVEYED_AT_ONCE)
    named |= {name_key(one.name): at for one, at in zip(plan.spares, places, strict=True) if at}
    existing = [market for market in plan.with_spares if name_key(market.name) in named]
    listing.markets = {market.name: named[name_key(market.name)] for market in existing}
    await each(partial(_survey_market, client, listing), existing, SURVEYED_AT_ONCE)
    return listing


async def _survey_market(client: Client, listing: Listing, market: MarketPlan) -> None:
    found = listing.markets[market.name]
    assert listing.event is not None
    if await is_unfinished(client, found):
        listing.unfinished.add(market.name)
    terms = market.rule and await client.queries.market_terms(found.number)
    if terms and is_sold_with(terms.key, listing.event.name, found.name):
        listing.safeguarded.add(market.name)
        has_terms = market.name not in listing.unfinished or any(terms.rules_hash)
        earlier = sold_rules(listing.plan, market, names_line=False)
        if has_terms and terms.rules_hash == rules_hash(earlier):
            listing.without_line.add(market.name)


async def is_unfinished(client: Client, market: MarketRecord) -> bool:
    """Return whether a market was created from a file, and has no times yet."""
    if market.state != MarketState.CREATED or await client.queries.market_times(market.number):
        return False
    terms = await client.queries.market_terms(market.number)
    return terms is not None and terms.key != 0


async def create_event(client: Client, listing: Listing) -> EventRecord:
    """Create the event unless it exists, and return it."""
    plan = listing.plan
    if listing.event is None:
        key = event_key(plan)
        kind = {"exclusive": plan.exclusive, "augmented": bool(plan.spares)}
        await client.admin.create_event(plan.name, key=key, **kind)
        # Not by the number in the reply, which the leader alone has chosen.
        listing.event = await client.queries.event_by_key(key, of_staff=is_staff(client))
    assert listing.event is not None
    require_same_event(plan, listing.event)  # Another program may just have taken the ID.
    return listing.event


async def create(client: Client, *listings: Listing) -> None:
    """Create what is missing, in the order of the plans. The markets stay closed to trading.

    If an event cannot be created, those before it still get their markets.
    """
    try:
        await _in_order(partial(create_event, client), [one for one in listings if not one.event])
    except Exception:
        with suppress(ClientError):  # The first error has the cause.
            await _create_markets(client, [*takewhile(lambda one: one.event, listings)])
        raise
    await _create_markets(client, listings)


async def _in_order[Item](work: Callable[[Item], Awaitable[object]], items: Sequence[Item]) -> None:
    """Do as `each_after_first`, but begin nothing once a failure is known."""
    has_failed = False

    async def attempt(item: Item) -> None:
        nonlocal has_failed
        try:
            if not has_failed:
                await work(item)
        except Exception:
            has_failed = True
            raise

    await each_after_first(attempt, items)


async def _create_markets(client: Client, listings: Sequence[Listing]) -> None:
    runs: list[list[tuple[Listing, MarketPlan]]] = [[]]
    for listing in listings:
        # No other market may take the place of the first, which is "Other" in a tournament.
        if listing.plan.spares:
            runs.append([])
        runs[-1] += [(listing, market) for market in listing.missing]
    for run in runs:
        await _in_order(lambda missing: _create_market(client, *missing), run)


async def _create_market(client: Client, listing: Listing, market: MarketPlan) -> None:
    plan, event = listing.plan, listing.event
    assert event is not None
    key = market_key(plan, market)
    if market.rule is not None:
        key = key_with_rule(event.name, market.name, market.rule)
        listing.safeguarded.add(market.name)
    reply = await client.admin.create_market(
        event.number,
        "" if market in plan.spares else market.name,
        tick=market.terms.tick,
        taker_fee_bps=market.terms.taker_fee_bps,
        maker_fee_bps=market.terms.maker_fee_bps,
        key=key,
    )
    record = await client.queries.market_by_key(key, of_staff=is_staff(client))
    assert record is not None
    require_same_market(market, event, record)
    has_existed = bool(reply.filled)
    if not has_existed:
        listing.created.add(market.name)
    if not has_existed or await is_unfinished(client, record):
        listing.unfinished.add(market.name)
    listing.markets[market.name] = record


def describe(
    transaction: Transaction, cluster_id: bytes, listing: Listing, pictures: dict[str, bytes]
) -> None:
    """Write the texts that the catalogue lacks, for an event whose markets exist."""
    event = listing.event
    assert event is not None
    records = {one.number: one for one in listing.markets.values()}
    subjects = Subjects(cluster_id, {event.number: event}, records)
    _clear_inherited(transaction, listing, subjects)
    _keep_fingerprint(transaction, listing.plan, event, subjects)
    for begun in listing.plan.markets:
        # An earlier release may have written the texts, and ended before the log had their hash.
        if begun.name in listing.unfinished and begun.name in listing.safeguarded:
            entry = own_entry(
                transaction, Kind.MARKET, listing.markets[begun.name].number, subjects
            )
            earlier = sold_rules(listing.plan, begun, names_line=False)
            if entry.get("title") and entry["rules"] == earlier:
                listing.without_line.add(begun.name)
    plan = listing.sold
    for market in (None, *plan.markets):
        key = (Kind.EVENT.value, event.number)
        if market is not None:
            key = (Kind.MARKET.value, listing.markets[market.name].number)
        planned, picture = planned_entry(plan, market), pictures.get((market or plan).texts.picture)
        add_texts(transaction, key, subjects, planned, picture, is_original=not listing.is_by_hand)
        if external_id := (market or plan).external_id:
            keep_external_id(transaction, Kind(key[0]), key[1], subjects, external_id)
        if market is not None:
            show_repair(transaction, key[1], subjects, market)


def _clear_inherited(transaction: Transaction, listing: Listing, subjects: Subjects) -> None:
    """Empty the entries of a namesake with another ID, whose numbers a restore has given away."""
    assert listing.event is not None
    entry = own_entry(transaction, Kind.EVENT, listing.event.number, subjects)
    is_new = not listing.is_by_hand and listing.unfinished >= listing.markets.keys()
    is_other = is_new and external_id_in(entry) != listing.plan.external_id
    inherited = [(Kind.EVENT, listing.event.number, entry)] * is_other
    for market in (one for one in listing.plan.markets if one.name in listing.unfinished):
        number = listing.markets[market.name].number
        entry = own_entry(transaction, Kind.MARKET, number, subjects)
        if is_other or external_id_in(entry) != market.external_id:
            inherited.append((Kind.MARKET, number, entry))
    for kind, number, entry in inherited:
        if entry:
            empty = dict.fromkeys(entry, "")
            write_entry(transaction, kind, number, empty, subjects, is_original=True)


def fingerprint_label(plan: EventPlan) -> str:
    """Return where the catalogue keeps an event's fingerprint. A lost namesake's is elsewhere."""
    return f"fingerprint:{plan.external_id}"


def _keep_fingerprint(
    transaction: Transaction, plan: EventPlan, event: EventRecord, subjects: Subjects
) -> None:
    """Of two different requests with one ID, only the first gets past this and opens markets."""
    if plan.fingerprint:
        label = fingerprint_label(plan)
        kept = kept_label(own_entry(transaction, Kind.EVENT, event.number, subjects), label)
        if kept not in {"", plan.fingerprint}:
            raise other_request(plan, event, "other content")
        keep_label(transaction, Kind.EVENT, event.number, subjects, label, plan.fingerprint)


class _Exchange:
    """What finishing a market must know of the exchange. Markets share these queries."""

    def __init__(self, client: Client, status: StatusRecord, *, is_real: bool) -> None:
        self.client, self.status, self.is_real = client, status, is_real
        self._asking, self._answers = asyncio.Lock(), 0

    async def now_ns(self) -> int:
        """Return the log's time, from an answer that has come since the call."""
        answers = self._answers
        async with self._asking:
            if answers == self._answers:
                self.status = await self.client.queries.status(linearizable=True)
                self._answers += 1
        return self.status.stamp_ns


async def finish(client: Client, *listings: Listing) -> None:
    """Give the new markets their terms and times, and open those that are due."""
    if not any(listing.unfinished for listing in listings):
        return
    status, is_real = await together(
        client.queries.status(linearizable=True), has_real_money(client)
    )
    exchange = _Exchange(client, status, is_real=is_real)

    async def finish_market(listing: Listing, market: MarketPlan) -> None:
        number = listing.markets[market.name].number
        try:
            await _set_terms(exchange, number, market, is_new=market.name in listing.created)
            await _set_times(exchange, number, market, opens=market not in listing.plan.spares)
        except RejectedError:
            found = await client.queries.market(number)
            if found is None or await is_unfinished(client, found):
                raise  # Otherwise another program was first, or the timer opens it.
        listing.unfinished.remove(market.name)

    async def finish_event(listing: Listing) -> None:
        unfinished = [one for one in listing.sold.with_spares if one.name in listing.unfinished]
        await each_after_first(partial(finish_market, listing), unfinished)

    await each(finish_event, listings)


async def withdraw(client: Client, number: int) -> bool:
    """Keep a market from opening; return whether it was going to. It still closes on time."""
    market, times = await client.queries.market(number), await client.queries.market_times(number)
    if market is None or market.state != MarketState.CREATED or not (times and times.opens_at_ns):
        return False
    try:
        await client.admin.set_market_times(number, closes_at_ns=times.closes_at_ns)
    except RejectedError:
        found = await client.queries.market(number)
        if found is not None and found.state == MarketState.CREATED:
            raise
        return False  # Its timer was first.
    return True


async def _set_minimums(exchange: _Exchange, number: int, market: MarketPlan) -> None:
    client, terms = exchange.client, market.terms
    is_usual = not terms.is_minimum_given and exchange.is_real
    min_lots = MIN_LOTS if is_usual else terms.min_lots
    if min_lots or terms.min_value:
        known, rules = await market_with_rules(client, number)
        wanted = rules._replace(min_lots=min_lots, min_value=terms.min_value)
        if wanted != rules:
            await give_grid(client, number, known.tick, wanted)


async def _set_terms(exchange: _Exchange, number: int, market: MarketPlan, *, is_new: bool) -> None:
    client, status = exchange.client, exchange.status
    delay_ns = market.taker_delay_ns(status.stamp_ns)
    least_seconds = status.limits[Limit.CHALLENGE_SECONDS]
    if (0 if is_new else await client.queries.taker_delay(number)) != delay_ns:
        await client.admin.set_taker_delay(number, delay_ns)
    await _set_minimums(exchange, number, market)
    await client.admin.set_market_terms(
        number,
        challenge_seconds=max(least_seconds, market.terms.challenge_ns // NANOSECONDS_PER_SECOND),
        quorum=market.terms.quorum or None,
        rules_hash=rules_hash(market.texts.rules),
    )


async def _set_times(exchange: _Exchange, number: int, market: MarketPlan, *, opens: bool) -> None:
    client = exchange.client
    for margin in _MARGINS_SECONDS:
        now_ns = await exchange.now_ns()
        soon_ns = now_ns + margin * NANOSECONDS_PER_SECOND
        # Even a market that opens at once gets an opening time: this program may end right here.
        opens_ns, closes_ns = max(market.opens_ns, soon_ns) if opens else 0, market.closes_ns
        if closes_ns and closes_ns <= max(opens_ns, soon_ns):
            opens_ns, closes_ns = 0, soon_ns  # It is over. Once it is closed, it can be resolved.
        starts_ns = market.starts_ns if soon_ns < market.starts_ns != closes_ns else 0
        try:
            await client.admin.set_market_times(
                number, opens_at_ns=opens_ns, closes_at_ns=closes_ns, starts_at_ns=starts_ns
            )
        except RejectedError as error:
            if error.code is Code.TIMES_INVALID and margin != _MARGINS_SECONDS[-1]:
                continue
            raise
        if opens_ns and market.opens_ns <= now_ns:
            with suppress(RejectedError):  # Its timer was first, or opens it after a pause.
                await client.admin.open_market(number)
        return
