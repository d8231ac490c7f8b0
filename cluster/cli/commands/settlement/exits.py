"""The commands of `quorumbook settlement` with which an owner withdraws from the vault.

Only `claim` with an account's name or number asks the venue. All others work without it.
"""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.cluster.cli.commands.options.subjects import payee_record
from quorumbook.cluster.cli.commands.options.values import NUMBER
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.guardian import printed_calls
from quorumbook.cluster.cli.commands.settlement.long_reads import rebuilding
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    access_options,
    address,
    block_option,
)
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.times import chain_time

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
    from quorumbook.cluster.runtime.output.progress import Progress
    from quorumbook.cluster.services.settlement.procedures.exits import Redeemed
    from quorumbook.cluster.services.settlement.procedures.loading import Loader


def _owner_option[Command: Callable[..., Any]](command: Command) -> Command:
    option = click.option("--owner", help="Address of the owner. Default: the address of --wallet.")
    return option(command)


def _proofs_option[Command: Callable[..., Any]](command: Command) -> Command:
    option = click.option(
        "--proofs",
        type=click.Path(file_okay=False, path_type=Path),
        help="Folder that keeps the owner's proofs for later. Default: that of --wallet.",
    )
    return option(command)


def _loader(
    own: VaultWallet, access: Access, proofs: Path | None, show: Progress, block: int = 0
) -> Loader:
    from quorumbook.cluster.services.settlement.procedures.loading import Loader

    folder = proofs or (access.key.parent if access.key else access.data)
    return Loader(own, show, block, folder=folder, note=show.note)


@click.command("claim", short_help="pay withdrawals from the vault")
@click.argument("account")
@click.option("--now", is_flag=True, help="On a development chain: skip the ten minutes.")
@access_options
@prints_result
def claim(*, account: str, now: bool, access: Access) -> Result:
    """Pay the withdrawals of ACCOUNT from the vault to its owner's address.

    A withdrawal can be claimed ten minutes after its batch has settled, by anybody. The vault pays
    up to a daily limit, first come, first served; the remainder follows as the limit refills.
    ACCOUNT may also be the owner's address: then the venue is not asked.

    Example: quorumbook settlement claim alice --now
    """
    is_address = account.startswith("0x")
    owner = address(account) if is_address else payee_record(access.data, account).address
    with access.opened() as own:
        from quorumbook.cluster.services.settlement.procedures import exits
        from quorumbook.contracts.deploy import DEVELOPMENT_CHAINS

        if now and own.chain_id not in DEVELOPMENT_CHAINS:
            raise click.UsageError("--now works only on a development chain")
        claimed = exits.claim(own, owner, wait=not now)
    text = [f"{usdc(claimed.paid)} USDC paid to 0x{owner.hex()}"]
    for one in claimed.left:
        amount = usdc(one.amount)
        text.append(f"withdrawal {one.number}: {amount} USDC, payable {_when(one.payable_at)}")
    if not claimed.paid and not claimed.left:
        text = ["the vault has no withdrawal to pay: new ones arrive with the next batch"]
    record = {"paid": claimed.paid, "left": [one._asdict() for one in claimed.left]}
    if claimed.returned:
        record["returned"] = claimed.returned
        amount = usdc(claimed.returned)
        text.append(f"{amount} USDC were cancelled by the guardian: withdraw them again")
    if claimed.lacks_blocks:
        text.append("the chain has made too few blocks since: repeat this in some minutes")
    return Result(record, *text)


@click.command("exit", short_help="request an exit from the vault")
@click.option(
    "--print",
    "is_printed",
    is_flag=True,
    help="Print the transaction for a Safe or a hardware wallet. This needs no key.",
)
@click.option(
    "--owner", help="With --print: check that this address can exit, and has not asked yet."
)
@access_options
@prints_result
def leave(*, access: Access, is_printed: bool = False, owner: str | None = None) -> Result:
    """Request an exit: the vault pays out all cash of the account that --wallet owns.

    A working venue includes the exit in its next batch, and `quorumbook settlement claim` pays it.
    If it does not within three days, anybody may freeze the vault. Repeat the command to see from
    when.

    Example: quorumbook settlement exit --wallet wallet.key
    """
    from quorumbook.cluster.services.settlement.procedures import exits

    if is_printed:
        with access.open_reader() as vault:
            asked = exits.open_exit(vault, address(owner) if owner else None)
            if asked is None:
                return printed_calls([vault.build_transaction("requestExit")])
    elif owner:
        raise click.UsageError("--owner needs --print: only the owner's wallet can ask for an exit")
    else:
        with access.opened() as own:
            asked = exits.request_exit(own)
    return Result(
        asked._asdict(),
        f"exit requested for account {asked.account} of the vault; if the venue does not serve "
        f"it, `quorumbook settlement freeze` works {_when(asked.freeze_at)}",
    )


