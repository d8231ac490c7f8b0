"""Finds events by words or by number. The catalogue helps to find one, but does not name it."""

import asyncio
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.client.record_types.records import EventRecord, MarketRecord
from quorumbook.cluster.runtime.catalogue.lines import LINES_SUFFIX
from quorumbook.cluster.services.markets.life.office import CATALOGUE_FAILURES, Office
from quorumbook.cluster.services.markets.life.questions import (
    Question,
    family_name,
    find_question,
    question_of,
)

_NUMBER: Final = re.compile(r"#(\d{1,9})", re.ASCII)


class Found(NamedTuple):
    """The first events that fit a search, and how many fit in all."""

    questions: list[Question]
    total: int


async def find_events(office: Office, text: str, limit: int) -> Found:
    """Return the events that have all words in their titles or in those of their markets.

    Those that lack a result come first, then the newest. A match stands for its lines too. Only a
    number, such as `#12`, finds an event that is archived.
    """
    if numbered := _NUMBER.fullmatch(text.strip()):
        question = await find_question(office, int(numbered[1]))
        return Found([question], 1) if question else Found([], 0)
    events = await office.queries.events(archived=False)
    names = {event.name for event in events}
    events = [
        event
        for event in events
        if not event.name.endswith(LINES_SUFFIX) or family_name(event) not in names
    ]
    by_event: dict[int, list[MarketRecord]] = defaultdict(list)
    for market in await office.queries.markets(archived=False):
        by_event[market.event].append(market)
    if words := text.casefold().split():
        events = await _with_words(office, events, by_event, words)
    events.sort(key=lambda event: (event.settled == event.markets, -event.number))
    chosen = events[:limit]
    markets = [market for event in chosen for market in by_event[event.number]]
    entries = await office.entries(office.subjects(chosen, markets)) if chosen else {}
    return Found(
        [question_of(event, by_event[event.number], entries) for event in chosen], len(events)
    )


async def _with_words(
    office: Office,
    events: Sequence[EventRecord],
    by_event: Mapping[int, list[MarketRecord]],
    words: Sequence[str],
) -> list[EventRecord]:
    keys = [("event", event.number) for event in events]
    keys += [("market", market.number) for event in events for market in by_event[event.number]]
    try:
        titles = await asyncio.to_thread(office.catalogue.titles, keys)
    except CATALOGUE_FAILURES as error:
        office.warn(f"only the names in the log were searched: {error}")
        titles = {}

    def has_words(event: EventRecord) -> bool:
        texts = [event.name, titles.get(("event", event.number), "")]
        for market in by_event[event.number]:
            texts += (market.name, titles.get(("market", market.number), ""))
        whole = " ".join(texts).casefold()
        return all(word in whole for word in words)

    return [event for event in events if has_words(event)]
