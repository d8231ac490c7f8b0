"""What a vote for a result does under rules 10, whichever program sends it."""

import pytest

from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from quorumbook.client.record_types.life_records import parse_resolution
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import EventKind, MarketState, ResolutionStage, Role
from quorumbook.node.domain.vote_ids import id_of
from quorumbook.node.protocol.messages import Subject
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import rules as r
from tests.support.commands import staff as s
from tests.support.engine.protected_venue import KEYS, ProtectedVenue
from tests.support.engine.staffed_venue import FEED_EVENT, FEED_MARKET, STAFF, WINDOW, StaffedVenue
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.node.parts import reads_of

OPEN, HALTED, WAITS = MarketState.OPEN, MarketState.HALTED, Code.VOTES_MISSING
HOUR_NS = 3_600 * SECOND_NS


@pytest.fixture
def venue():
    return StaffedVenue()


def winner(event, markets, place=0):
    return life.EventPropose(event, markets[-1], len(markets), (place,))


def yes(event, *markets):
    return s.MarketsPropose(event, markets, price=10_000)


def waiting(venue):
    return {vote.body for vote in venue.venue.state.protection.votes.by_number.values()}


def end(venue, command, session, voter=None):
    """Let a session end a vote for a command."""
    votes = venue.venue.state.protection.votes.of_command(command.kind, command.body())
    vote = next(vote for vote in votes if voter in {None, vote.key})
    return venue.code_of(s.VoteEnd(vote.number, id_of(vote.kind, vote.body)), session)


def states(venue, markets):
    return [venue.state_of(market) for market in markets]


def test_signature_halts_and_no_command_or_timer_opens_the_market(venue):
    event, (monday, tuesday) = venue.list_event(2, EventKind.INDEPENDENT)
    assert venue.code_of(yes(event, monday), venue.sam) == WAITS
    venue.execute(c.MarketHalt(tuesday), venue.sam)
    soon = venue.venue.stamp_ns + SECOND_NS

    for opening in (c.MarketOpen(monday), life.AuctionCall(monday)):
        assert venue.agree(opening) == Code.MARKET_STATE_INVALID
    assert venue.agree(life.MarketTimes(monday, soon)) == Code.OK
    assert venue.together(s.EventReopen(event)) == Code.RESOLUTION_PENDING
    assert venue.together(c.MarketOpen(tuesday)) == Code.OK
    venue.run_until(soon + SECOND_NS)

    assert states(venue, (monday, tuesday)) == [HALTED, OPEN]
    assert venue.restored().checkpoint() == venue.checkpoint()


def test_expired_signature_leaves_its_market_halted_until_two_people_open_it(venue):
    event, markets = venue.list_event(2)
    assert venue.code_of(winner(event, markets), venue.sam) == WAITS

    venue.run_until(venue.venue.stamp_ns + HOUR_NS + SECOND_NS)

    assert states(venue, markets) == [HALTED] * 2
    assert venue.together(s.EventReopen(event)) == Code.OK


def test_signature_ends_an_auction_without_a_trade(venue):
    event, (market,) = venue.list_event(1, EventKind.INDEPENDENT)
    venue.execute(c.MarketHalt(market), venue.sam)
    assert venue.agree(life.AuctionCall(market)) == Code.OK
    venue.bet(market, 10)

    assert venue.code_of(yes(event, market), venue.sam) == WAITS

    found = venue.venue.market(market)
    assert (found.state, found.order_count, found.volume) == (HALTED, 0, 0)


def test_followers_of_a_book_see_the_orders_leave_that_a_note_or_a_result_cancels(venue):
    event, markets = venue.list_event(2, EventKind.INDEPENDENT)
    for market in markets:
        venue.execute(c.buy_yes(2, market, 4_000, 100, market), venue.traders[2])
        assert len(venue.public.queue(market)) == 1

    assert venue.together(s.EventClarify(event, market=markets[0])) == Code.OK
    assert venue.together(yes(event, markets[1])) == Code.OK

    assert [venue.public.queue(market) for market in markets] == [[], []]


