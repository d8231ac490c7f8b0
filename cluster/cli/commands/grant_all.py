"""`quorumbook keys grant-all`: give the programs of a new exchange their roles."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.own_keys import REPORT
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.operations.deploy.play import prepare_play
from quorumbook.cluster.operations.machines.roles import Roles, read_roles, write_roles
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.runtime.venue.roles import grant_role, record_replica_keys
from quorumbook.node.domain.terms import Role


@click.command("grant-all", short_help="grant the roles that `create` has listed")
@click.argument("reports", nargs=-1, type=REPORT, metavar="[REPORT]...")
@data_option
@prints_result
def grant_all(reports: tuple[Path, ...], *, data: Path) -> Result:
    """Give each key in roles.toml its role. It may be run again: a revoked key stays revoked.

    `quorumbook create --url` writes the file. It has the public keys of the other machines. After
    `create --own-keys`, name the files that `keys init-all` has printed there, all at once.

    Example: quorumbook keys grant-all reports/*.json
    """
    with failures_explained():
        roles = _completed(data, reports)
        for grant in roles.keys.values():
            grant_role(data, Role[grant.role.upper()], bytes.fromhex(grant.public_key))
        record_replica_keys(data)
        if roles.play:
            replace(data / CURRENCY_FILE, prepare_play(data, roles.play).encode())
        known = {one.public_key: one for one in read(data, lambda client: client.queries.keys())}
    keys = {name: known[bytes.fromhex(grant.public_key)] for name, grant in roles.keys.items()}
    rows = [
        (name, Role(key.role).name.lower(), key.number, bool(key.revoked))
        for name, key in keys.items()
    ]
    columns = ("name", "role", "key", "revoked")
    wallets = [(name, one) for name, one in roles.others.items() if one.startswith("0x")]
    return Result(
        [dict(zip(columns, row, strict=True)) for row in rows],
        Table(columns, rows),
        *[Table(("wallet", "address"), wallets)] * bool(wallets),
        *[f"copy {data} into the safe now: it has the public keys"] * bool(reports),
    )


def _completed(data: Path, reports: tuple[Path, ...]) -> Roles:
    """Return roles.toml, once it has the keys of all machines."""
    from quorumbook.cluster.operations.machines.reports import read_report, with_reports

    roles = read_roles(data)
    if not (reports or roles.awaited):
        return roles
    cluster_id = open_deployment(data).cluster_id
    with locked(data):
        roles = with_reports(read_roles(data), [read_report(one, cluster_id) for one in reports])
        write_roles(data, roles)
    return roles
