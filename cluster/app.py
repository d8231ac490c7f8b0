"""The path by which 0.8.0 starts programs of this release during an unfinished upgrade."""

from quorumbook.cluster.cli.app import main

__all__ = ["main"]
