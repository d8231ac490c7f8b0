"""A minimal model of the venue's side of settlement, with real settlers in virtual time."""

from collections import Counter
from random import Random
from typing import Any, Final

import msgspec

from quorumbook.chaos.simulation.chain.blocks import SimulatedChain
from quorumbook.chaos.simulation.chain.chain_node import SimulatedChainNode
from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.client.errors import NotConnectedError
from quorumbook.client.record_types.confirmation_records import (
    ConfirmationRecord,
    parse_confirmation,
)
from quorumbook.client.record_types.vault_records import (
    BatchRecord,
    ReplicaRecord,
    ReportedEntryRecord,
    SignatureRecord,
    VaultAccountRecord,
    VaultRecord,
    WholeBatch,
)
from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.vault_chain import Entry, Header, VaultSettings
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.settler.settler import PollIntervals, Settler
from quorumbook.cluster.services.settlement.settler.venue_client import VenueBooks
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner
from quorumbook.cluster.testing.virtual.network import Network
from quorumbook.cluster.testing.virtual.scheduler import Scheduler
from quorumbook.cluster.testing.virtual.virtual_loop import VirtualLoop, new_loop
from quorumbook.node.protocol.messages import CONFIRMATION_SIZE
from tests.support.settlement.plain_settler import plain_settler

CHAIN_ID: Final = 31337
VAULT: Final = b"v" * 20
FEE_OWNER: Final = b"f" * 20
FAST: Final = PollIntervals(0.4, 1.5)
EMPTY: Final = Header(0, 0, 0, bytes(32), bytes(32), bytes(32), bytes(32))


