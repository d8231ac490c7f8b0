"""The actions that wait for a second person. The votes of one action are shown as one."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from quorumbook.client.pipelining import each, together
from quorumbook.client.record_types.key_records import VoteRecord
from quorumbook.client.record_types.records import EventRecord
from quorumbook.cluster.runtime.venue.roles import protection_of
from quorumbook.cluster.services.markets.life.actions import Action, Command
from quorumbook.cluster.services.markets.life.late_prices import late_funding, signed_price
from quorumbook.cluster.services.markets.life.office import Office, RefusedError, ask_each
from quorumbook.cluster.services.markets.life.people import people_of
from quorumbook.cluster.services.markets.life.questions import family_name, read_question
from quorumbook.node.domain import commands
from quorumbook.node.domain.event_results import listed_markets
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_RESULT: Final = "a result"
_PURPOSES: Final = {
    **dict.fromkeys((commands.EVENT_PROPOSE, commands.MARKETS_PROPOSE), _RESULT),
    **dict.fromkeys((commands.PROPOSE, commands.DECIDE), "the result of a market"),
    **dict.fromkeys((commands.EVENT_CLOSE, commands.MARKET_CLOSE), "an early close"),
    **dict.fromkeys((commands.EVENT_REOPEN, commands.MARKET_OPEN), "an opening"),
    commands.RESULTS_WITHDRAW: "the withdrawal of a result",
    commands.EVENT_CLARIFY: "a note",
    commands.EVENT_TIMES: "a new time",
    commands.OUTCOME_ADD: "a late team",
}
_REFUSABLE: Final = frozenset(
    {
        *(commands.EVENT_PROPOSE, commands.MARKETS_PROPOSE, commands.PROPOSE, commands.DECIDE),
        *(commands.RESULTS_WITHDRAW, commands.EVENT_CLARIFY),
    }
)
"""The engine lets people refuse only results and notes."""
_ONE_ACTION_NS: Final = 10 * NANOSECONDS_PER_SECOND
"""Under rules 9, an action may be several votes, which follow each other within this time."""


class Waiting(NamedTuple):
    """An action that has votes, but not enough."""

    action: Action
    event: int
    purpose: str
    """Such as "a result" or "a note"."""
    people: tuple[str, ...]
    """Who has voted."""
    is_own: bool
    """Whether this person is among them, and so cannot confirm it."""
    missing: int
    expiry_ns: int
    can_refuse: bool
    """Whether this person may end the signatures of others."""


@dataclass(slots=True)
class _Group:
    purpose: str
    votes: list[VoteRecord]
    """Those for its first command."""
    events: dict[Command, EventRecord] = field(default_factory=dict)

    def takes(self, command: Command, event: EventRecord, expiry_ns: int) -> bool:
        """Return whether a command is a further part, and not the person's second thought."""
        same = [other for other in self.events if self.events[other].number == event.number]
        lines = [_listed(part) for part in (*same, command)]
        is_apart = (
            not event.exclusive and all(lines) and sum(map(len, lines)) == len(set().union(*lines))
        )
        return (not same or is_apart) and expiry_ns - self.votes[0].expiry_ns < _ONE_ACTION_NS


async def waiting(office: Office) -> list[Waiting]:
    """Return what waits, the oldest first. Staff see only what concerns their events."""
    has_steps, votes = await together(office.has_steps(), office.votes())
    return await waiting_in(office, votes, has_steps=has_steps)


