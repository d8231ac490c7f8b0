"""Sessions that send at a fixed rate share one timer."""

import asyncio

from quorumbook.cluster.demo.load.ticker import call_every_tick


def test_each_step_runs_until_it_ends_and_the_timer_starts_again() -> None:
    calls: list[str] = []

    async def repeat(name: str, times: int) -> None:
        ended = asyncio.Event()

        def step() -> bool:
            calls.append(name)
            if calls.count(name) == times:
                ended.set()
            return not ended.is_set()

        call_every_tick(step)
        await ended.wait()

    async def scenario() -> None:
        await asyncio.gather(repeat("a", 1), repeat("b", 3))
        await repeat("c", 2)

    asyncio.run(scenario())

    assert "".join(calls) == "abbbcc"
