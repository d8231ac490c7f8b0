"""Sends claims one at a time, from an account that holds ETH for gas and has no other power."""

import time
from typing import Final, NamedTuple

from hexbytes import HexBytes
from web3.exceptions import ContractLogicError, TimeExhausted, Web3RPCError
from web3.types import TxParams

from quorumbook.cluster.chain.batch_sender import (
    GasPrice,
    InsufficientGasFundsError,
    with_spare,
)
from quorumbook.cluster.chain.node_errors import explain, refusal
from quorumbook.cluster.chain.vault_chain import ChainError
from quorumbook.cluster.chain.vault_interface import vault_interface
from quorumbook.cluster.chain.vault_reader import VaultReader
from quorumbook.cluster.settlement.claimer.budget import Budget
from quorumbook.contracts import deploy

RECEIPT_SECONDS: Final = 30.0
_RECEIPT_EVERY_SECONDS: Final = 0.1
_RAISED_MAX: Final = 10
"""A replacement offers at most this many times the usual offer."""


class BudgetUsedError(ChainError):
    """Today's budget does not cover the next claim."""


class Sent(NamedTuple):
    """A claim that is in a block."""

    transaction: str
    paid: int
    """Micro-USDC; 0 if it has reverted."""
    cost: int
    """Wei."""


class ClaimSender:
    """Tries each claim first, which costs nothing, and replaces one that no block takes."""

    def __init__(self, key: bytes, budget: Budget) -> None:
        """Pay with the account of `key`, within `budget`."""
        self._account: Final = deploy.local_account(key)
        self.address: Final = self._account.address
        self._budget: Final = budget
        self._last: tuple[int, GasPrice] | None = None

    def would_pay(self, vault: VaultReader, number: int) -> int:
        """Return what a claim would pay now. Raises RefusedError."""
        try:
            return int.from_bytes(vault.web3.eth.call(self._call(vault, number)), "big")
        except ContractLogicError as error:
            raise refusal(error) from error
        except Web3RPCError as error:
            explain(error)
            raise

    def send(self, vault: VaultReader, number: int) -> Sent:
        """Claim a withdrawal, and wait for its block. Raises RefusedError, ChainError."""
        eth, call = vault.web3.eth, self._call(vault, number)
        nonce = eth.get_transaction_count(self.address, "latest")
        offer, balance = self._offer(vault, nonce), eth.get_balance(self.address)
        try:  # Last, so that somebody else's claim has the least time to come in between.
            gas = with_spare(eth.estimate_gas(call))
        except ContractLogicError as error:
            raise refusal(error) from error
        except Web3RPCError as error:
            explain(error)
            raise
        if balance < gas * offer.fee:
            raise InsufficientGasFundsError(self.address, balance, gas * offer.fee)
        if not self._budget.reserve(nonce, gas * offer.fee, time.time()):
            raise BudgetUsedError("today's budget for gas is used up; the next begins at 00:00 UTC")
        signed = self._account.sign_transaction(
            {
                "chainId": vault.chain_id,
                "nonce": nonce,
                "to": vault.vault,
                "data": call["data"],
                "gas": gas,
                "maxFeePerGas": offer.fee,
                "maxPriorityFeePerGas": offer.tip,
            }
        )
        self._last = nonce, offer
        return self._outcome(vault, eth.send_raw_transaction(signed.raw_transaction))

    def _outcome(self, vault: VaultReader, transaction: HexBytes) -> Sent:
        name, interface = transaction.to_0x_hex(), vault_interface()
        try:
            receipt = vault.web3.eth.wait_for_transaction_receipt(
                transaction, RECEIPT_SECONDS, _RECEIPT_EVERY_SECONDS
            )
        except TimeExhausted as error:
            raise ChainError(f"no block has taken transaction {name} yet") from error
        cost = receipt["gasUsed"] * receipt["effectiveGasPrice"]
        self._budget.settle(cost)
        paid = sum(
            interface.data("WithdrawalPaid", bytes(log["data"]))[1]
            for log in receipt["logs"]
            if log["topics"][0] == interface.topic("WithdrawalPaid")
        )
        return Sent(name, paid, cost)

    def _offer(self, vault: VaultReader, nonce: int) -> GasPrice:
        """Return twice the gas price, and more than the last offer for the same nonce."""
        fee = 2 * vault.web3.eth.gas_price
        offer = GasPrice(fee, min(fee, vault.web3.eth.max_priority_fee))
        if self._last is not None and self._last[0] == nonce:
            raised = GasPrice(*map(max, offer, self._last[1].raised()))
            return raised if raised.fee <= _RAISED_MAX * fee else offer
        return offer

    def _call(self, vault: VaultReader, number: int) -> TxParams:
        data = HexBytes(vault_interface().call("claim", number))
        return {"from": self.address, "to": vault.vault, "data": data}
