"""Finds an event by its external ID, and says how it stands."""

from datetime import UTC, datetime

from quorumbook.client.pipelining import together
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.cli.desk.api.bodies import EventState, MarketState, Signature, Task
from quorumbook.cluster.cli.desk.api.errors import ApiError
from quorumbook.cluster.runtime.catalogue.external_ids import confirmed_ids, external_id_in, key_of
from quorumbook.cluster.runtime.catalogue.tables import Kind, Subjects
from quorumbook.cluster.runtime.output.market_table import state_of
from quorumbook.cluster.runtime.parsing.written_times import moment_of
from quorumbook.cluster.runtime.venue.stages import Stage, read_standings
from quorumbook.cluster.services.markets.life.needs import needs
from quorumbook.cluster.services.markets.life.office import Office, ask_each
from quorumbook.cluster.services.markets.life.questions import NOT_CONFIRMED, read_question
from quorumbook.cluster.services.markets.life.waiting import waiting_in


async def find_event(office: Office, external_id: str) -> EventRecord:
    """Return the event that staff have listed with an ID. Raises ApiError."""
    found = await office.queries.event_by_key(key_of(Kind.EVENT, external_id), of_staff=True)
    if found is None:
        raise ApiError("not_found", f"staff have listed no event with the ID {external_id}")
    return found


async def event_state(office: Office, external_id: str, warnings: list[str]) -> EventState:
    """Return an event. `warnings` is the list to which the office adds. Raises ApiError."""
    # The votes come first: a confirmation in between then shows as a result, and is not missed.
    event, has_steps, votes = await together(
        find_event(office, external_id), office.has_steps(), office.votes()
    )
    actions, question = await together(
        waiting_in(office, votes, has_steps=has_steps), read_question(office, event.number)
    )
    signatures = [found for found in actions if found.event == event.number]
    queries, markets = office.queries, [*question.markets.values()]
    # These votes are newer than the markets, or one that a signature has halted would seem paused.
    stages, times, ids = await together(
        read_standings(queries, markets, office.votes, is_exclusive=bool(event.exclusive)),
        ask_each(queries.market_times, [market.number for market in question.alive]),
        _confirmed(office, office.subjects([event], markets)),
    )
    closes = {one.market: one.closes_at_ns for one in times}
    return EventState(
        event.number,
        external_id,
        question.title,
        bool(event.exclusive),
        [
            MarketState(
                market.number,
                ids.get((Kind.MARKET.value, market.number)),
                market.name,
                state_of(market),
                own.stage,
                own.price,
                time_of(running.final_at_ns if running else 0),
                time_of(closes.get(market.number, 0)),
            )
            for market in markets
            if market.name
            for own in [stages[market.number]]
            for running in [None if own.stage is Stage.DISPUTED else own.resolution]
        ],
        [
            Signature(one.action.id, one.purpose, one.people, one.is_own, time_of(one.expiry_ns))
            for one in signatures
        ],
        list(dict.fromkeys(warnings)),
    )


async def list_tasks(office: Office) -> list[Task]:
    """Return what needs a person now."""
    found = await needs(office)
    events = await ask_each(office.queries.event, list({need.event for need in found} - {0}))
    ids = await _confirmed(office, office.subjects(events, ()), of_staff_only=True)
    return [
        Task(
            need.kind,
            need.event or None,
            ids.get((Kind.EVENT.value, need.event)),
            need.title,
            need.text,
            need.is_for_operators,
            need.waiting.action.id if need.waiting else None,
        )
        for need in found
    ]


def time_of(time_ns: int) -> datetime | None:
    """Return a time of the log, in which 0 means none."""
    return moment_of(time_ns, UTC) if time_ns else None


async def _confirmed(
    office: Office, subjects: Subjects, *, of_staff_only: bool = False
) -> dict[tuple[str, int], str]:
    entries = await office.entries(subjects)
    if of_staff_only:  # Operators may have given the same ID to an event of theirs.
        own = await office.queries.staff_events()
        entries = {key: entry for key, entry in entries.items() if key[1] in own}
    claimed = {key: text for key, entry in entries.items() if (text := external_id_in(entry))}
    confirmed = await confirmed_ids(office.queries, claimed)
    for kind, number in claimed.keys() - confirmed.keys():
        office.warn(f"external ID of {kind} {number}, {NOT_CONFIRMED}: {claimed[kind, number]!r}")
    return confirmed
