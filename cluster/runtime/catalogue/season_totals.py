"""Computes what members' totals were when a season began or ended, and saves them page by page.

A total at a boundary is today's total minus what has happened since. For example, a member who has
a profit of 30 now, and has won 5 since the boundary, had 25. The result is the same whenever it is
computed, so members can trade meanwhile, and any process can continue after a crash.
"""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from quorumbook.client.history.database import Database, Row, Transaction, WaitLimits
from quorumbook.client.history.moved_months import enter_if_moved
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.positions import PROFIT_BEFORE_FIRST
from quorumbook.client.history.profits import read_standings
from quorumbook.client.history.records import EntryType
from quorumbook.cluster.runtime.catalogue.refunds import refunded_before
from quorumbook.cluster.runtime.catalogue.season_boundaries import (
    Boundary,
    advance,
    is_recorded,
    unsaved_boundaries,
)

PAGE: Final = 1_000
"""The number of accounts whose totals are saved in one transaction."""
PAUSE_SECONDS: Final = 0.1
"""Between two pages. SQLite has no queue: a waiting writer tries again at least this often."""
_READ_LIMITS: Final = WaitLimits(statement=600.0)
"""After a long interruption, a market maker has many entries since the boundary."""
_CHANGES: Final = f"""
    SELECT account,
        (SELECT profit FROM history_entries n WHERE n.account = e.account AND n.market = e.market
         ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1) - COALESCE(
        (SELECT profit FROM history_entries b WHERE b.account = e.account AND b.market = e.market
         AND (stamp_ns, log_index, ordinal) <= (?, ?, ?)
         ORDER BY stamp_ns DESC, log_index DESC, ordinal DESC, part DESC LIMIT 1),
        (SELECT {PROFIT_BEFORE_FIRST} FROM history_entries f WHERE f.account = e.account
         AND f.market = e.market ORDER BY stamp_ns, log_index, ordinal, part LIMIT 1)),
        volume
    FROM (
        SELECT account, market, SUM(CASE WHEN kind = ? THEN price * lots ELSE 0 END) AS volume
        FROM history_entries
        WHERE stamp_ns >= ? AND (stamp_ns, log_index, ordinal) > (?, ?, ?)
        AND account IN ({{places}})
        GROUP BY market, account) e"""  # noqa: S608 - constants
"""An entry has the account's profit in its market so far, so the change is a difference of two."""

Totals = dict[bytes, tuple[int, int]]
"""Profit and volume by address."""


class TotalsPage(NamedTuple):
    """The next totals to save for a boundary."""

    boundary: Boundary
    totals: Totals
    next_address: bytes | None
    """Where the following page begins; None if this is the last."""


def totals_at(transaction: Transaction, boundary: Boundary, addresses: Sequence[bytes]) -> Totals:
    """Return the totals of those wallets that have traded, without markets refunded by then.

    The history must not change between the statements: use a read-only transaction.
    """
    wallets = {
        account: bytes(address)
        for places, some in in_lists(addresses)
        for account, address in transaction.rows(
            f"SELECT account, address FROM history_accounts WHERE address IN ({places})",  # noqa: S608 - only placeholders
            tuple(some),
        )
    }
    totals: Totals = {}

    def add(address: bytes, profit: int, volume: int) -> None:
        before = totals.get(address, (0, 0))
        totals[address] = before[0] + int(profit), before[1] + int(volume)

    standings = read_standings(transaction, [*wallets])
    for one in standings:
        add(wallets[one.account], one.profit, one.volume)
    traders = [one.account for one in standings]
    for account, profit, volume in _changes_since(transaction, boundary, traders):
        add(wallets[account], -profit, -volume)
    for address, profit, volume in refunded_before(transaction, [*totals], boundary):
        add(bytes(address), -profit, -volume)
    return totals


def _changes_since(
    transaction: Transaction, boundary: Boundary, accounts: Sequence[int]
) -> Iterator[Row]:
    """Yield account, profit and volume for each position that has changed since a boundary."""
    # The time comes first, because a restored exchange uses lost log indexes again.
    event = boundary.stamp_ns, boundary.log_index, boundary.ordinal
    values = (*event, int(EntryType.FILL), boundary.stamp_ns, *event)
    for places, some in in_lists(accounts):
        enter_if_moved(transaction, 0)
        yield from transaction.rows(_CHANGES.format(places=places), (*values, *some))


def read_page(transaction: Transaction, boundary: Boundary) -> TotalsPage:
    """Return the first totals of a boundary that are not saved."""
    rows = transaction.rows(
        "SELECT address FROM history_accounts WHERE address >= ? ORDER BY address LIMIT ?",
        (boundary.next_address, PAGE),
    )
    addresses = sorted({bytes(address) for (address,) in rows})  # Subaccounts share an address.
    following = addresses[-1] + b"\0" if len(rows) == PAGE else None
    return TotalsPage(boundary, totals_at(transaction, boundary, addresses), following)


def save_page(transaction: Transaction, page: TotalsPage) -> None:
    """Save totals together with the progress, unless another process has done so."""
    if advance(transaction, page.boundary, page.next_address) and page.totals:
        key = ("saved_at", "address")
        rows = [(page.boundary.saved_at, one, *page.totals[one]) for one in sorted(page.totals)]
        # A restore may have added some of these rows from a newer backup.
        transaction.upsert("web_play_results", (*key, "profit", "volume"), rows, key=key)


def save_next_page(database: Database) -> bool:
    """Save one page; return False if there is nothing to do now. Raises DatabaseError."""
    with database.transaction(read_only=True, limits=_READ_LIMITS) as transaction:
        boundaries = unsaved_boundaries(transaction)
        if not boundaries or not is_recorded(transaction, boundaries[0]):
            return False
        page = read_page(transaction, boundaries[0])
    with database.transaction() as transaction:
        save_page(transaction, page)
    return True
