"""Ports for replicas that are no whole node."""

from itertools import islice

from quorumbook.cluster.load.demonstration import cluster_ports, free_base_port


def free_ports(count: int) -> list[int]:
    """Return ports that nobody listens on now, nor is given while this process lives."""
    return list(islice(cluster_ports(free_base_port()), count))
