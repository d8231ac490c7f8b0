"""The part of `doctor` that holds an exchange on a public chain to the rules of `launch`."""

from collections.abc import Iterator
from typing import Final

from msgspec import structs

from quorumbook.cluster.operations.public_file.exchange_file import (
    FILE,
    ExchangeFile,
    read_exchange,
)
from quorumbook.cluster.operations.public_file.file_checks import errors_of
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.limits import Limit

_CHECK: Final = "real money"
_STEPS: Final = "see CHANGELOG.md#what-real-money-needs"


def check_real_money(deployment: Deployment) -> Iterator[Finding]:
    """Yield an error for each thing that `launch` would refuse. Only an operator can tell."""
    root = deployment.root
    if not deployment.is_spread:
        found = "one machine has all nodes and all signers' keys"
        advice = "launch a new exchange, and move the vault: see docs/operate/settlement.md"
        yield Finding(_CHECK, "error", found, advice)
    elif (root / "operator.key").exists():
        yield from _of_public_file(deployment)


def _of_public_file(deployment: Deployment) -> Iterator[Finding]:
    path = deployment.root / FILE
    if not path.exists():
        found = "without a public file, its machines and backups cannot be checked"
        yield Finding(_CHECK, "error", found, "write it with `describe` of 0.8.0")
        return
    try:
        mistakes = list(errors_of(_with_limits_in_force(read_exchange(path), deployment)))
    except DeploymentError as error:
        yield Finding(_CHECK, "error", str(error), _STEPS)
        return
    for name, reason in mistakes:
        yield Finding(_CHECK, "error", f"{name}: {reason}", _STEPS)
    if not mistakes:
        yield Finding(_CHECK, "ok", "it has all that a launch demands")


def _with_limits_in_force(file: ExchangeFile, deployment: Deployment) -> ExchangeFile:
    """Votes may have changed a limit. One that is 0 counts as chosen only if the file names it."""
    now = clients.read(deployment.root, lambda client: client.queries.status()).limits
    named = {limit.name.lower(): now[limit] for limit in Limit}
    limits = {name: value for name, value in named.items() if value or name in file.limits}
    return structs.replace(file, limits=limits)
