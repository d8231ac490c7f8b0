"""The vault on a real chain, read through nodes that may be dead, slow, behind or wrong."""

import math
from collections.abc import Awaitable, Callable, Mapping, Sequence
from functools import partial
from typing import Final, Literal

import msgspec
from eth_typing import ChecksumAddress
from eth_utils.address import to_checksum_address

from quorumbook.cluster.runtime.chain import event_search, typed_data
from quorumbook.cluster.runtime.chain.batch_sender import BatchSender
from quorumbook.cluster.runtime.chain.conditions import Conditions, read_conditions
from quorumbook.cluster.runtime.chain.funds import Funds, read_funds
from quorumbook.cluster.runtime.chain.lookups.batch_transactions import (
    BatchTransaction,
    find_transactions,
)
from quorumbook.cluster.runtime.chain.lookups.freeze import confirming_urls, read_freeze
from quorumbook.cluster.runtime.chain.lookups.inbox_reader import InboxReader
from quorumbook.cluster.runtime.chain.root_history import CHUNKS_AT_ONCE, RootHistory
from quorumbook.cluster.runtime.chain.rpc_nodes import (
    BEHIND_MAX,
    BadNodeError,
    RpcNodes,
    View,
    output_of,
)
from quorumbook.cluster.runtime.chain.steps import run_async
from quorumbook.cluster.runtime.chain.vault_chain import (
    ROOT_VERSION,
    Batch,
    ChainError,
    Depth,
    Entry,
    Header,
    Progress,
    ProposedKeys,
    SettledPart,
    VaultSettings,
)
from quorumbook.cluster.runtime.chain.vault_history import VaultHistory
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import Contract, contract_of
from quorumbook.config.settler import FEE_MAX, LOGS_RANGE, TIMEOUT_MS
from quorumbook.contracts.providers.health import Health
from quorumbook.node.wallet.keccak import keccak

LANES_SLOT: Final = 8
"""The storage slot of the vault's balances: docs/auditors/vault-accounting.md.

A test compares the artefact.
"""
_LANES_A_WORD: Final = 4
_LANE_SIZE: Final = 8
_WORD_SIZE: Final = 32


class Settings(msgspec.Struct, frozen=True, kw_only=True):
    """The vault's location, and the timeouts for chain nodes."""

    urls: tuple[str, ...]
    chain_id: int
    vault: bytes  # 20 bytes
    first_block: int = 0  # no event of the vault is older
    timeout_s: float = TIMEOUT_MS / 1_000  # for each answer of a node
    behind_max: Mapping[Depth, int] = BEHIND_MAX
    logs_range: int = LOGS_RANGE  # blocks in one question for events
    fee_max: int = FEE_MAX  # wei for a unit of gas
    tries: int = 1  # of all nodes, before a question fails
    calls: tuple[bytes, ...] = ()  # of `settle`, for batches that no node shows
    may_scan: bool = False  # read the events of all blocks if a node has no state of old ones
    agree: bool = False  # compare two providers also if there is no third
    needs_two: Literal["never", "to credit", "always"] = "to credit"
    """When one provider of a compared list is not enough. Entries and final batches credit."""


