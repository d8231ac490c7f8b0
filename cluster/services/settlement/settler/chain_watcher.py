"""Telling the venue what this replica's own chain nodes show: entries and settled batches."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from typing import Final

import msgspec

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.cluster.runtime.chain.vault_chain import (
    Chain,
    Depth,
    Entry,
    Progress,
    UnconfirmedError,
)
from quorumbook.cluster.runtime.chain.vault_versions import Contract
from quorumbook.cluster.services.settlement.alarms import (
    BatchInPartsAlarm,
    ForeignBatchAlarm,
    FrozenAlarm,
    OtherBatchAlarm,
    OtherHistoryAlarm,
    WrongOwnerAlarm,
)
from quorumbook.cluster.services.settlement.ledger.history import ENTRIES_AT_ONCE
from quorumbook.cluster.services.settlement.old_vaults.part_verifier import PartVerifier
from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient
from quorumbook.cluster.services.settlement.settler.verifier import Verifier, check_vault
from quorumbook.node.domain.vault_commands import INBOX_AHEAD

_HURRY_S: Final = 5.0
"""Time in which entries are reported without checking batches.

This happens while more are waiting than fit into one report.
"""
_LOOK_S: Final = 0.05
RESEND_S: Final = 30.0
"""Time after which a report counts only if this replica's node has it."""
IDLE_REPORT_S: Final = 3_600.0
"""Time after which unchanged progress is reported again. Nodes stop trading without reports."""


def _clocks() -> tuple[float, float]:
    """Return the loop's time, which stops while a machine sleeps, and one that can be set back."""
    return asyncio.get_running_loop().time(), time.time()


