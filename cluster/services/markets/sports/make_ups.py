"""Finds the game that makes up for a postponed match, if the provider has given it a new ID.

The same teams alone never identify that game, because they also meet in a series and in a
doubleheader. Only the provider's own mark does. Without one, an operator decides.
"""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.model import HOUR_NS, Match
from quorumbook.cluster.services.markets.sports.addresses import DAY_NS
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.stale_answers import is_overdue
from quorumbook.cluster.services.markets.sports.table import Matches
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

_MONTHS: Final = "jan feb mar apr may jun jul aug sep oct nov dec".split()  # noqa: SIM905 - shorter
_NOTE: Final = re.compile(r"\bmake-?up from ([a-z]{3})[a-z]*\.? ([0-9]{1,2})\b")
"""As in ESPN's "Doubleheader - Game 2 - Makeup from April 29"."""
_BEGUN: Final = (Status.PLAYING, Status.FINISHED)


class Replacement(NamedTuple):
    """What other matches of the same teams mean for a market whose own match is not played."""

    make_up: Fixture | None = None
    """It counts in the place of the market's match."""
    unclear: Fixture | None = None
    """It may or may not be the make-up game, so an operator decides."""


def lacks_date(own: Fixture | None, now_ns: int) -> bool:
    """Return whether a match is deleted, postponed, or not shown in play after its start."""
    return own is None or own.status is Status.POSTPONED or is_overdue(own, now_ns)


def may_be_replaced(table: Matches, own: Fixture | None, now_ns: int) -> bool:
    """Return whether a make-up game may count. For a cancelled match, only a marked one can."""
    if own is not None and own.status is Status.CANCELLED:
        return "makes_up" in table.provider.pointers
    return lacks_date(own, now_ns)


def replacement(
    table: Matches,
    match: Match,
    fixtures: Mapping[str, Fixture],
    now_ns: int,
    *,
    follows_marks: bool,
    separate: Collection[str] = (),
    listed: Collection[Match] = (),
) -> Replacement:
    """Return what `fixtures` mean for a match that may be replaced.

    `follows_marks` says whether the market's rules count a marked game. The matches with the IDs
    in `separate` are known to be other games. `listed` has matches of the table that have markets.
    """
    first_ns = match.deadline_ns - table.wait_ns
    others = [
        one
        for one in fixtures.values()
        if one.id != match.id
        and one.has_teams(match.teams)
        and first_ns - DAY_NS <= one.starts_ns <= match.deadline_ns
    ]
    marked = [one for one in others if _names(table, one.makes_up, match.id, first_ns)]
    make_up = marked[0] if follows_marks and len(marked) == 1 else None
    # If both games of a doubleheader are postponed, their day names neither.
    rivals = [(one.id, one.starts_ns) for one in others if _is_unplayed(one, now_ns)]
    for twin in (one for one in listed if one.id != match.id and {*one.teams} == {*match.teams}):
        # Only the log still has the first day of a game that was deleted or moved.
        twin_ns, entry = twin.deadline_ns - table.wait_ns, fixtures.get(twin.id)
        has_stayed = (
            entry and not entry.fault and _day(table, entry.starts_ns) == _day(table, twin_ns)
        )
        if entry is make_up or not has_stayed:
            rivals.append((twin.id, twin_ns))
    if make_up and any(_names(table, make_up.makes_up, *one) for one in rivals):
        make_up = None
    if make_up and not _is_unplayed(make_up, now_ns):
        return Replacement(make_up)
    unreadable, own = _unreadable(match, fixtures, first_ns), fixtures.get(match.id)
    if make_up is None and own is not None and own.status is Status.CANCELLED:
        # This would be paid at once, so a marked game holds it up even before its start.
        return Replacement(None, marked[0] if marked else unreadable)
    # Feeds show most matches as not started for some minutes. Only a later game can replace those.
    current = make_up or own
    since_ns = current.starts_ns if current and current.status is Status.UPCOMING else 0
    begun = (
        one
        for one in others
        if (one.status in _BEGUN or is_overdue(one, now_ns))
        and one is not make_up
        and one.starts_ns > since_ns
        and (one in marked or one.id not in separate)
    )
    return Replacement(make_up, min(begun, key=lambda one: one.starts_ns, default=unreadable))


def _unreadable(match: Match, fixtures: Mapping[str, Fixture], first_ns: int) -> Fixture | None:
    """Return an entry with a fault, unless its teams or its start show it to be another game."""
    for one in (one for one in fixtures.values() if one.fault and one.id != match.id):
        teams, starts_ns = {team.digest for team in one.seen_teams}, one.seen_start_ns or first_ns
        if teams <= {*match.teams} and first_ns - DAY_NS <= starts_ns <= match.deadline_ns:
            return one
    return None


def _is_unplayed(one: Fixture, now_ns: int) -> bool:
    return one.status is Status.CANCELLED or lacks_date(one, now_ns)


def _day(table: Matches, at_ns: int) -> date:
    return datetime.fromtimestamp(at_ns // SECOND_NS, table.provider.zone or UTC).date()


def _names(table: Matches, mark: str, name: str, starts_ns: int) -> bool:
    """Return whether a mark is the ID of a match or its start, or is a note with its day."""
    if mark == name:
        return True
    start = datetime.fromtimestamp(starts_ns // SECOND_NS, table.provider.zone or UTC)
    if note := _NOTE.search(mark.casefold()):
        return (note[1], int(note[2])) == (_MONTHS[start.month - 1], start.day)
    with suppress(ValueError):
        time = datetime.fromisoformat(mark)
        return ":" in mark and time.replace(tzinfo=time.tzinfo or start.tzinfo) == start
    return False


class SeparateGames:
    """Remembers which matches were planned side by side, so that a series stops no trading.

    A restart forgets it. Trading then stops more often, and no payout depends on it.
    """

    def __init__(self) -> None:
        """Know of no match yet."""
        self._first_ns: dict[str, int] = {}
        self._planned_ns: dict[str, int] = {}
        """When each match was last shown with a start in the future."""

    def take(self, answer: Mapping[str, Fixture], kept: Collection[str], now_ns: int) -> None:
        """Take the answer to one poll, and forget the matches that are not `kept`."""
        for name, one in answer.items():
            self._first_ns.setdefault(name, now_ns)
            if one.status is Status.UPCOMING and one.starts_ns > now_ns:
                self._planned_ns[name] = now_ns
        for name in self._first_ns.keys() - answer.keys() - set(kept):
            del self._first_ns[name]
            self._planned_ns.pop(name, None)

    def beside(self, name: str) -> set[str]:
        """Return the matches that the provider had while it still planned this one."""
        if name not in self._planned_ns:
            return set()
        # A provider may add the make-up game a little before it postpones the old entry.
        until_ns = max(self._first_ns[name], self._planned_ns[name] - HOUR_NS)
        return {other for other, first_ns in self._first_ns.items() if first_ns <= until_ns}
