"""What a transaction has done for whom, for a user who says "here is my deposit"."""

from collections import Counter
from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.steps import Steps, result_of
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.cluster.runtime.output.console import usdc as usdc_text
from quorumbook.cluster.services.web.users.support.transfers import deposit_stage

EFFECTS_MAX: Final = 20
"""An exchange or a bridge may pay hundreds of wallets in one transaction."""
_TRANSFER_TOPICS: Final = 3
"""A transfer of an NFT has the same name, and one topic more."""
_Log = Mapping[str, Any]


class Effect(NamedTuple):
    """What has happened to the money of one wallet."""

    wallet: bytes
    text: str


def explain_transaction(name: str, vault: VaultRecord, usdc: str) -> Steps[list[Effect]]:
    """Return a transaction's effects, those at the vault first; none if no block has it."""
    (answer,) = yield [("eth_getTransactionReceipt", [name])]
    if not (receipt := result_of(answer)):
        return []
    sender = _address(receipt["from"])
    if not int(receipt["status"], 16):
        return [Effect(sender, "the transaction has failed, and has moved no money")]
    own = [log for log in receipt["logs"] if _address(log["address"]) == vault.address]
    deposits = [_deposit(log) for log in own if _is_deposit(log)]
    effects = [
        Effect(owner, f"deposit of {usdc_text(amount)} USDC: {deposit_stage(entry, vault)}")
        for entry, owner, amount in deposits
    ]
    effects += [_payment(log) for log in own if log["topics"][0] == _topic("WithdrawalPaid")]
    deposited = sum(amount for *_, amount in deposits)
    effects += _transfers(receipt["logs"], vault.address, _address(usdc), deposited)
    if (more := len(effects) - EFFECTS_MAX) > 0:
        effects[EFFECTS_MAX:] = [Effect(sender, f"{more:,} more payments are not shown")]
    return effects or [Effect(sender, "the transaction has moved no USDC")]


def _is_deposit(log: _Log) -> bool:
    return log["topics"][0] == _topic("Entered") and int(log["topics"][2], 16) == DEPOSITED


def _deposit(log: _Log) -> tuple[int, bytes, int]:
    owner, value = vault_interface().data("Entered", bytes.fromhex(log["data"][2:]))
    return int(log["topics"][1], 16), _address(owner), int.from_bytes(value)


def _payment(log: _Log) -> Effect:
    owner, amount = vault_interface().data("WithdrawalPaid", bytes.fromhex(log["data"][2:]))
    return Effect(_address(owner), f"withdrawal of {usdc_text(amount)} USDC: paid")


def _transfers(logs: list[_Log], vault: bytes, usdc: bytes, deposited: int) -> list[Effect]:
    """Explain the transfers of tokens that are neither deposits nor the vault's payments."""
    transfer = "0x" + Interface("MockUsdc").topic("Transfer").hex()
    gains: Counter[bytes] = Counter()
    payer, others = b"", []
    for log in logs:
        if log["topics"][:1] != [transfer] or len(log["topics"]) != _TRANSFER_TOPICS:
            continue
        source, target = map(_address, log["topics"][1:])
        if _address(log["address"]) != usdc:
            text = f"a transfer of the token {log['address']}, which is not the exchange's USDC"
            others.append(Effect(source if target == vault else target, text))
        elif source != vault:
            gains[source] -= int(log["data"], 16)
            gains[target] += int(log["data"], 16)
            payer = source if target == vault else payer
    effects = []
    if (lost := gains.pop(vault, 0) - deposited) > 0:
        text = (
            f"{usdc_text(lost)} USDC were sent straight to the vault. That is not a deposit: the "
            "money is lost, because nobody can credit or return it"
        )
        effects.append(Effect(payer, text))
    effects += [
        Effect(wallet, f"{usdc_text(gain)} USDC arrived in this wallet. That is not a deposit yet")
        for wallet, gain in gains.items()
        if gain > 0
    ]
    return effects + others


def _topic(event: str) -> str:
    return "0x" + vault_interface().topic(event).hex()


def _address(text: str) -> bytes:
    """Return the address in hexadecimal digits, or at the end of a topic."""
    return bytes.fromhex(text[-40:])
