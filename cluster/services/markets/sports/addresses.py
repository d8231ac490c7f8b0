"""The placeholders in the address of a list, such as `{from_date}` and `{day:%Y%m%d}`."""

import re
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Final
from urllib.parse import quote

from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.secret_addresses import VARIABLE
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

DAY_NS: Final = 24 * HOUR_NS
_TIMES: Final = ("from", "to")
_DAYS: Final = ("from_date", "to_date", "day")
OF_LIST: Final = (*_TIMES, *_DAYS, "page", "offset", "cursor")
_PLACEHOLDER: Final = re.compile(r"\{([^{}:]*)(?::([^{}]*))?\}")
_FORMAT: Final = re.compile(r"unix|[^%]*(%[YymdHMS][^%]*)+")


def check_placeholders(text: str, key: str, known: Sequence[str]) -> None:
    """Raise ValueError for a placeholder or a date format that cannot be filled in."""
    for found in _PLACEHOLDER.finditer(VARIABLE.sub("", text)):
        name, form = found.groups()
        if name not in known:
            names = ", ".join(f"{{{one}}}" for one in known)
            raise ValueError(f"`{key}`: {found[0]} is not known; there are {names}")
        if form is not None and not (name in (*_TIMES, *_DAYS) and _FORMAT.fullmatch(form)):
            raise ValueError(
                f"`{key}`: {found[0]} has no valid format; write a time like {{day:%Y%m%d}}, with "
                "%Y, %y, %m, %d, %H, %M and %S, or like {from:unix}"
            )


def urls_around(url: str, at_ns: int, ahead_ns: int) -> list[str]:
    """Return the addresses for the matches from a day before a time until `ahead_ns` after it.

    That is one address, or with `{day}` one for each day. Pages are not filled in yet.
    """
    begins, ends = at_ns // HOUR_NS * HOUR_NS - DAY_NS, at_ns + ahead_ns
    times = {
        "from": begins,
        "to": (ends // HOUR_NS + 1) * HOUR_NS,
        "from_date": begins // DAY_NS * DAY_NS,
        "to_date": (ends // DAY_NS + 1) * DAY_NS,  # Some providers leave the last day out.
    }
    days = range(times["from_date"], times["to_date"], DAY_NS)
    return list(dict.fromkeys(_with_times(url, times | {"day": day}) for day in days))


def _with_times(url: str, times: Mapping[str, int]) -> str:
    def text(found: re.Match[str]) -> str:
        name, form = found.groups()
        if name not in times:
            return found[0]
        seconds = times[name] // NANOSECONDS_PER_SECOND
        if form == "unix":
            return str(seconds)
        if form:
            return quote(datetime.fromtimestamp(seconds, UTC).strftime(form), safe="/:")
        return at_text(times[name])[: 10 if name in _DAYS else None]

    return _PLACEHOLDER.sub(text, url)
