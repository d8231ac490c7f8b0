"""The house sells by its own odds, and keeps its limits whatever happens to it."""

import asyncio
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client import ClientError
from quorumbook.client.commands.parlays import Parlays
from quorumbook.client.history.database import open_database
from quorumbook.client.queries import Queries
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.node.domain.terms import Scope
from tests.cluster.services.markets.house.running_house import (
    ALICE,
    BOB,
    FILLED,
    HOUSE,
    WALLET,
    RunningHouse,
)
from tests.cluster.services.markets.resolvers.world import World, with_world
from tests.support.markets import USDC
from tests.support.reference.league import MATCHES

pytestmark = pytest.mark.integration
SMALL = "cash = 1000\nbet_payout = 100\nowner_payout = 150\nleg_payout = 200"


@with_world
async def test_house_is_off_until_the_operators_name_it(world: World, tmp_path: Path) -> None:
    house = await RunningHouse(world, tmp_path).open(SMALL, is_named=False)
    assert house.offer.terms is None
    assert "have not named" in MakerMetrics(house.status).trouble()
    await house.client.admin.set_house(WALLET.address, 1)
    await house.wait(3)
    assert MakerMetrics(house.status).trouble() == ""
    assert await house.bet(ALICE, house.legs(1, 2), 100) == FILLED
    await house.wait(2)
    status = house.status.house
    assert (status.legs, status.payout, status.at_risk, status.used) == (3, 10**8, 72_960_000, 1)


@with_world
async def test_two_wallets_and_a_subaccount_pass_no_limit_through_a_restart(
    world: World, tmp_path: Path
) -> None:
    house = await RunningHouse(world, tmp_path).open(SMALL)
    second = (await house.client.accounts.open_subaccount(account=ALICE)).result
    await house.client.accounts.transfer(second, 1_000 * USDC, 1, account=ALICE)
    legs = house.legs(1, 2)
    assert await house.bet(ALICE, legs, 101) == "LIMIT 0"
    answers = await asyncio.gather(*(house.bet(one, legs, 100) for one in (ALICE, second, BOB)))
    assert sorted(answers) == ["LIMIT 0", FILLED, FILLED]
    for _ in range(2):
        assert await house.bet(BOB, house.legs(2, 3), 5) == "LIMIT 2"
        assert await house.bet(second, house.legs(-2, 3), 51) == "LIMIT 0"
        await house.restart(SMALL)
    assert (house.offer.legs[2].yes_room, house.offer.legs[2].no_room) == (0, 200 * USDC)
    await house.decide(1, 0)
    await house.wait(22)
    assert await house.bet(BOB, house.legs(2, 3), 100) == FILLED


