"""Checks liveness: a connected majority must acknowledge a command within ten seconds."""

import asyncio
from time import monotonic_ns
from typing import Final

from quorumbook.chaos.real.clients.trading import Trading
from quorumbook.chaos.real.cluster_nodes import ClusterNodes
from quorumbook.chaos.real.timeline import Timeline

BOUND_SECONDS: Final = 10.0
_LOOK_SECONDS: Final = 0.2
_STALL_NS: Final = 1_000_000_000
"""A check that is later than this means that the machine was suspended, and not the cluster."""


class LivenessWatch:
    """Polls the clients' progress while `watch` runs."""

    def __init__(self, cluster: ClusterNodes, trading: Trading, timeline: Timeline) -> None:
        """Watch the clients of `trading` on `cluster`."""
        self._cluster = cluster
        self._trading = trading
        self._timeline = timeline
        self.list_checks = 0
        """How often a majority was connected and progress was required."""

    async def watch(self) -> None:
        """Look until cancelled."""
        bar_ns = looked_ns = monotonic_ns()
        replied_ns = 0
        while True:
            await asyncio.sleep(_LOOK_SECONDS)
            now_ns = monotonic_ns()
            late = now_ns - looked_ns > _STALL_NS
            looked_ns = now_ns
            since_ns = self._cluster.majority_since_ns
            if since_ns == 0 or late:
                bar_ns = now_ns
                continue
            self.list_checks += 1
            bar_ns = max(bar_ns, since_ns, self._trading.progress().last_ns)
            if now_ns - bar_ns > BOUND_SECONDS * 1e9 and replied_ns != bar_ns:
                replied_ns = bar_ns  # One standstill is one violation, however long it lasts.
                self._timeline.violate(
                    "progress within 10 s of a connected majority",
                    f"no acknowledgement for {(now_ns - bar_ns) / 1e9:.1f} s; leader: node "
                    f"{await self._cluster.leader_number()}",
                )
