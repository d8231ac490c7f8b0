"""Finds the transaction that has settled a batch, in a vault of version 3."""

import re
from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.relaying import contract_call
from quorumbook.cluster.runtime.chain.steps import Call, Steps, result_of
from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.contracts.addresses import checksummed

HASH: Final = re.compile("0x[0-9a-f]{64}")
_EXPLORERS: Final = {42_161: "https://arbiscan.io", 421_614: "https://sepolia.arbiscan.io"}


class BatchTransaction(NamedTuple):
    """Where a batch is on the chain."""

    hash: str
    block: int
    log_index: int
    """The exchange's log entry that has sealed the batch."""


def find_transactions(vault: bytes, sequences: Sequence[int]) -> Steps[dict[int, BatchTransaction]]:
    """Return the transactions of those batches that the chain has, with two calls for each."""
    interface = vault_interface(ROOT_VERSION)
    answers = yield [contract_call(vault, interface.call("settledIn", one)) for one in sequences]
    blocks = {one: int(result_of(block), 16) for one, block in zip(sequences, answers, strict=True)}
    settled = [one for one in sequences if blocks[one]]
    answers = yield [_events_of(vault, one, blocks[one]) for one in settled]
    found = {}
    for sequence, answer in zip(settled, answers, strict=True):
        for log in result_of(answer):
            name = log["transactionHash"].lower()
            if log["topics"][:2] == _topics(sequence) and HASH.fullmatch(name):
                log_index, *_ = interface.data("BatchSettled", bytes.fromhex(log["data"][2:]))
                found[sequence] = BatchTransaction(name, blocks[sequence], log_index)
    return found


def explorer_url(chain_id: int, transaction: str, explorer: str = "") -> str | None:
    """Return a transaction's page at `explorer`, or at the chain's usual one if that is known."""
    site = explorer.rstrip("/") or _EXPLORERS.get(chain_id)
    return site and f"{site}/tx/{transaction}"


def _topics(sequence: int) -> list[str]:
    return ["0x" + vault_interface(ROOT_VERSION).topic("BatchSettled").hex(), f"0x{sequence:064x}"]


def _events_of(vault: bytes, sequence: int, block: int) -> Call:
    where = {"address": checksummed(vault), "fromBlock": hex(block), "toBlock": hex(block)}
    return "eth_getLogs", [{**where, "topics": _topics(sequence)}]
