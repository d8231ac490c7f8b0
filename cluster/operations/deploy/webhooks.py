"""The sender of webhooks of a cluster on this machine."""

import os
from pathlib import Path

from quorumbook.cluster.operations.deploy.programs import WEBHOOKS
from quorumbook.cluster.operations.deploy.saved_file import planned_settings, read_saved
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.settings_files import Values, read_values, write_values
from quorumbook.cluster.runtime.local.side_processes import found, stop_side_processes
from quorumbook.cluster.services.webhooks.settings import (
    KEY,
    SETTINGS,
    address_variables,
    checked_address,
)


def secret_addresses(root: Path, file: ExchangeFile) -> dict[str, str]:
    """Return the addresses in the file's variables. Raises DeploymentError for a wrong one.

    A variable that is not set keeps its last value, so a restart needs none.
    """
    names = address_variables(file.webhooks)
    kept = read_values(root / SETTINGS).get("addresses", {}) if names else {}
    return {
        name: checked_address(name, os.environ.get(name, "").strip() or kept.get(name, ""))
        for name in names
    }


def planned_webhook_values(deployment: Deployment, file: ExchangeFile) -> Values:
    """Return the sender's settings for a file. Raises DeploymentError."""
    values = planned_settings(deployment, file)[SETTINGS]
    addresses = secret_addresses(deployment.root, file)
    return {**values, "addresses": addresses} if addresses else values


def start_webhooks(deployment: Deployment) -> None:
    """Start the sender, unless it runs with the settings of the cluster's file."""
    root = deployment.root
    values = planned_webhook_values(deployment, read_saved(root))
    ensure_key(root / KEY)
    if write_values(root / SETTINGS, values):
        stop_side_processes(root, found(root, [WEBHOOKS.pattern]))
    start_program(deployment, WEBHOOKS)
