"""Finds the newest value of a source that has each value only some time later."""

from decimal import Decimal
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.source import JsonAddress, Source
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_LAGS: Final = (0, 1, 2, 3, 5, 8, 15, 30, 60, 120)
"""In steps."""
_REQUESTS_MAX: Final = 3
_SOONER_NS: Final = 5 * NANOSECONDS_PER_SECOND
"""So often a late source is asked whether it has become faster."""


class Value(NamedTuple):
    """A source's answer for the time `asked_ns`."""

    asked_ns: int
    value: Decimal
    updated_ns: int


class LateValues:
    """Remembers how late a source is, so that most values cost one request."""

    def __init__(self, sources: Sources, source: Source, step_ns: int) -> None:
        """Ask only for multiples of `step_ns`."""
        self._sources, self._source, self._step_ns = sources, source, step_ns
        has_past = isinstance(source, JsonAddress) and source.has_time_of_day
        self._lags = _LAGS if has_past else _LAGS[:1]
        self._place = 0
        self._sooner_at_ns = 0

    async def newest(self, now_ns: int, after_ns: int = 0) -> Value | None:
        """Return a value for a time after `after_ns`; None if none is due.

        Raises NotYetError or SourceFailedError.
        """
        if self._place and now_ns >= self._sooner_at_ns:
            self._place -= 1
        failure = None
        for _ in range(_REQUESTS_MAX):
            asked_ns = (now_ns // self._step_ns - self._lags[self._place]) * self._step_ns
            if asked_ns <= after_ns:
                break
            try:
                return Value(asked_ns, *await self._sources.current(self._source, asked_ns))
            except (NotYetError, SourceFailedError) as error:
                if type(error) not in {NotYetError, SourceFailedError}:
                    raise  # A rate limit or a broken network is the same for every time.
                failure = failure or error
            self._place = (self._place + 1) % len(self._lags)
            self._sooner_at_ns = now_ns + _SOONER_NS
            if not self._place:
                break
        if failure:
            raise failure
        return None