@with_world
async def test_acceptance_without_a_reply_still_counts(
    world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    house, accept = await RunningHouse(world, tmp_path).open(SMALL), Parlays.accept

    async def arrives_late(*given: Any, **options: Any) -> None:
        async def send() -> None:
            await asyncio.sleep(3)
            await accept(*given, **options)

        monkeypatch.setattr(Parlays, "accept", accept)
        world.exchange.start(send())
        raise ClientError("no reply")

    monkeypatch.setattr(Parlays, "accept", arrives_late)
    first = asyncio.create_task(house.bet(ALICE, house.legs(1, 2), 100))
    await house.wait(2)
    assert await house.bet(ALICE, house.legs(1, 2), 100) == "UNAVAILABLE 0"
    await house.wait(5)
    assert await first == FILLED
    assert [await house.bet(ALICE, house.legs(1, 2), one) for one in (51, 50)] == [
        "LIMIT 0",
        FILLED,
    ]


@with_world
async def test_bid_that_the_nodes_do_not_confirm_is_declined(
    world: World, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    house, query = await RunningHouse(world, tmp_path).open(SMALL), Queries.parlay

    async def differs(*given: Any) -> Any:
        found = await query(*given)
        return found and found._replace(price=1)

    with monkeypatch.context() as patch:
        patch.setattr(Queries, "parlay", differs)
        assert await house.bet(ALICE, house.legs(1, 2), 100) == "STALE_PRICE 0"
    assert await house.bet(ALICE, house.legs(1, 2), 100) == FILLED


@pytest.mark.slow
@with_world
async def test_old_price_started_match_and_silent_source_cost_nothing(
    world: World, tmp_path: Path
) -> None:
    house = await RunningHouse(world, tmp_path, MATCHES.replace("60s", "11s")).open(SMALL)
    first, second, third = house.legs(1, 2, 3)
    house.league.set_chance(2, 0.51)
    house.league.odds = [dict(one) for one in house.league.games]
    house.league.odds[2]["start"] = "2027-01-01T14:00:00Z"  # Only the odds know of the start.
    await house.wait(2)
    assert await house.bet(ALICE, [first, second], 10) == "STALE_PRICE 2"
    assert await house.bet(ALICE, [first, third], 10) == "STARTED 3"
    house.league.fixed["/odds"] = 503
    await house.wait(7)
    assert house.offer.legs[1].yes_price > first.price
    await house.wait(6)
    dear = [one._replace(price=9_000) for one in (first, second)]
    assert await house.bet(ALICE, dear, 10) == "STALE_PRICE 1"
    assert not any(one.yes_price for one in house.offer.legs.values())
    assert await house.cash(ALICE) == 100_000 * USDC


@with_world
async def test_match_that_two_tables_list_gives_one_leg(world: World, tmp_path: Path) -> None:
    house = await RunningHouse(
        world, tmp_path, MATCHES + MATCHES.replace('"league"', '"cup"')
    ).open(SMALL)
    rows = house.offer.legs
    same = [one.market for one in rows.values() if one.market_name == rows[1].market_name]
    assert (len(rows), len({one.match for one in rows.values()})) == (6, 3)
    assert await house.bet(ALICE, house.legs(*same), 10) == f"SAME_MATCH {same[1]}"


@pytest.mark.slow
@with_world
async def test_cash_out_counts_won_and_dropped_legs_and_no_restart_replaces_the_loss(
    world: World, tmp_path: Path
) -> None:
    house = await RunningHouse(world, tmp_path).open(SMALL)
    assert await house.bet(ALICE, house.legs(1, 2, 3), 100) == FILLED  # At 0.225.
    await house.decide(1, 10_000)
    await house.decide(3, 5_000)
    await house.wait(22)
    await house.restart(SMALL + "\nopen_parlays = 0")
    worth = 4_807 * 8_320 // 10_000
    assert await house.cash_out(ALICE, house.last, worth + 1) == "STALE_PRICE 0"
    assert await house.cash_out(ALICE, house.last, worth) == FILLED
    loss = (worth - 2_250) * 10_000
    for cash in (1_000, 1_200, 300):
        await house.restart(f"cash = {cash}")
        assert await house.cash(HOUSE) == cash * USDC - loss
    await house.restart("cash = 1000000")
    assert "too little cash: deposit 999,700" in house.status.house.trouble
    await house.restart("cash = 0")
    assert await house.cash(HOUSE) == 0


@pytest.mark.slow
@with_world
async def test_failing_database_is_reported_and_gets_all_rows_again(
    world: World, tmp_path: Path
) -> None:
    house = await RunningHouse(world, tmp_path).open(SMALL)

    def execute(statement: str) -> None:
        with closing(open_database(house.database)) as database, database.transaction() as one:
            one.execute(statement)

    execute("ALTER TABLE web_parlay_terms RENAME TO away")
    execute("DELETE FROM web_parlay_legs")
    await house.wait(4)
    assert "not published" in house.status.house.trouble
    execute("ALTER TABLE away RENAME TO web_parlay_terms")
    await house.wait(4)
    assert (house.status.house.trouble, len(house.offer.legs)) == ("", 3)


@with_world
async def test_swinging_odds_pay_no_more_than_the_limit_of_a_leg(
    world: World, tmp_path: Path
) -> None:
    house, answers = await RunningHouse(world, tmp_path).open(SMALL), []
    for _ in range(3):
        answers.append(await house.bet(ALICE, house.legs(1, 2), 100))
        house.league.set_chance(1, 0.62)
        await house.wait(2)
        if answers[-1] == FILLED:
            assert await house.cash_out(ALICE, house.last, 2_800) == FILLED
        house.league.set_chance(1, 0.5)
        await house.wait(2)
    assert answers == [FILLED, FILLED, "LIMIT 1"]


@with_world
async def test_locked_cash_is_not_given_twice_and_a_stop_is_reported(
    world: World, tmp_path: Path
) -> None:
    house = await RunningHouse(world, tmp_path).open(SMALL)
    assert await house.bet(ALICE, house.legs(1, 2), 100) == FILLED
    await house.restart("cash = 0")
    await house.restart(SMALL)
    assert await house.cash(HOUSE) == 927 * USDC
    await house.client.accounts.activate_kill_switch(Scope.ACCOUNT, HOUSE)
    assert await house.bet(BOB, house.legs(1, 2), 10) == "UNAVAILABLE 0"
    await house.wait(2)
    assert "ACCOUNT_STOPPED" in house.status.house.trouble


@with_world
async def test_wide_outside_book_is_sold_by_its_ask_and_bought_by_its_bid(
    world: World, tmp_path: Path
) -> None:
    house = RunningHouse(world, tmp_path, MATCHES + 'bid = "/bid"\nask = "/ask"\n')
    house.league.games[0] |= {"bid": 0.45, "ask": 0.55}
    row = (await house.open(SMALL)).offer.legs[1]
    assert (row.yes_price, row.no_price, row.yes_bid, row.no_bid) == (5_720, 5_720, 4_326, 4_326)


@with_world
async def test_long_odds_leave_half_of_a_legs_limit_to_short_odds(
    world: World, tmp_path: Path
) -> None:
    """Otherwise a few small stakes at long odds would close a match for everybody."""
    house = RunningHouse(world, tmp_path)
    house.league.set_chance(1, 0.1)
    await house.open(SMALL)
    assert await house.bet(ALICE, house.legs(1, 2), 100) == FILLED  # At 0.054.
    assert await house.bet(BOB, house.legs(1, 3), 20) == "LIMIT 1"
    assert await house.bet(BOB, house.legs(2, 3), 100) == FILLED


@with_world
async def test_long_odds_leave_half_of_the_cash_to_short_odds(world: World, tmp_path: Path) -> None:
    """The half is of all its cash, so it does not shrink with each bet."""
    house = RunningHouse(world, tmp_path)
    house.league.set_chance(1, 0.1)
    await house.open("cash = 200\nbet_payout = 100")
    assert await house.bet(ALICE, house.legs(1, 2), 80) == FILLED  # The house risks 75.67.
    await house.wait(2)
    answers = [await house.bet(BOB, house.legs(1, 3), payout) for payout in (27, 26)]
    assert answers == ["UNAVAILABLE 0", FILLED]
    await house.wait(2)
    assert await house.bet(BOB, house.legs(2, 3), 100) == FILLED