def test_halt_of_an_event_deletes_the_timer_of_an_auction(venue):
    event, (market,) = venue.list_event(1, EventKind.INDEPENDENT)
    venue.execute(c.MarketHalt(market), venue.sam)
    soon = venue.venue.stamp_ns + SECOND_NS
    assert venue.agree(life.AuctionCall(market, soon)) == Code.OK

    assert venue.code_of(s.EventHalt(event, FEED_MARKET), venue.sam) == Code.MARKET_STATE_INVALID
    venue.execute(s.EventHalt(event, market), venue.sam)
    venue.run_until(soon + SECOND_NS)

    assert venue.state_of(market) == HALTED


def test_switch_to_rules_10_ends_the_votes_for_results_and_keeps_eliminations_apart():
    venue = ProtectedVenue(rules=9, challenge_seconds=60)
    venue.execute(c.EventCreate(exclusive=EventKind.EXCLUSIVE))
    venue.apply_commands([c.MarketCreate(2)] * 3 + [c.MarketOpen(market) for market in (2, 3, 4)])
    venue.execute(s.MarketsPropose(2, (4,)))
    venue.protect()
    revocation = c.KeyRevoke(KEYS[Role.BROKER])
    for command in (life.EventPropose(1, 1, 1, (0,)), life.Propose(1, 0), revocation):
        assert venue.code_of(command) == WAITS

    assert venue.agree(r.RulesSet(10)) == Code.OK
    assert waiting(venue) == {revocation.body()}
    assert venue.agree(winner(2, (2, 3, 4))) == Code.OK

    assert venue.venue.market(4).resolution.is_elimination


@pytest.mark.parametrize("sender", ["operator", "stopper"])
def test_halt_of_an_event_by_one_emergency_key_stops_a_result_of_staff(venue, sender):
    event, (market,) = venue.list_event(1, EventKind.INDEPENDENT)
    assert venue.together(yes(event, market)) == Code.OK

    venue.execute(s.EventHalt(event), getattr(venue, sender))
    venue.pass_window()

    assert venue.is_disputed(market)


def test_staff_cannot_complete_an_operators_opening_that_is_older_than_a_halt(venue):
    event, (monday, tuesday) = venue.list_event(2, EventKind.INDEPENDENT)
    venue.execute(c.MarketHalt(monday), venue.sam)
    assert venue.code_of(s.EventReopen(event)) == WAITS
    assert venue.code_of(yes(event, tuesday), venue.sam) == WAITS
    assert end(venue, yes(event, tuesday), venue.sid) == Code.OK
    copy = venue.restored()

    assert copy.try_execute(s.EventReopen(event), copy.open_session(STAFF[2]))[0].code == WAITS
    assert venue.code_of(s.EventReopen(event), venue.sid) == WAITS
    assert venue.code_of(s.EventReopen(event), venue.operators[1]) == Code.OK


def test_closed_market_stays_with_the_operators_who_have_withdrawn_its_result(venue):
    event, (market,) = venue.list_event(1, EventKind.INDEPENDENT)
    for command in (c.MarketClose(market), yes(event, market)):
        assert venue.together(command) == Code.OK

    assert venue.agree(s.ResultsWithdraw(event)) == Code.OK

    assert venue.together(yes(event, market)) == Code.LEFT_TO_OPERATORS


def test_late_team_cannot_be_added_or_opened_beside_a_signed_result(venue):
    event = venue.execute(
        life.EventCreateOnce(exclusive=EventKind.AUGMENTED, key=7), venue.sam
    ).result
    names = (b"owls", b"bears", b"foxes", b"late", b"")
    markets = [
        venue.execute(life.MarketCreateOnce(event, name=name, key=key), venue.sam).result
        for key, name in enumerate(names, 8)
    ]
    for market in markets[:3]:
        venue.execute(c.MarketOpen(market), venue.sam)

    assert venue.code_of(s.MarketsPropose(event, (markets[0],)), venue.sam) == WAITS
    assert venue.code_of(c.MarketOpen(markets[3]), venue.sam) == Code.NOT_PERMITTED
    assert venue.code_of(winner(event, markets, 1), venue.sam) == WAITS
    assert venue.together(s.OutcomeAdd(markets[4], b"herons")) == Code.RESOLUTION_PENDING


