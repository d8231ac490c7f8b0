"""How the house answers and counts after each kind of event, rejection and error.

`test_house.py` shows the same house with real nodes.
"""

from types import SimpleNamespace

import pytest
from structlog.testing import capture_logs

from quorumbook.client import ClientError, RejectedError
from quorumbook.client.errors import LegRejectedError
from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import PARLAY_OFFER_NS, ParlayState, PauseScope
from tests.cluster.services.markets.house.scripted_house import (
    FILLED,
    HOUSE,
    PRICE,
    SECOND_NS,
    ScriptedHouse,
    with_house,
)
from tests.support.markets import USDC

OPEN, UNAVAILABLE = ParlayState.OPEN, "UNAVAILABLE 0"
ONE_LOSS = 72_960_000 / (500 * USDC)


def room(script: ScriptedHouse) -> int:
    """Return how many USDC of its limit of 2,500 the first leg has left."""
    return script.offer().legs[1].yes_room // USDC


@with_house()
async def test_terms_and_status_follow_the_open_parlays(script: ScriptedHouse) -> None:
    assert [await script.report(number) for number in (1, 2)] == [[FILLED]] * 2
    script.cash_free -= 2 * 72_960_000
    await script.turns()

    limits = (HOUSE, 500 * USDC, 1_000 * USDC, 50, 854_080_000, 8, 1_015 * SECOND_NS)
    assert repr(script.offer().terms) == repr(HouseTerms(*limits, 1_250 * USDC, 500 * USDC))
    status = script.status
    assert (status.sold, status.bought_back, status.legs) == (2, 0, 2)
    assert (status.largest_leg, status.used) == (200 * USDC, 0.2)
    script.cash_free = 250 * USDC
    await script.turns()
    assert status.used == 0.75


@with_house(cash=0)
async def test_house_without_cash_has_no_places(script: ScriptedHouse) -> None:
    assert await script.report(1) == [UNAVAILABLE]
    assert await script.report(2) == [UNAVAILABLE]
    assert (script.status.used, script.status.refusals) == (0, {"house_full": 2})


@with_house()
async def test_bid_is_answered_once_and_only_by_its_own_house(script: ScriptedHouse) -> None:
    script.events.put_nowait("an event of another kind")
    assert await script.report(1, house=HOUSE + 1) == []
    assert [await script.report(2) for _ in range(2)] == [[FILLED], []]
    assert [await script.report(number, OPEN) for number in (2, 3)] == [[], []]
    assert room(script) == 2_300


@with_house()
async def test_sale_is_bought_up_to_its_worth(script: ScriptedHouse) -> None:
    prices = (2_310, 2_310, 2_311)
    answers = [await script.report(1, OPEN, order_id=9, order_price=one) for one in prices]
    assert answers == [[FILLED], [FILLED], ["STALE_PRICE 0"]]
    assert (script.status.sold, script.status.bought_back) == (0, 2)


@with_house()
async def test_only_a_cash_out_at_better_odds_keeps_its_legs(script: ScriptedHouse) -> None:
    ends = [(ParlayState.WON, 10_000), *((ParlayState.CASHED_OUT, PRICE + up) for up in (0, 1))]
    rooms = []
    for number, (state, price) in enumerate(ends, 1):
        await script.report(number, OPEN)
        await script.report(number, state, final_price=price)
        rooms.append(room(script))
    assert rooms == [2_500, 2_500, 2_400]
    ended = script.values.pop(1)
    script.offer()
    script.values[1] = ended
    assert room(script) == 2_500


@with_house()
async def test_rejected_acceptance_stops_counting_and_names_the_leg(script: ScriptedHouse) -> None:
    script.error = LegRejectedError(Code.MARKET_NOT_OPEN, 1, 1, 2)
    assert (await script.report(1), room(script)) == (["STARTED 2"], 2_500)


@with_house()
async def test_rejection_that_needs_help_is_reported_for_90_seconds(script: ScriptedHouse) -> None:
    async def trouble_after(code: Code | None, seconds: int = 0) -> str:
        script.error = RejectedError(code, 1, 1) if code else None
        await script.report(len(script.stored) + 1)
        script.now_ns += seconds * SECOND_NS
        await script.turns()
        return script.status.trouble

    with capture_logs() as logs:
        assert await trouble_after(Code.INSUFFICIENT_FUNDS) == ""
        assert "ACCOUNT_STOPPED" in await trouble_after(Code.ACCOUNT_STOPPED, 89)
        assert await trouble_after(None) == ""
    assert [one["event"] for one in logs] == [*["parlay_rejected"] * 2, "house_needs_help"]
    assert await trouble_after(Code.ACCOUNT_STOPPED, 90) == ""
    script.cash_trouble = "too little cash"
    assert await trouble_after(Code.ACCOUNT_STOPPED) == "too little cash"


