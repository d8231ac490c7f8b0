"""The resolvers of a cluster on this machine.

DATA/resolver-N/   the process's log
DATA/keys/         resolver-N.key
"""

from typing import Final

from quorumbook.cluster.operations.deploy.programs import RESOLVER
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.sources import check_readable, source_tables
from quorumbook.cluster.services.markets.source import require_test_money
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Role

COUNT: Final = 3
"""With the usual quorum of two, one may fail."""
COUNT_MAX: Final = 9
"""The next port would be one of the web process's."""


def start_resolvers(deployment: Deployment, file: MarketsFile) -> list[str]:
    """Start resolvers if the file has a source for them; return lines for the user.

    Raises DeploymentError.
    """
    root, vault = deployment.root, bound_vault(deployment.root)
    if not check_sources(file, vault.chain_id if vault and not vault.usdc else None):
        return []
    limits = read(root, lambda client: client.queries.status()).limits
    quorum = quorum_of(file, limits[Limit.RESOLVER_QUORUM])
    names = [f"resolver-{number + 1}" for number in range(min(COUNT_MAX, max(COUNT, quorum)))]
    for number, name in enumerate(names, 1):
        grant_role(root, Role.RESOLVER, bytes(ensure_key(deployment.key_file(name)).verify_key))
        start_program(deployment, RESOLVER, n=number, markets=file.path)
    return [f"a quorum of {quorum} needs more resolvers than these"] * (quorum > len(names))


def check_sources(file: MarketsFile, real_chain: int | None, *, reads_here: bool = True) -> bool:
    """Return whether a file has sources for resolvers. Raises MarketsFileError if one cannot serve.

    `real_chain` is the ID of the vault's chain, if the money is real. `reads_here` says that
    this machine must have what the sources need.
    """
    if reads_here:
        check_readable(file)
    tables = source_tables(file)
    try:
        for table in tables:
            require_test_money(table, real_chain)
    except ValueError as error:
        raise MarketsFileError(f"{file.path}: {error}") from error
    return bool(tables or file.matches)


def quorum_of(file: MarketsFile, least: int) -> int:
    """Return the largest quorum that a market of the file needs."""
    rows = (one.terms.quorum for event in file.events for one in event.markets if one.rule)
    return max([least, *rows, *(one.terms.quorum for one in file.templates)])