def test_signature_replaces_the_signers_own_and_a_result_ends_the_others(venue):
    event, (monday, tuesday) = venue.list_event(2, EventKind.INDEPENDENT)
    wrong, right, other = (
        s.MarketsPropose(event, (monday,)),
        yes(event, monday),
        yes(event, tuesday),
    )
    half = s.MarketsPropose(event, (monday,), price=5_000)
    for command, session in ((wrong, venue.sam), (other, venue.sam), (half, venue.sid)):
        assert venue.code_of(command, session) == WAITS

    assert venue.code_of(right, venue.sam) == WAITS
    assert waiting(venue) == {right.body(), other.body(), half.body()}
    assert venue.code_of(right, venue.sue) == Code.OK
    assert waiting(venue) == {other.body()}


def test_dispute_ends_only_the_votes_for_its_market(venue):
    event, (monday, tuesday) = venue.list_event(2, EventKind.INDEPENDENT)
    assert venue.together(yes(event, monday)) == Code.OK
    for market in (monday, tuesday):
        assert venue.code_of(yes(event, market), venue.sam) == WAITS

    venue.execute(life.Dispute(monday), venue.sue)

    assert waiting(venue) == {yes(event, tuesday).body()}


def test_correction_disputes_the_wrong_result_with_its_first_signature(venue):
    event, markets = venue.list_event(2)
    assert venue.together(winner(event, markets)) == Code.OK

    assert venue.code_of(winner(event, markets, 1), venue.sam) == WAITS
    venue.pass_window()

    assert venue.is_disputed(markets[0])
    assert venue.code_of(winner(event, markets, 1), venue.sue) == Code.OK
    venue.pass_window()
    assert [venue.venue.market(market).price for market in markets] == [0, 10_000]


def test_disputed_winner_keeps_the_outcome_that_it_replaced_from_being_paid(venue):
    event, markets = venue.list_event(3)
    for place in (0, 1):
        assert venue.together(winner(event, markets, place)) == Code.OK

    venue.execute(life.Dispute(markets[1]), venue.sam)
    venue.pass_window()

    assert states(venue, markets) == [HALTED] * 3


def test_halt_of_a_wrong_winner_keeps_the_right_one_from_losing(venue):
    event, markets = venue.list_event(3)
    for place in (0, 1):
        assert venue.together(winner(event, markets, place)) == Code.OK

    venue.execute(c.MarketHalt(markets[1]))
    venue.pass_window()

    assert states(venue, markets) == [HALTED] * 3


def test_staff_end_no_vote_of_an_operator(venue):
    event, (monday, tuesday) = venue.list_event(2, EventKind.INDEPENDENT)
    assert venue.together(c.MarketClose(monday)) == Code.OK
    assert venue.together(yes(event, monday)) == Code.OK
    venue.execute(c.MarketHalt(tuesday), venue.sam)
    result, opening = yes(event, monday), s.EventReopen(event)
    assert [venue.code_of(command) for command in (opening, result)] == [WAITS] * 2

    venue.execute(life.Dispute(monday), venue.sam)
    venue.execute(s.EventHalt(event), venue.sam)
    assert venue.together(s.MarketsPropose(event, (monday,))) == Code.LEFT_TO_OPERATORS
    assert end(venue, result, venue.sam) == Code.LEFT_TO_OPERATORS

    assert waiting(venue) == {result.body(), opening.body()}
    assert venue.code_of(result, venue.sid) == WAITS


