"""Imports the rows of a markets file: checks all of them, then adds what is missing."""

import asyncio
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import takewhile
from typing import Final

from quorumbook.client import Client, ClientError
from quorumbook.client.pipelining import each, each_after_first
from quorumbook.client.record_types.records import EventRecord, StatusRecord
from quorumbook.cluster.runtime.catalogue.external_ids import external_id_in
from quorumbook.cluster.runtime.catalogue.questions import is_question
from quorumbook.cluster.runtime.catalogue.tables import Entry, Key, Kind, Subjects
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.runtime.venue.real_markets import NEEDS_CLOSING, has_real_money
from quorumbook.cluster.runtime.venue.roles import is_staff
from quorumbook.cluster.runtime.venue.trading_rules import require_known_rules
from quorumbook.cluster.services.markets import listing as steps
from quorumbook.cluster.services.markets.corrected_titles import LeftTitles, unserved_rows
from quorumbook.cluster.services.markets.edited_rows import ignored_edits, refuse_edited_curves
from quorumbook.cluster.services.markets.edited_rules import refuse_edited_rules
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.identified_rows import (
    as_older_event,
    may_be_older,
    namesakes_with_other_ids,
    with_checked_ids,
)
from quorumbook.cluster.services.markets.listing import Listing
from quorumbook.cluster.services.markets.maker.log_terms import fund
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.cluster.services.markets.pictures import load_pictures
from quorumbook.cluster.services.markets.resolvers.trials import try_new_sources
from quorumbook.cluster.services.markets.series import is_period
from quorumbook.cluster.services.markets.source import repair_text, require_test_money
from quorumbook.cluster.services.markets.subsidy_warnings import subsidy_warnings
from quorumbook.cluster.services.markets.texts import CatalogueAccess, is_corrected, planned_entry
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_MARKETS_AT_ONCE: Final = 128
"""A failure leaves about so many unfinished, until the import is repeated."""


@dataclass(slots=True)
class Import:
    """What an import will do."""

    cluster_id: bytes
    listings: list[Listing]
    notes: list[str]
    pictures: dict[str, bytes] = field(default_factory=dict)
    unserved: list[str] = field(default_factory=list)
    """The notes about rows that resolvers and the market maker would not find."""
    missing_cash: int = 0
    """The deposit that the exchange's maker needs with the new rows, if a preview has asked."""

    @property
    def new(self) -> list[tuple[EventPlan, MarketPlan]]:
        """The markets that do not exist yet, each with its event."""
        return [(listing.plan, market) for listing in self.listings for market in listing.missing]

    @property
    def liquidity(self) -> int:
        """The most that the maker may lose in them."""
        return sum(
            market.terms.liquidity for event, market in self.new if market not in event.spares
        )

    def summary(self, verb: str, currency: str = "USDC") -> str:
        """Return a line that counts the markets. Call it before the import runs."""
        parts = [f"markets that exist: {sum(len(one.markets) for one in self.listings):,}"]
        if unfinished := sum(len(one.unfinished) for one in self.listings):
            parts.append(f"of them left unfinished by an earlier import: {unfinished:,}")
        parts.append(f"{verb}: {len(self.new):,}")
        if self.liquidity:
            parts.append(f"the market maker may lose {usdc(self.liquidity)} {currency} in these")
        return "; ".join(parts)


