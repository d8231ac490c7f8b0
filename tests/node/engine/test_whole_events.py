"""An event of any size is one vote, which changes all its markets or none."""

import pytest

from quorumbook.client.record_types.key_records import parse_long_votes, parse_votes
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import EventKind, MarketState, ResolutionStage, Role
from quorumbook.node.engine.settlement.pieces import WIDEST_EVENT
from quorumbook.node.protocol.messages import Subject
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.protected_venue import KEYS, ProtectedVenue, protected
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, genesis
from tests.support.node.parts import reads_of

EVENT, WINDOW = 2, 6


def closed_event(size: int, kind: EventKind) -> tuple[ProtectedVenue, range]:
    """Return a protected venue, and the markets of an event that one vote has closed."""
    venue = protected(challenge_seconds=WINDOW, markets_per_event=WIDEST_EVENT)
    venue.execute(c.EventCreate(exclusive=kind))
    venue.apply_commands(c.MarketCreate(EVENT) for _ in range(size))
    markets = range(2, size + 2)
    assert venue.agree(life.EventClose(EVENT, markets[-1])) == Code.OK
    assert {venue.state_of(market) for market in markets} == {MarketState.CLOSED}
    return venue, markets


def final_prices(venue: VenueDriver, markets: range) -> list[int]:
    venue.run_until(venue.venue.stamp_ns + WINDOW * SECOND_NS)
    while any(venue.state_of(market) == MarketState.CLOSED for market in markets):
        assert venue.venue.state.has_windows_to_guard()
        venue.apply_records([])
    return [record.price for market in markets if (record := venue.venue.market(market))]


@pytest.mark.parametrize(
    ("kind", "wrong", "right"),
    [
        (EventKind.EXCLUSIVE, (0,), (WIDEST_EVENT - 1,)),
        (EventKind.INDEPENDENT, tuple(range(0, WIDEST_EVENT, 2)), tuple(range(1, WIDEST_EVENT, 3))),
    ],
)
def test_one_vote_corrects_the_largest_event_of_a_vault(
    kind: EventKind, wrong: tuple[int, ...], right: tuple[int, ...]
) -> None:
    venue, markets = closed_event(WIDEST_EVENT, kind)
    assert venue.agree(life.EventPropose(EVENT, markets[-1], WIDEST_EVENT, wrong)) == Code.OK
    venue.execute(life.Dispute(markets[0]))

    assert venue.agree(life.EventPropose(EVENT, markets[-1], WIDEST_EVENT, right)) == Code.OK

    assert final_prices(venue, markets) == [
        10_000 * (place in right) for place in range(WIDEST_EVENT)
    ]


def test_one_command_names_any_winners_among_1024_markets() -> None:
    venue = VenueDriver(genesis(challenge_seconds=WINDOW, markets_per_event=1_024))
    venue.execute(c.EventCreate(exclusive=EventKind.INDEPENDENT))
    venue.apply_commands(c.MarketCreate(1) for _ in range(1_024))
    winners = tuple(range(0, 1_024, 3))

    assert venue.execute(life.EventClose(1, 1_024)).result == 1_024
    venue.execute(life.EventPropose(1, 1_024, 1_024, winners))

    expected = [10_000 * (place in winners) for place in range(1_024)]
    assert final_prices(venue, range(1, 1_025)) == expected


def test_vote_is_rejected_whole_if_a_market_was_paid_while_it_waited() -> None:
    venue, markets = closed_event(3, EventKind.INDEPENDENT)
    assert venue.agree(life.Propose(markets[1], 0)) == Code.OK
    result = life.EventPropose(EVENT, markets[-1], 3, (0,))
    assert venue.code_of(result) == Code.VOTES_MISSING
    venue.run_until(venue.venue.stamp_ns + WINDOW * SECOND_NS)

    assert venue.code_of(result, venue.operators[1]) == Code.EVENT_CHANGED
    assert venue.venue.state.life_pages.resolutions.count == 0


def test_long_vote_survives_a_snapshot_and_older_clients_can_still_list_it() -> None:
    venue, markets = closed_event(3, EventKind.EXCLUSIVE)
    command = life.EventPropose(EVENT, markets[-1], 3, (2,))
    assert venue.code_of(command) == Code.VOTES_MISSING

    restored = venue.restored()

    short, long = (reads_of(restored.venue).find(Subject.VOTES, n, 0, 0, 999) for n in (0, 1))
    assert short is not None
    assert long is not None
    assert [vote.body for vote in parse_votes(short.records)] == [command.body()[:128]]
    assert [vote.body[: vote.length] for vote in parse_long_votes(long.records)] == [command.body()]
    restored.execute(command, venue.operators[1])


