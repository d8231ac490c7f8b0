"""Commands that run the payer, and give up on a lost one."""

import asyncio
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client import Client, ClientError
from quorumbook.client.history.location import history_address
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.cli.commands.history.recorder import node_options
from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.rewards.tables import open_tables
from quorumbook.cluster.cli.commands.settlement.vault_options import Access, address, place_options
from quorumbook.cluster.operations.deploy.payer import key_file, maker_file, wallet_file
from quorumbook.cluster.services.rewards import dues
from quorumbook.cluster.services.settlement.bound_vault import bound_vault

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.catalogue.store import Store
    from quorumbook.cluster.services.rewards.running import Payer
    from quorumbook.cluster.services.rewards.status import PayerStatus

_FILE: Final = click.Path(dir_okay=False, path_type=Path)


@click.command("forget", short_help="stop waiting for a wallet whose key is gone")
@click.argument("wallet")
@data_option
@prints_result
def forget(wallet: str, *, data: Path) -> Result:
    """Stop waiting for the unfinished payments of an earlier payer, by the address of its WALLET.

    Do it only if no payer has had that wallet for an hour. Otherwise it may still pay them, too.

    Example: quorumbook rewards forget 0x70997970C51812dc3A010C7d01b50e0d17dc79C8
    """
    owner = address(wallet)
    with open_tables(data) as transaction:
        count = dues.end_pending(transaction, owner, (1 << 63) - 1)
    return Result({"forgotten": count}, f"unfinished payments forgotten: {count:,}")


@click.command("run", short_help="calculate and pay rewards until stopped")
@click.option(
    "--wallet", type=_FILE, help="A key with USDC and ETH. Default: payer/wallet.key in --data."
)
@click.option(
    "--max-gas-price",
    type=Amount("gwei", 10**9, 10**13),
    help="Wait while gas costs more, in gwei.  [default: 1]",
)
@click.option(
    "--role-key", type=_FILE, help="For play money: an operator's key. Default: payer/payer.key."
)
@node_options
@metrics_option
@place_options
@json_option
def run(
    *,
    access: Access,
    wallet: Path | None,
    max_gas_price: int | None,
    role_key: Path | None,
    nodes: tuple[Address, ...],
    authorities: Path | None,
    metrics: Address | None,
    as_json: bool,
) -> None:
    """Run the payer: follow the history, and pay each day's rewards after its end.

    It may be killed at any time, or started twice: everybody is paid once. QUORUMBOOK_HISTORY
    names the database if it is not the one of the cluster in --data.

    Example: quorumbook rewards run --metrics 127.0.0.1:7409
    """
    from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.rewards.play_payer import PlayPayer
    from quorumbook.cluster.services.rewards.running import run_payer
    from quorumbook.cluster.services.rewards.vault_payer import VaultPayer
    from quorumbook.cluster.services.settlement.signers.key_signers import read_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    data = access.data
    if role_key and (wallet or access.vault):
        raise click.UsageError("--role-key is for play money, which has no --wallet and no --vault")

    def make_payer(store: Store, status: PayerStatus) -> Payer:
        if not role_key and (wallet or access.vault or bound_vault(data)):
            (url, vault), key = access.place, read_key(wallet or wallet_file(data))
            address(vault)
            return VaultPayer(partial(PayingWallet, url, vault, key, max_gas_price), store, status)
        exchange = find_source(data, nodes, role_key or key_file(data), authorities)
        client = Client(exchange.nodes, exchange.key, tls=exchange.authorities)
        return PlayPayer(client, store, status)

    log_to_output(as_json=as_json)
    with failures_explained(ClientError, SignerError):
        asyncio.run(run_payer(history_address(data), make_payer, maker_file(data), metrics))