async def plan_import(
    client: Client, file: MarketsFile, catalogue: CatalogueAccess, before: MarketsFile | None = None
) -> Import:
    """Compare a file with the cluster and its earlier version. Raises MarketsFileError."""
    status = await client.queries.status(linearizable=True)
    await require_known_rules(client.queries)
    running = await refuse_edited_rules(client, file, catalogue)
    listings = await each(partial(steps.survey, client), file.events, steps.SURVEYED_AT_ONCE)
    notes = list(file.notes)
    check_ids = partial(with_checked_ids, client, notes=notes)
    listings = await each(check_ids, listings, steps.SURVEYED_AT_ONCE)
    planned = Import(client.cluster_id, listings, notes)
    if any(_is_sought_by_title(one) or may_be_older(one) for one in listings):
        if not is_staff(client):
            await _find_by_title(client, planned, catalogue)
        planned.notes += await _namesakes(client, listings)
        earlier = before.events if before else ()
        planned.notes += await namesakes_with_other_ids(client, listings, catalogue, earlier)
    entries = await _match_titles(client, planned, catalogue)
    refuse_edited_curves(listings, before)
    planned.unserved = list(unserved_rows(listings))
    for one in listings:
        _check_event(one, status)
    new = [market for one in listings for market in one.missing]
    undated = [market for market in new if "closes" in market.omitted]
    if undated and await has_real_money(client):
        raise undated[0].place.error("closes", NEEDS_CLOSING)
    samples = [market for one in file.series for market in one.event(0).markets]
    samples += [
        MarketPlan("", "", one.terms, texts=one.texts, place=one.place) for one in file.matches
    ]
    await check_terms(client, [*new, *samples], status)
    await _check_room(client, new, status)
    selling = {one.event.period.series for one in running if one.event.period}
    planned.notes += await try_new_sources(file, new, selling)
    planned.notes += subsidy_warnings(file, new)
    planned.notes += await _other_delays(client, listings)
    planned.notes += await _other_minimums(client, listings)
    planned.notes += [*_differences(listings, entries), *planned.unserved]
    planned.notes += await ignored_edits(client, listings, before)
    wanted = [market for one in listings for market in _without_picture(one, entries)]
    planned.pictures, failed = await asyncio.to_thread(load_pictures, [*wanted, *samples])
    planned.notes += failed
    return planned


async def run_import(
    client: Client,
    planned: Import,
    catalogue: CatalogueAccess,
    progress: Callable[[str], None],
    *,
    funds_maker: bool = False,
) -> None:
    """Add what is missing. The texts are in the catalogue before a market opens.

    `funds_maker` writes the maker's terms into the log, for a file that the maker does not have.
    Those of a tournament with spare places always go there, because no file names its late teams.
    """
    await asyncio.to_thread(catalogue.prepare)

    def describe(listings: Sequence[Listing]) -> None:
        with catalogue.writing() as transaction:
            for one in listings:
                steps.describe(transaction, planned.cluster_id, one, planned.pictures)

    async def finish(listings: Sequence[Listing]) -> None:
        await asyncio.to_thread(describe, listings)
        funded = [one for one in listings if one.unfinished and (funds_maker or one.plan.spares)]
        await each_after_first(partial(fund, client), funded)
        await steps.finish(client, *listings)

    count = 0
    for listings in _batches(planned.listings):
        count += len(listings)
        progress(f"event {count:,} of {len(planned.listings):,}: {listings[-1].plan.title}")
        try:
            await steps.create(client, *listings)
        except Exception:
            with suppress(ClientError):  # The first error has the cause.
                await finish([*takewhile(lambda one: not one.missing, listings)])
            raise
        await finish(listings)


def _batches(listings: Sequence[Listing]) -> Iterator[list[Listing]]:
    """Yield the events that share their round trips, in the order of the file."""
    batch: list[Listing] = []
    markets = 0
    for one in listings:
        batch.append(one)
        markets += len(one.plan.with_spares)
        if markets >= _MARKETS_AT_ONCE:
            yield batch
            batch, markets = [], 0
    if batch:
        yield batch


def _is_sought_by_title(listing: Listing) -> bool:
    return listing.event is None and not listing.plan.external_id


async def _namesakes(client: Client, listings: list[Listing]) -> list[str]:
    """Return a note for each new event whose title the other of staff and operators is using.

    Neither takes over the other's event. A refusal would let staff hold up the operators' file.
    """
    of_staff = await client.queries.staff_events()
    if not of_staff and not is_staff(client):
        return []
    others = {
        name_key(event.name): event.number
        for event in await client.queries.events(archived=False)
        if (event.number in of_staff) != is_staff(client) and event.settled < event.markets
    }
    who = "operators" if is_staff(client) else "staff"
    return [
        f"{listing.plan.markets[0].place.of('event')}: {who} have listed event {number} under this "
        "title, so there will be two"
        for listing in listings
        if _is_sought_by_title(listing) and (number := others.get(name_key(listing.plan.name)))
    ]


