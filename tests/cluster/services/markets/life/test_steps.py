"""Single steps at the wrong moment, each of which once let a known result trade or a wrong one pay.

`test_model.py` searches for more. These run under rules 9 too, as far as the planner alone can
keep the promise there.
"""

import asyncio
import inspect
from contextlib import suppress
from functools import partial, wraps

import pytest

from quorumbook.client import RejectedError
from quorumbook.cluster.services.markets.life import changes, results
from quorumbook.cluster.services.markets.life.actions import Action, about_market, plain_text
from quorumbook.cluster.services.markets.life.needs import NeedKind, needs
from quorumbook.cluster.services.markets.life.office import RefusedError
from quorumbook.cluster.services.markets.life.reviews import review
from quorumbook.cluster.services.markets.life.signing import RejectedStepError, sign
from quorumbook.cluster.services.markets.life.waiting import end_signature, waiting
from quorumbook.cluster.services.markets.sports.rules_text import HALF_IN_DRAW
from quorumbook.node.domain import commands
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.life.world import (
    EVENT,
    HOUR,
    LINES,
    LOTS,
    ONE,
    SECOND,
    STAFF,
    START,
    Setup,
    opened,
)

pytestmark = pytest.mark.integration

WHY = "https://example.org/report"
OPEN, HALTED = MarketState.OPEN, MarketState.HALTED


def in_world(kind, rules=(9, 10), **more):
    """Run an asynchronous test in a new world, under each of some rules."""

    def decorate(test):
        @pytest.mark.parametrize("version", rules)
        @wraps(test)
        def run(version):
            async def main():
                async with opened(Setup(kind, rules=version, **more)) as world:
                    await test(world)

            asyncio.run(main())

        run.__signature__ = inspect.signature(lambda version: version)
        return run

    return decorate


async def take(world, who, plan, *arguments, event=EVENT, **options):
    """Plan and sign a step, and return what its review has shown."""
    office = await world.office(who)
    action = await plan(office, event, *arguments, **options)
    shown = await review(office, action)
    await sign(office, action)
    world.pass_time(0)
    return shown.effects


async def confirm(world, who, place=-1):
    office = await world.office(who)
    await sign(office, (await waiting(office))[place].action)
    world.pass_time(0)


async def together(world, plan, *arguments, **options):
    await take(world, "sam", plan, *arguments, **options)
    await confirm(world, "sue")


def states(world):
    return [world.markets()[number].state for number in world.numbers]


def prices(world):
    return [world.markets()[number].price for number in world.numbers]


async def trip_breaker(world, market):
    for price in (5_000, 8_000):
        await world.trade(market, price)
    assert world.markets()[market].state == HALTED


@in_world("round", of_staff=True)
async def test_signature_and_halt_outlast_the_pause_of_a_circuit_breaker(world):
    for market in (2, 3):
        await trip_breaker(world, market)

    await take(world, "sam", results.plan_markets, ["Monday"], ONE, WHY)
    await take(world, "sam", changes.plan_halt, ["Tuesday"])
    world.pass_time(400 * SECOND)

    assert states(world)[:2] == [HALTED, HALTED]
    assert await world.trade(2, 6_000) == 0


@in_world("round")
async def test_stopper_halts_and_disputes_without_seeing_the_votes(world):
    await take(world, "olga", results.plan_markets, ["Monday"], ONE, WHY)

    await take(world, "stopper", changes.plan_halt)
    await take(world, "stopper", results.plan_dispute, "It is wrong.")

    assert (world.markets()[2].disputed, states(world)[1]) == (True, HALTED)


@in_world("round", rules=(10,), of_staff=True)
async def test_signature_keeps_a_market_from_opening_at_its_time(world):
    await take(world, "sam", results.plan_markets, ["Wednesday"], ONE, WHY)

    world.pass_time(HOUR + SECOND)

    assert states(world) == [OPEN, OPEN, HALTED]


@in_world("round", of_staff=True)
async def test_reopening_after_a_note_leaves_a_signed_game_halted(world):
    await take(world, "sam", results.plan_markets, ["Monday"], ONE, WHY)
    await together(world, changes.plan_note, "Extra time counts.", "Tuesday")

    with pytest.raises(RefusedError, match="waits for a second person"):
        await take(world, "sam", changes.plan_opening)
    await confirm(world, "sue")
    await together(world, changes.plan_opening)

    assert states(world)[1:] == [OPEN, MarketState.CREATED]
    assert await world.trade(2, 5_000) == 0


