"""What a vote does while it waits for the second person, and how it ends early.

The first signature stops whatever could exploit it, in the same command. So no program can forget
that, and a vote that is rejected has changed nothing. The markets stay halted however it ends.
"""

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.event_steps import parts_of
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.vote_ids import id_of
from quorumbook.node.engine.authority import result_votes, staff_limits
from quorumbook.node.engine.markets import known_results, resolution_record, staff_powers
from quorumbook.node.engine.markets.lifecycle import keep_halted
from quorumbook.node.engine.records.market import Market
from quorumbook.node.engine.records.protection import Vote
from quorumbook.node.engine.records.session import Key
from quorumbook.node.engine.state.state import State


def take_precautions(state: State, key: Key, kind: i64, body: bytes) -> list[Market]:
    """Replace the key's older signatures, dispute and halt for a vote that was just stored.

    Return the markets that it has halted, or has found halted.
    """
    prices = result_votes.results_in(state, kind, body)
    older = _other_signatures(state, prices, kind, body)
    result_votes.end_votes(state, [vote for vote in older if vote.key == key.number], key.number)
    disputed: dict[int, int] = {}
    markets = known_results.revealed_by(state, kind, body)
    for its_kind, its_body in parts_of(kind, body):
        _dispute_replaced(state, key, its_kind, its_body, disputed)
        if its_kind == layout.EVENT_CLARIFY or its_kind == layout.EVENT_CLOSE:
            for market in staff_powers.markets_changed(state, its_kind, its_body):
                # A market that opens later has no orders that the news could hit.
                if market.state == terms.OPEN or market.state == terms.HALTED:
                    markets[market.number] = market
    result_votes.end_votes(state, _other_signatures(state, disputed, kind, body), key.number)
    halted = [markets[number] for number in sorted(markets) if markets[number].is_alive]
    for market in halted:
        keep_halted(state, market, key.number)
    return halted


def _other_signatures(state: State, prices: dict[int, int], kind: i64, body: bytes) -> list[Vote]:
    about = result_votes.signatures_about(state, prices)
    return [vote for vote in about if vote.kind != kind or vote.body != body]


def _dispute_replaced(
    state: State, key: Key, kind: i64, body: bytes, disputed: dict[int, int]
) -> None:
    """Keep the results that a command would replace from being paid, and add them to `disputed`."""
    start: i64 = layout.MARKETS_PROPOSE_EVIDENCE
    if kind == layout.EVENT_PROPOSE:
        start = layout.EVENT_PROPOSE_EVIDENCE
    elif kind == layout.RESULTS_WITHDRAW:
        start = layout.RESULTS_WITHDRAW_EVIDENCE
    elif kind != layout.MARKETS_PROPOSE:
        return  # The commands for one market each expect a certain stage, so that must stay.
    evidence = result_votes.frame_of(body)[start : start + EVIDENCE_SIZE]
    is_operator = key.role == terms.OPERATOR
    for number, price in result_votes.results_in(state, kind, body).items():
        market = state.market(number)
        assert market is not None
        proposal = resolution_record.proposal_of(market)
        if proposal is None or proposal.price == price:
            continue
        # Resolvers could decide their own dispute meanwhile. That of staff is left to them.
        takes_over = is_operator and proposal.held_by == 0 and not market.event.is_of_staff
        if proposal.stage == terms.PROPOSED or takes_over:
            if is_operator:
                resolution_record.hold(state, market, key.number)
            resolution_record.set_disputed(state, market, key.number, evidence)
            disputed[number] = result_votes.TAKEN_BACK


def end_vote(state: State, key: Key, frame: bytes, offset: i64) -> Code:
    """Withdraw a vote of the key, or refuse another person's result or note."""
    stored = state.protection.votes
    vote = stored.by_number.get(read_i64_le(frame, offset + layout.VOTE_END_VOTE))
    if vote is None or vote.expiry_ns <= state.stamp_ns:
        return Code.UNKNOWN_VOTE
    if id_of(vote.kind, vote.body) != read_i64_le(frame, offset + layout.VOTE_END_ID):
        return Code.UNKNOWN_VOTE  # Its slot has another vote by now.
    ended = [vote]
    if vote.key != key.number:
        ended = stored.of_command(vote.kind, vote.body)
        code = _check_refusal(state, key, vote, ended)
        if code is not Code.OK:
            return code
    if key.role == terms.STAFF:
        event = staff_powers.event_of(state, vote.kind, result_votes.frame_of(vote.body), 0)
        number: i64 = 0 if event is None else event.number
        staff_limits.record_act(state, layout.VOTE_END, number, 0, key.number, 0)
    for each in ended:
        stored.drop(each)
    return Code.OK


def _check_refusal(state: State, key: Key, vote: Vote, all_votes: list[Vote]) -> Code:
    """Check that a key could confirm a result or a note.

    Nothing else can be refused. Otherwise a stolen key could refuse its own revocation.
    """
    kinds = [kind for kind, _ in parts_of(vote.kind, vote.body)]
    if not any(result_votes.is_result(kind) or kind == layout.EVENT_CLARIFY for kind in kinds):
        return Code.NOT_PERMITTED
    if key.role == terms.OPERATOR:
        return Code.OK
    for other in all_votes:
        if other.expiry_ns > state.stamp_ns and not result_votes.is_of_staff(state, other.key):
            return Code.LEFT_TO_OPERATORS
    return staff_powers.check_own(state, vote.kind, vote.body)
