"""Warns about nodes whose settings cannot be read. Commands for the other nodes still work."""

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.console import print_lines


def warn_unreadable(deployment: Deployment) -> None:
    """Print on stderr which settings cannot be read."""
    for reason in deployment.unreadable().values():
        print_lines(f"warning: {reason}", err=True)