@in_world("duel")
async def test_winner_of_a_match_halts_its_lines_until_they_have_a_result(world):
    await take(world, "olga", results.plan_winner, ["Foxes"], WHY)

    assert states(world)[2:] == [HALTED, HALTED]
    with pytest.raises(RefusedError, match="the match is over"):
        await take(world, "olga", changes.plan_opening)
    (need,) = await needs(await world.office("olga"))
    assert (need.kind, need.event) == (NeedKind.PAST_END, LINES)


@in_world("match")
async def test_score_alone_halts_the_winner(world):
    await take(world, "olga", results.plan_winner, [], WHY, (3, 1))

    assert (states(world)[0], prices(world)) == (HALTED, [None, ONE, ONE])


@in_world("match")
async def test_spread_ends_a_match_and_over_does_not(world):
    await take(world, "olga", results.plan_markets, ["Over 2.5"], ONE, WHY)
    await take(world, "olga", changes.plan_halt)
    await take(world, "olga", changes.plan_opening)
    assert states(world)[:2] == [OPEN, OPEN]

    await take(world, "olga", results.plan_winner, ["Owls -1.5"], WHY)

    assert states(world)[0] == HALTED
    opening = Action((about_market(commands.MARKET_OPEN, 2),))
    with pytest.raises(RefusedError, match="the match is over"):
        await sign(await world.office("olga"), opening)


@in_world("match")
async def test_corrected_winner_must_fit_the_lines_that_wait(world):
    await take(world, "olga", results.plan_winner, ["Owls"], WHY, (3, 1))

    with pytest.raises(RefusedError, match=r"Owls -1\.5.*--score"):
        await take(world, "olga", results.plan_winner, ["Foxes"], WHY)
    with pytest.raises(RefusedError, match="so by it Foxes has won"):
        await take(world, "olga", results.plan_winner, [], WHY, (0, 1))
    await take(world, "olga", results.plan_winner, ["Foxes"], WHY, (1, 3))

    assert prices(world) == [0, 0, ONE]


@in_world("duel")
async def test_corrected_winner_needs_new_answers_for_lines_that_follow_no_score(world):
    await take(world, "olga", results.plan_winner, ["Owls", "Owls by two"], WHY)

    with pytest.raises(RefusedError, match=r"Owls by two.*dispute the match first"):
        await take(world, "olga", results.plan_winner, ["Foxes"], WHY)
    await take(world, "olga", results.plan_dispute, "It was 0:2.")
    await take(world, "olga", results.plan_winner, ["Foxes"], WHY)

    assert prices(world)[:2] == [0, ONE]
    assert world.markets()[4].disputed


@in_world("duel")
async def test_line_that_is_answered_the_same_again_lets_a_winner_be_corrected(world):
    for winner in ("Owls", "Foxes"):
        await take(world, "olga", results.plan_winner, [winner, "Three goals"], WHY)

    assert prices(world) == [0, ONE, None, ONE]


@in_world("match")
async def test_lines_get_their_result_after_a_winner_was_cancelled_at_its_last_price(world):
    await world.trade(2, 6_000)
    await take(world, "olga", changes.plan_close, ["#2"])
    await take(world, "olga", results.plan_last_prices, [2], "Cancelled.")

    request = await world.moderate("resolve", LINES, winner=0, market=4)

    assert (request.state, prices(world)) == ("done", [6_000, None, 0])


@in_world("match")
async def test_thief_who_writes_the_catalogue_cannot_make_penalties_a_draw(world):
    with world.catalogue.writing() as transaction:
        transaction.execute("UPDATE web_catalogue SET rules = ?", (HALF_IN_DRAW,))

    with pytest.raises(RefusedError, match="names no market"):
        await take(world, "olga", results.plan_winner, ["draw"], WHY, (1, 1))
    await take(world, "olga", results.plan_winner, ["Foxes"], WHY, (1, 1))

    assert prices(world)[0] == 0


@in_world("match")
async def test_moderator_who_corrects_a_winner_stops_the_lines_that_contradict_it(world):
    await take(world, "olga", results.plan_winner, ["Owls"], WHY, (3, 1))

    request = await world.moderate("correct", EVENT, winner=0)

    assert (request.state, prices(world)[0], world.markets()[3].disputed) == ("done", 0, True)


