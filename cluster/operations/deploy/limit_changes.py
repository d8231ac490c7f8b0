"""Changes the limits in the log of an exchange from `up`, whose operators' keys are all here."""

from collections.abc import Sequence
from pathlib import Path

from msgspec import structs

from quorumbook.cluster.operations.deploy.settlement import default_limits_of
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.reconcile.exchange_log import observe_log
from quorumbook.cluster.operations.reconcile.limit_votes import votes_for
from quorumbook.cluster.operations.reconcile.limits import limit_steps, limits_in
from quorumbook.cluster.operations.reconcile.steps import SetLimit, Unknown
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import agree
from quorumbook.cluster.services.markets.maker.wallet import maker_address
from quorumbook.node.domain.limits import Limit


def set_limits(root: Path, steps: Sequence[SetLimit]) -> None:
    """Take these steps. Raises DeploymentError, also if a limit has changed meanwhile."""
    for vote in votes_for(root, maker_address(root), steps):
        agree(root, vote.send)


def follow_edits(root: Path, before: ExchangeFile, after: ExchangeFile) -> None:
    """Set the limits in which two files differ, except where that needs a person's consent."""
    recorded, wanted = (limits_in(file, default_limits_of(root)) for file in (before, after))
    edited = {name: value for name, value in wanted.items() if value != recorded.get(name)}
    if not edited:
        return
    if isinstance(log := observe_log(root, maker_address(root)), Unknown):
        raise DeploymentError(f"the limits cannot be changed: {log.reason}")
    steps = limit_steps(log.limits, recorded, edited)
    set_limits(root, [step for step in steps if not step.needs_consent])
    for step in (step for step in steps if step.needs_consent):
        print_lines(f"warning: {step.name} stays as it was set by hand", err=True)


def with_limits_of_log(root: Path, file: ExchangeFile) -> ExchangeFile:
    """Return a file that names the limits which the log has. Raises DeploymentError."""
    found = read(root, lambda client: client.queries.status(linearizable=True)).limits
    usual = limits_in(structs.replace(file, limits={}), default_limits_of(root))
    limits = {limit.name.lower(): found[limit] for limit in Limit}
    named = {name: value for name, value in limits.items() if value != usual[name]}
    return structs.replace(file, limits=named)
