"""A vault's history is found on a chain as long as Arbitrum, under any provider's limits."""

import asyncio
import time
from bisect import bisect_right
from collections import Counter
from typing import Any, Final

import pytest
from eth_abi.abi import encode

from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED, ChainError, Entry
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.web3_chain import Settings, Web3Chain
from tests.support.settlement.rpc_provider import CannedResponse, Provider, refused

pytestmark = pytest.mark.integration

NITRO: Final = 22_207_817
"""Arbitrum One nodes have no state before this block."""
HEAD: Final = 412_345_678
CHAIN: Final = 42_161
OWNER: Final = b"o" * 20
PLACES: Final = (
    *(301_000_000 + 240 * number for number in range(40)),  # one a minute
    *(310_000_000, 310_000_000, 310_000_001, 388_000_000),
    *(HEAD - 5_000, HEAD - 3),
)
"""The block of each entry of the inbox."""


class LongChain:
    """A simulated Arbitrum One node whose vault has only an inbox."""

    def __init__(self, logs_range: int, refusal: str, no_state: str) -> None:
        self.logs_range = logs_range
        self.refusal = refusal
        self.no_state = no_state
        self.counts: Counter[str] = Counter()
        self.entries: list[Entry] = []
        last = bytes(32)
        for index in range(1, len(PLACES) + 1):
            value = index.to_bytes(32, "big")
            last = entry_hash(last, index, DEPOSITED, 2, OWNER, value)
            self.entries.append(Entry(index, DEPOSITED, 2, OWNER, value, last))

    def answer(self, method: str, parameters: Any) -> Any:
        """Return the result of one call."""
        self.counts[method] += 1
        if method == "eth_chainId":
            return hex(CHAIN)
        if method == "eth_getBlockByNumber":
            return {
                "number": hex(HEAD),
                "hash": f"0x{HEAD:064x}",
                "timestamp": hex(int(time.time())),
                "baseFeePerGas": "0x1",
            }
        return self._call(*parameters) if method == "eth_call" else self._logs(*parameters)

    def _call(self, call: dict[str, str], tag: str) -> Any:
        block, data = int(tag, 16), bytes.fromhex(call["data"][2:])
        if block < NITRO:
            return refused(-32000, self.no_state)
        if block < PLACES[0] - 1_000:
            return "0x"
        if data[:4] == vault_interface().selector("inboxHash"):
            index = int.from_bytes(data[4:], "big")
            return "0x" + (self.entries[index - 1].hash if index else bytes(32)).hex()
        count = bisect_right(PLACES, block)
        return "0x" + encode(["uint64[4]"], [[0, 0, 0, count]]).hex()

    def _logs(self, wanted: dict[str, Any]) -> Any:
        first, last = int(wanted["fromBlock"], 16), int(wanted["toBlock"], 16)
        if last - first >= self.logs_range:
            return refused(-32600, self.refusal)
        numbers = wanted["topics"][1:]
        return [
            {
                "topics": [
                    "0x" + vault_interface().topic("Entered").hex(),
                    *(f"0x{number:064x}" for number in (entry.index, entry.kind, entry.account)),
                ],
                "data": "0x" + encode(["address", "bytes32"], [OWNER, entry.value]).hex(),
                "blockNumber": hex(block),
                "logIndex": "0x0",
                "transactionHash": "0x" + "77" * 32,
            }
            for entry, block in zip(self.entries, PLACES, strict=True)
            if first <= block <= last and (not numbers or f"0x{entry.index:064x}" in numbers[0])
        ]


def read_all(node: Provider, **changes: Any) -> list[Entry]:
    """Return the whole inbox, retrying after errors."""

    async def main() -> list[Entry]:
        place = Settings(urls=(node.url,), chain_id=CHAIN, vault=b"v" * 20, **changes)
        chain, found = Web3Chain(place), list[Entry]()
        try:
            for _ in range(1_000):
                try:
                    found += await chain.entries(len(found) + 1, len(PLACES) + 5)
                except ChainError:
                    continue
                if len(found) == len(PLACES):
                    break
        finally:
            await chain.close()
        return found

    return asyncio.run(main())


