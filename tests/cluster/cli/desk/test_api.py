"""What a program can do through the desk's API, and what it cannot."""

import asyncio
import sqlite3
from contextlib import closing
from typing import get_args

import jsonschema
import pytest

from quorumbook.cluster.cli.desk.api.errors import CODES
from quorumbook.cluster.cli.desk.api.running import check_health
from quorumbook.cluster.cli.desk.steps import Step
from quorumbook.cluster.services.markets.file import read_form
from quorumbook.cluster.services.markets.life import changes, listings, results
from quorumbook.cluster.services.markets.life.questions import read_match, read_question
from quorumbook.cluster.services.markets.life.reviews import review
from quorumbook.cluster.services.markets.life.signing import sign
from quorumbook.cluster.services.markets.life.waiting import find_waiting
from quorumbook.node.domain.terms import Scope
from tests.cluster.cli.desk.program import CLOSES, Program, code_of, confirm, steal, with_program
from tests.cluster.services.markets.life.world import HOUR, ONE, Setup, opened

pytestmark = pytest.mark.integration
CUP = {
    "title": "Cup",
    "exclusive": True,
    "markets": [{"external_id": f"team-{name}", "title": name} for name in ("A", "B", "C")],
}


def stages(event):
    return [(market["stage"], market["result"]) for market in event["markets"]]


@with_program
async def test_market_is_listed_decided_and_paid_however_often_each_request_comes(program):
    world = program.world
    (first, event), again = await program.list("game-1"), await program.list("game-1")
    (market,) = event["markets"]
    assert (first, again) == (201, (200, event))
    assert (market["external_id"], market["state"], market["closes_at"]) == (
        "game-1",
        "open",
        CLOSES,
    )
    await program.trade(event)

    _, signed = await program.result("game-1", "yes")
    assert (signed["status"], stages(signed["event"])) == ("waiting", [("signed", None)])
    assert signed["review"]["payouts"][0]["to_yes_micro_usdc"] == 10_000_000
    assert "external ID, with the hash in the log: 'game-1'" in signed["review"]["effects"]
    assert await program.result("game-1", "yes") == (200, signed)
    _, todo = await program.ask("GET", "/v1/todo")
    assert (todo["tasks"][0]["external_id"], todo["tasks"][0]["id"]) == ("game-1", signed["id"])

    await confirm(world, signed["id"])
    for stage in ("proposed", "final"):
        _, done = await program.result("game-1", "yes")
        assert (done["status"], done["id"], stages(done["event"])) == ("done", None, [(stage, ONE)])
        assert code_of(await program.result("game-1", "no")) == (409, "result_conflict")
        assert not world.votes()
        world.pass_time(2 * HOUR)
    assert code_of(await program.step("game-1", "void", evidence="x")) == (409, "result_conflict")
    assert (await program.list("game-1"))[1]["markets"][0]["state"] == "resolved"


@with_program
async def test_same_title_with_another_id_is_another_event(program):
    events = [(await program.list(f"week-{week}"))[1] for week in (1, 2)]
    await program.result("week-2", "yes")

    assert events[0]["event"] != events[1]["event"]
    assert stages(await program.event("week-1")) == [("trading", None)]


@with_program
async def test_event_with_an_id_does_not_get_the_lines_of_a_namesake(program):
    _, event = await program.list("rematch", title="Duel")

    match = await read_match(await program.world.office("sue"), event["event"])

    assert [member.number for member in match] == [event["event"]]


@pytest.mark.parametrize("loses_catalogue", [False, True])
@with_program
async def test_same_id_with_other_content_is_a_conflict(program, loses_catalogue):
    await program.list("game", rules="By noon.")
    if loses_catalogue:
        steal(program.world, "DELETE FROM web_catalogue")
    before = len(await program.office.queries.markets())
    for other in (
        {"title": "Foxes win?"},
        {"rules": "By night."},
        {"closes": "2031-07-01T00:00:00Z"},
        {"fees": "1%"},
        {"markets": [{"title": "Owls win?"}]},
        {"markets": [{"title": "Owls win?", "external_id": "game"}, {"title": "More"}]},
    ):
        answer = await program.list("game", **{"rules": "By noon."} | other)
        assert code_of(answer) == (409, "external_id_conflict"), other
    taken = await program.list("new", markets=[{"title": "Owls win?", "external_id": "game"}])

    assert code_of(taken) == (409, "external_id_conflict")
    assert len(await program.office.queries.markets()) == before
    assert (await program.list("game", rules="By noon."))[0] == 200


@with_program
async def test_first_listing_stays_a_repeat_after_a_postponement(program):
    await program.list("game")
    _, moved = await program.step("game", "postpone", closes="2031-07-01T00:00:00Z")
    assert code_of(await program.step("game", "postpone", closes=CLOSES)) == (409, "refused")
    await confirm(program.world, moved["id"])

    status, event = await program.list("game")

    assert (status, event["warnings"]) == (200, [])
    assert event["markets"][0]["closes_at"] == "2031-07-01T00:00:00Z"


