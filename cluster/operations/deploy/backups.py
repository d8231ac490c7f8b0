"""The backups of a cluster on this machine.

DATA/backup/     the process's log
DATA/backup.key  signs the backups
"""

from pathlib import Path

from quorumbook.cluster.operations.deploy.programs import BACKUP
from quorumbook.cluster.operations.deploy.saved_file import read_saved
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.backup_progress import FOLDER, PROGRESS_FILE
from quorumbook.cluster.services.backups.backup_key import FILE, BackupKey, key_in, write_key


def change_store(root: Path, store: str) -> None:
    """Stop the process that writes to another store. Without one, no settler waits for it."""
    stop_side_processes(root, [BACKUP.folder])
    if not store:
        for file in root.glob(f"node-*/{FOLDER}/{PROGRESS_FILE}"):
            file.unlink()


def create_first_key(root: Path) -> None:
    """Create a key, unless the cluster has backups: their store would refuse it."""
    if key_in(root) is None and not any(root.glob(f"node-*/{FOLDER}")):
        write_key(root / FILE, BackupKey.new())
        print_lines(f"note: keep a copy of {root / FILE} elsewhere: a restore needs it", err=True)


def start_backups(deployment: Deployment) -> None:
    """Start to back up the first voter that runs here, unless backups run."""
    store = read_saved(deployment.root).backups
    number = next(filter(deployment.running, deployment.voters), None)
    if not store or number is None:
        raise DeploymentError("backups need a node that runs here, and `up --backups STORE`")
    create_first_key(deployment.root)
    start_program(deployment, BACKUP, store, n=number)
