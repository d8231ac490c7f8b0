"""`quorumbook account import`: the balances of existing users, as deposits from one wallet."""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import is_asking, yes_option
from quorumbook.cluster.cli.commands.options.key_options import wallet_option
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import Access, address, rpc_option
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import ether, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress, bar
from quorumbook.cluster.runtime.venue import clients
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.limits import Limit

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet
    from quorumbook.cluster.services.balances.file import Problem, Row
    from quorumbook.cluster.services.balances.importer import Importer
    from quorumbook.cluster.services.balances.plan import Exchange, Plan

_CREDIT_SECONDS: Final = 900.0
"""The exchange may credit nothing for so long. The deposits are final by then."""
_LINES_SHOWN: Final = 20


@click.command("import", short_help="credit existing users' balances from a wallet")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@wallet_option(help="File with the key of the wallet that has the USDC, and ETH for the gas.")
@click.option("--dry-run", is_flag=True, help="Check all rows and show the cost, but send nothing.")
@click.option(
    "--allow-contracts", is_flag=True, help="Also pay contracts, if they can trade and withdraw."
)
@click.option(
    "--only-imports-of",
    metavar="ADDRESS",
    multiple=True,
    help="Stop only for unfinished imports of this wallet; repeat it for each of yours. If one "
    "that you leave out goes on, rows can be paid twice.",
)
@click.option(
    "--max-gas-price",
    type=Amount("gwei", 10**9, 10**13),
    help="Stop if gas costs more, in gwei.  [default: 1]",
)
@yes_option
@rpc_option
@data_option
@prints_result
def import_balances(
    file: Path,
    *,
    key: Path | None,
    dry_run: bool,
    allow_contracts: bool,
    only_imports_of: tuple[str, ...],
    max_gas_price: int | None,
    yes: bool,
    rpc: str | None,
    data: Path,
) -> Result:
    """Deposit USDC for each wallet in FILE, and wait until the exchange has credited them.

    FILE is CSV with the columns wallet and amount. If any row is wrong, nothing is paid. The chain
    records what was paid, so repeat the command after any interruption: each wallet is paid once.
    docs/operate/import-balances.md has the steps.

    Example: quorumbook account import balances.csv --wallet treasury.key
    """
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError
    from quorumbook.cluster.services.balances.file import read_balances
    from quorumbook.cluster.services.balances.importer import Importer
    from quorumbook.cluster.services.balances.plan import make_plan
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    del yes  # `is_asking` reads it.
    payers = [*map(address, only_imports_of)]
    with failures_explained(ChainError, SignerError), Progress() as show, asyncio.Runner() as loop:
        balances = read_balances(file)
        wallet = _open_wallet(Access(data, key, rpc), max_gas_price)
        try:
            importer = Importer(wallet, balances.rows, show, payers=payers)
            plan = loop.run(make_plan(importer, _exchange(data), allows_contracts=allow_contracts))
            plan.notes[:0] = balances.notes
            plan.problems.extend(balances.problems)
            for line in _plan_lines(plan, importer):
                show.note(line)
            if plan.problems or plan.obstacles or dry_run:
                return _unsent(plan, importer, _credited_up_to(data))
            if plan.rows and is_asking():
                require_yes("Deposit them? This cannot be undone.")
            return _import(plan, importer, data, loop)
        finally:
            loop.run(wallet.close())


def _open_wallet(access: Access, fee_max: int | None) -> PayingWallet:
    """Open the wallet at the vault that the exchange names."""
    from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet
    from quorumbook.cluster.services.settlement.signers.key_signers import read_key

    vault = read(access.data, lambda client: client.vault.state(linearizable=True))
    if vault is None:
        raise DeploymentError(
            "this exchange has no vault, as with play money, and an import deposits real USDC in "
            "one. Without a vault, `quorumbook account deposit` credits an account"
        )
    if access.key is None:
        raise click.UsageError("name the key of the wallet that pays, with --wallet FILE")
    place = access._replace(vault="0x" + vault.address.hex()).place
    wallet = PayingWallet(*place, read_key(access.key), fee_max)
    if wallet.chain_id != vault.chain_id:
        raise DeploymentError(
            f"the vault is on chain {vault.chain_id}, and this node of chain {wallet.chain_id}: "
            "name another with --rpc"
        )
    return wallet


def _exchange(data: Path) -> Exchange:
    from quorumbook.cluster.operations.blocked_wallets import blocked_wallets
    from quorumbook.cluster.services.balances.plan import Exchange

    blocked = blocked_wallets(data)

    async def work(client: Client) -> Exchange:
        totals, limits = await client.queries.treasury(), (await client.queries.status()).limits
        return Exchange(totals.accounts, limits[Limit.ACCOUNTS], totals.deposits, blocked)

    return read(data, work)


def _credited_up_to(data: Path) -> int:
    """Return the last entry of the vault's inbox that the exchange has processed."""
    vault = clients.read(data, lambda client: client.vault.state(linearizable=True))
    return vault.inbox_cursor if vault else 0


