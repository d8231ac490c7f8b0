"""What `launch`, `restore` and `apply` share: an operator leads the servers through a procedure."""

import dataclasses
import os
import ssl
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.options.launch_options import follow, mistakes_listed
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.runtime.local.signals import end_on_sigterm
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.leading import Request
    from quorumbook.cluster.operations.launch.messages import Agreement

anew_option: Final = click.option(
    "--anew", is_flag=True, help="Begin again. The earlier invitations stop counting."
)
certificate_option: Final = click.option(
    "--certificate",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="On the proxy's server: a PEM file with its key and certificates. By default it obtains "
    "its own.",
)


def lead_here(
    file: Path,
    operator: Operator,
    request: Request,
    certificate: Path | None = None,
    servers_safe: Path | None = None,
) -> Agreement:
    """Lead a procedure to its end. If the exchange has only one server, this machine joins it."""
    from quorumbook.cluster.operations.launch.joining import Options
    from quorumbook.cluster.operations.launch.leading import lead
    from quorumbook.cluster.operations.launch.machine import Machine
    from quorumbook.cluster.operations.launch.one_server import with_own_server
    from quorumbook.cluster.operations.launch.operator_folder import completed_text, old_safe
    from quorumbook.cluster.operations.public_file.exchange_file import parse_exchange

    end_on_sigterm()  # A closed terminal must not leave the invitations unencrypted.
    with mistakes_listed():
        old_safe(operator)  # It has the key with which the file is completed.
        exchange = parse_exchange(completed_text(file, operator.data), str(file))
        options = Options(read_certificate(certificate))
    procedure = lead(file, operator, request)
    if exchange.is_on_one_server:
        if os.geteuid():
            raise click.ClickException("run it as root, on the exchange's server")
        person = dataclasses.replace(operator.person, safe=servers_safe)
        procedure = with_own_server(procedure, operator.data, Machine(), person, options)
    elif certificate or servers_safe:
        raise click.UsageError("give a server's certificate and safe to `join`, on that server")
    return follow(procedure)


def unfinished_error(left: Mapping[str, str], procedure: str) -> VotesMissingError:
    """Print what is left to do, and return the error that ends the command with code 3."""
    from quorumbook.cluster.operations.launch.changes.unfinished import CHECKED

    print_lines(*(f"{name}: {text}" for name, text in left.items()), err=True)
    people = ",".join(name for name in left if name not in CHECKED)
    advice = f", and add --done {people} once done" * bool(people)
    return VotesMissingError(
        f"the servers run as the file says, but {procedure} is unfinished: {', '.join(left)}. "
        f"Repeat this command later{advice}",
        (),
    )


def read_certificate(file: Path | None) -> bytes:
    """Return the proxy's key and certificates, if a file is named. Raises DeploymentError."""
    if file is None:
        return b""
    try:
        # With an empty password, an encrypted key fails instead of asking for one.
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(file, password="")
    except ssl.SSLError:
        raise DeploymentError(
            f"{file} must have a certificate and its key without a password, as "
            "PEM: cat fullchain.pem privkey.pem"
        ) from None
    return file.read_bytes()
