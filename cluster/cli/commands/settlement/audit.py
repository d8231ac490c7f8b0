"""`quorumbook settlement audit`: anybody checks a vault's batches, from the chain alone."""

from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.options.addresses import metrics_option
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    block_option,
    place_options,
)
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.output.progress import Progress

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
    from quorumbook.cluster.services.settlement.published.audit import Audit, SavedAudit

_EVERY_S: Final = 20.0
_DEVELOPMENT_EVERY_S: Final = 5.0


@click.command("audit", short_help="check every root and what the vault owes")
@click.option("--follow", is_flag=True, help="Go on checking new batches, and log alarms.")
@click.option("--recent", is_flag=True, help="Begin at the last whole state instead of batch 1.")
@click.option(
    "--state-file",
    type=click.Path(dir_okay=False, path_type=Path),
    help="With --follow, save what is checked in this file, and go on from there next time.",
)
@metrics_option
@block_option
@place_options
@json_option
def audit(
    *,
    follow: bool,
    recent: bool,
    state_file: Path | None = None,
    metrics: tuple[str, int] | None,
    block: int,
    access: Access,
    as_json: bool,
) -> None:
    """Rebuild the vault's state from the chain, and check it after every batch.

    The published data must lead to the signed root, no money may be created or lost, and the vault
    must hold what it owes. Exits with code 1 otherwise. This needs no key and no venue, only a
    chain node that has the vault's events. With --follow, --metrics also serves /healthz.

    Example: quorumbook settlement audit --vault 0x... --follow --metrics 127.0.0.1:9102
    """
    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.settlement.published import following
    from quorumbook.cluster.services.settlement.published.audit import Audit
    from quorumbook.contracts.deploy import DEVELOPMENT_CHAINS

    if metrics and not follow:
        raise click.UsageError("--metrics works only with --follow")
    if state_file and not follow:
        raise click.UsageError("--state-file works only with --follow")
    saved = [_saved_in(state_file) if state_file else None]  # The audit takes it and frees it.
    with access.open_reader() as vault:
        if not vault.contract.has_root:
            text = f"not needed: a vault of version {vault.version} checks every batch itself"
            if follow:  # Nothing would be watched.
                raise click.ClickException(text)
            Result({"version": vault.version, "findings": []}, text).show(as_json=as_json)
            return
        if follow:
            log_to_output(as_json=as_json)
            every_s = _DEVELOPMENT_EVERY_S if vault.chain_id in DEVELOPMENT_CHAINS else _EVERY_S

            async def follow_with(chain: Web3Chain) -> None:
                made = Audit(chain, recent=recent, saved=saved.pop())
                await following.follow(made, every_s, metrics, state_file)

            vault.read_history(follow_with, block)
            return

        async def once(chain: Web3Chain) -> Audit:
            with Progress() as show:
                made = Audit(chain, recent=recent, show=show)
                await made.update()
            return made

        _result(vault.read_history(once, block), vault.version).show(as_json=as_json)


def _saved_in(file: Path) -> SavedAudit | None:
    """Return what a state file has. Any other file is refused, because it would be replaced."""
    from quorumbook.cluster.services.settlement.published.audit import SavedAudit
    from quorumbook.cluster.services.settlement.settler.checked_files import read_checked

    if not file.parent.is_dir():
        raise click.UsageError(f"--state-file: there is no folder {file.parent}")
    saved = read_checked(file, SavedAudit)
    if saved is None and file.exists():
        raise click.ClickException(
            f"{file} is not a saved audit, or cannot be read: name another file, or delete it"
        )
    return saved


def _result(done: Audit, version: int) -> Result:
    funds, findings = done.funds, done.findings
    assert funds is not None
    record = {
        "version": version,
        "block": funds.block,
        "first_batch": done.first,
        "last_batch": done.checked,
        "held": funds.held,
        "owed": funds.owed,
        "frozen": funds.frozen,
        "findings": [one._asdict() for one in findings],
    }
    batches = f"batches {done.first} to {done.checked}" if done.checked else "no batch yet"
    return Result(
        record,
        f"checked at block {funds.block}: {batches}" + ("; the vault is frozen" * funds.frozen),
        f"the vault holds {usdc(funds.held)} USDC and owes {usdc(funds.owed)}",
        *(f"FAILED, {one.kind}: {one.reason}" for one in findings),
        *([] if findings else ["every root is right, and no money was created or lost"]),
        failed=bool(findings),
    )
