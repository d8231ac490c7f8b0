"""`quorumbook keys grant-all`: give the programs of a new exchange their roles."""

from pathlib import Path

import click

from quorumbook.cluster.commands.options.data_folder import data_option
from quorumbook.cluster.commands.reporting.failures import failures_explained
from quorumbook.cluster.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.machines.roles import read_grants
from quorumbook.cluster.venue.clients import read
from quorumbook.cluster.venue.roles import grant_role
from quorumbook.node.domain.terms import Role


@click.command("grant-all", short_help="grant the roles that `create` has listed")
@data_option
@prints_result
def grant_all(*, data: Path) -> Result:
    """Give each key in roles.toml its role. It may be run again: a revoked key stays revoked.

    `quorumbook create --url` writes the file. It has the public keys of the other machines.

    Example: quorumbook keys grant-all
    """
    with failures_explained():
        grants = read_grants(data)
        for grant in grants.values():
            grant_role(data, Role[grant.role.upper()], bytes.fromhex(grant.public_key))
        known = {one.public_key: one for one in read(data, lambda client: client.queries.keys())}
    keys = {name: known[bytes.fromhex(grant.public_key)] for name, grant in grants.items()}
    rows = [
        (name, Role(key.role).name.lower(), key.number, bool(key.revoked))
        for name, key in keys.items()
    ]
    columns = ("name", "role", "key", "revoked")
    return Result([dict(zip(columns, row, strict=True)) for row in rows], Table(columns, rows))
