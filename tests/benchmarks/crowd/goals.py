"""The figures of the benchmark, each with the most that it may be."""

from dataclasses import dataclass
from typing import Final

GROWTH_MOST: Final = 1.5
"""Of a request's cost, in an exchange that is ten times as large."""
_IN_A_SECOND: Final = {"ms": 1e3, "us": 1e6}


@dataclass(frozen=True)
class Goal:
    """One figure. Times are processor time, unless the name says something else."""

    name: str
    unit: str
    most: float | None = None
    ceiling: str = ""
    """What a core takes so many of."""
    is_request: bool = False
    """Whether `GROWTH_MOST` holds for it."""

    def ceiling_at(self, figure: float) -> str:
        """Return how many fill one core."""
        if not self.ceiling or figure <= 0:
            return ""
        return f"{_IN_A_SECOND[self.unit] / figure:,.0f} {self.ceiling}"


def _request(name: str, most: float | None, ceiling: str) -> Goal:
    return Goal(name, "ms", most, f"{ceiling} a second", is_request=True)


POLL: Final = _request("a poll of the portfolio", 1, "polls")
POLL_CALLS: Final = Goal("its calls of the chain", "calls", 0)
CLAIM: Final = Goal("a claim, in the claimer", "ms", 30, "claims a second")
CLAIM_WAIT: Final = Goal("the same with the development chain's work, wall time", "ms")
VISIT: Final = _request("a visit to the front page and an event", 5, "visits")
VISIT_BYTES: Final = Goal("its API answers", "kB", 100)
VISIT_STREAM: Final = _request("opening its stream", None, "streams")
PREVIEW: Final = _request("a preview of an order", None, "previews")
FRESH_VISIT: Final = _request("a visit for which all is computed anew", None, "visits")
LIST: Final = _request("20 markets of the most expensive list", None, "pages")
VIEWER: Final = Goal("a viewer of live prices, each second", "us", 100, "viewers", is_request=True)
EMBED: Final = Goal("an embed, in the web process, each second", "us", 100, "embeds")
EMBEDS_IN_NODES: Final = Goal("what 2,000 embeds add to the nodes", "% of a core", 1)
EMBEDS_IN_DATABASE: Final = Goal("what they add to the database", "% of a core", 1)
IDLE: Final = Goal("an idle web process", "% of a core", 3)
LOGIN: Final = _request("a login, in the database", 1, "logins")
POSITIONS: Final = _request("positions after trading in half of all markets", 5, "requests")
LEADERBOARD: Final = _request("the leaderboard, after 250 changes", 20, "requests")
REVENUE: Final = _request("revenue", 200, "requests")
SEARCH: Final = Goal("support's slowest search for a user, wall time", "ms", 1_000)
USER: Final = Goal("a user with the most counterparties, wall time", "ms", 1_000)
ORDER: Final = Goal("an order with the book that it met, wall time", "ms", 1_000)
DAILY_REPORT: Final = Goal("the daily report of a year, or its CSV, wall time", "ms", 1_000)
REQUOTE: Final = Goal("a requote, in the recorder", "us", 1e6 / 60_000, "requotes a second")
REQUOTE_SERVER: Final = Goal("a requote, in the database", "us", None, "requotes a second")
REQUOTE_BYTES: Final = Goal("a requote's bytes that never expire", "bytes", 60)
REQUOTE_BYTES_KEPT: Final = Goal("a requote's bytes with its order's row", "bytes")
CANCEL: Final = Goal("a cancel's p99 with twice too many visitors, wall time", "ms", 100)
REFUSED: Final = Goal("requests of these visitors that are not served", "%")
DATABASE_LOAD: Final = Goal("the database, with 20 visitors a second", "% of a core")
FOUR_PROCESSES: Final = Goal("its load with four web processes against one", "times", 1.2)
FOUR_BEHIND_CACHE: Final = Goal("the same behind a caching proxy", "times", 1.2)

Figures = dict[Goal, float]
