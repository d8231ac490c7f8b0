"""`quorumbook resolver`: reads the sources of markets, and attests or disputes their results."""

import asyncio
import os
from pathlib import Path

import click

from quorumbook.client import ClientError
from quorumbook.client.history.location import VARIABLE
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.history.recorder import node_options
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.key_options import role_key_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option

_FILE = click.Path(dir_okay=False, path_type=Path)


@click.group("resolver", short_help="attest the results of markets from their sources")
def command() -> None:
    """Read price feeds and JSON addresses, and attest or dispute the results of markets.

    Example: quorumbook resolver run markets.toml --role-key resolver.key
    """


@command.command("run", short_help="resolve the markets of a file until stopped")
@click.argument("file", type=_FILE)
@role_key_option(required=True, help="A resolver's key. Each needs its own.")
@node_options
@metrics_option
@data_option
@json_option
def run(
    *,
    file: Path,
    key: Path,
    nodes: tuple[Address, ...],
    authorities: Path | None,
    metrics: Address | None,
    data: Path,
    as_json: bool,
) -> None:
    """Resolve each market of FILE that has a source, until stopped.

    It may be killed at any time, and catches up on markets that closed meanwhile. QUORUMBOOK_CHAINS
    has the addresses of chain nodes for Chainlink feeds. With --node or on a machine of its own,
    evidence is saved for the trading page only if QUORUMBOOK_HISTORY names the database.

    Example: quorumbook resolver run markets.toml --role-key resolver.key --node 10.0.0.1:7410
    """
    from quorumbook.cluster.runtime.local.deployment import open_deployment
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.markets.accepted import read_file_in_use
    from quorumbook.cluster.services.markets.resolvers.running import run_resolver
    from quorumbook.cluster.services.web.users.installation import catalogue_address, is_known

    log_to_output(as_json=as_json)
    with failures_explained(ClientError):
        markets = read_file_in_use(data, file)
        exchange = find_source(data, nodes, key, authorities)
        database = os.environ.get(VARIABLE)
        if not nodes:
            # Markets must resolve also on a machine that cannot save their evidence.
            address = catalogue_address(data, writes=False)
            if is_known(address) or not open_deployment(data).is_spread:
                database = address
        asyncio.run(run_resolver(exchange, markets, database, metrics))
