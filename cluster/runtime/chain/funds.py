"""What a vault holds and owes, and how far it has come, all as of one block."""

from typing import NamedTuple

from eth_typing import ChecksumAddress

from quorumbook.cluster.runtime.chain.rpc_nodes import View, output_of
from quorumbook.node.wallet.keccak import keccak


class Funds(NamedTuple):
    """A vault at one block. Amounts are micro-USDC."""

    sequence: int
    last_batch: bytes
    entries: int
    """Of the inbox."""
    frozen: bool
    held: int
    """The vault's balance, as the contract of USDC has it."""
    owed: int
    """Cash, collateral and queued withdrawals, by the vault's own totals."""
    pending: int
    """The queued withdrawals alone."""
    block: int
    block_time: int
    """Seconds since 1970."""

    def is_same(self, other: Funds) -> bool:
        """Return whether only the block differs."""
        return self._replace(block=other.block, block_time=other.block_time) == other


async def read_funds(view: View, vault: ChecksumAddress) -> Funds:
    """Return a vault's funds at a node's block. Raises BadNodeError."""
    (progress,), (last_batch,), (frozen_at,), (totals,), (usdc,) = await view.read(
        vault, ("progress",), ("lastBatch",), ("frozenAt",), ("totals",), ("usdc",)
    )
    data = "0x" + keccak(b"balanceOf(address)")[:4].hex() + vault[2:].rjust(64, "0")
    (balance,) = await view.node.provider.ask(
        [("eth_call", [{"to": usdc, "data": data}, view.at()])]
    )
    cash, locked, pending, _ = totals
    return Funds(
        sequence=progress[0],
        last_batch=last_batch,
        entries=progress[3],
        frozen=frozen_at != 0,
        held=int.from_bytes(output_of(balance), "big"),
        owed=cash + locked + pending,
        pending=pending,
        block=view.block["number"],
        block_time=view.block["timestamp"],
    )
