"""Durations on the command line, such as 30s, 1h 30m or 2 days."""

from typing import Any, Final

import click

from quorumbook.cluster.runtime.parsing.written_durations import duration_text, written_duration
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_DAY: Final = 86_400


class Duration(click.ParamType[int]):
    """Whole seconds above zero, with their unit."""

    name = "duration"

    def __init__(self, usual_days: int | None = None) -> None:
        """Take `usual_days` as the longest duration that makes sense: it decides what 15M is."""
        self._usual_days = usual_days

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in nanoseconds."""
        if isinstance(value, int):
            return value
        try:
            span_ns = written_duration(value, most_days=self._usual_days)
        except ValueError as error:
            self.fail(str(error), param, ctx)
        if not span_ns or span_ns % NANOSECONDS_PER_SECOND:
            self.fail(f"{value!r} is not a whole number of seconds above 0", param, ctx)
        return span_ns


class Seconds(click.ParamType[int]):
    """A number of seconds, or a duration with its unit."""

    name = "duration"

    def __init__(self, least: int = 0, most: int | None = None) -> None:
        """Accept from `least` to `most` seconds."""
        self._least = least
        self._most = most

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in seconds."""
        try:
            seconds = int(value)
        except ValueError:
            try:
                span_ns = written_duration(value, most_days=self._most and self._most // _DAY)
            except ValueError as error:
                self.fail(str(error), param, ctx)
            seconds, rest = divmod(span_ns, NANOSECONDS_PER_SECOND)
            if rest:
                self.fail(f"{value!r} is not a whole number of seconds", param, ctx)
        if seconds < self._least:
            self.fail(f"{value} is less than {self._least}s", param, ctx)
        if self._most is not None and seconds > self._most:
            most = duration_text(self._most * NANOSECONDS_PER_SECOND)
            self.fail(f"{value} is more than {most}", param, ctx)
        return seconds


DURATION: Final = Duration()
