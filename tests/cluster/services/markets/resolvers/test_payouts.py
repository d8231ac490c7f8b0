"""No market pays a side that its terms and the source's final answer do not give.

The real import, resolvers, readers and engine run against a source on the loopback interface. What
must be paid is worked out here from the drawn source alone.
"""

from typing import NamedTuple

import pytest
import web3  # noqa: F401 - it raises the recursion limit, which Hypothesis forbids during a test
from aiohttp import web
from hypothesis import example, given, settings
from hypothesis import strategies as st

from tests.cluster.services.markets.resolvers.fast_time import BEGINS
from tests.cluster.services.markets.resolvers.world import (
    CHAINLINK,
    HALF,
    NO,
    YES,
    World,
    at,
    in_world,
    now,
)
from tests.support.example_counts import FEWER

pytestmark = pytest.mark.integration
START, CLOSE, GIVE_UP, WINDOW = 10, 30, 150, 60
UNSEEN = WINDOW // 3 + 2
"""Resolvers read for the last time a third of the window before its end, and share a reading."""
NEVER = 10**6


class Source(NamedTuple):
    """How a source behaves. Times are seconds of the test."""

    is_feed: bool
    start: int
    ends: tuple[tuple[int, int], ...]
    """From when it says which value for the close. Before the first, it has none."""
    is_unmoved: bool
    """A feed has one round for the whole period."""
    is_stale: bool
    """A feed is older than its heartbeat. An address gives an old candle until it has the new."""
    outage: tuple[str, int, int]
    """Silent or rate-limited, from when and for how long."""

    def end_at(self, second: float) -> int | None:
        """Return the value for the close, as the source has it at a time."""
        return next((value for since, value in reversed(self.ends) if since <= second), None)


@st.composite
def sources(draw: st.DrawFn) -> Source:
    is_feed, values = draw(st.booleans()), st.integers(1, 3)
    since = CLOSE if is_feed else draw(st.sampled_from([CLOSE, CLOSE, 70, NEVER]))
    ends = [(since, draw(values))]
    for later in draw(st.lists(st.integers(8, 50), max_size=2)):
        ends.append((ends[-1][0] + later, draw(values)))
    kinds = st.sampled_from(["none", "error", "mute", "rate-limited"])
    outage = draw(st.tuples(kinds, st.integers(5, 100), st.integers(5, 90)))
    flags = draw(st.tuples(st.booleans(), st.sampled_from([False, False, True])))
    return Source(is_feed, draw(values), tuple(ends), *flags, outage)


def serve(world: World, source: Source) -> None:
    kind, since, seconds = source.outage

    def refusal() -> web.Response | None:
        world.chain.fork = sum(begins <= now() for begins, _ in source.ends[1:])
        if kind == "none" or not since <= now() < since + seconds:
            return None
        if kind == "error":
            return web.Response(status=502)
        return web.Response(status=429, headers={"Retry-After": str(seconds)})

    def candle(request: web.Request) -> object:
        second = int(request.query["at"]) - BEGINS
        value = source.start if second == START else source.end_at(now())
        if value is None:
            return [{"time": BEGINS - 3_600, "open": 9}] if source.is_stale else []
        return [{"time": BEGINS + second, "open": value}]

    def price(second: int) -> tuple[int, int]:
        if source.is_stale:
            return 9, -10_000
        if source.is_unmoved or second < CLOSE:
            return source.start, 0
        return source.end_at(now()) or 0, CLOSE

    world.refusal, world.answer, world.chain.price = refusal, candle, price
    world.is_mute = lambda: kind == "mute" and since <= now() < since + seconds


def by_terms(source: Source, above: int | None, ties: str, second: float) -> int:
    """Return what YES pays by the market's terms, and by what the source says at a time."""
    is_unmoved = source.is_feed and source.is_unmoved
    end = source.start if is_unmoved else source.end_at(second)
    if end is None or (source.is_feed and source.is_stale):
        return HALF
    if is_unmoved and above is None and not ties:
        return HALF
    mark = source.start if above is None else above
    if end == mark:
        return {"yes": YES, "no": NO, "half": HALF, "": YES if above is None else NO}[ties]
    return YES if end > mark else NO


@settings(deadline=None, max_examples=FEWER)
@given(sources(), st.sampled_from([None, 2]), st.sampled_from(["", "", "yes", "no", "half"]))
@example(Source(False, 2, ((30, 1), (45, 3)), False, False, ("rate-limited", 44, 90)), 2, "")
@example(Source(True, 2, ((30, 3), (45, 1)), False, False, ("mute", 44, 90)), None, "")
@example(Source(False, 2, ((30, 3),), False, False, ("error", 44, 250)), 2, "")
def test_market_pays_what_its_terms_and_the_final_answer_give(
    source: Source, above: int | None, ties: str
) -> None:
    async def work(world: World) -> None:
        table = CHAINLINK if source.is_feed else 'json = "URL/c?at={seconds}", value = "/0/open"'
        rule = f"starts = {at(START)}" if above is None else f"above = {above}"
        rule += f'\nties = "{ties}"' * bool(ties)
        file = world.file(world.row(f'{table}, give_up = "{GIVE_UP}s"', rule))
        await world.sell(file)
        serve(world, source)
        for _ in range(3):
            await world.resolver(file)
        paid = await world.paid(until=600)
        # An answer is final if it stood from the last reading of the window until the payout.
        seconds = range(int(now()) - 3 - UNSEEN, int(now()) + 1)
        assert paid in {by_terms(source, above, ties, second) for second in seconds}

    in_world(work)
