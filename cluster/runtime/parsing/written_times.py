"""Reads times and time zones as people and spreadsheets write them."""

import re
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from decimal import Decimal
from functools import cache
from typing import Final
from zoneinfo import ZoneInfo, available_timezones

from dateutil import parser

from quorumbook.cluster.runtime.parsing.ambiguity import AmbiguousError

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
_SEASONS: Final = {
    name: (hours + summer, region)
    for region, hours, *names in (
        ("Europe/London", 0, "", "bst"),
        ("Europe/Berlin", 1, "cet", "cest"),
        ("Europe/Berlin", 1, "mez", "mesz"),
        ("Europe/Athens", 2, "eet", "eest"),
        ("Australia/Sydney", 10, "aest", "aedt"),
        ("America/Halifax", -4, "", "adt"),
        ("America/New_York", -5, "est", "edt"),
        ("America/Chicago", -6, "", "cdt"),
        ("America/Denver", -7, "mst", "mdt"),
        ("America/Los_Angeles", -8, "pst", "pdt"),
    )
    for summer, name in enumerate(names)
    if name
}
"""Abbreviations that hold in winter or in summer: their hours, and the place that decides when."""
_HOURS: Final = {
    **dict.fromkeys(("z", "ut", "utc", "gmt"), 0),
    "sgt": 8,
    "hkt": 8,
    "jst": 9,
    "kst": 9,
    **{name: hours for name, (hours, _) in _SEASONS.items()},
}
"""AST, CST and IST are missing, because each means several zones."""
_OFFSET: Final = re.compile(r"(?:utc|gmt)?\s*([+-])(\d{1,2})(?::?([0-5]\d))?", re.IGNORECASE)
_CLOCK: Final = r"(?:\d:\d\d(?:[.,]\d+)?(?:\s*[ap]\.?m\b\.?)?|\d\s*[ap]\.?m\b\.?)"
_WITH_ZONE: Final = re.compile(
    rf"(.*{_CLOCK})\s*\(?((?![ap]\.?m\b)[a-z][\w/+:-]*|[+-][\d:]+)\)?", re.IGNORECASE
)
_NUMERIC_DATE: Final = re.compile(r"(?<![\d:./-])(\d{1,2})([./-]) ?(\d{1,2})\2 ?(\d{4}|\d\d)(?!\d)")
_ZONE_COMMENT: Final = re.compile(r"(?<=[+-]\d{4}) \([A-Za-z]+\)$")
"""As in the dates of e-mails, after the offset."""
_ZONE_BEFORE_YEAR: Final = re.compile(r"(\d\d?(?::\d\d){1,2}) ([A-Z]{3,4}|[+-]\d{4}) (\d{4})$")
"""As `date` prints it."""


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
    names = available_timezones() - {"localtime", "Factory"}  # Neither is a place.
    return {name.casefold(): name for name in names}


def day_comes_first(texts: Iterable[str]) -> bool | None:
    """Return whether the dates of one file have the day before the month; None if none shows it."""
    dates = [found for text in texts if (found := _NUMERIC_DATE.search(text))]
    orders = {int(one[1]) > _MONTHS for one in dates if max(int(one[1]), int(one[3])) > _MONTHS}
    return orders.pop() if len(orders) == 1 else None


def written_time(text: str, *, day_first: bool | None = None) -> datetime:
    """Return the time that `text` stands for, with a zone if it names one. Raises ValueError.

    A date alone is the start of that day. 03/04/2027 is refused unless `day_first` is known.
    """
    text = _ZONE_BEFORE_YEAR.sub(r"\3 \1 \2", _ZONE_COMMENT.sub("", " ".join(text.split())))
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
    except ValueError, OverflowError:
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
    """Give a time its zone, unless it has one.

    Raises ValueError where the clocks change, and for an abbreviation of the other season.
    """
    if moment.tzinfo is not None:
        return moment
    placed = moment.replace(tzinfo=zone)
    if placed.utcoffset() != placed.replace(fold=1).utcoffset():
        raise ValueError(
            f"the clocks of {zone} change at {moment:%Y-%m-%d %H:%M}; add an offset like +02:00"
        )
    region = region_of(zone)
    if region and placed.astimezone(region).utcoffset() != placed.utcoffset():
        raise AmbiguousError(
            f"on {moment:%Y-%m-%d}, the clocks of {region} do not show {zone}; write {region} for "
            f"the time on those clocks, or {offset_text(zone)} for {zone}",
            placed,
        )
    return placed


def region_of(zone: tzinfo) -> ZoneInfo | None:
    """Return where an abbreviation such as CET holds for a part of the year; else None."""
    season = _SEASONS.get(str(zone).casefold()) if isinstance(zone, timezone) else None
    return ZoneInfo(season[1]) if season else None


def offset_text(zone: tzinfo) -> str:
    """Return the offset of a zone that has only one, such as +01:00."""
    return _EPOCH.astimezone(zone).isoformat()[-6:]
