"""Staff may be far from the nodes, so they ask together what does not depend on each other.

The catalogue answers in a thread, and may part requests that would overlap. The limits allow that.
"""

import asyncio

import pytest

from quorumbook.client import Client
from quorumbook.client.streams.reader import Reader
from quorumbook.client.transport.known_nodes import KnownNodes
from quorumbook.cluster.services.markets.life.people import acts_of
from quorumbook.cluster.services.markets.life.questions import find_question
from quorumbook.cluster.services.markets.life.reviews import review
from quorumbook.cluster.services.markets.life.waiting import find_waiting
from quorumbook.cluster.services.web.users.support.funds import find_funds
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol import messages
from tests.cluster.cli.desk.program import confirm, with_program
from tests.cluster.services.markets.life.world import KEYS
from tests.support.engine.venue_driver import address_of
from tests.support.node.single_node import SingleNode
from tests.support.round_trips import counted_waits
from tests.support.waiting import PATIENCE_SECONDS

pytestmark = pytest.mark.integration
TEAMS = [{"external_id": f"team-{one}", "title": f"Team {one}"} for one in range(12)]


async def round_trips(work):
    with counted_waits() as waits:
        await work
    return waits.round_trips


async def confirming_client(world, name):
    """Return a client that has three nodes confirm its answers, as it does with signed commands."""
    addresses = [("127.0.0.1", world.port)]
    for number in (2, 3):
        node = SingleNode(
            node=number, venue=world.venue, limits=GatewayLimits(client_percent=1_000)
        )
        node.is_leader = False
        addresses.append(("127.0.0.1", await node.gateway.start("127.0.0.1", 0)))
        world.stack.push_async_callback(node.gateway.stop)
    known = KnownNodes(addresses, follows=False)
    known.requires_signatures = True
    return await world.stack.enter_async_context(Client(known, KEYS[name], two_nodes=True))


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
async def test_refusal_is_confirmed_in_as_few_round_trips_as_an_answer(program):
    queries = (await confirming_client(program.world, "sue")).queries
    await queries.event(1)  # It logs in everywhere.

    with counted_waits() as waits:
        assert await queries.event_by_key("nothing") is None

    assert waits.round_trips <= 2
    assert waits.requests >= 5  # The question and the status, and the question at three nodes.


@with_program
async def test_status_from_before_a_refusal_does_not_date_it(program, monkeypatch):
    world, ask = program.world, Reader.ask
    queries = (await confirming_client(world, "sue")).queries
    has_status, wanted = asyncio.Event(), set()

    async def late_question(reader, subject, *given, linearizable=True, **named):
        if not linearizable:
            wanted.add(named.get("at_least_index"))
        elif subject == messages.EVENT_BY_KEY:
            await asyncio.wait_for(has_status.wait(), PATIENCE_SECONDS)
            world.pass_time(1)
        try:
            return await ask(reader, subject, *given, linearizable=linearizable, **named)
        finally:
            has_status.set()

    monkeypatch.setattr(Reader, "ask", late_question)

    assert await queries.event_by_key("nothing") is None
    assert wanted - {None} == {world.venue.log_index}
