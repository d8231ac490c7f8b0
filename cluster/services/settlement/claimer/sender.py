"""Claims for a `Sender`, within the budget. Its account holds ETH for gas and has no power."""

import time
from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.sender import Receipt, Sender, Transaction
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.contracts import deploy

RECEIPT_SECONDS: Final = 30.0


class BudgetUsedError(ChainError):
    """Today's budget does not cover the next claim."""


class Sent(NamedTuple):
    """A claim that is in a block."""

    transaction: str
    paid: int
    """Micro-USDC; 0 if it has reverted."""
    cost: int
    """Wei."""
    withdrawal: int = 0
    """0 if it has reverted."""


class ClaimSender:
    """Turns withdrawals into transactions, and receipts into payments and costs."""

    def __init__(self, key: bytes, budget: Budget) -> None:
        """Pay with the account of `key`, within `budget`."""
        self._sender: Final = Sender(deploy.local_account(key))
        self.address: Final = self._sender.address
        self._budget: Final = budget

    def would_pay(self, vault: VaultReader, numbers: Sequence[int]) -> list[int | RefusedError]:
        """Return what each claim would pay now, or why it would revert."""
        outputs = run(self._sender.try_calls(_claims(vault, numbers)), vault.web3)
        return [int.from_bytes(one, "big") if isinstance(one, bytes) else one for one in outputs]

    def send(self, vault: VaultReader, numbers: Sequence[int]) -> dict[int, str]:
        """Send the first claims that can be paid for; return their hashes by nonce.

        Raises RefusedError, ChainError.
        """
        sending = self._sender.send(vault.chain_id, _claims(vault, numbers), self._reserve)
        return run(sending, vault.web3)

    def outcomes(self, vault: VaultReader, nonces: Sequence[int] = ()) -> list[Sent]:
        """Return each claim once that has reached a block. Wait a while for `nonces`."""
        receipts = run(self._sender.receipts(nonces, RECEIPT_SECONDS), vault.web3)
        self._budget.settle({one.nonce: one.cost for one in receipts})
        return [_outcome(one) for one in receipts]

    def _reserve(self, costs: Mapping[int, int]) -> int:
        if fitting := self._budget.reserve(costs, time.time()):
            return fitting
        raise BudgetUsedError("today's budget for gas is used up; the next begins at 00:00 UTC")


def _claims(vault: VaultReader, numbers: Sequence[int]) -> list[Transaction]:
    return [Transaction(vault.vault, vault_interface().call("claim", one)) for one in numbers]


def _outcome(receipt: Receipt) -> Sent:
    interface = vault_interface()
    paid = number = 0
    for log in receipt.logs:
        if log["topics"][0] == "0x" + interface.topic("WithdrawalPaid").hex():
            number = int(log["topics"][1], 16)
            _, paid = interface.data("WithdrawalPaid", bytes.fromhex(log["data"][2:]))
    return Sent(receipt.transaction, paid, receipt.cost, number)
