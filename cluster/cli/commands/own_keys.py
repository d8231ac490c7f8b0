"""The commands of `quorumbook keys` for machines that make their own keys."""

import os
from contextlib import closing
from pathlib import Path
from typing import Final

import click
import msgspec

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.machines.database_roles import OWNER, role_name, set_web_password
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError

OWNER_VARIABLE: Final = "QUORUMBOOK_HISTORY"
REPORT: Final = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.command("init-all", short_help="create the keys of this machine's programs")
@click.option(
    "--copy",
    "copies",
    type=click.Path(file_okay=False, path_type=Path),
    required=True,
    help="A folder for your safe. It gets a copy of each key, and keys that it has are used.",
)
@data_option
@json_option
def init_all(*, copies: Path, data: Path, as_json: bool) -> None:
    """Create the keys that `create --own-keys` has listed for this machine, and print a report.

    The report has only public keys: send it to the operator, for `keys grant-all`. The command
    replaces no key, and may be repeated. A second web machine needs the first one's --copy, and a
    restored machine that of the lost one.

    Example: quorumbook keys init-all --copy /root/keys --data /var/lib/quorumbook > report.json
    """
    from quorumbook.cluster.operations.machines.own_keys import make_own_keys, read_own_keys
    from quorumbook.cluster.operations.machines.reports import Report

    del as_json  # The output is always JSON.
    with failures_explained():
        cluster_id, wanted = open_deployment(data).cluster_id, read_own_keys(data)
        if copies.resolve().is_relative_to(data.resolve()):
            raise DeploymentError(f"every program here can read {data}: give --copy another folder")
        with locked(data):
            public = make_own_keys(data, wanted, copies)
    print_json(msgspec.to_builtins(Report(cluster_id, wanted.host, public)))
    if public:
        print_lines(f"move {copies} into a safe: a restore needs these keys", err=True)


@click.command("grant-database", short_help="let the web processes log in to the database")
@click.argument("report", type=REPORT)
@data_option
@prints_result
def grant_database(report: Path, *, data: Path) -> Result:
    """Make PostgreSQL accept the password that a web machine has made. REPORT is that machine's.

    Run it as root on the database's machine, or name the owner's login in QUORUMBOOK_HISTORY. The
    report has a hash of the password. An earlier password stops working.

    Example: quorumbook keys grant-database 10.0.0.4.json --data /var/lib/quorumbook
    """
    from quorumbook.client import ClientError
    from quorumbook.client.history.database import open_database
    from quorumbook.cluster.operations.machines.reports import database_verifier, read_report

    role = role_name("web")
    with failures_explained(ClientError):
        found = read_report(report, open_deployment(data).cluster_id)
        verifier = database_verifier(found)
        with closing(open_database(os.environ.get(OWNER_VARIABLE) or OWNER, create=False)) as owner:
            set_web_password(owner, verifier)
    return Result({"role": role, "host": found.host}, f"{role} has the password of {found.host}")
