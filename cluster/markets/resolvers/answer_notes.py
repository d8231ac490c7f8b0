"""What the headers of a source's answers say about their age and their price."""

import re
from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(slots=True)
class AnswerNotes:
    """Covers all pages of one list."""

    age_seconds: int = 0
    """For how long a cache has had the oldest of them."""
    cached_seconds: int = 0
    """For how long a cache may serve one. Even a new copy then hides the next changes."""
    credits: int = 0
    """What they have cost. An answer that does not say so counts as one."""

    def take(self, headers: Mapping[str, str]) -> None:
        """Add one answer."""
        control = headers.get("cache-control", "").lower()
        ages = dict(re.findall(r'(s-maxage|max-age)="?([0-9]{1,10})', control))
        is_shared = not re.search("private|no-store|no-cache", control)
        lifetime = int(ages.get("s-maxage") or ages.get("max-age", 0)) if is_shared else 0
        self.age_seconds = max(self.age_seconds, _number(headers.get("age", ""), 0))
        self.cached_seconds = max(self.cached_seconds, self.age_seconds, lifetime)
        self.credits += _number(headers.get("x-requests-last", ""), 1)


def _number(text: str, default: int) -> int:
    found = re.match(r"\s*([0-9]{1,9})", text)
    return int(found[1]) if found else default
