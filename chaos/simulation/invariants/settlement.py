"""Invariants between the venue and the vault that holds its money."""

from quorumbook.chaos.simulation.chain.root_vault import SimulatedRootVault
from quorumbook.chaos.simulation.chain.vault import SimulatedVault
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant
from quorumbook.chaos.simulation.invariants.published_data import rebuilt_ledger
from quorumbook.chaos.simulation.settlement import Settlement
from quorumbook.client.record_types.vault_records import (
    parse_position_changes,
    parse_vault_accounts,
)
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.old_vaults.liabilities import Liabilities
from quorumbook.cluster.services.settlement.reconciling import compare_venue
from quorumbook.cluster.services.settlement.settler.venue_client import VenueBooks
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.solvency import SolvencyError
from quorumbook.node.domain.terms import FIRST_PARLAY
from quorumbook.node.gateway.queries.venue_reads import VenueReads
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.messages import CONFIRMATION_SIZE


class BatchesSettle(Invariant):
    """Batches are gapless and unique, each settles once, and the vault then has what the venue has.

    Whatever the chain does, nobody is credited what no block holds in the end, and nobody is paid
    twice. With version 3, the chain's data alone gives each root, and the vault covers each state.
    """

    name = "batches settle"

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Check that the venue has only processed final inbox entries."""
        settlement = self.cluster.settlement
        if settlement is None or settlement.needs_halt or not first or host.node is None:
            return
        vault = host.node.machine.venue.state.vault
        if vault is None or vault.inbox_cursor == 0:
            return
        seen = settlement.chain.progress("latest").inbox_count
        self.require(
            vault.inbox_cursor <= seen
            and vault.inbox_hash == settlement.chain.vault.ledger.inbox[vault.inbox_cursor],
            f"the venue took entry {vault.inbox_cursor} after {applied.index}, of which the chain "
            "has another, or none",
        )

    def ended(self) -> None:
        """Compare every account once the chain has everything."""
        settlement = self.cluster.settlement
        if settlement is None or not settlement.is_open or not self.cluster.agree():
            return  # `EveryCommandIsAnswered` judges nodes that have not come to rest.
        for settler in settlement.settlers:
            assert settler.settler is not None
            alarms = [str(alarm) for alarm in settler.settler.alarms.values()]
            self.require(not alarms, f"settler {settler.number} still alarms: {alarms}")
        self.require(settlement.is_idle, f"it does not come to rest: {settlement.describe()}")
        leaving = list(settlement.chain.vault.leaving)
        self.require(not leaving, f"accounts {leaving} asked to leave and were not answered")
        vault = settlement.chain.vault
        if isinstance(vault, SimulatedRootVault):
            try:
                books = rebuilt_ledger(vault)
                self._compare(vault, books.ledger)
                self._compare_fallbacks(books.tree.state.fallbacks)
            except (DataError, RefusedError, SolvencyError) as error:
                self.require(holds=False, what=f"owners cannot leave by the chain's data: {error}")
        else:
            self._compare(vault, vault.ledger)
            self._look_at_roots(vault)
        self._settle_again(settlement)

    def _compare(self, chain: SimulatedVault, ledger: Ledger) -> None:
        for host in self.cluster.hosts.values():
            if host.node is None:
                continue
            reads = VenueReads(host.node.machine.venue, lambda: 0, lambda: bytes(CONFIRMATION_SIZE))
            books = VenueBooks(
                parse_vault_accounts(_all(reads, messages.HOLDERS)),
                parse_position_changes(_all(reads, messages.LANES)),
            )
            found = compare_venue(ledger, books)
            self.require(not found, f"node {host.number} and the vault differ: {found[:3]}")
        sequences = [batch.header.sequence for batch in chain.batches]
        self.require(
            sequences == list(range(1, len(sequences) + 1)), f"the vault has batches {sequences}"
        )

    def _compare_fallbacks(self, in_leaves: dict[int, int]) -> None:
        """Check that a frozen vault would pay the fallback prices that each node computes now."""
        for host in self.cluster.hosts.values():
            state = host.node.machine.venue.state if host.node else None
            if state is None or state.vault is None:
                continue
            computed = {}
            for number in range(1, state.treasury.markets + 1):
                market = state.market(number)
                fallback = market.pooled.fallback if market and market.pooled else None
                if market and fallback and fallback.published >= 0 and not market.is_settled:
                    computed[number] = fallback.published
            published = {
                market: price for market, price in in_leaves.items() if market < FIRST_PARLAY
            }
            self.require(
                computed == published,
                f"node {host.number} has the fallback prices {computed}, and the vault {published}",
            )

    def _settle_again(self, settlement: Settlement) -> None:
        """Send the last batch again: only gas may be lost."""
        vault = settlement.chain.vault
        if not vault.batches:
            return
        batch, before = vault.batches[-1], vault.ledger.contents()
        try:
            vault.check(batch.header, batch.payload, b"")
        except RefusedError as error:
            self.require(error.name == "BadSequence", f"sent again, it is refused: {error.name}")
        else:
            self.require(holds=False, what="a batch settles twice")
        self.require(vault.ledger.contents() == before, "a batch that is refused changes something")

    def _look_at_roots(self, vault: SimulatedVault) -> None:
        """Build the tree over all cash after each batch at once, from the vault's history."""
        terms = vault.terms
        ledger = Ledger(terms.chain_id, terms.vault, terms.fee_owner)
        for batch in vault.batches:
            for entry in vault.entries[ledger.inbox_count : batch.header.inbox_cursor]:
                ledger.apply_entry(entry)
            ledger.settle(batch.header, batch.payload)
            tree = Liabilities()
            tree.update(
                (account, owner, ledger.balances.get(CASH, account))
                for account, owner in enumerate(ledger.owners, 1)
            )
            self.require(
                tree.root == batch.header.liabilities_root,
                f"the root in batch {batch.header.sequence} is not that of all cash after it",
            )


def _all(reads: VenueReads, subject: int) -> bytes:
    found = reads.find(subject, 0, 0, 0, 1 << 20)
    return found.records if found is not None else b""
