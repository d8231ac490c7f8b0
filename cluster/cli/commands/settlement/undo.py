"""`quorumbook settlement undo`: takes back what batches of stolen keys have done."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.command_groups import SectionedGroup
from quorumbook.cluster.cli.commands.options.values import NUMBER, PRICE
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.long_reads import rebuilding
from quorumbook.cluster.cli.commands.settlement.signed_files import (
    file_errors_explained,
    series_signature_options,
    sign_file,
)
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    access_options,
    block_option,
    place_options,
    prices_by_market,
    signer_option,
)
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.config.text_files import TextFileError, read_text

if TYPE_CHECKING:
    from quorumbook.cluster.services.settlement.procedures.undoing import Deposit

_file = click.argument("file", type=click.Path(dir_okay=False, path_type=Path))


@click.group(
    "undo",
    short_help="take back what stolen keys have settled",
    cls=SectionedGroup,
    sections={
        "Commands": ("prepare", "sign", "send"),
        "Only for vaults of versions 1 and 2": ("return",),
    },
)
def undo() -> None:
    """Take back what batches have done that the venue did not make.

    Stolen keys must be replaced first. Then run the commands in this order: return, prepare and
    sign (each operator), send. See "When settlers alarm `foreign_batch`" in
    docs/on-call/stolen-keys.md.

    Example: quorumbook settlement undo prepare undo.json --after 1207 --vault 0x...
    """


@undo.command("return", short_help="return cancelled withdrawals")
@access_options
@prints_result
def give_back(*, access: Access) -> Result:
    """Return all withdrawals that the guardian has cancelled to their owners' cash in the vault.

    Anybody may do this: --wallet only pays the gas. After a theft from a vault of version 3 it is
    not needed, because the undo takes them back.

    Example: quorumbook settlement undo return --wallet wallet.key
    """
    from quorumbook.cluster.services.settlement.procedures import undoing

    with access.opened() as own:
        if own.contract.is_recovering(own) and not own.call("frozenAt"):
            return Result({"returned": 0}, "not needed: the undo takes cancelled withdrawals back")
        count = undoing.give_back(own)
    return Result({"returned": count}, f"withdrawals that are cash in the vault again: {count}")


@undo.command("prepare", short_help="write the batches that restore all balances")
@_file
@click.option("--after", type=click.IntRange(0), required=True, help="The last correct batch.")
@click.option(
    "--price",
    "prices",
    type=(NUMBER, PRICE),
    multiple=True,
    help="A market whose positions become cash, and the right price of YES. For a market that is "
    "still open, take its current price.",
)
@click.option(
    "--exclude-deposit",
    "excluded",
    type=NUMBER,
    multiple=True,
    metavar="ENTRY",
    help="A listed deposit that may be stolen money. It covers what is missing, and its owner "
    "gets only the rest. Repeat it for each one.",
)
@click.option(
    "--without-queued", is_flag=True, help="Count withdrawals as paid that could not be returned."
)
@click.option(
    "--inbox",
    type=click.IntRange(0),
    help="The last entry of the vault's inbox to take into account; by default the newest. With "
    "the number that the first operator got, all get the same file.",
)
@click.option(
    "--calls",
    "calls_file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="A file with calls of the vault's `settle` that the chain node does not show: the "
    "calldata in hex, one call a line. Version 3 of the vault needs none.",
)
@block_option
@place_options
@prints_result
def prepare(
    *,
    file: Path,
    after: int,
    prices: tuple[tuple[int, int], ...],
    excluded: tuple[int, ...],
    without_queued: bool,
    inbox: int | None,
    calls_file: Path | None,
    block: int,
    access: Access,
) -> Result:
    """Write to FILE the batches that restore all balances as of a correct batch.

    Deposits since then are listed, and kept unless you exclude them. If money is missing, all
    owners lose the same part of their cash. With the same options and --inbox, each operator gets
    the same file. For a vault of version 3 it is one batch, with the whole state.

    Example: quorumbook settlement undo prepare undo.json --after 1207 --vault 0x...
    """
    from quorumbook.cluster.services.settlement.alarms import Alarm
    from quorumbook.cluster.services.settlement.old_vaults import undoing as old_undoing
    from quorumbook.cluster.services.settlement.procedures import undoing, whole_state_undo
    from quorumbook.cluster.services.settlement.procedures.multisig_message import write_message

    named, calls = prices_by_market(prices), _read_calls(calls_file) if calls_file else ()
    choices = undoing.Choices(after, named, frozenset(excluded), inbox, without_queued)
    with file_errors_explained(), failures_explained(Alarm), access.open_reader() as vault:
        if not vault.contract.has_root:
            made, deposits = old_undoing.prepare(vault, choices, block, calls)
        else:
            with rebuilding() as show:
                made, deposits = whole_state_undo.prepare(vault, choices, block, show)
        write_message(file, made)
    digest = made.messages[-1].digest.hex()
    return Result(
        {
            "batches": len(made.batches),
            "lost": made.lost,
            "inbox": made.inbox,
            "digest": digest,
            "exchange_goes_on": bool(made.resumes),
            "deposits": [one._asdict() for one in deposits],
        },
        f"{file}: restores the balances after batch {after}; batches to send: {len(made.batches)}",
        *_deposit_text(deposits, after, made.lost),
        f"missing: {usdc(made.lost)} USDC",
        f"the exchange {'goes on' if made.resumes else 'cannot go on'} with this vault",
        f"other operators get the same file with the same options and --inbox {made.inbox}",
        f"digest of the last batch: {digest}",
    )


def _read_calls(file: Path) -> tuple[bytes, ...]:
    with failures_explained(TextFileError):
        lines = read_text(file).split()
    try:
        return tuple(bytes.fromhex(line.removeprefix("0x")) for line in lines)
    except ValueError as error:
        raise click.BadParameter(
            f"{file} has a line that is not hex", param_hint="--calls"
        ) from error


def _deposit_text(deposits: Sequence[Deposit], after: int, lost: int) -> list[str | Table]:
    if not deposits:
        return [f"no deposits since batch {after}"]
    rows = [
        (one.entry, one.account, one.owner, usdc(one.amount), "yes" if one.excluded else "no")
        for one in deposits
    ]
    columns = ("entry", "account", "owner", "USDC", "excluded")
    text: list[str | Table] = [Table(columns, rows, f"deposits since batch {after}")]
    if lost and not all(one.excluded for one in deposits):
        text.append(
            "a thief can deposit stolen money from any wallet, and would be paid for it again: "
            "check each deposit, and name such ones with --exclude-deposit ENTRY"
        )
    return text


@undo.command("sign", short_help="sign the batches")
@_file
@signer_option
@prints_result
def sign(*, file: Path, where: str) -> Result:
    """Sign the batches in FILE, which you have prepared, with a replica's new key.

    This needs no network.

    Example: quorumbook settlement undo sign undo.json --signer-key file:next.key
    """
    from quorumbook.cluster.services.settlement.procedures.undoing import Undo

    signature = sign_file(file, Undo, where)
    return Result({"signature": signature}, signature)


@undo.command("send", short_help="send the signed batches")
@_file
@series_signature_options
@access_options
@prints_result
def send(*, file: Path, signatures: tuple[str, ...], access: Access) -> Result:
    """Send the batches in FILE that have not settled yet.

    Repeat it after a failure: no batch settles twice.

    Example: quorumbook settlement undo send undo.json --signature 0x... --signature 0x...
    """
    from quorumbook.cluster.services.settlement.procedures import undoing
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message

    with file_errors_explained(), access.opened() as own, Progress() as show:
        sent = undoing.send(own, read_message(file, undoing.Undo), signatures, show)
    return Result({"sent": sent}, f"batches sent: {sent}; all have settled")