def test_only_a_result_or_a_note_that_one_could_confirm_can_be_refused(venue):
    event, markets = venue.list_event(2)
    note, closing = s.EventClarify(event), life.EventClose(event, markets[-1])
    for command in (winner(event, markets), note, closing):
        assert venue.code_of(command, venue.sam) == WAITS
    revocation = c.KeyRevoke(KEYS[Role.BROKER])
    assert venue.code_of(revocation, venue.operators[1]) == WAITS

    assert end(venue, revocation, venue.operator) == Code.NOT_PERMITTED
    assert end(venue, closing, venue.sue) == Code.NOT_PERMITTED
    assert end(venue, note, venue.sue) == Code.OK
    venue.execute(s.EventHalt(event), venue.stopper)
    assert end(venue, winner(event, markets), venue.sue) == Code.LEFT_TO_OPERATORS
    assert end(venue, winner(event, markets), venue.operator) == Code.OK
    assert end(venue, closing, venue.sam) == Code.OK

    assert (waiting(venue), states(venue, markets)) == ({revocation.body()}, [HALTED] * 2)
    assert not first_stale_page(venue.genesis, venue.log)


def test_vote_is_not_ended_by_the_id_of_an_earlier_one_in_its_slot(venue):
    event, markets = venue.list_event(2)
    assert venue.code_of(winner(event, markets), venue.sam) == WAITS
    (number,) = venue.venue.state.protection.votes.by_number

    assert venue.code_of(s.VoteEnd(number, 1), venue.sue) == Code.UNKNOWN_VOTE


def test_withdrawal_and_reopening_need_the_people_who_gave_the_result(venue):
    event, markets = venue.list_event(2)
    assert venue.agree(winner(event, markets)) == Code.OK

    assert venue.together(s.ResultsWithdraw(event)) == Code.LEFT_TO_OPERATORS
    assert venue.agree(s.ResultsWithdraw(event)) == Code.OK
    assert venue.together(s.EventReopen(event)) == Code.LEFT_TO_OPERATORS
    assert venue.agree(s.EventReopen(event)) == Code.OK

    assert states(venue, markets) == [OPEN] * 2


def test_withdrawn_result_never_reopens_a_market_past_its_close(venue):
    event, markets = venue.list_event(2)
    closes_ns = venue.venue.stamp_ns + WINDOW // 2 * SECOND_NS
    assert venue.together(s.EventTimes(event, markets[-1], closes_ns)) == Code.OK
    assert venue.together(winner(event, markets)) == Code.OK
    venue.run_until(closes_ns)

    assert venue.together(s.ResultsWithdraw(event)) == Code.OK

    assert venue.together(s.EventReopen(event)) == Code.MARKET_STATE_INVALID
    assert states(venue, markets) == [MarketState.CLOSED] * 2


def test_half_of_a_void_cannot_be_withdrawn_and_a_paid_result_not_at_all(venue):
    event, markets = venue.list_event(3)
    assert venue.together(life.EventPropose(event, markets[-1], 3, voids=1)) == Code.OK

    assert venue.together(s.ResultsWithdraw(event, (markets[0],))) == Code.OUTCOMES_INVALID
    venue.pass_window()
    assert venue.together(s.ResultsWithdraw(event)) == Code.RESOLUTION_NOT_PROPOSED
    assert venue.code_of(s.ResultsWithdraw(99)) == Code.UNKNOWN_EVENT


def attest(venue, turn=0):
    """Let the one resolver that the venue has attest the feed's market."""
    resolver = venue.open_session(KEYS[Role.RESOLVER])
    return venue.code_of(life.Attest(FEED_MARKET, 10_000, KEYS[Role.RESOLVER], turn), resolver)


