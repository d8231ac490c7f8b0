"""The kinds of faults, by what they break; importing this fills the catalogue."""

from quorumbook.chaos.real.faults import clients, damage, disks, environment, network, processes

__all__ = ["clients", "damage", "disks", "environment", "network", "processes"]
