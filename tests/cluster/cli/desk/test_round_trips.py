"""Staff may be far from the nodes, so they ask together what does not depend on each other.

The catalogue answers in a thread, and may part requests that would overlap. The limits allow that.
"""

import pytest

from quorumbook.client.valuation import Result
from quorumbook.cluster.services.markets.life.people import acts_of
from quorumbook.cluster.services.markets.life.questions import find_question
from quorumbook.cluster.services.markets.life.reviews import review
from quorumbook.cluster.services.markets.life.waiting import find_waiting
from quorumbook.cluster.services.web.exchange.venue.account_worth import KeptPrices
from quorumbook.cluster.services.web.users.support.funds import find_funds
from tests.cluster.cli.desk.program import confirm, with_program
from tests.support.engine.venue_driver import address_of
from tests.support.round_trips import counted_waits

pytestmark = pytest.mark.integration
TEAMS = [{"external_id": f"team-{one}", "title": f"Team {one}"} for one in range(12)]


async def round_trips(work):
    with counted_waits() as waits:
        await work
    return waits.round_trips


@with_program
async def test_result_and_its_confirmation_take_few_round_trips(program):
    world = program.world
    _, event = await program.list("cup", title="Cup", exclusive=True, markets=TEAMS)
    office = await world.office("sue")
    assert await round_trips(find_question(office, event["event"])) == 1
    assert await round_trips(program.result("cup", "team-3")) <= 24
    assert await round_trips(program.event("cup")) <= 6
    assert await round_trips(program.ask("GET", "/v1/todo")) <= 11
    (signature,) = (await program.event("cup"))["waiting"]
    assert await round_trips(find_waiting(office, signature["id"])) <= 2
    action = (await find_waiting(office, signature["id"])).action
    assert await round_trips(review(office, action)) <= 6
    assert await round_trips(confirm(world, signature["id"])) <= 12
    assert await round_trips(acts_of(office, 10)) <= 2

    assert (await program.event("cup"))["markets"][3]["stage"] == "proposed"


@with_program
async def test_markets_of_a_step_are_looked_up_together(program):
    await program.list("cup", title="Cup", exclusive=True, markets=TEAMS)
    step = {"out": [team["external_id"] for team in TEAMS[:10]], "back": [], "evidence": "Seen."}

    with counted_waits() as waits:
        status, _ = await program.step("cup", "out", "?preview=true", **step)

    assert status == 200
    assert waits.round_trips <= 19


@with_program
async def test_listing_and_its_repeat_do_not_wait_for_each_external_id(program):
    teams = [{"external_id": f"runner-{one}", "title": f"Runner {one}"} for one in range(60)]

    for expected in (201, 200):
        with counted_waits() as waits:
            status, _ = await program.list("race", title="Race", exclusive=True, markets=teams)
        assert status == expected
        assert waits.round_trips < len(teams)


@with_program
async def test_event_that_does_not_exist_has_no_question(program):
    assert await find_question(program.office, 999) is None


@with_program
async def test_money_of_an_owner_takes_few_round_trips(program):
    world = program.world
    await world.trade(world.numbers[0], 5_000)
    client = await world.client("olga")
    alice = await client.queries.account_at(address_of(3))

    with counted_waits() as waits:
        funds = await find_funds(client, None, alice.number, b"")

    assert funds.sums()["in_positions"] > 0
    assert waits.round_trips <= 7


@with_program
async def test_results_of_an_event_are_read_once_for_all_its_positions(program):
    world = program.world
    await world.trade(world.numbers[0], 5_000)
    _, event = await program.list("cup", title="Cup", exclusive=True, markets=TEAMS)
    _, step = await program.result("cup", "team-3")
    await confirm(world, step["id"])
    queries = (await world.client("olga")).queries
    alice = await queries.account_at(address_of(3))
    held = {market["market"]: (1, 0) for market in event["markets"]}

    with counted_waits() as waits:
        prices = await KeptPrices().of(queries, alice.number, held, linearizable=True)

    assert [prices[market] for market in held] == [Result(10_000 * (n == 3)) for n in range(12)]
    assert waits.requests < 4 * len(TEAMS)