class ModelVenue:
    """Accepts inbox entries by majority. Each batch moves cash from one account to the next."""

    def __init__(self, replicas: int, terms: VaultSettings) -> None:
        self.majority = replicas // 2 + 1
        self.ledger = Ledger(terms.chain_id, terms.vault, terms.fee_owner)
        self.bound = terms.chain_id, terms.vault
        self.reported: dict[int, dict[int, ReportedEntryRecord]] = {
            key: {} for key in range(replicas)
        }
        self.progress = dict.fromkeys(range(replicas), (0, 0, 0))
        self.batches: dict[int, WholeBatch] = {}
        self.disputes = 0

    def see_entry(self, key: int, *seen: Any) -> None:
        """Record a report, and accept every following entry that has a majority."""
        report = ReportedEntryRecord(seen[0], key, *seen[1:])
        self.disputes += any(
            other[report.entry][2:] != report[2:]
            for other in self.reported.values()
            if report.entry in other
        )
        self.reported[key][report.entry] = report
        while True:
            index = self.ledger.inbox_count + 1
            votes = Counter(
                entries[index][2:] for entries in self.reported.values() if index in entries
            )
            found = votes.most_common(1)
            if not found or found[0][1] < self.majority:
                return
            self.ledger.apply_entry(Entry(index, *found[0][0]))

    def settled(self) -> tuple[int, int, int]:
        """Return how many batches a majority has seen at each depth."""
        depths = zip(*self.progress.values(), strict=True)
        posted, safe, final = (sorted(each)[-self.majority] for each in depths)
        return posted, safe, final

    def seal_batch(self) -> None:
        """Seal a batch in which every account pays a little to the next one."""
        accounts = len(self.ledger.owners)
        changes = dict.fromkeys(range(1, accounts + 1), 0)
        for account in range(1, accounts):
            given = self.ledger.balances.get(0, account) // 10
            changes[account] -= given
            changes[account + 1] += given
        cash = tuple((account, change) for account, change in changes.items() if change)
        queued = ((accounts, self.ledger.balances.get(0, accounts) // 4),)
        payload = write(Payload(cash=cash, withdrawals=queued))
        ledger = self.ledger
        sequence, state = ledger.sequence + 1, sequence_digest(ledger.sequence + 1)
        cursor, cursor_hash = ledger.inbox_count, ledger.inbox_hash
        header = msgspec.structs.replace(
            EMPTY,
            sequence=sequence,
            log_index=sequence * 10,
            inbox_cursor=cursor,
            inbox_hash=cursor_hash,
            previous=ledger.last_batch,
            state_digest=state,
        )
        ledger.complete(header, payload)
        record = BatchRecord(
            sequence, sequence * 10, 0, cursor, cursor_hash, state, len(payload), 0
        )
        self.batches[sequence] = WholeBatch(record, [], payload)

    def books(self) -> VenueBooks:
        """Return every account as queries answer it."""
        cash = self.ledger.balances
        holders = [
            VaultAccountRecord(number, number, owner, 0, cash.get(0, number), 0)
            for number, owner in enumerate(self.ledger.owners, 1)
        ]
        return VenueBooks(holders, [])


def sequence_digest(sequence: int) -> bytes:
    """Return a stand-in for the state digest of a batch."""
    return sequence.to_bytes(32, "big")


class ModelExchange:
    """Implements `VenueClient` for one replica, which can be unreachable or diverged."""

    def __init__(self, venue: ModelVenue, number: int) -> None:
        self.number = number
        self.away = False
        self.diverged = False
        self.false_books: VenueBooks | None = None  # Overrides the true books.
        self._venue = venue

    def _answer(self) -> ModelVenue:
        if self.away:
            raise NotConnectedError("nobody answers")
        return self._venue

    async def key(self) -> int:
        return self.number

    async def state(self) -> VaultRecord | None:
        venue = self._answer()
        ledger, settled = venue.ledger, venue.settled()
        oldest, cursor = settled[2] + 1, ledger.inbox_count
        counts = (0, 0, 0, 0, len(ledger.owners), venue.disputes)
        seen = (ledger.inbox_hash, ledger.sequence)
        return VaultRecord(*venue.bound, cursor, *seen, *settled, oldest, *counts)

    async def last_sealed_batch(self) -> int:
        return self._answer().ledger.sequence

    async def confirmation(self) -> ConfirmationRecord:
        return parse_confirmation(bytes(CONFIRMATION_SIZE))

    async def batch(self, sequence: int) -> WholeBatch | None:
        venue = self._answer()
        if sequence < venue.settled()[2]:
            return None
        batch = venue.batches.get(sequence)
        if batch is not None and self.diverged:
            return batch._replace(record=batch.record._replace(state_digest=b"?" * 32))
        return batch

    async def pieces(self, sequence: int) -> list[bytes] | None:
        return None if await self.batch(sequence) is None else []

    async def reported_entries(self) -> list[ReportedEntryRecord]:
        return list(self._answer().reported[self.number].values())

    async def replicas(self) -> list[ReplicaRecord]:
        return [ReplicaRecord(key, *seen) for key, seen in self._answer().progress.items()]

    async def books(self) -> VenueBooks:
        return self.false_books or self._answer().books()

    async def report_inbox_entry(
        self, index: int, kind: int, holder: int, owner: bytes, value: bytes, entry_hash: bytes
    ) -> None:
        self._answer().see_entry(self.number, index, kind, holder, owner, value, entry_hash)

    async def sign_batch(
        self,
        sequence: int,
        digest: bytes,
        signature: bytes,
        vault_version: int = 1,
        vault_revision: int = 0,
    ) -> None:
        del vault_revision  # This model has no fallback prices.
        signatures = self._answer().batches[sequence].signatures
        signatures[:] = [one for one in signatures if one.key != self.number]
        signatures.append(
            SignatureRecord(sequence, self.number, 0, digest, signature, vault_version)
        )

    async def report_progress(self, posted: int, safe: int, final: int) -> None:
        self._answer().progress[self.number] = (posted, safe, final)


class SettlementWorld:
    """A chain, a model venue and settlers on separate machines, in virtual time."""

    def __init__(self, replicas: int = 3, seed: int = 1, pace: PollIntervals = FAST) -> None:
        self.pace = pace
        self.random = Random(seed)
        self.scheduler = Scheduler(10**9)
        self.errors: list[dict[str, Any]] = []
        self.signers = sorted(
            (KeySigner(bytes([n + 1]) * 32) for n in range(replicas)), key=lambda one: one.address
        )
        signers = tuple(one.address for one in self.signers)
        terms = VaultSettings(CHAIN_ID, VAULT, FEE_OWNER, replicas // 2 + 1, signers, 1)
        self.chain = SimulatedChain(terms, self.random, lambda: self.scheduler.now_ns / 1e9)
        self.venue = ModelVenue(replicas, terms)
        self.exchanges = [ModelExchange(self.venue, number) for number in range(replicas)]
        self.nodes = [SimulatedChainNode(self.chain, self.random) for _ in range(replicas)]
        self.settlers: list[Settler] = []
        self.loops: list[VirtualLoop] = []
        for number in range(replicas):
            self.start(number)

    def start(self, number: int) -> None:
        """Start a settler without state, killing the one that runs under this number."""
        pair = self.nodes[number], self.exchanges[number]
        settler = plain_settler(*pair, [self.signers[number]], pace=self.pace)
        network = Network(self.scheduler, self.random, lambda *_: None)
        loop = new_loop(self.scheduler, network, f"10.0.0.{number}", int, self.errors.append)
        loop.call_soon(lambda: loop.create_task(settler.run()))
        if number < len(self.loops):
            self.loops[number].kill()
            self.settlers[number], self.loops[number] = settler, loop
        else:
            self.settlers.append(settler)
            self.loops.append(loop)

    def run(self, seconds: float) -> None:
        """Let time pass."""
        self.scheduler.run_until(self.scheduler.now_ns + round(seconds * 1e9))
        assert self.errors == []

    def deposit(self, owner: int, amount: int) -> None:
        """Deposit for an owner."""
        self.chain.send(lambda vault: vault.deposit(bytes([owner]) * 20, amount))

    def steal(self) -> None:
        """Have the vault settle a batch that the venue never sealed."""
        ledger = self.chain.vault.ledger
        header = msgspec.structs.replace(
            EMPTY,
            sequence=ledger.sequence + 1,
            log_index=ledger.log_index,
            inbox_cursor=ledger.inbox_count,
            inbox_hash=ledger.inbox_hash,
            previous=ledger.last_batch,
        )

        def settle(vault: SimulatedVault) -> None:
            vault.ledger.settle(header, write(Payload()))

        self.chain.send(settle)

    def alarms(self) -> set[str]:
        """Return the names of all active alarms."""
        return {alarm.name for settler in self.settlers for alarm in settler.alarms.values()}

    def is_consistent(self) -> bool:
        """Return whether the vault has every batch, and the same balances as the venue."""
        ours, theirs = self.venue.ledger, self.chain.vault.ledger
        return ours.last_batch == theirs.last_batch and ours.contents() == theirs.contents()


def begun_world() -> SettlementWorld:
    """Return three settlers, two funded owners and one sealed batch."""
    world = SettlementWorld()
    world.deposit(1, 1_000_000)
    world.deposit(2, 500_000)
    world.run(6)
    world.venue.seal_batch()
    return world
