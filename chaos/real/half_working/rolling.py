"""Restarts all nodes in turn as the runbook says, and measures the longest pause of trading."""

import asyncio
import os
import signal
import time
from contextlib import suppress
from functools import partial
from typing import Final

from quorumbook.chaos.real.context import PromiseBrokenError
from quorumbook.chaos.real.half_working.faults import starved
from quorumbook.chaos.real.half_working.parts import Parts
from quorumbook.client import Client, ClientError
from quorumbook.cluster.demo.rehearsal.processes import QUORUMBOOK
from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.node.domain.terms import Intent, TimeInForce

BRIEF_PAUSE: Final = "a rolling restart pauses trading for no longer than a failover"
NOTICE_SECONDS: Final = 1.7
"""In a failover, clients need so long to notice a silent leader."""
_WRITES, _COMMANDS_A_WRITE = 600, 100
_REPLAY_SECONDS: Final = 20.0
"""A restarted node gets a thirtieth of its time for so long, as if its log were much longer."""
_PAUSE_SECONDS: Final = 0.02


class RollingRestart:
    """A bot sends taker orders all the time, so a post-only period counts as a pause too."""

    def __init__(self, parts: Parts) -> None:
        """Restart nothing yet."""
        self._parts = parts
        self._accepted_at = self.longest_pause = 0.0
        self.replays: list[float] = []
        """For each node, the seconds from its first answer until it was ready."""

    async def run(self) -> None:
        """Restart each node with its settler. Raises PromiseBrokenError."""
        numbers = list(open_deployment(self._parts.data).voters)
        async with Client.local(self._parts.data, "bot") as bot:
            await _lengthen_log(bot)
            self._accepted_at = time.monotonic()
            async with asyncio.TaskGroup() as group:
                trading = group.create_task(self._trade(bot))
                for number in numbers:
                    await self._await_permission(number)
                    await self._stop(number)
                    group.create_task(self._start_slowly(number))
                await self._await_permission(numbers[0])
                self._note_progress()
                trading.cancel()

    async def _trade(self, bot: Client) -> None:
        order = self._parts.market, Intent.BUY_YES, "0.1"
        while True:
            with suppress(ClientError):
                await bot.orders.place(*order, shares="10", time_in_force=TimeInForce.IOC)
                self._note_progress()
            await asyncio.sleep(_PAUSE_SECONDS)

    def _note_progress(self) -> None:
        before, self._accepted_at = self._accepted_at, time.monotonic()
        self.longest_pause = max(self.longest_pause, self._accepted_at - before)

    async def _await_permission(self, number: int) -> None:
        words = ("node", "ok-to-stop", str(number), "--timeout=300", f"--data={self._parts.data}")
        pipe = asyncio.subprocess.PIPE
        command = await asyncio.create_subprocess_exec(
            *QUORUMBOOK, *words, stdout=pipe, stderr=pipe
        )
        try:
            _, errors = await command.communicate()
        finally:
            with suppress(ProcessLookupError):
                command.kill()
        if command.returncode:
            raise PromiseBrokenError(BRIEF_PAUSE, errors.decode().strip().rpartition("\n")[2])

    async def _stop(self, number: int) -> None:
        for name in (f"settler {number}", f"node {number}"):
            for process in self._parts.processes(name):
                os.kill(process, signal.SIGTERM)
            while self._parts.processes(name):  # noqa: ASYNC110 - another process
                await asyncio.sleep(0.1)

    async def _start_slowly(self, number: int) -> None:
        name = f"node {number}"
        self._parts.start(name)
        self._parts.start(f"settler {number}")
        await self._await_answer(name, "/livez")
        began = time.monotonic()
        with suppress(TimeoutError):
            async with (
                asyncio.timeout(_REPLAY_SECONDS),
                starved(partial(self._parts.processes, name), 0.1, 0.003),
            ):
                await self._await_answer(name, "/readyz")
        await self._await_answer(name, "/readyz")
        self.replays.append(time.monotonic() - began)

    async def _await_answer(self, name: str, path: str) -> None:
        while await asyncio.to_thread(why_unready, self._parts.health[name], path):  # noqa: ASYNC110 - another process
            await asyncio.sleep(0.1)


async def _lengthen_log(bot: Client) -> None:
    session = bot.session
    for _ in range(_WRITES):
        for _ in range(_COMMANDS_A_WRITE):
            session.write(lambda frames: frames.cancel(session.account, 0, 10**9, 0))
            session.flush()
        await session.drained()
