"""Several nodes of one chain: one is asked, and the next when it does not answer well."""

import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, Final, NamedTuple, cast
from urllib.parse import urlsplit

from eth_typing import ChecksumAddress
from web3 import AsyncWeb3
from web3.exceptions import Web3Exception, Web3RPCError
from web3.types import BlockData

from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.chain.steps import Steps, run_async
from quorumbook.cluster.runtime.chain.vault_chain import (
    ChainError,
    Depth,
    RefusedError,
    UnconfirmedError,
)
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.config.chain_providers import opinions, provider_urls
from quorumbook.contracts.json_rpc import Answer, NodeError
from quorumbook.contracts.providers import comparison
from quorumbook.contracts.providers.provider_list import ProviderList
from quorumbook.contracts.reduced_limit import RETRY_SECONDS, ReducedLimit

BEHIND_MAX: Final = cast("Mapping[Depth, int]", comparison.BEHIND_MAX)


class BadNodeError(NodeError):
    """This node's answers are not to be used now; another's may be."""


class RpcNode:
    """A chain node, or a list of providers that answers as one, and its state."""

    def __init__(
        self, url: str | ProviderList, timeout_s: float, logs_range: int, *, needs_two: bool = False
    ) -> None:
        # The path and the user of a URL are often a key, so only the host is ever shown.
        self.name: Final = (
            urlsplit(url).hostname if isinstance(url, str) else "the list of providers"
        )
        self.provider: Final = HttpProvider(url, timeout_s, needs_two=needs_two)
        self.web3: Final = AsyncWeb3(self.provider, middleware=[])
        self.checked = False
        self.logs_range_max: Final = logs_range
        self._logs_range: Final = ReducedLimit(logs_range)

    @property
    def logs_range(self) -> int:
        """Most blocks in one request for events. It shrinks for a while when the node refuses."""
        return self._logs_range.value

    @logs_range.setter
    def logs_range(self, blocks: int) -> None:
        self._logs_range.value = blocks

    async def check(self, chain_id: int) -> None:
        """Check, once until it fails, that this node belongs to the chain."""
        if not self.checked:
            found = await self.web3.eth.chain_id
            if found != chain_id:
                raise BadNodeError(f"is on chain {found}, not {chain_id}")
            self.checked = True


class View(NamedTuple):
    """One node at one of its blocks, so that everything read through it is consistent."""

    node: RpcNode
    depth: Depth
    block: BlockData

    @property
    def web3(self) -> AsyncWeb3[HttpProvider]:
        """Return the node's web3 interface."""
        return self.node.web3

    def at(self, block: int | None = None) -> str:
        """Return the identifier of this block, or of an older one, for a request."""
        # By hash, so that a reorganisation between two reads is an error and never a mixture.
        return "0x" + bytes(self.block["hash"]).hex() if block is None else hex(block)

    async def read(
        self,
        contract: ChecksumAddress,
        *questions: tuple[Any, ...],
        block: int | None = None,
        version: int = 1,
    ) -> list[tuple[Any, ...]]:
        """Return the results of functions of the vault, each given as a name with arguments.

        At this block, or at an older one.
        """
        calls = [
            call(contract, self.at(block), *question, version=version) for question in questions
        ]
        results = []
        for (function, *_), answer in zip(
            questions, await self.node.provider.ask(calls), strict=True
        ):
            if not (output := output_of(answer)):
                raise BadNodeError(f"has no vault at {contract} as of block {self.block['number']}")
            results.append(vault_interface(version).result(function, output))
        return results


def call(
    contract: ChecksumAddress, where: str, function: str, *arguments: object, version: int = 1
) -> tuple[str, list[Any]]:
    """Return the request that calls a function of the vault at a block."""
    data = "0x" + vault_interface(version).call(function, *arguments).hex()
    return "eth_call", [{"to": contract, "data": data}, where]


def output_of(answer: Answer) -> bytes:
    """Return the bytes in an answer. Raises BadNodeError if it has none."""
    if "error" in answer:
        raise BadNodeError(f"answers: {answer['error']['message']}")
    if not isinstance(answer["result"], str):
        raise BadNodeError(f"answers {type(answer['result']).__name__} instead of bytes")
    return bytes.fromhex(answer["result"].removeprefix("0x"))


