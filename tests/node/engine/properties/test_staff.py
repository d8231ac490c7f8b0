"""Tournaments under random commands: the vault can follow them, and staff stay in their limit."""

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import EventKind, Intent, MarketState
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import staff as s
from tests.support.engine.comparison import check_conserved
from tests.support.engine.staffed_venue import FEED_MARKET, LIMIT, StaffedVenue
from tests.support.engine.vault_venue import check_ledgers

CUP, TEAMS = 2, (2, 3, 4, 5, 6)
OTHER, RIVALS = 3, (7, 8)
teams, accounts = st.sampled_from(TEAMS), st.sampled_from((2, 3))
markets, events = st.sampled_from((FEED_MARKET, *TEAMS, *RIVALS)), st.sampled_from((1, CUP, OTHER))
lots = st.sampled_from((1, 300, 2_500))
some_teams = st.lists(teams, max_size=2, unique=True).map(sorted).map(tuple)
of_traders = st.one_of(
    st.builds(
        c.Place,
        accounts,
        markets,
        st.sampled_from(Intent),
        st.just(5_000),
        lots,
        st.integers(1, 999),
    ),
    st.builds(
        life.Convert, accounts, st.just(CUP), lots, st.sampled_from(((0,), (1,), (0, 1), (4,)))
    ),
    st.builds(life.MergeOutcomes, accounts, st.just(CUP), lots),
)
eliminations = st.builds(s.MarketsPropose, st.just(CUP), st.tuples(teams))
of_staff = st.one_of(
    eliminations,
    eliminations,
    st.builds(s.MarketsPropose, events, some_teams, some_teams),
    st.builds(life.EventPropose, st.just(CUP), teams, st.integers(2, 5), st.just((0,))),
    st.builds(life.EventPropose, st.just(OTHER), st.just(8), st.just(2), voids=st.just(1)),
    st.builds(c.MarketHalt, markets),
    st.builds(s.EventHalt, events),
    st.builds(s.ResultsWithdraw, events, some_teams),
    st.builds(
        s.EventStep,
        st.tuples(eliminations, st.builds(s.MarketsPropose, st.just(OTHER), st.just(RIVALS[:1]))),
    ),
    st.builds(life.Dispute, markets),
    st.builds(s.EventReopen, events),
    st.builds(s.EventClarify, events, st.binary(max_size=1)),
    st.builds(s.MakerPause, events, st.integers(0, 2)),
    st.builds(s.MakerFund, markets, st.integers(-1, 10**8)),
)
steps = st.lists(st.one_of(of_traders, of_staff, st.sampled_from(("window", "batch"))), max_size=40)


def staffed_cup(version: int | None = None) -> StaffedVenue:
    """Return a venue in which both accounts hold YES and NO of several teams."""
    venue = StaffedVenue() if version is None else StaffedVenue(version)
    assert venue.list_event(len(TEAMS)) == (CUP, list(TEAMS))
    assert venue.list_event(len(RIVALS), EventKind.INDEPENDENT) == (OTHER, list(RIVALS))
    for market in (*TEAMS[:2], TEAMS[4], RIVALS[0]):
        venue.bet(market, 25)
    return venue


def pools(venue: StaffedVenue) -> dict[int, tuple[int, int]]:
    """Return the collateral and the number of settled markets of each pool of staff."""
    state, found = venue.venue.state, {}
    if cup := state.event(CUP):
        found[TEAMS[0]] = cup.collateral, cup.settled
    for market in filter(None, map(state.market, RIVALS)):
        found[market.number] = market.collateral, int(market.is_settled)
    return found


@given(steps)
def test_two_keys_of_staff_decide_no_more_than_the_limit(flow: list[c.Command | str]) -> None:
    venue = staffed_cup()
    decided: dict[int, int] = {}
    for step in flow:
        before = pools(venue)
        if step == "window":
            venue.pass_window()
        elif isinstance(step, str):
            venue.run_until(venue.venue.stamp_ns + 61 * 10**9)
        elif isinstance(step, c.Place | life.Convert | life.MergeOutcomes):
            venue.code_of(step, venue.traders[step.account])
        else:
            venue.together(step)
        for pool, (_, settled) in pools(venue).items():
            if settled > before[pool][1]:
                decided[pool] = max(decided.get(pool, 0), before[pool][0])
        check_conserved(venue)
        assert venue.vault is not None
        check_ledgers(venue.venue.state, venue.vault)

    assert sum(decided.values()) <= LIMIT
    assert venue.state_of(FEED_MARKET) == MarketState.OPEN
    assert venue.restored().checkpoint() == venue.checkpoint()
    assert not first_stale_page(venue.genesis, venue.log)


def test_old_vault_gets_no_conversion_after_an_elimination() -> None:
    """Its contract executes batches itself, and would refuse every later one."""
    venue = staffed_cup(version=2)
    assert venue.together(s.MarketsPropose(CUP, (TEAMS[2],))) == Code.OK
    conversion = life.Convert(3, CUP, 100, (0,))
    assert venue.code_of(conversion, venue.traders[3]) == Code.OK

    venue.pass_window()

    assert venue.code_of(conversion, venue.traders[3]) == Code.EVENT_SETTLED
