"""Records in a new exchange's folder, and so in its safe, that its commands are signed."""

from pathlib import Path

from quorumbook.cluster.operations.machines.kept_keys import KeptKeys
from quorumbook.cluster.operations.machines.placement import Placement
from quorumbook.cluster.operations.machines.roles import read_roles, write_roles
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.confirmation import replica_keys


def needs_signatures(placement: Placement, kept: KeptKeys) -> bool:
    """Return whether the option or the old safe asks for them. Raises DeploymentError."""
    was_signed = kept.roles.signed_commands or bool(kept.replicas)
    if was_signed and placement.vault is None:
        raise DeploymentError("the exchange in --secrets has signed commands, so it needs --vault")
    return placement.signed_commands or was_signed


def record_signing(root: Path, kept: KeptKeys) -> None:
    """Write the wish into roles.toml, and keep the old safe's list of replica keys."""
    if kept.replicas:
        replace(root / replica_keys.FILE, kept.replicas)
    roles = read_roles(root)
    roles.signed_commands = True
    write_roles(root, roles)
