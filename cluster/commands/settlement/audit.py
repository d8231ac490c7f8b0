"""`quorumbook settlement audit`: anybody checks a vault's batches, from the chain alone."""

from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.commands.history.recorder import metrics_option
from quorumbook.cluster.commands.reporting.output_options import json_option
from quorumbook.cluster.commands.reporting.result import Result
from quorumbook.cluster.commands.settlement.vault_options import Access, block_option, place_options
from quorumbook.cluster.output.console import usdc
from quorumbook.cluster.output.progress import Progress

if TYPE_CHECKING:
    from quorumbook.cluster.chain.web3_chain import Web3Chain
    from quorumbook.cluster.settlement.published.audit import Audit

_EVERY_S: Final = 5.0


@click.command("audit", short_help="check every root and what the vault owes")
@click.option("--follow", is_flag=True, help="Go on checking new batches, and log alarms.")
@click.option("--recent", is_flag=True, help="Begin at the last whole state instead of batch 1.")
@metrics_option
@block_option
@place_options
@json_option
def audit(
    *,
    follow: bool,
    recent: bool,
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
    from quorumbook.cluster.service.logs import log_to_output
    from quorumbook.cluster.settlement.published import following
    from quorumbook.cluster.settlement.published.audit import Audit

    if metrics and not follow:
        raise click.UsageError("--metrics works only with --follow")
    with access.open_reader() as vault:
        if not vault.contract.has_root:
            text = f"not needed: a vault of version {vault.version} checks every batch itself"
            if follow:  # Nothing would be watched.
                raise click.ClickException(text)
            Result({"version": vault.version, "findings": []}, text).show(as_json=as_json)
            return
        if follow:
            log_to_output(as_json=as_json)
            vault.read_history(
                lambda chain: following.follow(Audit(chain, recent=recent), _EVERY_S, metrics),
                block,
            )
            return

        async def once(chain: "Web3Chain") -> Audit:
            with Progress() as show:
                made = Audit(chain, recent=recent, show=show)
                await made.update()
            return made

        _result(vault.read_history(once, block), vault.version).show(as_json=as_json)


def _result(done: "Audit", version: int) -> Result:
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
