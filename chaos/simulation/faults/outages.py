"""An outage that is longer than the time within which a node must apply an entry."""

import asyncio
from typing import Final

from quorumbook.chaos.simulation.faults.injection import Injection
from quorumbook.chaos.simulation.host import restart_host
from quorumbook.chaos.simulation.signed.signed_cluster import SignedCluster

_OUTAGE_NS: Final = 12_000_000_000
_LOOK_SECONDS: Final = 0.003
_LOOKS: Final = 70
_MISSED_SECONDS: Final = 0.1


def long_outage(injection: Injection) -> None:
    """Keep one node down for 12 seconds while the others trade; only with --signed."""
    cluster = injection.cluster
    if isinstance(cluster, SignedCluster):
        loop = cluster.begin_process("10.0.3.2", "an outage")
        cluster.keep_running(loop, _keep_down(cluster, injection), "an outage")


async def _keep_down(cluster: SignedCluster, injection: Injection) -> None:
    if not await _becomes_quiet(cluster, down=0):
        return
    if len(cluster.hosts) < cluster.setting.nodes:
        return  # A machine was destroyed meanwhile. Without a majority, late entries need a person.
    host = injection.random.choice(injection.hosts)
    injection.note(host.lane, "loses power for a long time")
    host.lose_power()
    await asyncio.sleep(_MISSED_SECONDS)
    for client in cluster.clients:
        client.loop.pause()
    if await _becomes_quiet(cluster, down=1) and not host.alive:
        cluster.skip_time(_OUTAGE_NS)
        injection.note_effect()
    for client in cluster.clients:
        client.loop.resume()
    restart_host(host)


async def _becomes_quiet(cluster: SignedCluster, down: int) -> bool:
    """Wait until nothing is left that a second node would apply late after the outage.

    The nodes that stay must also have saved their statements, as they would in so much time.
    """
    for _ in range(_LOOKS):
        nodes = [host.node for host in cluster.hosts.values() if host.node is not None]
        stated = (
            one.confirmations.reading().stated_index - one.machine.venue.log_index for one in nodes
        )
        if (
            len(nodes) + down == len(cluster.hosts)
            and cluster.is_quiet
            and not (down and any(stated))
        ):
            return True
        await asyncio.sleep(_LOOK_SECONDS)
    return False
