"""Operators vote by sending the same command. The one that completes the quorum executes it.

Staff vote in the same way, and need one other person. Their votes never count for a quorum.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import records, since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_steps import can_be_part
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.domain.vote_ids import id_of
from quorumbook.node.engine.authority.result_votes import OF_ONE_MARKET, end_votes, is_result
from quorumbook.node.engine.records.fields import i32_at, number_in
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.protection import (
    Vote,
    event_topic,
    reopening_topic,
    result_topic,
)
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.command_result import CommandResult
from quorumbook.node.engine.state.state import State

PAUSE_TOPICS: Final = 8
"""Added to the scope of a pause, to tell it from that of a kill switch."""
HALT_TOPICS: Final = 16


def body_of(frame: bytes, offset: i64) -> bytes:
    """Return a command without its header, which differs between senders."""
    return frame[offset + layout.COMMAND_BODY : offset + i32_at(frame, offset)]


def cast(
    state: State, key: Key, kind: i64, frame: bytes, offset: i64, result: CommandResult
) -> Code:
    """Count an operator's vote; return OK if it completes the quorum.

    Otherwise `result` is the command's id, and `filled` the number of missing votes.
    """
    body = body_of(frame, offset)
    missing = state.protection.quorum - 1
    if kind == layout.PROTECT:  # The new quorum must vote too, which proves that its keys work.
        missing = max(missing, i32_at(frame, offset + layout.PROTECT_OPERATORS) - 1)
    for voter in other_voters(state, key, kind, body):
        if voter.role == terms.OPERATOR:
            missing -= 1
    return Code.OK if missing <= 0 else store(state, key, kind, frame, offset, missing, result)


def other_voters(state: State, key: Key, kind: i64, body: bytes) -> list[Key]:
    """Return who else has voted for a command, by number. Delete the key's own and old votes."""
    votes = state.protection.votes
    numbers: list[int] = []
    for vote in votes.of_command(kind, body):
        if vote.key == key.number or vote.expiry_ns <= state.stamp_ns:
            votes.drop(vote)
        else:
            numbers.append(vote.key)
    voters: list[Key] = []
    for number in sorted(numbers):
        voter = state.key(number)
        assert voter is not None
        voters.append(voter)
    return voters


def store(
    state: State,
    key: Key,
    kind: i64,
    frame: bytes,
    offset: i64,
    missing: i64,
    result: CommandResult,
) -> Code:
    """Keep a vote that waits for `missing` others; `result` is the command's id."""
    votes = state.protection.votes
    body = body_of(frame, offset)
    number = free_slot(state, key)
    if number == 0:
        return Code.TOO_MANY_VOTES
    expiry_ns = state.stamp_ns + records.VOTE_SECONDS * NANOSECONDS_PER_SECOND
    votes.add(Vote(number, kind, body, topic_of_vote(state, kind, frame, offset), expiry_ns))
    result.value = id_of(kind, body)
    result.filled = missing
    return Code.VOTES_MISSING


def free_slot(state: State, key: Key) -> i64:
    """Return the number for a key's next vote, 0 if all its votes still wait."""
    votes = state.protection.votes
    for slot in range(records.VOTES_PER_KEY):
        number = key.number * records.VOTES_PER_KEY + slot
        vote = votes.by_number.get(number)
        if vote is None:
            return number
        if vote.expiry_ns <= state.stamp_ns:
            votes.drop(vote)
            return number
    return 0


def use_up(state: State, kind: i64, body: bytes, code: Code) -> None:
    """Delete the votes for a command that had its quorum, unless it only has to wait for a job."""
    if code is not Code.STOP_SWEEPING and code is not Code.MARKET_SWEEPING:
        for vote in state.protection.votes.of_command(kind, body):
            state.protection.votes.drop(vote)


def topic_of_vote(state: State, kind: i64, frame: bytes, offset: i64) -> i64:
    """Return the topic that is stored with a vote, so that later news can delete the vote."""
    decides = kind == layout.DECIDE or kind == layout.MARKET_VOID
    if state.rules_version >= since.SIGNATURES_END_BY_MARKET:
        decides = kind in OF_ONE_MARKET
        if kind == layout.EVENT_RESOLVE:
            return result_topic(i32_at(frame, offset + layout.EVENT_RESOLVE_EVENT))
    if decides and state.rules_version >= since.DISPUTES_END_DECISION_VOTES:
        market = state.market(i32_at(frame, offset + layout.COMMAND_BODY))
        return 0 if market is None else result_topic(market.event.number)
    return topic_of(kind, frame, offset)


def topic_of(kind: i64, frame: bytes, offset: i64) -> i64:
    """Return the restriction that a valid command sets or lifts, or its event; 0 for none."""
    first = offset + layout.COMMAND_BODY
    if kind == layout.STOP or kind == layout.STOP_LIFT:
        scope = i32_at(frame, offset + layout.STOP_SCOPE)
        return number_in(scope, i32_at(frame, offset + layout.STOP_SUBJECT))
    if kind == layout.PAUSE:
        scope = PAUSE_TOPICS + i32_at(frame, offset + layout.PAUSE_SCOPE)
        return number_in(scope, i32_at(frame, offset + layout.PAUSE_SUBJECT))
    if kind == layout.MARKET_OPEN:
        return number_in(HALT_TOPICS, i32_at(frame, first))
    if kind == layout.AUCTION_CALL or kind == layout.MARKET_TIMES:
        return number_in(HALT_TOPICS, i32_at(frame, first))
    return event_topic(kind, i32_at(frame, first)) if can_be_part(kind) else 0


def forget_reopening(state: State, market: Market, by: i64) -> None:
    """End the votes to open a market that a key has just halted, alone or with its event."""
    votes = state.protection.votes
    end_votes(state, votes.of_topic(number_in(HALT_TOPICS, market.number)), by)
    end_votes(state, votes.of_topic(reopening_topic(market.event.number)), by)


def seconders(state: State, key: Key, kind: i64, body: bytes) -> list[Key]:
    """Return the `other_voters` with whom a member of staff may execute a command."""
    votes = state.protection.votes
    overtaken = [vote.key for vote in votes.of_command(kind, body) if vote.is_overtaken]
    voters = other_voters(state, key, kind, body)
    return [voter for voter in voters if voter.number not in overtaken]


def end_steps(state: State) -> None:
    """Delete the votes for results and for the other steps of events, at the switch to rules 10.

    They have halted nothing, have no topics, and may each be only a part of a match's step.
    """
    votes = state.protection.votes
    for number in sorted(votes.by_number):
        vote = votes.by_number[number]
        if is_result(vote.kind) or can_be_part(vote.kind):
            votes.drop(vote)


def forget_older(state: State, kind: i64, frame: bytes, offset: i64, code: Code) -> Code:
    """Delete the votes to lift a restriction that was just set, and return `code`.

    They were cast before its cause, and a thief could complete them.
    """
    if code is Code.OK:
        end_votes(state, state.protection.votes.of_topic(topic_of(kind, frame, offset)), 0)
    return code
