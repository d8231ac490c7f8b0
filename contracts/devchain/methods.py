"""The methods that a wallet, web3 and tests call, by their names in Ethereum's JSON-RPC."""

from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from quorumbook.contracts.devchain.blocks import Block, Blocks, RefusedTransactionError
from quorumbook.contracts.devchain.machine import GAS_LIMIT, Call, Outcome, Surroundings, Trace

LOGS_RANGE_MAX: Final = 10_000
"""Blocks that one question for logs may cover, as hosted nodes have it."""
_REVERTED: Final = 3
_REFUSED: Final = -32000
_BAD_PARAMETERS: Final = -32602
_NO_METHOD: Final = -32601
_BLOCK_FIELDS: Final = {
    "difficulty": "0x0",
    "extraData": "0x",
    "miner": "0x" + 40 * "0",
    "mixHash": "0x" + 64 * "0",
    "nonce": "0x" + 16 * "0",
    "size": "0x0",
    "uncles": [],
}
"""Without a meaning here, but libraries refuse a block that lacks them."""


class RpcError(Exception):
    """An answer that is an error, with its code and perhaps data."""

    def __init__(self, code: int, message: str, data: str | None = None) -> None:
        super().__init__(message)
        self.code = code
        self.data = data


class Depths(NamedTuple):
    """How many blocks the newest is ahead of those that are called safe and finalized."""

    safe: int
    finalized: int


