"""The screen of `quorumbook top`."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Sequence
from typing import ClassVar, Final

from rich.text import Text
from textual.app import App, ComposeResult
from textual.containers import Horizontal
from textual.widgets import DataTable, Footer, Static

from quorumbook.client import Client, ClientError
from quorumbook.cluster.operations.monitoring.busiest_markets import Activity, BusiestMarkets
from quorumbook.cluster.operations.monitoring.trading_checks import restrictions_of
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.live_figures import (
    STAGES,
    Figures,
    Latency,
    NodeReport,
    Report,
    compare,
    report,
)
from quorumbook.cluster.runtime.output.console import price, shares
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.cluster.runtime.service.firing_alerts import firing_alerts

_MARKETS: Final = 10
_NODE_COLUMNS: Final = (
    "node",
    "role",
    "log index",
    "behind",
    "clients",
    "disk sync p99",
    "clock",
    "orders",
)
_MARKET_COLUMNS: Final = ("busiest markets", "bid", "ask", "last", "shares a minute")
_NOTHING: Final = "-"


class TopScreen(App[None]):
    """Nodes, latency, markets, settlement and alerts, asked for again and again."""

    CSS = """
    #summary { height: auto; text-style: bold; }
    .title { color: $accent; margin-top: 1; height: 1; }
    DataTable { height: auto; max-height: 14; }
    Horizontal { height: auto; margin-top: 1; }
    #stages { width: 38; }
    #settlement, #alerts { height: auto; }
    """
    BINDINGS: ClassVar = [("q", "quit", "Quit")]
    ENABLE_COMMAND_PALETTE = False

    def __init__(
        self, deployment: Deployment, client: Client, prometheus: str, every_seconds: float
    ) -> None:
        """Show a cluster; `prometheus` is the address that knows its alerts, "" for none."""
        super().__init__()
        self._deployment = deployment
        self._client = client
        self._markets = BusiestMarkets(client)
        self._prometheus = prometheus
        self._every_seconds = every_seconds
        self._last: Report | None = None
        self._summary_line = Static("asking the nodes ...", id="summary")
        self._settlement = Static(_NOTHING, id="settlement")
        self._alerts = Static(_NOTHING, id="alerts")

    def compose(self) -> ComposeResult:
        """Lay out the tables."""
        self._node_table = _table("nodes", _NODE_COLUMNS)
        self._stage_table = _table("stages", ("latency", "median", "p99"))
        self._market_table = _table("markets", _MARKET_COLUMNS)
        yield self._summary_line
        yield self._node_table
        with Horizontal():
            yield self._stage_table
            yield self._market_table
        yield Static("Settlement", classes="title")
        yield self._settlement
        yield Static("Alerts", classes="title")
        yield self._alerts
        yield Footer()

    def on_mount(self) -> None:
        """Begin to ask."""
        self.run_worker(self._repeat(self._show_nodes))
        self.run_worker(self._repeat(self._show_exchange))
        self.run_worker(self._repeat(self._show_alerts))

    async def _repeat(self, show: Callable[[], Awaitable[None]]) -> None:
        while True:
            await show()
            await asyncio.sleep(self._every_seconds)

    async def _show_nodes(self) -> None:
        self._deployment = await asyncio.to_thread(self._deployment.reopened)
        now = await asyncio.to_thread(report, self._deployment)
        figures = compare(self._last or now, now)
        self._last = now
        self._summary_line.update(Text(summary(self._deployment, now, figures)))
        _fill(self._node_table, node_rows(now, figures))
        _fill(self._stage_table, stage_rows(figures))

    async def _show_exchange(self) -> None:
        try:
            busiest = await self._markets.busiest(_MARKETS)
            vault = await self._client.vault.state()
        except (ClientError, OSError) as error:
            self._settlement.update(Text(f"the exchange does not answer: {visible(str(error))}"))
            return
        _fill(self._market_table, map(market_row, busiest))
        said = "no vault: the exchange relies on the operator for deposits"
        if vault is not None:
            said = (
                f"batch {vault.sequence} is sealed; on the chain: {vault.posted} posted, "
                f"{vault.safe} safe, {vault.final} final"
            )
        self._settlement.update(Text(said))

    async def _show_alerts(self) -> None:
        said = Text("--prometheus URL shows them")
        if self._prometheus:
            try:
                alerts = await asyncio.to_thread(firing_alerts, self._prometheus)
            except OSError as error:
                said = Text(f"Prometheus cannot be asked: {visible(str(error))}", "yellow")
            else:
                lines = [
                    Text(
                        f"{one.severity:<8} {one.name}: {visible(one.summary)}",
                        "bold red" if one.severity == "critical" else "yellow",
                    )
                    for one in alerts
                ]
                said = Text("\n").join(lines) if lines else Text("none", "green")
        self._alerts.update(said)


def summary(deployment: Deployment, now: Report, figures: Figures) -> str:
    """Return the most important line: who leads, and how much is traded how fast."""
    answering = sum(one is not None for one in now.nodes.values())
    nodes = f"{answering} of {len(deployment.members)} nodes answer"
    if now.leader is None:
        return f"NO LEADER: no command is accepted. {nodes}"
    total = figures.stages["total"]
    restrictions = restrictions_of([now.leader.status])
    return "".join(f"{finding.found.upper()}. " for finding in restrictions) + (
        f"node {now.leader.status.node} leads. {nodes}. "
        f"{figures.commands_per_second:,.0f} commands/s, "
        f"median {_time(total.p50)}, p99 {_time(total.p99)}"
    )


def node_rows(now: Report, figures: Figures) -> list[Sequence[str]]:
    """Return a row for each node."""
    lag = now.leader.status.consensus.lag if now.leader is not None else {}
    return [_node_row(number, one, lag, figures) for number, one in now.nodes.items()]


def _node_row(
    number: int, answer: NodeReport | None, lag: dict[int, int], figures: Figures
) -> Sequence[str]:
    if answer is None:
        return [str(number), "does not answer", *[_NOTHING] * (len(_NODE_COLUMNS) - 2)]
    status = answer.status
    return [
        str(number),
        status.words,
        f"{status.applied_index:,}",
        f"{lag[number]:,}" if number in lag else _NOTHING,
        f"{status.gateway.connections:,}",
        _time(figures.syncs.get(number, Latency(None, None)).p99),
        f"{status.consensus.clock_offset_ns / 1e6:+.1f} ms",
        f"{status.venue.open_orders:,}",
    ]


def stage_rows(figures: Figures) -> list[Sequence[str]]:
    """Return a row for each stage of a log entry on the leader."""
    return [(name, *map(_time, figures.stages[name])) for name in STAGES]


def market_row(activity: Activity) -> Sequence[str]:
    """Return a row for a market."""
    ticker = activity.ticker
    prices = (ticker.bid, ticker.ask, ticker.last_price)
    name = f"{ticker.market} {visible(activity.name)}"
    return (name, *(price(one) if one else _NOTHING for one in prices), shares(activity.lots))


def _time(seconds: float | None) -> str:
    return _NOTHING if seconds is None else f"{seconds * 1_000:.1f} ms"


def _table(name: str, columns: Sequence[str]) -> DataTable[Text]:
    table = DataTable[Text](id=name, cursor_type="none", zebra_stripes=True)
    table.add_columns(*columns)
    return table


def _fill(table: DataTable[Text], rows: Iterable[Sequence[str]]) -> None:
    """Replace the rows. As Text, a name is never taken for markup."""
    table.clear()
    table.add_rows([[Text(cell) for cell in row] for row in rows])
