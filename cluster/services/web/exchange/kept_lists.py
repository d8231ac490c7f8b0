"""Lists that need a look at all events or markets. A large exchange keeps them a while."""

import asyncio
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Hashable, Sized
from typing import Any, Final

from quorumbook.cluster.services.web.exchange.event_index import KEPT_SECONDS

MARKETS_LISTED_EACH_TIME: Final = 1_000
LISTS_KEPT: Final = 32


class KeptLists:
    """Callers must not change a list, and must expect entries that the process no longer holds."""

    def __init__(self, markets: Sized, clock: Callable[[], float]) -> None:
        """`markets` are those that the process holds."""
        self._markets = markets
        self._clock = clock
        self._kept: OrderedDict[Hashable, tuple[float, Any]] = OrderedDict()
        self._making: dict[Hashable, asyncio.Future[Any]] = {}

    async def get[List](self, key: Hashable, make: Callable[[], Awaitable[List]]) -> List:
        """Return the list that `key` names. Raises what `make` raises."""
        if len(self._markets) <= MARKETS_LISTED_EACH_TIME:
            return await make()
        found: List
        made_at, found = self._kept.get(key, (float("-inf"), None))
        if self._clock() - made_at < KEPT_SECONDS:
            return found
        if key not in self._making:
            self._making[key] = asyncio.ensure_future(make())
            self._making[key].add_done_callback(lambda done: self._keep(key, done))
        found = await asyncio.shield(self._making[key])
        return found

    def _keep(self, key: Hashable, done: asyncio.Future[Any]) -> None:
        del self._making[key]
        if not done.cancelled() and not done.exception():
            now = self._clock()
            self._kept[key] = now, done.result()
            self._kept.move_to_end(key)
            oldest = now - KEPT_SECONDS
            while len(self._kept) > LISTS_KEPT or next(iter(self._kept.values()))[0] < oldest:
                self._kept.popitem(last=False)
