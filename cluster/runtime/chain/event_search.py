"""Finding a vault's events by their numbers, without reading the whole chain."""

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any, Final, NamedTuple

from eth_typing import ChecksumAddress

from quorumbook.cluster.runtime.chain.rpc_nodes import BadNodeError, View, call
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.contracts.json_rpc import Answer
from quorumbook.contracts.reduced_limit import RETRY_SECONDS

EVENTS_AT_ONCE: Final = 500
"""Named in one question. Nodes refuse those with 10,000 answers, which anybody could pay for."""
_PLACES_AT_ONCE: Final = 8
"""Number of blocks whose state, and of block ranges whose events, are requested at once."""
_NEW_BLOCKS: Final = 40
_KNOWN_MAX: Final = 10_000


class Numbered(NamedTuple):
    """An event whose first indexed field is a counter, and the function that returns it."""

    event: str
    function: str
    count: Callable[[tuple[Any, ...]], int]


class Event(NamedTuple):
    """An event of the vault as a node returns it."""

    topics: tuple[bytes, ...]
    data: bytes
    block: int
    place: int
    """Within the block."""
    transaction: bytes

    @property
    def number(self) -> int:
        """Return the first indexed field."""
        return int.from_bytes(self.topics[1], "big")


class _Span(NamedTuple):
    """Blocks in which events with these numbers are, and no others."""

    blocks: range
    numbers: range


