"""`quorumbook account`: accounts, their keys and their money."""

from pathlib import Path

import click
from blake3 import blake3

from quorumbook.client import Client, ClientError, RejectedError
from quorumbook.cluster.cli.commands.account_find import find
from quorumbook.cluster.cli.commands.account_import import import_balances
from quorumbook.cluster.cli.commands.account_show import COLUMNS, account_fields, account_row, show
from quorumbook.cluster.cli.commands.account_withdrawals import COMMANDS
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.subjects import (
    account_at,
    account_number,
    account_record,
    asking_key,
    payee_record,
    typed_address,
)
from quorumbook.cluster.cli.commands.options.values import USDC, is_key_name, is_number, owner_of
from quorumbook.cluster.cli.commands.reporting.currency import money
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.cli.commands.reporting.pages import Page, page_options
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import Access, key_option, rpc_option
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.local.deployment import ensure_key, open_deployment
from quorumbook.cluster.runtime.local.own_key import require_operator
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.runtime.venue.deposits import credit
from quorumbook.cluster.runtime.venue.holdings import accounts_of_owner, last_transfer
from quorumbook.cluster.runtime.venue.roles import protection_of
from quorumbook.cluster.services.settlement.bound_vault import (
    bound_vault,
    deposit_lock,
    owner_address,
)
from quorumbook.cluster.services.settlement.bound_vault import deposit as deposit_by_vault
from quorumbook.cluster.services.settlement.procedures.wallet_registration import (
    open_by_wallet,
    wallet_address,
)
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.identifiers import ADDRESS_SIZE
from quorumbook.node.domain.rights import Rights
from quorumbook.node.domain.terms import AccountMode


@click.group("account", short_help="open accounts, deposit, show balances")
def command() -> None:
    """Open accounts, deposit, withdraw and show balances.

    ACCOUNT is the name of a key in the cluster's folder, or the account's number.

    Example: quorumbook account create alice --deposit 1000
    """


for _one in (find, show, import_balances, *COMMANDS):
    command.add_command(_one)


@command.command("create", short_help="open an account")
@click.argument("name")
@click.option(
    "--mode",
    type=click.Choice(["net", "hold"]),
    default="net",
    show_default=True,
    help="net: a free pair of YES and NO becomes cash at once; hold: pairs stay until you "
    "merge them.",
)
@click.option("--deposit", "amount", type=USDC, default=0, help="USDC to deposit at once.")
@click.option(
    "--wallet",
    type=click.Path(path_type=Path),
    help="File with the wallet key that owns the account. It is created if it does not exist.",
)
@data_option
@prints_result
def create(name: str, mode: str, amount: int, wallet: Path | None, *, data: Path) -> Result:
    """Open an account for the key NAME.

    The key is created if it does not exist. If the venue has a vault, a wallet key is created too:
    its address owns the account and receives all withdrawals. In a protected exchange the deposit
    opens the account, and the wallet registers the key.

    Example: quorumbook account create alice --deposit 1000
    """
    with failures_explained():
        settled = bound_vault(data) is not None
        if not settled:  # Before a key is created that no account would have.
            require_operator(open_deployment(data).root)
        public = _public_key(data, name)
        if wallet is not None:
            address = wallet_address(wallet)
        else:
            address = owner_address(data, name) if settled else _made_up(public)

    if settled and read(data, protection_of).operators:
        with failures_explained(ClientError):
            number = open_by_wallet(data, name, wallet, amount, AccountMode[mode.upper()])
        return _created(number, name, public, amount)

    async def work(client: Client) -> int:
        if not settled and await client.vault.state(linearizable=True) is not None:
            raise DeploymentError(
                "the folder has no record of this venue's vault. There, an owner's first "
                "deposit into the vault opens the account: an account opened here would have "
                "an address that nobody can be paid at"
            )
        try:
            opened = await client.admin.open_account(address, public, AccountMode[mode.upper()])
        except RejectedError as error:
            if error.code is not Code.KEY_EXISTS:
                raise
            raise DeploymentError(
                f"rejected: KEY_EXISTS: the key {name!r} is registered already. To open another "
                f"account, choose another NAME; `quorumbook account show {name}` shows this one"
            ) from error
        return opened.result

    number = trade(data, work)
    try:
        if amount and settled:
            _deposit_on_chain(data, address, amount)
        elif amount:
            trade(data, lambda client: credit(client, number, amount))
    except click.ClickException as error:
        raise click.ClickException(
            f"{error.message}. Account {number} is open: check it with `quorumbook account show "
            f"{name}`, and if it stays empty, use `quorumbook account deposit`"
        ) from error
    return _created(number, name, public, amount)


