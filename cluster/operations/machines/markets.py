"""Which programs a markets file needs on the machines, and which files they read."""

import os
from collections.abc import Callable
from pathlib import Path

from quorumbook.cluster.operations.deploy.resolvers import (
    COUNT,
    COUNT_MAX,
    check_sources,
    quorum_of,
)
from quorumbook.cluster.operations.machines import roles
from quorumbook.cluster.operations.machines.placement import MarketsPlacement, Vault
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.maker.wallet import maker_address
from quorumbook.cluster.services.markets.pictures import load_picture
from quorumbook.cluster.services.markets.resolvers.sources import CHAINS_VARIABLE
from quorumbook.cluster.services.markets.secret_addresses import SECRET_PREFIX
from quorumbook.contracts.deploy import DEVELOPMENT_CHAINS
from quorumbook.node.domain.genesis import default_limits
from quorumbook.node.domain.limits import Limit


def place_markets(
    file: MarketsFile,
    given: tuple[str, str, tuple[str, ...]],
    default: Callable[[str], str],
    vault: Vault | None,
    *,
    reads_here: bool = True,
) -> MarketsPlacement:
    """Return the hosts of scheduler, maker and resolvers: those `given`, else their `default`.

    Raises DeploymentError for a host of a program that the file does not need.
    """
    scheduler, maker, resolvers = given
    is_real = vault is not None and vault.chain_id not in DEVELOPMENT_CHAINS
    real_chain = vault.chain_id if vault and is_real else None
    has_sources = check_sources(file, real_chain, reads_here=reads_here)
    for option, host, is_needed, what in (
        ("--scheduler", scheduler, file.templates, "[[series]] or [[matches]]"),
        ("--maker", maker, cash_needed(file), "`liquidity`"),
        ("--resolver", resolvers, has_sources, "source that resolvers read"),
    ):
        if host and not is_needed:
            raise DeploymentError(f"{option} is not needed: {file.path} has no {what}")
    quorum = quorum_of(file, default_limits()[Limit.RESOLVER_QUORUM])
    if has_sources and not resolvers:
        resolvers = tuple(default(f"resolver-{n + 1}") for n in range(max(COUNT, quorum)))
    if has_sources and not quorum <= len(resolvers) <= COUNT_MAX:
        raise DeploymentError(
            f"the quorum is {quorum}: give --resolver {quorum} to {COUNT_MAX} times"
        )
    return MarketsPlacement(
        file,
        (scheduler or default("scheduler")) if file.templates else "",
        (maker or default("maker")) if cash_needed(file) else "",
        resolvers,
        {
            name: value.strip()
            for name, value in os.environ.items()
            if name == CHAINS_VARIABLE or name.startswith(SECRET_PREFIX)
        },
    )


def known_maker(root: Path) -> bytes:
    """Return the maker's address, if this is its data folder, an operator's or a web server's."""
    text = roles.read_roles(root).public("maker-wallet") if (root / roles.FILE).exists() else ""
    if not text and (file := root / "web" / "maker.address").exists():
        text = file.read_text().strip()
    return maker_address(root) or bytes.fromhex(text.removeprefix("0x"))


def name_on_machines(file: MarketsFile) -> str:
    """Return the name of a file's copies."""
    return "markets.toml" if file.path.suffix.lower() == ".toml" else "markets.csv"


def pictures_of_series(file: MarketsFile) -> dict[Path, bytes]:
    """Return the pictures that the scheduler loads from files, by their paths from the file."""
    pictures = {}
    for name in [one.texts.picture for one in file.templates]:
        if name and "://" not in name:
            path = Path(os.path.relpath(name, file.path.parent))
            if ".." in path.parts:
                raise DeploymentError(f"move the picture {name} into the folder of {file.path}")
            try:
                pictures[path] = load_picture(name)
            except ValueError as error:
                raise DeploymentError(f"the picture {name}: {error}") from error
    return pictures
