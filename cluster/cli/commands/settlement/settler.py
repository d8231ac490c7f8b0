"""The commands of `quorumbook settlement` that run a settler, or show and check its work."""

import asyncio
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client import Client, ClientError
from quorumbook.client.record_types.vault_records import BatchRecord, ReplicaRecord, VaultRecord
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.long_reads import root_proof
from quorumbook.cluster.cli.commands.settlement.settler_options import config_option, with_chain
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    address,
    block_option,
    place_options,
    rpc_option,
)
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.operations.deploy.kinds import require_development_chain
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.output.console import print_lines, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.play_money import require_no_play_money
from quorumbook.cluster.services.settlement.bound_vault import (
    chain_failures_explained,
    settlers_providers,
)

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_chain import Chain
    from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient

_VAULT_IS_AHEAD: Final = (
    "`by_batches` is the vault's balance; asset 0 is cash in micro-USDC, others are lots of a "
    "market. After a restore, follow docs/on-call/restore.md. Otherwise a quorum's keys are "
    "stolen: have the vault's guardian run `quorumbook settlement guardian pause` at once"
)


@click.command("run", short_help="run a settler")
@config_option
@json_option
def run(*, file: Path, as_json: bool) -> None:
    """Run the settler of one node: watch the vault, sign batches and send them, until stopped.

    It can be killed at any time. With version 3 of the vault, keep its folder `batches`.

    Example: quorumbook settlement run --config settler.toml
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.settlement.settler import running
    from quorumbook.cluster.services.settlement.signers.signers import SignerError
    from quorumbook.config import load_settler

    log_to_output(as_json=as_json)
    with failures_explained(SignerError, ClientError):
        asyncio.run(running.run(load_settler(file)))


_UNKNOWN_CODE = (0, 0)
"""In place of a vault's version and revision. The venue then learns them from its settlers."""


@click.command("bind", short_help="bind the venue to a vault")
@click.option(
    "--chain-id",
    type=click.IntRange(1),
    required=True,
    help="Number of the chain, e.g. 42161 for Arbitrum One.",
)
@click.option("--vault", required=True, help="Address of the vault.")
@click.option(
    "--fee-owner", required=True, help="Fee owner's address that the vault was deployed with."
)
@rpc_option
@data_option
@prints_result
def bind(
    *, chain_id: int, vault: str, fee_owner: str, rpc: str | None = None, data: Path
) -> Result:
    """Bind the venue to a vault: from now on all deposits and withdrawals go through it.

    This cannot be undone, and must happen before the first deposit. So the values are first
    compared with the vault, through --rpc or the providers of a settler in --data. On a public
    chain, only `quorumbook launch` binds a vault.

    Example: quorumbook settlement bind --chain-id 31337 --vault 0x... --fee-owner 0x...
    """
    addresses = address(vault), address(fee_owner)

    async def work(client: Client) -> int:
        await require_no_play_money(client)
        code = _UNKNOWN_CODE
        if await client.vault.state(linearizable=True) is None:
            code = await asyncio.to_thread(_check_binding, data, rpc, chain_id, vault, fee_owner)
            require_development_chain(chain_id)
        return (await client.vault.bind(chain_id, *addresses, *code)).result

    account = trade(data, work)
    return Result(
        {"chain_id": chain_id, "vault": vault, "fee_account": account},
        f"bound to {vault} on chain {chain_id}; fees go to account {account}",
    )


def _check_binding(
    data: Path, rpc: str | None, chain_id: int, vault: str, fee_owner: str
) -> tuple[int, int]:
    """Return the vault's version and revision."""
    own, agree = settlers_providers(data)
    if not (urls := rpc or own):
        print_lines("warning: without --rpc or QUORUMBOOK_RPC, the vault is not checked", err=True)
        if sys.stdin.isatty():
            require_yes("A binding is permanent. Bind it unchecked?")
        return _UNKNOWN_CODE
    from quorumbook.cluster.services.settlement.procedures.lasting_terms import check_binding

    with chain_failures_explained():
        return check_binding(urls, chain_id, vault, fee_owner, agree=agree) or _UNKNOWN_CODE


@click.command("status", short_help="show the vault's state and progress")
@data_option
@prints_result
def status(*, data: Path) -> Result:
    """Show the vault's state as the venue knows it, and the progress that each replica has seen.

    Example: quorumbook settlement status
    """

    async def work(client: Client) -> tuple[VaultRecord | None, list[ReplicaRecord]]:
        state = await client.vault.state(linearizable=True)
        return state, await client.vault.replicas() if state else []

    state, replicas = read(data, work)
    if state is None:
        raise click.ClickException("the venue has no vault")
    told = state._asdict() | {
        "address": "0x" + state.address.hex(),
        "inbox_hash": state.inbox_hash.hex(),
    }
    unit = contract_of(state.version).batch_unit
    rows = [
        ("inbox entries processed", state.inbox_cursor),
        ("last batch", state.sequence),
        ("posted, safe, final", f"{state.posted}, {state.safe}, {state.final}"),
        ("next batch", f"{state.lanes} position changes, {state.gas:,} {unit}"),
        ("disputes", state.disputes),
    ]
    return Result(
        {"vault": told, "replicas": [one._asdict() for one in replicas]},
        Table(("", ""), rows, f"vault 0x{state.address.hex()} on chain {state.chain_id}"),
        Table(("key", "posted", "safe", "final"), replicas, "replicas"),
    )