@in_world("match", rules=[10])
async def test_corrected_winner_halts_a_reopened_line_and_a_repeated_one_changes_nothing(world):
    await world.moderate("resolve", EVENT, winner=0)
    await world.as_operators(lambda admin: admin.open_market(4))
    reopened = world.markets()

    await world.moderate("correct", EVENT, winner=0)
    assert (world.markets(), reopened[4].state) == (reopened, OPEN)

    await world.moderate("correct", EVENT, winner=2)
    assert world.markets()[4].state == HALTED


@in_world("match", protected=True)
async def test_second_signature_is_refused_if_a_result_has_come_between(world):
    await take(world, "olga", results.plan_markets, ["#3"], ONE, WHY)
    with pytest.raises(RefusedError, match="contradicts what you have signed"):
        await take(world, "olga", results.plan_winner, ["Foxes"], WHY)

    await world.as_operators(lambda admin: admin.propose_event(EVENT, [2], [], bytes(32)))

    with pytest.raises(RefusedError, match="contradicts the proposed result"):
        await confirm(world, "omar")


@in_world("football")
async def test_level_score_is_a_draw_where_a_draw_has_a_market(world):
    with pytest.raises(RefusedError, match="the match is a draw"):
        await take(world, "olga", results.plan_winner, ["Owls"], WHY, (1, 1))

    await take(world, "olga", results.plan_winner, ["Draw"], WHY, (1, 1))

    assert prices(world) == [None, ONE, None, 0, 0]


