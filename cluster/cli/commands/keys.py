"""`quorumbook keys`: keys of clients and nodes, certificates and roles.

All of them are files that only their owner may read.
"""

from pathlib import Path

import click
from nacl.signing import SigningKey

from quorumbook.cluster.cli.commands.node_keys import export, install, make, rotate
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.subjects import public_key
from quorumbook.cluster.cli.commands.options.values import NUMBER, is_key_name
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.approve import approve
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.local.deployment import (
    holds_cluster,
    open_deployment,
    read_key,
    read_public_key,
    write_key,
)
from quorumbook.cluster.runtime.local.passphrases import ask_passphrase
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.config.locked_files import lock_key
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.terms import Role

_ROLES = {role.name.lower(): role for role in Role if role not in {Role.TRADER, Role.STAFF}}
"""A trader's key gets its role with the account, and that of staff with the person's name."""


@click.group(
    "keys",
    short_help="create, show and rotate keys and certificates; grant roles",
)
def command() -> None:
    """Create and show the keys with which clients log in, and grant them roles.

    Also create, show and rotate the certificates of the nodes.

    Example: quorumbook keys init alice
    """


@command.command("init", short_help="create a key")
@click.argument("name")
@click.option(
    "--passphrase",
    is_flag=True,
    help="Encrypt it. Commands ask for the passphrase, or take it from QUORUMBOOK_PASSPHRASE.",
)
@data_option
@prints_result
def init(name: str, *, passphrase: bool = False, data: Path) -> Result:
    """Create a key called NAME in the cluster's folder and print its public key.

    Before a launch, each operator creates the key `operator` in a new folder.

    Example: quorumbook keys init alice
    """
    with failures_explained():
        if name == OPERATOR and holds_cluster(data):
            raise DeploymentError("the operator already has a key; choose another name")
        file = _file_of(name, data)
        key = SigningKey.generate()
        is_asked = passphrase and not file.exists()
        typed = ask_passphrase(str(file), is_new=True) if is_asked else ""
        file.parent.parent.mkdir(parents=True, exist_ok=True)
        make_folder(file.parent)
        try:
            write_key(file, key, typed)
        except FileExistsError:
            raise DeploymentError(f"the key {file} already exists and was not changed") from None
    public = bytes(key.verify_key).hex()
    return Result(
        {"name": name, "file": str(file), "public_key": public}, f"{file}: public key {public}"
    )


@command.command("passphrase", short_help="set or change a key's passphrase")
@click.argument("name", default=OPERATOR)
@data_option
@prints_result
def set_passphrase(name: str, *, data: Path) -> Result:
    """Encrypt the key NAME, by default the operator's, with a new passphrase.

    It is for people's keys: programs and `autostart` cannot ask for one. Scripts set
    QUORUMBOOK_NEW_PASSPHRASE, and QUORUMBOOK_PASSPHRASE for the old one.

    Example: quorumbook keys passphrase operator
    """
    with failures_explained():
        file = _file_of(name, data).resolve()
        key = read_key(file)
        typed = ask_passphrase(str(file), is_new=True, variable="QUORUMBOOK_NEW_PASSPHRASE")
        replace(file, lock_key(key, typed))
    return Result(
        {"name": name, "file": str(file)}, f"{file} has a new passphrase; replace its copies, too"
    )


def _file_of(name: str, data: Path) -> Path:
    if not is_key_name(name):
        raise DeploymentError(f"{name!r} is not a name of letters, digits, '-' and '_'")
    return data / "operator.key" if name == OPERATOR else open_deployment(data).key_file(name)


@command.command("show", short_help="list names and public keys")
@click.option(
    "--certificates",
    is_flag=True,
    help="List the certificates here with expiry dates instead.",
)
@data_option
@prints_result
def show(*, certificates: bool, data: Path) -> Result:
    """List the names and public keys in the cluster's folder. Secrets are never printed.

    Example: quorumbook keys show --certificates
    """
    if certificates:
        return _show_certificates(data)
    with failures_explained():
        keys = _in_folder(data)
    columns = ("name", "public_key", "file")
    return Result(
        [dict(zip(columns, key, strict=True)) for key in keys],
        Table(("name", "public key", "file"), keys),
    )


@command.command("roles", short_help="list keys with a role")
@data_option
@prints_result
def roles(*, data: Path) -> Result:
    """List the keys that have a role at the venue, with their numbers.

    `quorumbook account keys` lists the keys of an account.

    Example: quorumbook keys roles
    """
    found = read(data, lambda client: client.queries.keys())
    names = {public: name for name, public, _ in _in_folder(data)}
    rows = [
        {
            "key": one.number,
            "role": Role(one.role).name.lower(),
            "name": names.get(one.public_key.hex(), ""),
            "public_key": one.public_key.hex(),
            "revoked": bool(one.revoked),
        }
        for one in found
    ]
    columns = ("key", "role", "name", "public key", "revoked")
    return Result(rows, Table(columns, [tuple(row.values()) for row in rows]))


