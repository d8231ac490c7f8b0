"""Reads times, time zones and durations as people and spreadsheets write them."""

import re
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from decimal import Decimal
from functools import cache
from typing import Final
from zoneinfo import ZoneInfo, available_timezones

from dateutil import parser

from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_SHEET_EPOCH: Final = datetime(1899, 12, 30)  # noqa: DTZ001 - spreadsheets have no zones
_YEARS: Final = range(2000, 2200)
_MONTHS: Final = 12
_REGIONS: Final = {
    "et": "America/New_York",
    "ct": "America/Chicago",
    "mt": "America/Denver",
    "pt": "America/Los_Angeles",
}
_HOURS: Final = {
    "z": 0,
    "utc": 0,
    "gmt": 0,
    "bst": 1,
    "cet": 1,
    "cest": 2,
    "mez": 1,
    "mesz": 2,
    "eet": 2,
    "eest": 3,
    "sgt": 8,
    "hkt": 8,
    "jst": 9,
    "kst": 9,
    "aest": 10,
    "aedt": 11,
    "est": -5,
    "edt": -4,
    "cdt": -5,
    "mst": -7,
    "mdt": -6,
    "pst": -8,
    "pdt": -7,
}
"""CST and IST are missing, because each means several zones."""
_OFFSET: Final = re.compile(r"(?:utc|gmt)?\s*([+-])(\d{1,2})(?::?(\d\d))?", re.IGNORECASE)
_CLOCK: Final = r"(?:\d:\d\d(?:[.,]\d+)?(?:\s*[ap]\.?m\b\.?)?|\d\s*[ap]\.?m\b\.?)"
_WITH_ZONE: Final = re.compile(
    rf"(.*{_CLOCK})\s*\(?((?![ap]\.?m\b)[a-z][\w/+:-]*|[+-][\d:]+)\)?", re.IGNORECASE
)
_NUMERIC_DATE: Final = re.compile(r"(?<![\d:./-])(\d{1,2})([./-]) ?(\d{1,2})\2 ?(\d{4}|\d\d)(?!\d)")
_UNITS: Final = {
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), 1),
    **dict.fromkeys(("m", "min", "mins", "minute", "minutes"), 60),
    **dict.fromkeys(("h", "hr", "hrs", "hour", "hours"), 3_600),
    **dict.fromkeys(("d", "day", "days"), 86_400),
    **dict.fromkeys(("w", "week", "weeks"), 604_800),
}
_SPAN: Final = re.compile(r"(\d{1,9}(?:[.,]\d{1,2})?)\s*([a-z]+)\s*", re.ASCII)
_CLOCK_SPAN: Final = re.compile(r"(\d{1,4}):([0-5]\d)(?::([0-5]\d))?", re.ASCII)


def nanoseconds_of(moment: datetime) -> int:
    """Return a time with a zone in ns since 1970."""
    return (moment - _EPOCH) // timedelta(microseconds=1) * 1_000