@in_world("match", draws="half")
async def test_level_score_pays_half_where_the_rules_say_so(world):
    with pytest.raises(RefusedError, match="the match is a draw"):
        await take(world, "olga", results.plan_winner, ["Owls"], WHY, (2, 2))

    await take(world, "olga", results.plan_winner, ["draw"], WHY, (2, 2))

    assert prices(world) == [ONE // 2, 0, ONE]


@in_world("match")
async def test_penalties_decide_a_level_score_where_a_draw_is_no_result(world):
    await take(world, "olga", results.plan_winner, ["Foxes"], WHY, (1, 1))

    assert prices(world) == [0, 0, 0]


@in_world("round")
async def test_postponement_is_refused_for_games_on_different_days(world):
    before = world.markets()

    with pytest.raises(RefusedError, match="different times"):
        await take(world, "olga", changes.plan_postponement, starts_ns=START + 4 * HOUR)

    assert world.markets() == before


@in_world("cup")
async def test_void_pays_nothing_for_a_team_whose_elimination_is_not_final(world):
    await take(world, "olga", results.plan_elimination, ["Foxes"], WHY)

    if world.setup.rules == 9:
        with pytest.raises(RefusedError, match=r"'Foxes'.*is out"):
            await take(world, "olga", results.plan_void, WHY)
        world.pass_time(2 * HOUR)
    await take(world, "olga", results.plan_void, WHY)
    world.pass_time(2 * HOUR)

    assert prices(world) == [3_334, 3_333, 0, 3_333, 0, 0]


@in_world("cup", rules=(10,))
async def test_team_stays_out_when_a_winner_is_corrected_withdrawn_or_voided(world):
    await take(world, "olga", results.plan_elimination, ["Foxes"], WHY)
    for winner in ("Owls", "Bears"):
        await take(world, "olga", results.plan_winner, [winner], WHY)

    await take(world, "olga", results.plan_withdrawal, "It was another cup.")
    assert prices(world) == [None, None, 0, None, None, None]
    await take(world, "olga", results.plan_winner, ["Owls"], WHY)
    await take(world, "olga", results.plan_void, WHY)

    assert prices(world) == [3_334, 3_333, 0, 3_333, 0, 0]


@in_world("duel", rules=(10,), of_staff=True)
async def test_corrected_signature_cannot_be_confirmed(world):
    await take(world, "sam", results.plan_winner, ["Owls"], WHY)
    (wrong,) = await waiting(await world.office("sue"))

    effects = await take(world, "sam", results.plan_winner, ["Foxes"], WHY)
    await confirm(world, "sue")

    assert any(f"it ends the signature {wrong.action.id} of sam" in line for line in effects)
    with pytest.raises(RefusedError, match="no action"):
        await sign(await world.office("sue"), wrong.action)
    assert prices(world)[:2] == [None, ONE]


@in_world("duel", rules=(10,), of_staff=True)
async def test_two_people_who_differ_about_a_line_give_the_match_no_result(world):
    plan = partial(results.plan_winner, winners=["Owls"], evidence=WHY)

    await take(world, "sam", plan, line_answers={4: True, 5: True})
    await take(world, "sue", plan, line_answers={4: True, 5: False})

    assert prices(world) == [None] * 4


@in_world("duel", rules=(10,), of_staff=True, staff_limit=LOTS * ONE)
async def test_match_beyond_the_limit_of_staff_is_refused_whole_and_keeps_trading(world):
    for market in (2, 4):
        await world.trade(market, 5_000)

    with pytest.raises(RejectedStepError, match="more collateral"):
        await take(world, "sam", results.plan_winner, ["Owls", "Owls by two"], WHY)

    assert (states(world), world.votes()) == ([OPEN] * 4, set())


@in_world("duel", of_staff=True)
async def test_dispute_reaches_the_lines_of_a_match_that_is_paid_and_archived(world):
    await together(world, results.plan_winner, ["Owls"], WHY)
    world.pass_time(HOUR + SECOND)
    world.pass_time(120 * SECOND)
    assert world.venue.state.event(EVENT) is None
    await together(world, results.plan_markets, ["Owls by two"], ONE, WHY)

    await take(world, "sam", results.plan_dispute, "It was 1:0.")

    assert world.markets()[4].disputed


@in_world("match")
async def test_price_for_the_away_team_funds_the_maker_at_the_rest(world):
    await take(world, "olga", changes.plan_funding, 100 * 10**6, {"Foxes": 8_000})

    (funding,) = await (await world.client("olga")).queries.fundings(EVENT)
    assert funding.price == 2_000


@pytest.mark.parametrize("space", ["\t", "\u00a0", "\u202f", "\u3000"])
def test_pasted_spaces_become_ordinary_ones(space):
    assert plain_text(f"Owls{space}0\r\nFoxes{space}1{space}", "the reason") == "Owls 0\nFoxes 1"


def test_invisible_character_is_named():
    with pytest.raises(RefusedError, match=r"U\+202E RIGHT-TO-LEFT OVERRIDE"):
        plain_text("Owls \u202e1:0", "the reason")


async def fund_cup(world):
    admin = (await world.client("olga")).admin
    await admin.set_staff_limits(collateral=10**12, maker_budget=10**12)
    await take(world, "sam", changes.plan_funding, 10**8)


async def late_prices(world):
    fundings = await (await world.client("olga")).queries.fundings(EVENT)
    return [one.price for one in fundings if one.market in world.numbers[-2:]]


@in_world("cup", rules=(10,), of_staff=True)
async def test_wrong_price_of_a_late_team_is_gone_with_its_signature(world):
    await fund_cup(world)
    await take(world, "sam", changes.plan_late_team, "Herons", 9_000)
    sam = await world.office("sam")
    await end_signature(sam, (await waiting(sam))[0].action.id, is_own=True)

    shown = await take(world, "sam", changes.plan_late_team, "Herons")

    assert not any("0.90" in line for line in shown)
    assert await late_prices(world) == []


@in_world("cup", of_staff=True)
async def test_last_signature_funds_a_late_team_at_the_price_that_it_has_read(world):
    await fund_cup(world)
    for price in (9_000, 900):
        await take(world, "sam", changes.plan_late_team, "Herons", price)
    assert await late_prices(world) == []
    second = await world.office(STAFF[1])
    (found,) = await waiting(second)
    assert any("at 0.09" in line for line in (await review(second, found.action)).effects)
    assert (await changes.plan_late_team(second, EVENT, "Herons")).funding == found.action.funding

    await sign(second, found.action)

    assert await late_prices(world) == [900]


@in_world("cup", rules=(10,), of_staff=True, protected=True)
async def test_refusal_is_offered_only_where_the_engine_allows_it(world):
    await take(world, "sam", changes.plan_late_team, "Herons")
    await take(world, "sam", changes.plan_close)
    await take(world, "sam", changes.plan_note, "Penalties count.")
    sue = await world.office("sue")
    offered = {found.action.id: found.can_refuse for found in await waiting(sue)}
    assert sorted(offered.values()) == [False, False, True]

    for action_id in offered:
        with suppress(RejectedError):
            await end_signature(sue, action_id, is_own=False)

    left = {found.action.id for found in await waiting(sue)}
    assert left == {action_id for action_id in offered if not offered[action_id]}
    await take(world, "olga", changes.plan_note, "Extra time counts.")
    assert [found.can_refuse for found in await waiting(sue) if found.purpose == "a note"] == [
        False
    ]
