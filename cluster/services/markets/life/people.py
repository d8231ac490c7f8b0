"""The members of staff by name, and what each has done."""

from collections.abc import Mapping
from typing import Final, NamedTuple

from quorumbook.client.pipelining import together
from quorumbook.client.record_types.staff_records import StaffMemberRecord
from quorumbook.cluster.services.markets.life.office import Office, ask_each
from quorumbook.node.domain import commands
from quorumbook.node.domain.command_types import CommandType

_DEEDS: Final = {
    commands.EVENT_CREATE_ONCE: "listed the event",
    commands.MARKET_CREATE_ONCE: "listed a market",
    commands.MARKET_OPEN: "reopened a market",
    commands.MARKET_HALT: "halted a market",
    commands.MARKET_CLOSE: "closed a market",
    commands.DISPUTE: "disputed a result",
    commands.EVENT_CLOSE: "closed the event",
    commands.EVENT_PROPOSE: "gave the event's result",
    commands.MARKETS_PROPOSE: "gave the result of some markets",
    commands.RESULTS_WITHDRAW: "withdrew a result",
    commands.VOTE_END: "withdrew or refused a signature",
    commands.EVENT_HALT: "halted the event",
    commands.EVENT_CLARIFY: "added a note",
    commands.EVENT_REOPEN: "reopened the event",
    commands.EVENT_TIMES: "moved the times",
    commands.OUTCOME_ADD: "added a late team",
    commands.MAKER_FUND: "funded the maker",
    commands.MAKER_PAUSE: "paused or resumed the maker",
}


class People(NamedTuple):
    """Everybody who was ever appointed, by the number of their key."""

    staff: Mapping[int, StaffMemberRecord]

    def name(self, key: int) -> str:
        """Return whose key that is. Any other key that acts with staff is an operator's."""
        return (
            f"{self.staff[key].name} (key {key})" if key in self.staff else f"operator (key {key})"
        )


class Act(NamedTuple):
    """Something that staff have done."""

    at_ns: int
    log_index: int
    people: tuple[str, ...]
    deed: str
    event: int
    event_name: str
    market: int
    """0 for a whole event, or for several markets."""
    times: int
    market_name: str


async def people_of(office: Office) -> People:
    """Return the members of staff."""
    return People({member.key: member for member in await office.queries.staff_members()})


async def acts_of(office: Office, limit: int) -> list[Act]:
    """Return the last acts of staff, the oldest first. The exchange keeps 4,096."""
    records = await office.queries.staff_acts(limit)
    people, events, markets = await together(
        people_of(office),
        ask_each(office.queries.event, list({act.event for act in records})),
        ask_each(office.queries.market, list({act.market for act in records} - {0})),
    )
    names = {event.number: event.name for event in events}
    market_names = {market.number: market.name for market in markets}
    exclusive = {event.number for event in events if event.exclusive}
    return [
        Act(
            act.at_ns,
            act.log_index,
            tuple(people.name(key) for key in (act.second_key, act.key) if key),
            "eliminated a team, or took that back"
            if act.command == commands.MARKETS_PROPOSE and act.event in exclusive
            else _DEEDS.get(act.command) or CommandType(act.command).name,
            act.event,
            names.get(act.event, ""),
            act.market,
            act.times,
            market_names.get(act.market, ""),
        )
        for act in records
    ]