@command.command("register", short_help="let a key use an account")
@click.argument("name")
@click.option(
    "--wallet",
    type=click.Path(path_type=Path),
    required=True,
    help="File with the private key of the address that owns the account: 64 hexadecimal digits.",
)
@click.option(
    "--rights",
    type=click.Choice([right.name.lower() for right in Rights]),
    default="trade",
    show_default=True,
    help="Each right includes those before it; `revoked` revokes the key.",
)
@click.option(
    "--days",
    type=click.IntRange(1, 3_650),
    default=30,
    show_default=True,
    help="Days until the key expires.",
)
@click.option("--account", type=NUMBER, help="Restrict the key to this subaccount.")
@click.option(
    "--nonce",
    type=click.IntRange(1, 2**63 - 1),
    help="A number above all that the wallet has signed before. Default: the time in ns. Set "
    "it if the venue answers NONCE_USED, because a clock was ahead earlier.",
)
@data_option
@prints_result
def register(
    name: str,
    wallet: Path,
    rights: str,
    days: int,
    account: int | None,
    nonce: int | None,
    *,
    data: Path,
) -> Result:
    """Let the key NAME use an account, with a signature of its owner's wallet.

    This needs no operator. The key is created if it does not exist. The latest signature replaces
    earlier ones.

    Example: quorumbook keys register laptop --wallet alice-wallet.key
    """
    from quorumbook.client import ClientError
    from quorumbook.cluster.services.settlement.procedures.wallet_registration import KeyOptions
    from quorumbook.cluster.services.settlement.procedures.wallet_registration import (
        register as register_key,
    )

    with failures_explained(ClientError):
        if name == OPERATOR or not is_key_name(name):
            raise DeploymentError(f"{name!r} is not a valid name for an account's key")
        wish = KeyOptions(Rights[rights.upper()], days, account or 0, nonce or 0)
        done = register_key(data, name, wallet, wish)
    return Result(
        {"name": name, "rights": rights, **done._asdict()},
        f"{name} has the right to {rights}" if wish.rights else f"{name} is revoked",
    )


for _other in (approve, make, rotate, export, install):
    command.add_command(_other)


@command.command("grant", short_help="give a key a role")
@click.argument("name")
@click.argument("role", type=click.Choice(sorted(_ROLES)))
@data_option
@prints_result
def grant(name: str, role: str, *, data: Path) -> Result:
    """Give a key the role ROLE.

    A reader reads everything. A stopper stops trading, and lifts nothing. A creator creates and
    opens markets. A broker trades for accounts. A resolver attests results. A replica is a settler.

    NAME is the name of a key in the cluster's folder, or the 64 hexadecimal digits of a public key.

    Example: quorumbook keys grant oracle resolver
    """
    public = public_key(data, name)
    granted = trade(data, lambda client: client.admin.grant_key(_ROLES[role], public))
    words = {"name": name, "role": role, "key": granted.result}
    index = granted.log_index
    return Result(
        {**words, "log_index": granted.log_index},
        f"{name}, key {granted.result}, has the role {role} as of log index {index}",
    )


@command.command("revoke", short_help="revoke a key")
@click.argument("name")
@data_option
@prints_result
def revoke(name: str, *, data: Path) -> Result:
    """Revoke a key. Its file and its open orders stay.

    NAME is the name of a key in the cluster's folder, or the 64 hexadecimal digits of a public key.

    Example: quorumbook keys revoke oracle
    """
    public = public_key(data, name)
    index = trade(data, lambda client: client.admin.revoke_key(public)).log_index
    return Result(
        {"name": name, "revoked": True, "log_index": index},
        f"{name} is revoked as of log index {index}",
    )


def _in_folder(data: Path) -> list[tuple[str, str, str]]:
    """Return the name, public key and file of each key in the cluster's folder."""
    root = data if (data / "operator.key").exists() else open_deployment(data).root
    files = [*root.glob("operator.key"), *sorted((root / "keys").glob("*.key"))]
    return [(file.stem, read_public_key(file).hex(), str(file)) for file in files]


def _show_certificates(data: Path) -> Result:
    from quorumbook.cluster.runtime.local.certificates import Certificates

    with failures_explained():
        deployment = open_deployment(data)
        shown = Certificates(deployment.root, deployment.members).shown()
    rows = [(one.name, one.ends.isoformat(), one.fingerprint, str(one.file)) for one in shown]
    names = ("name", "ends", "fingerprint", "file")
    return Result(
        [dict(zip(names, row, strict=True)) for row in rows],
        Table(("name", "ends", "fingerprint", "file"), rows),
    )
