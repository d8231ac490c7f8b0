"""Sends batches from one account that holds money for gas and has no other power."""

from typing import Final, NamedTuple

from eth_account import Account
from eth_account.signers.local import LocalAccount
from eth_typing import ChecksumAddress
from hexbytes import HexBytes
from web3.exceptions import ContractLogicError, TransactionNotFound, Web3RPCError
from web3.types import TxParams

from quorumbook.cluster.chain.node_errors import (
    TooLargeError,
    explain,
    is_too_large,
    refusal,
)
from quorumbook.cluster.chain.rpc_nodes import RpcNodes, View
from quorumbook.cluster.chain.vault_chain import ChainError, RefusedError

_FEE_STEP_PERCENT: Final = 125
_GAS_SPARE: Final = 5
"""Extra gas, a fifth of the estimate.

Other transactions in between may change the cost of a batch.
"""


class GasPrice(NamedTuple):
    """The highest price of a unit of gas, in wei, and the part of it that is a tip."""

    fee: int
    tip: int

    def raised(self) -> "GasPrice":
        """Return the price for a replacement transaction: nodes require a tenth more of both."""
        percent = _FEE_STEP_PERCENT
        return GasPrice(self.fee * percent // 100 + 1, self.tip * percent // 100 + 1)


class InsufficientGasFundsError(ChainError):
    """An account cannot pay for the gas of its transaction."""

    def __init__(self, address: str, balance: int, cost: int) -> None:
        """Store the account, its balance and the cost; both amounts are in wei."""
        super().__init__(
            f"{address} has {_ether(balance)} ETH and the gas may cost {_ether(cost)}: send it some"
        )


class BatchSender:
    """Keeps one transaction in flight, and replaces it until its nonce is used."""

    def __init__(self, nodes: RpcNodes, vault: ChecksumAddress, key: bytes, fee_max: int) -> None:
        self._nodes: Final = nodes
        self._vault: Final = vault
        self._account: Final[LocalAccount] = Account.from_key(key)
        self._fee_max: Final = fee_max
        # nonce, and the gas price of its last transaction
        self._last: tuple[int, GasPrice] | None = None

    @property
    def address(self) -> ChecksumAddress:
        """Return the sender's address, which needs ETH for gas."""
        return self._account.address

    async def send(self, calldata: bytes) -> bytes:
        """Try a call on the latest state, then send it; return the transaction's hash.

        Raises RefusedError for a revert, and for a transaction that is too large for any node.
        Raises ChainError for everything else.
        """
        too_large: list[TooLargeError] = []

        async def work(view: View) -> bytes:
            try:
                return await self._send(view, calldata)
            except TooLargeError as error:
                too_large.append(error)
                raise
            except ChainError:
                too_large.clear()  # This node would accept it, if there were ETH for the gas.
                raise

        try:
            return await self._nodes.ask("latest", work)
        except ChainError as error:
            if too_large:
                raise RefusedError(str(too_large[0])) from error
            raise

    async def succeeded(self, transaction: bytes) -> bool | None:
        """Return whether a transaction has succeeded; None while it is in no block.

        Raises ChainError.
        """

        async def work(view: View) -> bool | None:
            try:
                receipt = await view.web3.eth.get_transaction_receipt(HexBytes(transaction))
            except TransactionNotFound:
                return None
            return receipt["status"] == 1

        return await self._nodes.ask("latest", work)

    async def _send(self, view: View, calldata: bytes) -> bytes:
        eth = view.web3.eth
        estimate = await self._estimate(view, calldata)
        gas = with_spare(estimate)
        # Read again each time: the key may have been used elsewhere, or a block may have been
        # undone.
        nonce = await eth.get_transaction_count(self.address, "latest")
        offer = await self._offer(view, nonce)
        while offer.fee <= self._fee_max:
            await self._check_balance(view, gas * offer.fee)
            signed = self._account.sign_transaction(
                {
                    "type": 2,
                    "chainId": self._nodes.chain_id,
                    "nonce": nonce,
                    "to": self._vault,
                    "value": 0,
                    "data": calldata,
                    "gas": gas,
                    "maxFeePerGas": offer.fee,
                    "maxPriorityFeePerGas": offer.tip,
                }
            )
            self._last = (nonce, offer)
            try:
                return bytes(await eth.send_raw_transaction(signed.raw_transaction))
            except Web3RPCError as error:
                reason = str(error).lower()
                if "already known" in reason or "already imported" in reason:
                    return bytes(signed.hash)
                if is_too_large(error) and gas > estimate:
                    gas = estimate  # A transaction may have this much, but not the spare as well.
                    continue
                if "underpriced" not in reason:
                    explain(error)
                    raise
            # One that was sent before this process began offers more.
            offer = offer.raised()
        raise ChainError(
            f"a unit of gas costs {offer.fee} wei, and {self._fee_max} is the most to be offered"
        )

    async def _estimate(self, view: View, calldata: bytes) -> int:
        """Return the gas that a call needs.

        This runs the call, so a transaction that would revert is never sent.
        """
        call: TxParams = {"from": self.address, "to": self._vault, "data": HexBytes(calldata)}
        try:
            return await view.web3.eth.estimate_gas(call)
        except ContractLogicError as error:
            raise refusal(error) from error
        except Web3RPCError as error:
            explain(error)
            raise

    async def _offer(self, view: View, nonce: int) -> GasPrice:
        """Return twice the current gas price, and more than the last offer for the same nonce.

        An offer at its upper limit is repeated, because nodes may have dropped it.
        """
        tip = await view.web3.eth.max_priority_fee
        least = view.block["baseFeePerGas"] + tip
        fee = max(least, min(least + view.block["baseFeePerGas"], self._fee_max))
        offer = GasPrice(fee, max(tip, fee // 100))
        if self._last is not None and self._last[0] == nonce:
            last, raised = self._last[1], self._last[1].raised()
            offer = GasPrice(*map(max, offer, raised if raised.fee <= self._fee_max else last))
        return offer

    async def _check_balance(self, view: View, cost: int) -> None:
        balance = await view.web3.eth.get_balance(self.address)
        if balance < cost:
            raise InsufficientGasFundsError(self.address, balance, cost)


def with_spare(gas: int) -> int:
    """Return the gas limit for a call with this estimate."""
    return gas + gas // _GAS_SPARE


def _ether(wei: int) -> str:
    return f"{wei // 10**18}.{wei % 10**18:018d}"
