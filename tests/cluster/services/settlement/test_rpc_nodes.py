"""A settler skips RPC nodes that are down, slow, lagging or on another chain."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from typing import Any

import pytest
from aiohttp import ClientSession, web
from msgspec.structs import astuple

from quorumbook.cluster.runtime.chain.vault_chain import ChainError, Depth, Header, RefusedError
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.config.json_text import decode_json
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

PRIVATE_PATH = "key-in-the-address"
DEAD = f"http://127.0.0.1:1/{PRIVATE_PATH}"


PASS_ON = object()


class FaultyNode:
    """An RPC proxy that returns fixed answers for chosen methods and forwards the rest."""

    def __init__(self, real: str, **answers: Any) -> None:
        self.real = real
        self.answers = answers
        self.asked: list[str] = []
        self.address = ""
        self.given_up = asyncio.Event()

    async def respond(self, request: web.Request) -> web.Response:
        asked = decode_json(await request.read())
        if isinstance(asked, list):
            return web.json_response([await self.answer(one) for one in asked])
        return web.json_response(await self.answer(asked))

    async def answer(self, asked: dict[str, Any]) -> Any:
        """Return the response to one call."""
        self.asked.append(asked["method"])
        answer = self.answers.get(asked["method"], PASS_ON)
        if answer == "nothing":
            await self.given_up.wait()
        if answer is PASS_ON:
            async with ClientSession() as session, session.post(self.real, json=asked) as passed:
                return await passed.json()
        outcome = answer if isinstance(answer, dict) and "error" in answer else {"result": answer}
        return {"jsonrpc": "2.0", "id": asked["id"], **outcome}

    @asynccontextmanager
    async def running(self) -> AsyncIterator[FaultyNode]:
        """Answer on a free port."""
        application = web.Application()
        application.router.add_post("/{key:.*}", self.respond)
        runner = web.AppRunner(application)
        await runner.setup()
        await web.TCPSite(runner, "127.0.0.1", 0).start()
        self.address = f"http://127.0.0.1:{runner.addresses[0][1]}/{PRIVATE_PATH}"
        try:
            yield self
        finally:
            self.given_up.set()
            await runner.cleanup()


@asynccontextmanager
async def chain_through(
    development: Development, *urls: str, **changes: Any
) -> AsyncIterator[Web3Chain]:
    """Yield a chain client that uses these RPC URLs."""
    chain = Web3Chain(development.settings(*urls, **changes))
    try:
        yield chain
    finally:
        await chain.close()


def test_dead_slow_and_wrong_chain_rpc_nodes_are_skipped(
    development: Development,
) -> None:
    async def main() -> None:
        slow = FaultyNode(development.url, eth_getBlockByNumber="nothing")
        wrong = FaultyNode(development.url, eth_chainId="0x1")
        async with slow.running(), wrong.running():
            urls = (DEAD, slow.address, wrong.address, development.url)
            async with chain_through(development, *urls, timeout_s=0.5) as chain:
                assert (await chain.progress("latest")).block > 0
                asked = len(slow.asked)
                assert (await chain.progress("latest")).block > 0
                assert len(slow.asked) == asked
                assert set(wrong.asked) == {"eth_chainId"}

    asyncio.run(main())


def test_malformed_rpc_response_fails_over_to_the_next_node(development: Development) -> None:
    async def main() -> None:
        answers: tuple[Any, ...] = ({"number": "0x5"}, [], "0x", {"number": [], "hash": 7})
        for nonsense in answers:
            node = FaultyNode(development.url, eth_getBlockByNumber=nonsense)
            async with node.running():
                async with chain_through(development, node.address) as chain:
                    with pytest.raises(ChainError):
                        await chain.progress("latest")
                async with chain_through(development, node.address, development.url) as chain:
                    assert (await chain.progress("latest")).block > 0

    asyncio.run(main())


def test_reverted_view_call_fails_over_to_the_next_node(development: Development) -> None:
    """The vault's views never revert. Some nodes report a revert when they lack a block's state."""
    reverted = {"error": {"code": 3, "message": "execution reverted", "data": "0x"}}

    async def main() -> None:
        node = FaultyNode(development.url, eth_call=reverted)
        async with node.running():
            async with chain_through(development, node.address) as chain:
                with pytest.raises(ChainError):
                    await chain.progress("latest")
            async with chain_through(development, node.address, development.url) as chain:
                assert (await chain.progress("latest")).block > 0

    asyncio.run(main())


def test_cancelled_rpc_calls_do_not_affect_later_ones(development: Development) -> None:
    """A timeout can occur at any moment, including while connecting."""

    async def main() -> None:
        async with chain_through(development) as chain:
            for microseconds in range(0, 4_000, 100):
                with suppress(TimeoutError):
                    await asyncio.wait_for(chain.progress("latest"), microseconds / 1_000_000)
            assert (await chain.progress("latest")).block > 0

    asyncio.run(main())


def test_lagging_rpc_node_fails_over_to_the_next(development: Development) -> None:
    async def main() -> None:
        old = development.ask("eth_getBlockByNumber", "0x3", False)
        stuck = FaultyNode(development.url)
        async with stuck.running():
            urls = (stuck.address, development.url)
            async with chain_through(development, *urls, behind_max={"latest": 3}) as chain:
                newest = (await chain.progress("latest")).block
                stuck.answers["eth_getBlockByNumber"] = old
                assert (await chain.progress("latest")).block >= newest > 6

    asyncio.run(main())


@pytest.mark.parametrize("depth", ["latest", "finalized"])
def test_stalled_rpc_node_fails_over_to_the_next(development: Development, depth: Depth) -> None:
    """The node responds normally. Only the age of its last block shows that it has stalled."""

    async def main() -> None:
        last = development.ask("eth_getBlockByNumber", depth, False)
        number = int(last["number"], 16)
        last["timestamp"] = hex(int(time.time()) - 7_200)
        stuck = FaultyNode(development.url, eth_getBlockByNumber=last)
        while development.web3.eth.get_block(depth)["number"] < number + 5:
            await asyncio.sleep(0.01)
        async with stuck.running():
            urls = (stuck.address, development.url)
            async with chain_through(development, *urls, behind_max={depth: 3}) as chain:
                blocks = [(await chain.progress(depth)).block for _ in range(4)]
                assert blocks[0] == number
                assert min(blocks[1:]) >= number + 5
            async with chain_through(development, stuck.address) as chain:
                # With one node, this looks the same as a chain without traffic.
                assert [(await chain.progress(depth)).block for _ in range(2)] == [number] * 2

    asyncio.run(main())


def test_error_after_all_rpc_nodes_fail_has_reasons_but_no_url(development: Development) -> None:
    """RPC URLs contain API keys, and errors are logged."""

    async def main() -> None:
        wrong = FaultyNode(development.url, eth_chainId="0x1")
        async with (
            wrong.running(),
            chain_through(development, DEAD, wrong.address) as chain,
        ):
            await chain.progress("latest")

    with pytest.raises(ChainError, match="is on chain 1") as caught:
        asyncio.run(main())

    assert PRIVATE_PATH not in str(caught.value)


def test_deposit_log_that_does_not_match_the_inbox_hash_is_refused(
    development: Development,
) -> None:
    development.deposit(4, 5_000_000)
    index = development.vault.functions.progress().call()[3]

    async def main() -> None:
        event = development.vault.events.Entered()
        (log,) = event.get_logs(from_block=0, argument_filters={"index": index})
        raw = development.ask("eth_getLogs", {"blockHash": log["blockHash"].to_0x_hex()})
        for one in raw:
            one["data"] = one["data"][:-2] + "ff"
        liar = FaultyNode(development.url, eth_getLogs=raw)
        async with liar.running():
            async with chain_through(development, liar.address) as chain:
                with pytest.raises(ChainError, match="other entries"):
                    await chain.entries(index, index)
            async with chain_through(development, liar.address, development.url) as chain:
                (entry,) = await chain.entries(index, index)
                assert int.from_bytes(entry.value, "big") == 5_000_000

    asyncio.run(main())


ERRORS: tuple[Any, ...] = ("no", 7, {}, {"code": "x"}, {"message": [1]}, [])
NONSENSE: tuple[Any, ...] = (
    *(None, "", "0x", "0xzz", "text", "0x" + "ff" * 200, -1, 5, 1e300, True, [], {}, [None]),
    *(["0x"], [{}], [{"topics": None}], {"number": None, "hash": None}, {"input": 5}),
    *({"error": error} for error in ERRORS),
)
READING = (
    *("eth_chainId", "eth_getBlockByNumber", "eth_call", "eth_getLogs"),
    *("eth_getTransactionByHash", "eth_getStorageAt"),
)
SENDING = (
    *("eth_estimateGas", "eth_getTransactionCount", "eth_getBalance"),
    *("eth_maxPriorityFeePerGas", "eth_sendRawTransaction"),
)


async def ask_all(chain: Web3Chain, header: Header, *, sends: bool) -> None:
    """Make the calls that a settler makes. Only its expected errors are suppressed."""
    questions: list[Callable[[], Awaitable[object]]] = [
        lambda: chain.progress("latest"),
        chain.terms,
        lambda: chain.entries(1, 3),
        lambda: chain.batches(1, 1),
        lambda: chain.withdrawals(0),
        lambda: chain.balances(0, 1, 5),
    ]
    for ask in [lambda: chain.settle(header, b"", b"")] if sends else questions:
        with suppress(ChainError, RefusedError):
            await ask()


@pytest.mark.parametrize("method", [*READING, *SENDING])
def test_no_rpc_response_crashes_a_settler(development: Development, method: str) -> None:
    if development.vault.functions.progress().call()[0] == 0:
        first, payload = development.next_header(), development.empty_payload
        signatures = development.sign(first, payload)
        development.do(0, development.vault.functions.settle(astuple(first), payload, signatures))
    header = development.next_header()
    accepted = {"eth_estimateGas": "0x30000", "eth_sendRawTransaction": "0x" + "11" * 32}

    async def main() -> None:
        node = FaultyNode(development.url)
        async with node.running():
            chain = Web3Chain(development.settings(node.address), development_keys()[1])
            for nonsense in NONSENSE:
                node.answers = {**accepted, method: nonsense}
                await ask_all(chain, header, sends=method in SENDING)
            await chain.close()

    asyncio.run(main())
