"""The benchmark's table, and what follows from it."""

from collections.abc import Sequence
from typing import NamedTuple

from tests.benchmarks.crowd import goals
from tests.benchmarks.crowd.goals import GROWTH_MOST, Goal


class Line(NamedTuple):
    """A figure, and the same in the exchange with a tenth of the size."""

    goal: Goal
    figure: float
    tenth: float | None = None

    @property
    def growth(self) -> float | None:
        """Return the ratio of the two."""
        return self.figure / self.tenth if self.tenth else None

    def cells(self) -> list[str]:
        """Return a row of the table."""
        goal = self.goal
        numbers = (_text(one) for one in (self.figure, goal.most, self.tenth, self.growth))
        return [goal.name, goal.unit, *numbers, goal.ceiling_at(self.figure)]


def columns() -> list[str]:
    """Return the head of the table."""
    return ["what", "unit", "measured", "goal", "at a tenth", "ratio", "ceiling of one core"]


def verdicts(lines: Sequence[Line]) -> list[str]:
    """Return the narrowest joint, the goals that are missed, and the costs that grow."""
    found = []
    figures = {one.goal: one.figure for one in lines}
    if goals.VISIT in figures:
        rate = 1e3 / (figures[goals.VISIT] + figures[goals.VISIT_STREAM])
        found.append(f"One core serves {rate:,.0f} new visitors a second, with their streams.")
    needs = {
        one.goal: one.figure / one.goal.most for one in lines if one.goal.most and one.goal.ceiling
    }
    if needs:
        goal = max(needs, key=needs.__getitem__)
        found.append(
            f"The narrowest joint is {goal.name}: {goal.ceiling_at(figures[goal])}, "
            f"at {needs[goal]:.1f} times the cost of its goal."
        )
    missed = [one for one in lines if one.goal.most is not None and one.figure > one.goal.most]
    found.append(f"Goals missed: {_names(missed)}.")
    if compared := [one for one in lines if one.goal.is_request and one.growth]:
        growing = [one for one in compared if (one.growth or 0) > GROWTH_MOST]
        found.append(f"Over {GROWTH_MOST} times the cost at a tenth: {_names(growing)}.")
    return found


def _names(lines: Sequence[Line]) -> str:
    return "; ".join(one.goal.name for one in lines) or "none"


def _text(number: float | None) -> str:
    if number is None:
        return ""
    return f"{number:,.0f}" if number >= 100 else f"{number:.3g}"
