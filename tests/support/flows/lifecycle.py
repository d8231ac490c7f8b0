"""Flow steps for the lifecycle of markets and events."""

from hypothesis import strategies as st

from quorumbook.node.domain.terms import PauseLevel, PauseScope
from tests.support.commands import lifecycle as life
from tests.support.engine.venue_driver import SECOND_NS

FOREVER_NS = 1 << 62
times = st.one_of(st.just(0), st.integers(18, 110).map(SECOND_NS.__mul__))

timings = st.builds(
    life.MarketTimes,
    market=st.sampled_from((2, 3, 3, 0, 5)),
    opens_at_ns=st.one_of(st.just(0), times),
    closes_at_ns=st.one_of(st.just(0), times, st.just(FOREVER_NS)),
    starts_at_ns=st.one_of(st.just(0), times),
)
calls = st.builds(
    life.AuctionCall,
    market=st.sampled_from((1, 2, 3, 3, 0, 5)),
    begins_at_ns=st.one_of(st.just(0), st.just(0), st.just(-1), times),
)
pauses = st.builds(
    life.Pause,
    scope=st.sampled_from((1, 2, 3, 3, 3, 4, 4, 4, 0, 5)),
    subject=st.sampled_from((1, 1, 2, 3, 0, 0, 9)),
    level=st.sampled_from((0, 0, 0, 1, 1, 2, 3, 4)),
)
relief = st.sampled_from(
    [life.Pause(PauseScope.VENUE), life.Pause(PauseScope.EVENT, 1)]
    + [life.Pause(PauseScope.MARKET, number) for number in (1, 2, 3)]
    + [life.Pause(PauseScope.ACCOUNT, number, PauseLevel.NONE) for number in (1, 2, 3, 4)]
)
conversions = st.builds(
    life.Convert,
    account=st.sampled_from((1, 2, 3, 3, 4, 4, 0, 9)),
    event=st.sampled_from((1,) * 12 + (0, 2)),
    lots=st.sampled_from((1, 1, 2, 3, 5, 8, 0, -1, 1_001)),
    ordinals=st.sampled_from(
        ((0,), (1,), (2,), (0, 1), (0, 2), (1, 2), (0, 1, 2), (0, 1), (), (3,), (0, 1_023))
    ),
)
unions = st.builds(
    life.MergeOutcomes,
    account=st.sampled_from((1, 2, 3, 3, 4, 4, 9)),
    event=st.sampled_from((1,) * 8 + (0, 2)),
    lots=st.sampled_from((1, 2, 3, 0, 1_001)),
)
winners = st.builds(
    life.EventResolve, event=st.sampled_from((1, 1, 1, 0)), winner=st.sampled_from((1, 2, 3, 4))
)
names = st.builds(
    life.OutcomeName,
    market=st.sampled_from((3, 3, 1, 5)),
    name=st.sampled_from((b"a name", b"a name", b"")),
)
RESOLVERS = tuple(b"resolver".ljust(31, b".") + bytes([number]) for number in range(3))
outcomes_of_markets = st.sampled_from((0, 0, 10_000, 10_000, 5_000, -1, 10_001))
evidences = st.sampled_from((bytes(32), bytes(32), b"photo".ljust(32, b".")))
proposals = st.builds(
    life.Propose,
    market=st.sampled_from((1, 2, 3, 9)),
    price=outcomes_of_markets,
    evidence=evidences,
)
decisions = st.builds(life.Decide, market=st.sampled_from((1, 2, 3, 9)), price=outcomes_of_markets)
disputes = st.builds(life.Dispute, market=st.sampled_from((1, 2, 3, 9)))
attestations = st.builds(
    life.Attest,
    market=st.sampled_from((1, 2, 3, 9)),
    price=outcomes_of_markets,
    public_key=st.sampled_from((*RESOLVERS, *RESOLVERS, bytes(32))),
    turn=st.sampled_from((0, 0, 0, 1, 1, 2)),
    evidence=evidences,
)
whole_events = st.one_of(
    st.builds(life.EventClose, event=st.just(1), last_market=st.sampled_from((3, 3, 9, 2))),
    st.builds(
        life.EventPropose,
        event=st.sampled_from((1, 1, 1, 1, 9)),
        last_market=st.sampled_from((3, 3, 3, 2)),
        unsettled=st.sampled_from((3, 3, 3, 2)),
        winners=st.sampled_from(((), (), (0,), (1,), (2,), (0, 2), (3,))),
        voids=st.sampled_from((0, 0, 0, 1, 1, 2)),
        evidence=evidences,
    ),
)
resolutions = st.one_of(proposals, attestations, attestations, disputes, decisions, whole_events)
terms = st.builds(
    life.MarketTerms,
    market=st.sampled_from((3, 3, 4, 1, 9)),
    challenge_seconds=st.sampled_from((-1, 0, 1, 3, -2)),
    quorum=st.sampled_from((0, 0, 1, 2, 17)),
    rules_hash=evidences,
)
keys = st.sampled_from((1, 1, 2, 0))
creations = st.one_of(
    terms,
    st.builds(life.EventCreateOnce, key=keys),
    st.builds(life.MarketCreateOnce, event=st.sampled_from((1, 2)), key=keys),
)
lives = st.one_of(
    timings, calls, pauses, relief, conversions, conversions, unions, names, creations
)
