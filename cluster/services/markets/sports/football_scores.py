"""Chooses among the scores of football-data.org, and checks them against each other.

Its answers have zeros in place of periods that were not played, lack `regularTime` for hours after
extra time, and may name the wrong `duration`. After a shoot-out, only `regularTime` is reliable.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple

from quorumbook.cluster.services.markets.resolvers.reading import ContradictionError
from quorumbook.cluster.services.markets.sports.fixture import AWAY, DRAW, HOME

_WINNERS: Final = {"HOME_TEAM": HOME, "AWAY_TEAM": AWAY, "DRAW": DRAW}
_SHOWN_MAX: Final = 20


class Score(NamedTuple):
    """Goals, maps or points."""

    home: int
    away: int

    @property
    def result(self) -> str:
        """HOME, DRAW or AWAY."""
        return DRAW if self.home == self.away else HOME if self.home > self.away else AWAY

    def less(self, part: Score) -> Score:
        """Return the score without a part of the match."""
        return Score(self.home - part.home, self.away - part.away)

    def exceeds(self, other: Score) -> bool:
        """Return whether a team has more here, so that this cannot be a part of `other`."""
        return self.home > other.home or self.away > other.away


class FootballScores:
    """The table `score` of a finished match. Its methods raise ContradictionError."""

    def __init__(self, fields: Mapping[str, object]) -> None:
        """Read `fields`, whose numbers are texts."""
        self._fields = fields

    def after_regular_time(self) -> Score:
        """Return the score without extra time and penalties."""
        duration = self._fields.get("duration")
        if self._has_shoot_out():
            score = self._before_shoot_out()
        elif duration == "EXTRA_TIME" or self._with_goals("extraTime"):
            score = self._before_extra_time()
        elif duration != "REGULAR" and "regularTime" in self._fields:
            score = self._before_extra_time()  # Nothing says that there was none.
        else:
            score = self.at_the_end()
            if self._with_goals("regularTime") not in {None, score}:
                raise self._unclear("duration", "regularTime", "fullTime")
        if (half := self._score("halfTime")) and half.exceeds(score):
            raise self._unclear("halfTime", "regularTime", "fullTime")
        return score

    def exact_after_regular_time(self) -> Score:
        """Return the same for lines, to which one draw is not as good as another."""
        score, full = self.after_regular_time(), self._score("fullTime")
        if self._has_shoot_out() and not any(score):
            extra, shots = (self._score(name) or score for name in ("extraTime", "penalties"))
            if full is None or any(full.less(extra).less(shots)):  # 0:0 may be a placeholder.
                raise self._unclear("regularTime", "extraTime", "penalties", "fullTime")
        return score

    def without_shoot_out(self) -> Score:
        """Return the score with extra time, unless it also has the goals of a shoot-out."""
        if self._has_shoot_out():
            raise self._unclear("duration", "penalties", "fullTime")
        return self.at_the_end()

    def _has_shoot_out(self) -> bool:
        is_named = self._fields.get("duration") == "PENALTY_SHOOTOUT"
        return is_named or bool(self._with_goals("penalties"))

    def at_the_end(self) -> Score:
        """Return the score with extra time and penalties."""
        full, winner = self._score("fullTime"), self._fields.get("winner")
        may_be_placeholder = full == (0, 0) and "winner" in self._fields
        needs_winner = winner is not None or may_be_placeholder or self._with_goals("penalties")
        if full is None or (needs_winner and _WINNERS.get(str(winner)) != full.result):
            raise self._unclear("winner", "fullTime")
        return full

    def _before_shoot_out(self) -> Score:
        regular = self._score("regularTime")
        if regular is None or not (any(regular) or self._with_goals("penalties")):
            raise self._unclear("duration", "regularTime", "penalties")
        full, shots = self._score("fullTime"), self._score("penalties")
        if not any(regular) and full and shots and shots.result != DRAW:
            # In a second leg, a placeholder can hide a win.
            rest = full.less(shots).less(self._score("extraTime") or regular)
            if min(rest) >= 0 and rest.result != DRAW:
                raise self._unclear("regularTime", "extraTime", "penalties", "fullTime")
        return regular

    def _before_extra_time(self) -> Score:
        full, regular = self.at_the_end(), self._score("regularTime")
        extra = self._with_goals("extraTime")
        if extra is None:
            if regular == full and self._fields.get("duration") != "EXTRA_TIME":
                return full
            if regular and any(regular) and regular.result == DRAW and not regular.exceeds(full):
                return regular
        elif not extra.exceeds(full):
            rest = full.less(extra)
            # 0:0 may be a placeholder or true. That does not matter if both scores are draws.
            if regular in {None, rest} or (regular == (0, 0) and rest.result == DRAW):
                return rest
        raise self._unclear("duration", "regularTime", "extraTime", "fullTime")

    def _score(self, name: str) -> Score | None:
        field = self._fields.get(name)
        goals = [field.get(HOME), field.get(AWAY)] if isinstance(field, dict) else [field, field]
        if goals == [None, None]:
            return None
        if not isinstance(field, dict) or not all(str(one).isdecimal() for one in goals):
            raise self._unclear(name)
        return Score(*(int(str(one)[:_SHOWN_MAX]) for one in goals))

    def _with_goals(self, name: str) -> Score | None:
        score = self._score(name)
        return score if score and any(score) else None

    def _unclear(self, *names: str) -> ContradictionError:
        def shown(field: object) -> str:
            parts = [field.get(HOME), field.get(AWAY)] if isinstance(field, dict) else [field]
            return ":".join("null" if one is None else str(one)[:_SHOWN_MAX] for one in parts)

        fields = ", ".join(f"{name} {shown(self._fields.get(name))!r}" for name in names)
        return ContradictionError(f"has fields that give no clear result: {fields}")
