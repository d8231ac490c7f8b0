"""Reads durations. Every argument and every file that takes one with a unit uses this parser."""

import re
from decimal import Decimal
from typing import Final

from quorumbook.cluster.runtime.parsing.ambiguity import AmbiguousError
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

_SPELLINGS: Final = {
    1: "s sec secs second seconds sek sekunde sekunden seconde secondes seg segundo segundos",
    60: "m mi mn mns min mins minute minutes minuten minuto minutos",
    3_600: "h hs hr hrs hour hours heure heures hora horas",
    86_400: "d ds dy dys day days dia dias",
    604_800: "w wk wks week weeks woche wochen",
}
UNIT_SECONDS: Final = {
    word: seconds for seconds, words in _SPELLINGS.items() for word in words.split()
}
_CALENDAR: Final = re.compile(r"mos?|mons?|mths?|months?|y|yrs?|years?")
_MONTH_DAYS: Final = 30
_PART: Final = re.compile(r"(\d{1,9}(?:[.,]\d{1,2})?)\s*([a-zA-Z]+)\s*", re.ASCII)
_CLOCK: Final = re.compile(r"(\d{1,4}):([0-5]\d)(?::([0-5]\d))?", re.ASCII)


def written_duration(text: str, *, most_days: int | None = None) -> int:
    """Return 90s, 1h 30m, 2 days or 1:30:00 in ns. Raises ValueError.

    Exchanges write a month as 1M. So a capital M is minutes only beside hours or seconds, or if
    that many months are more than `most_days`, the longest duration that the caller can use.
    """
    words = " ".join(text.split())
    if clock := _CLOCK.fullmatch(words):
        seconds = int(clock[1]) * 3_600 + int(clock[2]) * 60 + int(clock[3] or 0)
        return seconds * NANOSECONDS_PER_SECOND
    unknown = f"{text!r} is not a duration like 30s, 5m, 1h or 2d"
    parts = [(Decimal(count.replace(",", ".")), unit) for count, unit in _PART.findall(words)]
    if words != "0" and (not parts or _PART.sub("", words)):
        raise ValueError(unknown)
    is_clock_like = any(UNIT_SECONDS.get(unit.lower()) in {1, 3_600} for _, unit in parts)
    for count, unit in parts:
        if _CALENDAR.fullmatch(unit.lower()):
            raise ValueError(f"{unknown}: months and years differ in length, so write days")
        if unit.lower() not in UNIT_SECONDS:
            raise ValueError(unknown)
        may_be_months = most_days is None or count * _MONTH_DAYS <= most_days
        if unit == "M" and may_be_months and not is_clock_like:
            raise AmbiguousError(
                f"{text!r} can mean minutes or months; write {count}m for minutes, or days like "
                f"{count * _MONTH_DAYS}d",
                written_duration(words.lower()),
            )
    total = sum(count * UNIT_SECONDS[unit.lower()] for count, unit in parts)
    return int(total * NANOSECONDS_PER_SECOND)


def duration_text(span_ns: int) -> str:
    """Return whole seconds in the largest unit that holds them exactly, such as 90m."""
    seconds = span_ns // NANOSECONDS_PER_SECOND
    unit = next(one for one in "dhms" if seconds % UNIT_SECONDS[one] == 0) if seconds else "s"
    return f"{seconds // UNIT_SECONDS[unit]}{unit}"
