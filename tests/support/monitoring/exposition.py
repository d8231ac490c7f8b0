"""The series that nodes and settlers expose, and the selectors of PromQL that must find some."""

import re
import time
from pathlib import Path
from typing import Any, Final, NamedTuple

import msgspec
from prometheus_client import generate_latest
from prometheus_client.parser import text_string_to_metric_families

from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.http_server import Readings
from quorumbook.client.agent.server import AgentServer
from quorumbook.cluster.cli.desk.api.metrics import ApiStatus
from quorumbook.cluster.operations.launch.upkeep.reporter import (
    DATABASE,
    DUMPED,
    STATUS,
    DatabaseStatus,
    Reporter,
    Status,
)
from quorumbook.cluster.runtime.chain.web3_chain import Settings, Web3Chain
from quorumbook.cluster.runtime.service.provider_metrics import ProviderMetrics
from quorumbook.cluster.runtime.service.steps import StepMetrics
from quorumbook.cluster.services.backups.metrics import BackupMetrics
from quorumbook.cluster.services.backups.schedule import Periods, Schedule
from quorumbook.cluster.services.history.day_keeper import DayKeeper
from quorumbook.cluster.services.history.exporter import Exporter
from quorumbook.cluster.services.history.metrics import PublisherMetrics, RecorderMetrics
from quorumbook.cluster.services.history.progress import Progress, PublisherProgress
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.maker import MakerStatus
from quorumbook.cluster.services.markets.maker.metrics import MakerMetrics
from quorumbook.cluster.services.markets.resolvers.metrics import ResolverMetrics
from quorumbook.cluster.services.markets.resolvers.resolver import ResolverStatus
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.play.granter import GranterStatus
from quorumbook.cluster.services.rewards.status import PayerStatus
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.claimer import ClaimerStatus
from quorumbook.cluster.services.settlement.claimer.metrics import ClaimerMetrics
from quorumbook.cluster.services.settlement.claimer.relay_limits import Limits, RelayCounts
from quorumbook.cluster.services.settlement.claimer.relayer import Relayer
from quorumbook.cluster.services.settlement.published.audit import Audit
from quorumbook.cluster.services.settlement.published.following import Follower
from quorumbook.cluster.services.settlement.settler.metrics import SettlerMetrics
from quorumbook.cluster.services.webhooks.metrics import WebhookStatus
from quorumbook.contracts.providers.health import Health
from tests.support.paths import ROOT
from tests.support.reference_model.settlement import SettlementWorld

_SELECTOR: Final = re.compile(r"\b((?:quorumbook|process)_\w+)(?:\{([^}]*)\})?")
_MATCHER: Final = re.compile(r'(\w+)\s*(=~|=)\s*"([^"]*)"')
_OF_PROMETHEUS: Final = frozenset({"job", "instance"})
"""Labels that Prometheus adds."""


class Series(NamedTuple):
    """One time series."""

    name: str
    labels: dict[str, str]


def parse(text: str) -> list[Series]:
    """Return the series of a page of metrics."""
    return [
        Series(sample.name, sample.labels)
        for family in text_string_to_metric_families(text)
        for sample in family.samples
    ]


def collectors(folder: Path) -> dict[str, list[Any]]:
    """Return the collectors of all programs but nodes and web processes, as they start."""
    unused: Any = None
    markets = read_markets_file(ROOT / "config" / "examples" / "markets.toml")
    schedule = Schedule(folder, folder, unused, None, Periods())
    schedule._backup_age.look([("first", 0)])  # Without a backup, there is no age to expose.
    budget = Budget(folder / "budget.json", 1)
    relayer = Relayer(b"\x07" * 32, budget, RelayCounts(folder / "counts.json", Limits(1, 1, 1)))
    chain = Web3Chain(Settings(urls=("http://127.0.0.1:1",), chain_id=1, vault=bytes(20)))
    (folder / DUMPED).touch()
    return {
        "Settlers": [SettlerMetrics(SettlementWorld().settlers[0], "c1")],
        "The audit of the vault": [Follower(Audit(chain))],
        "Every background program": [StepMetrics()],
        "Every program with chain providers": [ProviderMetrics({"": Health("localhost")})],
        "Recorders and publishers": [
            RecorderMetrics(Progress(), DayKeeper("", Progress())),
            PublisherMetrics(PublisherProgress()),
        ],
        "Exporters": [Exporter()],
        "The sender of webhooks": [WebhookStatus(["backend"])],
        "The desk's API": [ApiStatus()],
        "Schedulers": [Scheduler(markets, unused, unused)],
        "Resolvers": [ResolverMetrics(ResolverStatus())],
        "The market maker": [MakerMetrics(MakerStatus())],
        "The claimer": [ClaimerMetrics(ClaimerStatus(), budget, relayer)],
        "The granter": [GranterStatus()],
        "The payer": [PayerStatus()],
        "Each server's reporter": [Reporter(folder)],
        "Backups": [BackupMetrics(schedule)],
        "The server for agents": [Readings(AgentServer(Exchange(unused, None)), is_ready=False)],
    }


def program_series(folder: Path) -> list[Series]:
    """Return what the `collectors` expose."""
    found = [one for program in collectors(folder).values() for one in program]
    # Some series exist only while there is something to report.
    found.append(MakerMetrics(MakerStatus(unquoted_leagues=["league"])))
    for name, status in {
        STATUS: Status(synced_at=time.time(), servers={"caddy": True}, site_certificate_end=1),
        DATABASE: DatabaseStatus(0, "primary", answers=True, system="1", timeline=1, lag_seconds=0),
    }.items():
        (folder / name).write_bytes(msgspec.json.encode(status))
    return [series for one in found for series in parse(generate_latest(one).decode())]


def unmatched(expression: str, exposed: list[Series]) -> list[str]:
    """Return the selectors in `expression` that none of the `exposed` series matches."""
    return [
        found.group()
        for found in _SELECTOR.finditer(expression)
        if not any(one.name == found[1] and _has_labels(one, found[2] or "") for one in exposed)
    ]


def _has_labels(series: Series, matchers: str) -> bool:
    for label, operator, wanted in _MATCHER.findall(matchers):
        if label in _OF_PROMETHEUS:
            continue
        value = series.labels.get(label, "")
        if not (re.fullmatch(wanted, value) if operator == "=~" else value == wanted):
            return False
    return True