def _created(number: int, name: str, public: bytes, amount: int) -> Result:
    return Result(
        {"account": number, "name": name, "public_key": public.hex(), "deposited": amount},
        f"account {number} of {name}, with {money(amount)}",
    )


@command.command("deposit", short_help="deposit USDC")
@click.argument("account")
@click.argument("amount", type=USDC)
@key_option
@rpc_option
@data_option
@prints_result
def deposit(account: str, amount: int, *, key: Path | None, rpc: str | None, data: Path) -> Result:
    """Deposit AMOUNT USDC into ACCOUNT.

    With --wallet, the USDC of that key's address go into the vault, and the account is credited
    once the settlers have seen the deposit. Without --wallet, they are minted on a development
    chain. Without a vault, the operator credits the account directly.

    With --wallet, ACCOUNT may be the address of a wallet that has no account yet.

    Example: quorumbook account deposit alice 250.5
    """
    if key is not None and (owner := typed_address(account)) and not account_at(data, owner):
        return _first_deposit(Access(data, key, rpc), account.strip(), amount)
    number = account_record(data, account).number
    if key is not None:
        _deposit_from_wallet(Access(data, key, rpc), _payable_address(data, account), amount)
    elif bound_vault(data) is None:
        trade(data, lambda client: credit(client, number, amount))
    else:
        _deposit_on_chain(data, _payable_address(data, account), amount)
    how = (
        "credited"
        if key is None
        else "deposited in the vault; the account is credited once the settlers have seen it"
    )
    return Result(
        {"account": number, "deposited": amount}, f"account {number}: {money(amount)} {how}"
    )


@command.command("subaccount", short_help="open a subaccount")
@click.argument("account")
@click.option(
    "--mode",
    type=click.Choice(["net", "hold"]),
    default="net",
    show_default=True,
    help="As in `quorumbook account create`.",
)
@data_option
@prints_result
def subaccount(account: str, mode: str, *, data: Path) -> Result:
    """Open a subaccount for the owner of ACCOUNT. The owner's key can use it.

    Example: quorumbook account subaccount alice
    """
    owner = owner_of(account)
    kind = AccountMode[mode.upper()]
    reply = trade(
        data,
        lambda client: client.accounts.open_subaccount(kind, account=owner.account),
        owner.key,
    )
    return Result(
        {"account": reply.result, "owner": account}, f"account {reply.result} of {account}"
    )


@command.command("transfer", short_help="move USDC between accounts of one owner")
@click.argument("account")
@click.argument("to")
@click.argument("amount", type=USDC)
@click.option(
    "--number",
    "chosen",
    type=click.IntRange(1),
    help="Transfer number, above the owner's last one. Default: the next number.",
)
@data_option
@prints_result
def transfer(account: str, to: str, amount: int, chosen: int | None, *, data: Path) -> Result:
    """Move AMOUNT of free USDC from ACCOUNT to account TO of the same owner.

    Transfer numbers only rise, across all accounts of an owner, so repeating a transfer with the
    same --number moves nothing twice. `quorumbook account show` shows the last number.

    Example: quorumbook account transfer alice 7 25.5
    """
    owner, taker = owner_of(account), account_number(data, to)

    async def work(client: Client) -> int:
        number = chosen or last_transfer(await accounts_of_owner(client, owner.number)) + 1
        await client.accounts.transfer(taker, amount, number, account=owner.account)
        return number

    number = trade(data, work, owner.key)
    return Result(
        {"to": taker, "amount": amount, "number": number},
        f"transfer {number}: {money(amount)} to account {to}",
    )


