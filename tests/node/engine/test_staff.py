"""What one stolen key of staff cannot do, and what two cannot."""

import pytest

from quorumbook.client.record_types.key_records import parse_long_votes
from quorumbook.client.record_types.staff_records import (
    parse_notes,
    parse_staff_acts,
    parse_staff_events,
)
from quorumbook.node.domain import commands, records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    EventKind,
    Intent,
    MarketState,
    PauseLevel,
    PauseScope,
    Role,
    Scope,
)
from quorumbook.node.engine.snapshot.encoder import split_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from quorumbook.node.protocol.messages import Subject
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import parlays as bets
from tests.support.commands import staff as s
from tests.support.engine.protected_venue import KEYS, ProtectedVenue
from tests.support.engine.staffed_venue import (
    BUDGET,
    FEED_EVENT,
    FEED_MARKET,
    STAFF,
    WINDOW,
    StaffedVenue,
)
from tests.support.engine.venue_driver import SECOND_NS, USDC, address_of
from tests.support.node.parts import reads_of

DAY_NS = 86_400 * SECOND_NS


@pytest.fixture
def venue() -> StaffedVenue:
    return StaffedVenue()


def winner(event: int, markets: list[int], place: int = 0) -> life.EventPropose:
    return life.EventPropose(event, markets[-1], len(markets), (place,))


def answer(venue: StaffedVenue, subject: Subject, number: int = 0) -> bytes:
    found = reads_of(venue.venue).find(subject, number, 0, 0, 1 << 20)
    assert found is not None
    return found.records


