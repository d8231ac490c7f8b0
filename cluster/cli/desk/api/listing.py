"""Lists the event of a request, exactly once however often that is sent."""

import asyncio
from dataclasses import replace
from functools import partial
from typing import Final

import msgspec
from blake3 import blake3

from quorumbook.client.market_rules import rules_hash
from quorumbook.client.pipelining import each
from quorumbook.cluster.cli.desk.api.bodies import Columns, NewEvent, NewMarket, PlannedMarket
from quorumbook.cluster.cli.desk.api.errors import ApiError
from quorumbook.cluster.cli.desk.api.events import time_of
from quorumbook.cluster.runtime.catalogue.notes import kept_label
from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.cluster.services.markets.edited_rows import OVER, other_columns
from quorumbook.cluster.services.markets.file import read_form
from quorumbook.cluster.services.markets.importing import Import
from quorumbook.cluster.services.markets.life.listings import preview_listing
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.reviews import staff_window
from quorumbook.cluster.services.markets.listing import (
    Listing,
    fingerprint_label,
    market_key,
    other_request,
)
from quorumbook.cluster.services.markets.maker.log_terms import first_offers
from quorumbook.cluster.services.markets.model import MarketPlan
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_NAME: Final = "the request"
"""Messages call its markets lines, as in a file."""


async def plan_listing(office: Office, wanted: NewEvent, currency: str) -> Import:
    """Return what is left to do for a request. Raises ExternalIdError, and what a preview does."""
    rows = _rows(wanted)
    file = read_form(rows, _NAME)
    (plan,) = file.events
    if not plan.external_id:
        raise ApiError("invalid_request", "; ".join(file.notes))
    # Of the texts as they were sent, so "in 30d" is the same request on the next day.
    digest = blake3(msgspec.json.encode(rows, order="sorted")).hexdigest(length=16)
    file = replace(file, events=(replace(plan, fingerprint=digest),))
    planned = await preview_listing(office, file, currency=currency)
    (listing,) = planned.listings
    if await _is_repeat(office, listing) and not listing.missing and not listing.unfinished:
        planned.notes.clear()  # They tell how to edit a file, and what has happened since.
    return planned


async def planned_markets(office: Office, listing: Listing) -> list[PlannedMarket]:
    """Return the markets of a request as they were understood."""
    least, offers = await staff_window(office), first_offers(listing.plan)
    return [
        PlannedMarket(
            market.external_id or None,
            market.title,
            market.name not in listing.markets,
            market.texts.rules,
            time_of(market.opens_ns),
            time_of(market.starts_ns),
            time_of(market.closes_ns),
            offers[market.name][0] if market.name in offers else None,
            market.terms.liquidity,
            market.terms.taker_fee_bps,
            market.terms.maker_fee_bps,
            max(least, market.terms.challenge_ns // NANOSECONDS_PER_SECOND),
        )
        for market in listing.plan.markets
    ]


def _rows(wanted: NewEvent) -> list[dict[str, str]]:
    shared = _cells(wanted) | {
        "event": wanted.title,
        "event_external_id": wanted.external_id,
        "exclusive": "yes" * wanted.exclusive,
        "spare": "" if wanted.spare is None else str(wanted.spare),
    }
    rows = [
        shared | _cells(market) | {"market": market.title, "external_id": market.external_id or ""}
        for market in wanted.markets or [NewMarket(wanted.title, wanted.external_id)]
    ]
    return [{column: text for column, text in row.items() if text} for row in rows]


def _cells(given: Columns) -> dict[str, str]:
    return {name: text for name in Columns.__struct_fields__ if (text := getattr(given, name))}


async def _is_repeat(office: Office, listing: Listing) -> bool:
    """Return whether the event exists. Raises ExternalIdError if it was listed otherwise.

    The catalogue's fingerprint covers everything, and stays right when people postpone the event.
    A crash may have come before it, or a file may have listed the event. Then the log decides.
    """
    plan, event = listing.plan, listing.event
    if event is None:
        return False
    entries = await asyncio.to_thread(office.catalogue.entries, office.subjects([event], ()))
    kept = kept_label(entries.get((Kind.EVENT.value, event.number), {}), fingerprint_label(plan))
    if kept not in {"", plan.fingerprint}:
        raise other_request(plan, event, "other content")
    is_complete = len(listing.markets) > len(listing.unfinished)
    if (not kept and event.markets > len(listing.markets)) or (is_complete and listing.missing):
        raise other_request(plan, event, "other markets")
    existing = [one for one in plan.markets if one.name in listing.markets]
    compare = partial(_differences, office, listing, is_vouched=bool(kept))
    for columns in await each(compare, existing):
        if columns:
            raise other_request(plan, event, f"other values of {', '.join(sorted(columns))}")
    return True


async def _differences(
    office: Office, listing: Listing, market: MarketPlan, *, is_vouched: bool
) -> set[str]:
    found, terms = listing.markets[market.name], market.terms
    key = market_key(listing.plan, market)
    holder = await office.queries.market_by_key(key, of_staff=True)
    differs = {"external_id": holder is None or holder.number != found.number}
    columns: set[str] = set()
    if not is_vouched:
        differs["tick"] = found.tick != terms.tick
        fees = found.taker_fee_bps, found.maker_fee_bps
        differs["fees"] = fees != (terms.taker_fee_bps, terms.maker_fee_bps)
    if not is_vouched and market.name not in listing.unfinished:
        sold = await office.queries.market_terms(found.number)
        differs["rules"] = sold is not None and sold.rules_hash != rules_hash(market.texts.rules)
        if found.state not in OVER:
            columns = await other_columns(office.client, market, found)
    return columns | {name for name, is_other in differs.items() if is_other}
