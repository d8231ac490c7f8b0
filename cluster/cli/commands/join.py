"""`quorumbook join`: a server becomes part of an exchange."""

import os
from ipaddress import IPv4Address
from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.launch_options import (
    ask_invitation,
    follow,
    person_here,
    safe_option,
)
from quorumbook.cluster.cli.commands.options.leading import certificate_option, read_certificate
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result


@click.command("join", short_help="set up or change this server, by an invitation")
@click.argument("invitation", required=False)
@safe_option
@click.option("--new-keys", is_flag=True, help="After a loss: make the keys that no safe has.")
@certificate_option
@click.option("--no-history", is_flag=True, help="Restore only the web tables of the database.")
@click.option(
    "--new-database",
    is_flag=True,
    help="After the loss of both database servers: restore the database here from the backups.",
)
@click.option(
    "--public-address",
    type=IPv4Address,
    metavar="IP",
    help="This machine's address in the public file, if a cloud translates it to a private one.",
)
@prints_result
def command(
    invitation: str | None,
    *,
    safe: Path | None,
    new_keys: bool,
    certificate: Path | None,
    no_history: bool,
    public_address: IPv4Address | None = None,
    new_database: bool = False,
) -> Result:
    """Make this server's keys, and start its programs once the operators have approved them.

    Run it as root. It shows a fingerprint, which you tell each operator, and writes one file for
    your safe. A server that uses the chain needs QUORUMBOOK_RPC. You may stop the command at any
    time, and repeat it with the same options.

    Paste the invitation when it is asked for. A shell would run commands that are hidden in it, so
    the argument is only for scripts.

    Example: quorumbook join
    """
    from quorumbook.cluster.operations.launch.invitations import parse_invitation
    from quorumbook.cluster.operations.launch.joining import Options, join
    from quorumbook.cluster.operations.launch.machine import Machine

    invitation = invitation or ask_invitation()
    with failures_explained():
        host = parse_invitation(invitation).name
        address = str(public_address or "")
        options = Options(
            read_certificate(certificate), new_keys, not no_history, address, new_database
        )
    if os.geteuid() != 0:
        raise click.ClickException("run it as root: it creates users and starts units")
    agreement = follow(join(invitation, Machine(), person_here(safe), options))
    return Result(
        {"host": host, "fingerprint": agreement.fingerprint, "vault": agreement.vault},
        "this machine has joined, and its units are started",
    )
