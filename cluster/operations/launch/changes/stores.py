"""Where an exchange's backups are. A new backup key needs a new place."""

from quorumbook.cluster.operations.launch.safes import PUBLIC_FILE, Safe
from quorumbook.cluster.services.backups import backup_key


def store_of(backups: str, proposal_id: str) -> str:
    """Return where an exchange's backups go. A restored one needs a new place."""
    return f"{backups.rstrip('/')}/{proposal_id}"


def old_store(backups: str, old: Safe) -> str:
    """Return what a restore reads. The file may name a copy in another bucket."""
    return store_of(backups, old.agreement.proposal.store.rpartition("/")[2])


def key_of(old: Safe) -> backup_key.BackupKey:
    """Return the backup key in an operator's files. Raises DeploymentError."""
    return backup_key.parse_key(old.read(backup_key.FILE).decode(), old.origin)


def missing_prefix(backups: str, old: Safe) -> str:
    """Return what to do if the backup key was replaced and `backups` was not; else ""."""
    before = old.agreement.proposal
    if key_of(old).public.hex() == before.backup_key or old_store(backups, old) != before.store:
        return ""
    return (
        f"the backup key was replaced, and cannot read {before.store}. The new backups must be in "
        f"{old_store('PREFIX', old)}, and {PUBLIC_FILE} must have that PREFIX as `backups`"
    )
