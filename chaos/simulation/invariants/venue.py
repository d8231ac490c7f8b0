"""Invariants of money and books, checked after every log entry."""

from typing import TYPE_CHECKING

from quorumbook.chaos.checkers.log_event import LogEvent
from quorumbook.chaos.simulation.committed_log import Applied
from quorumbook.chaos.simulation.host import Host
from quorumbook.chaos.simulation.invariants.invariant import Invariant, on_event
from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.audit.replay import COMMANDS_KIND, Replay, StateDigests, whole_snapshot
from quorumbook.node.consensus.journal.journal import JournalEntry
from quorumbook.node.domain.events import (
    DELAY_ENDED,
    FILLED_LIQUIDITY,
    MARKET_STATE,
    MARKET_STATE_STATE,
    ORDER_DELAYED,
    ORDER_FILLED,
    ORDER_ID,
    ORDER_MARKET,
    STOP_LIFTED,
    STOPPED,
    STOPPED_BY,
    STOPPED_SCOPE,
    STOPPED_SUBJECT,
    TRANSFERRED,
    TRANSFERRED_TRANSFER,
)
from quorumbook.node.domain.terms import AUCTION, CALLED, SCOPE_ACCOUNT, UNCROSSING

if TYPE_CHECKING:
    from quorumbook.chaos.simulation.cluster import Cluster


class MoneyIsConserved(Invariant):
    """Deposits less withdrawals equal cash, collateral and fees exactly; nothing is negative.

    Locks against orders, positions against collateral and the rest of the ledger are audited from
    the canonical pages, by code that knows nothing of the engine, at the end of the run and at some
    entries on the way. A transfer moves money once, however often it is sent.
    """

    name = "money is conserved"
    _AUDIT_EVERY = 40

    def __init__(self, cluster: Cluster) -> None:
        """Start without transfers."""
        super().__init__(cluster)
        self._transfers: dict[int, int] = {}
        """The last transfer from or to each account: an owner's are numbered upwards."""

    @on_event(TRANSFERRED)
    def transferred(self, event: LogEvent) -> None:
        """Compare with the last one that the account had part in."""
        number, last = event.i64(TRANSFERRED_TRANSFER), self._transfers.get(event.stream, 0)
        if number == 0:  # The venue has moved the cash of an owner who leaves the vault.
            return
        self.require(number > last, f"account {event.stream} has transfer {number} after {last}")
        self._transfers[event.stream] = number

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Add up."""
        if not first or host.node is None:
            return
        venue = host.node.machine.venue
        state = venue.state
        treasury = state.treasury
        held = treasury.fees + treasury.collateral + treasury.pending + treasury.withdrawn
        for account in state.accounts:
            if account is not None:
                held += account.cash_free + account.cash_locked
                if account.cash_free < 0 or account.cash_locked < 0:
                    self.require(
                        holds=False,
                        what=f"account {account.number} is negative after {applied.index}",
                    )
        self.require(
            held == treasury.deposits,
            f"{treasury.deposits} micro-USDC were deposited, {held} are held or gone after "
            f"{applied.index}",
        )
        if len(self.cluster.log.by_index) % self._AUDIT_EVERY == 0:
            self._audit()

    def _audit(self) -> None:
        """Audit the canonical pages of the replay that follows the log."""
        replay = self.cluster.replay
        index = replay.digests().index
        conservation = check_conservation(read_state(replay.canonical_pages()))
        what = "; ".join(conservation.findings[:3])
        self.require(not conservation.findings, f"after {index}: {what}")

    def ended(self) -> None:
        """Audit the final state."""
        self._audit()


class BooksAreSound(Invariant):
    """No book is crossed after an entry, except in an auction.

    The oldest order at a price is first.
    """

    name = "books are sound"

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Look at the best prices, and at their levels."""
        if not first or host.node is None:
            return
        for market in host.node.machine.venue.state.markets:
            if market is None:
                continue
            bids, asks = market.book.bids, market.book.asks
            self.require(
                bids.best < asks.best or market.state in {AUCTION, UNCROSSING},
                f"market {market.number} bids {bids.best} and asks {asks.best} after "
                f"{applied.index}",
            )
            for side in (bids, asks):
                level = side.level(side.best) if 0 < side.best < 10_000 else None
                order = level.head if level is not None else None
                while order is not None and order.behind is not None:
                    self.require(
                        order.priority < order.behind.priority,
                        f"order {order.behind.id} stands behind {order.id} at {side.best}",
                    )
                    order = order.behind


