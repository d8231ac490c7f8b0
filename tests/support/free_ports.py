"""Free ports for replicas that run outside a full node."""

from itertools import islice

from quorumbook.cluster.demo.load.demonstration import cluster_ports, free_base_port


def free_ports(count: int) -> list[int]:
    """Return unused ports, which stay reserved until this process exits."""
    return list(islice(cluster_ports(free_base_port()), count))
