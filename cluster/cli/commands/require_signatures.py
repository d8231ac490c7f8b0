"""`quorumbook require-signatures`: from now on, every node verifies who has sent a command."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.roles import record_replica_keys, require_signatures


@click.command("require-signatures", short_help="require a signature on every command")
@click.option("--show", is_flag=True, help="Only show whether signatures are required.")
@data_option
@prints_result
def command(*, show: bool, data: Path) -> Result:
    """Vote to require a signature on every command. This cannot be undone.

    Then a thief on a node's machine cannot send commands in the name of others. Programs of this
    version sign by themselves. Older ones can only read, so upgrade all of them first.

    The exchange must be protected, and a quorum of operators must run this command. Once the
    switch is on, it saves the replica keys in the cluster's folder, for the safe.

    Example: quorumbook require-signatures
    """
    if not show:
        trade(data, require_signatures)
        with failures_explained():
            record_replica_keys(data)
    signing = read(data, lambda client: client.queries.signing())
    text = "commands need no signature"
    if signing.required:
        text = f"every command must be signed, since {at_text(signing.since_ns)}"
    return Result({"required": signing.required, "since_index": signing.since_index}, text)