@command.command("keys", short_help="list an account's keys")
@click.argument("account")
@wide_option
@data_option
@prints_result
def keys(account: str, *, data: Path) -> Result:
    """List the keys that can use ACCOUNT, and those that could before.

    Example: quorumbook account keys alice
    """
    owner = owner_of(account)
    found = read(data, lambda client: client.queries.keys(owner.number), owner.key)
    rows = [
        {
            "key": one.number,
            "public_key": one.public_key.hex(),
            "rights": Rights(one.rights).name.lower() if one.rights else "",
            "ends": at_text(one.expiry_ns) if one.expiry_ns else "",
            "revoked": bool(one.revoked),
        }
        for one in found
    ]
    columns = ("key", "rights", "ends", "revoked", "public key")
    names = ("key", "rights", "ends", "revoked", "public_key")
    return Result(rows, Table(columns, [[row[name] for name in names] for row in rows]))


@command.command("list", short_help="list accounts")
@click.option("--with-orders", is_flag=True, help="Only accounts with open orders.")
@click.option(
    "--least",
    type=USDC,
    default=0,
    help="Only accounts with at least this much USDC, free and locked.",
)
@page_options
@data_option
@prints_result
def list_accounts(least: int, *, with_orders: bool, page: Page, data: Path) -> Result:
    """List accounts.

    Example: quorumbook account list --least 1000
    """
    accounts = read(data, lambda client: client.queries.accounts())
    wanted = [
        one
        for one in accounts
        if one.cash_free + one.cash_locked >= least and (one.orders or not with_orders)
    ]
    found = page.of(wanted, lambda one: one.number)
    return Result(map(account_fields, found), Table(COLUMNS, map(account_row, found)))


def _public_key(data: Path, name: str) -> bytes:
    from quorumbook.cluster.runtime.local.status import find_other_processes

    if name == OPERATOR:
        raise DeploymentError("the operator's key has no account; choose another name")
    if is_number(name) or not is_key_name(name):
        raise DeploymentError(
            f"{name!r} is not a name of letters, digits, '-' and '_' (and not of digits alone)"
        )
    deployment = open_deployment(data)
    strangers = find_other_processes(deployment)
    if strangers:  # Do not create a key for an account that cannot be opened.
        raise DeploymentError("; ".join(strangers))
    return bytes(ensure_key(deployment.key_file(name)).verify_key)


def _made_up(public_key: bytes) -> bytes:
    """Return a placeholder address, for an account that no vault will ever pay."""
    return blake3(public_key).digest()[:ADDRESS_SIZE]


def _payable_address(data: Path, account: str) -> bytes:
    """Return the address to deposit for; an error if nobody could withdraw from it."""
    found, payee = account_record(data, account), payee_record(data, account)
    if found.number != payee.number:
        raise click.ClickException(
            f"account {found.number} is a subaccount and has no address of its own. Deposit for "
            f"account {payee.number}, then use `quorumbook account transfer`"
        )
    keys = read(data, lambda client: client.queries.keys(found.number), asking_key(account))
    if found.address in map(_made_up, (one.public_key for one in keys)):
        raise click.ClickException(
            f"account {found.number} was opened before the vault and has a placeholder address "
            "that nobody can be paid at. `quorumbook account create NAME --wallet FILE` opens "
            "one that a wallet owns"
        )
    return found.address


def _deposit_on_chain(data: Path, address: bytes, amount: int) -> None:
    with failures_explained():
        deposit_by_vault(data, [address], amount)


def _first_deposit(access: Access, typed: str, amount: int) -> Result:
    """Deposit for an address that no account confirms. Only its checksum shows a typing error."""
    owner = bytes.fromhex(typed[-40:])
    if typed != checksummed(owner) or not any(owner):
        raise click.ClickException(
            f"{typed} has no account, and its capital letters are not its checksum. Copy the "
            "address from the wallet: a deposit for a mistyped one is lost"
        )
    _deposit_from_wallet(access, owner, amount)
    return Result(
        {"account": None, "address": typed, "deposited": amount},
        f"{money(amount)} deposited in the vault; {typed} gets an account once the settlers "
        "have seen it",
    )


def _deposit_from_wallet(access: Access, owner: bytes, amount: int) -> None:
    """Deposit into the vault that the venue names, whatever vault the folder has on record."""
    vault = read(access.data, lambda client: client.vault.state(linearizable=True))
    if vault is None:
        raise click.ClickException("the venue has no vault: leave --wallet out")
    with (
        deposit_lock(access.data),
        access._replace(vault="0x" + vault.address.hex()).opened() as own,
    ):
        own.deposit(vault, owner, amount)
