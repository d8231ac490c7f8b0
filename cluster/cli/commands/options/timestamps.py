"""Times on the command line: each with its time zone, as nanoseconds since 1970."""

import re
from datetime import datetime, timedelta
from typing import Any, Final

import click

from quorumbook.cluster.runtime.output.times import EPOCH
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_MICROSECOND: Final = timedelta(microseconds=1)
_YEAR_FIRST: Final = re.compile(r"^(\d{4})[/.](\d{2})[/.](\d{2})")
_ZONE_NAME: Final = re.compile(r"\s*(?:utc|gmt|z)$", re.IGNORECASE)
_UNIX_DIGITS: Final = {10: 1, 13: 1_000, 16: 1_000_000, 19: 1_000_000_000}
"""Units in a second, by the number of digits that times from 2001 to 2286 have."""


class Timestamp(click.ParamType[int]):
    """A time with its time zone, such as 2027-01-01T12:00:00Z."""

    name = "time"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in ns since 1970.

        Raises a usage error if it has no time zone or is not a time.
        """
        if isinstance(value, int):
            return value
        try:
            moment = _moment(value.strip())
        except ValueError as error:
            self.fail(str(error), param, ctx)
        if moment.tzinfo is None:
            utc = moment.isoformat(timespec="seconds")
            self.fail(f"{value!r} has no time zone; for UTC write {utc}Z", param, ctx)
        if moment <= EPOCH:
            self.fail(f"{value!r} is before 1970", param, ctx)
        microseconds = (moment - EPOCH) // _MICROSECOND
        if value.strip().isdigit() and int(value) // 1_000 == microseconds:
            return int(value)  # Nanoseconds as --json prints them, which datetime cannot hold.
        return microseconds * 1_000


def _moment(text: str) -> datetime:
    """Return the time that `text` means: ISO 8601, seconds since 1970, or as in a markets file.

    Raises ValueError for anything else, and for what can be read in two ways.
    """
    if text.isascii() and text.isdigit() and len(text) in _UNIX_DIGITS:
        return EPOCH + timedelta(microseconds=int(text) * 1_000_000 // _UNIX_DIGITS[len(text)])
    iso = _ZONE_NAME.sub("Z", _YEAR_FIRST.sub(r"\1-\2-\3", text))
    try:
        return datetime.fromisoformat(iso)
    except ValueError:
        from quorumbook.cluster.runtime.parsing.written_times import written_time

        return written_time(text)


class MomentOrNever(Timestamp):
    """A time, or `never`, which is 0."""

    name = "time or never"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in ns since 1970, or 0."""
        return 0 if str(value).strip().lower() == "never" else super().convert(value, param, ctx)


class Window(click.ParamType[int]):
    """A challenge window such as 90s or 1h, in seconds."""

    name = "duration"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in seconds."""
        from quorumbook.cluster.services.markets.cells import read_challenge

        try:
            return read_challenge(str(value)) // NANOSECONDS_PER_SECOND
        except ValueError as error:
            self.fail(str(error), param, ctx)


WINDOW: Final = Window()
TIME: Final = Timestamp()
TIME_OR_NEVER: Final = MomentOrNever()