@with_house()
async def test_after_an_error_it_reads_its_parlays_and_waits_for_unknown_results(
    script: ScriptedHouse,
) -> None:
    await script.report(1, OPEN)
    script.error = ClientError("no reply")
    with capture_logs() as logs:
        assert (await script.report(2), room(script)) == ([], 2_400)
    assert [one["reason"] for one in logs] == ["no reply"]
    script.now_ns += PARLAY_OFFER_NS
    assert await script.report(3) == [UNAVAILABLE]
    script.now_ns += 1
    assert await script.report(4) == [FILLED]


@with_house()
async def test_house_is_off_while_the_operators_name_none_or_another(script: ScriptedHouse) -> None:
    own = script.named
    for named in (None, SimpleNamespace(account=HOUSE + 1, most_open=10)):
        script.named = named
        await script.turns()
        assert (script.offer().terms, "not named" in script.status.trouble) == (None, True)
        script.named, script.now_ns = own, script.now_ns + 2 * PARLAY_OFFER_NS
        assert await script.report(len(script.stored) + 1) == [FILLED], "it waited for the terms"


@with_house()
async def test_vote_for_no_parlays_and_a_failing_publisher_are_reported(
    script: ScriptedHouse,
) -> None:
    script.trouble = "not published"
    await script.turns()
    assert script.status.trouble == "not published"
    script.named.most_open = 0
    await script.turns()
    assert "no new parlays" in script.status.trouble


@with_house(open_parlays=0)
async def test_house_that_sells_nothing_needs_no_vote(script: ScriptedHouse) -> None:
    script.named.most_open = 0
    await script.turns()
    assert script.status.trouble == ""


@with_house()
async def test_house_pauses_between_its_looks_at_the_nodes(script: ScriptedHouse) -> None:
    assert await script.looks_after_slowing_down() == 0


@with_house()
async def test_house_pauses_between_its_attempts_to_start(script: ScriptedHouse) -> None:
    script.named = None
    assert await script.looks_after_slowing_down() == 0


@with_house()
async def test_paused_leg_is_not_offered(script: ScriptedHouse) -> None:
    script.pauses = [SimpleNamespace(scope=PauseScope.MARKET, subject=2, level=1)]
    await script.turns()
    assert [script.offer().legs[market].yes_price for market in (1, 2)] == [5_200, 0]


@with_house(total_loss=500)
async def test_lost_parlays_count_against_the_limit_also_if_their_end_was_missed(
    script: ScriptedHouse,
) -> None:
    """Each parlay that wins costs the house 72.96 USDC."""
    await script.report(1, ParlayState.WON, final_price=10_000)  # The house has never held it.
    assert await script.report(2) == [FILLED]
    await script.report(2, ParlayState.UNSOLD)
    assert script.status.used == 0
    await script.report(3, OPEN)
    assert (script.status.possible_loss, script.status.used) == (72_960_000, ONE_LOSS)
    await script.report(3, ParlayState.WON, final_price=10_000)
    assert (script.status.possible_loss, script.status.used) == (0, ONE_LOSS)
    for number in (4, 5):
        await script.report(number, OPEN)
    del script.stored[4]
    script.cash_free -= 300 * USDC  # Only the first start counts such a loss.
    script.events.put_nowait(None)
    await script.turns()
    assert script.status.used == pytest.approx(3 * ONE_LOSS)


def after_losses(script: ScriptedHouse) -> None:
    """Of 1,000 USDC, 72.96 back an open parlay, 50 are locked, and 177.04 are lost."""
    script.cash_free, script.cash_locked = 700 * USDC, 50 * USDC
    script.store(1, OPEN)


@with_house(after_losses, total_loss=500)
async def test_cash_that_is_missing_at_the_start_counts_as_lost(script: ScriptedHouse) -> None:
    assert script.status.used == 0.5


@with_house(after_losses, total_loss=500, open_parlays=0)
async def test_house_that_sells_nothing_uses_none_of_its_limits(script: ScriptedHouse) -> None:
    assert script.status.used == 0
