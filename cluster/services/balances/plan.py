"""What an import will cost, and all that stands against it, before anything is sent."""

from collections.abc import Iterator, Sequence
from collections.abc import Set as AbstractSet
from functools import partial
from itertools import batched
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.paying_wallet import Holdings, PayingWallet, Payment
from quorumbook.cluster.runtime.chain.vault_reader import ASKED_AT_ONCE
from quorumbook.cluster.runtime.output.console import ether, usdc
from quorumbook.cluster.runtime.output.progress import bar
from quorumbook.cluster.services.balances.file import Problem, Row
from quorumbook.cluster.services.balances.importer import Importer, rounds_for
from quorumbook.cluster.services.balances.ledger import MARK
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.units import MAX_SUPPLY

_DELEGATED: Final = bytes.fromhex("ef0100")
"""The code of an account that still has a key (EIP-7702)."""
_EMPTY_GAS: Final = 21_000


class Exchange(NamedTuple):
    """What the exchange allows."""

    accounts: int
    accounts_max: int
    deposited: int
    """Micro-USDC, since it began."""
    blocked: AbstractSet[bytes]


class Plan(NamedTuple):
    """What is left to do."""

    rows: list[Row]
    own_deposits: int
    """The micro-USDC with which the wallet announces its rounds."""
    gas: int
    gas_price: int
    held: Holdings
    problems: list[Problem]
    obstacles: list[str]
    """They concern no single row."""
    notes: list[str]

    @property
    def amount(self) -> int:
        """The sum of its rows."""
        return sum(one.amount for one in self.rows)


async def make_plan(importer: Importer, exchange: Exchange, *, allows_contracts: bool) -> Plan:
    """Read the chain, and check each row that has no payment yet. Raises ImportStoppedError."""
    wallet, ledger = importer.wallet, await importer.look()
    rows, own = ledger.unpaid(), ledger.rounds.get(wallet.address)
    problems = ledger.problems()
    problems += await _leavers(importer, [one for one in rows if one.owner in ledger.accounts])
    left_out = []
    if own and not importer.round_of_other_rows():
        # They have come up during this round. Removing their rows would end it.
        left_out, problems = [f"line {one.line} is left out: {one.reason}" for one in problems], []
    problems += [Problem(row.line, why) for row in rows for why in _faults(row, wallet, exchange)]
    if not allows_contracts:
        problems += await _contracts(importer, rows)
    each, price = await importer.retried(partial(wallet.gas_of, Payment(wallet.address, 1, MARK)))
    held = await importer.retried(wallet.holdings)
    left = own.nonces.stop - ledger.nonce if own and rows else 0
    unused = left if importer.round_of_other_rows() else 0
    rounds = rounds_for(max(0, len(rows) - left + unused))
    gas = (len(rows) + rounds) * each + unused * _EMPTY_GAS
    plan = Plan(rows, rounds * wallet.least_amount, gas, price, held, problems, [], left_out)
    if rows:
        before = own.announcement.number if own else float("inf")
        plan.obstacles.extend(importer.other_imports(ledger, before))
        new = sum(one.owner not in ledger.accounts for one in rows)
        plan.obstacles.extend(_shortages(plan, wallet, exchange, new))
        if await importer.retried(wallet.is_closed):
            plan.obstacles.append("the vault is paused or frozen, and takes no deposits")
    if unused:
        plan.notes.append(
            "an unfinished import of this wallet has other rows. It is ended first, with "
            f"{unused:,} empty transactions, and may still pay some of its rows meanwhile"
        )
    if rows and not wallet.compares_providers and not wallet.is_development:
        plan.obstacles.append(
            "one provider could hide payments, and have them made again. Name three, so that two "
            "must agree"
        )
    return plan


def _faults(row: Row, wallet: PayingWallet, exchange: Exchange) -> Iterator[str]:
    name, least = checksummed(row.owner), wallet.least_amount
    if row.owner in {wallet.vault, wallet.token}:
        yield f"{name} is {'the vault' if row.owner == wallet.vault else 'USDC'} itself"
    if row.owner in exchange.blocked:
        yield f"{name} is on the exchange's block list"
    if row.amount < least:
        yield f"{usdc(row.amount)} USDC are below the vault's minimum: write {usdc(least)} or 0"


async def _leavers(importer: Importer, rows: Sequence[Row]) -> list[Problem]:
    found = []
    for some in batched(rows, ASKED_AT_ONCE, strict=False):
        accounts = [importer.newest.accounts[one.owner] for one in some]
        exits = await importer.retried(partial(importer.wallet.have_exits, accounts))
        found += [
            Problem(row.line, f"{checksummed(row.owner)} has asked to leave the vault")
            for row, has_exit in zip(some, exits, strict=True)
            if has_exit
        ]
    return found


async def _contracts(importer: Importer, rows: Sequence[Row]) -> list[Problem]:
    wallet, found = importer.wallet, []
    reason = (
        "is a contract, which may be unable to trade or withdraw. Name its owner's own address, or "
        "add --allow-contracts"
    )
    for index, some in enumerate(batched(rows, ASKED_AT_ONCE, strict=False)):
        importer.show(f"{bar(index * ASKED_AT_ONCE, len(rows))} checked")
        codes = await importer.retried(partial(wallet.codes, [one.owner for one in some]))
        found += [
            Problem(row.line, f"{checksummed(row.owner)} {reason}")
            for row, code in zip(some, codes, strict=True)
            if code and not code.startswith(_DELEGATED)
            if row.owner not in {wallet.vault, wallet.token}
        ]
    return found


def _shortages(plan: Plan, wallet: PayingWallet, exchange: Exchange, new: int) -> Iterator[str]:
    name, needed = checksummed(wallet.address), plan.amount + plan.own_deposits
    if (missing := needed - plan.held.usdc) > 0:
        yield f"{name} lacks {usdc(missing)} USDC: send it some"
    if (missing := plan.gas * plan.gas_price - plan.held.wei) > 0:
        yield f"{name} lacks {ether(missing)} ETH for the gas: send it some"
    if plan.gas_price > wallet.fee_max:
        yield f"gas costs more than {wallet.fee_max / 10**9:g} gwei: wait, or raise --max-gas-price"
    if exchange.deposited + needed > MAX_SUPPLY:
        yield "the total is more than the exchange can hold"
    if new and exchange.accounts + new > exchange.accounts_max:
        yield (
            f"the exchange has {exchange.accounts:,} accounts, and {new:,} more would pass its "
            f"limit of {exchange.accounts_max:,}: raise `accounts` under [limits]"
        )
