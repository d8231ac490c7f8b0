"""What the headers of a source's answers say about their age and their price."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from email.utils import parsedate_to_datetime


@dataclass(slots=True)
class AnswerNotes:
    """Covers all pages of one list."""

    age_seconds: int = 0
    """For how long a cache has had the oldest of them."""
    cached_seconds: int = 0
    """For how long a cache may serve one. Even a new copy then hides the next changes."""
    credits: int = 0
    """What they have cost. An answer that does not say so counts as one."""
    credits_left: int | None = None
    """What the key may still spend, if the source says so."""

    def forget(self) -> None:
        """Begin again."""
        self.age_seconds = self.cached_seconds = self.credits = 0
        self.credits_left = None

    def take(self, headers: Mapping[str, str]) -> None:
        """Add one answer."""
        self.age_seconds = max(self.age_seconds, _number(headers.get("age", ""), 0))
        self.cached_seconds = max(self.cached_seconds, self.age_seconds, _lifetime(headers))
        self.credits += _number(headers.get("x-requests-last", ""), 1)
        if (left := _number(headers.get("x-requests-remaining", ""), -1)) >= 0:
            self.credits_left = left


def _lifetime(headers: Mapping[str, str]) -> int:
    """Return for how many seconds a shared cache may serve an answer (RFC 9111 and RFC 9213)."""
    control = (headers.get("cdn-cache-control") or headers.get("cache-control", "")).lower()
    if re.search("private|no-store|no-cache", control):
        return 0
    if ages := dict(re.findall(r'(s-maxage|max-age)="?([0-9]{1,10})', control)):
        return int(ages.get("s-maxage") or ages["max-age"])
    try:
        sent, expires = (parsedate_to_datetime(headers[one]) for one in ("date", "expires"))
        return int((expires - sent).total_seconds())
    except KeyError, OverflowError, TypeError, ValueError:  # An invalid date means "expired".
        return 0


def _number(text: str, default: int) -> int:
    found = re.match(r"\s*([0-9]{1,9})", text)
    return int(found[1]) if found else default