class ChainWatcher:
    """Reports inbox entries once they are deep enough, and the progress of batches."""

    def __init__(
        self, chain: Chain, exchange: VenueClient, verifier: Verifier, depth: Depth
    ) -> None:
        """Report entries of blocks that are `depth`."""
        self._chain: Final = chain
        self._exchange: Final = exchange
        self._verifier: Final = verifier
        self._parts: Final = PartVerifier(chain, exchange, verifier)
        self._depth: Final = depth
        self._contract: Contract | None = None  # once the vault is known to be the right one
        self._foreign = 0  # the first batch that was settled before the venue had sealed it
        self._told: dict[int, bytes] = {}  # entries by index: the hash that was reported
        self._told_progress: tuple[int, int, int] | None = None
        self._forgot_at = 0.0
        self._reported_at: tuple[float, float] | None = None
        self._final: Progress | None = None
        self._counted_at: dict[int, float] = {}  # when the inbox first had so many entries
        self.entry_seconds = 0.0
        self.progress = (0, 0, 0)
        """The vault's last batch at the three depths, as seen by this settler."""

    @property
    def has_checked_vault(self) -> bool:
        """Whether the vault is known to be that of the venue."""
        return self._contract is not None

    @property
    def has_waiting_entries(self) -> bool:
        """Whether the last look found entries that the venue has not processed."""
        return bool(self._counted_at)

    async def step(self) -> None:
        """Report all news. Raises Alarm, ChainError, ClientError."""
        state = await self._exchange.state()
        if state is None:
            return
        if self._contract is None:  # Entries do not name their vault.
            self._contract = await self._check_vault(state)
        self._forget_reports()
        # Nodes delete the pieces of posted batches. So a majority must have saved them by then.
        saved = max(self._verifier.sequence, state.posted)
        last = min(state.sequence, saved) if self._contract.has_root else state.sequence
        try:
            seen = await self._look()
        except UnconfirmedError:
            await self._follow_latest(state, last)
            raise
        self._time_entries(state, seen["latest"].inbox_count)
        left: dict[Progress, Payload | None] = {}
        for progress in dict.fromkeys(seen.values()):
            if progress.sequence < state.final:
                continue  # A majority has checked the next batch, too.
            left[progress] = await self._parts.check_next(progress)
            if left[progress] is None:
                self._compare(progress)
        await self._check_cut(state, seen["latest"].sequence)
        await self._parts.check_settled(state, seen)
        await self._tell_progress(state, last, seen)
        await self.report_entries(state, seen[self._depth].inbox_count, self._chain.entries)
        if seen["latest"].frozen:
            raise FrozenAlarm
        if left.get(seen["latest"]) not in {None, Payload()}:
            raise BatchInPartsAlarm(seen["latest"].sequence + 1, "some of them are missing")

    def _forget_reports(self) -> None:
        """Have reports sent again that a lying leader or a restore has dropped."""
        now = asyncio.get_running_loop().time()
        if now - self._forgot_at >= RESEND_S:
            self._told, self._told_progress, self._forgot_at = {}, None, now

    async def _follow_latest(self, state: VaultRecord, last: int) -> None:
        """Go on with one provider: batches are compared and posted, but nothing becomes final."""
        latest = await self._chain.progress("latest")
        self._time_entries(state, latest.inbox_count)
        if latest.sequence >= state.final and await self._parts.check_next(latest) is None:
            self._compare(latest)
        await self._check_cut(state, latest.sequence)
        if latest.frozen:
            raise FrozenAlarm
        if self._contract and self._contract.has_root:
            safe, final = (
                msgspec.structs.replace(latest, sequence=one) for one in (state.safe, state.final)
            )
            await self._tell_progress(
                state, last, {"latest": latest, "safe": safe, "finalized": final}
            )

    def _time_entries(self, state: VaultRecord, count: int) -> None:
        """Note for how long the oldest entry has waited that the venue has not processed."""
        now = asyncio.get_running_loop().time()
        known = {count: now} | self._counted_at
        self._counted_at = {
            one: at for one, at in known.items() if state.inbox_cursor < one <= count
        }
        self.entry_seconds = now - min(self._counted_at.values(), default=now)

    async def _look(self) -> dict[Depth, Progress]:
        """Return the vault's progress at each depth.

        If nothing has happened since a final block, deeper blocks need no request.
        """
        if self._final is not None:
            latest = await self._chain.progress("latest")
            if msgspec.structs.replace(latest, block=self._final.block) == self._final:
                return {"finalized": latest, "safe": latest, "latest": latest}
        seen: dict[Depth, Progress] = {}
        for depth in ("finalized", "safe", "latest"):
            seen[depth] = await self._chain.progress(depth)
        self._final = seen["finalized"]
        return seen

    async def _check_vault(self, state: VaultRecord) -> Contract:
        """Check that the venue was bound to this vault and fee owner; return the version."""
        terms = await self._chain.terms()
        check_vault(state, terms)
        if state.inbox_cursor == 0:  # There are no other accounts yet.
            house = (await self._exchange.books()).holders[0]
            if house.owner != terms.fee_owner:
                raise WrongOwnerAlarm(house.owner, terms.fee_owner)
        return terms.contract

    def _compare(self, progress: Progress) -> None:
        """Compare with the batches of this node.

        A batch that was foreign once is no divergence later.
        """
        try:
            self._verifier.compare(progress)
        except OtherBatchAlarm as alarm:
            if 0 < self._foreign <= progress.sequence:
                raise ForeignBatchAlarm(progress.sequence, self._foreign - 1) from alarm
            raise

    async def _check_cut(self, state: VaultRecord, settled: int) -> None:
        """Check that the venue has sealed the batches that the vault has settled.

        This replica's node may be behind. The leader was ahead of the vault when it was asked.
        """
        if settled > state.sequence and settled > (cut := await self._exchange.last_sealed_batch()):
            self._foreign = self._foreign or cut + 1
            raise ForeignBatchAlarm(settled, cut)
        if 0 < self._foreign <= settled and settled not in self._verifier.verified:
            # The venue has just sealed a batch with that number, which must still be compared.
            raise ForeignBatchAlarm(settled, self._foreign - 1)
        self._foreign = 0

    async def _tell_progress(
        self, state: VaultRecord, last: int, seen: dict[Depth, Progress]
    ) -> None:
        # A chain node may be behind another one, and this replica's node behind the chain.
        posted, safe, final = (seen[depth].sequence for depth in ("latest", "safe", "finalized"))
        if self._contract and self._contract.has_root:
            # After an undo, older blocks still show the thief's batches under higher numbers.
            safe = state.safe if safe > posted else safe
            final = state.final if final > posted else final
        posted = min(posted, last)
        self.progress = progress = posted, min(safe, posted), min(final, safe, posted)
        if self._told_progress is None:
            number = await self._exchange.key()
            told = [one[1:] for one in await self._exchange.replicas() if one.key == number]
            self._told_progress = told[0] if told else (0, 0, 0)
        # An idle report lets the nodes trade, so none is sent for a frozen vault.
        if progress != self._told_progress or (self._is_report_due() and not seen["latest"].frozen):
            await self._exchange.report_progress(*progress)
            self._told_progress, self._reported_at = progress, _clocks()

    def _is_report_due(self) -> bool:
        """Return whether this process has not reported for an hour, or not at all."""
        return self._reported_at is None or any(
            now - then >= IDLE_REPORT_S
            for now, then in zip(_clocks(), self._reported_at, strict=True)
        )

    def has_unreported(self, state: VaultRecord, count: int) -> bool:
        """Return whether there is a next entry, which was not reported recently."""
        return count > state.inbox_cursor and state.inbox_cursor + 1 not in self._told

    async def report_entries(
        self,
        state: VaultRecord | None,
        count: int,
        read: Callable[[int, int], Awaitable[list[Entry]]],
        at_once: int = INBOX_AHEAD,
    ) -> None:
        """Report the entries that the venue has not processed, as fast as a majority does.

        Entries cost only gas, and exiting owners, who may freeze the vault, can be waiting after
        them.
        """
        clock = asyncio.get_running_loop().time
        until, entries = clock() + _HURRY_S, list[Entry]()
        while state is not None and state.inbox_cursor < count:
            first = state.inbox_cursor + 1
            self._told = {index: told for index, told in self._told.items() if index >= first}
            entries = [entry for entry in entries if entry.index >= first]
            if not entries:
                # Read again each time: the chain may have changed, or another node may answer.
                last = min(count, first + ENTRIES_AT_ONCE - 1)
                if not (entries := await read(first, last)):
                    return
                _check_history(state, entries)
            if not self._told:
                self._told = {
                    one.entry: one.hash for one in await self._exchange.reported_entries()
                }
            ahead = entries[:at_once]
            _check_history(state, ahead[:1])  # Others may have credited another entry meanwhile.
            new = [entry for entry in ahead if self._told.get(entry.index) != entry.hash]
            await asyncio.gather(*(self._tell_entry(entry) for entry in new))
            if count - state.inbox_cursor <= at_once or clock() > until:
                return
            await asyncio.sleep(_LOOK_S)
            state = await self._exchange.state()

    async def _tell_entry(self, entry: Entry) -> None:
        seen = (entry.index, entry.kind, entry.account, entry.owner, entry.value, entry.hash)
        await self._exchange.report_inbox_entry(*seen)
        self._told[entry.index] = entry.hash


def _check_history(state: VaultRecord, entries: list[Entry]) -> None:
    """Check that entries follow those that the venue has processed, and each other."""
    index, last = state.inbox_cursor, state.inbox_hash
    for entry in entries:
        index += 1
        told = (entry.kind, entry.account, entry.owner, entry.value)
        if entry.index != index or entry.hash != entry_hash(last, index, *told):
            raise OtherHistoryAlarm(index)
        last = entry.hash
