"""Lengths of time on the command line, such as 30s, 5m, 1h or 1d."""

import re
from typing import Any, Final

import click

from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_UNITS: Final = {"s": 1, "m": 60, "h": 3_600, "d": 86_400, "w": 604_800}
_FORM: Final = re.compile(r"^([1-9][0-9]{0,8}) ?([smhdw])[a-z]*$", re.IGNORECASE)


class Duration(click.ParamType[int]):
    """A whole number and its unit."""

    name = "duration"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in nanoseconds."""
        if isinstance(value, int):
            return value
        found = _FORM.match(value.strip())
        if found is None:
            self.fail(f"{value!r} is not like 30s, 5m, 1h or 1d", param, ctx)
        return int(found[1]) * _UNITS[found[2].lower()] * NANOSECONDS_PER_SECOND


DURATION: Final = Duration()
