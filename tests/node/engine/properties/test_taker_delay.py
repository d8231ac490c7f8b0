"""The taker delay under random commands."""

from dataclasses import replace
from random import Random

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Liquidity
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver
from tests.support.flows.busy_market import dense_steps
from tests.support.flows.strategies import Flow, Setting, Step, led_flows, settings_of_flows

delayed = st.builds(
    lambda setting, seconds, rules: replace(
        setting, rules_version=rules, delay_seconds=seconds, called=0
    ),
    settings_of_flows,
    st.sampled_from((2, 5, 10)),
    st.sampled_from((NEWEST_RULES, NEWEST_RULES, 5)),
)


@given(setting=delayed, steps=led_flows, seed=st.integers(0, 2**32))
def test_delayed_markets_agree_with_the_model_and_survive_a_snapshot(
    setting: Setting, steps: list[Step], seed: int
) -> None:
    mixed = steps + dense_steps(seed, 80)
    Random(seed).shuffle(mixed)
    flow = setting.start()
    engine = flow.pair.engine
    run(flow, mixed[:60])
    assert check_conservation(read_state(engine.checkpoint().values.items())).findings == []
    restored, known = engine.restored(), len(engine.log)

    run(flow, mixed[60:])
    flow.pair.pass_time(20 * SECOND_NS)

    for entry in engine.log[known:]:
        restored.venue.apply(*entry)
    assert restored.checkpoint() == engine.checkpoint()
    assert engine.venue.state.delays.count == 0
    check_takers_have_waited(engine, setting.delay_seconds * SECOND_NS)


def run(flow: Flow, steps: list[Step]) -> None:
    """Execute steps, and compare the engine with the model after each."""
    for _ in flow.run(steps):
        flow.pair.check()


def check_takers_have_waited(engine: VenueDriver, delay_ns: int) -> None:
    """Check from the events alone that no order has taken in market 1 without the whole delay."""
    again, arrivals = VenueDriver(engine.genesis), {}
    for _, group in engine.log[1:]:
        applied, now_ns = again.apply_group(group), again.venue.stamp_ns
        in_market = {fill.fill_id for fill in applied.fills if fill.market == 1}
        for fact in applied.facts:
            if fact.kind == "delayed":
                arrivals[fact.order_id] = now_ns
            elif fact.fill_id in in_market and fact.detail == Liquidity.TAKER:
                assert now_ns >= arrivals[fact.order_id] + delay_ns
