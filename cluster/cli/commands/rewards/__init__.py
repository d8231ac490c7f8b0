"""The commands of `quorumbook rewards`."""
