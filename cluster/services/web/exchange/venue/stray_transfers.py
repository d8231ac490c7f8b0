"""Finds USDC that a wallet has sent straight to the vault. Nobody can credit or return it."""

from collections import Counter
from typing import NamedTuple

from quorumbook.cluster.runtime.chain.steps import Steps, number_of
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED
from quorumbook.cluster.runtime.chain.vault_events import find_logs
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface

_CHECKED_MAX = 100


class Strays(NamedTuple):
    """What a search has found."""

    transfers: list[tuple[str, int]]
    """The transaction and the amount of each."""
    first_block: int
    """Earlier blocks were not searched."""


def find_stray(usdc: str, vault: str, wallet: bytes) -> Steps[Strays]:
    """Search the wallet's newest transfers to the vault, as far back as the provider allows."""
    blocks = range(number_of((yield [("eth_blockNumber", [])])[0]) + 1)
    transfer = Interface("MockUsdc").topic("Transfer").hex()
    topics = ["0x" + one.rjust(64, "0") for one in (transfer, wallet.hex(), vault[2:].lower())]
    logs, first_block = yield from find_logs(usdc, topics, blocks)
    if len(logs) > _CHECKED_MAX:
        first_block = int(logs[-_CHECKED_MAX]["blockNumber"], 16)
    sent = Counter[str]()
    for log in logs[-_CHECKED_MAX:]:
        sent[log["transactionHash"]] += int(log["data"], 16)
    # A deposit may be for another owner, so only the receipt shows it.
    answers = yield [("eth_getTransactionReceipt", [name]) for name in sent]
    entered = "0x" + vault_interface().topic("Entered").hex()
    for name, answer in zip(list(sent), answers, strict=True):
        if not answer.get("result"):
            del sent[name]
            continue
        for log in answer["result"]["logs"]:
            is_entry = log["address"].lower() == vault.lower() and log["topics"][0] == entered
            if is_entry and int(log["topics"][2], 16) == DEPOSITED:
                _, value = vault_interface().data("Entered", bytes.fromhex(log["data"][2:]))
                sent[name] -= int.from_bytes(value)
    return Strays([(name, amount) for name, amount in sent.items() if amount > 0], first_block)
