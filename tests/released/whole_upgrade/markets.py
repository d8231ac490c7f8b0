"""A markets file with a series, and checks of its scheduler, resolvers and market maker."""

import time
from collections.abc import Iterator
from http import HTTPStatus
from itertools import count, pairwise
from pathlib import Path
from typing import Any, Final

from tests.released.installed import Cluster
from tests.released.web.callers import Caller
from tests.released.web.databases import web_address
from tests.released.whole_upgrade.steps import until

PROCESSES: Final = frozenset({"scheduler", "resolver-1", "resolver-2", "resolver-3", "maker"})
QUOTED: Final = 2
"""The first market of the file. Market 1 is that of the traders."""
_PERIOD_SECONDS: Final = 10
QUOTED_ROW: Final = """\
[[markets]]
event = "Snow in Berlin"
market = "Will it snow in Berlin on the last day of the year 2036?"
closes = 2037-01-01T00:00:00Z
price = 0.4
liquidity = 200
"""
_FILE: Final = f"""\
{QUOTED_ROW}
[[series]]
name = "btc"
title = "Bitcoin up or down, {{start:%H:%M:%S}}?"
period = "{_PERIOD_SECONDS}s"
ahead = "{_PERIOD_SECONDS}s"
rule = "up or down"
challenge = "2s"
liquidity = 5
source = {{ simulated = "BTC", around = 100000 }}
"""


def write_file(folder: Path) -> Path:
    """Write the markets file, and return its path."""
    file = folder / "markets.toml"
    file.write_text(_FILE, "utf-8")
    return file


def series_goes_on(cluster: Cluster, *, after_outage: bool = False) -> Iterator[str]:
    """Wait until a period that does not exist yet is paid out, and all periods before it.

    After a long outage, the scheduler creates only the last periods that it has missed.
    """
    seen: dict[int, Any] = {}
    known = max((start for start, _ in _periods(cluster, seen)), default=0)
    first_new = max(known + 1, time.time() * 1_000)

    def is_paid() -> bool:
        periods = _periods(cluster, seen)
        later = [result for start, result in periods if start >= first_new]
        earlier = [result for start, result in periods if start < first_new]
        return bool(later) and None not in (*earlier, later[0])

    until("a new period is paid out, and all before it", is_paid)
    for (start, _), (following, _) in pairwise(_periods(cluster, seen)):
        gap = following - start - _PERIOD_SECONDS * 1_000
        if gap < 0 or (gap and not after_outage):
            yield f"the period that starts at {start} ms is followed by one at {following} ms"


def _periods(cluster: Cluster, seen: dict[int, Any]) -> list[tuple[int, str | None]]:
    """Return the start in ms and the result of each period, the oldest first.

    `seen` keeps the markets. Asking for the paid ones each time would reach the rate limit.
    """
    nobody = Caller(web_address(cluster.data))
    for number in count(1):
        if not seen.get(number, {}).get("result"):
            answer = nobody.send("GET", f"/v1/markets/{number}")
            if answer.status != HTTPStatus.OK:
                break
            seen[number] = answer.body
    markets = [one for one in seen.values() if one["series"]]
    periods = [(one["series"]["starts_at"], one["result"]) for one in markets]
    return sorted(periods, key=lambda one: one[0])


def await_quotes(cluster: Cluster, market: int = QUOTED, member: Caller | None = None) -> None:
    """Wait until a market has an offer. With invitations, only a `member` can see that."""
    caller, path = member or Caller(web_address(cluster.data)), f"/v1/markets/{market}"
    until(f"market {market} has an offer", lambda: caller.send("GET", path).body.get("ask"))