@click.command("freeze", short_help="freeze a vault that serves no exits")
@_owner_option
@access_options
@prints_result
def freeze(*, owner: str | None, access: Access) -> Result:
    """Freeze the vault permanently, because an exit was not served within three days.

    No more batches settle, and all owners can withdraw everything. Anybody may do this.
    Within three days of a batch, version 3 first stops the batches: run the command again then.

    Example: quorumbook settlement freeze --wallet wallet.key
    """
    with access.opened() as own:
        from quorumbook.cluster.services.settlement.procedures import exits

        leaving = address(owner) if owner else own.address
        exits.freeze(own, leaving)
        if not own.call("frozenAt"):
            freeze_at = own.contract.freezable_at(own, exits.account_of(own, leaving))
            return Result(
                {"frozen": False, "freeze_at": freeze_at},
                "the vault is not frozen yet, because its last batch is less than three days old. "
                "It now takes no batch that does not serve this exit. Run this command again "
                f"{_when(freeze_at)}",
            )
    return Result(
        {"frozen": True},
        "the vault is frozen: `quorumbook settlement redeem` turns positions into cash, and "
        "`quorumbook settlement escape` pays it",
    )


@click.command("redeem", short_help="turn settled positions into cash")
@click.argument("markets", type=NUMBER, nargs=-1)
@block_option
@_owner_option
@_proofs_option
@access_options
@prints_result
def redeem(
    *, markets: tuple[int, ...], block: int, owner: str | None, proofs: Path | None, access: Access
) -> Result:
    """Turn positions in the settled MARKETS into cash in the vault.

    Without MARKETS, the command finds your positions in the chain's history. For a vault of version
    1 or 2, this needs a chain node that knows the state of old blocks; --block shortens the search.
    Results that the vault's signers have proposed are made final first. A market that has none 30
    days after a freeze, and 30 days after its own date, gets its fallback price. Older vaults split
    it evenly instead.

    Example: quorumbook settlement redeem --wallet wallet.key
    """
    with access.opened() as own, rebuilding() as show:
        from quorumbook.cluster.services.settlement.procedures import exits, proven_exits

        whose = address(owner) if owner else own.address
        if not own.contract.has_root:
            wanted = markets or exits.markets_of(own, whose, block)
            found = exits.redeem(own, whose, wanted, show.note)
        elif own.call("frozenAt") == 0:
            return Result([], "not needed until a freeze: batches pay settled positions out")
        else:
            loader = _loader(own, access, proofs, show, block)
            found = proven_exits.redeem(own, whose, markets, loader, show)
        text = [_position_text(own, position) for position in found]
    return Result([*map(_position_record, found)], *(text or ["there are no positions"]))


def _position_record(position: Redeemed) -> dict[str, object]:
    record = position._asdict()
    if not position.price_at:
        del record["price_at"]
    return record


def _position_text(own: VaultWallet, position: Redeemed) -> str:
    if position.open_until is None:
        state = f"{usdc(position.paid)} USDC, now cash in the vault"
    elif position.price_at:
        state = f"open; repeat this {_when(position.price_at)}, when its signed result can be final"
    elif position.open_until == 0:
        state = "open; the venue has yet to settle it"
    elif own.has_fallback_prices:
        state = f"open; `redeem` can pay its fallback price {_when(position.open_until)}"
    else:
        state = f"open; `redeem` can split it evenly {_when(position.open_until)}"
    return f"market {position.market}: {state}"


@click.command("escape", short_help="withdraw everything from a frozen vault")
@_owner_option
@_proofs_option
@access_options
@prints_result
def escape(*, owner: str | None, proofs: Path | None, access: Access) -> Result:
    """Withdraw all cash and pending withdrawals from a frozen vault to the owner's address.

    For a vault of version 3, this also proves the account, makes signed results final, and redeems
    its settled positions. That version keeps its daily limit for up to 14 days. You can repeat the
    command at any time.

    Example: quorumbook settlement escape --wallet wallet.key
    """
    with access.opened() as own, rebuilding() as show:
        from quorumbook.cluster.services.settlement.procedures import exits, proven_exits

        whose = address(owner) if owner else own.address
        if not own.contract.has_root:
            paid = exits.escape(own, whose)
            return Result({"paid": paid}, f"{usdc(paid)} USDC paid to 0x{whose.hex()}")
        found = proven_exits.escape(own, whose, _loader(own, access, proofs, show), show)
        still_open = [_position_text(own, position) for position in found.open_markets]
    record: dict[str, object] = {"paid": found.paid}
    text = [f"{usdc(found.paid)} USDC paid to 0x{whose.hex()}"]
    if found.left:
        record |= {"left": found.left, "limit_ends_at": found.limit_ends_at}
        text.append(
            f"{usdc(found.left)} USDC wait for the daily limit: repeat this as it refills. There "
            f"is no limit {_when(found.limit_ends_at)}"
        )
    if found.open_markets:
        record["open_markets"] = [*map(_position_record, found.open_markets)]
    return Result(record, *text, *still_open)


def _when(seconds: int) -> str:
    return f"from {chain_time(seconds)}"


COMMANDS: Final = (claim, leave, freeze, redeem, escape)
