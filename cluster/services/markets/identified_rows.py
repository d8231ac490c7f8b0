"""Compares rows that have an external ID with what the log has under that ID or their title."""

from dataclasses import replace

from quorumbook.client import Client
from quorumbook.client.market_rules import key_number
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.runtime.venue.roles import is_staff
from quorumbook.cluster.services.markets.listing import (
    Listing,
    market_key,
    require_same_event,
    require_same_market,
    survey,
)
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan


async def with_checked_ids(client: Client, listing: Listing, notes: list[str]) -> Listing:
    """Return a listing without the IDs that come too late. Raises ExternalIdError."""
    plan = listing.plan
    if may_be_older(listing):
        found = await client.queries.event_by_key(name_key(plan.name), of_staff=is_staff(client))
        if found and (older := await as_older_event(client, plan, found, notes, is_by_hand=False)):
            return older
    if listing.event:
        require_same_event(plan, listing.event)
    markets = [await _checked(client, listing, market, notes) for market in plan.markets]
    listing.plan = replace(plan, markets=tuple(markets))
    return listing


def may_be_older(listing: Listing) -> bool:
    """Return whether a file may have got an event's ID only after the event was listed.

    Such an event must not be listed again, least of all if its result is known.
    """
    return listing.event is None and bool(listing.plan.external_id) and not listing.plan.fingerprint


async def as_older_event(
    client: Client, plan: EventPlan, namesake: EventRecord, notes: list[str], *, is_by_hand: bool
) -> Listing | None:
    """Return the listing of a namesake that has some of the rows' markets, and has no ID."""
    listing = await survey(client, replace(plan, external_id=""), namesake)
    listing.is_by_hand = is_by_hand
    first = next((market for market in plan.markets if market.name in listing.markets), None)
    if first is None:
        return None
    terms = await client.queries.market_terms(listing.markets[first.name].number)
    by_title = _without_ids(replace(plan, name=namesake.name), first)
    if is_by_hand and terms and abs(terms.key) not in {0, by_title}:
        return None
    if listing.missing:
        raise listing.missing[0].place.conflict(
            "event_external_id",
            f"event {namesake.number} was listed under this title without an ID, and lacks this "
            "market. To add it there, remove the event's ID. For a new event, change the title",
        )
    notes.append(_too_late(first, f"event {namesake.number}"))
    return await with_checked_ids(client, listing, notes)


def _without_ids(event: EventPlan, market: MarketPlan) -> int:
    return key_number(market_key(replace(event, external_id=""), replace(market, external_id="")))


async def _checked(
    client: Client, listing: Listing, market: MarketPlan, notes: list[str]
) -> MarketPlan:
    if not market.external_id:
        return market
    key = market_key(listing.plan, market)
    if holder := await client.queries.market_by_key(key, of_staff=is_staff(client)):
        require_same_market(market, listing.event, holder)
    if holder or (namesake := listing.markets.get(market.name)) is None:
        return market
    terms = await client.queries.market_terms(namesake.number)
    plain = replace(market, external_id="")
    if terms and abs(terms.key) not in {0, key_number(market_key(listing.plan, plain))}:
        raise market.place.conflict(
            "external_id",
            f"market {namesake.number} of this event has this title and another ID. To list the "
            "title again, give the row an `event_external_id` of its own",
        )
    notes.append(_too_late(market, f"market {namesake.number}"))
    return plain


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
