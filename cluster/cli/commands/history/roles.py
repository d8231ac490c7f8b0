"""`quorumbook history roles`: a PostgreSQL role for each program of an existing exchange."""

from pathlib import Path
from urllib.parse import unquote

import click

from quorumbook.client.history.location import VARIABLE, history_address
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.operations.machines.database_roles import (
    address_of,
    new_passwords,
    roles_script,
    split_address,
)
from quorumbook.cluster.runtime.local.secret_files import create, make_folder
from quorumbook.cluster.runtime.output.failure import DeploymentError


@click.command("roles", short_help="write a PostgreSQL role and an address for each program")
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@click.option(
    "--keep-passwords",
    is_flag=True,
    help="Write only roles.sql, which updates the rights of existing roles after an upgrade.",
)
@data_option
@prints_result
def roles(folder: Path, *, data: Path, keep_passwords: bool = False) -> Result:
    """Write roles.sql, and each program's new address of the database, to the new FOLDER.

    It changes nothing: a superuser runs the script. The present login keeps working.
    docs/operate/bare-nodes.md#database-roles has the steps.

    Example: quorumbook history roles new-roles
    """
    with failures_explained():
        address, passwords = history_address(data), {} if keep_passwords else new_passwords()
        parts = split_address(address)
        if not (parts.scheme.startswith("postgres") and parts.username and parts.path.strip("/")):
            raise DeploymentError(
                f"roles need an address like postgresql://OWNER@HOST/DATABASE, in {VARIABLE} or "
                f"in {data}"
            )
        if folder.exists():
            raise DeploymentError(f"{folder} exists, and may have passwords in use: name a new one")
        make_folder(folder)
        create(folder / "roles.sql", roles_script(unquote(parts.username), passwords).encode())
        for program, password in passwords.items():
            line = f"{VARIABLE}={address_of(address, program, password)}\n"
            create(folder / f"{program}.env", line.encode())
    then = "" if keep_passwords else ", and give each program the address in its file"
    return Result(
        {"directory": str(folder), "programs": [*passwords]},
        f"{folder}: run roles.sql as a superuser{then}",
    )
