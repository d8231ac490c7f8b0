"""What a provider says about one match."""

from enum import Enum
from typing import Final, NamedTuple

from blake3 import blake3

HOME: Final = "home"
DRAW: Final = "draw"
AWAY: Final = "away"


class Status(Enum):
    """How far a match is. The values are keys of the source."""

    UPCOMING = "upcoming"
    POSTPONED = "postponed"
    """It has no valid starting time. It may have begun and been suspended."""
    PLAYING = "playing"
    FINISHED = "finished"
    CANCELLED = "cancelled"


class Team(NamedTuple):
    """One of the two opponents."""

    name: str
    id: str
    """The provider's, or else the name."""

    @property
    def digest(self) -> str:
        """What stands for it in the log."""
        return blake3(self.id.encode()).hexdigest(length=4)


class LineFacts(NamedTuple):
    """What the lines of a match are paid by."""

    score: tuple[int, ...] = ()
    """Of the home and the away team, once that has decided the match."""
    maps: tuple[str, ...] = ()
    """HOME or AWAY for each map that was completed, and "" for the others."""
    is_forfeit: bool = False
    doubt: str = ""
    """Why no line can be paid. Then the other fields say nothing."""

    def swapped(self) -> LineFacts:
        """Return the same facts for the teams in the other order."""
        return self._replace(score=self.score[::-1], maps=tuple(map(other_side, self.maps)))


def other_side(result: str) -> str:
    """Return a result for the teams in the other order."""
    return {HOME: AWAY, AWAY: HOME}.get(result, result)


class Fixture(NamedTuple):
    """One entry of a provider's list."""

    id: str
    status: Status = Status.POSTPONED
    starts_ns: int = 0
    teams: tuple[Team, ...] = ()
    """Home and away; none until both are known."""
    result: str = ""
    """HOME, DRAW or AWAY, once the match is finished and the provider has it."""
    category: str = ""
    fault: str = ""
    """Why the entry cannot be understood. Then only `id` and the `seen_` fields count."""
    doubt: str = ""
    """Why a finished match has no result: fields are missing, or contradict each other."""
    chances: tuple[int, ...] = ()
    """Of the home and the away team in percent, if the provider has odds."""
    may_go_on: bool = False
    """Whether it is shown as finished, although extra time or a shoot-out may follow."""
    is_unlisted: bool = False
    """Whether `fault` only says that a list lacks the match, which does not show it as deleted."""
    score: tuple[int, ...] = ()
    """Of the home and the away team. Like the clock and the period, it decides no payout."""
    clock: str = ""
    period: str = ""
    makes_up: str = ""
    """The provider's mark of a make-up game, which names the match that was postponed."""
    league: str = ""
    seen_teams: tuple[Team, ...] = ()
    """With a `fault`: the teams, if they can be read. They only keep other markets from paying."""
    seen_start_ns: int = 0
    """Likewise its start."""
    best_of: int = 0
    """The most maps that it can have; 0 if that is not known."""
    for_lines: LineFacts = LineFacts()

    @property
    def title(self) -> str:
        """The names of its teams."""
        return " v ".join(one.name for one in self.teams)

    @property
    def may_be_placeholder(self) -> bool:
        """Whether it is finished at 0:0 without a winner, as some unplayed matches are shown."""
        return self.status is Status.FINISHED and self.score == (0, 0) and self.result in {"", DRAW}

    def swapped(self) -> Fixture:
        """Return the same match with its teams in the other order."""
        return self._replace(
            teams=self.teams[::-1],
            result=other_side(self.result),
            score=self.score[::-1],
            chances=self.chances[::-1],
            for_lines=self.for_lines.swapped(),
        )

    def ends_before_start(self, now_ns: int) -> bool:
        """Return whether it is shown as finished, although its start is still to come."""
        return self.status is Status.FINISHED and now_ns < self.starts_ns

    def has_teams(self, digests: tuple[str, str]) -> bool:
        """Return whether these two play, whichever is at home."""
        return sorted(one.digest for one in self.teams) == sorted(digests)
