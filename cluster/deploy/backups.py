"""The backups of a cluster on this machine.

DATA/backup/   the process's log
"""

from pathlib import Path

from quorumbook.cluster.deploy.programs import BACKUP
from quorumbook.cluster.deploy.starter import start_program
from quorumbook.cluster.deploy.wanted import read_wanted, want
from quorumbook.cluster.local.deployment import Deployment
from quorumbook.cluster.local.side_processes import stop_side_processes
from quorumbook.cluster.output.failure import DeploymentError


def choose_store(root: Path, store: str) -> None:
    """Keep where a cluster's backups go. A process that writes to another store is stopped."""
    store = store if "://" in store else str(Path(store).expanduser().absolute())
    if store != read_wanted(root).backups:
        stop_side_processes(root, [BACKUP.folder])
        want(root, BACKUP, store)


def start_backups(deployment: Deployment) -> None:
    """Start to back up the first voter that runs here, unless backups run."""
    store = read_wanted(deployment.root).backups
    number = next(filter(deployment.running, deployment.voters), None)
    if not store or number is None:
        raise DeploymentError("backups need a node that runs here, and `up --backups STORE`")
    start_program(deployment, BACKUP, store, n=number)
