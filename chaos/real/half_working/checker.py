"""The one checker for every silent or slow part."""

import asyncio
import re
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from functools import partial
from typing import Final

from quorumbook.chaos.real.half_working.faults import Sign, find_leader
from quorumbook.chaos.real.half_working.parts import Parts
from quorumbook.chaos.real.half_working.users import ANSWERED, Users
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.client import Client, ClientError
from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.config.outgoing.blocking import fetch_internal

NAMED: Final = "a health check or an alert names the part"
GOES_ON: Final = "trading and deposits go on without the part"
RECOVERS: Final = "everything recovers without a person"
_LEAST_SECONDS: Final = 15.0
_BOUND_SECONDS: Final = {NAMED: 60.0, GOES_ON: 60.0, RECOVERS: 180.0}
_LOOK_SECONDS: Final = 1.0
_SCRAPE_SECONDS: Final = 5.0
_POSTED: Final = re.compile(r'quorumbook_settler_batch\{.*step="posted".* (\S+)')
_FAILING: Final = {
    **dict.fromkeys(("settler 1", "settler 2"), r"chain_provider_failing\{.* 1\.0"),
    "web 1": r"web_check_ok\{.* 0\.0",
}


class Checker:
    """Checks one fault, and notes violations in the timeline."""

    def __init__(self, fault: str, parts: Parts, reader: Client, timeline: Timeline) -> None:
        """Use `reader`, an operator's client, to see deposits."""
        self._fault, self._parts, self._reader, self._timeline = fault, parts, reader, timeline
        self._reported: set[str] = set()
        self.users: Final = Users(parts, partial(self.violate, ANSWERED))
        self.seconds: Final[dict[str, float]] = {}
        """How long each promise that held has taken to come true."""

    def violate(self, promise: str, what: str) -> None:
        """Note a violation, once."""
        if what not in self._reported:
            self._reported.add(what)
            self._timeline.violate(promise, f"{self._fault}: {what}")

    @asynccontextmanager
    async def trading(self) -> AsyncIterator[None]:
        """Let the users trade during the block, and then until everything works."""
        async with asyncio.TaskGroup() as group:
            users = group.create_task(self.users.run())
            yield
            await self._require(
                RECOVERS, partial(self._why_unwell, self.users.recorded_fills, await self._posted())
            )
            users.cancel()
        self._timeline.checks[ANSWERED] += self.users.answers + self.users.refusals

    async def check(self, fault: AbstractAsyncContextManager[Sign]) -> None:
        """Keep up the fault until monitoring shows it, and the exchange has worked without it."""
        deposits = (await self._reader.queries.treasury()).deposits
        async with self.trading(), fault as sign:
            await asyncio.gather(
                self._require(NAMED, partial(self._why_unseen, sign)),
                self._require(GOES_ON, partial(self._why_stopped, sign, deposits)),
                asyncio.to_thread(self._parts.deposit),
                asyncio.sleep(_LEAST_SECONDS),
            )

    async def _require(self, promise: str, why_not: Callable[[], Awaitable[str]]) -> None:
        began, bound = time.monotonic(), _BOUND_SECONDS[promise]
        self._timeline.checks[promise] += 1
        while reason := await why_not():
            if time.monotonic() > began + bound:
                self.violate(promise, f"after {bound:.0f} s, {reason}")
                return
            await asyncio.sleep(_LOOK_SECONDS)
        self.seconds[promise] = time.monotonic() - began

    async def _why_unseen(self, sign: Sign) -> str:
        text = await (self._metrics if sign.is_metric else self._why_unready)(sign.program)
        is_shown = text and re.search(sign.pattern, text)
        return "" if is_shown else f"{sign.program} does not report it"

    async def _why_stopped(self, sign: Sign, deposits: int) -> str:
        if self.users.fills <= 1:  # The first may have come before the fault.
            return "no order is filled"
        if sign.program == f"node {await find_leader(self._parts)}":
            return f"{sign.program} still leads"
        with suppress(ClientError):
            if (await self._reader.queries.treasury()).deposits > deposits:
                return ""
        return "a deposit is not credited"

    async def _why_unwell(self, recorded_fills: int, posted: float) -> str:
        if self.users.recorded_fills <= recorded_fills:
            return "no new fill is in the history"
        if await self._posted() <= posted:
            return "no new batch reaches the vault"
        for name in self._parts.health:
            if reason := await self._why_unready(name):
                return f"{name} {reason}"
        for name, pattern in _FAILING.items():
            if found := re.search(pattern, await self._metrics(name)):
                return f"{name} has {found[0]}"
        return ""

    async def _posted(self) -> float:
        return max(map(float, _POSTED.findall(await self._metrics("settler 2"))), default=0)

    async def _why_unready(self, name: str) -> str:
        return await asyncio.to_thread(why_unready, self._parts.health[name])

    async def _metrics(self, name: str) -> str:
        host, port = self._parts.health[name]
        try:
            page = await asyncio.to_thread(fetch_internal, host, port, "/metrics", _SCRAPE_SECONDS)
        except OSError:
            return ""
        return page.content.decode()
