"""The vault's history by the numbers of its events: entries, batches, parts and keys."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any, Final

from eth_typing import ChecksumAddress
from web3.types import RPCEndpoint

from quorumbook.cluster.runtime.chain.event_search import (
    EventSearch,
    Numbered,
    logs_question,
    read_event,
)
from quorumbook.cluster.runtime.chain.rpc_nodes import BadNodeError, View
from quorumbook.cluster.runtime.chain.settle_calldata import find_batch, possible_batches
from quorumbook.cluster.runtime.chain.typed_data import domain_separator, entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import Batch, Entry, SettledPart
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.contracts.json_rpc import NodeError

_TRANSACTIONS_AT_ONCE: Final = 10  # each of up to 95,000 bytes
_REMEDY: Final = "use a node with debug_traceTransaction, or `undo prepare --calls`"

ENTERED: Final = Numbered("Entered", "progress", lambda result: result[0][3])
SETTLED: Final = Numbered("BatchSettled", "progress", lambda result: result[0][0])
PART_SETTLED: Final = Numbered("PartSettled", "partCount", lambda result: result[0])
INSTALLED: Final = Numbered("KeysInstalled", "keySet", lambda result: result[0])


class VaultHistory:
    """Reads events of one vault."""

    def __init__(
        self,
        chain_id: int,
        vault: ChecksumAddress,
        first_block: int = 0,
        calls: Iterable[bytes] = (),
        *,
        may_scan: bool = False,
    ) -> None:
        """Read the history of `vault`. A `first_block` that is right or too low makes it faster.

        `calls` is the calldata of batches that no node shows. Without `may_scan`, nodes need the
        state of old blocks to find old events.
        """
        self._vault: Final = vault
        self._domain: Final = domain_separator(chain_id, bytes.fromhex(vault[2:]))
        self._given: Final = {
            batch.digest: batch for call in calls for batch in possible_batches(call, self._domain)
        }
        self._entered: Final = EventSearch(vault, ENTERED, first_block, may_scan=may_scan)
        self._settled: Final = EventSearch(vault, SETTLED, first_block, may_scan=may_scan)
        self._parts: Final = EventSearch(vault, PART_SETTLED, first_block, may_scan=may_scan)
        self._installed: Final = EventSearch(vault, INSTALLED, first_block, may_scan=may_scan)
        self._signers: Final[dict[int, tuple[int, tuple[bytes, ...]]]] = {}
        self.final_block = 0
        """The last block that is known to be final."""

    async def entries(
        self, view: View, first: int, last: int, *, are_new: bool = False
    ) -> list[Entry]:
        """Return entries by index, in order.

        Their hashes form a chain that ends with the vault's.
        """
        events = await self._entered.find(view, first, last, are_new=are_new)
        if not events:
            return []
        ends = (first - 1, events[-1].number)
        (previous,), (known,) = await view.read(
            self._vault, *(("inboxHash", index) for index in ends)
        )
        entries = []
        for index, event in enumerate(events, first):
            kind, account = (int.from_bytes(topic, "big") for topic in event.topics[2:])
            owner, value = vault_interface().data("Entered", event.data)
            owner = bytes.fromhex(owner[2:])
            previous = entry_hash(previous, index, kind, account, owner, value)
            entries.append(Entry(index, kind, account, owner, value, previous))
        if known != previous:
            raise BadNodeError(f"tells other entries up to {entries[-1].index} than the vault has")
        return entries

    async def batches(self, view: View, first: int, last: int) -> list[Batch]:
        """Return settled batches by sequence, in order, with the payload that was sent."""
        events = await self._settled.find(view, first, last)
        batches: list[Batch] = []
        for start in range(0, len(events), _TRANSACTIONS_AT_ONCE):
            asked = events[start : start + _TRANSACTIONS_AT_ONCE]
            questions = [("eth_getTransactionByHash", [_hex(one.transaction)]) for one in asked]
            answers = await view.node.provider.ask(questions)
            for event, answer in zip(asked, answers, strict=True):
                transaction, digest = answer.get("result"), event.topics[2]
                if not transaction:
                    if batches:
                        return batches
                    raise BadNodeError(f"does not tell the transaction {_hex(event.transaction)}")
                try:
                    batches.append(self.batch(bytes.fromhex(transaction["input"][2:]), digest))
                except BadNodeError:
                    # Tracing takes long: the remaining ones are for the next request.
                    return [*batches, await self.traced(view, event.transaction, digest)]
        return batches

    async def traced(self, view: View, transaction: bytes, digest: bytes) -> Batch:
        """Find a batch in the calls that a transaction has made.

        Anybody with a signed batch can have another contract unpack it, and then the calldata does
        not show it.
        """
        hidden = f"the batch 0x{digest.hex()}, which is hidden in transaction {_hex(transaction)}"
        try:
            answer = await view.web3.provider.make_request(
                RPCEndpoint("debug_traceTransaction"), [_hex(transaction), {"tracer": "callTracer"}]
            )
        except NodeError as error:
            raise BadNodeError(f"{error}, so it does not show {hidden}: {_REMEDY}") from error
        calls: list[Any] = [answer["result"]] if answer.get("result") else []
        while calls:
            call = calls.pop()
            calls += call.get("calls") or []
            if str(call.get("to")).lower() == self._vault.lower() and call.get("input"):
                with suppress(BadNodeError):
                    return self.batch(bytes.fromhex(call["input"][2:]), digest)
        raise BadNodeError(f"does not show {hidden}: {_REMEDY}")

    def batch(self, calldata: bytes, digest: bytes) -> Batch:
        """Find the call that settled the batch, whichever contract passed it on."""
        found = self._given.get(digest) or find_batch(calldata, self._domain, digest)
        if found is None:
            raise BadNodeError(f"has no payload for the batch 0x{digest.hex()}")
        return found

    async def parts(self, view: View, first: int, last: int) -> list[SettledPart]:
        """Return settled parts of batches by number, in order. Version 1 of the vault has none."""
        events = await self._parts.find(view, first, min(last, first + _TRANSACTIONS_AT_ONCE - 1))
        return [SettledPart(*vault_interface().data("PartSettled", one.data)) for one in events]

    async def signers(self, view: View, key_set: int) -> tuple[bytes, ...]:
        """Return the keys of a set, ascending."""
        block, signers = self._signers.get(key_set, (0, ()))
        if signers and block <= self.final_block:
            return signers
        events = await self._installed.find(view, key_set, key_set)
        if not events:
            raise BadNodeError(f"does not tell the set of keys {key_set}")
        _, named = vault_interface().data("KeysInstalled", events[0].data)
        signers = tuple(bytes.fromhex(signer[2:]) for signer in named)
        self._signers[key_set] = events[0].block, signers
        return signers

    async def withdrawals(self, view: View, batch: int, version: int = 1) -> int:
        """Return how many withdrawals all batches up to one have queued, if the next has no parts.

        The vault counts them: payloads, which a contract may have hidden, are not needed.
        """
        block = await self._block_of(view, batch + 1, version)
        if block is None:
            ((count,),) = await view.read(self._vault, ("withdrawalCount",))
            return int(count)
        ((count,),) = await view.read(self._vault, ("withdrawalCount",), block=block)
        (answer,) = await view.node.provider.ask(
            [logs_question(self._vault, range(block, block + 1))]
        )
        newer = 0
        for event in sorted(map(read_event, answer["result"]), key=lambda one: one.place):
            if event.topics[0] == vault_interface().topic("WithdrawalQueued"):
                newer += 1
            elif (
                event.topics[0] == vault_interface().topic(SETTLED.event) and event.number <= batch
            ):
                newer = 0  # Several batches may have settled in that block.
        return int(count) - newer

    async def _block_of(self, view: View, batch: int, version: int) -> int | None:
        """Return the block of a batch, if it has settled."""
        if not contract_of(version).has_root:
            events = await self._settled.find(view, batch, batch)
            return events[0].block if events else None
        # After an undo that went back, older events have the same numbers.
        ((last, *_),), (block,) = await view.read(
            self._vault, ("progress",), ("settledIn", batch), version=version
        )
        return int(block) if batch <= last else None


def _hex(content: bytes) -> str:
    return "0x" + bytes(content).hex()