def test_placeholder_cannot_win_and_gets_no_share_of_a_void_event() -> None:
    venue = VenueDriver(genesis(challenge_seconds=1))
    venue.execute(c.EventCreate(exclusive=EventKind.AUGMENTED))
    venue.apply_commands(c.MarketCreate(1, name=name) for name in (b"other", b"", b"red"))
    venue.execute(life.EventClose(1, 3))

    assert venue.try_execute(life.EventPropose(1, 3, 3, (1,)))[0].code == Code.OUTCOME_UNNAMED
    venue.execute(life.EventPropose(1, 3, 3, voids=1))
    venue.apply_records([])

    results = [(market.is_settled, market.price) for market in venue.venue.state.markets if market]
    assert results == [(True, 5_000), (True, 0), (True, 5_000)]


def test_result_whose_window_is_over_is_not_replaced_while_its_timer_waits() -> None:
    venue = VenueDriver(genesis(challenge_seconds=1, sweep_items_per_group=16))
    venue.apply_commands([c.EventCreate(exclusive=0), c.EventCreate(exclusive=0)])
    venue.apply_commands(c.MarketCreate(event) for event in [1] * 16 + [2])
    venue.apply_commands([life.EventClose(1, 16), life.EventClose(2, 17)])
    venue.apply_commands([life.EventPropose(1, 16, 16), life.EventPropose(2, 17, 1)])

    assert venue.try_execute(life.EventPropose(2, 17, 1, (0,)))[0].code == Code.RESOLUTION_PENDING


def test_vote_from_before_a_dispute_does_not_decide_it() -> None:
    venue, markets = closed_event(2, EventKind.INDEPENDENT)
    assert venue.agree(life.Propose(markets[0], 10_000)) == Code.OK
    result = life.EventPropose(EVENT, markets[-1], 2, (0,))
    assert venue.code_of(result) == Code.VOTES_MISSING
    restored = venue.restored()

    restored.execute(life.Dispute(markets[0]))
    restored.run_until(restored.venue.stamp_ns + 2 * WINDOW * SECOND_NS)

    assert restored.try_execute(result, venue.operators[1])[0].code == Code.VOTES_MISSING
    assert restored.state_of(markets[0]) == MarketState.CLOSED
    restored.execute(result)  # Two votes after the dispute do decide it.


@pytest.mark.parametrize("decision", [life.Decide(1, 10_000), c.MarketVoid(1)])
@pytest.mark.parametrize(("rules", "code"), [(8, Code.OK), (9, Code.VOTES_MISSING)])
def test_vote_to_decide_ends_when_a_stopper_takes_over_the_dispute(
    rules: int, code: Code, decision: c.Command
) -> None:
    venue = protected(rules=rules, challenge_seconds=WINDOW)
    assert venue.agree(c.MarketClose(1)) == Code.OK
    assert venue.agree(life.Propose(1, 10_000)) == Code.OK
    resolver, stopper = (venue.open_session(KEYS[role]) for role in (Role.RESOLVER, Role.STOPPER))
    venue.execute(life.Dispute(1), resolver)
    assert venue.code_of(decision) == Code.VOTES_MISSING
    restored = venue.restored()

    restored.execute(life.Dispute(1), stopper)
    restored.run_until(restored.venue.stamp_ns + 2 * WINDOW * SECOND_NS)

    assert restored.try_execute(decision, venue.operators[1])[0].code == code
    assert (restored.state_of(1) == MarketState.CLOSED) == (code == Code.VOTES_MISSING)


@pytest.mark.parametrize("market", [0, 99, -1])
def test_vote_to_decide_an_unknown_market_is_rejected_at_its_last_vote(market: int) -> None:
    assert protected().agree(life.Decide(market, 0)) == Code.UNKNOWN_MARKET


def test_waiting_correction_outlasts_the_dispute_that_the_venue_raises() -> None:
    venue, markets = closed_event(3, EventKind.EXCLUSIVE)
    for winner in (0, 1):
        assert venue.agree(life.EventPropose(EVENT, markets[-1], 3, (winner,))) == Code.OK
    venue.execute(life.Dispute(markets[1]))
    correction = life.EventPropose(EVENT, markets[-1], 3, (2,))
    assert venue.code_of(correction) == Code.VOTES_MISSING

    venue.run_until(venue.venue.stamp_ns + 2 * WINDOW * SECOND_NS)

    first = venue.venue.market(markets[0])
    assert first is not None
    assert first.resolution is not None
    assert first.resolution.stage == ResolutionStage.DISPUTED
    assert venue.code_of(correction, venue.operators[1]) == Code.OK
    assert final_prices(venue, markets) == [0, 0, 10_000]
