"""Injects the faults that the schedule draws, up to three at once."""

import asyncio
from collections.abc import Callable, Collection
from enum import Enum, auto
from typing import Final

from quorumbook.chaos.real.cluster_nodes import NoEffectError, UnsuitableError
from quorumbook.chaos.real.context import Context, PromiseBrokenError
from quorumbook.chaos.real.node_process import NodeFailedError
from quorumbook.chaos.real.phases import Phase
from quorumbook.chaos.real.schedule import AT_ONCE_MOST, Drawn, Schedule
from quorumbook.chaos.real.timeline import Timeline

_RETRY_SECONDS: Final = 0.2
_LEADER_SECONDS: Final = 5.0
_HEAL_SECONDS: Final = 90.0
"""Time for a fault to begin and to be healed, besides its duration.

It includes the rebuild of a node.
"""


class _Effect(Enum):
    """The outcome of an injection."""

    IMPOSSIBLE = auto()
    """It was not injected, and may be tried again."""
    NONE = auto()
    EFFECTIVE = auto()


async def inject(context: Context, schedule: Schedule, timeline: Timeline, seconds: float) -> None:
    """Inject faults for `seconds`, and return when all are healed."""
    loop = asyncio.get_running_loop()
    deadline = loop.time() + seconds
    running: dict[asyncio.Task[_Effect], Drawn] = {}
    try:
        while (left := deadline - loop.time()) > 0 and not context.cluster.failed:
            drawn = None
            if len(running) < AT_ONCE_MOST:
                drawn = schedule.draw(frozenset(one.kind.name for one in running.values()))
            if drawn is not None and drawn.alone:
                await asyncio.gather(*running)
                await context.cluster.await_leader(_LEADER_SECONDS)
                if await _apply(context, drawn, timeline) is _Effect.IMPOSSIBLE:
                    schedule.put_back(drawn)
            elif drawn is not None:
                task = asyncio.create_task(_apply(context, drawn, timeline))
                running[task] = drawn
            pause = drawn.gap_seconds if drawn is not None else _RETRY_SECONDS
            await asyncio.sleep(min(pause, left))
            for task in [task for task in running if task.done()]:
                finished = running.pop(task)
                if task.result() is _Effect.IMPOSSIBLE:
                    schedule.put_back(finished)
        await asyncio.gather(*running)
    finally:
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)


async def inject_one_by_one(
    context: Context,
    schedule: Schedule,
    timeline: Timeline,
    seconds: float,
    wanted: Callable[[], Collection[str]],
) -> list[Phase]:
    """Inject one fault at a time for `seconds`; return the phases to measure, with an effect each.

    Only kinds in `wanted()` are used, until it is empty.
    """
    loop = asyncio.get_running_loop()
    deadline = loop.time() + seconds
    phases = []
    while loop.time() < deadline and not context.cluster.failed and (names := wanted()):
        drawn = schedule.draw()
        if drawn is None or drawn.kind.name not in names:
            continue
        leader = await context.cluster.await_leader(_LEADER_SECONDS)
        phase = await Phase.quiet(drawn.kind.name, leader, context.cluster)
        effect = await _apply(context, drawn, timeline, phase)
        if effect is _Effect.IMPOSSIBLE:
            schedule.put_back(drawn)
        elif effect is _Effect.EFFECTIVE and phase.until_ns:
            await phase.settle(context.cluster)
            phases.append(phase)
    return phases


async def _apply(
    context: Context, drawn: Drawn, timeline: Timeline, phase: Phase | None = None
) -> _Effect:
    """Inject one fault and heal it."""
    kind = drawn.kind
    began_ms = timeline.now_ms()
    what = ""
    context.at_work.add(drawn.number)
    try:
        async with (
            asyncio.timeout(drawn.seconds + _HEAL_SECONDS),
            kind.apply(context, drawn.random) as what,
        ):
            if phase is not None:
                phase.begin(what)
            await asyncio.sleep(drawn.seconds)
            if phase is not None:
                phase.end(node.pid for node in context.cluster.nodes.values() if node.pid)
    except UnsuitableError:
        timeline.unsuitable[kind.name] += 1
        return _Effect.IMPOSSIBLE
    except NoEffectError as error:
        timeline.unfelt[kind.name] += 1
        timeline.note(kind.lane, kind.name, f"no effect: {error}", began_ms, timeline.now_ms())
        return _Effect.NONE
    except TimeoutError:
        context.cluster.failed = True
        timeline.violate(
            "what is broken heals", f"{kind.name} {what}: within {_HEAL_SECONDS:.0f} s"
        )
    except NodeFailedError as error:
        context.cluster.failed = True
        timeline.violate("a node does what it is told", f"{kind.name}: {error}")
    except PromiseBrokenError as error:
        context.cluster.failed = True
        timeline.violate(error.promise, f"{kind.name}: {error}")
    finally:
        context.at_work.discard(drawn.number)
    timeline.faults[kind.name] += 1
    timeline.note(kind.lane, kind.name, what, began_ms, timeline.now_ms())
    return _Effect.EFFECTIVE
