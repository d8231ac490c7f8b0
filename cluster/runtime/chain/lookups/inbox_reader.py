"""Reads the end of the vault's inbox, which the chain may still change."""

import time
from typing import Any, Final

from eth_typing import ChecksumAddress

from quorumbook.cluster.runtime.chain.rpc_nodes import RpcNodes, View, call, output_of
from quorumbook.cluster.runtime.chain.steps import Steps
from quorumbook.cluster.runtime.chain.vault_chain import Depth, Entry
from quorumbook.cluster.runtime.chain.vault_history import VaultHistory
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.watched_chain import InboxHash

FAST_BLOCKS: Final = 20
"""A fast deposit is credited when so many blocks follow it: five seconds on Arbitrum."""
_SEEN_SECONDS: Final = 30.0
"""An entry that was seen longer ago may have been removed, and included again in a later block."""


class InboxReader:
    """Implements `Inbox` with a list of providers."""

    def __init__(self, nodes: RpcNodes, vault: ChecksumAddress, history: VaultHistory) -> None:
        """Read the inbox of `vault`."""
        self._nodes: Final = nodes
        self._vault: Final = vault
        self._history: Final = history
        self.place: Final = nodes.chain_id, bytes.fromhex(vault[2:])
        """The chain's ID and the vault's address."""
        self.opinions: Final = nodes.opinions
        self._seen_in: dict[tuple[int, bytes], tuple[int, float]] = {}

    def block_with(self, index: int, entry_hash: bytes) -> int | None:
        """Return the block in which `deep_entries` has just found an entry, if it has."""
        block, seen_at = self._seen_in.get((index, entry_hash), (None, 0.0))
        return block if time.monotonic() < seen_at + _SEEN_SECONDS else None

    async def peek_progress(self) -> tuple[int, int]:
        """Return the vault's last batch and its number of entries, in the newest block."""
        sequence, _, _, count = await self._nodes.run(self._peek("progress"))
        return sequence, count

    async def peek_hash(self, index: int) -> bytes:
        """Return the hash of an entry in the newest block."""
        return bytes(await self._nodes.run(self._peek("inboxHash", index)))

    def _peek(self, function: str, *arguments: object) -> Steps[Any]:
        (answer,) = yield [call(self._vault, "latest", function, *arguments)]
        return vault_interface().result(function, output_of(answer))[0]

    async def hash_at(self, depth: Depth, index: int) -> InboxHash:
        """Return the hash of an entry in the newest block of a depth."""

        async def work(view: View) -> InboxHash:
            ((found,),) = await view.read(self._vault, ("inboxHash", index))
            return InboxHash(found, view.block["number"], view.block["timestamp"])

        return await self._nodes.ask(depth, work, needs_two=True)

    async def deep_entries(self, first: int, last: int) -> list[Entry]:
        """Return the entries from the first on that are at least FAST_BLOCKS deep."""

        async def work(view: View) -> list[Entry]:
            block = await view.web3.eth.get_block(max(0, view.block["number"] - FAST_BLOCKS))
            deep = view._replace(block=block)
            entries = await self._history.entries(deep, first, last, are_new=True)
            # The entry before `first` is the last credited one. Nobody asks about older ones.
            self._seen_in = {key: one for key, one in self._seen_in.items() if key[0] >= first - 1}
            seen = block["number"], time.monotonic()
            self._seen_in |= {(one.index, one.hash): seen for one in entries}
            return entries

        return await self._nodes.ask("latest", work, needs_two=True)

    async def unposted_seconds(self) -> int:
        """Return how much older the newest block on Ethereum is than the sequencer's newest."""

        async def work(view: View) -> int:
            return view.block["timestamp"] - (await view.web3.eth.get_block("safe"))["timestamp"]

        return await self._nodes.ask("latest", work, needs_two=True)
