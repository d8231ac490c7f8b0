"""`quorumbook settlement rescue`: one volunteer frees all owners of a frozen vault."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.options.final_steps import is_asking, yes_option
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.options.values import USDC
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.long_reads import rebuilding
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    access_options,
    block_option,
)
from quorumbook.cluster.runtime.output.console import ether, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import chain_time

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
    from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
    from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued
    from quorumbook.cluster.runtime.output.progress import Progress
    from quorumbook.cluster.services.settlement.procedures.payment_plan import Cost, Owed, Plan
    from quorumbook.cluster.services.settlement.procedures.proof_files import Written
    from quorumbook.cluster.services.settlement.procedures.signed_results import SignedResults
    from quorumbook.cluster.services.settlement.state_tree.tree import StateTree

_PAGES: Final = Path(__file__).parents[3] / "web/page/dist"
_REFUSALS_SHOWN: Final = 20


@click.command("rescue", short_help="write all owners' proofs, and pay them")
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@click.option("--cost", is_flag=True, help="Also show what paying all owners costs. Needs no key.")
@click.option("--pay", is_flag=True, help="Also pay all owners. --wallet pays the gas.")
@click.option("--least", type=USDC, default="0", help="Leave out owners who get less USDC.")
@yes_option
@block_option
@access_options
@prints_result
def rescue(
    *, folder: Path, cost: bool, pay: bool, least: int, block: int, access: Access, **_: object
) -> Result:
    """Write the proofs of all accounts of a frozen vault into FOLDER, from the chain alone.

    Publish FOLDER on any web host, and owners leave with only a wallet. With --pay, they need to do
    nothing: you see the cost, and then the vault pays their cash, withdrawals and settled
    positions, the smallest amounts first. Repeat the command after an interruption, as the daily
    limit refills, and when markets get results. It first makes signed results final, and leaves
    markets without one open.

    Example: quorumbook settlement rescue way-out --vault 0x... --pay --wallet wallet.key
    """
    if cost and pay:
        raise click.UsageError("--cost sends nothing, and --pay shows the cost too: give only one")
    with access.opened() if pay else access.open_reader() as vault, rebuilding() as show:
        from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
        from quorumbook.cluster.services.settlement.procedures.payment_plan import (
            cost_of,
            plan_payments,
        )

        _check_vault(vault, pays=cost or pay)
        tree, withdrawals, written = _write(vault, folder, block, show)
        record: dict[str, object] = {"proofs": written._asdict()}
        wrote = f"{folder} has the proofs of {written.accounts:,} accounts: publish it"
        if not cost and not pay:
            return Result(record, wrote)
        results = _signed_results(vault, tree, show)
        plan = plan_payments(vault, tree, withdrawals, show, least)
        estimate = cost_of(vault, tree, plan)
        record |= {"payable": _sums(plan.payable), "cost": estimate._asdict()}
        if not isinstance(vault, VaultWallet):
            rest, lines = _rest(vault, plan, plan.limited)
            if results.ready:
                lines.append("--pay first makes signed results final, and pays these positions too")
            if results.failure:
                lines.append(results.failure)
            return Result(record | rest, wrote, _offer(plan, estimate), *lines)
        show.note(wrote)
        _agree(vault, plan, estimate, show)
        return _pay(vault, tree, plan, estimate, record, show, results.failure)


def _check_vault(vault: VaultReader, *, pays: bool) -> None:
    if not vault.contract.has_root:
        raise DeploymentError(
            f"a vault of version {vault.version} needs no proofs: once it is frozen, "
            "`quorumbook settlement move finish` pays all owners"
        )
    if not vault.call("frozenAt"):
        raise DeploymentError(
            "the vault is not frozen, so its balances can still change. If the exchange is gone, "
            "an owner runs `quorumbook settlement exit`, and `freeze` three days later"
        )
    if pays and int(vault.call("successor"), 16):
        raise DeploymentError(
            "this vault was ended for a planned move, so only its owners can take cash out: "
            "`quorumbook settlement move finish` moves everybody's cash to the next vault"
        )


def _write(
    vault: VaultReader, folder: Path, block: int, show: Progress
) -> tuple[StateTree, list[Queued], Written]:
    from quorumbook.cluster.runtime.chain.withdrawal_queue import queued
    from quorumbook.cluster.services.settlement.procedures import proof_files

    try:
        tree = proof_files.frozen_tree(vault, folder, show, block)
        proof_files.write_page(vault, (_PAGES / proof_files.PAGE).read_bytes(), folder)
        show("reading the unpaid withdrawals")
        withdrawals = queued(vault)
        return tree, withdrawals, proof_files.write_proofs(vault, tree, withdrawals, folder, show)
    except OSError as error:
        raise DeploymentError(f"{error.strerror}: {error.filename or folder}") from error


def _signed_results(vault: VaultReader, tree: StateTree, show: Progress) -> SignedResults:
    """Read the results that wait for held markets. A wallet makes the ready ones final."""
    from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
    from quorumbook.cluster.services.settlement.procedures.loading import Loader
    from quorumbook.cluster.services.settlement.procedures.signed_results import SignedResults

    show("reading the signed results")
    results = SignedResults(vault, (+tree.state.holders).keys() - tree.state.prices.keys())
    if results.ready and isinstance(vault, VaultWallet):
        count = len({market for proposal in results.ready for market, _ in proposal.prices})
        show.note(
            f"signed results wait for {count:,} markets. Making them final takes up to "
            f"{count + len(results.ready):,} transactions"
        )
        if is_asking():
            require_yes("Send them?")
        results.make_final(vault, Loader(vault, show, tree=tree).load_pools, show.note)
    return results


def _agree(own: VaultWallet, plan: Plan, estimate: Cost, show: Progress) -> None:
    from quorumbook.contracts.deploy import address

    if not plan.payable:
        return
    held = own.web3.eth.get_balance(address(f"0x{own.address.hex()}"))
    show.note(f"{_offer(plan, estimate)}. The wallet has {ether(held)} ETH, and gets nothing back")
    if held < estimate.wei:
        show.note("that may not be enough for all: --least leaves out the smallest amounts")
    if is_asking():
        require_yes("Send them?")


def _pay(
    own: VaultWallet,
    tree: StateTree,
    plan: Plan,
    estimate: Cost,
    record: dict[str, object],
    show: Progress,
    unread_results: str,
) -> Result:
    from quorumbook.cluster.services.settlement.procedures.paying_everybody import pay

    paid = pay(own, tree, plan, estimate, show)
    rest, lines = _rest(own, plan, paid.limited)
    if paid.too_expensive:
        rest["too_expensive"] = _sums(paid.too_expensive)
        lines.append(
            f"{len(paid.too_expensive):,} owners are not paid, because gas costs over twice the "
            "estimate now: repeat this later"
        )
    if unread_results:
        rest["unread_results"] = unread_results
        lines.append(unread_results)
    refusals = [f"account {account} is refused: {why}" for account, why in paid.refused.items()]
    if more := refusals[_REFUSALS_SHOWN:]:
        refusals[_REFUSALS_SHOWN:] = [f"{len(more):,} more are refused: --json lists them"]
    done = {"paid": {"accounts": paid.accounts, "amount": paid.amount, "wei": paid.wei}}
    refused = [{"account": account, "reason": why} for account, why in paid.refused.items()]
    return Result(
        record | done | rest | {"refused": refused},
        f"{usdc(paid.amount)} USDC paid to {paid.accounts:,} owners, for {ether(paid.wei)} ETH",
        *lines,
        *refusals,
        failed=bool(refusals or paid.too_expensive or unread_results),
    )


def _rest(
    vault: VaultReader, plan: Plan, limited: Sequence[Owed]
) -> tuple[dict[str, object], list[str]]:
    """Return what stays in the vault, as JSON types and for people."""
    ends_at, sums, lines = vault.call("limitEndsAt"), _sums(limited), []
    if limited:
        lines.append(
            f"{usdc(sums['amount'])} USDC of {len(limited):,} owners wait for the daily limit: "
            f"repeat this as it refills. There is no limit from {chain_time(ends_at)}"
        )
    if plan.small:
        lines.append(f"{plan.small:,} owners get less than --least, and are left out")
    if plan.open_markets:
        lines.append(f"{plan.open_markets:,} markets are open: repeat this when they have prices")
    others = {"limit_ends_at": ends_at, "small": plan.small, "open_markets": plan.open_markets}
    return {"limited": sums, **others}, lines


def _offer(plan: Plan, estimate: Cost) -> str:
    return (
        f"paying {usdc(_sums(plan.payable)['amount'])} USDC to {len(plan.payable):,} owners takes "
        f"{estimate.transactions:,} transactions and about {estimate.gas:,} gas, which costs "
        f"{ether(estimate.wei)} ETH now"
    )


def _sums(owed: Sequence[Owed]) -> dict[str, int]:
    return {"accounts": len(owed), "amount": sum(one.amount for one in owed)}
