"""What payments need besides the vault: ETH for gas, and a token that moves."""

from typing import NamedTuple

from quorumbook.cluster.runtime.chain.steps import Steps, number_of, result_of
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.contracts import reverts
from quorumbook.contracts.providers.answers import is_revert


class Conditions(NamedTuple):
    """As of the newest block."""

    wei: int | None
    """Of the sender, if there is one."""
    refusal: str
    """Why USDC does not let the vault pay; "" if it does."""


def read_conditions(vault: str, sender: str | None) -> Steps[Conditions]:
    """Try a transfer of nothing from the vault. That shows a pause, a block and any later rule."""
    token = {"to": vault, "data": "0x" + vault_interface().call("usdc").hex()}
    balance = [("eth_getBalance", [sender, "latest"])] if sender else []
    usdc, *wei = yield [("eth_call", [token, "latest"]), *balance]
    (address,) = vault_interface().result("usdc", bytes.fromhex(result_of(usdc)[2:]))
    data = "0x" + Interface("MockUsdc").call("transfer", vault, 0).hex()
    (answer,) = yield [("eth_call", [{"from": vault, "to": address, "data": data}, "latest"])]
    refusal = ""
    if is_revert(answer):
        error = answer["error"]
        refusal = visible(reverts.reason_told(error.get("data"), error["message"])) or "reverted"
    else:
        result_of(answer)
    return Conditions(number_of(wei[0]) if wei else None, refusal)