def _plan_lines(plan: Plan, importer: Importer) -> list[str]:
    before = [row for row, _ in importer.newest.paid()]
    held = f"{usdc(plan.held.usdc)} USDC and {ether(plan.held.wei)} ETH"
    price = f"{plan.gas_price / 10**9:.3g} gwei"
    lines = [f"note: {one}" for one in plan.notes]
    lines += [f"deposited before: {_sum(before)}"] * bool(before)
    lines += [f"to deposit: {_sum(plan.rows)}"]
    if plan.own_deposits:
        lines += [
            f"for the wallet's own account, to record the import: {usdc(plan.own_deposits)} USDC"
        ]
    return [
        *lines,
        f"gas: about {plan.gas:,}, which costs {ether(plan.gas * plan.gas_price)} ETH at {price}",
        f"{checksummed(importer.wallet.address)} has {held}",
    ]


def _sum(rows: list[Row]) -> str:
    wallets = "1 wallet" if len(rows) == 1 else f"{len(rows):,} wallets"
    return f"{usdc(sum(one.amount for one in rows))} USDC for {wallets}"


def _unsent(plan: Plan, importer: Importer, cursor: int) -> Result:
    """Return the result of a dry run, or of an import that cannot begin."""
    record = _record(plan, importer, cursor, plan.problems, plan.obstacles)
    is_refused = bool(plan.problems or plan.obstacles)
    end = "correct this, and repeat the command" if is_refused else "the import can go ahead"
    lines = [*importer.extra_payments(), *_problem_lines(plan.problems), *plan.obstacles]
    return Result(record, *lines, f"nothing was sent: {end}", failed=is_refused)


def _import(plan: Plan, importer: Importer, data: Path, loop: asyncio.Runner) -> Result:
    cursor, reasons = 0, []

    def read_cursor() -> int:
        nonlocal cursor
        with suppress(DeploymentError):  # The nodes may be electing a leader.
            cursor = _credited_up_to(data)
        return cursor

    try:
        loop.run(importer.pay())
        _await_credit(importer, read_cursor)
    except (DeploymentError, KeyboardInterrupt) as error:
        reasons.append(str(error) or "it was interrupted")
        try:
            loop.run(importer.look())
        except DeploymentError:
            reasons.append("the chain does not answer, so more may be deposited than this shows")
        read_cursor()
    problems = importer.problems()
    record = _record(plan, importer, cursor, problems, reasons)
    paid = list(importer.newest.paid())
    lines = [f"credited: {_sum([row for row, one in paid if one.number <= cursor])}"]
    if waiting := [row for row, one in paid if one.number > cursor]:
        lines.append(f"deposited, and not credited yet: {_sum(waiting)}, {_places(waiting)}")
    if unpaid := importer.newest.unpaid():
        lines.append(f"not deposited yet: {_sum(unpaid)}, {_places(unpaid)}")
    lines += [*importer.extra_payments(), *_problem_lines(problems)]
    if reasons:
        lines += [f"the import has stopped: {'; '.join(reasons)}", "Repeat the command to go on."]
    return Result(record, *lines, failed=bool(reasons or problems))


def _await_credit(importer: Importer, read_cursor: Callable[[], int]) -> None:
    numbers = [one.number for _, one in importer.final.paid()]
    last, since = -1, time.monotonic()
    while (cursor := read_cursor()) < max(numbers, default=0):
        if cursor > last:
            last, since = cursor, time.monotonic()
        if time.monotonic() > since + _CREDIT_SECONDS:
            raise DeploymentError(
                "all deposits are final, but the exchange credits none: see `quorumbook settlement "
                "status`"
            )
        importer.show(f"{bar(sum(one <= cursor for one in numbers), len(numbers))} credited")
        time.sleep(max(1.0, importer.pause))


def _problem_lines(problems: list[Problem]) -> list[str]:
    return [f"line {one.line}: {one.reason}" for one in sorted(problems)]


def _places(rows: list[Row]) -> str:
    lines = sorted(one.line for one in rows)
    more = " and more, which --json lists" if len(lines) > _LINES_SHOWN else ""
    return f"in line{'s' * (len(lines) > 1)} {', '.join(map(str, lines[:_LINES_SHOWN]))}{more}"


def _record(
    plan: Plan, importer: Importer, cursor: int, problems: list[Problem], reasons: list[str]
) -> dict[str, Any]:
    ledger = importer.newest
    numbers = {row: one.number for row, one in ledger.paid()}
    credited = {row for row, number in numbers.items() if number <= cursor}
    return {
        "wallet": checksummed(importer.wallet.address),
        "plan": {
            "count": len(plan.rows),
            "amount": plan.amount,
            "own_deposits": plan.own_deposits,
            "gas": plan.gas,
            "gas_price_wei": plan.gas_price,
            "wallet_usdc": plan.held.usdc,
            "wallet_wei": str(plan.held.wei),
        },
        "credited": {"count": len(credited), "amount": sum(one.amount for one in credited)},
        "open": [
            {
                "line": row.line,
                "wallet": checksummed(row.owner),
                "amount": row.amount,
                "is_deposited": row in numbers,
            }
            for row in sorted({*ledger.rows.values()} - credited)
        ],
        "problems": [one._asdict() for one in sorted(problems)],
        "stopped": reasons,
        "notes": [*plan.notes, *importer.extra_payments()],
    }