@with_program
async def test_namesake_inherits_nothing_from_an_event_that_a_restore_has_lost(program):
    async with opened(Setup("duel", of_staff=True, protected=True)) as lost:
        _, old = await (await Program.started(lost)).list("week-1", rules="Old.", category="Old")
        with (
            closing(sqlite3.connect(lost.database)) as newer,
            closing(sqlite3.connect(program.world.database)) as database,
        ):
            newer.backup(database)

    status, event = await program.list("week-2", rules="New.")

    question = await read_question(program.office, event["event"])
    assert (status, event["event"], event["warnings"]) == (201, old["event"], [])
    assert [(one["rules"], one["category"]) for one in question.entries.values()] == [
        ("New.", "")
    ] * 2


@with_program
async def test_thief_who_swaps_ids_in_the_catalogue_moves_no_result(program):
    world = program.world
    (_, first), (_, second) = await program.list("game-1"), await program.list("game-2")
    for old, new in (("game-1", "spare"), ("game-2", "game-1"), ("spare", "game-2")):
        steal(world, "UPDATE web_catalogue SET evidence = replace(evidence, ?, ?)", old, new)

    _, signed = await program.result("game-1", "game-1")

    assert [paid["market"] for paid in signed["review"]["payouts"]] == [
        first["markets"][0]["market"]
    ]
    assert signed["event"]["markets"][0]["external_id"] is None
    assert stages(await program.event("game-2")) == stages(second)
    office = await world.office("sue")
    read = await review(office, (await find_waiting(office, signed["id"])).action)
    assert read.differences == ["external ID, NOT CONFIRMED BY THE LOG: 'game-2'"]
    assert (await program.list("game-1"))[1]["markets"][0]["external_id"] == "game-1"


@pytest.mark.parametrize("person", ["sue", "olga"])
@with_program
async def test_program_never_confirms_what_a_person_has_signed(program, person):
    _, event = await program.list("game")
    office = await program.world.office(person)
    await sign(office, await results.plan_winner(office, event["event"], ["yes"], "Seen."))
    await sign(office, await changes.plan_close(office, event["event"]))
    votes = program.world.votes()

    answers = [
        await program.result("game", "yes", "?replace=true", "Seen."),
        await program.step("game", "close"),
    ]

    assert [*map(code_of, answers)] == [(409, "needs_person")] * 2
    assert program.world.votes() == votes
    waiting, _ = (await program.event("game"))["waiting"]
    answer = await program.ask("DELETE", f"/v1/events/game/waiting/{waiting['id']}")
    assert code_of(answer) == (404, "not_found")


@with_program
async def test_late_repeat_does_not_undo_a_dispute_or_a_correction(program):
    world = program.world
    _, event = await program.list("cup", **CUP)
    await confirm(world, (await program.result("cup", "team-A"))[1]["id"])
    office = await world.office("sue")
    await sign(office, await results.plan_dispute(office, event["event"], "It was B."))
    assert code_of(await program.result("cup", "team-A")) == (409, "result_conflict")

    _, corrected = await program.result("cup", "team-B", "?replace=true")
    await confirm(world, corrected["id"])

    assert code_of(await program.result("cup", "team-A")) == (409, "result_conflict")
    world.pass_time(2 * HOUR)
    assert stages(await program.event("cup")) == [("final", 0), ("final", ONE), ("final", 0)]
    assert (await program.result("cup", "B"))[1]["status"] == "done"


@with_program
async def test_other_steps_can_be_repeated_and_a_signature_withdrawn(program):
    world = program.world
    await program.list("cup", **CUP)
    for step, fields in (
        ("out", {"out": ["team-C"], "back": [], "evidence": "Out."}),
        ("note", {"text": "Penalties count."}),
        ("postpone", {"closes": "2031-07-01T02:00:00+02:00"}),
        ("open", {"only_halted": True}),
    ):
        await confirm(world, (await program.step("cup", step, **fields))[1]["id"])
        world.pass_time(2 * HOUR)
        assert (await program.step("cup", step, **fields))[1]["status"] == "done", step
    _, void = await program.step("cup", "void", evidence="No final.")

    _, event = await program.ask("DELETE", f"/v1/events/cup/waiting/{void['id']}")

    assert (event["waiting"], stages(event)) == ([], [("paused", None)] * 2 + [("final", 0)])


@with_program
async def test_id_that_is_also_the_title_of_a_rival_names_no_market(program):
    markets = [{"external_id": "B", "title": "A"}, {"external_id": "other", "title": "B"}]
    await program.list("cup", **CUP | {"markets": markets})

    assert code_of(await program.result("cup", "B")) == (409, "refused")


