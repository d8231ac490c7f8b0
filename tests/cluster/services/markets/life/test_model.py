"""Random lives of an event, on the real planners, client, gateway, engine and catalogue.

Staff, operators, moderators, resolvers and traders take steps in any order, and many are refused.
In the end, operators bring every market to a payout. `walk.py` has the promises that must hold.
"""

import asyncio
from contextlib import AsyncExitStack
from functools import partial

import pytest
from hypothesis import HealthCheck, event, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    precondition,
    rule,
    run_state_machine_as_test,
)

from quorumbook.cluster.services.markets.life import changes, results
from quorumbook.cluster.services.markets.life.waiting import waiting
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.cluster.services.markets.life.walk import BrokenPromiseError, Walk
from tests.cluster.services.markets.life.world import (
    EVENT,
    FROM_FEEDS,
    HOUR,
    LOTS,
    MATCHES,
    NAMES,
    ONE,
    OPERATORS,
    STAFF,
    Setup,
    opened,
)
from tests.support.engine.protected_venue import CASH

pytestmark = pytest.mark.integration

EVIDENCE = "https://example.org/report"
SCORES = [(3, 1), (1, 0), (2, 0), (1, 3), (0, 1), (1, 1), (2, 2)]
places = st.integers(0, 59)
"""Taken modulo the length of a list of people, names or markets."""
some_places = st.lists(places, max_size=1)
seconds = st.sampled_from(["confirms", "confirms", "confirms", "waits", "waits", "types it too"])
"""What a second person does at once."""


def of_kind(*kinds):
    return precondition(lambda life: life.setup.kind in kinds)


with_votes = precondition(lambda life: life.world.votes())
with_results = precondition(
    lambda life: any(life.walk.seen[number].price is not None for number in life.walk.unpaid)
)
is_under_way = precondition(lambda life: life.steps > 4)
"""Keeps the steps that end an event's life from cutting most walks short."""


