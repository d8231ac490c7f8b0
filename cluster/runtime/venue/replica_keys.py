"""The list of replica keys in the operator's folder, for new nodes and for a restore."""

from pathlib import Path

from quorumbook.client import Client
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.node.confirmation.replica_keys import FILE, encode_replica_keys
from quorumbook.node.confirmation.restores import read_restore
from quorumbook.node.domain.terms import Role


async def replica_keys_of(client: Client) -> list[bytes]:
    """Return the public replica keys that are not revoked, sorted."""
    keys = await client.queries.keys()
    return sorted(one.public_key for one in keys if one.role == Role.REPLICA and not one.revoked)


async def save_replica_keys(client: Client, folder: Path) -> None:
    """Write the list into a cluster's folder, if the exchange requires signatures."""
    if (await client.queries.signing()).required:
        keys = await replica_keys_of(client)
        replace(folder / FILE, encode_replica_keys(keys, read_restore(folder / FILE)))
