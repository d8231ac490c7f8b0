"""`quorumbook create`: write the files of a new exchange that runs on several machines."""

from pathlib import Path
from typing import Any, Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.kind_option import kind_option
from quorumbook.cluster.cli.commands.options.placement_options import (
    COMPOSE_NODES,
    PlacementOptions,
    placement_options,
)
from quorumbook.cluster.cli.commands.options.play_options import play_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result
from quorumbook.cluster.operations.deploy.description import Description
from quorumbook.cluster.operations.deploy.kinds import Kind, Traits, require_development_chain
from quorumbook.cluster.operations.deploy.programs import MAKER, PAYER
from quorumbook.cluster.operations.machines.folders import Folders, create_exchange
from quorumbook.cluster.operations.machines.kept_keys import KeptKeys, read_kept_keys
from quorumbook.cluster.operations.machines.placement import (
    MarketsPlacement,
    Placement,
    checked_host,
)
from quorumbook.cluster.operations.machines.signing_record import needs_signatures, record_signing
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    Deployment,
    Plan,
    create_deployment,
    holds_cluster,
)
from quorumbook.cluster.runtime.output.console import print_lines, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.config import profile_names
from quorumbook.contracts.addresses import AddressError

_SIZES: Final = (3, 5)


@click.command("create", short_help="write the files of a new cluster for several machines")
@kind_option(*Kind)
@play_option
@click.option(
    "--host",
    "hosts",
    multiple=True,
    help="For each node, in their order: the name or address at which the others reach it.",
)
@click.option(
    "--base-port",
    type=int,
    default=DEFAULT_BASE_PORT,
    show_default=True,
    help="Node N uses base + 10 N (clients), + 1 (peers) and + 2 (HTTP).",
)
@click.option(
    "--profile",
    type=click.Choice(profile_names()),
    default="production",
    show_default=True,
    help="Configuration profile.",
)
@click.option("--client-tls/--no-client-tls", default=True, help="Require TLS from clients.")
@placement_options
@click.option(
    "--secrets",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    help="Before a restore: the copy of the lost exchange's folder, whose keys are used again.",
)
@data_option
@json_option
def command(
    hosts: tuple[str, ...],
    base_port: int,
    profile: str,
    *,
    kind: Kind | None = None,
    play: str | None = None,
    signed_commands: bool = False,
    client_tls: bool,
    secrets: Path | None,
    data: Path,
    as_json: bool,
    **options: Any,  # noqa: ANN401 - those of PlacementOptions
) -> None:
    """Write the settings, keys and certificates of a new exchange. Start nothing.

    With --url, machines/HOST has all that one machine needs, and the rest stays with the operator.
    Without --own-keys, that includes all keys. docs/exchange/deployment.md has the steps.

    An exchange with a vault on a public chain is made with `quorumbook launch` instead.

    With only --host, there is a folder for each node: copy node-N to machine N, and keep
    operator.key and authority/ where no node runs.

    Example: quorumbook create --host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3 --data new
    """
    given = PlacementOptions.typed(options)
    if bool(hosts) == given.compose:
        raise click.UsageError("give --host for each node, or --compose")
    hosts = hosts or COMPOSE_NODES
    with failures_explained(AddressError):
        if len(hosts) not in _SIZES:
            raise DeploymentError(f"a cluster has 3 or 5 nodes, and {len(hosts)} hosts were given")
        if holds_cluster(data):
            raise DeploymentError(f"there is a cluster in {data} already; choose another --data")
        if given.compose and base_port != DEFAULT_BASE_PORT:
            raise DeploymentError("--base-port does not go with --compose")
        hosts = tuple(map(checked_host, hosts))
        plan = Plan(len(hosts), base_port, profile, client_tls=client_tls, hosts=hosts)
        kept = read_kept_keys(secrets) if secrets and (given.url or given.compose) else KeptKeys()
        if given.chain_id and not kept.roles.keys:  # A lost exchange must be able to come back.
            require_development_chain(given.chain_id)
        play = _kept_currency(kept, kind, play) if kept.roles.keys else play
        asked = Description(plan, kind, given.settlement(), play, signed_commands=signed_commands)
        placement = given.placement(asked)
        if placement is not None:
            is_signed = needs_signatures(placement, kept)
            result = _about_machines(create_exchange(data, plan, placement, kept), placement)
            if is_signed:
                record_signing(data, kept)
            chain_id = placement.vault.chain_id if placement.vault else 0
            for warning in Traits(chain_id=chain_id, has_signed_commands=is_signed).warnings():
                print_lines(warning, err=True)
        elif secrets:
            raise DeploymentError("--secrets needs --url, the address that traders open")
        else:
            result = _about_nodes(create_deployment(data, plan))
    if len(set(hosts)) < len(hosts) and not as_json:
        print_lines("warning: nodes on one machine fail together", err=True)
    result.show(as_json=as_json)