def moment_of(time_ns: int, zone: tzinfo) -> datetime:
    """Return a time in a zone."""
    return (_EPOCH + timedelta(microseconds=time_ns // 1_000)).astimezone(zone)


def written_zone(text: str) -> tzinfo:
    """Return the zone that Europe/Berlin, ET, CET or UTC+2 means. Raises ValueError."""
    word = text.strip().casefold()
    if word in _HOURS:
        return timezone(timedelta(hours=_HOURS[word]), word.upper()) if _HOURS[word] else UTC
    if offset := _OFFSET.fullmatch(word):
        span = timedelta(hours=int(offset[2]), minutes=int(offset[3] or 0))
        if span <= timedelta(hours=14):
            return timezone(-span if offset[1] == "-" else span)
    name = _REGIONS.get(word) or _zone_names().get(word.replace(" ", "_"))
    if name is None:
        raise ValueError(f"{text!r} is not a time zone like UTC, +02:00 or America/New_York")
    return ZoneInfo(name)


@cache
def _zone_names() -> dict[str, str]:
    return {name.casefold(): name for name in available_timezones()}


def day_comes_first(texts: Iterable[str]) -> bool | None:
    """Return whether the dates of one file have the day before the month; None if none shows it."""
    dates = [found for text in texts if (found := _NUMERIC_DATE.search(text))]
    orders = {int(one[1]) > _MONTHS for one in dates if max(int(one[1]), int(one[3])) > _MONTHS}
    return orders.pop() if len(orders) == 1 else None


def written_time(text: str, *, day_first: bool | None = None) -> datetime:
    """Return the time that `text` stands for, with a zone if it names one. Raises ValueError.

    A date alone is the start of that day. 03/04/2027 is refused unless `day_first` is known.
    """
    text = " ".join(text.split())
    if re.fullmatch(r"\d{10}(\d{3})?", text, re.ASCII):
        moment = _EPOCH + timedelta(milliseconds=int(text.ljust(13, "0")))
    elif re.fullmatch(r"\d{5}([.,]\d+)?", text, re.ASCII):  # A date that has lost its format.
        moment = _SHEET_EPOCH + timedelta(seconds=round(Decimal(text.replace(",", ".")) * 86_400))
    elif zoned := _WITH_ZONE.fullmatch(text):
        moment = in_zone(_local_time(zoned[1], day_first=day_first), written_zone(zoned[2]))
    else:
        moment = _local_time(text, day_first=day_first)
    if moment.year not in _YEARS:
        raise ValueError(f"{text!r} is in the year {moment.year}")
    return moment


def _local_time(text: str, *, day_first: bool | None) -> datetime:
    ordered = text
    if date := _NUMERIC_DATE.search(text):
        first, second = int(date[1]), int(date[3])
        if max(first, second) > _MONTHS or first == second:
            day_first = first > _MONTHS
        elif day_first is None and date[2] == ".":
            day_first = True
        elif day_first is None:
            raise ValueError(
                f"{text!r} does not show which is the day and which the month; write it like "
                "2027-01-31 14:00"
            )
        day, month = (first, second) if day_first else (second, first)
        ordered = text.replace(date[0], f"{date[4].rjust(3, '0').rjust(4, '2')}-{month}-{day}")
    unknown = ValueError(f"{text!r} is not a time like 2027-01-31 14:00 UTC")
    try:
        # The parser fills gaps from a default, so two defaults show whether there are any.
        readings = {
            parser.parse(ordered, default=datetime(*default), tzinfos=_no_zone)  # noqa: DTZ001
            for default in ((2000, 1, 1), (2004, 3, 3))
        }
    except (ValueError, OverflowError):
        raise unknown from None
    if len(readings) > 1:
        raise unknown
    return readings.pop()


def _no_zone(name: str | None, offset: int | None) -> tzinfo | None:
    """Refuse the zones that are left to the parser: it reads UTC+2 as two hours behind UTC."""
    if name is None and offset is None:
        return None
    if offset == 0:
        return UTC
    raise ValueError(name)


def in_zone(moment: datetime, zone: tzinfo) -> datetime:
    """Give a time its zone, unless it has one. Raises ValueError where the clocks change."""
    if moment.tzinfo is not None:
        return moment
    placed = moment.replace(tzinfo=zone)
    if placed.utcoffset() != placed.replace(fold=1).utcoffset():
        raise ValueError(
            f"the clocks of {zone} change at {moment:%Y-%m-%d %H:%M}; add an offset like +02:00"
        )
    return placed


def written_duration(text: str) -> int:
    """Return 90s, 1h 30m, 2 days or 1:30:00 in ns. Raises ValueError."""
    words = text.strip().casefold()
    if clock := _CLOCK_SPAN.fullmatch(words):
        seconds = int(clock[1]) * 3_600 + int(clock[2]) * 60 + int(clock[3] or 0)
        return seconds * NANOSECONDS_PER_SECOND
    parts = _SPAN.findall(words)
    if words != "0" and (
        not parts or _SPAN.sub("", words) or any(unit not in _UNITS for _, unit in parts)
    ):
        raise ValueError(f"{text!r} is not a duration like 30s, 5m, 1h or 2d")
    total = sum(Decimal(count.replace(",", ".")) * _UNITS[unit] for count, unit in parts)
    return int(total * NANOSECONDS_PER_SECOND)


def duration_text(span_ns: int) -> str:
    """Return whole seconds in the largest unit that holds them exactly, such as 90m."""
    seconds = span_ns // NANOSECONDS_PER_SECOND
    unit = next(one for one in "dhms" if seconds % _UNITS[one] == 0) if seconds else "s"
    return f"{seconds // _UNITS[unit]}{unit}"
