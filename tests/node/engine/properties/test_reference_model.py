"""The engine compared with the reference model, command by command."""

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import ResolutionStage, Scope
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.accounts import StopLift
from tests.support.engine.comparison import VenuePair
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.flows.busy_market import dense_steps
from tests.support.flows.strategies import (
    Setting,
    Step,
    endings,
    flows,
    led_flows,
    settings_of_flows,
)
from tests.support.reference_model.outcomes import pool_of
from tests.support.reference_model.records import SETTLED


@given(setting=settings_of_flows, steps=led_flows, ending=endings)
def test_engine_agrees_with_the_reference_model_on_every_command(
    setting: Setting, steps: list[Step], ending: list[Step]
) -> None:
    """Replies, fills, executions, leaves, balances and depth are equal; money is conserved."""
    flow = setting.start()
    for _ in flow.run(steps + ending):
        flow.pair.check()


@given(setting=settings_of_flows, seed=st.integers(0, 2**32), count=st.integers(100, 200))
def test_engine_agrees_with_the_reference_model_in_a_busy_market(
    setting: Setting, seed: int, count: int
) -> None:
    """These flows are longer, with frequent transfers, mints, merges and self-trades."""
    flow = setting.start()
    for _ in flow.run(dense_steps(seed, count)):
        pass
    flow.pair.check()


@given(setting=settings_of_flows, steps=flows, data=st.data())
def test_no_collateral_remains_after_all_markets_are_settled(
    setting: Setting, steps: list[Step], data: st.DataObject
) -> None:
    flow = setting.start()
    for _ in flow.run(steps):
        pass
    pair = flow.pair
    settle_all(pair, data)
    pair.check()
    assert pair.engine.venue.state.treasury.collateral == 0
    assert not pair.engine.venue.work_pending


@given(setting=settings_of_flows, before=flows, after=led_flows, data=st.data())
def test_engine_agrees_with_the_reference_model_about_archived_markets(
    setting: Setting, before: list[Step], after: list[Step], data: st.DataObject
) -> None:
    flow = replace(setting, rules_version=max(3, setting.rules_version)).start()
    for _ in flow.run(before):
        pass
    settle_all(flow.pair, data)
    flow.pair.pass_time(61 * SECOND_NS)
    assert not flow.pair.model.markets
    for _ in flow.run(after):
        pass
    flow.pair.check()
    assert flow.pair.engine.restored().checkpoint() == flow.pair.engine.checkpoint()


def settle_all(pair: VenuePair, data: st.DataObject) -> None:
    """Close all markets, and settle them in any order."""
    end_windows(pair)
    for market in list(pair.model.markets.values()):
        if market.is_before_close:
            pair.execute(c.MarketClose(market.number))
    for number in data.draw(st.permutations(list(pair.model.markets))):
        settle(pair, number)


def end_windows(pair: VenuePair) -> None:
    """Let open proposals become final, and switch off the challenge window."""
    for _ in range(4):  # The operator may have stopped its own key. Lifting waits for the job.
        pair.try_execute(StopLift(0, Scope.KEY, 1))
    pair.execute(c.Configure(Limit.CHALLENGE_SECONDS, 0))
    for _ in range(4):
        pair.try_execute(c.MarketOpen(0))


def settle(pair: VenuePair, number: int) -> None:
    """Settle a market in any state.

    In an exclusive event, the first market settled gets the remaining value.
    """
    market = pair.model.all_markets[number]
    if market.state in SETTLED:
        return
    known = pair.model.resolutions.get(number)
    disputed = known is not None and known.stage == ResolutionStage.DISPUTED
    spent = sum(other.price for other in market.event.markets if other.state in SETTLED)
    price = (10_000 - spent) * market.is_named if market.event.exclusive else 0
    if not disputed and any(one.terms[0] > 0 for one in pool_of(market)):
        pair.execute(life.Propose(number, price))
        pair.pass_time(4 * SECOND_NS)  # Longer than any window of a market's own.
        settle(pair, number)
    elif market.event.exclusive:
        pair.execute((life.Decide if disputed else c.MarketResolve)(number, price))
    else:
        pair.execute(c.MarketVoid(number))
