"""What the nodes of a cluster report now, and the rates and latencies between two reports."""

import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Final, NamedTuple

import msgspec
from prometheus_client.parser import text_string_to_metric_families

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.status import NodeStatus, fetch
from quorumbook.config import Member

STAGES: Final = ("waiting", "quorum", "apply", "reply", "total")
_STAGE_METRIC: Final = "quorumbook_stage_seconds_bucket"
_SYNC_METRIC: Final = "quorumbook_fsync_seconds_bucket"
_HISTOGRAMS: Final = f"/metrics?name[]={_STAGE_METRIC}&name[]={_SYNC_METRIC}"
_SYNC: Final = "disk sync"

Buckets = dict[float, float]
"""How many values were at most so long, in seconds."""


class Gateway(msgspec.Struct, frozen=True):
    """What the clients of a node do."""

    connections: int


class Consensus(msgspec.Struct, frozen=True):
    """How far the other nodes are behind a leader, and how a node's clock differs from theirs."""

    lag: dict[int, int]
    clock_offset_ns: int


class LiveStatus(NodeStatus, frozen=True, kw_only=True):
    """The part of `/status` that `quorumbook top` shows."""

    gateway: Gateway
    consensus: Consensus


class NodeReport(NamedTuple):
    """One node's answers at one moment."""

    status: LiveStatus
    histograms: Mapping[str, Buckets]
    """By stage; the disk's own latency as `disk sync`."""


class Report(NamedTuple):
    """All answers; None for a node that gave none."""

    seconds: float
    """Of a monotonic clock."""
    nodes: Mapping[int, NodeReport | None]

    @property
    def leader(self) -> NodeReport | None:
        """Return the answers of the node that leads and accepts commands."""
        answers = (one for one in self.nodes.values() if one is not None)
        return next(
            (one for one in answers if one.status.role == "leader" and one.status.ready), None
        )


class Latency(NamedTuple):
    """The median and the 99th percentile, in seconds; None if nothing happened."""

    p50: float | None
    p99: float | None


class Figures(NamedTuple):
    """What changed between two reports."""

    commands_per_second: float
    stages: Mapping[str, Latency]
    syncs: Mapping[int, Latency]
    """Of each node's disk."""


def report(deployment: Deployment) -> Report:
    """Ask every node at once."""
    members = deployment.members
    with ThreadPoolExecutor(max_workers=len(members)) as pool:
        answers = pool.map(lambda member: _ask(deployment, member), members)
        nodes = {one.number: answer for one, answer in zip(members, answers, strict=True)}
    return Report(time.monotonic(), nodes)


def compare(before: Report, now: Report) -> Figures:
    """Return rates and latencies between two reports."""
    applied = max(map(_applied, now.nodes.values())) - max(map(_applied, before.nodes.values()))
    leader = now.leader
    earlier = before.nodes.get(leader.status.node) if leader is not None else None
    return Figures(
        max(0, applied) / max(now.seconds - before.seconds, 1e-3),
        {stage: _latency(earlier, leader, stage) for stage in STAGES},
        {
            number: _latency(before.nodes.get(number), one, _SYNC)
            for number, one in now.nodes.items()
        },
    )


def _ask(deployment: Deployment, member: Member) -> NodeReport | None:
    body = fetch(member, "/status")
    page = fetch(member, _HISTOGRAMS) if body is not None else None
    if body is None or page is None:
        return None
    try:
        status = msgspec.json.decode(body, type=LiveStatus)
    except msgspec.DecodeError:
        return None  # Something else listens on that port.
    if (status.cluster_id, status.node) != (deployment.cluster_id, member.number):
        return None
    return NodeReport(status, _histograms(page.decode()))


def _histograms(page: str) -> dict[str, Buckets]:
    found: dict[str, Buckets] = {}
    for family in text_string_to_metric_families(page):
        for sample in family.samples:
            name = sample.labels.get("stage", _SYNC)
            found.setdefault(name, {})[float(sample.labels["le"])] = sample.value
    return found


def _applied(answer: NodeReport | None) -> int:
    return answer.status.venue.commands_applied if answer is not None else 0


def _latency(before: NodeReport | None, now: NodeReport | None, name: str) -> Latency:
    """Return how long something took between two answers of one node."""
    if before is None or now is None:
        return Latency(None, None)
    earlier = before.histograms.get(name, {})
    counts = {
        bound: count - earlier.get(bound, 0)
        for bound, count in now.histograms.get(name, {}).items()
    }
    if not counts or min(counts.values()) < 0:  # It has restarted.
        return Latency(None, None)
    return Latency(quantile(counts, 0.5), quantile(counts, 0.99))


def quantile(counts: Buckets, part: float) -> float | None:
    """Return the value below which `part` of all are, None without any.

    Within a bucket, values count as evenly spread, as Prometheus does it.
    """
    bounds = sorted(counts)
    wanted = counts[bounds[-1]] * part
    if not wanted:
        return None
    low = below = 0.0
    for bound in bounds:
        if counts[bound] >= wanted:
            if bound == float("inf"):
                break
            return low + (bound - low) * (wanted - below) / (counts[bound] - below)
        low, below = bound, counts[bound]
    return low