@pytest.mark.parametrize(
    ("logs_range", "refusal", "no_state", "calls_most"),
    [
        (10_000, "never said", "missing trie node 00 (path ) <nil>", 100),
        (2_000, "exceed maximum block range: 2000", "header not found", 150),
        (500, "this block range should work: [0x1, 0x1f4]", "old data not available", 260),
        (10, "upgrade to PAYG for expanded block range", "historical state unavailable", 600),
        (5, "eth_getLogs is limited to a 5 range", "execution reverted", 680),
    ],
)
def test_old_inbox_entries_are_found_under_every_log_range_limit(
    logs_range: int, refusal: str, no_state: str, calls_most: int
) -> None:
    """The search needs few calls, although the vault's deployment block is unknown."""
    chain = LongChain(logs_range, refusal, no_state)
    with Provider(chain.answer).running() as node:
        assert read_all(node) == chain.entries

    assert chain.counts.total() < calls_most


def test_interrupted_search_for_vault_inbox_entries_resumes_where_it_failed() -> None:
    """Otherwise the search would never finish with a node that fails every sixth request."""
    chain = LongChain(10_000, "", "missing trie node")
    node = Provider(chain.answer)
    node.before = lambda _: CannedResponse("", 502) if len(node.requests) % 6 == 0 else None
    with node.running():
        assert read_all(node) == chain.entries


def test_missing_historical_state_is_reported_with_the_nodes_error() -> None:
    chain = LongChain(10_000, "", "missing trie node")
    recent = HEAD - 128

    def answer(method: str, parameters: Any) -> Any:
        if method == "eth_call" and int(parameters[1], 16) < recent:
            return refused(-32000, "missing trie node")
        return chain.answer(method, parameters)

    async def main(url: str) -> None:
        port = Web3Chain(Settings(urls=(url,), chain_id=CHAIN, vault=b"v" * 20))
        try:
            with pytest.raises(
                ChainError, match=r"not tell Entered 1, which .*: missing trie node"
            ):
                await port.entries(1, 5)
            assert [entry.index for entry in await port.entries(len(PLACES), 99)] == [len(PLACES)]
        finally:
            await port.close()

    with Provider(answer).running() as node:
        asyncio.run(main(node.url))


def test_commands_read_all_events_once_if_the_node_has_no_state_of_old_blocks() -> None:
    size = 1_000_000
    chain = LongChain(size, "too many blocks", "missing trie node")

    def answer(method: str, parameters: Any) -> Any:
        if method == "eth_call" and int(parameters[1], 16) < HEAD - 128:
            return refused(-32000, "missing trie node")
        return chain.answer(method, parameters)

    with Provider(answer).running() as node:
        assert read_all(node, may_scan=True, logs_range=2 * size) == chain.entries

    assert chain.counts["eth_getLogs"] < (HEAD - PLACES[0]) // size + 30


def test_scan_ends_with_an_error_if_the_node_has_lost_old_events() -> None:
    chain = LongChain(HEAD, "", "missing trie node")

    def answer(method: str, parameters: Any) -> Any:
        if method == "eth_call" and int(parameters[1], 16) < HEAD:
            return refused(-32000, "missing trie node")
        found = chain.answer(method, parameters)
        if method == "eth_getLogs":
            return [log for log in found if int(log["blockNumber"], 16) > PLACES[0]]
        return found

    async def main(url: str) -> None:
        place = Settings(
            urls=(url,), chain_id=CHAIN, vault=b"v" * 20, logs_range=10**7, may_scan=True
        )
        port = Web3Chain(place)
        try:
            with pytest.raises(ChainError, match="does not tell Entered 1, which there is"):
                await port.entries(1, 5)
        finally:
            await port.close()

    with Provider(answer).running() as node:
        asyncio.run(main(node.url))


def test_chain_client_retries_failed_requests_for_commands() -> None:
    """Unlike a settler, a command has no loop that would try again."""
    chain = LongChain(10_000, "", "missing trie node")
    node = Provider(chain.answer)
    node.before = lambda _: CannedResponse("", 502) if len(node.requests) % 6 == 0 else None

    async def main() -> list[Entry]:
        place = Settings(urls=(node.url,), chain_id=CHAIN, vault=b"v" * 20, tries=3)
        port, found = Web3Chain(place), list[Entry]()
        try:
            while len(found) < len(PLACES):
                found += await port.entries(len(found) + 1, len(PLACES))
        finally:
            await port.close()
        return found

    with node.running():
        assert asyncio.run(main()) == chain.entries
