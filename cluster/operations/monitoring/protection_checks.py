"""Checks whether one stolen key, or one machine with its keys, could take users' money."""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from quorumbook.client import Client
from quorumbook.client.record_types.key_records import KeyRecord
from quorumbook.cluster.operations.monitoring.market_checks import check_minimum_sizes
from quorumbook.cluster.operations.monitoring.signing_checks import Signing, check_signing
from quorumbook.cluster.runtime.local.deployment import Deployment, read_public_key
from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.finding import Finding, Status
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import protection_of
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Role

LEAST_CHALLENGE_SECONDS: Final = 3_600
_CHECK: Final = "protection"


class Protection(NamedTuple):
    """What the checks need to know about an exchange."""

    has_vault: bool
    quorum: int
    challenge_seconds: int
    keys: list[KeyRecord]
    is_signed: bool = False


def check_protection(
    deployment: Deployment,
    *,
    is_development: bool,
    statuses: Sequence[NodeStatus] = (),
    unsafe: Status = "warning",
) -> list[Finding]:
    """Ask the running exchange with this machine's key, and return the findings.

    What lets one thief take the money gets the status `unsafe`.
    """
    root, voters = deployment.root, deployment.voters
    try:
        found = read(root, _ask)
    except DeploymentError as error:
        return [Finding(_CHECK, "warning", f"not checked: {error}", "run it again with --as NAME")]
    replicas = [
        key.public_key for key in found.keys if key.role == Role.REPLICA and not key.revoked
    ]
    voting = [one for one in statuses if one.node in voters]
    signing = Signing(found.is_signed, sorted(replicas), len(voters), voting)
    has_real_money = found.has_vault and not is_development
    more = list(check_signing(root, signing, has_real_money=has_real_money, unsafe=unsafe))
    if not has_real_money:
        state = "protected" if found.quorum else "not protected"
        return [Finding(_CHECK, "ok", f"{state}; no vault holds real money"), *more]
    files = [*root.glob("operator.key"), *root.glob("keys/*.key")]
    try:
        more.append(read(root, check_minimum_sizes))
    except DeploymentError as error:
        more.append(Finding("minimum sizes", "warning", f"not checked: {error}", "run it again"))
    return [*judge(found, {read_public_key(file) for file in files}, unsafe), *more]


async def _ask(client: Client) -> Protection:
    has_vault = await client.vault.state(linearizable=True) is not None
    limits = (await client.queries.status()).limits
    quorum = (await protection_of(client)).operators
    keys, signing = await client.queries.keys(), await client.queries.signing()
    return Protection(has_vault, quorum, limits[Limit.CHALLENGE_SECONDS], keys, signing.required)


def judge(
    found: Protection, keys_here: set[bytes], unsafe: Status = "warning"
) -> Iterator[Finding]:
    """Yield the findings for an exchange with real money, and the public keys on this machine."""
    operators = {
        key.public_key for key in found.keys if key.role == Role.OPERATOR and not key.revoked
    }
    if not found.quorum:
        problem = "one stolen key of a broker or an operator can take any user's cash"
        yield Finding(_CHECK, unsafe, problem, "`quorumbook protect`")
    elif len(operators & keys_here) >= found.quorum:
        problem = f"this machine has the keys of {len(operators & keys_here)} operators"
        yield Finding(_CHECK, unsafe, problem, "keep each operator's key on its own machine")
    elif len(operators) <= found.quorum:
        problem = f"if one of the {len(operators)} operators loses a key, nobody can replace it"
        yield Finding(_CHECK, "warning", problem, "`quorumbook keys grant NAME operator`")
    else:
        yield Finding(_CHECK, "ok", f"{found.quorum} of {len(operators)} operators must agree")
    if found.challenge_seconds < LEAST_CHALLENGE_SECONDS:
        yield Finding(
            "challenge",
            "warning",
            f"a false result is final after {found.challenge_seconds} seconds",
            f"`quorumbook config limit challenge_seconds {LEAST_CHALLENGE_SECONDS}`",
        )
