"""A transaction before it is signed, the gas that it needs, and its receipt."""

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from eth_typing import ChecksumAddress

from quorumbook.cluster.runtime.chain.node_errors import explain_answer
from quorumbook.cluster.runtime.chain.steps import Steps, number_of

_GAS_SPARE: Final = 5
"""A fifth more than the estimate: other transactions in between may change the cost."""


class Transaction(NamedTuple):
    """A call of a contract, a payment, or without `to` the creation of a contract."""

    to: ChecksumAddress | None
    data: bytes
    gas: int | None = None
    """None: the node estimates it. That runs the call, so one that would revert is not sent."""
    value: int = 0


class Signed(NamedTuple):
    """A transaction that anybody can post."""

    nonce: int
    transaction: str
    raw: bytes


class Receipt(NamedTuple):
    """A transaction that is in a block."""

    nonce: int
    transaction: str
    succeeded: bool
    cost: int
    """Wei."""
    logs: list[dict[str, Any]]
    block: int
    contract: str | None
    """The address of the contract that it has created."""


def call_of(sender: str, transaction: Transaction) -> dict[str, str]:
    """Return a transaction as the parameter of `eth_call` and `eth_estimateGas`."""
    to, data, gas, value = transaction
    numbers = {name: hex(one) for name, one in (("gas", gas), ("value", value)) if one}
    recipient = {"to": to} if to else {}
    return {"from": sender, **recipient, "data": "0x" + data.hex(), **numbers}


def gas_limits(sender: str, transactions: Sequence[Transaction]) -> Steps[list[tuple[int, int]]]:
    """Return the gas limit of each transaction, and the least that it needs."""
    asked = [("eth_estimateGas", [call_of(sender, one)]) for one in transactions if one.gas is None]
    answers = iter((yield asked))
    found = []
    for one in transactions:
        if one.gas is None:
            explain_answer(answer := next(answers))
            found.append((with_spare(number_of(answer)), number_of(answer)))
        else:
            found.append((one.gas, one.gas))
    return found


def with_spare(gas: int) -> int:
    """Return the gas limit for a call with this estimate."""
    return gas + gas // _GAS_SPARE
