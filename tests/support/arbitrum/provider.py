"""A provider in front of anvil, with the rules of Arbitrum's nodes and the limits of a plan."""

import json
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from http.client import HTTPConnection
from typing import Any, Final

from eth_account import Account
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from hexbytes import HexBytes
from web3 import Web3

from quorumbook.cluster.runtime.chain.data_fee import NODE_INTERFACE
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
        self._request = threading.local()
        self.final_block: int | None = None
        """While it is set, no later block becomes safe or final."""
        self.repair(chain)

    def repair(self, chain: str) -> None:
        """Answer truly for the chain at a URL."""
        self.chain = chain
        self.last_block: int | None = None
        self.outage: CannedResponse | None = None
        self.accepts_any_signature = False
        self.drops = 0
        """So many of the next transactions get their hash as the answer, and are dropped."""
        self.lags: Sequence[int] = ()
        """By how many blocks each node behind this address lags. They take requests in turn."""
        self.kept_states: int | None = None
        """The number of recent blocks whose state it has; None for an archive node."""
        self.tip = 0
        self.others_tip = -1
        """Others fill every block at this tip. A transaction that offers no more is dropped."""
        self.reports_drops = False
        """Whether an outbid transaction ends in an error, as where nodes wait for its block."""
        self.pending_tip = -1
        """The sender's earlier transaction waits with this tip. Only a tenth more replaces it."""
        self.tips: list[int] = []
        """What each transaction has offered above the base fee."""

    def respond(self, content: bytes) -> CannedResponse:
        """Let one of the nodes behind this address answer the whole request."""
        self._request.last_block = self.last_block
        if lags := self.lags:
            self._request.last_block = self._number("latest") - lags[len(self.requests) % len(lags)]
        return super().respond(content)

    def _refusal(self, calls: list[dict[str, Any]]) -> CannedResponse | None:
        too_many = CannedResponse(json.dumps(refused(-32600, "batch too large")))
        return self.outage or (too_many if len(calls) > _CALLS_MAX else None)

    def _result(self, method: str, parameters: Any) -> Any:
        first: Any = parameters[0] if parameters else None
        if method == "eth_sendRawTransaction":
            return self._sequence(first)
        if method == "eth_maxPriorityFeePerGas":
            return hex(self.tip)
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
            if _BLOCK_AT[method] and self._is_pruned(block):
                return refused(-32000, "missing trie node: state is not available")
        found = _renumbered(self._ask(method, *parameters))
        if method == "eth_getBlockByNumber" and parameters[0] == "0x0" and first.startswith("0x"):
            found["number"] = first  # Anvil's first block stands for all up to the offset.
        is_estimate = method == "eth_estimateGas" and isinstance(found, str)
        return hex(int(found, 16) + _data_gas(first)) if is_estimate else found

    def _block(self, named: Any) -> Any:
        """Return anvil's name for a block."""
        if named in ("safe", "finalized") and self.final_block is not None:
            return hex(self.final_block)
        if named in ("latest", "safe", "finalized"):
            if (last := self._request.last_block) is None:
                return named
            return hex(
                max(0, last - self._number("latest") + self._number(named))
                if named != "latest"
                else last
            )
        named = named["blockHash"] if isinstance(named, dict) else named
        return named if len(named) == 66 else hex(max(0, int(named, 16) - BLOCK_OFFSET))

    def _lacks(self, block: str) -> bool:
        if (last := self._request.last_block) is None or not block.startswith("0x"):
            return False
        return bool((self._number(block) if len(block) == 66 else int(block, 16)) > last)

    def _is_pruned(self, block: str) -> bool:
        kept = self.kept_states
        return kept is not None and self._number(block) <= self._number("latest") - kept

    def _number(self, block: str) -> int:
        method = "eth_getBlockByHash" if len(block) == 66 else "eth_getBlockByNumber"
        found = self._ask(method, block, False)
        return int(found["number"], 16) if found else sys.maxsize

    def _sequence(self, raw: str) -> Any:
        """Answer with the hash, also for a transaction that the sequencer then drops.

        There is no pool. It drops a fee below the base fee, a tip that others outbid, and an early
        nonce after a second.
        """
        if len(raw) // 2 > _BYTES_MAX:
            return refused(-32000, "oversized data")
        name = Web3.keccak(HexBytes(raw)).to_0x_hex()
        if self.drops:
            self.drops -= 1
            return name
        sender, end = Account.recover_transaction(raw), time.monotonic() + 1
        fields = TypedTransaction.from_bytes(HexBytes(raw)).as_dict()
        while fields["nonce"] > int(self._ask("eth_getTransactionCount", sender, "latest"), 16):
            if time.monotonic() > end:
                return name
            time.sleep(0.02)
        block = self._ask("eth_getBlockByNumber", "latest", False)
        above_base = fields["maxFeePerGas"] - int(block["baseFeePerGas"], 16)
        self.tips.append(tip := min(fields["maxPriorityFeePerGas"], above_base))
        if self.pending_tip >= 0 and 10 * tip < 11 * self.pending_tip:
            return refused(-32000, "replacement transaction underpriced")
        if tip <= self.others_tip:
            return refused(-32000, "context deadline exceeded") if self.reports_drops else name
        return self._ask("eth_sendRawTransaction", raw)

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


@contextmanager
def three_providers(chain: str) -> Iterator[list[ArbitrumProvider]]:
    """Run three honest providers of the chain at a URL."""
    providers = [ArbitrumProvider(chain) for _ in range(3)]
    with ExitStack() as ending:
        for one in providers:
            ending.enter_context(one.running())
        yield providers


def urls_of(providers: Sequence[Provider]) -> str:
    """Return a list of providers as settings have it."""
    return " ".join(one.url for one in providers)
