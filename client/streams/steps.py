"""Iteration over a feed, one awaited step after the other."""

from collections.abc import AsyncIterator, Awaitable, Callable


class Steps[Item](AsyncIterator[Item]):
    """Yields what `step` returns, until that raises StopAsyncIteration.

    No generator: the end of an event loop closes those, and whoever goes on in the next loop would
    take that for the end of the feed.
    """

    def __init__(self, step: Callable[[], Awaitable[Item]]) -> None:
        """Iterate with `step`."""
        self._step = step

    def __anext__(self) -> Awaitable[Item]:
        """Return the next step."""
        return self._step()

    async def aclose(self) -> None:
        """Do nothing, as there is nothing to end: for `contextlib.aclosing`."""
