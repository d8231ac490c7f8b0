"""Keeps a provider's old copies from moving or closing a match.

Providers answer from several servers, of which some are hours behind, and no field shows that. News
that a match has started or ended counts at once. What may be old must come several times in a row.
An end that extra time may follow must be repeated too, because a closed market never opens again.
"""

from collections import Counter
from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.services.markets.sports.fixture import DRAW, Fixture, Status

REPEATS: Final = 3
_REPEATS_BACKWARDS: Final = 15
"""In recordings, a match in play was shown as not started for up to ten minutes."""
_REPEATS_OF_EARLY_END: Final = 30
"""In a recording, a match was shown as finished for 20 minutes, and then went to extra time."""
_GOALLESS_NS: Final = 100 * 60 * 10**9
"""A match that nobody has seen in play cannot have ended 0:0 sooner after its start."""
_BEGUN: Final = (Status.PLAYING, Status.FINISHED)
_WAITING: Final = (Status.UPCOMING, Status.POSTPONED)


class BelievedFixtures:
    """What counts as true about each match of one provider."""

    def __init__(self) -> None:
        """Know nothing yet."""
        self.believed: Final[dict[str, Fixture]] = {}
        self._repeats: dict[str, tuple[object, int]] = {}
        """What the last answers have said about each match, and how many in a row."""
        self._starts: dict[str, set[int]] = {}
        """All starts that were given for each match. An old copy has one of them."""
        self._early_ends: Counter[str] = Counter()
        """In all, not in a row: old copies must not keep a finished match open."""
        self._placeholders: dict[str, tuple[int, ...]] = {}
        """The scores of matches that were shown as finished without a winner before their start."""
        self._watched: set[str] = set()
        """The matches that were listed before they could end. A placeholder would have shown."""

    def take(self, answer: Mapping[str, Fixture], now_ns: int) -> None:
        """Take the answer to one poll."""
        for name in answer.keys() | self._repeats.keys():
            new = self._without_early_end(self._without_false_end(answer.get(name), now_ns))
            said = new and (new.status, new.starts_ns, _team_ids(new), bool(new.fault))
            last, count = self._repeats.get(name, (None, 0))
            count = count + 1 if said == last else 1
            self._repeats[name] = said, count
            if new is None and count >= _REPEATS_BACKWARDS:
                del self._repeats[name]
                self.believed.pop(name, None)
                self._starts.pop(name, None)
                self._early_ends.pop(name, None)
                self._placeholders.pop(name, None)
                self._watched.discard(name)
            elif new and not new.fault:
                old, starts = self.believed.get(name), self._starts.setdefault(name, set())
                is_news = new.starts_ns not in starts and _is_put_off(old, new, now_ns)
                if is_news or _counts(old, new, count, now_ns):
                    self.believed[name] = new
                starts.add(new.starts_ns)

    def _without_false_end(self, new: Fixture | None, now_ns: int) -> Fixture | None:
        """Return a match as upcoming if it is shown as finished, but cannot have been played.

        Riot has shown matches as completed at 0:0 a day early. Such an entry does not become true
        when the start passes, but only when it changes or the match was seen in play. A process
        that has started since then cannot tell such an entry from a result.
        """
        if new is None or new.fault:
            return new
        is_too_soon = not new.starts_ns or now_ns < new.starts_ns + _GOALLESS_NS
        if is_too_soon:
            self._watched.add(new.id)
        if new.status is not Status.FINISHED:
            return new
        old = self.believed.get(new.id)
        if old is not None and old.status in _BEGUN:
            return new
        is_early, is_level = new.ends_before_start(now_ns), new.result in {"", DRAW}
        is_unseen = is_too_soon or new.id not in self._watched
        if (is_early and is_level) or (new.may_be_placeholder and is_unseen):
            self._placeholders[new.id] = new.score
        if is_early or (is_level and self._placeholders.get(new.id) == new.score):
            return new._replace(status=Status.UPCOMING, result="", doubt="", may_go_on=False)
        return new

    def _without_early_end(self, new: Fixture | None) -> Fixture | None:
        """Count an end that extra time may follow, and return the match as playing meanwhile."""
        if new is None or not new.may_go_on:
            return new
        self._early_ends[new.id] += 1
        if self._early_ends[new.id] >= _REPEATS_OF_EARLY_END:
            return new
        return new._replace(status=Status.PLAYING, result="", doubt="")


def is_overdue(fixture: Fixture, now_ns: int) -> bool:
    """Return whether a match is shown as upcoming, although its start has passed."""
    return fixture.status is Status.UPCOMING and fixture.starts_ns <= now_ns


def _counts(old: Fixture | None, new: Fixture, count: int, now_ns: int) -> bool:
    if new.status in _WAITING:
        if old and old.status in _BEGUN:
            return count >= _REPEATS_BACKWARDS and not is_overdue(new, now_ns)
        if old is None and 0 < new.starts_ns <= now_ns:  # It may have begun before this process.
            return count >= _REPEATS_BACKWARDS
    if count >= REPEATS:
        return True
    if old and old.teams and _team_ids(old) != _team_ids(new):
        return False
    return new.status in _BEGUN and not new.doubt


def _is_put_off(old: Fixture | None, new: Fixture, now_ns: int) -> bool:
    if old is None or not old.status is new.status is Status.UPCOMING:
        return False
    return old.teams == new.teams and new.starts_ns > old.starts_ns > now_ns


def _team_ids(fixture: Fixture) -> set[str]:
    return {one.id for one in fixture.teams}