def test_resolvers_wait_for_a_signature_and_have_no_say_after_a_withdrawal(venue):
    result = life.EventPropose(FEED_EVENT, FEED_MARKET, 1, (0,))
    assert venue.agree(c.MarketClose(FEED_MARKET)) == Code.OK
    assert venue.code_of(result) == WAITS
    assert attest(venue) == Code.RESOLUTION_PENDING
    assert venue.code_of(result, venue.operators[1]) == Code.OK

    assert venue.agree(s.ResultsWithdraw(FEED_EVENT)) == Code.OK

    assert [attest(venue, turn) for turn in (0, 1)] == [Code.RESOLUTION_DISPUTED] * 2
    assert venue.venue.market(FEED_MARKET).resolution.stage == ResolutionStage.ATTESTING
    assert venue.restored().checkpoint() == venue.checkpoint()
    assert venue.agree(life.Propose(FEED_MARKET, 10_000)) == Code.OK


def test_elimination_keeps_its_mark_beside_a_winner_and_in_a_snapshot(venue):
    event, markets = venue.list_event(4)
    assert venue.together(s.MarketsPropose(event, (markets[3],))) == Code.OK
    for place in (0, 1):
        assert venue.together(winner(event, markets, place)) == Code.OK

    reads = reads_of(venue.restored().venue)
    found = [reads.find(Subject.RESOLUTION, market, 0, 0, 1_000) for market in markets[::3]]

    assert [parse_resolution(answer.records).eliminated for answer in found] == [0, 1]


def test_votes_for_single_outcomes_wait_beside_each_other(venue):
    event, (red, green) = venue.list_event(2)
    assert venue.together(life.EventClose(event, green)) == Code.OK
    loser, won = life.Propose(red, 0), life.Propose(green, 10_000)
    assert [venue.code_of(command) for command in (loser, won)] == [WAITS] * 2

    assert venue.code_of(loser, venue.operators[1]) == Code.OK
    assert waiting(venue) == {won.body()}
    assert venue.code_of(life.EventResolve(event, red)) == WAITS
    assert waiting(venue) == {life.EventResolve(event, red).body()}


def test_step_is_one_vote_that_changes_both_events_or_neither(venue):
    match, teams = venue.list_event(2)
    lines, (spread, total) = venue.list_event(2, EventKind.INDEPENDENT)
    step = s.EventStep((winner(match, teams), yes(lines, spread), s.EventHalt(lines)))
    venue.bet(teams[0], 60)
    venue.bet(spread, 60)

    assert venue.together(step) == Code.STAFF_LIMIT_EXCEEDED
    assert states(venue, (*teams, spread, total)) == [OPEN] * 4
    assert venue.code_of(step) == WAITS
    assert venue.agree(c.MarketOpen(total)) == Code.MARKET_STATE_INVALID
    assert venue.restored().checkpoint() == venue.checkpoint()
    assert venue.code_of(step, venue.operators[1]) == Code.OK
    venue.pass_window()

    assert [venue.is_paid(market) for market in (*teams, spread, total)] == [True] * 3 + [False]


def test_step_whose_parts_could_affect_each_other_is_rejected(venue):
    match, teams = venue.list_event(3)
    lines, (spread, _) = venue.list_event(2, EventKind.INDEPENDENT)
    won, note = winner(match, teams), s.EventClarify(lines)
    malformed = [
        s.EventStep(),
        s.EventStep((won,)),
        s.EventStep((won, note), rest=b"\0\1"),
        s.EventStep((won, c.MarketClose(spread))),
        s.EventStep((won, s.EventHalt(match))),
        s.EventStep((yes(lines, spread), note)),
        s.EventStep((note, yes(lines, spread))),
        s.EventStep((yes(lines, spread), s.MarketsPropose(lines, (spread,)))),
        s.EventStep((s.EventHalt(match), note)),
        s.EventStep((won, s.EventHalt(lines), s.EventHalt(lines))),
    ]

    for session in (venue.operator, venue.sam):
        assert {venue.code_of(step, session) for step in malformed} == {Code.STEP_INVALID}
    mixed = s.EventStep((won, s.EventHalt(FEED_EVENT)))
    assert venue.code_of(mixed, venue.sam) == Code.LEFT_TO_OPERATORS
    assert waiting(venue) == set()