class Methods:
    """Answers calls on a chain."""

    def __init__(self, blocks: Blocks, depths: Depths) -> None:
        self._blocks: Final = blocks
        self._depths: Final = depths
        self.mines_by_itself = True
        self._mines_each_transaction = False
        names: dict[str, Callable[..., Any]] = {
            "web3_clientVersion": lambda: "quorumbook-devchain",
            "net_version": lambda: str(blocks.machine.chain_id),
            "eth_chainId": lambda: hex(blocks.machine.chain_id),
            "eth_accounts": list,
            "eth_syncing": lambda: False,
            "eth_blockNumber": lambda: hex(blocks.head.number),
            "eth_gasPrice": lambda: hex(blocks.next_base_fee),
            "eth_maxPriorityFeePerGas": lambda: "0x0",
            "eth_getBlockByNumber": self._block_by_number,
            "eth_getBlockByHash": self._block_by_number,
            "eth_getBalance": self._balance,
            "eth_getTransactionCount": self._nonce,
            "eth_getCode": self._code,
            "eth_getStorageAt": self._storage,
            "eth_call": self._call,
            "eth_estimateGas": self._estimate,
            "eth_sendRawTransaction": self._send,
            "eth_getTransactionByHash": self._transaction,
            "eth_getTransactionReceipt": self._receipt,
            "eth_getLogs": self._logs,
            "debug_traceTransaction": self._trace,
            "evm_mine": self._mine,
            "evm_snapshot": lambda: hex(blocks.keep()),
            "evm_revert": lambda number: blocks.go_back(int(number, 16)),
            "evm_increaseTime": blocks.pass_time,
            "evm_setAutomine": self._set_automine,
            "evm_setIntervalMining": self._set_interval,
            "anvil_setNextBlockBaseFeePerGas": self._set_base_fee,
            "anvil_reorg": self._reorganise,
        }
        self._by_name: Final = names

    def answer(self, name: str, parameters: list[Any]) -> Any:  # noqa: ANN401 - whatever JSON can hold
        """Return what a method gives; raises RpcError."""
        method = self._by_name.get(name)
        if method is None:
            raise RpcError(_NO_METHOD, f"the method {name} does not exist here")
        try:
            return method(*parameters)
        except RefusedTransactionError as error:
            raise RpcError(_REFUSED, str(error)) from error
        except (TypeError, KeyError, ValueError, IndexError) as error:
            raise RpcError(_BAD_PARAMETERS, f"{name}: {type(error).__name__}: {error}") from error

    def _find(self, tag: str | Mapping[str, str]) -> Block:
        """Return a block by number, hash or name."""
        if isinstance(tag, Mapping):
            tag = tag.get("blockHash") or tag["blockNumber"]
        chain, head = self._blocks.chain, self._blocks.head.number
        named = {
            "earliest": 0,
            "latest": head,
            "pending": head,
            "safe": max(0, head - self._depths.safe),
            "finalized": max(0, head - self._depths.finalized),
        }
        if tag in named:
            return chain[named[tag]]
        if len(tag) == 66:
            for block in reversed(chain):
                if block.hash == _bytes(tag):
                    return block
            raise RpcError(_REFUSED, "header for hash not found")
        if int(tag, 16) > head:
            raise RpcError(_REFUSED, "header not found")
        return chain[int(tag, 16)]

    def _block_by_number(self, tag: str, _full: bool = False) -> dict[str, Any] | None:  # noqa: FBT001, FBT002 - by place
        try:
            block = self._find(tag)
        except RpcError:
            return None
        return {
            "number": hex(block.number),
            "hash": _hex(block.hash),
            "parentHash": _hex(block.parent),
            "timestamp": hex(block.seconds),
            "stateRoot": _hex(block.root),
            **_BLOCK_FIELDS,
            "baseFeePerGas": hex(block.base_fee),
            "gasLimit": hex(GAS_LIMIT),
            "gasUsed": hex(sum(one.outcome.gas_used for one in block.mined)),
            "transactions": [_hex(one.transaction.hash) for one in block.mined],
        }

    def _balance(self, owner: str, tag: str = "latest") -> str:
        return hex(self._blocks.machine.balance(self._find(tag).root, _bytes(owner)))

    def _nonce(self, owner: str, tag: str = "latest") -> str:
        if tag == "pending":
            return hex(self._blocks.next_nonce(_bytes(owner)))
        return hex(self._blocks.machine.nonce(self._find(tag).root, _bytes(owner)))

    def _code(self, contract: str, tag: str = "latest") -> str:
        return _hex(self._blocks.machine.code(self._find(tag).root, _bytes(contract)))

    def _storage(self, contract: str, slot: str, tag: str = "latest") -> str:
        word = self._blocks.machine.storage(self._find(tag).root, _bytes(contract), int(slot, 16))
        return f"0x{word:064x}"

    def _call(self, call: Mapping[str, str], tag: str = "latest") -> str:
        block = self._find(tag)
        where = Surroundings(block.number, block.seconds, block.base_fee)
        return _hex(
            _unless_reverted(self._blocks.machine.call(block.root, where, _read(call))).output
        )

    def _estimate(self, call: Mapping[str, str], tag: str = "latest") -> str:
        block = self._find(tag)
        where = Surroundings(block.number, block.seconds, block.base_fee)
        outcome = self._blocks.machine.estimate(block.root, where, _read(call))
        return hex(_unless_reverted(outcome).gas_used)

    def _send(self, raw: str) -> str:
        digest = self._blocks.send(_bytes(raw))
        if self._mines_each_transaction:
            self._blocks.mine()
        return _hex(digest)

    def _transaction(self, digest: str) -> dict[str, Any] | None:
        found = self._blocks.find(_bytes(digest))
        block = None
        if found is not None:
            block, place = found
            transaction = block.mined[place].transaction
        else:
            waiting = self._blocks.waiting.values()
            same = [one for one in waiting if one.hash == _bytes(digest)]
            if not same:
                return None
            transaction = same[0]
        return {
            "hash": digest,
            "blockHash": _hex(block.hash) if block else None,
            "blockNumber": hex(block.number) if block else None,
            "from": _hex(transaction.sender),
            "to": _hex(transaction.to) if transaction.to else None,
            "nonce": hex(transaction.nonce),
            "gas": hex(transaction.gas),
            "gasPrice": hex(transaction.max_fee_per_gas),
            "maxFeePerGas": hex(transaction.max_fee_per_gas),
            "maxPriorityFeePerGas": hex(transaction.max_priority_fee_per_gas),
            "value": hex(transaction.value),
            "input": _hex(transaction.data),
        }

    def _trace(self, digest: str, options: Mapping[str, Any]) -> dict[str, Any]:
        if options != {"tracer": "callTracer"}:
            raise RpcError(_BAD_PARAMETERS, "only callTracer is supported, without options")
        found = self._blocks.find(_bytes(digest))
        if found is None:
            raise RpcError(_REFUSED, "transaction not found")
        block, place = found
        root = self._blocks.chain[block.number - 1].root
        where = Surroundings(block.number, block.seconds, block.base_fee)
        transactions = [one.transaction for one in block.mined[: place + 1]]
        return _call_frame(self._blocks.machine.trace(root, where, transactions))

    def _receipt(self, digest: str) -> dict[str, Any] | None:
        found = self._blocks.find(_bytes(digest))
        if found is None:
            return None
        block, place = found
        one = block.mined[place]
        outcome, sent = one.outcome, one.transaction
        price = min(sent.max_fee_per_gas, block.base_fee + sent.max_priority_fee_per_gas)
        return {
            "transactionHash": digest,
            "transactionIndex": hex(place),
            "blockHash": _hex(block.hash),
            "blockNumber": hex(block.number),
            "from": _hex(one.sender),
            "to": _hex(one.transaction.to) if one.transaction.to else None,
            "contractAddress": _hex(outcome.created) if outcome.created else None,
            "status": hex(outcome.succeeded),
            "gasUsed": hex(outcome.gas_used),
            "cumulativeGasUsed": hex(sum(o.outcome.gas_used for o in block.mined[: place + 1])),
            "effectiveGasPrice": hex(price),
            "logs": _logs_of(block, place),
        }

    def _logs(self, wanted: Mapping[str, Any]) -> list[dict[str, Any]]:
        if "blockHash" in wanted:
            first = last = self._find(wanted["blockHash"]).number
        else:
            first = self._find(wanted.get("fromBlock", "latest")).number
            last = self._find(wanted.get("toBlock", "latest")).number
        if last - first >= LOGS_RANGE_MAX:
            raise RpcError(_REFUSED, f"query exceeds max block range {LOGS_RANGE_MAX}")
        return [
            log
            for block in self._blocks.chain[first : last + 1]
            for place in range(len(block.mined))
            for log in _logs_of(block, place)
            if _matches(log, wanted)
        ]

    def _mine(self) -> str:
        self._blocks.mine()
        return "0x0"

    def _set_automine(self, is_on: object) -> None:
        self._mines_each_transaction = bool(is_on)

    def _set_interval(self, seconds: int) -> None:
        self.mines_by_itself = seconds != 0

    def _set_base_fee(self, wei: str) -> None:
        self._blocks.next_base_fee = int(wei, 16)

    def _reorganise(self, depth: int, _transactions: list[Any]) -> None:
        if not 0 < depth < len(self._blocks.chain):
            raise RpcError(_BAD_PARAMETERS, "the chain is not so long")
        self._blocks.reorganise(depth)


