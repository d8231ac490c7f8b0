"""The sender of webhooks of a cluster on this machine."""

from quorumbook.cluster.operations.deploy.programs import WEBHOOKS
from quorumbook.cluster.operations.deploy.saved_file import planned_settings, read_saved
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.settings_files import write_values
from quorumbook.cluster.runtime.local.side_processes import found, stop_side_processes
from quorumbook.cluster.services.webhooks.settings import KEY, SETTINGS


def start_webhooks(deployment: Deployment) -> None:
    """Start the sender, unless it runs with the settings of the cluster's file."""
    root, settings = deployment.root, planned_settings(deployment, read_saved(deployment.root))
    ensure_key(root / KEY)
    if write_values(root / SETTINGS, settings[SETTINGS]):
        stop_side_processes(root, found(root, [WEBHOOKS.pattern]))
    start_program(deployment, WEBHOOKS)
