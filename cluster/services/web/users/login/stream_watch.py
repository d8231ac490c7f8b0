"""Ends streams whose API key or login has ended."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.transport.http.callers import Caller
from quorumbook.cluster.services.web.transport.http.problems import Problem

CHECK_SECONDS: Final = 2.0
_AT_ONCE: Final = 500
"""Callers. Checking thousands in one step would delay orders."""
OnEnd = Callable[[Problem], None]


class StreamWatch:
    """Checks the callers of all open streams together, every two seconds."""

    def __init__(
        self, check: Callable[[Sequence[Caller]], Awaitable[list[Problem | None]]]
    ) -> None:
        """`check` returns for each caller why it has no permission now, or None."""
        self._check = check
        self._watched: dict[object, tuple[Caller, OnEnd]] = {}

    def watch(self, caller: Caller, on_end: OnEnd) -> Callable[[], object]:
        """Call `on_end` once when a caller's permission ends; return what stops watching."""
        token = object()
        if caller.key or caller.session:
            self._watched[token] = caller, on_end
        return partial(self._watched.pop, token, None)

    async def run(self) -> None:
        """Check for as long as the process runs."""
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            watched = list(self._watched.items())
            for begin in range(0, len(watched), _AT_ONCE):
                with suppress(ClientError):  # Neither database nor copy answers: again next time.
                    await self._check_some(dict(watched[begin : begin + _AT_ONCE]))

    async def _check_some(self, watched: dict[object, tuple[Caller, OnEnd]]) -> None:
        problems = await self._check([caller for caller, _ in watched.values()])
        for (token, (_, on_end)), problem in zip(watched.items(), problems, strict=True):
            if problem is not None and token in self._watched:
                del self._watched[token]
                # A mistake of one stream must not end the checks for all.
                asyncio.get_running_loop().call_soon(on_end, problem)