def _call_frame(trace: Trace) -> dict[str, Any]:
    """Return the fields of geth's call tracer that say who called whom with what."""
    return {
        "from": _hex(trace.sender),
        "to": _hex(trace.to) if trace.to else None,
        "input": _hex(trace.data),
        "calls": [_call_frame(one) for one in trace.calls],
    }


def _logs_of(block: Block, place: int) -> list[dict[str, Any]]:
    before = sum(len(one.outcome.logs) for one in block.mined[:place])
    one = block.mined[place]
    return [
        {
            "address": _hex(log.address),
            "topics": [f"0x{topic:064x}" for topic in log.topics],
            "data": _hex(log.data),
            "logIndex": hex(before + number),
            "transactionIndex": hex(place),
            "transactionHash": _hex(one.transaction.hash),
            "blockHash": _hex(block.hash),
            "blockNumber": hex(block.number),
            "removed": False,
        }
        for number, log in enumerate(one.outcome.logs)
    ]


def _matches(log: Mapping[str, Any], wanted: Mapping[str, Any]) -> bool:
    addresses = wanted.get("address") or []
    if isinstance(addresses, str):
        addresses = [addresses]
    if addresses and log["address"] not in {address.lower() for address in addresses}:
        return False
    topics = wanted.get("topics") or []
    if len(topics) > len(log["topics"]):
        return False
    return all(
        topic is None or found in ([topic] if isinstance(topic, str) else topic)
        for topic, found in zip(topics, log["topics"], strict=False)
    )


def _read(call: Mapping[str, str]) -> Call:
    return Call(
        sender=_bytes(call.get("from", "0x" + 40 * "0")),
        to=_bytes(call.get("to") or "0x"),
        data=_bytes(call.get("data") or call.get("input") or "0x"),
        value=int(call.get("value", "0x0"), 16),
        gas=min(GAS_LIMIT, int(call.get("gas", hex(GAS_LIMIT)), 16)),
    )


def _unless_reverted(outcome: Outcome) -> Outcome:
    if not outcome.succeeded:
        raise RpcError(_REVERTED, "execution reverted", _hex(outcome.output))
    return outcome


def _hex(content: bytes) -> str:
    return "0x" + content.hex()


def _bytes(text: str) -> bytes:
    return bytes.fromhex(text.removeprefix("0x"))
