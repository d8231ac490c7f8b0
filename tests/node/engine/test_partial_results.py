"""When an outcome cannot be eliminated or come back, and which markets a note changes."""

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import MarketState
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import staff as s
from tests.support.engine.staffed_venue import StaffedVenue
from tests.support.engine.venue_driver import VenueDriver, genesis

CUP, TEAMS = 1, (1, 2, 3, 4)
OUT, BACK = s.MarketsPropose(CUP, (1,)), s.MarketsPropose(CUP, withdrawn=(1,))


def cup(challenge_seconds: int = 60) -> VenueDriver:
    """Return a venue in which an operator has opened an exclusive event."""
    venue = VenueDriver(genesis(challenge_seconds=challenge_seconds))
    venue.execute(c.EventCreate(exclusive=1))
    venue.apply_commands(c.MarketCreate(CUP) for _ in TEAMS)
    venue.apply_commands(map(c.MarketOpen, TEAMS))
    return venue


def codes_in_one_entry(venue: VenueDriver, *commands: c.Command) -> list[Code]:
    return [reply.code for reply in venue.apply_commands(commands).replies]


def test_elimination_is_not_withdrawn_once_its_window_is_over() -> None:
    assert codes_in_one_entry(cup(0), OUT, BACK) == [Code.OK, Code.RESOLUTION_PENDING]


def test_elimination_is_not_withdrawn_before_the_old_orders_are_cancelled() -> None:
    assert codes_in_one_entry(cup(), OUT, BACK) == [Code.OK, Code.MARKET_SWEEPING]


def test_elimination_is_not_withdrawn_where_resolvers_may_have_attested_it() -> None:
    venue = cup()
    venue.execute(c.MarketClose(1))
    venue.execute(OUT)

    assert venue.try_execute(BACK)[0].code == Code.MARKET_STATE_INVALID


def test_staff_withdraw_a_disputed_elimination_and_its_closed_market_stays_closed() -> None:
    venue = StaffedVenue()
    event, (first, *_) = venue.list_event(3)
    assert venue.together(c.MarketClose(first)) == Code.OK
    assert venue.together(s.MarketsPropose(event, (first,))) == Code.OK
    venue.execute(life.Dispute(first), venue.sid)

    assert venue.together(s.MarketsPropose(event, withdrawn=(first,))) == Code.OK

    assert not venue.is_disputed(first)
    assert venue.state_of(first) == MarketState.CLOSED


def test_no_outcome_is_eliminated_while_a_winner_is_proposed() -> None:
    venue = cup()
    venue.execute(life.EventPropose(CUP, TEAMS[-1], len(TEAMS), (1,)))

    assert venue.try_execute(OUT)[0].code == Code.RESOLUTION_PENDING


def test_no_outcome_is_eliminated_once_another_has_got_a_share() -> None:
    venue = cup(0)
    venue.execute(life.EventClose(CUP, TEAMS[-1]))
    venue.execute(c.MarketVoid(2))

    assert venue.try_execute(OUT)[0].code == Code.RESOLUTION_SUM_INVALID


def test_second_note_halts_nothing_that_has_closed() -> None:
    venue = cup()
    venue.execute(s.EventClarify(CUP, b"first"))
    venue.execute(c.MarketClose(1))

    venue.execute(s.EventClarify(CUP, b"second"))

    assert [venue.state_of(team) for team in TEAMS[:2]] == [MarketState.CLOSED, MarketState.HALTED]


def test_maker_is_paused_or_not() -> None:
    assert cup().try_execute(s.MakerPause(CUP, 2))[0].code == Code.MAKER_TERMS_INVALID
