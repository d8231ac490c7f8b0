"""The fee for a transaction's data on Ethereum, which Arbitrum bills as additional gas.

When that fee rises, a transaction needs more gas at the same price. So a limit on the price of gas
alone does not limit what it costs.
"""

from collections.abc import Sequence
from typing import Final

from eth_abi.abi import decode, encode

from quorumbook.cluster.runtime.chain.steps import Call, Steps, result_of
from quorumbook.node.wallet.keccak import keccak

ARBITRUM_CHAINS: Final = frozenset({42_161, 42_170, 421_614})
"""Arbitrum One, Nova, and the test chain Sepolia."""
NODE_INTERFACE: Final = f"0x{0xC8:040x}"
"""Arbitrum's nodes answer calls of this address themselves."""
_SELECTOR: Final = keccak(b"gasEstimateL1Component(address,bool,bytes)")[:4]


def data_gas(chain_id: int, calls: Sequence[tuple[str | None, bytes]]) -> Steps[int]:
    """Return how much of the gas of some calls, each an address and its data, pays for data.

    Raises NodeError: a node that does not say must not make the data look free.
    """
    if chain_id not in ARBITRUM_CHAINS:
        return 0
    answers = yield [_question(to, data) for to, data in calls]
    return sum(int(decode(["uint64"], bytes.fromhex(result_of(one)[2:]))[0]) for one in answers)


def _question(to: str | None, data: bytes) -> Call:
    calldata = _SELECTOR + encode(["address", "bool", "bytes"], [to or bytes(20), not to, data])
    return "eth_call", [{"to": NODE_INTERFACE, "data": f"0x{calldata.hex()}"}, "latest"]
