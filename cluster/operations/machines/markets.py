"""Which programs a markets file needs on the machines, and which files they read."""

import os
from collections import Counter
from pathlib import Path

from quorumbook.cluster.operations.deploy.programs import MAKER, RESOLVER, SCHEDULER
from quorumbook.cluster.operations.deploy.resolvers import (
    COUNT,
    COUNT_MAX,
    check_sources,
    quorum_of,
)
from quorumbook.cluster.operations.machines import roles
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import genesis_limits
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.maker.wallet import maker_address
from quorumbook.cluster.services.markets.pictures import load_picture
from quorumbook.node.domain.limits import Limit


def place_markets(markets: MarketsFile, file: ExchangeFile) -> dict[str, tuple[str, ...]]:
    """Return the hosts of scheduler, resolvers and maker. By default, they are the recorder's.

    Raises DeploymentError for a host of a program that the markets do not need.
    """
    hosts, real_chain = file.hosts, file.vault.chain_id if file.has_real_money else None
    has_sources = check_sources(markets, real_chain, reads_here=False)
    least = genesis_limits(file.profile, file.limits)[Limit.RESOLVER_QUORUM]
    quorum, placed = quorum_of(markets, least), {}
    for kind, count, what in (
        (SCHEDULER, bool(markets.templates), "[[series]] or [[matches]]"),
        (MAKER, bool(hosts.maker or cash_needed(markets)), "`liquidity`"),
        (RESOLVER, has_sources * max(COUNT, quorum), "source that resolvers read"),
    ):
        if hosts.of(kind.host_key) and not count:
            raise DeploymentError(
                f"delete `{kind.host_key}` under [hosts]: the markets file has no {what}"
            )
        placed[kind.name] = hosts.of(kind.host_key) or (hosts.recorder,) * count
    resolvers = placed[RESOLVER.name]
    if resolvers and not quorum <= len(resolvers) <= COUNT_MAX:
        raise DeploymentError(f"the quorum is {quorum}: name {quorum} to {COUNT_MAX} `resolvers`")
    for host, count in Counter(resolvers if file.has_vault else ()).items():
        if count >= least:
            raise DeploymentError(
                f"{host} would have a quorum of resolvers, and could decide results alone. Name "
                "three different machines as `resolvers` under [hosts]"
            )
    return placed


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
