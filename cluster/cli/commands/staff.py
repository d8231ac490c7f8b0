"""`quorumbook staff`: the people who run markets without an operator's key."""

import secrets
from contextlib import closing
from pathlib import Path
from typing import Final

import click
import msgspec

from quorumbook.client import Client, ClientError
from quorumbook.client.history.database import POSTGRESQL, open_database
from quorumbook.client.record_types.staff_records import StaffLimitsRecord, StaffMemberRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.office_work import at_office
from quorumbook.cluster.cli.commands.options.subjects import public_key
from quorumbook.cluster.cli.commands.options.values import USDC
from quorumbook.cluster.cli.commands.reporting.currency import currency, money
from quorumbook.cluster.cli.commands.reporting.failures import WrongInputError, failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.operations.machines.database_roles import (
    READER,
    STAFF,
    address_of,
    renew_login,
)
from quorumbook.cluster.operations.machines.own_keys import verifier_of
from quorumbook.cluster.runtime.local.deployment import ensure_key, holds_cluster, open_deployment
from quorumbook.cluster.runtime.local.own_key import STAFF_KEY
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.staff_folder import Access, decode_access, write_folder
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.parsing.titles import name_key
from quorumbook.cluster.runtime.parsing.typed_names import plain_name
from quorumbook.cluster.services.markets.life.people import acts_of
from quorumbook.cluster.services.web.users.installation import catalogue_address
from quorumbook.node.domain.identifiers import ADDRESS_SIZE, NAME_SIZE
from quorumbook.node.domain.records import MOST_STAFF_ACTS
from quorumbook.node.domain.terms import Scope

_FILE: Final = click.Path(dir_okay=False, path_type=Path)


@click.group("staff", short_help="appoint and stop market staff, set their limits")
def command() -> None:
    """Appoint people who list and decide markets, and have no power over keys, limits or the vault.

    Example: quorumbook staff list
    """


@command.command("access", short_help="write the file with which staff connect")
@click.argument("file", type=_FILE)
@click.option("--readers", is_flag=True, help="For support and finance: a login that only reads.")
@data_option
@prints_result
def write_access(file: Path, *, readers: bool, data: Path) -> Result:
    """Write FILE for all members of staff: the nodes' addresses, and a login for the catalogue.

    Hand it over in private. With PostgreSQL, each run sets a new password, so that earlier files
    of the same kind stop working. SQLite serves only staff who work on this machine.

    Example: quorumbook staff access staff-access.json
    """
    with failures_explained(ClientError):
        deployment, database = open_deployment(data), catalogue_address(data)
        authorities, password = deployment.client_authorities(), secrets.token_hex(24)
        is_server, role = database.startswith(POSTGRESQL), READER if readers else STAFF
        access = Access(
            deployment.cluster_id,
            [member.client for member in deployment.members],
            authorities.read_text() if authorities else "",
            address_of(database, role, password) if is_server else str(Path(database).absolute()),
            currency(),
            is_for_readers=readers,
        )
        replace(file, msgspec.json.encode(access))  # First, so that no password is lost.
        if is_server:
            with closing(open_database(database, create=False)) as operator:
                renew_login(operator, role, verifier_of(password))
    return Result({"file": str(file)}, f"each person runs: quorumbook staff init {file.name}")


@command.command("init", short_help="set up your own computer, and create your key")
@click.argument("file", type=_FILE)
@data_option
@prints_result
def init(file: Path, *, data: Path) -> Result:
    """Set up the folder --data from FILE, which an operator has written with `staff access`.

    It creates your key, which never leaves this computer, and prints its public part. With a newer
    FILE, run it again: the key stays.

    Example: quorumbook staff init staff-access.json
    """
    with failures_explained():
        if holds_cluster(data):
            raise WrongInputError(f"{data} holds a cluster: give --data a folder of your own")
        write_folder(data, access := decode_access(file))
        public = bytes(ensure_key(data / STAFF_KEY).verify_key).hex()
    appoint = f'quorumbook staff appoint "YOUR NAME" {public}'
    if access.is_for_readers:
        appoint = f"quorumbook keys grant {public} reader"
    return Result({"public_key": public}, f"unless you are appointed, an operator runs: {appoint}")


@command.command("appoint", short_help="give a person's key the role of staff")
@click.argument("name")
@click.argument("key")
@data_option
@prints_result
def appoint(name: str, key: str, *, data: Path) -> Result:
    """Appoint the person NAME, whose `staff init` has printed the public KEY. It takes a quorum.

    Ask the person for the key yourself. Whoever holds two keys of staff needs no second person.

    Example: quorumbook staff appoint "Night shift" KEY
    """
    name, public = plain_name(name), public_key(data, key)
    if not 0 < len(name.encode()) <= NAME_SIZE:
        raise click.UsageError(f"NAME has 1 to {NAME_SIZE} bytes")
    number = trade(data, lambda client: client.admin.appoint_staff(public, name)).result
    return Result({"name": name, "key": number}, f"{name} is a member of staff, with key {number}")


@command.command("stop", short_help="stop a person's key at once")
@click.argument("name")
@data_option
@prints_result
def stop(name: str, *, data: Path) -> Result:
    """Stop the key of NAME, or the key with that number. Any one operator may.

    Its votes end, and no result that it has given becomes final any more.

    Example: quorumbook staff stop "Night shift"
    """
    member = _member(data, name)
    trade(data, lambda client: client.accounts.activate_kill_switch(Scope.KEY, member.key))
    return Result(_as_dict(member._replace(stopped=True)), f"the key of {member.name} is stopped")


