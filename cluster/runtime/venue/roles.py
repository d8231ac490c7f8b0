"""Roles for the programs that `quorumbook up` starts, and the operators of `up --kind real`.

DATA/keys/   operator-2.key and operator-3.key, which vote together with DATA/operator.key
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from pathlib import Path
from typing import Final

from quorumbook.client import Client
from quorumbook.client.record_types.key_records import KeyRecord, ProtectionRecord
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    ensure_key,
    open_deployment,
    read_key,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError
from quorumbook.cluster.runtime.venue.clients import OPERATOR, read, trade
from quorumbook.cluster.runtime.venue.replica_keys import save_replica_keys
from quorumbook.node.domain.terms import Role

OTHER_OPERATORS: Final = ("operator-2", "operator-3")
_ASK_SECONDS: Final = 0.1


async def protection_of(client: Client) -> ProtectionRecord:
    """Return the exchange's protection."""
    return await client.queries.protection()


def is_staff(client: Client) -> bool:
    """Return whether an open client has the key of a member of staff."""
    return client.session.role == Role.STAFF


async def await_complete(client: Client) -> None:
    """Wait until a protected exchange has revoked the keys that operators had granted."""
    while not (await client.queries.protection()).complete:  # noqa: ASYNC110 - another process
        await asyncio.sleep(_ASK_SECONDS)


async def require_signatures(client: Client) -> None:
    """Vote for signed writes, unless they are required already. Raises DeploymentError."""
    if not (await client.queries.protection()).operators:
        raise DeploymentError("signed commands need a protected exchange: run `quorumbook protect`")
    if not (await client.queries.signing()).required:
        await client.admin.require_signatures()


def grant_role(root: Path, role: Role, public_key: bytes) -> None:
    """Give a program's key a role, unless the exchange knows the key. Raises DeploymentError."""
    if public_key not in _known(root):
        agree(root, lambda client: client.admin.grant_key(role, public_key))


def is_revoked(root: Path, name: str) -> bool:
    """Return whether the key of that name in a cluster's folder is revoked."""
    file = open_deployment(root).key_file(name)
    key = _known(root).get(bytes(read_key(file).verify_key)) if file.exists() else None
    return key is not None and bool(key.revoked)


def protect_cluster(deployment: Deployment, *, signed_commands: bool = False) -> None:
    """Protect a cluster whose three operators are all on this machine, unless it is protected."""
    root = deployment.root
    if not read(root, protection_of).operators:
        for name in OTHER_OPERATORS:
            key = ensure_key(deployment.key_file(name))
            grant_role(root, Role.OPERATOR, bytes(key.verify_key))
        agree(root, lambda client: client.admin.protect(2))
    read(root, await_complete)
    if signed_commands:
        agree(root, require_signatures)
    record_replica_keys(root)


def record_replica_keys(root: Path) -> None:
    """Save the replica keys for the safe, if commands are signed. The file is never removed."""
    read(root, lambda client: save_replica_keys(client, root))


def _known(root: Path) -> dict[bytes, KeyRecord]:
    return {key.public_key: key for key in read(root, lambda client: client.queries.keys())}


def agree[T](root: Path, send: Callable[[Client], Awaitable[T]]) -> T:
    """Send a command as the operator, and as those of `up --kind real` while votes are missing."""
    deployment, known = open_deployment(root), _known(root)
    voters = [OPERATOR]
    for name in OTHER_OPERATORS:
        file = deployment.key_file(name)
        key = known.get(bytes(read_key(file).verify_key)) if file.exists() else None
        if key is not None and key.role == Role.OPERATOR and not key.revoked:
            voters.append(name)
    for name in voters[:-1]:
        with suppress(VotesMissingError):
            return trade(root, send, name)
    return trade(root, send, voters[-1])
