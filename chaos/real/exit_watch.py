"""Detects nodes that exit although no fault expects it."""

import asyncio
from typing import Final

from quorumbook.chaos.real.cluster_nodes import ClusterNodes
from quorumbook.chaos.real.timeline import Timeline

_LOOK_SECONDS: Final = 0.1


class ExitWatch:
    """Polls the nodes' processes while `watch` runs."""

    def __init__(self, cluster: ClusterNodes, timeline: Timeline) -> None:
        """Watch the nodes of `cluster`."""
        self._cluster = cluster
        self._timeline = timeline

    async def watch(self) -> None:
        """Check until cancelled, and once more then."""
        try:
            while True:
                self.look()
                await asyncio.sleep(_LOOK_SECONDS)
        finally:
            self.look()

    def look(self) -> None:
        """Write down every end that no fault had declared."""
        self._cluster.poll_exits()
        while self._cluster.unclaimed_ends:
            self._timeline.violate(
                "no node ends without a cause", self._cluster.unclaimed_ends.pop(0)
            )
