"""A provider in front of anvil, with the rules of Arbitrum's nodes and the limits of a plan."""

import json
import time
from contextlib import closing
from http.client import HTTPConnection
from typing import Any, Final

from eth_account import Account
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from hexbytes import HexBytes

from quorumbook.cluster.chain.data_fee import NODE_INTERFACE
from tests.support.arbitrum.chain import BLOCK_OFFSET
from tests.support.settlement.rpc_provider import CannedResponse, Provider, refused

USED_UP: Final = CannedResponse(json.dumps(refused(429, "Monthly capacity limit exceeded.")), 429)
DOWN: Final = CannedResponse("<html><title>502 Bad Gateway</title></html>", 502)
_BYTES_MAX: Final = 95_000
_GAS_A_BYTE: Final = 16
_CALLS_MAX: Final = 50
_LOG_BLOCKS_MAX: Final = 500
_BLOCK_AT: Final = {
    "eth_getBlockByNumber": 0,
    "eth_getStorageAt": 2,
    **dict.fromkeys(("eth_call", "eth_getBalance", "eth_getCode", "eth_getTransactionCount"), 1),
}


class ArbitrumProvider(Provider):
    """It lies if `chain` is a fork, is stale with `last_block`, and fails with `outage`."""

    def __init__(self, chain: str) -> None:
        super().__init__(self._result, self._refusal)
        self.repair(chain)

    def repair(self, chain: str) -> None:
        """Answer truly for the chain at a URL."""
        self.chain = chain
        self.last_block: int | None = None
        self.outage: CannedResponse | None = None
        self.accepts_any_signature = False

    def _refusal(self, calls: list[dict[str, Any]]) -> CannedResponse | None:
        too_many = CannedResponse(json.dumps(refused(-32600, "batch too large")))
        return self.outage or (too_many if len(calls) > _CALLS_MAX else None)

    def _result(self, method: str, parameters: Any) -> Any:
        first: Any = parameters[0] if parameters else None
        if method == "eth_sendRawTransaction":
            return self._sequence(first)
        if method == "eth_maxPriorityFeePerGas":
            return "0x0"
        if method == "eth_blockNumber":
            return self._result("eth_getBlockByNumber", ["latest", False])["number"]
        if method == "eth_call" and first.get("to") == NODE_INTERFACE:
            return f"0x{_data_gas(first):064x}" + "00" * 64
        if method == "eth_call" and "to" not in first and self.accepts_any_signature:
            return "0x001626ba7e" + "00" * 28
        if method == "eth_getLogs":
            if int(first["toBlock"], 16) - int(first["fromBlock"], 16) >= _LOG_BLOCKS_MAX:
                return refused(-32602, f"eth_getLogs is limited to a {_LOG_BLOCKS_MAX} block range")
            first |= {end: self._block(first[end]) for end in ("fromBlock", "toBlock")}
        if method in _BLOCK_AT:
            block = parameters[_BLOCK_AT[method]] = self._block(parameters[_BLOCK_AT[method]])
            if self._lacks(block):
                return refused(-32000, "header not found") if _BLOCK_AT[method] else None
        found = _renumbered(self._ask(method, *parameters))
        if method == "eth_getBlockByNumber" and parameters[0] == "0x0" and first.startswith("0x"):
            found["number"] = first  # Anvil's first block stands for all up to the offset.
        is_estimate = method == "eth_estimateGas" and isinstance(found, str)
        return hex(int(found, 16) + _data_gas(first)) if is_estimate else found

    def _block(self, named: Any) -> Any:
        """Return anvil's name for a block."""
        if named in ("latest", "safe", "finalized"):
            return (
                named if self.last_block is None else hex(self.last_block - 8 * (named != "latest"))
            )
        named = named["blockHash"] if isinstance(named, dict) else named
        return named if len(named) == 66 else hex(max(0, int(named, 16) - BLOCK_OFFSET))

    def _lacks(self, block: str) -> bool:
        if (last := self.last_block) is None or not block.startswith("0x"):
            return False
        number = (
            self._ask("eth_getBlockByHash", block, False)["number"] if len(block) == 66 else block
        )
        return int(number, 16) > last

    def _sequence(self, raw: str) -> Any:
        """There is no pool: an early nonce waits a second, and the answer comes with the block."""
        if len(raw) // 2 > _BYTES_MAX:
            return refused(-32000, "oversized data")
        sender, end = Account.recover_transaction(raw), time.monotonic() + 1
        nonce = TypedTransaction.from_bytes(HexBytes(raw)).as_dict()["nonce"]
        while nonce > int(self._ask("eth_getTransactionCount", sender, "latest"), 16):
            if time.monotonic() > end:
                return refused(-32000, "nonce too high")
            time.sleep(0.02)
        found = self._ask("eth_sendRawTransactionSync", raw)
        return found.get("transactionHash", found)

    def _ask(self, method: str, *parameters: Any) -> Any:
        call = {"jsonrpc": "2.0", "id": 1, "method": method, "params": parameters}
        with closing(HTTPConnection(self.chain.removeprefix("http://"), timeout=60)) as connection:
            connection.request("POST", "/", json.dumps(call), {"Content-Type": "application/json"})
            answer = json.load(connection.getresponse())
        return {"error": answer["error"]} if "error" in answer else answer["result"]


def _data_gas(call: dict[str, str]) -> int:
    return _GAS_A_BYTE * len(call.get("data", "")) // 2


def _renumbered(value: Any) -> Any:
    if isinstance(value, list):
        return [_renumbered(one) for one in value]
    if not isinstance(value, dict):
        return value
    return {
        name: hex(int(one, 16) + BLOCK_OFFSET)
        if one and name in {"number", "blockNumber"}
        else _renumbered(one)
        for name, one in value.items()
    }
