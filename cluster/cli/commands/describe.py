"""`quorumbook describe`: an exchange that runs writes its own public file."""

from pathlib import Path

import click
import msgspec

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import block_option, rpc_option
from quorumbook.cluster.operations.public_file.exchange_file import (
    FILE,
    exchange_text,
    read_exchange,
)
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.cluster.runtime.local.secret_files import create
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.chain_providers import are_providers

_NO_RELEASE = "0" * 64
"""The first `upgrade RELEASE` replaces it."""


@click.command("describe", short_help="write the public file of an exchange that runs")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option(
    "--machines",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="A copy of the folder machines/ that `create` wrote. Default: the one in --data.",
)
@rpc_option
@block_option
@data_option
@prints_result
def command(
    file: Path, *, machines: Path | None, rpc: str | None, block: int, data: Path
) -> Result:
    """Write the new FILE, with the nodes, operators, limits and vault that the exchange has now.

    An operator runs it. The other hosts come from the folder's exchange.toml, or else from the
    folders that `create` wrote.

    Example: quorumbook describe exchange.toml
    """
    from quorumbook.cluster.operations.public_file.describing import as_it_runs, from_folders
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError
    from quorumbook.contracts.deploy import FAILURES

    with failures_explained(ChainError, *FAILURES):
        if file.exists():
            raise DeploymentError(f"{file} exists already: name a new file")
        if (data / FILE).exists() and not machines:
            known = read_exchange(data / FILE)
        else:
            known = from_folders(data, machines or data / "machines")
        if not rpc or not are_providers(rpc):
            raise DeploymentError("set QUORUMBOOK_RPC to the https:// addresses of your providers")
        known = msgspec.structs.replace(
            known, release=known.release or own_release() or _NO_RELEASE
        )
        create(file, exchange_text(as_it_runs(known, data, rpc, block)).encode())
        file.chmod(0o644)
        written = read_exchange(file)  # It names what the exchange lacks, such as a third operator.
    return Result(
        {"file": str(file), "exchange": msgspec.to_builtins(written)},
        f"wrote {file}. A quorum of these keys signs a release. Ask whose each one is:",
        *(f"{name} {key}" for name, key in written.operators.items()),
    )
