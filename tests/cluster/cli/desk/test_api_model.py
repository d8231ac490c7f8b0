"""Random requests with crashes, repeats and a thief, on the real API, engine and catalogue.

After each step:
- an ID has at most one event, which has no market twice, and none of another version;
- once a listing has succeeded, the same request always does, and any other is a conflict;
- a market has a result only if a person has confirmed it, and then it is that one;
- a confirmed result is never signed again, disputed or delayed by a repeat.
"""

import asyncio
import random

import pytest

from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.catalogue.external_ids import key_of
from quorumbook.cluster.runtime.catalogue.tables import Kind
from quorumbook.node.domain.terms import MarketState
from tests.cluster.cli.desk.program import Program, code_of, confirm, steal
from tests.cluster.services.markets.life.world import HOUR, ONE, SECOND, Setup, opened

pytestmark = pytest.mark.integration
IDS = ("week-1", "week-2", "week-3")
TEAMS = ("Owls", "Foxes")


def version(external_id, number):
    """Return one of the requests that may come with an ID. All have the same title."""
    if number < 2:
        return {"rules": f"Version {number}."}
    markets = [{"external_id": f"{external_id}:{team}", "title": team} for team in TEAMS]
    return {"rules": "Version 2.", "exclusive": True, "markets": markets}


class Walk:
    """The random steps, and what the caller knows from the answers."""

    def __init__(self, world, program, seed):
        self.world, self.program, self.dice = world, program, random.Random(seed)
        self.listed, self.confirmed, self.final_at = {}, {}, {}

    async def sent(self, *requests):
        """Send requests at once, to a process that may crash meanwhile and is started again."""
        self.program.lives = self.dice.choice([None, self.dice.randrange(16)])
        answers = await asyncio.gather(*requests)
        has_crashed = (self.program.lives or 0) < 0
        self.program.restart()
        self.world.pass_time(2 * SECOND * has_crashed)  # A market's timer then opens it.
        assert has_crashed or all(status < 500 for status, _ in answers), answers
        return answers

    async def list(self, external_id):
        versions = self.dice.choices(range(3), k=self.dice.choice([1, 2]))
        calls = [self.program.list(external_id, **version(external_id, one)) for one in versions]
        for number, answer in zip(versions, await self.sent(*calls), strict=True):
            if answer[0] < 300:
                assert self.listed.setdefault(external_id, number) == number
            elif answer[0] != 503:
                assert code_of(answer) == (409, "external_id_conflict")
                assert self.listed.get(external_id) != number

    async def result(self, external_id):
        if external_id not in self.listed:
            return
        first_wins = self.dice.choices([True, False], k=self.dice.choice([1, 2]))
        names = [f"{external_id}:{team}" for team in TEAMS]
        words = names if self.listed[external_id] == 2 else ["yes", "no"]
        calls = [self.program.result(external_id, words[not one]) for one in first_wins]
        for wins, answer in zip(first_wins, await self.sent(*calls), strict=True):
            known = self.confirmed.get(external_id)
            if answer[0] == 200:
                assert answer[1]["status"] == ("waiting" if known is None else "done")
                assert known in {None, ONE * wins}
            elif answer[0] != 503:
                assert code_of(answer) == (409, "result_conflict")
                assert known != ONE * wins

    async def confirm(self, external_id):
        """Confirm while the caller repeats the same result."""
        if external_id not in self.listed:
            return
        for waiting in (await self.program.event(external_id))["waiting"]:
            names = [f"{external_id}:{team}" for team in TEAMS]
            words = names if self.listed[external_id] == 2 else ["yes", "no"]
            answers = [await self.program.result(external_id, word) for word in words]
            (place,) = [at for at, one in enumerate(answers) if one[1].get("id") == waiting["id"]]
            repeat = self.program.result(external_id, words[place])
            _, (status, answer) = await asyncio.gather(confirm(self.world, waiting["id"]), repeat)
            assert status == 200, answer
            self.confirmed[external_id] = ONE * (place == 0)

    async def wait(self, _):
        self.world.pass_time(2 * HOUR)

    async def steal(self, external_id):
        change = "UPDATE web_catalogue SET evidence = replace(evidence, ?, ?)"
        steal(self.world, change, external_id, self.dice.choice(IDS))

    async def check(self):
        queries, known = self.program.office.queries, set()
        for external_id in IDS:
            event = await queries.event_by_key(key_of(Kind.EVENT, external_id), of_staff=True)
            markets = await queries.markets(event.number) if event else []
            known |= {event.number} if event else set()
            assert [one.name for one in markets] in ([], ["Owls win?"], [TEAMS[0]], [*TEAMS])
            if external_id in self.listed:
                await self._check_listed(external_id, markets)
        assert {event.number for event in await queries.events()} - known == {1, 2, 3}

    async def _check_listed(self, external_id, markets):
        wanted = version(external_id, self.listed[external_id])
        assert len(markets) == len(wanted.get("markets", "1"))
        for market in markets:
            terms = await self.program.office.queries.market_terms(market.number)
            assert terms.rules_hash == rules_hash(wanted["rules"])
            assert market.state != MarketState.CREATED
        event = await self.program.event(external_id)
        first = event["markets"][0]
        assert first["result"] == self.confirmed.get(external_id)
        assert first["external_id"] in {None, external_id, f"{external_id}:{TEAMS[0]}"}
        assert len(event["waiting"]) <= (external_id not in self.confirmed)
        if first["final_at"]:
            assert self.final_at.setdefault(external_id, first["final_at"]) == first["final_at"]


async def walk(seed):
    async with opened(Setup("duel", protected=True)) as world:
        walker = Walk(world, await Program.started(world), seed)
        steps = (walker.list, walker.result, walker.confirm, walker.wait, walker.steal)
        for step in walker.dice.choices(steps, (6, 5, 3, 1, 1), k=40):
            await step(walker.dice.choice(IDS))
            await walker.check()
        for external_id in IDS:  # Whatever a crash has left, one of the requests completes it.
            answers = [
                await walker.program.list(external_id, **version(external_id, number))
                for number in range(3)
            ]
            assert sum(status < 300 for status, _ in answers) == 1, answers


@pytest.mark.parametrize("seed", range(3))
def test_repeats_and_crashes_list_once_and_decide_once(seed):
    asyncio.run(walk(seed))


@pytest.mark.slow
def test_many_more_walks():
    for seed in range(3, 60):
        asyncio.run(walk(seed))
