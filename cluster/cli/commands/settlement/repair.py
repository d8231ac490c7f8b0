"""`quorumbook settlement repair` and `forget`: after the chain has removed a credited deposit."""

from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client import Client
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.cli.commands.options.backup_options import (
    KeyChoice,
    backup_failures_explained,
    key_options,
    scratch_folder,
    scratch_option,
    store_argument,
    warn,
)
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import Access, rpc_option
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.settlement.bound_vault import (
    chain_failures_explained,
    settlers_providers,
)
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.terms import PauseLevel, PauseScope

if TYPE_CHECKING:
    from quorumbook.cluster.services.backups.lost_credit import LostCredit
    from quorumbook.cluster.services.settlement.procedures.removed_deposits import InboxInBlock

_PAGE: Final = "docs/on-call/settlement.md#a-removed-deposit"
_NOT_HALTED: Final = (
    "These providers do not show a credited deposit, but may only lag. If settlers alarm "
    "other_history, or this stays so for a minute, run `quorumbook pause halted`"
)


@click.command("repair", short_help="guide the repair after the chain has removed a deposit")
@store_argument
@click.option(
    "--wallet",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="Make the small deposits that the repair needs, from and for the wallet in this file.",
)
@rpc_option
@scratch_option
@key_options
@prints_result
def repair(
    store: str,
    *,
    wallet: Path | None,
    rpc: str | None,
    scratch: Path | None,
    key: Path | None,
    unverified: bool,
    data: Path,
) -> Result:
    """Name the next step after the alarm other_history. STORE has the exchange's backups.

    Repeat the command until it names the log index to restore. It needs two chain providers, and
    changes nothing without --wallet. The exit code is 1 while you must not restore yet.

    Example: quorumbook settlement repair s3://backups/exchange
    """
    from quorumbook.cluster.services.settlement.procedures.removed_deposits import (
        InboxInBlock,
        open_with_two,
    )

    state, is_halted = read(data, _vault_and_halt)
    address, credited = checksummed(state.address), (state.inbox_cursor, state.inbox_hash)
    urls = rpc or settlers_providers(data)[0]
    with (
        backup_failures_explained(),
        chain_failures_explained(),
        open_with_two(urls, address) as vault,
    ):
        if vault.chain_id != state.chain_id:
            raise DeploymentError(f"the vault is on chain {state.chain_id}, not {vault.chain_id}")
        final, latest = InboxInBlock(vault, "finalized"), InboxInBlock(vault, "latest")
        if latest.has(*credited):
            resume = ["To end the halt, two operators run `quorumbook pause none`."] * is_halted
            return Result({"next": "nothing"}, "The chain has every credited deposit.", *resume)
        if not is_halted:
            return _next("halt", _NOT_HALTED)
        is_decided = final.refutes(*credited)
        choice = KeyChoice(key, unverified, data)
        lost = _find_credit(store, choice, scratch, final if is_decided else latest)
        least = max(1, vault.call("leastAmount"))
    if (missing := state.inbox_cursor - latest.count) > 0:
        return _fill_inbox(Access(data, wallet, urls, address), state, missing, least)
    if not is_decided:
        return _next("wait", "The new deposits are not final yet. Wait about 20 minutes")
    if final.last_batch < lost.posted:  # Only the running settlers can send it again.
        return _next("wait", f"Batch {lost.posted} is not final yet. Keep the settlers running")
    return _restore_point(lost, address)


async def _vault_and_halt(client: Client) -> tuple[VaultRecord, bool]:
    state = await client.vault.state(linearizable=True)
    if state is None:
        raise DeploymentError("the exchange has no vault")
    return state, (PauseScope.VENUE, 0, PauseLevel.HALTED) in await client.queries.pauses()


def _next(step: str, text: str) -> Result:
    return Result({"next": step}, f"{text}, and repeat this command.", failed=True)


def _find_credit(
    store: str, choice: KeyChoice, scratch: Path | None, inbox: InboxInBlock
) -> LostCredit:
    """Return the first lost credit. Raises DeploymentError if no restore can remove it."""
    from quorumbook.cluster.services.backups.lost_credit import first_lost_credit

    with scratch_folder(scratch) as folder, Progress() as progress:
        lost = first_lost_credit(choice.open(store)[0], folder, progress, warn, inbox.has)
    if lost.valid_batch:
        raise DeploymentError(
            f"log entry {lost.log_index} has both the lost deposit and batch {lost.valid_batch}, "
            f'which the vault accepts. See "If no restore is possible" in {_PAGE}'
        )
    return lost


def _fill_inbox(access: Access, state: VaultRecord, missing: int, least: int) -> Result:
    if access.key is None:
        return _next(
            "fill",
            f"The inbox lacks {missing} of the credited entries. They may still return, and then "
            "no trade is lost. To give up on them, their places must be filled: add --wallet with "
            f"a key that has {usdc(missing * least)} USDC and some ETH",
        )
    with access.opened() as own:
        for _ in range(missing):
            own.deposit(state, own.address, least)
    return _next("wait", "The inbox is filled. Wait about 20 minutes until that is final")


def _restore_point(lost: LostCredit, vault: str) -> Result:
    index = lost.log_index - 1
    return Result(
        {"next": "restore", "to_index": index, "undone_since_ns": lost.stamp_ns},
        f"The deposit that was credited at {at_text(lost.stamp_ns)} can never return. A restore "
        "undoes all commands since then.",
        f'Keep all programs running, and follow "Restore" in {_PAGE}, with --vault {vault} and '
        f"--to-index {index}.",
    )


@click.command("forget", short_help="let a signer forget batches that can never settle")
@click.option(
    "--record",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    required=True,
    help="The signer's database of signed batches.",
)
@click.option("--vault", required=True, help="Address of the vault.")
@click.option(
    "--rpc",
    envvar="QUORUMBOOK_RPC",
    multiple=True,
    help="URL of a chain provider; give two or three. Put URLs with API keys in QUORUMBOOK_RPC.",
)
@prints_result
def forget(*, record: Path, vault: str, rpc: tuple[str, ...]) -> Result:
    """Remove from a signer's record the batches with a deposit that the chain has replaced.

    A batch is forgotten only if two providers show, in a final block, that the vault can never
    accept it. The signer may keep running. The exit code is 1 if a batch is still undecided.

    Example: quorumbook settlement forget --vault 0x... --record signed.db
    """
    from quorumbook.cluster.services.settlement.procedures.removed_deposits import (
        forget_dead_batches,
    )
    from quorumbook.cluster.services.settlement.signers.signed_batches import SignedBatches
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    with (
        failures_explained(SignerError),
        chain_failures_explained(),
        closing(SignedBatches(record)) as signed,
    ):
        done = forget_dead_batches(signed, " ".join(rpc), vault)
    forgotten, undecided = (", ".join(map(str, numbers)) for numbers in done)
    lines = [f"Forgotten batches: {forgotten or 'none'}."]
    if undecided:
        lines.append(f"No final block decides these batches yet, so they stay: {undecided}.")
    return Result(done._asdict(), *lines, failed=bool(undecided))
