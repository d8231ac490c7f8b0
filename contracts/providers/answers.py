"""Makes the answers of different providers comparable.

Providers add fields of their own. Only the fields that are compared are passed on.
"""

import re
from typing import Any, Final

from quorumbook.contracts.json_rpc import Answer, Call

BLOCK: Final = "eth_getBlockByNumber"
SEND: Final = "eth_sendRawTransaction"
TIP: Final = "eth_maxPriorityFeePerGas"
DEPTHS: Final = ("latest", "safe", "finalized")
ESTIMATES: Final = frozenset({"eth_estimateGas", "eth_gasPrice", TIP})
"""Honest providers answer these with different numbers."""
_NODE_INTERFACE: Final = f"0x{0xC8:040x}"
_REVERTED: Final = 3
_REVERT_DATA: Final = re.compile("revert|0x[0-9a-f]{8}", re.IGNORECASE)
_QUANTITY: Final = re.compile("0x[0-9a-f]{1,64}", re.IGNORECASE)
_PLACE: Final = "blockHash blockNumber transactionHash transactionIndex"
_LOG: Final = f"address topics data logIndex {_PLACE}"
_FIELDS: Final = {
    BLOCK: "number hash parentHash timestamp baseFeePerGas gasLimit",
    "eth_getTransactionByHash": "hash from to input nonce",
    "eth_getTransactionReceipt": f"status contractAddress gasUsed effectiveGasPrice logs {_PLACE}",
}
_NUMBERS: Final = ESTIMATES | {
    "eth_chainId",
    "eth_getBalance",
    "eth_getTransactionCount",
}
_MOVING: Final = (*DEPTHS, "pending")


def quantity(value: object) -> int | None:
    """Return the number in a hexadecimal text; None for anything else."""
    return int(value, 16) if isinstance(value, str) and _QUANTITY.fullmatch(value) else None


def is_revert(answer: Answer) -> bool:
    """Return whether an answer says that the call was run, and has failed."""
    error = answer.get("error")
    return error is not None and (
        error.get("code") == _REVERTED
        or "revert" in error["message"].lower()
        or bool(_REVERT_DATA.match(str(error.get("data"))))
    )


def is_failure(answer: Answer) -> bool:
    """Return whether an answer is an error of the provider, and says nothing about the chain."""
    return "error" in answer and not is_revert(answer)


def depth_of(call: Call) -> str | None:
    """Return the name of the block that a call reads, if that block changes with time."""
    method, parameters = call
    if method == "eth_blockNumber":
        return "latest"
    named = parameters[0 if method == BLOCK else -1] if parameters else None
    return str(named) if named in _MOVING else None


def block_of(call: Call) -> object:
    """Return the number, hash or name of the newest block that a call reads, if it names one."""
    method, parameters = call
    named = parameters[0 if method == BLOCK else -1] if parameters else None
    return named.get("toBlock") or named.get("blockHash") if isinstance(named, dict) else named


def no_tip() -> Answer:
    """Return the answer that replaces a tip which only one provider suggests.

    Unlike the rest of an offer, a tip is paid in full, so that provider could empty a wallet.
    """
    return {"jsonrpc": "2.0", "id": 1, "result": "0x0"}


def is_estimate(call: Call) -> bool:
    """Return whether honest providers may differ, as about Arbitrum's fee for data."""
    method, parameters = call
    is_call = method == "eth_call"
    return method in ESTIMATES or (
        is_call and str(parameters[0].get("to")).lower() == _NODE_INTERFACE
    )


def comparable(method: str, answer: Answer) -> Answer:
    """Return an answer in the form that all honest providers share. Nonsense becomes an error."""
    if "error" in answer:
        return answer
    try:
        return {**answer, "result": _result(method, answer["result"])}
    except AttributeError, LookupError, TypeError, ValueError:
        error = {"code": -32603, "message": f"what makes no sense for {method}"}
        return {"jsonrpc": "2.0", "id": 1, "error": error}


def _result(method: str, result: Any) -> object:  # noqa: ANN401 - whatever a provider says
    if method == "eth_getLogs":
        return _logs(result)
    if method in _FIELDS:
        return None if result is None else _fields(result, _FIELDS[method])
    if method in _NUMBERS:
        return _number(result)
    if method == "eth_getStorageAt":
        return "0x" + result[2:].lower().rjust(64, "0")
    return "0x" + bytes.fromhex(result[2:]).hex()


def _number(value: object) -> str:
    if (found := quantity(value)) is None:
        raise ValueError(value)
    return hex(found)


def _logs(logs: Any) -> list[dict[str, Any]]:  # noqa: ANN401 - whatever a provider says
    found = [_fields(log, _LOG) for log in logs]
    return sorted(found, key=lambda log: (int(log["blockNumber"], 16), int(log["logIndex"], 16)))


def _fields(found: dict[str, Any], names: str) -> dict[str, Any]:
    kept: dict[str, Any] = {}
    for name in names.split():
        value: Any = found.get(name)
        if name == "logs":
            kept[name] = _logs(value)
        elif name == "topics":
            kept[name] = [one.lower() for one in value]
        elif name in {"number", "timestamp"}:
            kept[name] = _number(value)
        else:
            kept[name] = None if value is None else value.lower()
    return kept
