"""Batches and chunks of a vault of version 3.

The vault stores the block of each event. So no ranges of blocks are searched, and nodes need no
state of old blocks.
"""

from collections.abc import Sequence
from typing import Final

from eth_typing import ChecksumAddress

from quorumbook.cluster.runtime.chain.event_search import Event, logs_question, read_event
from quorumbook.cluster.runtime.chain.rpc_nodes import BadNodeError, View
from quorumbook.cluster.runtime.chain.typed_data import batch_digest
from quorumbook.cluster.runtime.chain.vault_chain import ROOT_VERSION, Batch, Header
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.node.wallet.keccak import keccak

CHUNKS_AT_ONCE: Final = 8
"""In one answer, each with up to 180,000 characters."""
_BATCHES_AT_ONCE: Final = 50


class RootHistory:
    """Reads the events of one vault, and checks each against its hash."""

    def __init__(self, vault: ChecksumAddress, domain: bytes) -> None:
        """Read the events of `vault`, whose batches are signed for `domain`."""
        self._vault: Final = vault
        self._domain: Final = domain

    async def batches(self, view: View, first: int, last: int) -> list[Batch]:
        """Return settled batches by sequence, from the first on. An undo replaces its namesake."""
        (((settled, *_),),) = await view.read(self._vault, ("progress",))
        numbers = range(first, min(last, settled) + 1)[:_BATCHES_AT_ONCE]
        blocks = await self._blocks(view, "settledIn", numbers)
        topics = [number.to_bytes(32, "big") for number in numbers]
        batches = []
        for event in await self._events(view, "BatchData", topics, blocks):
            fields, payload = vault_interface(ROOT_VERSION).data("BatchData", event.data)
            batch = Batch(Header(*fields), payload, event.topics[2])
            digest = batch_digest(self._domain, batch.header, payload)
            if (batch.header.sequence, digest) != (event.number, batch.digest):
                raise BadNodeError(f"has batch {event.number} with other data than its digest")
            batches.append(batch)
        return batches

    async def chunks(self, view: View, hashes: Sequence[bytes]) -> list[bytes]:
        """Return the chunks with these hashes."""
        events = await self._events(view, "Published", hashes, await self.published(view, hashes))
        chunks = [vault_interface(ROOT_VERSION).data("Published", one.data)[0] for one in events]
        for wanted, chunk in zip(hashes, chunks, strict=True):
            if keccak(chunk) != wanted:
                raise BadNodeError(f"has chunk 0x{wanted.hex()} with other data than its hash")
        return chunks

    async def published(self, view: View, hashes: Sequence[bytes]) -> list[int]:
        """Return the block of each chunk, 0 if it is not published."""
        return await self._blocks(view, "publishedIn", hashes)

    async def _blocks(self, view: View, function: str, keys: Sequence[object]) -> list[int]:
        if not keys:
            return []
        questions = [(function, key) for key in keys]
        found = await view.read(self._vault, *questions, version=ROOT_VERSION)
        return [block for (block,) in found]

    async def _events(
        self, view: View, name: str, keys: Sequence[bytes], blocks: Sequence[int]
    ) -> list[Event]:
        """Return for each key the last event in its block with that first indexed field."""
        if not keys:
            return []
        kind = vault_interface(ROOT_VERSION).topic(name)
        questions = [
            logs_question(self._vault, range(block, block + 1), [_hex(kind), _hex(key)])
            for key, block in zip(keys, blocks, strict=True)
        ]
        events = []
        for key, answer in zip(keys, await view.node.provider.ask(questions), strict=True):
            logs = map(read_event, answer.get("result") or ())
            found = [event for event in logs if event.topics[:2] == (kind, key)]
            if not found:
                reason = f": {answer['error']['message']}" if "error" in answer else ""
                raise BadNodeError(f"does not show the event {name} {_hex(key)}{reason}")
            events.append(max(found, key=lambda event: event.place))
        return events


def _hex(content: bytes) -> str:
    return "0x" + content.hex()