async def check_terms(client: Client, markets: list[MarketPlan], status: StatusRecord) -> None:
    """Raise MarketsFileError for terms that this cluster would refuse."""
    vault, limits = await client.vault.state(), status.limits
    for market in markets:
        terms, error = market.terms, market.place.error
        if max(terms.taker_fee_bps, terms.maker_fee_bps) > limits[Limit.FEE_BPS]:
            raise error("fees", f"the exchange allows up to {limits[Limit.FEE_BPS]} bps")
        least_seconds, least_quorum = limits[Limit.CHALLENGE_SECONDS], limits[Limit.RESOLVER_QUORUM]
        if terms.is_challenge_given and terms.challenge_ns < least_seconds * NANOSECONDS_PER_SECOND:
            raise error(
                "challenge",
                f"the exchange needs at least {least_seconds}s, its `challenge_seconds`",
            )
        if 0 < terms.quorum < least_quorum:
            raise error("quorum", f"the exchange needs at least {least_quorum}")
        try:
            if market.rule is not None:
                require_test_money(market.rule.source, vault.chain_id if vault else None)
        except ValueError as reason:
            raise error("source", str(reason)) from reason


async def _find_by_title(client: Client, planned: Import, catalogue: CatalogueAccess) -> None:
    """Find the events that were created by hand, or whose title was corrected."""
    events = {
        one.number: one
        for one in await client.queries.events()
        if not is_period(one.name) and not is_question(one.name)
    }
    for number in await client.queries.staff_events():
        events.pop(number, None)
    entries = await asyncio.to_thread(catalogue.entries, Subjects(planned.cluster_id, events, {}))
    taken = {one.event.number for one in planned.listings if one.event}
    with_id = {number for (_, number), entry in entries.items() if external_id_in(entry)}
    named: dict[str, EventRecord] = {}
    for number, event in events.items():
        if number not in taken:
            title = entries.get((Kind.EVENT.value, number), {}).get("title", "")
            named[name_key(event.name)] = named[name_key(title)] = event
    for index, one in enumerate(planned.listings):
        found = named.get(name_key(one.plan.name)) or named.get(name_key(one.plan.title))
        if _is_sought_by_title(one) and found:
            surveyed = await steps.survey(client, one.plan, found)
            planned.listings[index] = await with_checked_ids(client, surveyed, planned.notes)
            taken.add(found.number)
        elif may_be_older(one) and found and found.number not in with_id:
            older = await as_older_event(client, one.plan, found, planned.notes, is_by_hand=True)
            planned.listings[index] = older or one
            taken.add(found.number)
    left = {
        number: entries.get((Kind.EVENT.value, number), {}).get("title") or event.name
        for number, event in events.items()
        if number not in taken and number not in with_id and event.settled < event.markets
    }
    titles = LeftTitles(left)
    for one in planned.listings:
        if one.event is None and not one.plan.fingerprint:
            titles.refuse_typo(one.plan.markets[0].place, "event", one.plan.title)


async def _match_titles(
    client: Client, planned: Import, catalogue: CatalogueAccess
) -> dict[Key, Entry]:
    """Find the markets whose title was corrected; return the entries of all that exists."""
    events = {one.event.number: one.event for one in planned.listings if one.event}
    markets = {found.number: found for one in planned.listings for found in one.markets.values()}
    growing = [one.event.number for one in planned.listings if one.event and one.missing]
    others = dict(zip(growing, await each(client.queries.markets, growing), strict=True))
    markets |= {found.number: found for records in others.values() for found in records}
    subjects = Subjects(planned.cluster_id, events, markets)
    entries = await asyncio.to_thread(catalogue.entries, subjects)
    for one in planned.listings:
        taken = {found.number for found in one.markets.values()}
        titled = {
            name_key(entries.get((Kind.MARKET.value, found.number), {}).get("title", "")): found
            for found in others.get(one.event.number if one.event else 0, ())
            if found.number not in taken
        }
        for market in () if one.plan.fingerprint else one.missing:
            if market.title and (found := titled.get(name_key(market.title))):
                if market.external_id:  # The catalogue has no say in what an ID means.
                    raise market.place.conflict(
                        "external_id",
                        f'market {found.number} has this title; write "{found.name}" in a column '
                        "market_was",
                    )
                one.markets[market.name] = found
                taken.add(found.number)
        left = {
            found.number: entries.get((Kind.MARKET.value, found.number), {}).get("title")
            or found.name
            for found in others.get(one.event.number if one.event else 0, ())
            if found.number not in taken and found.state not in RESOLVED
        }
        titles, missing = LeftTitles(left), one.missing
        for market in missing:
            if not one.plan.fingerprint:
                titles.refuse_typo(market.place, "market", market.title)
        planned.notes += [
            f'market {number}, "{title}", is not in the file; `market_was` marks a corrected title'
            for number, title in left.items()
            if missing
        ]
    return entries


