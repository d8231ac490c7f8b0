"""Keeps commands from showing a history that is behind as if it were complete."""

import os
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client.history.location import VARIABLE
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text

if TYPE_CHECKING:
    from quorumbook.client.history import History

WAIT_SECONDS: Final = 10.0
_PARTIAL: Final = f"{__name__}.partial"

partial_option: Final = click.option(
    "--partial",
    is_flag=True,
    expose_value=False,
    callback=lambda context, _, value: context.meta.update({_PARTIAL: value}),
    help="Show what is recorded, even if the history is behind.",
)


def require_current(history: History, data: Path) -> None:
    """Wait until the history has all that the nodes have now. Raises DeploymentError.

    Without the nodes, or with --partial, it only warns.
    """
    from quorumbook.client.history import HistoryBehindError

    source, context = history.source(), click.get_current_context(silent=True)
    if needed := _applied_index(data, source.cluster_id):
        # The variable may name a copy, which nobody records into.
        may_be_copy = bool(os.environ.get(VARIABLE)) and not source.is_current
        only_warns = may_be_copy or bool(context and context.meta.get(_PARTIAL))
        try:
            history.await_index(needed, 0 if only_warns else WAIT_SECONDS)
        except HistoryBehindError as error:
            if not only_warns:
                raise DeploymentError(
                    f"{error}. Try again in {WAIT_SECONDS:.0f} seconds, or add --partial to see "
                    "what is recorded. `quorumbook history status` says more"
                ) from error
            print_lines(f"warning: {error}", err=True)
    elif source.confirmed_ns and not source.is_current:
        since = at_text(source.confirmed_ns)
        print_lines(f"warning: the history may lack all that happened after {since}", err=True)


def _applied_index(data: Path, cluster_id: bytes) -> int:
    """Return how far the history's cluster is; 0 if it cannot be asked from here."""
    from quorumbook.cluster.runtime.local.status import poll_status

    with suppress(DeploymentError, OSError):
        cluster = open_deployment(data)
        if cluster_id.hex() == cluster.cluster_id or not os.environ.get(VARIABLE):
            statuses = filter(None, poll_status(cluster).values())
            return max((one.applied_index for one in statuses), default=0)
    return 0