def _kept_currency(kept: KeptKeys, kind: Kind | None, play: str | None) -> str | None:
    """Return the play money of the lost exchange. Raises DeploymentError if options differ."""
    own = kept.roles.play
    if own and (kind not in {None, Kind.PLAY} or play not in {None, "", own}):
        raise DeploymentError(f"the exchange in --secrets has the play money {own} permanently")
    if not own and (kind is Kind.PLAY or play is not None):
        raise DeploymentError("the exchange in --secrets has no play money")
    return own or None


def _record(deployment: Deployment) -> dict[str, object]:
    nodes = {member.number: str(member.client) for member in deployment.members}
    return {"cluster_id": deployment.cluster_id, "nodes": nodes}


def _about_nodes(deployment: Deployment) -> Result:
    lines = [f"copy {deployment.folder(one.number)} to {one.host}" for one in deployment.members]
    return Result(_record(deployment), *lines)


def _about_machines(folders: Folders, placement: Placement) -> Result:
    root, gas = folders.deployment.root, folders.gas_addresses
    lines = [f"{folders.folder(host)}: {', '.join(parts)}" for host, parts in folders.parts.items()]
    lines += [f"send ETH for the gas of settler {number} to {one}" for number, one in gas.items()]
    for kind in (one for one in placement.others if one.name in folders.wallets):
        lines.append(f"send ETH for the gas of the {kind.name} to {folders.wallets[kind.name]}")
    if payer := folders.wallets.get(PAYER.name):
        lines.append(f"send USDC for a few days' rewards to {payer}")
    if markets := placement.markets:
        lines += _about_markets(
            markets, folders, placement.play or "USDC", has_vault=placement.vault is not None
        )
        if shared := sorted({*placement.web} & {markets.maker, *markets.resolvers}):
            lines.append(
                f"warning: a web process shares {shared[0]} with the keys of the market maker or "
                "a resolver; move them with --maker and --resolver"
            )
    if folders.has_own_keys:
        lines.append(
            "on each machine, run install.sh and `quorumbook keys init-all`. Then run `quorumbook "
            "keys grant-all` here with their reports; it shows the wallets that need money"
        )
    lines.append(f"keep a copy of all of {root} in a safe place: a restore needs its keys")
    if placement.play:
        lines.append(
            "run `quorumbook keys grant-all` before you create any account: it gives the exchange "
            f"its play money, {placement.play}. See `quorumbook play --help` for invitations"
        )
    if placement.signed_commands:
        lines.append("signed commands begin when the operators have run `quorumbook protect`")
    record = {"url": placement.url, "machines": dict(folders.parts), "gas_addresses": gas}
    return Result({**_record(folders.deployment), **record, "wallets": folders.wallets}, *lines)


def _about_markets(
    markets: MarketsPlacement, folders: Folders, currency: str, *, has_vault: bool
) -> list[str]:
    lines = [f"note: {note}" for note in markets.file.notes]
    if markets.file.events:
        lines.append(f"once the nodes run: quorumbook market import {markets.file.path}")
    if markets.maker and folders.has_own_keys:
        lines.append(f"the market maker needs a deposit of {usdc(cash_needed(markets.file))} USDC")
    elif markets.maker:
        cash, owner = usdc(cash_needed(markets.file)), folders.wallets[MAKER.name]
        wallet = folders.folder(markets.maker) / MAKER.wallet
        how = (
            "" if has_vault else ", with `quorumbook account create maker --wallet FILE --deposit`"
        )
        lines.append(
            f"deposit {cash} {currency} for the market maker, {owner}{how}. Its key is {wallet}"
        )
    if len(set(markets.resolvers)) < len(markets.resolvers):
        lines.append(
            "warning: whoever controls a machine with several resolvers may decide results alone; "
            "give each its own with --resolver"
        )
    return lines