async def waiting_in(
    office: Office, votes: Iterable[VoteRecord], *, has_steps: bool
) -> list[Waiting]:
    """Do as `waiting`, with votes that were read just now."""
    by_command = defaultdict[Command, list[VoteRecord]](list)
    for vote in sorted(votes, key=lambda vote: (vote.expiry_ns, vote.number)):
        if Command.voted(vote).parts[0].kind in _PURPOSES:
            by_command[Command.voted(vote)].append(vote)
    if not by_command:
        return []
    events, people, own, protection = await together(
        _events_of(office, [*by_command]),
        people_of(office),
        office.queries.own_key(),
        protection_of(office.client),
    )
    groups: list[_Group] = []
    newest: dict[tuple[object, ...], _Group] = {}
    for (command, its_votes), event in zip(by_command.items(), events, strict=True):
        if event is None:
            continue
        purpose = _purpose(command.parts[0], event)
        digest = command.fields.get("evidence") or command.fields.get("text_hash")
        keys = frozenset(vote.key for vote in its_votes)
        alike = (family_name(event), purpose, digest, keys)
        group = newest.get(alike)
        if has_steps or group is None or not group.takes(command, event, its_votes[0].expiry_ns):
            group = newest[alike] = _Group(purpose, its_votes)
            groups.append(group)
        group.events[command] = event
    fundings = await each(lambda group: _funding(office, *next(iter(group.events.items()))), groups)
    found = []
    for group, funding in zip(groups, fundings, strict=True):
        voters = [vote.key for vote in group.votes]
        has_staff_vote = any(key in people.staff for key in voters)
        action = Action(
            tuple(group.events), has_staff_vote=has_staff_vote, is_waiting=True, funding=funding
        )
        may_end = not office.is_staff or all(key in people.staff for key in voters)
        is_refusable = has_steps and any(part.kind in _REFUSABLE for part in action.parts)
        found.append(
            Waiting(
                action,
                min(event.number for event in group.events.values()),
                group.purpose,
                tuple(map(people.name, voters)),
                own in voters,
                1 if has_staff_vote else max(1, protection.operators - len(voters)),
                group.votes[0].expiry_ns,
                may_end and is_refusable and own not in voters,
            )
        )
    return found


async def _events_of(office: Office, voted: Sequence[Command]) -> list[EventRecord | None]:
    numbers = await each(lambda command: command.parts[0].event(office), voted)
    records = await ask_each(office.queries.event, [number for number in {*numbers} if number > 0])
    events = {event.number: event for event in records}
    return [events.get(number) for number in numbers]


async def find_waiting(office: Office, action_id: str) -> Waiting:
    """Return the action with an ID, for this person to confirm. Raises RefusedError."""
    found = await _with_id(office, action_id)
    if found.is_own:
        raise RefusedError("you have signed this already, so another person must confirm it")
    return found


async def end_signature(office: Office, action_id: str, *, is_own: bool) -> None:
    """Withdraw this person's signature, or refuse another's result or note. Markets stay halted.

    Raises RefusedError, and RejectedError if this person may not refuse it.
    """
    found = await _with_id(office, action_id)
    if found.is_own != is_own:
        verb = "withdraw" if found.is_own else "refuse"
        raise RefusedError(f"{' and '.join(found.people)} has signed this, so you can {verb} it")
    if not await office.has_steps():
        raise RefusedError(
            "ending one signature needs rules 10, which `quorumbook upgrade` switches to. Until "
            "then, its signer can end all their votes with `quorumbook votes withdraw`"
        )
    own = await office.queries.own_key()
    for vote in await office.votes():
        if Command.voted(vote) in found.action.commands and (vote.key == own) == is_own:
            await office.client.admin.end_vote(vote)
            return


async def _with_id(office: Office, action_id: str) -> Waiting:
    for found in await waiting(office):
        if found.action.id == action_id.strip().lower():
            return found
    raise RefusedError(f"no action {action_id} waits: it was executed, or its votes have ended")


async def _funding(office: Office, command: Command, event: EventRecord) -> Command | None:
    if command.kind != commands.OUTCOME_ADD:
        return None
    question = await read_question(office, event.number)
    return await late_funding(office, question, command, signed_price(question, command))


def _purpose(command: Command, event: EventRecord) -> str:
    if command.kind == commands.MARKETS_PROPOSE and event.exclusive:
        return "an elimination" if _listed(command) else "the return of a team"
    return _PURPOSES[command.kind]


def _listed(command: Command) -> set[int]:
    return set(listed_markets(command.fields.get("markets", b"")))