def test_one_key_only_votes_for_what_takes_two(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(3)
    venue.execute(c.MarketHalt(markets[0]), venue.sam)

    for command in (
        c.MarketOpen(markets[0]),
        s.EventReopen(event),
        c.MarketClose(markets[1]),
        life.EventClose(event, markets[-1]),
        winner(event, markets),
        life.EventPropose(event, markets[-1], 3, voids=1),
        s.MarketsPropose(event, (markets[1],)),
        s.EventClarify(event),
        s.EventTimes(event, markets[-1], 2 * DAY_NS + venue.venue.stamp_ns),
    ):
        assert [venue.code_of(command, venue.sam) for _ in range(2)] == [Code.VOTES_MISSING] * 2

    assert {venue.state_of(market) for market in markets} == {MarketState.HALTED}
    assert venue.venue.state.life_pages.resolutions.count == 0
    assert not answer(venue, Subject.NOTES)


def test_one_key_changes_no_terms_of_a_market_that_has_opened(venue: StaffedVenue) -> None:
    _, markets = venue.list_event(2)

    for command in (life.MarketTerms(markets[0], 60), life.MarketTimes(markets[0], 0, DAY_NS)):
        assert venue.code_of(command, venue.sam) == Code.NOT_PERMITTED


def test_staff_list_no_market_with_a_shorter_window_or_as_a_movable_one(
    venue: StaffedVenue,
) -> None:
    event = venue.execute(life.EventCreateOnce(exclusive=0, key=1), venue.sam).result
    market = venue.execute(life.MarketCreateOnce(event, key=1), venue.sam).result

    assert venue.code_of(life.MarketTerms(market, WINDOW - 1), venue.sam) == Code.TERMS_TOO_WEAK
    movable = life.MarketCreateOnce(event, name=b"movable:both", key=2)
    assert venue.code_of(movable, venue.sam) == Code.NAME_INVALID


def test_two_keys_neither_decide_nor_hold_up_a_market_of_a_feed(venue: StaffedVenue) -> None:
    assert venue.agree(life.EventPropose(FEED_EVENT, FEED_MARKET, 1, (0,))) == Code.OK

    for command in (
        life.Dispute(FEED_MARKET),
        c.MarketHalt(FEED_MARKET),
        c.MarketClose(FEED_MARKET),
        life.EventPropose(FEED_EVENT, FEED_MARKET, 1, voids=1),
        s.MarketsPropose(FEED_EVENT, (FEED_MARKET,)),
        s.EventClarify(FEED_EVENT),
        s.EventTimes(FEED_EVENT, FEED_MARKET),
        s.MakerPause(FEED_EVENT),
        s.MakerFund(FEED_MARKET, 0),
        life.MarketCreateOnce(FEED_EVENT, key=9),
    ):
        assert venue.together(command) == Code.LEFT_TO_OPERATORS
    venue.pass_window()
    assert venue.is_paid(FEED_MARKET)


def test_staff_take_no_key_and_no_room_that_a_scheduler_needs() -> None:
    venue = StaffedVenue(events=8, markets=8, schedules=8)
    creator = venue.open_session(KEYS[Role.CREATOR])
    squatted = venue.execute(life.EventCreateOnce(exclusive=0, key=7), venue.sam).result
    venue.execute(life.EventCreateOnce(key=8), venue.sam)
    venue.execute(life.MarketCreateOnce(squatted, taker_fee_bps=1, key=7), venue.sam)

    dearer = life.MarketCreateOnce(squatted, taker_fee_bps=2, key=8)
    assert venue.code_of(dearer, venue.sam) == Code.TOO_MANY_SCHEDULES
    venue.execute(life.MarketCreateOnce(squatted, key=8), venue.sam)
    assert venue.code_of(life.MarketCreateOnce(squatted, key=9), venue.sam) == Code.TOO_MANY_MARKETS
    assert venue.code_of(life.EventCreateOnce(key=9), venue.sam) == Code.TOO_MANY_EVENTS
    event = venue.execute(life.EventCreateOnce(key=7), creator)
    market = venue.execute(life.MarketCreateOnce(event.result, key=7), creator)
    assert (event.filled, market.filled) == (0, 0)
    assert event.result not in {
        record.event for record in parse_staff_events(answer(venue, Subject.STAFF_EVENTS))
    }


def test_resolvers_have_no_say_in_a_market_of_staff(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    resolver = venue.open_session(KEYS[Role.RESOLVER])
    assert venue.together(winner(event, markets)) == Code.OK

    for command in (life.Dispute(markets[0]), life.Attest(markets[0], 0, KEYS[Role.RESOLVER])):
        assert venue.code_of(command, resolver) == Code.NOT_PERMITTED


def test_market_of_staff_is_no_leg_of_a_parlay() -> None:
    venue = ProtectedVenue()
    sam = venue.open_session(KEYS[Role.STAFF])
    event = venue.execute(life.EventCreateOnce(exclusive=0, key=1), sam).result
    market = venue.execute(life.MarketCreateOnce(event, key=1), sam).result
    venue.execute(c.MarketOpen(market), sam)
    venue.execute(bets.HouseSet(address_of(3)))

    parlay = bets.ParlayPlace(2, ((FEED_MARKET, 5_000), (market, 5_000)), 2_500, 400, 70)

    assert venue.code_of(parlay) == Code.LEGS_INVALID


def test_limit_counts_all_markets_and_voids_for_a_day(venue: StaffedVenue) -> None:
    events = [venue.list_event(1, EventKind.INDEPENDENT) for _ in range(3)]
    for _, markets in events:
        venue.bet(markets[0], 40)
    void = life.EventPropose(events[2][0], events[2][1][0], 1, voids=1)

    assert [venue.together(winner(*event)) for event in events[:2]] == [Code.OK] * 2
    assert venue.together(void) == Code.STAFF_LIMIT_EXCEEDED
    venue.pass_window()
    assert venue.is_paid(events[0][1][0])
    venue.run_until(venue.venue.stamp_ns + DAY_NS - 60 * SECOND_NS)
    assert venue.together(void) == Code.STAFF_LIMIT_EXCEEDED
    venue.run_until(venue.venue.stamp_ns + DAY_NS // 10)
    venue.apply_records([])
    assert venue.together(void) == Code.OK


def test_each_elimination_counts_the_whole_event(venue: StaffedVenue) -> None:
    (event, markets), (large, teams) = venue.list_event(6), venue.list_event(3)
    venue.bet(markets[0], 45)
    venue.bet(teams[0], 101)

    # Nobody holds shares of the eliminated outcome, but the others' are worth more without it.
    assert venue.together(s.MarketsPropose(large, (teams[1],))) == Code.STAFF_LIMIT_EXCEEDED
    for losers in (markets[1:3], markets[3:4]):
        assert venue.together(s.MarketsPropose(event, tuple(losers))) == Code.OK
        venue.pass_window()
        assert all(map(venue.is_paid, losers))

    # Thieves could have sold their gain to new victims, without a change of the collateral.
    assert venue.together(s.MarketsPropose(event, (markets[4],))) == Code.STAFF_LIMIT_EXCEEDED


def test_correction_in_a_closed_event_does_not_count_again(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    venue.bet(markets[0], 90)

    assert [venue.together(winner(event, markets, place)) for place in (0, 1)] == [Code.OK] * 2


@pytest.mark.parametrize("closes_in_window", [True, False])
def test_winner_counts_anew_if_the_event_has_closed_since_an_elimination(
    venue: StaffedVenue, *, closes_in_window: bool
) -> None:
    """The collateral may belong to other people by then, as in an event that still trades."""
    event, markets = venue.list_event(3)
    venue.bet(markets[1], 60)
    assert venue.together(s.MarketsPropose(event, (markets[0],))) == Code.OK
    if not closes_in_window:
        venue.pass_window()

    assert venue.together(life.EventClose(event, markets[-1])) == Code.OK
    venue.pass_window()

    unsettled = [market for market in markets if not venue.is_paid(market)]
    assert venue.together(winner(event, unsettled, 1)) == Code.STAFF_LIMIT_EXCEEDED


def test_withdrawal_of_an_elimination_needs_no_room_in_the_limit(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(3)
    venue.bet(markets[0], 60)
    assert venue.together(s.MarketsPropose(event, (markets[0],))) == Code.OK

    assert venue.together(s.MarketsPropose(event, withdrawn=(markets[0],))) == Code.OK

    assert venue.state_of(markets[0]) == MarketState.OPEN


def test_creator_funds_only_new_markets_that_staff_have_not_listed(venue: StaffedVenue) -> None:
    creator = venue.open_session(KEYS[Role.CREATOR])
    of_staff = venue.execute(life.EventCreateOnce(exclusive=0, key=1), venue.sam).result
    markets = [
        venue.execute(life.MarketCreateOnce(of_staff, key=1), venue.sam).result,
        FEED_MARKET,
        venue.execute(life.MarketCreateOnce(FEED_EVENT, key=2), creator).result,
    ]

    codes = [venue.code_of(s.MakerFund(market, USDC), creator) for market in markets]

    assert codes == [Code.NOT_PERMITTED, Code.NOT_PERMITTED, Code.OK]


def test_result_is_not_paid_if_its_event_outgrows_the_limit(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(3)
    venue.bet(markets[0], 10)
    assert venue.together(s.MarketsPropose(event, (markets[0],))) == Code.OK

    venue.bet(markets[1], 91)
    venue.pass_window()

    assert venue.is_disputed(markets[0])
    assert venue.agree(s.MarketsPropose(event, (markets[0],))) == Code.OK
    venue.pass_window()
    assert venue.is_paid(markets[0])


def test_operators_decide_what_is_over_the_limit(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    venue.bet(markets[0], 101)

    assert venue.together(winner(event, markets)) == Code.STAFF_LIMIT_EXCEEDED
    assert venue.agree(winner(event, markets)) == Code.OK
    assert venue.together(winner(event, markets, 1)) == Code.LEFT_TO_OPERATORS
    venue.pass_window()
    assert venue.is_paid(markets[0])


def test_budget_for_the_maker_is_shared_by_all_staff_for_a_day(venue: StaffedVenue) -> None:
    _, markets = venue.list_event(3, EventKind.INDEPENDENT)

    venue.execute(s.MakerFund(markets[0], BUDGET - USDC), venue.sam)

    assert venue.code_of(s.MakerFund(markets[1], 2 * USDC), venue.sue) == Code.MAKER_BUDGET_EXCEEDED
    assert venue.code_of(s.MakerFund(markets[0], BUDGET), venue.sue) == Code.MAKER_TERMS_INVALID
    venue.run_until(venue.venue.stamp_ns + DAY_NS + DAY_NS // 10)
    venue.apply_records([])
    venue.execute(s.MakerFund(markets[1], BUDGET), venue.sue)


def test_one_operator_stops_a_key_with_its_votes_and_its_results(venue: StaffedVenue) -> None:
    (event, markets), other = venue.list_event(2), venue.list_event(2)
    assert venue.together(winner(event, markets)) == Code.OK
    assert venue.code_of(winner(*other), venue.sue) == Code.VOTES_MISSING
    stop = a.Stop(0, Scope.KEY, venue.number_of(STAFF[1]))

    assert venue.code_of(stop, venue.stopper) == Code.NOT_PERMITTED
    venue.execute(stop)

    assert venue.code_of(c.MarketHalt(other[1][0]), venue.sue) == Code.KEY_STOPPED
    assert venue.code_of(winner(*other), venue.sam) == Code.VOTES_MISSING
    venue.pass_window()
    assert venue.is_disputed(markets[0])


def test_votes_of_staff_never_count_for_a_quorum_of_operators(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    venue.bet(markets[0], 100)
    assert venue.code_of(winner(event, markets), venue.sam) == Code.VOTES_MISSING
    assert venue.agree(s.StaffLimitsSet(99 * USDC)) == Code.OK

    assert venue.code_of(winner(event, markets)) == Code.VOTES_MISSING


def test_operator_can_be_the_second_person_within_the_limits_of_staff(venue: StaffedVenue) -> None:
    first, second = venue.list_event(2), venue.list_event(2)

    # In a market that trades, an operator's signature would halt it, and so take it from staff.
    assert venue.together(life.EventClose(second[0], second[1][-1])) == Code.OK

    assert venue.code_of(winner(*first), venue.sam) == Code.VOTES_MISSING
    assert venue.code_of(winner(*first)) == Code.OK
    assert venue.code_of(winner(*second)) == Code.VOTES_MISSING
    assert venue.code_of(winner(*second), venue.sam) == Code.OK

    people = {
        (act.key, act.second_key)
        for act in parse_staff_acts(answer(venue, Subject.STAFF_ACTS))[-2:]
    }
    assert people == {(venue.number_of(STAFF[0]), 1)}


def test_staff_decide_their_own_dispute_and_wait_a_full_window_again(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    assert venue.together(winner(event, markets)) == Code.OK
    venue.execute(life.Dispute(markets[0]), venue.sid)
    venue.pass_window()

    assert venue.together(winner(event, markets)) == Code.OK

    venue.run_until(venue.venue.stamp_ns + (WINDOW - 1) * SECOND_NS)
    venue.execute(life.Dispute(markets[0]), venue.sid)


def test_result_of_staff_waits_for_a_window_that_operators_have_raised(venue: StaffedVenue) -> None:
    event = venue.execute(life.EventCreateOnce(exclusive=0, key=1), venue.sam).result
    market = venue.execute(life.MarketCreateOnce(event, key=1), venue.sam).result
    venue.execute(life.MarketTerms(market, WINDOW), venue.sam)
    assert venue.agree(c.Configure(Limit.CHALLENGE_SECONDS, 3 * WINDOW)) == Code.OK

    assert venue.together(winner(event, [market])) == Code.OK

    venue.pass_window()
    assert not venue.is_paid(market)


@pytest.mark.parametrize("is_first", [True, False])
def test_dispute_of_a_stopper_stays_with_the_operators(
    venue: StaffedVenue, *, is_first: bool
) -> None:
    event, markets = venue.list_event(2)
    assert venue.together(winner(event, markets)) == Code.OK
    if not is_first:
        venue.execute(life.Dispute(markets[0]), venue.sam)

    venue.execute(life.Dispute(markets[0]), venue.stopper)

    for place in (0, 1):
        assert venue.together(winner(event, markets, place)) == Code.LEFT_TO_OPERATORS


@pytest.mark.parametrize("is_first", [True, False])
def test_halt_of_a_stopper_stays_with_the_operators(venue: StaffedVenue, *, is_first: bool) -> None:
    event, markets = venue.list_event(3)
    if not is_first:
        venue.execute(c.MarketHalt(markets[0]), venue.sam)

    venue.execute(c.MarketHalt(markets[0]), venue.stopper)

    for command in (
        c.MarketOpen(markets[0]),
        s.EventReopen(event),
        s.EventClarify(event),
        s.MarketsPropose(event, (markets[1],)),
        winner(event, markets),
    ):
        assert venue.together(command) == Code.LEFT_TO_OPERATORS
    assert venue.agree(s.EventReopen(event)) == Code.OK
    assert venue.together(winner(event, markets)) == Code.OK


def test_pause_kill_switch_and_makers_pause_of_operators_stay_theirs(venue: StaffedVenue) -> None:
    paused, stopped = venue.list_event(2), venue.list_event(2)

    venue.execute(life.Pause(PauseScope.EVENT, paused[0], PauseLevel.POST_ONLY))
    venue.execute(a.Stop(0, Scope.MARKET, stopped[1][1]))
    venue.execute(s.MakerPause(paused[0]))
    venue.execute(s.MakerPause(paused[0]), venue.sam)

    assert [venue.together(winner(*event)) for event in (paused, stopped)] == [
        Code.LEFT_TO_OPERATORS
    ] * 2
    assert venue.code_of(s.MakerPause(paused[0], 0), venue.sam) == Code.LEFT_TO_OPERATORS


def test_new_halt_ends_the_votes_to_reopen(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    venue.execute(c.MarketHalt(markets[0]), venue.sam)
    assert venue.code_of(s.EventReopen(event), venue.sam) == Code.VOTES_MISSING

    venue.execute(c.MarketHalt(markets[1]), venue.sid)

    assert venue.code_of(s.EventReopen(event), venue.sue) == Code.VOTES_MISSING


def test_staff_see_no_vote_about_other_events(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(2)
    for command in (life.EventClose(FEED_EVENT, FEED_MARKET), life.EventClose(event, markets[-1])):
        assert venue.code_of(command) == Code.VOTES_MISSING

    (vote,) = parse_long_votes(answer(venue, Subject.STAFF_VOTES))

    assert vote.body[:4] == event.to_bytes(4, "little")


def test_note_cancels_every_order_and_outlasts_the_archive_and_a_restore(
    venue: StaffedVenue,
) -> None:
    event, markets = venue.list_event(2)
    venue.execute(c.Place(2, markets[1], Intent.BUY_YES, 4_000, 100, 1), venue.traders[2])

    assert venue.together(s.EventClarify(event, b"extra time counts", markets[0])) == Code.OK

    found = [venue.venue.market(market) for market in markets]
    assert {(market.state, market.order_count) for market in found if market} == {
        (MarketState.HALTED, 0)
    }
    assert venue.together(winner(event, markets)) == Code.OK
    venue.pass_window()
    venue.run_until(venue.venue.stamp_ns + 200 * SECOND_NS)
    assert venue.venue.state.event(event) is None
    restored = reads_of(venue.restored().venue).find(Subject.NOTES, event, 0, 0, 1_000)
    assert restored is not None
    (note,) = parse_notes(restored.records)
    assert (note.market, note.text_hash.rstrip(b"\0")) == (markets[0], b"extra time counts")
    assert not answer(venue, Subject.STAFF_EVENTS) + answer(venue, Subject.STAFF_MARKETS)


def test_log_names_who_did_what_and_keeps_only_the_newest_acts(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(3)
    venue.execute(c.MarketHalt(markets[1]), venue.sid)
    assert venue.together(s.EventReopen(event)) == Code.OK

    acts = parse_staff_acts(answer(venue, Subject.STAFF_ACTS))

    sam, sue, sid = map(venue.number_of, STAFF)
    assert [(act.command, act.market, act.times, act.key, act.second_key) for act in acts] == [
        (commands.EVENT_CREATE_ONCE, 0, 1, sam, 0),
        (commands.MARKET_CREATE_ONCE, 0, 3, sam, 0),
        (commands.MARKET_HALT, markets[1], 1, sid, 0),
        (commands.EVENT_REOPEN, 0, 1, sue, sam),
    ]
    venue.apply_commands([s.MakerPause(event)] * records.MOST_STAFF_ACTS, venue.sam)
    assert venue.venue.state.staff.act_table.count == records.MOST_STAFF_ACTS
    assert venue.restored().checkpoint() == venue.checkpoint()


def test_money_that_replaces_a_payout_counts_against_the_limit_anew(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(4)
    venue.bet(markets[0], 60)
    assert venue.together(s.MarketsPropose(event, (markets[0],))) == Code.OK
    venue.pass_window()
    assert venue.is_paid(markets[0])

    venue.bet(markets[1], 40)
    assert venue.together(s.MarketsPropose(event, (markets[1],))) == Code.OK
    venue.pass_window()
    venue.bet(markets[2], 1)

    assert venue.together(winner(event, markets[2:])) == Code.STAFF_LIMIT_EXCEEDED


def test_result_of_staff_waits_an_hour_where_operators_resolve_at_once() -> None:
    venue = StaffedVenue(challenge_seconds=0)
    event, markets = venue.list_event(2)
    assert venue.together(winner(event, markets)) == Code.OK

    venue.run_until(venue.venue.stamp_ns + 3_599 * SECOND_NS)

    venue.execute(life.Dispute(markets[0]), venue.stopper)


@pytest.mark.parametrize(
    "halt", [life.Pause(PauseScope.VENUE, 0, PauseLevel.HALTED), a.Stop(0, Scope.VENUE, 0)]
)
def test_halt_of_the_whole_exchange_stops_new_and_waiting_results(
    venue: StaffedVenue, halt: c.Command
) -> None:
    waiting, new = venue.list_event(2), venue.list_event(2)
    assert venue.together(winner(*waiting)) == Code.OK

    venue.execute(halt, venue.stopper)

    assert venue.together(winner(*new)) == Code.LEFT_TO_OPERATORS
    venue.pass_window()
    assert venue.is_disputed(waiting[1][0])


@pytest.mark.parametrize(
    "halt",
    [
        c.MarketHalt(2),
        a.Stop(0, Scope.MARKET, 2),
        life.Pause(PauseScope.MARKET, 2, PauseLevel.HALTED),
        life.Pause(PauseScope.EVENT, 2, PauseLevel.HALTED),
    ],
)
def test_halt_of_a_market_by_a_stopper_stops_its_waiting_result(
    venue: StaffedVenue, halt: c.Command
) -> None:
    assert venue.list_event(3) == (2, [2, 3, 4])
    assert venue.together(s.MarketsPropose(2, (2,))) == Code.OK

    venue.execute(halt, venue.stopper)

    venue.pass_window()
    assert venue.is_disputed(2)


@pytest.mark.parametrize(
    "result", [life.EventPropose(2, 4, 3, (0,)), life.EventPropose(2, 4, 3, voids=1)]
)
def test_stop_of_one_outcome_keeps_a_winner_or_a_void_from_paying_any(
    venue: StaffedVenue, result: c.Command
) -> None:
    assert venue.list_event(3) == (2, [2, 3, 4])
    assert venue.together(result) == Code.OK

    venue.execute(a.Stop(0, Scope.MARKET, 4), venue.stopper)

    venue.pass_window()
    assert not any(map(venue.is_paid, (2, 3, 4)))


def test_staff_open_no_new_market_in_an_event_that_operators_have_paused(
    venue: StaffedVenue,
) -> None:
    event, _ = venue.list_event(1, EventKind.INDEPENDENT)
    market = venue.execute(life.MarketCreateOnce(event, key=1), venue.sam).result

    venue.execute(life.Pause(PauseScope.EVENT, event, PauseLevel.POST_ONLY))

    assert venue.code_of(c.MarketOpen(market), venue.sam) == Code.LEFT_TO_OPERATORS


def test_archived_event_takes_a_place_of_staff_when_it_gets_another_market() -> None:
    venue = StaffedVenue(events=4)
    event, markets = venue.list_event(1, EventKind.INDEPENDENT)
    assert venue.together(winner(event, markets)) == Code.OK
    venue.pass_window()
    venue.run_until(venue.venue.stamp_ns + 200 * SECOND_NS)
    venue.list_event(1)

    assert venue.code_of(life.MarketCreateOnce(event, key=1), venue.sam) == Code.TOO_MANY_EVENTS


def test_result_in_an_independent_event_concerns_only_its_own_markets(venue: StaffedVenue) -> None:
    event, markets = venue.list_event(3, EventKind.INDEPENDENT)
    venue.bet(markets[1], 101)
    venue.execute(c.MarketHalt(markets[2]), venue.stopper)

    codes = [venue.together(s.MarketsPropose(event, (market,))) for market in markets]

    assert codes == [Code.OK, Code.STAFF_LIMIT_EXCEEDED, Code.LEFT_TO_OPERATORS]


def test_late_team_is_no_movable_market(venue: StaffedVenue) -> None:
    event = venue.execute(life.EventCreateOnce(exclusive=EventKind.AUGMENTED), venue.sam).result
    venue.execute(life.MarketCreateOnce(event, key=1), venue.sam)
    place = venue.execute(life.MarketCreateOnce(event, name=b"", key=2), venue.sam).result

    assert venue.together(s.OutcomeAdd(place, b"movable:herons")) == Code.NAME_INVALID
    assert venue.together(s.OutcomeAdd(place, b"herons")) == Code.OK


@pytest.mark.parametrize(
    ("kind", "message"),
    [(records.STAFF_NAME, "member of staff is missing"), (records.NOTE, "a note is missing")],
)
def test_snapshot_with_a_wrong_number_in_a_name_or_a_note_is_refused(
    venue: StaffedVenue, kind: int, message: str
) -> None:
    assert venue.together(s.EventClarify(venue.list_event(2)[0])) == Code.OK
    pages = [
        (key, (999).to_bytes(8, "little") + value[8:] if split_key(key)[0] == kind else value)
        for key, value in venue.checkpoint().values.items()
    ]

    with pytest.raises(SnapshotError, match=message):
        restore(venue.genesis, pages)
