"""Says why a match of a provider's list has no market."""

import time
from collections.abc import Collection
from typing import Final

import structlog

from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status

_ALERT_SECONDS: Final = 600.0
_log = structlog.get_logger()


class NotComingError(Exception):
    """A match of the list is not one that is still to be played; the message says why."""


class LeftOut:
    """Logs each reason once for a match, however often the provider changes its mind."""

    def __init__(self, table: str) -> None:
        """Speak for the table with this name."""
        self._table = table
        self._said: set[tuple[str, str]] = set()
        self._alerts: dict[str, tuple[str, float]] = {}

    def say(self, fixture: Fixture, reason: str, *, alerts: bool = False) -> None:
        """Log a reason. With `alerts`, it is among `troubles` for ten minutes."""
        if (fixture.id, reason) in self._said:
            return
        self._said.add((fixture.id, reason))
        title = fixture.title
        write = _log.warning if alerts else _log.info
        write("match_not_listed", table=self._table, match=fixture.id, title=title, reason=reason)
        if alerts:
            text = f"match {fixture.id}, {title}, is not listed: {reason}"
            self._alerts[fixture.id] = text, time.monotonic() + _ALERT_SECONDS

    def is_refused(self, name: str) -> bool:
        """Return whether a match has raised an alert, and has not been listed since."""
        return name in self._alerts

    def listed(self, name: str) -> None:
        """End the alert for a match that has markets now."""
        self._alerts.pop(name, None)

    def keep(self, ids: Collection[str]) -> None:
        """Forget all other matches."""
        self._said = {one for one in self._said if one[0] in ids}
        self._alerts = {name: one for name, one in self._alerts.items() if name in ids}

    def troubles(self) -> list[str]:
        """Return what an operator should look at."""
        return [text for text, until in self._alerts.values() if time.monotonic() < until]


def verify_coming(fixture: Fixture, now_ns: int) -> None:
    """Raise NotComingError if a match cannot be listed, now or later."""
    if fixture.fault:
        raise NotComingError(fixture.fault)
    if fixture.status is not Status.UPCOMING:
        raise NotComingError(f"it is {fixture.status.value}")
    if not fixture.teams:
        raise NotComingError("its teams are not known")
    if fixture.starts_ns <= now_ns:
        raise NotComingError("its start has passed")