class EventSearch:
    """Finds events of one kind by asking for their number at some blocks.

    Results for final blocks are kept, so a search that fails halfway continues from there.
    """

    def __init__(
        self, vault: ChecksumAddress, numbered: Numbered, first_block: int, *, may_scan: bool
    ) -> None:
        """Look for events of `vault`, none of which is older than `first_block`.

        With `may_scan`, a node without the state of old blocks is asked for the events of all
        blocks instead, from the newest back to the wanted ones.
        """
        self._vault: Final = vault
        self._numbered: Final = numbered
        self._first_block: Final = first_block
        self._counts: dict[int, int] = {}  # of events up to a final block
        self._refusal = ""  # why a node could not return their number
        self._may_scan: Final = may_scan
        self._scans = False
        self._scans_since = 0.0

    async def find(
        self, view: View, first: int, last: int, *, are_new: bool = False
    ) -> list[Event]:
        """Return the events numbered `first` to `last`, or the first of them.

        With `are_new`, the newest blocks are searched first. Raises BadNodeError.
        """
        ((*result,),) = await view.read(self._vault, (self._numbered.function,))
        total = self._numbered.count(tuple(result))
        if first > min(last, total):
            return []
        if len(self._counts) > _KNOWN_MAX and not self._scans:  # A scan is too slow to repeat.
            self._counts.clear()
        counts = self._counts if view.depth == "finalized" else dict(self._counts)
        counts[int(view.block["number"])] = total
        wanted = range(first, min(last, total) + 1)
        if are_new and view.block["number"] > _NEW_BLOCKS:
            counts.update(await self._count(view, [view.block["number"] - _NEW_BLOCKS]))
        if self._scans and time.monotonic() > self._scans_since + RETRY_SECONDS:
            self._scans = False
            with suppress(BadNodeError):  # With a copy, so that a failure keeps what was scanned.
                return await self._search(view, dict(counts), wanted)
            self._scans, self._scans_since = True, time.monotonic()
        try:
            return await self._search(view, counts, wanted)
        except BadNodeError:
            if self._scans:
                raise
            self._counts.clear()  # This node's earlier answers may be wrong, too.
            if not (self._may_scan and self._refusal):
                raise
        self._scans, self._scans_since = True, time.monotonic()
        return await self.find(view, first, last)

    async def _search(self, view: View, counts: dict[int, int], wanted: range) -> list[Event]:
        """Narrow down the block ranges of the events until a node returns those of each range."""
        while True:
            spans = self._spans(counts, int(view.block["number"]), wanted)
            if not spans:
                raise BadNodeError(f"is at block {view.block['number']}, before the vault's first")
            wide = [span for span in spans if len(span.blocks) > view.node.logs_range]
            if wide and self._scans:
                await self._scan(view, counts, wide[-1].blocks)
            elif wide:
                places = _places(wide, view.node.logs_range)
                counts.update(await self._count(view, places))
            elif found := await self._told(view, spans):
                return found

    def _spans(self, counts: Mapping[int, int], head: int, wanted: range) -> list[_Span]:
        """Return the first blocks between which the counter reaches the wanted events."""
        spans, start, before = [], self._first_block, 0
        for block in sorted(block for block in counts if self._first_block <= block <= head):
            numbers = range(max(before + 1, wanted.start), min(counts[block] + 1, wanted.stop))
            if numbers:
                spans.append(_Span(range(start, block + 1), numbers))
            start, before = block + 1, counts[block]
        return spans[:_PLACES_AT_ONCE]

    async def _count(self, view: View, blocks: Sequence[int]) -> dict[int, int]:
        """Return the number of events at some blocks.

        None where the vault did not exist yet, and where the node has no state: no node has the
        state of Arbitrum's blocks before Nitro, and each kind of node reports that in its own
        words.
        """
        calls = [call(self._vault, hex(block), self._numbered.function) for block in blocks]
        answers = await view.node.provider.ask(calls)
        return {block: self._counted(answer) for block, answer in zip(blocks, answers, strict=True)}

    async def _scan(self, view: View, counts: dict[int, int], blocks: range) -> None:
        """Add counts within the last of `blocks`, from their events alone."""
        size, topic = view.node.logs_range, vault_interface().topic(self._numbered.event)
        stops = range(blocks.stop, blocks.start, -size)[:_PLACES_AT_ONCE]
        pieces = [range(max(blocks.start, stop - size), stop) for stop in stops]
        questions = [logs_question(self._vault, one, ["0x" + topic.hex()]) for one in pieces]
        final = int((await view.web3.eth.get_block("finalized"))["number"])
        count, found, reached = counts[blocks[-1]], {}, blocks[-1]
        for piece, answer in zip(pieces, await view.node.provider.ask(questions), strict=True):
            if "error" in answer and piece is pieces[0]:
                if size == 1:
                    view.node.logs_range = view.node.logs_range_max  # It was not the cause.
                    reason = answer["error"]["message"]
                    raise BadNodeError(f"does not tell the events of block {piece[0]}: {reason}")
                view.node.logs_range = size // 2
                return
            if "error" in answer:
                break
            numbers = sorted(one.number for one in self._chosen(answer["result"], range(count + 1)))
            if numbers != list(range(count - len(numbers) + 1, count + 1)):
                self._counts.clear()
                raise BadNodeError(f"does not tell {self._numbered.event} {count}, which there is")
            if numbers:
                found[piece[-1]] = count
                found[piece.start - 1] = count = numbers[0] - 1
            reached = piece.start - 1
        found[reached] = count
        if reached < self._first_block:  # All blocks are read, and events are missing.
            found.pop(reached)
            if count:
                self._counts.clear()
                raise BadNodeError(f"does not tell {self._numbered.event} {count}, which there is")
        counts.update(found)
        self._counts.update({block: known for block, known in found.items() if block <= final})

    def _counted(self, answer: Answer) -> int:
        if "error" in answer:
            self._refusal = answer["error"]["message"]
            return 0
        if answer["result"] in {None, "0x"}:
            return 0
        output = bytes.fromhex(answer["result"][2:])
        return self._numbered.count(vault_interface().result(self._numbered.function, output))

    async def _told(self, view: View, spans: Sequence[_Span]) -> list[Event]:
        """Return the events of some block ranges, up to the first one that the node refuses.

        Nothing if it refuses this many blocks at once: then the next request is for half of them.
        """
        found: list[Event] = []
        questions = [self._question(span) for span in spans]
        for span, answer in zip(spans, await view.node.provider.ask(questions), strict=True):
            if "error" in answer and len(span.blocks) > 1 and not found:
                # Providers allow 5 to 10,000, and each refuses more with another message.
                view.node.logs_range = len(span.blocks) // 2
                return []
            asked = span.numbers[:EVENTS_AT_ONCE]
            events = [] if "error" in answer else self._chosen(answer["result"], asked)
            if [event.number for event in events] != list(asked):
                if found:
                    return found
                view.node.logs_range = view.node.logs_range_max  # It was not the cause.
                reason = answer.get("error", {}).get("message") or self._refusal
                raise BadNodeError(
                    f"does not tell {self._numbered.event} {asked[0]}, which there is"
                    + (f": {reason}" if reason else "")
                )
            found += events
            if len(asked) < len(span.numbers):
                return found
        return found

    def _chosen(self, logs: Sequence[Mapping[str, Any]], numbers: range) -> list[Event]:
        """Return the requested events in order: some nodes also return others."""
        topic = vault_interface().topic(self._numbered.event)
        events = map(read_event, logs)
        return sorted(one for one in events if one.topics[:1] == (topic,) and one.number in numbers)

    def _question(self, span: _Span) -> tuple[str, list[Any]]:
        numbers = [f"0x{number:064x}" for number in span.numbers[:EVENTS_AT_ONCE]]
        topic = "0x" + vault_interface().topic(self._numbered.event).hex()
        return logs_question(self._vault, span.blocks, [topic, numbers])