class Web3Chain:
    """Implements `RootChain`. Each call reads one block of one node."""

    def __init__(self, settings: Settings, sender_key: bytes | None = None) -> None:
        self._settings: Final = settings
        self._vault: Final[ChecksumAddress] = to_checksum_address(settings.vault)
        self._nodes: Final = RpcNodes(
            settings.urls,
            settings.chain_id,
            timeout_s=settings.timeout_s,
            logs_range=settings.logs_range,
            behind_max=settings.behind_max,
            tries=settings.tries,
            agree=settings.agree,
            needs_two=settings.needs_two == "always",
        )
        self._credits: Final = settings.needs_two != "never"
        self._history: Final = VaultHistory(
            settings.chain_id,
            self._vault,
            settings.first_block,
            settings.calls,
            may_scan=settings.may_scan,
        )
        self.inbox: Final = InboxReader(self._nodes, self._vault, self._history)
        domain = typed_data.domain_separator(settings.chain_id, settings.vault)
        self._roots: Final = RootHistory(self._vault, domain)
        self._revision = 0
        self._version = 0  # not asked yet
        self._seen: Final[dict[Depth, tuple[bytes, Progress]]] = {}
        self._sender: Final = (
            BatchSender(self._nodes, self._vault, sender_key, settings.fee_max)
            if sender_key is not None
            else None
        )

    @property
    def gas_price(self) -> int:
        """Return the price of a unit of gas in the newest block, in wei.

        It includes the last transaction's fee for data. 0 before the first request.
        """
        return self._nodes.base_fee + (self._sender.data_price if self._sender else 0)

    @property
    def providers(self) -> list[Health]:
        """Return the state of each provider."""
        return self._nodes.providers.health

    @property
    def contradicted_providers(self) -> list[str]:
        """Return the names of those whose answers the others have recently contradicted."""
        return [provider.name for provider in self.providers if provider.differs]

    async def conditions(self) -> Conditions:
        """Return the sender's ETH, and whether USDC lets the vault pay."""
        sender = self._sender.address if self._sender else None
        reading = partial(read_conditions, self._vault, sender)
        return await self._nodes.ask(
            "latest", lambda view: run_async(reading(), view.node.provider.ask)
        )

    async def confirms_freeze(self) -> bool:
        """Return whether two companies' providers show the vault as frozen in the newest block.

        They are compared even where the settings let one provider be believed.
        """
        settings = self._settings
        if not (urls := confirming_urls(settings.urls, settings.chain_id)):
            return False
        nodes = RpcNodes(
            urls,
            settings.chain_id,
            timeout_s=settings.timeout_s,
            logs_range=settings.logs_range,
            agree=True,
            needs_two=True,
        )
        try:
            return await nodes.run(read_freeze(settings.vault)) is not None
        finally:
            await nodes.close()

    async def close(self) -> None:
        """Close all connections."""
        await self._nodes.close()

    async def terms(self) -> VaultSettings:
        """Return the vault's current signers."""
        return await self._nodes.ask("latest", self._terms)

    async def _terms(self, view: View) -> VaultSettings:
        (key_set,), (threshold,), ((fee_owner, _),) = await view.read(
            self._vault, ("keySet",), ("threshold",), ("accounts", 1)
        )
        return VaultSettings(
            chain_id=self._settings.chain_id,
            vault=self._settings.vault,
            fee_owner=bytes.fromhex(fee_owner[2:]),
            threshold=threshold,
            signers=await self._history.signers(view, key_set),
            key_set=key_set,
            version=await self._version_of(view),
            revision=self._revision,
        )

    async def _version_of(self, view: View) -> int:
        """Return the version of the vault's contract, and note its revision. They never change.

        Version 1 does not say. Its code lacks the function, which is the same at every provider,
        unlike the error that a call would have.
        """
        if self._version == 0:
            where = view.at(None)
            (answer,) = await view.node.provider.ask([("eth_getCode", [self._vault, where])])
            if not output_of(answer):
                raise BadNodeError(f"has no vault at {self._vault}")
            version = 1
            if vault_interface(2).selector("VERSION") in output_of(answer):
                ((version,),) = await view.read(self._vault, ("VERSION",), version=2)
            if vault_interface(ROOT_VERSION).selector("REVISION") in output_of(answer):
                ((self._revision,),) = await view.read(
                    self._vault, ("REVISION",), version=ROOT_VERSION
                )
            self._version = version
        return self._version

    async def _contract(self) -> Contract:
        return contract_of(self._version or await self._nodes.ask("latest", self._version_of))

    async def proposed_keys(self) -> ProposedKeys | None:
        """Return the proposal of signers that waits in the newest block, if there is one."""
        return await self._nodes.ask("latest", self._proposed_keys)

    async def _proposed_keys(self, view: View) -> ProposedKeys | None:
        (((ready_at, threshold, named),),) = await view.read(self._vault, ("rotationProposed",))
        if ready_at == 0:
            return None
        signers = tuple(bytes.fromhex(signer[2:]) for signer in named)
        domain = typed_data.domain_separator(self._settings.chain_id, self._settings.vault)
        if await self._version_of(view) == 1:
            ((number,),) = await view.read(self._vault, ("rotations",))
            digest = typed_data.rotation_digest(domain, number, threshold, signers)
        else:
            (proposer,), (deadline,) = await view.read(
                self._vault, ("rotationProposer",), ("rotationDeadline",)
            )
            ((number,),) = await view.read(self._vault, ("rotations", proposer), version=2)
            digest = typed_data.rotation_digest_v2(
                domain, bytes.fromhex(proposer[2:]), number, threshold, signers, deadline
            )
        return ProposedKeys(signers, ready_at, digest)

    async def progress(self, depth: Depth) -> Progress:
        """Return the vault's progress."""
        needs_two = self._credits and depth != "latest"
        return await self._nodes.ask(depth, self._progress, needs_two=needs_two)

    async def _progress(self, view: View) -> Progress:
        known = self._seen.get(view.depth)
        if known is not None and known[0] == view.block["hash"]:
            return known[1]
        ((sequence, log_index, cursor, count),), (last_batch,), (frozen_at,) = await view.read(
            self._vault, ("progress",), ("lastBatch",), ("frozenAt",)
        )
        if view.depth == "finalized":
            self._history.final_block = view.block["number"]
        progress = Progress(
            sequence=sequence,
            log_index=log_index,
            inbox_cursor=cursor,
            inbox_count=count,
            last_batch=last_batch,
            frozen=frozen_at != 0,
            block=view.block["number"],
        )
        if view.depth != "latest":  # The others change every few minutes only.
            self._seen[view.depth] = view.block["hash"], progress
        return progress

    async def entries(self, first: int, last: int) -> list[Entry]:
        """Return inbox entries by index, from the first on. There may be more than are returned.

        Nothing is returned if the first one does not exist.
        """
        return await self._read(self._history.entries, first, last)

    async def batches(self, first: int, last: int) -> list[Batch]:
        """Return settled batches from the chain's history, in the same way as entries."""
        if not (await self._contract()).has_root:
            return await self._read(self._history.batches, first, last)
        # Not at a final block: an undo may have replaced batches since.
        return await self._nodes.ask("latest", lambda view: self._roots.batches(view, first, last))

    async def transactions(self, sequences: Sequence[int]) -> dict[int, BatchTransaction]:
        """Return the transactions that have settled some batches; none with an older vault."""
        if not (await self._contract()).has_root:
            return {}
        return await self._nodes.run(find_transactions(self._settings.vault, sequences))

    async def chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return the published chunks with these hashes."""
        chunks: list[bytes] = []
        while some := hashes[len(chunks) :][:CHUNKS_AT_ONCE]:
            chunks += await self._nodes.ask("latest", partial(self._roots.chunks, hashes=some))
        return chunks

    async def missing_chunks(self, hashes: Sequence[bytes]) -> list[bytes]:
        """Return those of the hashes whose chunks are not published in the newest block."""
        blocks = await self._nodes.ask("latest", partial(self._roots.published, hashes=hashes))
        return [one for one, block in zip(hashes, blocks, strict=True) if block == 0]

    async def verify(self, root: bytes, leaf: bytes, path: Sequence[bytes]) -> bool | None:
        """Return whether the vault accepts the proof of a leaf; None if it has another root."""
        questions = ("root",), ("verify", leaf, path)
        (found,), (is_valid,) = await self._nodes.ask(
            "latest", lambda view: view.read(self._vault, *questions, version=ROOT_VERSION)
        )
        return bool(is_valid) if found == root else None

    async def part_numbers(self, sequence: int) -> range:
        """Return the numbers of the parts that have settled for a batch; usually there are none."""
        first, last, _ = await self._parts_of(sequence)
        return range(first, last + 1) if first else range(0)

    async def parts(self, first: int, last: int) -> list[SettledPart]:
        """Return settled parts by number, in the same way as entries."""
        return await self._read(self._history.parts, first, last)

    async def _parts_of(self, sequence: int) -> tuple[int, ...]:
        """Return a batch's first and last part, and the withdrawals before them; or zeros."""
        if not (await self._contract()).settles_parts:
            return 0, 0, 0
        (found,) = await self._nodes.ask(
            "latest", lambda view: view.read(self._vault, ("partsOf", sequence))
        )
        return found

    async def withdrawals(self, batch: int) -> int:
        """Return how many withdrawals all batches up to one have queued."""
        first_part, _, before = await self._parts_of(batch + 1)
        if first_part:
            return before
        counting = partial(self._history.withdrawals, batch=batch, version=self._version)
        return await self._nodes.ask("latest", counting)

    async def block_time(self) -> int:
        """Return the time of the newest block, in seconds since 1970."""

        async def read(view: View) -> int:
            return view.block["timestamp"]

        return await self._nodes.ask("latest", read)

    async def funds(self) -> Funds:
        """Return what the vault holds and owes in the newest block."""
        return await self._nodes.ask("latest", partial(read_funds, vault=self._vault))

    async def events_since(
        self, name: str, seconds: int, most_ranges: float = math.inf
    ) -> list[event_search.Event]:
        """Return the vault's events of one kind from a time on, in seconds since 1970.

        Raises ChainError if that takes more than `most_ranges` ranges of blocks.
        """
        search = partial(
            event_search.events_since,
            vault=self._vault,
            name=name,
            seconds=seconds,
            most_ranges=most_ranges,
        )
        return await self._nodes.ask("latest", search)

    async def _read[Event: (Batch, Entry, SettledPart)](
        self, read: Callable[[View, int, int], Awaitable[list[Event]]], first: int, last: int
    ) -> list[Event]:
        """Read history at a final block if it has the first requested item, else at the newest."""

        async def read_at(depth: Depth) -> list[Event]:
            return await self._nodes.ask(
                depth, lambda view: read(view, first, last), needs_two=self._credits
            )

        try:
            found = await read_at("finalized")
        except ChainError:
            if not self._settings.may_scan:
                raise
            found = []  # A full node may not even have the state of the last final block.
        if found:
            return found  # The remaining ones are for the next request.
        return await read_at("latest")

    async def balances(
        self, asset: int, first: int, last: int, block: int | None = None
    ) -> list[int]:
        """Return the balances of accounts `first` to `last`, now or at a block.

        Micro-USDC for asset 0, else net lots.
        """
        return await self._nodes.ask(
            "latest", lambda view: self._lanes(view, asset, (first, last), block)
        )

    async def _lanes(
        self, view: View, asset: int, accounts: tuple[int, int], block: int | None
    ) -> list[int]:
        """Read storage slots: four accounts each, and many in one request."""
        first, last = accounts
        where = view.at(block)
        places = range(first // _LANES_A_WORD, last // _LANES_A_WORD + 1)
        questions = [
            ("eth_getStorageAt", [self._vault, hex(_slot(asset << 32 | place)), where])
            for place in places
        ]
        lanes = []
        for answer in await view.node.provider.ask(questions):
            lanes += _lanes_of(output_of(answer).rjust(_WORD_SIZE, b"\0"))
        return lanes[first % _LANES_A_WORD :][: last - first + 1]

    async def settle(self, header: Header, payload: bytes, signatures: bytes) -> bytes:
        """Try a batch on the latest state, then send it; return the transaction's hash.

        If it is sent again while it is pending, it replaces the earlier transaction at a higher
        fee. Raises RefusedError if the vault would revert.
        """
        fields = msgspec.structs.astuple(header)
        return await self._send(vault_interface().call("settle", fields, payload, signatures))

    async def publish(self, chunk: bytes) -> bytes:
        """Send a chunk, as `settle` sends a batch; `succeeded` takes the returned hash too."""
        return await self._send(vault_interface(ROOT_VERSION).call("publish", chunk))

    async def _send(self, calldata: bytes) -> bytes:
        if self._sender is None:
            raise ChainError("there is no key to send batches with")
        return await self._sender.send(calldata)

    async def succeeded(self, transaction: bytes) -> bool | None:
        """Return whether a transaction of `settle` has succeeded; None while it is in no block."""
        return await self._sender.succeeded(transaction) if self._sender else None


def _slot(place: int) -> int:
    key = place.to_bytes(32, "big") + LANES_SLOT.to_bytes(32, "big")
    return int.from_bytes(keccak(key), "big")


def _lanes_of(word: bytes) -> list[int]:
    """Return the four balances in a storage slot, that of account 4k first."""
    ends = range(len(word), 0, -_LANE_SIZE)
    return [int.from_bytes(word[end - _LANE_SIZE : end], "big", signed=True) for end in ends]
