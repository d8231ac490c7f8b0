"""Names or refuses the edits and removals of a file's rows that the exchange does not follow."""

import time
from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from typing import Final

from quorumbook.client import Client
from quorumbook.client.pipelining import each
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.listing import Listing, event_key, market_key
from quorumbook.cluster.services.markets.model import EventPlan, MarketPlan
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

OVER: Final = (MarketState.CLOSED, *RESOLVED)
_AGAIN: Final = "For a new market, give the row another title, such as one with its date"
_ADVICE: Final = {
    **dict.fromkeys(("opens", "closes", "starts"), "`quorumbook market times` changes that"),
    "tick": "`quorumbook market grid` changes that",
    "picture": "`quorumbook web describe` changes that",
}
_NAMED_MAX: Final = 10


async def ignored_edits(
    client: Client, listings: Sequence[Listing], before: MarketsFile | None
) -> list[str]:
    """Return a note for each row that creates nothing, although it differs from its market.

    Only the earlier file, `before`, shows an edit of a picture, or of a time like "in 30d".
    """
    earlier = _by_market_key(before.events if before else ())

    async def notes_on(one: Listing, plan: MarketPlan) -> AsyncIterator[str]:
        found, old = one.markets.get(plan.name), earlier.get(market_key(one.plan, plan))
        if found is None or one.event is None or plan.name in one.unfinished:
            return
        edited = _edited_columns(plan, old) if old else set()
        where = f"{plan.place.file}, line {plan.place.line}"
        where += f': market {found.number}, "{plan.title}",'
        if found.state in OVER:
            is_paid = found.state in RESOLVED
            if edited or plan.closes_ns > time.time_ns() or (is_paid and not plan.closes_ns):
                state = "paid out" if is_paid else "closed"
                yield f"{where} is {state}, so this row creates nothing. {_AGAIN}"
            return
        columns = edited & {"picture", *plan.spans} | await other_columns(client, plan, found)
        if bool(one.event.exclusive) != one.plan.exclusive:
            columns.add("exclusive")
        for column in sorted(columns):
            advice = _ADVICE.get(column, "undo the edit")
            yield f"{where} keeps what it has as {column}; {advice}. {_AGAIN}"
        if old and old.terms.liquidity and not plan.terms.liquidity:
            yield f"{where} has no `liquidity` any more, so the market maker leaves it"

    async def read(row: tuple[Listing, MarketPlan]) -> list[str]:
        return [note async for note in notes_on(*row)]

    rows = ((one, plan) for one in listings for plan in one.plan.markets)
    return [note for notes in await each(read, rows) for note in notes]


def refuse_edited_curves(listings: Sequence[Listing], before: MarketsFile | None) -> None:
    """Raise MarketsFileError for an edit that would make the maker leave a market that has traded.

    The maker itself refuses new terms too, also where the earlier file is not known.
    """
    events = before.events if before else ()
    earlier = {event_key(replace(event, external_id="")): event for event in events}
    earlier |= {event_key(event): event for event in events}
    for listing in listings:
        event, old_event = listing.plan, earlier.get(event_key(listing.plan))
        if old_event is None or not _has_liquidity(old_event.markets):
            continue
        old_terms = {key: plan.terms for key, plan in _by_market_key([old_event]).items()}
        trading = {
            name: found for name, found in listing.markets.items() if found.state not in OVER
        }
        for plan in event.markets:
            old, sharing = (
                old_terms.get(market_key(event, plan)),
                event.markets if event.exclusive else (plan,),
            )
            if old is None or not _has_liquidity(sharing) or not (event.exclusive or old.liquidity):
                continue
            if (old.price, old.liquidity) == (plan.terms.price, plan.terms.liquidity):
                continue
            if any(trading[other.name].volume for other in sharing if other.name in trading):
                raise plan.place.error(
                    "price" if old.liquidity == plan.terms.liquidity else "liquidity",
                    "the market maker has traded with other terms, and new ones would give money "
                    "away: undo the edit. To stop its quotes, set `liquidity` to 0"
                    + " for all outcomes"
                    * event.exclusive,
                )