def _check_event(one: Listing, status: StatusRecord) -> None:
    for market in one.missing:
        if market.closes_ns and market.closes_ns <= time.time_ns():
            raise market.place.error("closes", f"{at_text(market.closes_ns)} has passed")
    if not one.missing:
        return
    error, event = one.missing[0].place.error, one.event
    if event and event.exclusive and event.started:
        raise error(
            "market",
            f"event {event.number} is exclusive and has opened, so it takes no more markets",
        )
    if event and bool(event.exclusive) != one.plan.exclusive:
        kind = "exclusive" if event.exclusive else "not exclusive"
        raise error("exclusive", f"event {event.number} exists and is {kind}")
    most = status.limits[Limit.MARKETS_PER_EVENT]
    if len(one.missing) + (event.markets if event else 0) > most:
        raise one.missing[-1].place.error("event", f"an event may have {most} markets")


async def _check_room(client: Client, new: list[MarketPlan], status: StatusRecord) -> None:
    most = status.limits[Limit.MARKETS]
    if new and (await client.queries.treasury()).markets + len(new) > most:
        room = max(0, most - len(await client.queries.markets(archived=False)))
        if room < len(new):
            raise new[room].place.error("market", f"the exchange may have {most:,} markets at once")


def _differences(listings: list[Listing], entries: dict[Key, Entry]) -> Iterator[str]:
    """Yield a note for each row that says something else than the exchange, which keeps its own."""
    for one in listings:
        for market in one.sold.markets:
            found = one.markets.get(market.name)
            if found is None or one.event is None:
                continue
            entry, terms = entries.get((Kind.MARKET.value, found.number), {}), market.terms
            texts = planned_entry(one.plan, market) if entry.get("title") else {}
            texts.pop("game_start", None)  # "in 48h" is another time at each import.
            texts.pop("resolver_rule", None)  # It may differ only after the payout.
            if market.rule and repair_text(market.rule.source):
                texts |= {"source": "", "source_url": ""}
            other = [name for name, text in texts.items() if text and text != entry[name]]
            if is_corrected(entry.get("title", ""), market.title, found.name):
                other.remove("title")
            if (found.taker_fee_bps, found.maker_fee_bps) != (
                terms.taker_fee_bps,
                terms.maker_fee_bps,
            ):
                other.append("fees")
            where = f"{market.place.file}, line {market.place.line}: market {found.number}"
            if other:
                command = "fees --help" if other == ["fees"] else "web describe"
                yield f"{where} keeps what it has as {', '.join(other)}; see `quorumbook {command}`"


def _finished(listings: list[Listing]) -> list[tuple[MarketPlan, int]]:
    """Return the rows whose markets are complete and not paid out, each with its number."""
    return [
        (plan, found.number)
        for one in listings
        for plan in one.plan.markets
        if plan.name not in one.unfinished
        if (found := one.markets.get(plan.name)) and found.state not in RESOLVED
    ]


async def _other_minimums(client: Client, listings: list[Listing]) -> list[str]:
    rows = [row for row in _finished(listings) if row[0].terms.min_lots or row[0].terms.min_value]
    all_rules = await each(client.queries.rules, (number for _, number in rows))
    return [
        f"{plan.place.of('min_shares')}: market {number} keeps the minimum sizes that it "
        "has; `quorumbook market grid` changes them"
        for (plan, number), rules in zip(rows, all_rules, strict=True)
        if rules
        if rules.min_value != plan.terms.min_value
        or (plan.terms.is_minimum_given and rules.min_lots != plan.terms.min_lots)
    ]


async def _other_delays(client: Client, listings: list[Listing]) -> list[str]:
    rows = [row for row in _finished(listings) if row[0].terms.taker_delay_ns]
    delays_ns = await each(client.queries.taker_delay, (number for _, number in rows))
    return [
        f"{plan.place.of('taker_delay')}: market {number} keeps the delay that it has; "
        "`quorumbook market delay` changes it"
        for (plan, number), delay_ns in zip(rows, delays_ns, strict=True)
        if delay_ns != plan.terms.taker_delay_ns
    ]


def _without_picture(one: Listing, entries: dict[Key, Entry]) -> Iterator[MarketPlan]:
    for market in one.plan.markets:
        found = one.markets.get(market.name)
        if not found or not entries.get((Kind.MARKET.value, found.number), {}).get("picture"):
            yield market
