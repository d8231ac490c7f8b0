"""Sends batches from one account that holds money for gas and has no other power."""

from typing import Final

from eth_account import Account
from eth_typing import ChecksumAddress
from hexbytes import HexBytes

from quorumbook.cluster.runtime.chain.node_errors import TooLargeError
from quorumbook.cluster.runtime.chain.rpc_nodes import RpcNodes, View
from quorumbook.cluster.runtime.chain.sender import Sender, Transaction
from quorumbook.cluster.runtime.chain.steps import run_async
from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError


class BatchSender:
    """Gives a settler's calls to a `Sender`, through the first of its nodes that takes them."""

    def __init__(self, nodes: RpcNodes, vault: ChecksumAddress, key: bytes, fee_max: int) -> None:
        self._nodes: Final = nodes
        self._vault: Final = vault
        self._sender: Final = Sender(Account.from_key(key), fee_max)

    @property
    def address(self) -> ChecksumAddress:
        """Return the sender's address, which needs ETH for gas."""
        return self._sender.address

    @property
    def data_price(self) -> int:
        """Return what the fee for data added to each unit of gas at the last attempt, in wei."""
        return self._sender.data_price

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

        Meanwhile, this sends it again. Raises ChainError.
        """
        return await self._nodes.run(self._sender.succeeded("0x" + transaction.hex()))

    async def _send(self, view: View, calldata: bytes) -> bytes:
        sending = self._sender.send(self._nodes.chain_id, [Transaction(self._vault, calldata)])
        (name,) = (await run_async(sending, view.node.provider.ask)).values()
        return bytes(HexBytes(name))