def _by_market_key(events: Sequence[EventPlan]) -> dict[str, MarketPlan]:
    """Return rows by each key that they may be listed with: an ID may have come too late."""
    rows = [(event, plan) for event in events for plan in event.markets]
    found = {
        market_key(owner, replace(plan, external_id="")): plan
        for event, plan in rows
        for owner in (replace(event, external_id=""), event)
    }
    return found | {market_key(event, plan): plan for event, plan in rows}


def _has_liquidity(plans: Sequence[MarketPlan]) -> bool:
    return any(plan.terms.liquidity for plan in plans)


def _times(plan: MarketPlan) -> dict[str, int]:
    return {"opens": plan.opens_ns, "closes": plan.closes_ns, "starts": plan.starts_ns}


def _edited_columns(plan: MarketPlan, old: MarketPlan) -> set[str]:
    new, first = ({**_times(one), **one.spans, "terms": one.terms} for one in (plan, old))
    edited = {name for name in new if new[name] != first.get(name)}
    return edited if old.texts.picture in {"", plan.texts.picture} else edited | {"picture"}


async def other_columns(client: Client, plan: MarketPlan, market: MarketRecord) -> set[str]:
    """Return the columns in which a market that has not closed differs from its row."""
    times = await client.queries.market_times(market.number)
    terms = await client.queries.market_terms(market.number)
    opens, closes, starts = times[1:] if times else (0, 0, 0)
    now_ns, seconds = time.time_ns(), plan.terms.challenge_ns // NANOSECONDS_PER_SECOND
    differs = {
        "opens": plan.opens_ns > max(now_ns, opens) or 0 < plan.opens_ns < opens,
        "closes": plan.closes_ns != closes,
        # The exchange forgets a start that has passed, and keeps none that equals the close.
        "starts": max(plan.starts_ns, starts) > now_ns
        and plan.starts_ns not in {starts, closes or -1},
        "tick": plan.terms.tick != market.tick,
        "challenge": terms and plan.terms.is_challenge_given and terms.challenge_seconds != seconds,
        "quorum": terms and plan.terms.quorum not in {0, terms.quorum},
    }
    # `edited_rules` judges the times that resolvers read.
    skipped = {"starts", "closes"} if plan.rule else plan.spans.keys()
    return {name for name, is_other in differs.items() if is_other and name not in skipped}


async def removed_rows(
    client: Client, before: MarketsFile, file: MarketsFile, *, keeps_quotes: bool
) -> tuple[list[EventPlan], list[str]]:
    """Return the removed rows that the maker goes on quoting, and notes about all that are left."""
    old, new = Directory(before), Directory(file)
    await old.refresh(client.queries)
    await new.refresh(client.queries)
    kept, notes = [], []
    for one in (old.listed[number] for number in sorted(old.listed.keys() - new.listed.keys())):
        plan, where = one.plan, f'market {one.number}, "{one.plan.title}", is not in the file'
        if plan.rule or plan.match or one.event.period:
            if one.record.state != MarketState.CREATED:  # `shut_unserved` keeps the others shut.
                notes.append(
                    f"{where}, so no program serves it: put it back, or resolve it by hand"
                )
        elif plan.terms.liquidity and one.record.state not in OVER:
            if keeps_quotes:
                kept.append(replace(one.event, markets=(plan,)))
            notes.append(
                f"{where}, and stays open {'with' if keeps_quotes else 'without'} the market "
                f"maker's quotes; `quorumbook market close {one.number}` ends it"
            )
    more = len(notes) - _NAMED_MAX
    return kept, notes[:_NAMED_MAX] + [f"{more} more markets are not in the file"] * (more > 0)