class KillSwitchesHold(Invariant):
    """No order under a kill switch can trade, and an account's locks equal those of its keys.

    Nor does an order of a stopped account trade before a sweep has closed it, but for calls that
    had begun to open, and for waiting orders under the owner's own kill switch.
    """

    name = "stops hold"

    def __init__(self, cluster: Cluster) -> None:
        """Start without active kill switches."""
        super().__init__(cluster)
        self._stopped: set[int] = set()
        """Accounts, by the events alone."""
        self._stopped_before: dict[int, set[int]] = {}
        """Those that were when a called market began to open."""
        self._waiting: dict[int, int] = {}
        """The accounts of waiting orders that no operator has stopped."""

    @on_event(STOPPED)
    def stopped(self, event: LogEvent) -> None:
        """Store an account whose kill switch is active."""
        if event.i32(STOPPED_SCOPE) == SCOPE_ACCOUNT:
            account = event.i32(STOPPED_SUBJECT)
            self._stopped.add(account)
            if event.i32(STOPPED_BY) == 1:  # The operator's key.
                self._waiting = {one: its for one, its in self._waiting.items() if its != account}

    @on_event(ORDER_DELAYED)
    def delayed(self, event: LogEvent) -> None:
        """Note an order that its owner cannot stop."""
        self._waiting[event.i64(ORDER_ID)] = event.stream

    @on_event(DELAY_ENDED)
    def delay_ended(self, event: LogEvent) -> None:
        """Treat an order like all others again."""
        self._waiting.pop(event.i64(ORDER_ID), None)

    @on_event(STOP_LIFTED)
    def lifted(self, event: LogEvent) -> None:
        """Note that an account may trade again."""
        if event.i32(STOPPED_SCOPE) == SCOPE_ACCOUNT:
            self._stopped.discard(event.i32(STOPPED_SUBJECT))

    @on_event(MARKET_STATE)
    def moved(self, event: LogEvent) -> None:
        """Note who has no say in a call."""
        if event.i32(MARKET_STATE_STATE) == UNCROSSING:
            self._stopped_before[event.stream] = set(self._stopped)

    @on_event(ORDER_FILLED)
    def filled(self, event: LogEvent) -> None:
        """Look whose order it is."""
        stopped = self._stopped
        if event.i32(FILLED_LIQUIDITY) == CALLED:
            stopped = self._stopped_before[event.i32(ORDER_MARKET)]
        what = f"order {event.i64(ORDER_ID)} fills although account {event.stream} is stopped"
        self.require(event.stream not in stopped or event.i64(ORDER_ID) in self._waiting, what)

    def applied(self, host: Host, applied: Applied, *, first: bool) -> None:
        """Check the orders of blocked accounts and keys, and the amounts that keys have locked."""
        if not first or host.node is None:
            return
        state = host.node.machine.venue.state
        locked = 0
        for account in state.accounts:
            if account is None:
                continue
            locked += account.cash_locked
            if account.kill_switch is not None:
                living = [
                    order.id
                    for order in account.orders_by_client.taken.values()
                    if order is not None and not order.is_inactive(state.stamp_ns)
                ]
                self.require(
                    not living,
                    f"account {account.number} is stopped after {applied.index}, and its orders "
                    f"{living[:3]} live",
                )
        exposed = sum(key.exposure for key in state.keys if key is not None)
        self.require(
            exposed == locked,
            f"orders of accounts have locked {locked}, those of keys {exposed} micro-USDC after "
            f"{applied.index}",
        )


class SnapshotsAreWhole(Invariant):
    """After each entry, the pages that were marked as changed make up the whole state."""

    name = "snapshots miss no change"

    def ended(self) -> None:
        """Replay the log with a snapshot after each entry, and without any."""
        log = [(one.index, one.entry) for one in self.cluster.log.in_order()]
        stale = first_stale_page(self.cluster.setting.genesis, log)
        self.require(not stale, stale)


class SnapshotsRestore(Invariant):
    """Every durable snapshot with the log after it gives the state that all nodes have."""

    name = "snapshot and log give the live digest"

    def ended(self) -> None:
        """Compare each node's state, and each snapshot with the log after it, with a replay."""
        cluster = self.cluster
        wanted = cluster.replay.digests()
        entries = [
            JournalEntry(one.index, one.term, COMMANDS_KIND, one.entry)
            for one in cluster.log.in_order()
        ]
        for host in cluster.hosts.values():
            if host.node is not None and not host.node.snapshotter.busy:
                snapshot = whole_snapshot(host.node.machine.venue)
                # These pages now count as saved, and the node may run on into a disaster.
                host.store.defer(snapshot.changes)
                self._compare(f"node {host.number}", StateDigests.of(snapshot), wanted)
            if host.store.latest() is not None:
                restored = Replay(cluster.setting.genesis, host.store.pages())
                self._follow(host, restored, entries)
                self._compare(f"node {host.number}'s snapshot", restored.digests(), wanted)

    def _follow(self, host: Host, restored: Replay, entries: list[JournalEntry]) -> None:
        """Check a snapshot against the log's checkpoint at its index, and replay what follows."""
        latest, log = host.store.latest(), self.cluster.log.by_index
        assert latest is not None
        for point in self.cluster.replay.snapshots:
            if point.index == latest.index:
                self.require(
                    (point.state, point.ledger) == (latest.state_digest, latest.ledger_digest),
                    f"node {host.number}'s snapshot at {latest.index} is not the state that a "
                    "replay of the log comes to there",
                )
        restored.feed(entries)
        for index, digest in restored.chain:
            known = log.get(index)
            self.require(
                known is not None and known.digest == digest,
                f"node {host.number}'s snapshot at {latest.index} and the log come to another "
                f"chain digest at {index}",
            )

    def _compare(self, whose: str, found: StateDigests, wanted: StateDigests) -> None:
        self.require(
            found == wanted,
            f"{whose} comes to {found} at the end, a replay of the whole log to {wanted}",
        )
