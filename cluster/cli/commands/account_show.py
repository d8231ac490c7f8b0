"""`quorumbook account show`: where every USDC of an owner is."""

from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.client import Client, ClientError
from quorumbook.client.pipelining import together
from quorumbook.client.record_types.records import AccountRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.subjects import account_at, typed_address
from quorumbook.cluster.cli.commands.options.values import owner_of
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import rpc_option
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import shares, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue import clients
from quorumbook.cluster.runtime.venue.holdings import Holdings, accounts_of_owner, last_transfer
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.config.chain_providers import are_providers
from quorumbook.node.domain.terms import AccountMode

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.exchange.venue.chain import Chain
    from quorumbook.cluster.services.web.users.support.funds import Funds
    from quorumbook.cluster.services.web.users.support.transfers import Transfer

COLUMNS: Final = ("account", "mode", "free, USDC", "locked, USDC", "orders")
_Text = list[str | Table]


@click.command("show", short_help="show where an owner's USDC is")
@click.argument("account")
@rpc_option
@data_option
@prints_result
def show(account: str, *, rpc: str | None, data: Path) -> Result:
    """Show the balance and positions of ACCOUNT, and where every USDC of its owner is.

    ACCOUNT may be a wallet's address, also one that has no account yet. Deposits and withdrawals
    are listed with their stage and their transaction. Shares count at their last price.

    Example: quorumbook account show alice --json
    """
    _check_rpc(rpc)
    address, number = typed_address(account) or b"", 0
    if address and (owned := account_at(data, address)):
        address, account = b"", str(owned.number)
    record: dict[str, Any] = {"account": None, "address": address.hex()}
    text: _Text = [f"the wallet 0x{address.hex()} has no account yet"]
    if not address:
        found, record, text = _holdings(data, account)
        address, number = found.address, found.number
    try:
        funds = _funds(data, rpc, number, address)
    except (ClientError, DeploymentError, ImportError) as error:  # Only the owner's key is here.
        warning = f"the owner's other money is not shown: {error}"
        return Result({**record, "funds": None, "warnings": [warning]}, *text, warning)
    sums = funds.sums()
    record["funds"] = {
        **sums,
        "in_wallet": funds.in_wallet,
        "accounts": [one._asdict() for one in funds.accounts],
        "transfers": [one._asdict() for one in funds.transfers],
    }
    return Result({**record, "warnings": funds.warnings}, *text, *_funds_text(funds, sums))


def _check_rpc(rpc: str | None) -> None:
    if rpc and not are_providers(rpc):
        raise click.UsageError("--rpc or QUORUMBOOK_RPC must begin with http:// or https://")


def chain_of(data: Path, rpc: str | None) -> Chain | None:
    """Return the chain that --rpc names, or that the folder has on record."""
    _check_rpc(rpc)
    bound = bound_vault(data)
    if not (url := rpc or (bound.url if bound else "")):
        return None
    from quorumbook.cluster.services.web.exchange.venue.chain import Chain
    from quorumbook.cluster.services.web.settings.web_settings import ChainSettings

    # As on a development chain, errors name their cause: the operator reads them.
    return Chain(ChainSettings(url, is_development=True), is_logged=False)


def _funds(data: Path, rpc: str | None, account: int, address: bytes) -> Funds:
    from quorumbook.cluster.services.web.users.support.funds import find_funds

    chain = chain_of(data, rpc)
    return clients.read(data, lambda client: find_funds(client, chain, account, address))


def _funds_text(funds: Funds, sums: dict[str, int]) -> _Text:
    rows = [(name.replace("_", " "), usdc(amount)) for name, amount in sums.items()]
    text: _Text = [Table(("where", "USDC"), rows, "all money of the owner")]
    if len(funds.accounts) > 1:
        accounts = [(*one[:2], *map(usdc, one[2:])) for one in funds.accounts]
        text.append(Table(("account", "kind", "free", "in orders", "in positions"), accounts))
    if funds.in_wallet:
        text.append(f"{money(funds.in_wallet)} are in the owner's own wallet, and not deposited")
    return [*text, *map(_line, funds.transfers), *(f"warning: {one}" for one in funds.warnings)]


def _line(one: Transfer) -> str:
    """Return text and not a row, as a table would shorten the transaction's hash."""
    line = f"{one.what} of {money(one.amount)}: {one.stage}"
    if one.payable_at and one.stage != "cancelled":
        line += (
            f" {'until' if one.stage == 'queued' else 'since'} {at_text(one.payable_at * 10**9)}"
        )
    return f"{line}, in {one.transaction}" if one.transaction else line


def _holdings(data: Path, account: str) -> tuple[AccountRecord, dict[str, Any], _Text]:
    owner = owner_of(account)

    async def work(client: Client) -> Holdings:
        found = await client.queries.account(owner.number)
        if found is None:
            raise DeploymentError(f"there is no account {account}")
        positions, withdrawals, family = await together(
            client.queries.positions(found.number),
            client.queries.withdrawals(found.number),
            accounts_of_owner(client, found.number),
        )
        return Holdings(found, positions, withdrawals, family)

    found, positions, withdrawals, family = read(data, work, owner.key)
    last = last_transfer(family)
    record = {
        **account_fields(found),
        "positions": [one._asdict() for one in positions],
        "withdrawals": [one._asdict() for one in withdrawals],
        "family": [one.account for one in family],
        "last_transfer": last,
    }
    shares_of = [(one.market, *map(shares, one[3:7])) for one in positions]
    text: list[str | Table] = [
        Table(COLUMNS, [account_row(found)]),
        Table(("market", "YES free", "YES locked", "NO free", "NO locked"), shares_of),
        *(f"withdrawal {one.number} is pending: {money(one.amount)}" for one in withdrawals),
    ]
    if family:
        numbers = ", ".join(str(one.account) for one in family)
        text.append(f"accounts of this owner: {numbers}; last transfer number: {last}")
    return found, record, text


def account_fields(account: AccountRecord) -> dict[str, Any]:
    """Return an account for --json."""
    return {
        "account": account.number,
        "mode": AccountMode(account.mode).name.lower(),
        "address": account.address.hex(),
        "cash_free": account.cash_free,
        "cash_locked": account.cash_locked,
        "orders": account.orders,
    }


def account_row(account: AccountRecord) -> tuple[object, ...]:
    """Return an account's cells under COLUMNS."""
    mode = AccountMode(account.mode).name.lower()
    return account.number, mode, usdc(account.cash_free), usdc(account.cash_locked), account.orders
