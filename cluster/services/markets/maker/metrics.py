"""What the market maker tells Prometheus."""

from collections.abc import Iterator
from typing import Final

from prometheus_client import ProcessCollector
from prometheus_client.core import Metric

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.node.domain.codes import Code

PREFIX: Final = "quorumbook_maker"


class MakerMetrics:
    """Reads the status of a maker whenever Prometheus asks."""

    def __init__(self, status: MakerStatus) -> None:
        """Read `status`."""
        self._status = status
        self._process = ProcessCollector(registry=None)

    def trouble(self) -> str:
        """Return why the process is not healthy; "" if it is."""
        now = self._status
        reasons = (
            f"too little cash; markets: {count}"
            if code is Code.INSUFFICIENT_FUNDS
            else f"orders are rejected with {code.name}; markets: {count}"
            for code, count in now.hindered.items()
        )
        stop = "the daily loss limit is reached; it trades again at 00:00 UTC" * now.is_stopped
        sources = (f"no fair value from {one}" for one in now.failing_sources)
        house = now.house.trouble and f"the house: {now.house.trouble}"
        edited = "".join(
            f"market {number} has traded with other terms than the file has"
            for number in now.edited[:1]
        )
        quotes = stop or next(reasons, "") or edited or next(sources, "")
        return now.trouble or "; ".join(filter(None, (quotes, house)))

    def collect(self) -> Iterator[Metric]:
        """Yield every figure; the pages of metrics are made from their help texts."""
        now = self._status
        yield from gauges(
            PREFIX,
            ("ready", "1 while the maker can trade", not now.trouble and not now.is_stopped),
            ("markets", "Markets that should have a ladder now", now.quoted),
            (
                "hindered_markets",
                "Those where it lacks cash, or a limit or an edit of the file stops it",
                now.hindered.total() + len(now.edited),
            ),
            ("free_micro_usdc", "Free cash of the maker's account", now.cash_free),
            ("locked_micro_usdc", "Cash that its orders lock", now.cash_locked),
            ("failing_sources", "Sources that give no fair value", len(now.failing_sources)),
            (
                "matches_without_odds",
                "Coming and running matches whose outside odds are missing or doubtful",
                now.matches_without_odds,
            ),
            (
                "league_without_odds",
                "1 for each league or table of matches whose outside odds all fail",
                "league",
                dict.fromkeys(now.unquoted_leagues, 1),
            ),
            (
                "odds_credits_left",
                "What the key for a table's outside odds may still spend, if their source says so",
                "table",
                now.credits_left,
            ),
            ("loss_today_micro_usdc", "Its loss since 00:00 UTC", now.loss_today),
            ("stopped", "1 while the daily loss limit stops it", now.is_stopped),
        )
        yield from counters(
            PREFIX,
            ("orders", "Orders placed", now.placed),
            ("fills", "Fills of its orders", now.fills),
            (
                "rejections",
                "Commands that were rejected",
                "code",
                {code.name: count for code, count in list(now.rejections.items())},
            ),
        )
        yield from now.house.collect()
        yield from self._process.collect()