class RpcNodes:
    """Asks nodes in turn, starting with the one that answered last.

    Providers that must agree count as one node.
    """

    def __init__(
        self,
        urls: Sequence[str],
        chain_id: int,
        *,
        timeout_s: float,
        logs_range: int,
        behind_max: Mapping[Depth, int] = BEHIND_MAX,
        tries: int = 1,
        agree: bool = False,
        needs_two: bool = False,
    ) -> None:
        """Wait `timeout_s` for each answer. `needs_two` holds for every question."""
        if not urls:
            raise ChainError("no address of a node is configured")
        self.chain_id: Final = chain_id
        self.providers: Final = ProviderList(" ".join(urls), chain_id, agree=agree)
        self.opinions: Final = opinions(urls) if self.providers.compares else 1
        """With more than 1, an answer that `needs_two` comes from two companies."""
        if self.providers.compares:
            self._nodes = [RpcNode(self.providers, timeout_s, logs_range, needs_two=needs_two)]
            self._confirming = [RpcNode(self.providers, timeout_s, logs_range, needs_two=True)]
        else:
            each = provider_urls(" ".join(urls))
            self._nodes = self._confirming = [RpcNode(url, timeout_s, logs_range) for url in each]
        self._whole_list: Final = HttpProvider(self.providers, timeout_s, needs_two=needs_two)
        self._failed_at: Final[dict[RpcNode, float]] = {}
        self._behind_max: Final = behind_max
        self._tries: Final = tries
        self._newest: dict[Depth, int] = {}
        self.base_fee = 0
        """The price of a unit of gas in the newest known block, in wei."""

    async def ask[Result](
        self, depth: Depth, work: Callable[[View], Awaitable[Result]], *, needs_two: bool = False
    ) -> Result:
        """Return the result of `work` from the first node that can do it.

        `work` gets the node at its block of this depth. Raises ChainError if no node can.
        `ProviderList.ask` explains `needs_two`.
        """
        failures: list[str] = []
        self._retry_failed()
        for node in (self._confirming if needs_two else self._nodes) * self._tries:
            try:
                return await work(await self._view(node, depth))
            except ChainError, RefusedError, AssertionError:
                raise
            except Exception as error:  # noqa: BLE001 - nonsense fails anywhere, in libraries, too
                failures.append(f"{node.name} {_described(error)}")
                node.checked, self._failed_at[node] = False, time.monotonic()
                self._put_last(node)
        # If a single node had reported a false newest block, all others would now count as behind.
        self._newest.clear()
        raise (UnconfirmedError if needs_two and self.providers.compares else ChainError)(
            f"no node of chain {self.chain_id} can be used: {'; '.join(dict.fromkeys(failures))}"
        )

    async def run[Result](self, steps: Steps[Result]) -> Result:
        """Do work that needs no fixed block, which saves a request. Raises ChainError."""
        try:
            return await run_async(steps, self._whole_list.ask)
        except NodeError as error:
            raise ChainError(f"the node of chain {self.chain_id} {error}") from error

    def _retry_failed(self) -> None:
        """Ask a node first that failed some time ago. Otherwise it would never count as healthy."""
        for node, failed_at in list(self._failed_at.items()):
            if time.monotonic() > failed_at + RETRY_SECONDS and node in self._nodes:
                del self._failed_at[node]
                self._nodes.remove(node)
                self._nodes.insert(0, node)
                return

    async def _view(self, node: RpcNode, depth: Depth) -> View:
        await node.check(self.chain_id)
        block = await node.web3.eth.get_block(depth)
        behind = self._newest.get(depth, 0) - block["number"]
        if behind > self._behind_max[depth]:
            raise BadNodeError(f"is {behind} blocks behind")
        self._newest[depth] = max(self._newest.get(depth, 0), block["number"])
        if depth == "latest":
            self.base_fee = block.get("baseFeePerGas", 0)
        if time.time() - block["timestamp"] > comparison.OLD_SECONDS[depth]:
            # It may no longer follow the chain. The next node shows whether that is so.
            self._put_last(node)
        return View(node, depth, block)

    def _put_last(self, node: RpcNode) -> None:
        self._nodes.sort(key=lambda one: one is node)

    async def close(self) -> None:
        """Close all connections."""
        await self._whole_list.disconnect()
        for node in {*self._nodes, *self._confirming}:
            await node.provider.disconnect()


def _described(error: Exception) -> str:
    """Return the second part of a sentence that begins with a node's name."""
    if isinstance(error, NodeError):
        return str(error)
    if isinstance(error, Web3RPCError) and error.rpc_response is not None:
        return f"answers: {error.rpc_response['error']['message']}"
    if isinstance(error, Web3Exception):
        return f"answers: {str(error)[:200]}"
    return f"answers what makes no sense ({type(error).__name__})"
