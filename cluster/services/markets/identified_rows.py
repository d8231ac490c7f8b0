"""Compares rows that have an external ID with what the log has under that ID or their title."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from quorumbook.client import Client
from quorumbook.client.market_rules import key_number
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.catalogue.external_ids import external_id_in
from quorumbook.cluster.runtime.catalogue.tables import Subjects
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.runtime.venue.roles import is_staff
from quorumbook.cluster.services.markets.listing import (
    SURVEYED_AT_ONCE,
    Listing,
    market_key,
    require_same_event,
    require_same_market,
    survey,
)
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.cluster.services.markets.texts import CatalogueAccess


async def with_checked_ids(client: Client, listing: Listing, notes: list[str]) -> Listing:
    """Return a listing without the IDs that come too late. Raises ExternalIdError."""
    plan = listing.plan
    if may_be_older(listing):
        found = await client.queries.event_by_key(name_key(plan.name), of_staff=is_staff(client))
        if found and (older := await as_older_event(client, plan, found, notes, is_by_hand=False)):
            return older
    if listing.event:
        require_same_event(plan, listing.event)
    checked = await each(partial(_checked, client, listing), plan.markets, SURVEYED_AT_ONCE)
    notes += [note for _, note in checked if note]
    listing.plan = replace(plan, markets=tuple(market for market, _ in checked))
    return listing


def may_be_older(listing: Listing) -> bool:
    """Return whether a file may have got an event's ID only after the event was listed.

    Such an event must not be listed again, least of all if its result is known.
    """
    return listing.event is None and bool(listing.plan.external_id) and not listing.plan.fingerprint


async def as_older_event(
    client: Client, plan: EventPlan, namesake: EventRecord, notes: list[str], *, is_by_hand: bool
) -> Listing | None:
    """Return the listing of a namesake that has no ID. It must have all of the rows' markets."""
    listing = await survey(client, replace(plan, external_id=""), namesake)
    listing.is_by_hand = is_by_hand
    first = next((market for market in plan.markets if market.name in listing.markets), None)
    if first and is_by_hand:
        terms = await client.queries.market_terms(listing.markets[first.name].number)
        by_title = _without_ids(replace(plan, name=namesake.name), first)
        if terms and abs(terms.key) not in {0, by_title}:
            return None
    if listing.missing:
        raise listing.missing[0].place.conflict(
            "event_external_id",
            f"event {namesake.number} was listed under this title without an ID, and lacks this "
            "market. For a corrected title, write the first under `market_was` and `event_was`. "
            "To add the market there, remove the event's ID. For a new event, change the title",
        )
    notes.append(_too_late(plan.markets[0], f"event {namesake.number}"))
    return await with_checked_ids(client, listing, notes)


async def namesakes_with_other_ids(
    client: Client,
    listings: Sequence[Listing],
    catalogue: CatalogueAccess,
    before: Sequence[EventPlan],
) -> list[str]:
    """Return a note for each new event whose title has another ID. Raises ExternalIdError.

    An ID that a spreadsheet has changed or lost must not list its question again. A weekly game
    differs from that by its close. The catalogue can only cause a refusal here.
    """
    new = [one.plan for one in listings if one.event is None and not one.plan.fingerprint]
    if not new:
        return []
    names, of_staff = {name_key(plan.name) for plan in new}, await client.queries.staff_events()
    events = {
        event.number: event
        for event in await client.queries.events(archived=False)
        if name_key(event.name) in names and (event.number in of_staff) == is_staff(client)
    }
    subjects = Subjects(client.cluster_id, events, {})
    entries = await asyncio.to_thread(catalogue.entries, subjects) if events else {}
    namesakes: dict[str, list[tuple[int, str]]] = {}
    for (_, number), entry in sorted(entries.items()):
        if other := external_id_in(entry):
            namesakes.setdefault(name_key(events[number].name), []).append((number, other))
    kept = {one.plan.identity for one in listings}
    left = {_dated(old): old.external_id for old in before if old.identity not in kept}
    notes = []
    for plan in new:
        place, others = plan.markets[0].place, namesakes.get(name_key(plan.name), [])
        first_id = left.get(_dated(plan), "")
        for number, other in others:
            if not plan.external_id or await _closes_alike(client, plan, number):
                first_id = other
        if first_id:
            raise place.conflict(
                "external_id",
                f"this question was listed with the ID {first_id}: give the row that ID again. A "
                "new event needs a new ID, and another title or close",
            )
        if others:
            notes.append(
                f"{place.of('external_id')}: event {others[-1][0]} has this title under another "
                "ID, so this is one more"
            )
    return notes


def _dated(plan: EventPlan) -> tuple[str, frozenset[tuple[str, int]]]:
    return name_key(plan.name), frozenset(
        (name_key(one.name), one.closes_ns) for one in plan.markets
    )


async def _closes_alike(client: Client, plan: EventPlan, event: int) -> bool:
    closes = {name_key(market.name): market.closes_ns for market in plan.markets}
    markets = await client.queries.markets(event)
    all_times = await each(client.queries.market_times, [market.number for market in markets])
    for market, times in zip(markets, all_times, strict=True):
        if times and times.closes_at_ns and closes.get(name_key(market.name)) == times.closes_at_ns:
            return True
    return False


def _without_ids(event: EventPlan, market: MarketPlan) -> int:
    return key_number(market_key(replace(event, external_id=""), replace(market, external_id="")))


async def _checked(client: Client, listing: Listing, market: MarketPlan) -> tuple[MarketPlan, str]:
    """Return a market as it is, or without its ID and with a note that says why."""
    if not market.external_id:
        return market, ""
    key = market_key(listing.plan, market)
    if holder := await client.queries.market_by_key(key, of_staff=is_staff(client)):
        require_same_market(market, listing.event, holder)
    if holder or (namesake := listing.markets.get(market.name)) is None:
        return market, ""
    terms = await client.queries.market_terms(namesake.number)
    plain = replace(market, external_id="")
    if terms and abs(terms.key) not in {0, key_number(market_key(listing.plan, plain))}:
        raise market.place.conflict(
            "external_id",
            f"market {namesake.number} of this event has this title and another ID. To list the "
            "title again, give the row an `event_external_id` of its own",
        )
    return plain, _too_late(market, f"market {namesake.number}")


def _too_late(market: MarketPlan, subject: str) -> str:
    return (
        f"{market.place.of('external_id')}: {subject} was listed under this title without an "
        "external ID, and cannot get one later. For a new one, give the row another title"
    )


def row_of_key(
    rows: list[tuple[MarketPlan, EventPlan]], stored: int
) -> tuple[MarketPlan, EventPlan] | None:
    """Return which of the rows with the same titles a market with this key was listed from."""
    for market, event in rows:
        keys = (market_key(event, one) for one in (market, replace(market, external_id="")))
        if stored in map(key_number, keys):
            return market, event
    market, event = rows[0]
    return rows[0] if stored in {0, _without_ids(event, market)} else None