@command.command("remove", short_help="end a person's key for good")
@click.argument("name")
@data_option
@prints_result
def remove(name: str, *, data: Path) -> Result:
    """End the key of NAME, or the key with that number. It takes a quorum.

    Example: quorumbook staff remove "Night shift"
    """
    member = _member(data, name)
    trade(data, lambda client: client.admin.revoke_key(member.public_key))
    return Result(
        _as_dict(member._replace(revoked=True)),
        f"the key of {member.name} has ended; `quorumbook staff access` replaces the database's "
        "password",
    )


@command.command("limits", short_help="show or set what staff may do in 24 hours")
@click.option("--collateral", type=USDC, help="The money in the markets that they may decide.")
@click.option("--maker-budget", type=USDC, help="What the maker may lose in the markets they fund.")
@data_option
@prints_result
def limits(*, collateral: int | None, maker_budget: int | None, data: Path) -> Result:
    """Show the limits of all staff together for any 24 hours, or set them, which takes a quorum.

    Both are 0 at first.

    Example: quorumbook staff limits --collateral 20000 --maker-budget 2000
    """

    async def change(client: Client) -> StaffLimitsRecord:
        old = await client.queries.staff_limits()
        await client.admin.set_staff_limits(
            collateral=old.collateral if collateral is None else collateral,
            maker_budget=old.maker_budget if maker_budget is None else maker_budget,
        )
        return await client.queries.staff_limits()

    if collateral is None and maker_budget is None:
        found = read(data, lambda client: client.queries.staff_limits())
    else:
        found = trade(data, change)
    lines = _lines_about_maker(data) if maker_budget else []
    return Result(
        {f"{name}_micro_usdc": amount for name, amount in found._asdict().items()},
        f"in 24 hours, staff have decided {money(found.decided)} of {money(found.collateral)}",
        f"they have given the maker {money(found.funded)} of {money(found.maker_budget)}",
        *lines,
    )


def _lines_about_maker(data: Path) -> list[str]:
    """Start the maker that staff can now fund, or say how to get one."""
    from quorumbook.cluster.operations.deploy.maker import ensure_maker

    with failures_explained(ClientError):
        lines = ensure_maker(data.absolute())
    if not any(read(data, lambda client: client.queries.maker()).address):
        lines.append("there is no market maker yet: apply the public file with `maker` in [hosts]")
    return lines


@command.command("maker", short_help="name the market maker that staff can fund")
@click.argument("address")
@data_option
@prints_result
def name_maker(address: str, *, data: Path) -> Result:
    """Name the wallet ADDRESS as the exchange's market maker. It takes a quorum.

    `up` and `launch` do that for the maker that they start.

    Example: quorumbook staff maker 0x1111111111111111111111111111111111111111
    """
    try:
        wallet = bytes.fromhex(address.strip().removeprefix("0x"))
    except ValueError:
        wallet = b""
    if len(wallet) != ADDRESS_SIZE:
        raise click.UsageError("ADDRESS is 0x and 40 hexadecimal digits")
    trade(data, lambda client: client.admin.set_maker(wallet))
    return Result({"address": f"0x{wallet.hex()}"}, f"0x{wallet.hex()} is the exchange's maker")


@command.command("list", short_help="show the members of staff")
@data_option
@prints_result
def list_staff(*, data: Path) -> Result:
    """Show everybody who was ever appointed.

    Example: quorumbook staff list
    """
    members = read(data, lambda client: client.queries.staff_members())
    rows = [(member.key, member.name, _state(member)) for member in members]
    return Result(map(_as_dict, members), Table(("key", "name", "state"), rows))


@command.command("log", short_help="show who has done what")
@click.option(
    "--last", type=click.IntRange(1, MOST_STAFF_ACTS), default=50, show_default=True, help="Acts."
)
@data_option
@prints_result
def log(*, last: int, data: Path) -> Result:
    """Show the last acts of staff, the oldest first. Older ones are in the nodes' audit logs.

    Example: quorumbook staff log --last 200
    """
    acts = at_office(data, lambda office: acts_of(office, last), sends=False)
    rows = [
        (
            at_text(act.at_ns),
            " and ".join(act.people),
            act.deed + f" ({act.times} times)" * (act.times > 1),
            f"{act.event}: {act.event_name}",
            act.market or "-",
        )
        for act in acts
    ]
    columns = ("time", "who", "what", "event", "market")
    return Result([act._asdict() for act in acts], Table(columns, rows))


def _member(data: Path, name: str) -> StaffMemberRecord:
    members = read(data, lambda client: client.queries.staff_members())
    found = [
        member
        for member in members
        if not member.revoked and name_key(name) in {name_key(member.name), str(member.key)}
    ]
    if len(found) != 1:
        count = "several members of staff are" if found else "no member of staff is"
        raise WrongInputError(f"{count} called {name!r}; `quorumbook staff list` shows their keys")
    return found[0]


def _state(member: StaffMemberRecord) -> str:
    return "removed" if member.revoked else "stopped" if member.stopped else "active"


def _as_dict(member: StaffMemberRecord) -> dict[str, object]:
    identity = {"key": member.key, "name": member.name, "public_key": member.public_key.hex()}
    return {**identity, "state": _state(member)}