async def events_since(
    view: View, vault: ChecksumAddress, name: str, seconds: int, most_ranges: float
) -> list[Event]:
    """Return the events of a kind that has no numbers, from a time on.

    Raises BadNodeError as soon as the node allows so few blocks in one question that the search
    would take more than `most_ranges` questions.
    """
    first, end = await _first_block_since(view, seconds), int(view.block["number"]) + 1
    topic, blocks = vault_interface().topic(name), end - first
    found: list[Event] = []
    while first < end:
        size = view.node.logs_range
        if blocks > size * most_ranges:
            raise BadNodeError(
                f"tells the events of at most {size:,} blocks at once, which is too few to search "
                f"{blocks:,} blocks for {name}"
            )
        starts = range(first, end, size)[:_PLACES_AT_ONCE]
        pieces = [range(start, min(end, start + size)) for start in starts]
        questions = [logs_question(vault, piece, ["0x" + topic.hex()]) for piece in pieces]
        for piece, answer in zip(pieces, await view.node.provider.ask(questions), strict=True):
            if "error" not in answer:
                events = map(read_event, answer["result"])
                found += [event for event in events if event.topics[0] == topic]
                first = piece.stop
                continue
            if piece is pieces[0]:  # Otherwise the node may only limit the rate of questions.
                if len(piece) == 1:
                    raise BadNodeError(f"does not tell {name}: {answer['error']['message']}")
                view.node.logs_range = len(piece) // 2
            break
    return found


async def _first_block_since(view: View, seconds: int) -> int:
    """Return the first block that is not older than a time, or the number of the next block."""
    first, high = 0, int(view.block["number"]) + 1
    while first < high:
        middle = (first + high) // 2
        if (await view.web3.eth.get_block(middle))["timestamp"] < seconds:
            first = middle + 1
        else:
            high = middle
    return first


def logs_question(
    vault: ChecksumAddress, blocks: range, topics: Sequence[Any] = ()
) -> tuple[str, list[Any]]:
    """Return the request for the vault's events in some blocks."""
    where = {"fromBlock": hex(blocks[0]), "toBlock": hex(blocks[-1])}
    return "eth_getLogs", [{"address": vault, "topics": topics, **where}]


def read_event(log: Mapping[str, Any]) -> Event:
    """Return an event as a node writes it."""
    return Event(
        topics=tuple(bytes.fromhex(topic[2:]) for topic in log["topics"]),
        data=bytes.fromhex(log["data"][2:]),
        block=int(log["blockNumber"], 16),
        place=int(log["logIndex"], 16),
        transaction=bytes.fromhex(log["transactionHash"][2:]),
    )


def _places(wide: Sequence[_Span], size: int) -> list[int]:
    """Return blocks that part wide spans into pieces, each a multiple of `size` long."""
    share = max(1, _PLACES_AT_ONCE // len(wide))
    places = []
    for span in wide:
        pieces = -(-len(span.blocks) // size)  # rounds up
        parts = min(pieces, share + 1)
        places += [span.blocks[pieces * part // parts * size - 1] for part in range(1, parts)]
    return places
