"""The charts of a backtest's report, as SVG. Floats are used only for drawing."""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime
from html import escape
from math import ceil, floor, log10
from typing import Final

Point = tuple[float, float]
"""Seconds since 1970, and a value."""
_LEFT, _TOP, _RIGHT, _BOTTOM = 62, 10, 26, 26
_DAY: Final = 86_400
_TIME_STEPS: Final = (1, 5, 15, 30, 60, 120, 300, 900, 1_800, 3_600, 10_800, 21_600, 43_200, _DAY)
_LABEL_WIDTH: Final = 110


class Chart:
    """Axes with round marks for a period and some values."""

    def __init__(
        self, period: Point, values: Sequence[float], width: int, height: int, least_step: float
    ) -> None:
        """Make room for `values`, with marks that are at least `least_step` apart."""
        self._begin, self._seconds = period[0], (period[1] - period[0]) or 1
        self._width, self._height = width, height
        rough = max((max(values) - min(values)) / 4, least_step)
        unit = 10 ** floor(log10(rough))
        self._step: float = next(unit * one for one in (1, 2, 5, 10) if unit * one >= rough)
        self._low: int = floor(round(min(values) / self._step, 6))
        self._high: int = max(ceil(round(max(values) / self._step, 6)), self._low + 1)

    def _x(self, time: float) -> float:
        return _LEFT + (self._width - _LEFT - _RIGHT) * (time - self._begin) / self._seconds

    def _y(self, value: float) -> float:
        from_top = (self._high - value / self._step) / (self._high - self._low)
        return _TOP + (self._height - _TOP - _BOTTOM) * from_top

    def steps(self, points: Sequence[Point]) -> str:
        """Return a line that keeps each value until the next, and the area between it and 0."""
        line = "".join(f"H{self._x(time):.1f}V{self._y(value):.1f}" for time, value in points)
        zero = self._y(0)
        return (
            f'<path class="area" d="M{_LEFT} {zero:.1f}{line}V{zero:.1f}Z"/>'
            f'<path class="line" d="M{_LEFT} {self._y(points[0][1]):.1f}{line}"/>'
        )

    def triangles(self, points: Iterable[Point], *, is_up: bool) -> str:
        """Return a triangle at each point."""
        shape, kind = ("m0-4l4 7h-8z", "buy") if is_up else ("m0 4l4-7h-8z", "sell")
        places = dict.fromkeys(f"M{self._x(t):.0f} {self._y(value):.0f}" for t, value in points)
        return f'<path class="{kind}" d="{"".join(place + shape for place in places)}"/>'

    def svg(self, label: str, content: str) -> str:
        """Return the whole picture. `label` describes it to those who cannot see it."""
        return (
            f'<svg role="img" aria-label="{escape(label)}" viewBox="0 0 {self._width} '
            f'{self._height}">{self._value_marks()}{self._time_marks()}{content}</svg>'
        )

    def _value_marks(self) -> str:
        digits, parts = max(0, -floor(log10(self._step))), []
        for mark in range(self._low, self._high + 1):
            y, kind = self._y(mark * self._step), "grid" if mark else "zero"
            parts.append(
                f'<path class="{kind}" d="M{_LEFT} {y:.1f}H{self._width - _RIGHT}"/>'
                f'<text x="{_LEFT - 8}" y="{y + 4:.1f}" text-anchor="end">'
                f"{mark * self._step:,.{digits}f}</text>"
            )
        return "".join(parts)

    def _time_marks(self) -> str:
        rough = self._seconds * _LABEL_WIDTH / self._width
        step = next((one for one in _TIME_STEPS if one >= rough), ceil(rough / _DAY) * _DAY)
        end, base, parts = self._begin + self._seconds, self._height - _BOTTOM, []
        for time in range(ceil(self._begin / step) * step, floor(end) + 1, step):
            form = "%d %b" if not time % _DAY else "%H:%M:%S" if step % 60 else "%H:%M"
            parts.append(
                f'<path class="grid" d="M{self._x(time):.1f} {_TOP}V{base + 4}"/>'
                f'<text x="{self._x(time):.1f}" y="{base + 19}" text-anchor="middle">'
                f"{datetime.fromtimestamp(time, UTC):{form}}</text>"
            )
        return "".join(parts)
