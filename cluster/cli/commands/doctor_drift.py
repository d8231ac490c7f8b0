"""The check of `doctor` that compares the running exchange with its public file."""

from collections.abc import Iterator
from typing import Final

from quorumbook.cluster.operations.public_file.exchange_file import FILE
from quorumbook.cluster.operations.reconcile.steps import Report, Restricted, lines_of
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.config import ConfigError

_CHECK: Final = "public file"
_ADVICE: Final = (
    "`quorumbook apply` with a copy of the file resets this, or a changed file keeps it"
)


def check_public_file(deployment: Deployment) -> Iterator[Finding]:
    """Yield the plan of `apply` for the file in use. Nodes without such a file have none."""
    root = deployment.root
    is_launched = (root / "agreement.json").exists()
    if not (root / FILE).exists() or (deployment.is_spread and not is_launched):
        return
    # Both are slow to import.
    if is_launched:
        from quorumbook.cluster.operations.launch.reconciling import drift
    else:
        from quorumbook.cluster.operations.deploy.reconciling import drift
    try:
        steps = drift(root)
    except (DeploymentError, ConfigError, OSError) as error:
        yield Finding(_CHECK, "warning", f"unknown: {reason_of(error)}", "repair that")
        return
    # Pauses are no difference from the file, and the check `trading` reports those of all markets.
    if lines := lines_of(step for step in steps if not isinstance(step, Restricted)):
        has_steps = not all(isinstance(step, Report) for step in steps)
        yield Finding(_CHECK, "warning", " ".join(lines), _ADVICE if has_steps else "")
    else:
        yield Finding(_CHECK, "ok", "the exchange runs as it says")
