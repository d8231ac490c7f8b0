"""What nodes say about themselves on their HTTP pages, for the operator's page."""

import asyncio
from collections import deque
from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Final, NamedTuple
from urllib.parse import urlencode

import msgspec
from prometheus_client.parser import text_string_to_metric_families

from quorumbook.cluster.runtime.local.live_figures import Buckets, quantile
from quorumbook.cluster.runtime.local.status import TIMEOUT_SECONDS, NodeStatus
from quorumbook.config import Endpoint
from quorumbook.config.outgoing.blocking import fetch_internal

MEASURED_SECONDS: Final = 1.0
ENOUGH_ANSWERS: Final = 100
"""For a 99th percentile."""
_LOOKS_KEPT: Final = 200
_LOOK_KEPT_SECONDS: Final = 600
_COMMANDS: Final = "quorumbook_commands_applied_total"
_DISK_FREE: Final = "quorumbook_disk_free_bytes"
_SYNC: Final = "quorumbook_fsync_seconds_bucket"
_STAGE: Final = "quorumbook_stage_seconds_bucket"
"""`name[]` selects samples: the name of a histogram alone selects nothing."""
_METRICS: Final = "/metrics?" + urlencode(
    [("name[]", name) for name in (_COMMANDS, _DISK_FREE, _SYNC, _STAGE)]
)


class Reading(NamedTuple):
    """One node at one moment."""

    status: NodeStatus
    commands: float
    disk_free: int
    syncs: Buckets
    latency: Buckets
    """From the arrival of a log entry's commands to their replies; on the leader."""


class Measured(NamedTuple):
    """One node during a second."""

    status: NodeStatus
    commands_per_second: int
    disk_free: int
    syncs: Buckets
    latency: Buckets
    latency_total: Mapping[float, float] = MappingProxyType({})
    """Since the node's start."""


class RecentLatency:
    """Keeps the leader's counts of earlier looks, for seconds with too few answers to measure."""

    def __init__(self) -> None:
        """Begin without any."""
        self._node = 0
        self._looks: deque[tuple[float, Mapping[float, float]]] = deque(maxlen=_LOOKS_KEPT)

    def of(self, leader: Measured, now: float) -> tuple[Buckets, int | None]:
        """Return the latest answers' times, and of how many seconds; None since the node's start.

        That is the shortest time with ENOUGH_ANSWERS, or else the longest known one with any.
        """
        total = leader.latency_total
        if leader.status.node != self._node or (
            self._looks and not _less(total, self._looks[-1][1])
        ):
            self._node = leader.status.node
            self._looks.clear()
        spans = [(leader.latency, round(MEASURED_SECONDS))]
        spans += [
            (_less(total, counts), round(now - at))
            for at, counts in reversed(self._looks)
            if MEASURED_SECONDS < now - at <= _LOOK_KEPT_SECONDS
        ]
        self._looks.append((now, total))
        found = next((one for one in spans if _count(one[0]) >= ENOUGH_ANSWERS), spans[-1])
        return found if _count(found[0]) else (dict(total), None)


def _count(buckets: Buckets) -> float:
    return max(buckets.values(), default=0)


async def measure_nodes(nodes: Sequence[Endpoint]) -> list[Measured | None]:
    """Return what each node did during the next second; None for one that does not answer."""
    return list(await asyncio.gather(*map(_measure, nodes)))


async def _measure(node: Endpoint) -> Measured | None:
    before = await asyncio.to_thread(_read, node)
    if before is None:
        return None
    await asyncio.sleep(MEASURED_SECONDS)
    after = await asyncio.to_thread(_read, node)
    return None if after is None else _between(before, after)


def milliseconds(share: float, buckets: Buckets) -> float | None:
    """Return how long a share of the measurements took at most; None if there were none."""
    seconds = quantile(buckets, share) if buckets else None
    return None if seconds is None else round(seconds * 1_000, 1)


def _between(old: Reading, new: Reading) -> Measured:
    commands = round((new.commands - old.commands) / MEASURED_SECONDS)
    counts = (_less(new.syncs, old.syncs), _less(new.latency, old.latency))
    return Measured(new.status, max(0, commands), new.disk_free, *counts, new.latency)


def _less(new: Mapping[float, float], old: Mapping[float, float]) -> Buckets:
    """Return how many values came between two readings; nothing if the node has restarted."""
    counts = {end: count - old.get(end, 0) for end, count in new.items()}
    return {} if min(counts.values(), default=0) < 0 else counts


def _read(node: Endpoint) -> Reading | None:
    try:
        status = msgspec.json.decode(_page(node, "/status"), type=NodeStatus)
        families = text_string_to_metric_families(_page(node, _METRICS).decode())
        samples = [sample for family in families for sample in family.samples]
    except OSError, ValueError:
        return None
    single = {sample.name: sample.value for sample in samples}
    buckets = [(one.name, one.labels, one.value) for one in samples if "le" in one.labels]
    return Reading(
        status,
        single.get(_COMMANDS, 0.0),
        int(single.get(_DISK_FREE, 0)),
        {float(labels["le"]): value for name, labels, value in buckets if name == _SYNC},
        {
            float(labels["le"]): value
            for name, labels, value in buckets
            if name == _STAGE and labels["stage"] == "total"
        },
    )


def _page(node: Endpoint, path: str) -> bytes:
    return fetch_internal(node.host, node.port, path, TIMEOUT_SECONDS).content
