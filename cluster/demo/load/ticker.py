"""One timer for all sessions that send at a fixed rate.

Setting a timer costs nearly as much as sending, and the nodes may share this machine.
"""

import asyncio
from collections.abc import Callable
from typing import Final
from weakref import WeakKeyDictionary

TICK_SECONDS: Final = 0.001

Step = Callable[[], bool]
_steps: Final[WeakKeyDictionary[asyncio.AbstractEventLoop, list[Step]]] = WeakKeyDictionary()


def call_every_tick(step: Step) -> None:
    """Call `step` every millisecond in the running loop, until it returns False.

    It must not raise.
    """
    loop = asyncio.get_running_loop()
    steps = _steps.setdefault(loop, [])
    if not steps:
        loop.call_later(TICK_SECONDS, _tick, loop, steps)
    steps.append(step)


def _tick(loop: asyncio.AbstractEventLoop, steps: list[Step]) -> None:
    steps[:] = [step for step in steps if step()]
    if steps:
        loop.call_later(TICK_SECONDS, _tick, loop, steps)
