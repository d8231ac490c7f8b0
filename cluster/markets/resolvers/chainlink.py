"""Reads what a Chainlink price feed answered at a past time.

That is `latestRoundData()` of its proxy in the last block of that time. Rounds are not searched:
their IDs jump when the aggregator is replaced.
"""

import time
from collections.abc import Sequence
from decimal import Decimal
from typing import Any, Final, NamedTuple
from urllib.parse import urlsplit

from quorumbook.cluster.markets.resolvers.reading import NotYetError, Reading, SourceFailedError
from quorumbook.cluster.markets.source import Chainlink
from quorumbook.cluster.output.times import chain_time
from quorumbook.cluster.settlement.chain.http_provider import HttpProvider
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND

GRACE_SECONDS: Final = 3_600
"""After an outage of the sequencer, feeds need time to catch up."""
BLOCK_GAP_SECONDS: Final = 60
"""The uptime feed learns of an outage only when it is over. Until then there are no blocks."""
MARGIN_SECONDS: Final = 60
"""An update may be this late, or a tenth of the heartbeat if that is more."""
_TIMEOUT_SECONDS: Final = 10.0
_LATEST_ROUND_DATA: Final = "0xfeaf968c"
_DECIMALS: Final = "0x313ce567"
_DECIMALS_MAX: Final = 77
_WORD: Final = 32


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


class ChainlinkReader:
    """Reads feeds through nodes of their chains. If one node fails, the next is asked."""

    def __init__(self, urls: Sequence[str]) -> None:
        """Use the nodes at `urls`, which may be of several chains."""
        self._nodes = [_Node(url) for url in urls]

    async def read(self, feed: Chainlink, at_ns: int) -> Reading:
        """Return the feed's price at a time. Raises NotYetError or SourceFailedError."""
        failures = []
        for node in self._nodes:
            try:
                if await node.chain() == feed.chain:
                    return await _read(node, feed, at_ns // NANOSECONDS_PER_SECOND)
            except NodeError as error:
                failures.append(f"the node at {node.host} {error}")
        raise SourceFailedError("; ".join(failures) or f"no node is of chain {feed.chain}")

    async def close(self) -> None:
        """Close all connections."""
        for node in self._nodes:
            await node.provider.disconnect()


class _Node:
    """One node of a chain. Every call may raise NodeError."""

    def __init__(self, url: str) -> None:
        self.host = urlsplit(url).hostname
        self.provider = HttpProvider(url, _TIMEOUT_SECONDS)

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
            raise NodeError(f"finds no feed at {contract} in block {block.number}")
        starts = range(0, len(content), _WORD)
        return [int.from_bytes(content[at : at + _WORD], signed=True) for at in starts]

    async def round(self, contract: str, block: _Block) -> _Round:
        # The fifth is `answeredInRound`, which is deprecated.
        return _Round(*(await self.words(contract, _LATEST_ROUND_DATA, block, 5))[:4])

    async def _ask(self, method: str, *parameters: object) -> Any:  # noqa: ANN401 - whatever a node says
        (answer,) = await self.provider.ask([(method, list(parameters))])
        if "error" in answer:
            raise NodeError(f"answers {method} with: {answer['error']['message']}")
        return answer["result"]


def _quantity(text: object) -> int:
    try:
        return int(str(text), 16)
    except ValueError as error:
        raise NodeError("answers with a number that is not hexadecimal") from error


async def _read(node: _Node, feed: Chainlink, at: int) -> Reading:
    block = await _last_block(node, await _later_block(node, feed.depth, at), at)
    if at - block.seconds > BLOCK_GAP_SECONDS:
        raise SourceFailedError(f"the chain made no block in the minute before {chain_time(at)}")
    if feed.sequencer:
        _check_sequencer(await node.round(feed.sequencer, block), at)
    last = await node.round(feed.proxy, block)
    (decimals,) = await node.words(feed.proxy, _DECIMALS, block, 1)
    if last.answer <= 0 or not 0 <= decimals <= _DECIMALS_MAX:
        raise SourceFailedError(f"the feed's answer {last.answer} is not a price")
    if not 0 < last.updated_at <= at:
        raise SourceFailedError(f"the feed's round {last.id} has no valid time")
    if at - last.updated_at > feed.heartbeat_s + max(MARGIN_SECONDS, feed.heartbeat_s // 10):
        raise SourceFailedError(
            f"the feed was stale at {chain_time(at)}: its last update was at "
            f"{chain_time(last.updated_at)}"
        )
    facts = {
        "round": str(last.id),
        "answer": str(last.answer),
        "updated_at": chain_time(last.updated_at),
    }
    return Reading(Decimal(f"{last.answer}e-{decimals}"), facts)


def _check_sequencer(status: _Round, at: int) -> None:
    if status.answer != 0:
        raise SourceFailedError(f"the sequencer was down at {chain_time(at)}")
    if not 0 < status.started_at <= at - GRACE_SECONDS:
        raise SourceFailedError(f"the sequencer had not been up for an hour at {chain_time(at)}")


async def _later_block(node: _Node, depth: str, at: int) -> _Block:
    """Return a block after a time that has the depth. Only then is the last one before it known."""
    head = await node.block(depth)
    if head.seconds > at:
        return head
    newest = head if depth == "latest" else await node.block("latest")
    if newest.seconds <= at < time.time() - BLOCK_GAP_SECONDS:
        raise NodeError(f"has no block after {chain_time(newest.seconds)}")
    raise NotYetError(f"no block after {chain_time(at)} is {depth} yet")


async def _last_block(node: _Node, later: _Block, at: int) -> _Block:
    """Return the last block with a timestamp of at most `at`. Several may have the same one."""
    earlier, distance = later, 4
    while earlier.seconds > at:
        if earlier.number == 0:
            raise SourceFailedError(f"the chain began after {chain_time(at)}")
        later, earlier = earlier, await node.block(max(0, earlier.number - distance))
        distance *= 8
    while later.number - earlier.number > 1:
        middle = await node.block((earlier.number + later.number) // 2)
        earlier, later = (earlier, middle) if middle.seconds > at else (middle, later)
    if later.parent != earlier.hash:
        raise NodeError("has changed its blocks during the search")
    return earlier
