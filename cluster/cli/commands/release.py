"""`quorumbook release`: operators sign the version that their machines will run."""

import time
from contextlib import suppress
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.public_file.exchange_file import FILE, read_exchange
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.cluster.operations.releases.quorum import refresh_quorum, stored_quorum
from quorumbook.cluster.operations.releases.signing import VALID_DAYS, sign_release
from quorumbook.cluster.releases.installing import InstallError, commit_of, hash_of, pack
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import OPERATOR

_CHECKOUT = click.Path(exists=True, file_okay=False, path_type=Path)


@click.group("release", short_help="sign the version that machines upgrade to")
def command() -> None:
    """Sign and show releases. A release is one commit, with the hashes of all its packages.

    Example: quorumbook release show
    """


@command.command("sign", short_help="make or sign a release's file")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option("--source", type=_CHECKOUT, required=True, help="Your own checkout of the commit.")
@data_option
@prints_result
def sign(file: Path, *, source: Path, data: Path) -> Result:
    """Sign the commit in --source for this exchange, as an operator.

    The first operator's run writes FILE. Each further run signs it, if it has exactly the files of
    that operator's own checkout.

    Example: quorumbook release sign next.release --source source
    """
    with failures_explained(InstallError):
        deployment = open_deployment(data)
        if not (data / FILE).exists():
            raise DeploymentError(
                f"there is no {data / FILE}: name an operator's folder with --data"
            )
        exchange, archive = read_exchange(data / FILE), pack(source)
        key, now = deployment.operator_key(), time.time_ns()
        release = sign_release(file, archive, exchange, deployment.cluster_id, key, now)
        with suppress(DeploymentError):  # A release may be the repair of an outage.
            refresh_quorum(data, data, OPERATOR)
        quorum = stored_quorum(data)
    signers, commit = release.signers(exchange, quorum.revoked), commit_of(archive)
    return Result(
        {"release": release.statement.release, "commit": commit, "signers": signers},
        f"{file} has commit {commit} for {exchange.url}, signed by {' and '.join(signers)}",
        "send it to another operator, who runs the same command"
        if len(signers) < quorum.needed(exchange)
        else f"within {VALID_DAYS} days, run on each machine: quorumbook upgrade {file.name}",
    )


@command.command("show", short_help="print a release's hash")
@click.option("--source", type=_CHECKOUT, help="Show this checkout's release instead.")
@prints_result
def show(*, source: Path | None) -> Result:
    """Print the line of exchange.toml that names the release of this program.

    Example: quorumbook release show
    """
    with failures_explained(InstallError):
        if not (release := hash_of(pack(source)) if source else own_release()):
            raise DeploymentError("this program was not installed as a release: give --source")
    return Result({"release": release}, f'release = "{release}"')
