"""Compares rows that have an external ID with what the log has under that ID or their title."""

import time
from dataclasses import replace

from quorumbook.client import Client
from quorumbook.client.market_rules import key_number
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
    """Return a listing without the IDs that come too late. Raises ExternalIdError.

    A file may get its IDs after its markets were listed. Those must not be listed a second time.
    """
    plan = listing.plan
    if plan.external_id and listing.event is None and not plan.fingerprint:
        by_title = await survey(client, replace(plan, external_id=""))
        if by_title.markets and not _is_repeat(plan, by_title):
            listing = by_title
            assert listing.event is not None
            notes.append(_too_late(plan.markets[0], f"event {listing.event.number}"))
    if listing.event:
        require_same_event(listing.plan, listing.event)
    markets = [await _checked(client, listing, market, notes) for market in plan.markets]
    listing.plan = replace(listing.plan, markets=tuple(markets))
    return listing


def _is_repeat(plan: EventPlan, earlier: Listing) -> bool:
    """Return whether the rows name a date in the future, while the earlier event is paid."""
    assert earlier.event is not None
    return earlier.event.settled == earlier.event.markets and all(
        market.closes_ns > time.time_ns() and "closes" not in market.spans
        for market in plan.markets
    )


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
        if stored == key_number(market_key(event, market)):
            return market, event
    market, event = rows[0]
    by_title = market_key(replace(event, external_id=""), replace(market, external_id=""))
    return rows[0] if stored in {0, key_number(by_title)} else None