@with_program
async def test_previews_change_nothing(program):
    _, preview = await program.list("game", "?preview=true", fees="1%")
    assert [(one["is_new"], one["taker_fee_bps"]) for one in preview["markets"]] == [(True, 100)]
    assert code_of(await program.ask("GET", "/v1/events/game")) == (404, "not_found")
    await program.list("game")

    _, shown = await program.result("game", "yes", "?preview=true")

    assert (shown["status"], stages(shown["event"])) == ("preview", [("trading", None)])
    for query in ("?preveiw=true", "?preview=1", "?preview"):
        assert code_of(await program.result("game", "yes", query)) == (400, "invalid_request")
    assert not program.world.votes()


@with_program
async def test_limits_of_staff_apply(program):
    world = program.world
    await world.as_operators(lambda admin: admin.set_staff_limits(collateral=1, maker_budget=0))
    assert code_of(await program.list("funded", liquidity="10")) == (409, "refused")
    _, event = await program.list("game")
    await program.trade(event)

    status, answer = await program.result("game", "yes")

    assert (status, answer["error"]["rejection"]) == (409, "STAFF_LIMIT_EXCEEDED")


@with_program
async def test_event_of_operators_with_the_same_id_is_out_of_reach(program):
    office = await program.world.office("olga")
    rows = [{"event": "Own", "market": "Own", "external_id": "game", "closes": CLOSES}]
    await listings.publish_listing(office, await listings.preview_listing(office, read_form(rows)))

    assert code_of(await program.result("game", "yes")) == (404, "not_found")


@with_program
async def test_only_a_program_with_the_token_is_admitted(program):
    for headers, expected in (
        ({"authorization": None}, (401, "unauthorized")),
        ({"authorization": "Bearer guess"}, (401, "unauthorized")),
        ({"origin": "http://127.0.0.1:8470"}, (403, "forbidden")),
        ({"sec_fetch_site": "cross-site"}, (403, "forbidden")),
        ({"host": "localhost.example.org:8470"}, (403, "forbidden")),
        ({"host": "localhost:9000"}, (200, None)),
    ):
        assert code_of(await program.ask("GET", "/v1/todo", **headers)) == expected, headers


@with_program
async def test_wrong_requests_are_named_and_list_nothing(program):
    before = await program.office.queries.events()
    answers = [
        await program.list("two words"),
        await program.list("game\n"),
        await program.list("game", close="tomorrow"),
        await program.list("game", closes="some day"),
        await program.list("game", title="Duel/lines"),
        await program.list("game", source='{ url = "http://127.0.0.1/" }'),
        await program.list("game", markets=[{"title": t, "external_id": "x"} for t in "AB"]),
        await program.ask("POST", "/v1/events", b"[" * 100),
        await program.step("game", "close", event=2),
    ]

    assert [*map(code_of, answers)] == [(400, "invalid_request")] * len(answers)
    assert await program.office.queries.events() == before


@with_program
async def test_document_describes_each_step_and_the_real_answers(program):
    _, document = await program.ask("GET", "/openapi.json", authorization=None)
    listing, steps = (document["paths"][f"/v1/events{end}"] for end in ("", "/{external_id}/steps"))

    def check(described, value):
        schema = described["content"]["application/json"]["schema"]
        jsonschema.validate(value, schema | {"components": document["components"]})

    check(listing["post"]["requestBody"], {"external_id": "cup"} | CUP)
    check(listing["post"]["responses"]["200"], (await program.list("cup", "?preview=true"))[1])
    check(listing["post"]["responses"]["201"], (await program.list("cup"))[1])
    check(steps["post"]["responses"]["200"], (await program.result("cup", "yes"))[1])
    check(steps["post"]["responses"]["default"], (await program.result("cup", "no"))[1])
    named = steps["post"]["requestBody"]["content"]["application/json"]["schema"]["discriminator"]
    assert {*named["mapping"]} == {step.__name__.lower() for step in get_args(Step)}
    assert document["components"]["schemas"]["Error"]["properties"]["code"]["enum"] == [*CODES]


@with_program
async def test_it_is_not_healthy_while_it_fails(program):
    async def trouble():
        await check_health(program.office, program.api, program.status)
        return program.status.trouble()

    assert (program.status.trouble(), await trouble()) == ("starting", "")
    program.lives = 0
    assert code_of(await program.list("game")) == (503, "unavailable")
    program.lives = None
    assert await trouble() == "list_event has failed: the process has crashed"
    await program.list("game")
    assert await trouble() == ""

    steal(program.world, "ALTER TABLE web_catalogue RENAME TO elsewhere")
    assert "web_catalogue" in await trouble()
    steal(program.world, "ALTER TABLE elsewhere RENAME TO web_catalogue")
    assert await trouble() == ""

    olga, own = await program.world.client("olga"), await program.office.queries.own_key()
    await olga.accounts.activate_kill_switch(Scope.KEY, own)
    assert await trouble()


@with_program
async def test_two_processes_that_list_one_id_at_once_open_one_market(program):
    other = await Program.started(program.world)

    answers = await asyncio.gather(program.list("a", rules="One."), other.list("a", rules="Two."))

    assert sorted(map(code_of, answers)) == [(201, None), (409, "external_id_conflict")]
    assert stages(await program.event("a")) == [("trading", None)]