@click.command("batches")
@data_option
@prints_result
def batches(*, data: Path) -> Result:
    """List the batches that are not final yet.

    Example: quorumbook settlement batches --json
    """

    async def work(client: Client) -> tuple[VaultRecord | None, list[BatchRecord]]:
        state = await client.vault.state(linearizable=True)
        return state, await client.vault.batches() if state else []

    state, found = read(data, work)
    rows = [
        (
            one.sequence,
            one.log_index,
            at_text(one.stamp_ns),
            one.inbox_cursor,
            one.payload_size,
            one.signatures,
            "batched" if state is None else _stage(one.sequence, state),
        )
        for one in found
    ]
    columns = ("batch", "log_index", "cut", "inbox_cursor", "bytes", "signatures", "state")
    return Result([dict(zip(columns, row, strict=True)) for row in rows], Table(columns, rows))


def _stage(sequence: int, state: VaultRecord) -> str:
    if sequence <= state.final:
        return "final"
    if sequence <= state.safe:
        return "safe"
    return "posted" if sequence <= state.posted else "batched"


@click.command("resubmit", short_help="send the next batch now")
@config_option
@prints_result
def resubmit(*, file: Path) -> Result:
    """Send the next batch now, without waiting for this settler's time slot.

    If the batch is on the chain already, this costs nothing.

    Example: quorumbook settlement resubmit --config settler.toml
    """

    async def work(chain: Chain, exchange: VenueClient) -> int:
        from quorumbook.cluster.services.settlement.settler.any_verifier import AnyVerifier
        from quorumbook.cluster.services.settlement.settler.batch_submitter import BatchSubmitter
        from quorumbook.cluster.services.settlement.settler.settler import PollIntervals

        state = await exchange.state()
        if state is None:
            return 0
        judge = AnyVerifier(chain, exchange)
        await judge.follow(state)
        sending = BatchSubmitter(
            chain, exchange, judge, [], PollIntervals().turn_s, lambda *_: None
        )
        ready = await sending.ready()
        if ready is None:
            return 0
        await sending.send(ready)
        return ready.judged.header.sequence

    sequence = with_chain(file, work)
    told = f"batch {sequence} was sent" if sequence else "no batch has enough signatures to send"
    return Result({"sent": sequence}, told)


@click.command("proof", short_help="prove that an account is in the last batch")
@click.argument("account")
@block_option
@place_options
@prints_result
def proof(*, account: str, block: int, access: Access) -> Result:
    """Prove that the vault's last batch includes the balance of ACCOUNT.

    ACCOUNT is a number in the vault or an owner's address. The command rebuilds the ledger from the
    chain alone, without asking the venue; this needs a chain node that knows the state of old
    blocks. The proof leads to the root of the last batch.

    Example: quorumbook settlement proof 17 --vault 0x...
    """
    from quorumbook.cluster.services.settlement.alarms import Alarm
    from quorumbook.cluster.services.settlement.ledger.history import settled_ledger

    async def work(chain: Chain) -> dict[str, object]:
        ledger = await settled_ledger(chain)
        number = int(account) if account.isdigit() else ledger.account_of(address(account))
        if not 1 <= number <= len(ledger.owners):
            raise DeploymentError(f"the vault has no account {account}")
        found, root = ledger.prove(number), ledger.liabilities().root
        return {
            "batch": ledger.sequence,
            "root": root.hex(),
            "account": number,
            "owner": "0x" + found.owner.hex(),
            "cash": found.cash,
            "owed": found.owed(root),
            "siblings": [[one.hex(), amount] for one, amount in found.siblings],
        }

    with failures_explained(Alarm), access.open_reader() as vault:
        if vault.contract.has_root:
            told = root_proof(vault, account, block)
        else:
            told = vault.read_history(work, block)
    cash, owed = int(str(told["cash"])), int(str(told["owed"]))
    return Result(
        told,
        f"account {told['account']} has {usdc(cash)} of the {usdc(owed)} USDC owed after batch "
        f"{told['batch']}; root {told['root']}",
    )


@click.command("reconcile", short_help="compare vault, batches and venue")
@config_option
@prints_result
def reconcile(*, file: Path) -> Result:
    """Compare the balances of all accounts in the vault, in its batches and at the venue.

    Exits with code 1 if anything differs. If the vault has batches that the venue lacks, as after a
    restore, it shows the balances that differ from the vault's.

    Example: quorumbook settlement reconcile --config settler.toml
    """

    async def work(chain: Chain, exchange: VenueClient) -> Result:
        from quorumbook.cluster.services.settlement import reconciling
        from quorumbook.cluster.services.settlement.procedures.restored import unknown_batch

        found, notes = await reconciling.reconcile_vault(chain), []
        if unknown := await unknown_batch(chain, exchange):
            found += await reconciling.compare_with_published(chain, exchange)
            notes.append(f"{unknown}. {_VAULT_IS_AHEAD}")
        else:
            found += await reconciling.reconcile_venue(chain, exchange)
        if not found and not notes:
            return Result([], "the vault, its batches and the venue agree on every account")
        table = Table(reconciling.Difference._fields, found, "differences")
        return Result([one._asdict() for one in found], table, *notes, failed=True)

    return with_chain(file, work)


COMMANDS: Final = (run, bind, status, batches, resubmit, proof, reconcile)
