"""Reads what a Chainlink price feed answered at a past time.

That is `latestRoundData()` of its proxy in the last block of that time. Rounds are not searched:
their IDs jump when the aggregator is replaced.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from decimal import Decimal
from typing import Any, Final, NamedTuple
from urllib.parse import urlsplit

from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.output.times import chain_time
from quorumbook.cluster.services.markets.resolvers.reading import (
    BrokenSourceError,
    NoAccessError,
    NotYetError,
    Reading,
    UnresolvableError,
)
from quorumbook.cluster.services.markets.source import Chainlink
from quorumbook.config.chain_providers import company, must_agree, provider_urls
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.providers.provider_list import ProviderList
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

GRACE_SECONDS: Final = 3_600
"""After an outage of the sequencer, feeds need time to catch up."""
BLOCK_GAP_SECONDS: Final = 60
"""The uptime feed learns of an outage only when it is over. Until then there are no blocks."""
MARGIN_SECONDS: Final = 60
"""An update may be this late, or a tenth of the heartbeat if that is more."""
_TIMEOUT_SECONDS: Final = 10.0
_ASK_AGAIN_SECONDS: Final = 60.0
_LATEST_ROUND_DATA: Final = "0xfeaf968c"
_DECIMALS: Final = "0x313ce567"
_DECIMALS_MAX: Final = 77
_WORD: Final = 32
_KEPT: Final = 4_096


class _Block(NamedTuple):
    number: int
    seconds: int
    hash: str
    parent: str


class _Round(NamedTuple):
    id: int
    answer: int
    started_at: int
    updated_at: int


class _NoFeedError(NodeError):
    """A contract does not answer as a feed does."""


class ChainlinkReader:
    """Reads feeds through nodes of their chains. If one node fails, the next is asked.

    Of three or more nodes of one chain, two must agree.
    """

    def __init__(self, urls: Sequence[str]) -> None:
        """Use the nodes at `urls`, which may be of several chains."""
        self._nodes = [_Node(url) for url in provider_urls(" ".join(urls))]
        self._chains: dict[_Node, int] = {}
        self._asked_at = float("-inf")
        self._lists: dict[tuple[int, str, bool], _Node] = {}
        self._known: dict[tuple[Chainlink, int], tuple[_Block, Reading | str]] = {}
        """For a time: the first block after it, and the price or why there is none."""

    async def read(self, feed: Chainlink, at_ns: int) -> Reading:
        """Return the feed's price at a time. Raises NotYetError or SourceFailedError."""
        at = at_ns // NANOSECONDS_PER_SECOND
        found = await self._ask_any(feed, lambda node: self._read(node, feed, at), NoAccessError)
        if isinstance(found, str):
            raise UnresolvableError(found)
        return found

    async def latest(self, feed: Chainlink, now_ns: int) -> tuple[Decimal, int]:
        """Return the price in the newest block, and when it was set. Raises SourceFailedError."""

        async def work(node: _Node) -> tuple[Decimal, int]:
            block = await node.block("latest")
            at = max(block.seconds, now_ns // NANOSECONDS_PER_SECOND)
            reading, updated_at = await _dated_price(node, feed, block, at)
            return reading.value, updated_at * NANOSECONDS_PER_SECOND

        return await self._ask_any(feed, work, NoAccessError)

    async def outage(self, feed: Chainlink) -> tuple[str, int]:
        """Return why the feed has no valid price now, if so, and the second of the earliest end.

        Raises SourceFailedError.
        """
        return await self._ask_any(feed, lambda node: _outage(node, feed), BrokenSourceError)

    async def _read(self, node: _Node, feed: Chainlink, at: int) -> Reading | str:
        known = self._known.get((feed, at))
        # Only a reorganisation changes the past. This check needs no state of old blocks.
        if known is not None and (await node.block(known[0].number)).hash == known[0].hash:
            return known[1]
        block, later = await _last_block(node, await _later_block(node, feed.depth, at), at)
        found: Reading | str
        try:
            found = await _price(node, feed, block, at)
        except UnresolvableError as error:
            found = str(error)
        if len(self._known) >= _KEPT:
            del self._known[next(iter(self._known))]
        self._known[feed, at] = later, found
        return found

    async def _ask_any[T](
        self,
        feed: Chainlink,
        work: Callable[[_Node], Awaitable[T]],
        without_node: type[NoAccessError | BrokenSourceError],
    ) -> T:
        """Return what the first node of the feed's chain finds that works."""
        failures: list[tuple[_Node, NodeError]] = []
        for node in await self._nodes_of(feed.chain):
            try:
                if await node.chain() == feed.chain:
                    return await work(node)
            except NodeError as error:
                failures.append((node, error))
        if not failures:
            kind = without_node if self._nodes else NoAccessError
            raise kind(f"no node is of chain {feed.chain}")
        is_broken = all(isinstance(error, _NoFeedError) for _, error in failures)
        text = "; ".join(f"the node at {node.host} {error}" for node, error in failures)
        raise BrokenSourceError(text) if is_broken else NoAccessError(text)

    async def _nodes_of(self, chain: int) -> list[_Node]:
        """Return the nodes to try. Those that must agree are one."""

        async def ask(node: _Node) -> None:
            with suppress(NodeError):
                self._chains[node] = await node.chain()

        if must_agree(len(self._nodes)) and time.monotonic() > self._asked_at + _ASK_AGAIN_SECONDS:
            await asyncio.gather(*(ask(one) for one in self._nodes if one not in self._chains))
            self._asked_at = time.monotonic()
        # One that has never answered counts, so that an outage does not end the comparison.
        possible = [one for one in self._nodes if self._chains.get(one, chain) == chain]
        # A company has one vote, also if its node of another chain claims to be of this one.
        by_company: dict[str, str] = {}
        for one in sorted(possible, key=lambda one: one not in self._chains):
            by_company.setdefault(company(one.url), one.url)
        urls = list(by_company.values()) if len(by_company) > 1 else [one.url for one in possible]
        needs_two = must_agree(max(len(urls), sum(one in self._chains for one in possible)))
        # A third that names another chain must not end the comparison of the two that are left.
        if not needs_two and not (urls[1:] and must_agree(len(self._nodes))):
            return possible
        if (key := (chain, " ".join(urls), needs_two)) not in self._lists:
            self._lists[key] = _Node(key[1], chain, needs_two=needs_two)
        return [self._lists[key]]

    async def close(self) -> None:
        """Close all connections."""
        for node in (*self._nodes, *self._lists.values()):
            await node.provider.disconnect()


class _Node:
    """One node of a chain. Every call may raise NodeError."""

    def __init__(self, url: str, chain: int = 0, *, needs_two: bool = True) -> None:
        self.url = url
        self.host = ", ".join(str(urlsplit(one).hostname) for one in provider_urls(url))
        self.provider = HttpProvider(
            ProviderList(url, chain, agree=True), _TIMEOUT_SECONDS, needs_two=needs_two
        )

    async def chain(self) -> int:
        return _quantity(await self._ask("eth_chainId"))

    async def block(self, name: int | str) -> _Block:
        tag = hex(name) if isinstance(name, int) else name
        found = await self._ask("eth_getBlockByNumber", tag, False)  # noqa: FBT003
        if not isinstance(found, dict):
            raise NodeError(f"does not have the block {name}")
        block = _Block(
            _quantity(found.get("number")),
            _quantity(found.get("timestamp")),
            str(found.get("hash")),
            str(found.get("parentHash")),
        )
        if isinstance(name, int) and block.number != name:
            raise NodeError(f"answers with block {block.number} instead of {name}")
        return block

    async def words(self, contract: str, call: str, block: _Block, count: int) -> list[int]:
        """Return the numbers that a function without arguments returned in a block."""
        # By hash: the number may mean another block after a reorganisation.
        text = await self._ask(
            "eth_call", {"to": contract, "data": call}, {"blockHash": block.hash}
        )
        try:
            content = bytes.fromhex(str(text).removeprefix("0x"))
        except ValueError as error:
            raise NodeError("answers a call with something that is not hexadecimal") from error
        if len(content) != count * _WORD:
            raise _NoFeedError(f"finds no feed at {contract} in block {block.number}")
        starts = range(0, len(content), _WORD)
        return [int.from_bytes(content[at : at + _WORD], signed=True) for at in starts]

    async def round(self, contract: str, block: _Block) -> _Round:
        # The fifth is `answeredInRound`, which is deprecated.
        return _Round(*(await self.words(contract, _LATEST_ROUND_DATA, block, 5))[:4])

    async def _ask(self, method: str, *parameters: object) -> Any:  # noqa: ANN401 - whatever a node says
        (answer,) = await self.provider.ask([(method, list(parameters))])
        if "error" in answer:
            message = answer["error"]["message"]
            kind = _NoFeedError if "revert" in message.casefold() else NodeError
            raise kind(f"answers {method} with: {message}")
        return answer["result"]


def _quantity(text: object) -> int:
    try:
        return int(str(text), 16)
    except ValueError as error:
        raise NodeError("answers with a number that is not hexadecimal") from error


async def _outage(node: _Node, feed: Chainlink) -> tuple[str, int]:
    block = await node.block("latest")
    await node.round(feed.proxy, block)  # A wrong address counts also while the sequencer is down.
    try:
        await _price(node, feed, block, block.seconds)
    except UnresolvableError as error:
        until = block.seconds
        if feed.sequencer:
            status = await node.round(feed.sequencer, block)
            until = max(until, (until if status.answer else status.started_at) + GRACE_SECONDS)
        return str(error), until
    return "", 0


async def _price(node: _Node, feed: Chainlink, block: _Block, at: int) -> Reading:
    """Return the price in the last block of a time. Raises UnresolvableError."""
    return (await _dated_price(node, feed, block, at))[0]


async def _dated_price(node: _Node, feed: Chainlink, block: _Block, at: int) -> tuple[Reading, int]:
    if at - block.seconds > BLOCK_GAP_SECONDS:
        raise UnresolvableError(f"the chain made no block in the minute before {chain_time(at)}")
    if feed.sequencer:
        _check_sequencer(await node.round(feed.sequencer, block), at)
    last = await node.round(feed.proxy, block)
    (decimals,) = await node.words(feed.proxy, _DECIMALS, block, 1)
    if last.answer <= 0 or not 0 <= decimals <= _DECIMALS_MAX:
        raise UnresolvableError(f"the feed's answer {last.answer} is not a price")
    if not 0 < last.updated_at <= at:
        raise UnresolvableError(f"the feed's round {last.id} has no valid time")
    if at - last.updated_at > feed.heartbeat_s + max(MARGIN_SECONDS, feed.heartbeat_s // 10):
        raise UnresolvableError(
            f"the feed was stale at {chain_time(at)}: its last update was at "
            f"{chain_time(last.updated_at)}"
        )
    facts = {
        "round": str(last.id),
        "answer": str(last.answer),
        "updated_at": chain_time(last.updated_at),
    }
    return Reading(Decimal(f"{last.answer}e-{decimals}"), facts, facts["round"]), last.updated_at


def _check_sequencer(status: _Round, at: int) -> None:
    if status.answer != 0:
        raise UnresolvableError(f"the sequencer was down at {chain_time(at)}")
    if not 0 < status.started_at <= at - GRACE_SECONDS:
        raise UnresolvableError(f"the sequencer had not been up for an hour at {chain_time(at)}")


async def _later_block(node: _Node, depth: str, at: int) -> _Block:
    """Return a block after a time that has the depth. Only then is the last one before it known."""
    head = await node.block(depth)
    if head.seconds > at:
        return head
    newest = head if depth == "latest" else await node.block("latest")
    if newest.seconds <= at < time.time() - BLOCK_GAP_SECONDS:
        raise NodeError(f"has no block after {chain_time(newest.seconds)}")
    raise NotYetError(f"no block after {chain_time(at)} is {depth} yet")


async def _last_block(node: _Node, later: _Block, at: int) -> tuple[_Block, _Block]:
    """Return the last block with a timestamp of at most `at`, and the block after it."""
    earlier, distance = later, 4
    while earlier.seconds > at:
        if earlier.number == 0:
            raise BrokenSourceError(f"the chain began after {chain_time(at)}")
        later, earlier = earlier, await node.block(max(0, earlier.number - distance))
        distance *= 8
    while later.number - earlier.number > 1:
        middle = await node.block((earlier.number + later.number) // 2)
        earlier, later = (earlier, middle) if middle.seconds > at else (middle, later)
    if later.parent != earlier.hash:
        raise NodeError("has changed its blocks during the search")
    return earlier, later