class Life(RuleBasedStateMachine):
    """Each rule is a step of somebody, fifteen seconds after the last one."""

    rules_version = NEWEST_RULES
    excused = frozenset()
    """The promises that these rules cannot keep. A walk that breaks one ends there."""

    def __init__(self):
        super().__init__()
        self.runner, self.stack, self.walk = asyncio.Runner(), AsyncExitStack(), None
        self.has_ended, self.steps = False, 0

    @initialize(
        kind=st.sampled_from(list(NAMES)),
        of_staff=st.sampled_from([True, True, False]),
        protected=st.sampled_from([True, True, False]),
        limit=st.sampled_from([100 * CASH, 100 * CASH, LOTS * ONE]),
        ends_void=st.booleans(),
    )
    def list_event(self, kind, of_staff, protected, limit, ends_void):
        self.ends_void = ends_void
        of_staff = of_staff and kind not in FROM_FEEDS
        self.setup = Setup(kind, of_staff, protected, limit, self.rules_version)
        self.world = self.runner.run(self.stack.enter_async_context(opened(self.setup)))
        self.walk = Walk(self.world)
        self.people = STAFF * 3 * of_staff + OPERATORS

    def run(self, step, wait=15):
        """Let time pass, and take a step unless the walk has ended."""
        if self.has_ended:
            return

        async def take():
            self.walk.wait(wait)
            await step()

        self.has_ended, self.steps = True, self.steps + 1
        try:
            self.runner.run(take())
        except BrokenPromiseError as error:
            if error.promise not in self.excused:
                raise
            event(f"broken: {error.promise}")
        else:
            self.has_ended = False

    def act(self, who, second, verb, plan, **about):
        first = _at(self.people, who)
        other = _at([person for person in self.people if person != first], who // 8)
        self.run(partial(self._act, first, verb, plan, **about))
        if second == "confirms":
            self.run(partial(self._act, other, "confirm", partial(_waiting_action, place=-1)))
        elif second == "types it too" and verb != "postpone":
            self.run(partial(self._act, other, verb, plan, **about))

    async def _act(self, who, verb, plan, **about):
        refusal = await self.walk.act(who, verb, plan, **about)
        event(f"{verb} is {'refused' if refusal else 'taken'}")

    def names(self, chosen):
        return list(dict.fromkeys(_at(NAMES[self.setup.kind], place) for place in chosen))

    def market(self, place):
        return _at(self.world.numbers, place)

    @rule(time=st.sampled_from([60, 400, 1_800, 3_000, 3_700, 11_000, 90_000]))
    def wait(self, time):
        self.run(partial(asyncio.sleep, 0), time)

    @rule(place=places, trips_breaker=st.booleans())
    def trade(self, place, trips_breaker):
        prices = (5_000, 8_000) if trips_breaker else (5_000,)
        self.run(partial(self.walk.trade, self.market(place), prices))

    @precondition(lambda life: not life.setup.of_staff)
    @rule(place=places)
    def bet_on_parlay(self, place):
        self.run(partial(self.walk.bet_on_parlay, self.market(place)))

    @rule(place=places, halts_first=st.booleans())
    def call_auction(self, place, halts_first):
        market = self.market(place)
        if halts_first:
            plan = partial(changes.plan_halt, event=EVENT, markets=[f"#{market}"])
            self.run(partial(self._act, "olga", "halt", plan))
        self.run(partial(self.walk.auction, market))

    @rule(place=places)
    def open_past_planner(self, place):
        self.run(partial(self.walk.open_past_planner, self.market(place)))

    @precondition(lambda life: not life.setup.of_staff)
    @rule(place=places, wins=st.booleans())
    def attest(self, place, wins):
        self.run(partial(self.walk.attest, self.market(place), ONE * wins))

    @precondition(lambda life: not life.setup.protected)
    @rule(action=st.sampled_from(["resolve", "correct"]), place=places, wins=st.booleans())
    def moderate(self, action, place, wins):
        self.run(partial(self.walk.moderate, action, self.market(place), wins))

    @with_votes
    @rule(who=places, place=st.sampled_from([0, -1]))
    def confirm(self, who, place):
        self.act(who, "waits", "confirm", partial(_waiting_action, place=place))

    @rule(who=places, chosen=some_places)
    def halt(self, who, chosen):
        markets = [self.market(place) for place in chosen]
        plan = partial(changes.plan_halt, event=EVENT, markets=[f"#{n}" for n in markets])

        async def step():
            if not await self.walk.act(_at(self.people, who), "halt", plan):
                self.walk.hold(markets or self.world.numbers)

        self.run(step)

    @rule(who=places, second=seconds, only_halted=st.booleans())
    def open(self, who, second, only_halted):
        plan = partial(changes.plan_opening, event=EVENT, only_halted=only_halted)
        self.act(who, second, "open", plan)

    @is_under_way
    @rule(who=places, second=seconds)
    def close(self, who, second):
        self.act(who, second, "close", partial(changes.plan_close, event=EVENT))

    @rule(who=places, second=seconds, chosen=some_places, number=st.integers(0, 9))
    def note(self, who, second, chosen, number):
        about = {"text": f"Note {number}", "market": "".join(self.names(chosen))}
        self.act(who, second, "note", partial(changes.plan_note, event=EVENT, **about))

    @rule(who=places, second=seconds, hours=st.sampled_from([2, 30]))
    def postpone(self, who, second, hours):
        """Move the next game, or else the close."""

        async def plan(office):
            markets = [self.walk.seen[number] for number in self.world.numbers]
            first = next((market for market in markets if market.closes), markets[0])
            name, old = ("starts_ns", first.starts) if first.starts else ("closes_ns", first.closes)
            return await changes.plan_postponement(office, EVENT, **{name: old + hours * HOUR})

        self.act(who, second, "postpone", plan)

    @of_kind("cup")
    @rule(who=places, second=seconds)
    def add_late_team(self, who, second):
        self.act(who, second, "add", partial(changes.plan_late_team, event=EVENT, name="Herons"))

    @of_kind("cup")
    @rule(who=places, second=seconds, out=places)
    def eliminate(self, who, second, out):
        self._eliminate(who, second, [out], [])

    @of_kind("cup")
    @with_results
    @rule(who=places, second=seconds, out=some_places, back=places)
    def take_back(self, who, second, out, back):
        self._eliminate(who, second, out, [back])

    def _eliminate(self, who, second, out, back):
        about = {"out": self.names(out), "back": self.names(back), "evidence": EVIDENCE}
        self.act(who, second, "out", partial(results.plan_elimination, event=EVENT, **about))

    @of_kind("round", *MATCHES)
    @rule(who=places, second=seconds, place=places, price=st.sampled_from([0, ONE, ONE // 2]))
    def settle_one_market(self, who, second, place, price):
        market = self.market(place)
        if self.world.event_of[market] == EVENT and self.setup.kind in MATCHES:
            market = self.world.numbers[-1]
        about = {"markets": [f"#{market}"], "price": price, "evidence": EVIDENCE}
        plan = partial(results.plan_markets, event=EVENT, **about)
        is_spread = market == self.world.numbers[-2]
        ends_match = self.setup.kind in FROM_FEEDS and (price == 0 or (is_spread and price == ONE))
        self.act(who, second, "settle", plan, ends_match=ends_match)

    @of_kind("cup", "round")
    @rule(who=places, second=seconds, chosen=st.lists(places, min_size=1, max_size=2))
    def name_winners(self, who, second, chosen):
        winners = self.names(chosen if self.setup.kind == "round" else chosen[:1])
        plan = partial(results.plan_winner, event=EVENT, winners=winners, evidence=EVIDENCE)
        self.act(who, second, "winner", plan)

    @of_kind(*MATCHES)
    @rule(
        who=places,
        second=seconds,
        score=st.sampled_from(SCORES),
        parts=st.sampled_from(["both", "both", "both", "winner", "lines"]),
        slip=st.sampled_from([None, None, None, 0, 1]),
    )
    def give_result_of_match(self, who, second, score, parts, slip):
        (home, away), kind = score, self.setup.kind
        winner = "Draw" if home == away and kind == "football" else NAMES[kind][home < away]
        winners = [] if parts == "lines" else [winner if slip is None else NAMES[kind][slip]]
        score, answers = (None if parts == "winner" else score), {}
        if kind == "duel" and score:
            lines = self.world.numbers[-2:]
            score, answers = None, {lines[0]: home - away > 1, lines[1]: home + away > 2}
        about = {"winners": winners, "score": score, "line_answers": answers}
        plan = partial(results.plan_winner, event=EVENT, evidence=EVIDENCE, **about)
        self.act(who, second, "winner", plan, ends_match=bool(winners or score), score=score)

    @is_under_way
    @rule(who=places, second=seconds)
    def void(self, who, second):
        plan = partial(results.plan_void, event=EVENT, evidence=EVIDENCE)
        self.act(who, second, "void", plan, ends_match=self.setup.kind in MATCHES)

    @with_results
    @rule(who=places, chosen=some_places)
    def dispute(self, who, chosen):
        about = {"reason": "It is wrong.", "markets": self.names(chosen)}
        self.act(who, "waits", "dispute", partial(results.plan_dispute, event=EVENT, **about))

    @with_results
    @rule(who=places, second=seconds, chosen=some_places)
    def withdraw_result(self, who, second, chosen):
        about = {"reason": "It was another event.", "markets": self.names(chosen)}
        self.act(who, second, "withdraw", partial(results.plan_withdrawal, event=EVENT, **about))

    @with_votes
    @rule(who=places, place=st.sampled_from([0, -1]))
    def end_vote(self, who, place):
        self.run(partial(self.walk.end_vote, _at(self.people, who), place))

    def teardown(self):
        try:
            if self.walk:
                self._finish()
        finally:
            self.runner.run(self.stack.aclose())
            self.runner.close()

    def _finish(self):
        """Let all that waits end. Then operators decide what is left, as the manual says."""
        walk = self.walk
        self.run(walk.require_to_do, 25_000)
        teams = [n for n in walk.unpaid if walk.seen[n].name and n not in walk.out]
        plan, verb = partial(results.plan_void, event=EVENT, evidence=EVIDENCE), "void"
        if teams and self.setup.kind not in MATCHES and not self.ends_void:
            about = {"winners": [f"#{teams[0]}"], "evidence": EVIDENCE}
            plan, verb = partial(results.plan_winner, event=EVENT, **about), "winner"
        if walk.unpaid:
            self.people = OPERATORS
            self.act(0, "confirms", verb, plan)
        self.run(walk.require_all_paid, 15_000)


def _at(items, place):
    return items[place % len(items)]


async def _waiting_action(office, place):
    found = [entry.action for entry in await waiting(office) if not entry.is_own]
    return found[place] if found else None


def check(machine):
    chosen = settings(stateful_step_count=16, suppress_health_check=list(HealthCheck))
    run_state_machine_as_test(machine, settings=chosen)


def test_every_promise_holds():
    check(Life)


class LifeUnderRules9(Life):
    """Services still run under these rules, where only the planner guards a step."""

    rules_version = 9
    excused = frozenset({"signed", "halted", "whole", "corrected", "votes", "out"})


def test_other_promises_hold_under_rules_9():
    check(LifeUnderRules9)
