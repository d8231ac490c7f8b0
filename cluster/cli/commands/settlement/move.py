"""`quorumbook settlement move`: all balances from one vault to another."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import click
import msgspec

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.guardian import sends_calls
from quorumbook.cluster.cli.commands.settlement.long_reads import rebuilding
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    access_options,
    place_options,
    signer_option,
)
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.times import chain_time

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
    from quorumbook.cluster.services.settlement.procedures.moving import MoveStatus


def _standing(vault: VaultReader) -> Result:
    from quorumbook.cluster.services.settlement.procedures import moving

    with rebuilding() as progress:
        found, now = moving.read_status(vault, progress), vault.now()
    amounts = {"cash": found.cash, "in positions": found.locked, "withdrawn": found.pending}
    rows = [(name, usdc(amount)) for name, amount in amounts.items()]
    table = Table(("", "USDC"), rows, f"in the vault, which is of version {found.version}")
    return Result(found._asdict(), table, _next_step(found, now))


_acting = sends_calls(_standing)
_file = click.argument("file", type=click.Path(dir_okay=False, path_type=Path))


@click.group("move", short_help="move all balances to another vault")
def move() -> None:
    """Move all balances to another vault: every change of the contract takes a new one.

    In this order: prepare, sign (each operator), announce (the guardian), two weeks in which owners
    can leave, begin (the guardian), finish. `status` says what comes next.

    Example: quorumbook settlement move status --vault 0x...
    """


@move.command("prepare")
@_file
@click.option("--to", "successor", required=True, help="The next vault's address.")
@click.option(
    "--days",
    type=click.IntRange(15, 365),
    default=30,
    show_default=True,
    help="Within how many days the move must begin.",
)
@place_options
@prints_result
def prepare(*, file: Path, successor: str, days: int, access: Access) -> Result:
    """Write a FILE that announces the move, for every operator to check and sign.

    Example: quorumbook settlement move prepare move.json --to 0x... --vault 0x...
    """
    from quorumbook.cluster.services.settlement.procedures import moving
    from quorumbook.cluster.services.settlement.procedures.multisig_message import write_message

    with _explained(), access.open_reader() as vault:
        made = moving.prepare(vault, successor, days)
        write_message(file, made)
    text = f"{file}: balances of {made.vault} move to {made.successor}"
    return Result(msgspec.structs.asdict(made), text)


@move.command("sign")
@_file
@signer_option
@prints_result
def sign(*, file: Path, where: str) -> Result:
    """Sign the announcement in FILE with a signer's key; needs no network.

    Whoever signs has checked the next vault with `settlement deploy --check`.

    Example: quorumbook settlement move sign move.json --signer-key file:signer.key
    """
    from quorumbook.cluster.services.settlement.procedures.moving import Move
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message
    from quorumbook.cluster.services.settlement.signers.key_signers import private_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    with _explained(), failures_explained(SignerError):
        found = read_message(file, Move)
        signature = found.sign(private_key(where))
    text = f"balances of {found.vault} move to {found.successor}"
    return Result({"signature": signature}, text, signature)


@move.command("announce")
@_file
@click.option("--signature", "signatures", multiple=True, required=True)
@_acting
def announce(*, vault: VaultReader, file: Path, signatures: tuple[str, ...]) -> list[Call]:
    """Announce the move in FILE. The guardian sends this, with a quorum's signatures.

    Example: quorumbook settlement move announce move.json --signature 0x... --wallet guardian.key
    """
    from quorumbook.cluster.services.settlement.procedures import moving
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message

    with _explained():
        return [moving.announce(vault, read_message(file, moving.Move), signatures)]


@move.command("cancel")
@_acting
def cancel(*, vault: VaultReader) -> list[Call]:
    """Take the announcement back. The guardian sends this.

    Example: quorumbook settlement move cancel --wallet guardian.key
    """
    return [vault.build_transaction("withdrawMove")]


@move.command("begin")
@click.option("--with-positions", is_flag=True, help="Although markets are open.")
@click.option("--now", is_flag=True, help="On a development chain: skip the two weeks.")
@click.option(
    "--last-batch",
    type=click.IntRange(0),
    help="Number of the exchange's last batch. The move does not begin after another one. "
    "Version 3 of the vault needs it, except on a development chain.",
)
@_acting
def begin(
    *, vault: VaultReader, with_positions: bool, now: bool, last_batch: int | None
) -> list[Call]:
    """End the vault permanently, two weeks after the announcement. The guardian sends this.

    No batch settles any more. Before that, stop trading (`quorumbook pause halted`), and wait until
    `settlement status` shows the last batch as posted.

    Example: quorumbook settlement move begin --last-batch 1207 --wallet guardian.key
    """
    from quorumbook.cluster.services.settlement.procedures import moving

    with _explained(), rebuilding() as progress:
        call = moving.begin(
            vault, with_positions=with_positions, wait=not now, last_batch=last_batch, show=progress
        )
    return [call]


@move.command("finish")
@access_options
@prints_result
def finish(*, access: Access) -> Result:
    """Move every account's cash to the next vault, and pay who was leaving. Anybody may.

    A vault of version 1 pays all owners instead, once it is frozen.

    Example: quorumbook settlement move finish --wallet wallet.key
    """
    with access.opened() as own, rebuilding() as progress:
        from quorumbook.cluster.services.settlement.procedures import moving

        carried = moving.carry(own, progress)
    text = f"{usdc(carried.moved)} USDC moved, {usdc(carried.paid)} USDC paid"
    return Result(carried._asdict(), text, *carried.failed, failed=bool(carried.failed))


@move.command("status")
@place_options
@prints_result
def status(*, access: Access) -> Result:
    """Show how far a move is, and what comes next.

    Example: quorumbook settlement move status --vault 0x...
    """
    with access.open_reader() as vault:
        return _standing(vault)


def _next_step(found: MoveStatus, now: int) -> str:
    if found.frozen:
        left = found.cash + found.pending
        if left and not found.successor and contract_of(found.version).has_root:
            return (
                "next: `quorumbook settlement rescue FOLDER --pay`. Unlike `move finish`, it also "
                "redeems positions, and pays the smallest amounts first"
            )
        return "next: `quorumbook settlement move finish`" if left else "nothing is left to move"
    if not contract_of(found.version).moves_balances:
        return (
            "version 1 of the vault pays owners only. Settle all markets, and stop all settlers "
            "once the last batch is posted. Then ask for an exit with an account of your own, "
            "freeze the vault three days later, and run `quorumbook settlement move finish`: it "
            "pays all owners, who deposit in the next vault"
        )
    if not found.successor:
        return "no move was announced; next: `quorumbook settlement move prepare`"
    if now < found.ready_at:
        return f"balances move to {found.successor} from {chain_time(found.ready_at)} on"
    if now > found.deadline:
        return "the announcement has expired; next: `quorumbook settlement move prepare`"
    return "next: the guardian runs `quorumbook settlement move begin`"


@contextmanager
def _explained() -> Iterator[None]:
    from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError

    with failures_explained(MessageFileError):
        yield
