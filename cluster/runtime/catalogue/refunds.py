"""What members had won or lost in refunded markets. Rankings leave that out.

A row with `saved_at` 0 has a member's whole result in the market. If seasons began or ended before
the refund, further rows have the part that their saved totals include. A row counts only while the
history has the market's decision, so a restore to an earlier time undoes it.
"""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Row, Transaction
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.moved_months import enter_if_moved
from quorumbook.client.history.paging import in_lists
from quorumbook.client.history.past_books import created_ns
from quorumbook.client.history.positions import read_costs_at
from quorumbook.client.history.records import EntryType
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue.play_tables import LOCK
from quorumbook.cluster.runtime.catalogue.season_boundaries import Boundary
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.node.domain.terms import RESOLVED, VOIDED
from quorumbook.node.domain.units import PRICE_SCALE

MEMBER_ACCOUNTS: Final = (
    "history_accounts a JOIN history_accounts o "
    "ON o.account = COALESCE(NULLIF(a.owner, 0), a.account) "
    "JOIN web_play_users u ON u.address = o.address"
)
"""SQL for all accounts `a` of members, with their owners `o`. The market maker is no member."""
_NOBODY: Final = b""
"""Its row comes last. It marks the market as refunded, also if nobody has traded."""
ALL_ACCOUNTS: Final = range(1, 1 << 31)
_VALID: Final = (
    "EXISTS (SELECT 1 FROM history_market_states s "
    "WHERE s.market = r.market AND s.stamp_ns = r.decided_ns)"
)


def next_traders(transaction: Transaction, markets: Sequence[int], first: int, most: int) -> range:
    """Return the accounts from `first` on, of which up to `most` have traded in each market."""
    query = (
        "SELECT account FROM history_positions WHERE market = ? AND account >= ? "
        "ORDER BY account LIMIT 1 OFFSET ?"
    )
    rows = (transaction.row(query, (market, first, most)) for market in markets)
    return range(first, min((row[0] for row in rows if row), default=ALL_ACCOUNTS.stop))


def note_refund(
    transaction: Transaction, market: MarketRecord, request: str, accounts: range = ALL_ACCOUNTS
) -> dict[int, int]:
    """Record the refund of a decided market for some accounts, and return what is due to each.

    A gain is due with a minus. Nothing is due if another request has refunded the market.
    """
    transaction.lock(LOCK)  # No season may begin meanwhile.
    if refunding_request(transaction, market.number) not in {"", request}:
        return {}
    ((decided_ns,),) = transaction.rows(
        "SELECT MIN(stamp_ns) FROM history_market_states WHERE market = ? AND state IN (?, ?)",
        (market.number, RESOLVED, VOIDED),
    )
    results, cuts = _results(transaction, market, accounts), _cuts(transaction, market.number)
    rows = [(_NOBODY, 0, 0, 0)] if accounts.stop == ALL_ACCOUNTS.stop else []
    noted = _noted(transaction, market.number, decided_ns, [bytes(row[1]) for row in results])
    for account, address, profit, volume in results:
        if bytes(address) in noted:
            continue  # This call is a retry. A season that began since has left the refund out.
        rows.append((bytes(address), 0, profit, volume))
        rows += [
            (bytes(address), at, *_result_at(transaction, account, market.number, at))
            for at in cuts
        ]
    transaction.execute_many(
        "INSERT INTO web_member_refunds VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        [(market.number, decided_ns, *row, request, now_ms()) for row in rows],
    )
    return {account: -profit for account, _, profit, _ in results}


def _noted(
    transaction: Transaction, market: int, decided_ns: int, addresses: Sequence[bytes]
) -> set[bytes]:
    """Return those of the addresses whose refund of a market is recorded already."""
    return {
        bytes(address)
        for places, some in in_lists(addresses)
        for (address,) in transaction.rows(
            "SELECT address FROM web_member_refunds WHERE market = ? AND decided_ns = ? "  # noqa: S608 - only placeholders
            f"AND address IN ({places}) AND saved_at = 0",
            (market, decided_ns, *some),
        )
    }


def _results(transaction: Transaction, market: MarketRecord, accounts: range) -> list[Row]:
    """Return account, address, profit and volume. Unpaid shares count at the final price."""
    positions = {
        account: result
        for account, *result in transaction.rows(
            "SELECT account, profit + yes * ? + no * ? - yes_cost - no_cost, volume "
            "FROM history_positions WHERE market = ? AND account >= ? AND account < ?",
            (
                market.price,
                PRICE_SCALE - market.price,
                market.number,
                accounts.start,
                accounts.stop,
            ),
        )
    }
    return [
        (account, address, *positions[account])
        for places, some in in_lists([*positions])
        for account, address in transaction.rows(
            f"SELECT a.account, a.address FROM {MEMBER_ACCOUNTS} WHERE a.account IN ({places})",  # noqa: S608 - only placeholders
            tuple(some),
        )
    ]


def _cuts(transaction: Transaction, market: int) -> set[int]:
    """Return when seasons have saved totals since a market was created."""
    seasons = transaction.rows("SELECT began_at, ended_at FROM web_play_seasons")
    since_ns = created_ns(transaction, market) or 0
    return {at for season in seasons for at in season if at * 10**6 > since_ns}


def _result_at(transaction: Transaction, account: int, market: int, at: int) -> tuple[int, int]:
    since_ns = created_ns(transaction, market) or 0
    enter_if_moved(transaction, since_ns)
    entries = transaction.rows(
        "SELECT profit, kind, price * lots FROM history_entries WHERE account = ? AND market = ? "
        "AND stamp_ns >= ? AND stamp_ns < ? ORDER BY stamp_ns, log_index, ordinal, part",
        (account, market, since_ns, at * 10**6),
    )
    volume = sum(value for _, kind, value in entries if kind == EntryType.FILL)
    if entries:
        return entries[-1][0], volume
    # The entries of a closed position may have been removed.
    closed = read_costs_at(transaction, account, market, (at * 10**6 - 1, FOREVER_NS))
    return sum(one.profit for one in closed), 0


def refunded_before(
    transaction: Transaction, addresses: Sequence[bytes], boundary: Boundary
) -> list[Row]:
    """Return address, profit and volume of the refunds that were recorded before a boundary.

    A later refund has a row for the boundary, or its market was decided after it.
    """
    return [
        row
        for places, some in in_lists(addresses)
        for row in transaction.rows(
            "SELECT address, SUM(profit), SUM(volume) FROM web_member_refunds r "  # noqa: S608 - only placeholders
            f"WHERE saved_at = 0 AND decided_ns <= ? AND address IN ({places}) AND {_VALID} "
            "AND NOT EXISTS (SELECT 1 FROM web_member_refunds b WHERE b.market = r.market "
            "AND b.decided_ns = r.decided_ns AND b.address = r.address AND b.saved_at = ?) "
            "GROUP BY address",
            (boundary.recorded_ns, *some, boundary.saved_at),
        )
    ]


def refunded_totals(
    transaction: Transaction, addresses: Sequence[bytes], saved_at: int = 0
) -> dict[bytes, tuple[int, int]]:
    """Return the profit and volume to take off today's totals, or off those of a season."""
    return {
        bytes(address): (int(profit), int(volume))
        for places, some in in_lists(addresses)
        for address, profit, volume in transaction.rows(
            "SELECT address, SUM(profit), SUM(volume) FROM web_member_refunds r "  # noqa: S608 - only placeholders
            f"WHERE saved_at = ? AND address IN ({places}) AND {_VALID} GROUP BY address",
            (saved_at, *some),
        )
    }


def refunding_request(transaction: Transaction, market: int) -> str:
    """Return the id of the request that has recorded a market's refund; "" if none has."""
    query = f"SELECT request FROM web_member_refunds r WHERE market = ? AND {_VALID} LIMIT 1"  # noqa: S608
    row = transaction.row(query, (market,))
    return str(row[0]) if row else ""


def refunds_of(transaction: Transaction, address: bytes, markets: Sequence[int]) -> dict[int, int]:
    """Return those of the markets that are refunded, with what was due to an address."""
    return {
        market: -int(profit)
        for places, some in in_lists(markets)
        for market, profit in transaction.rows(
            "SELECT market, SUM(profit) FROM web_member_refunds r WHERE saved_at = 0 "  # noqa: S608
            f"AND address IN (?, ?) AND market IN ({places}) AND {_VALID} GROUP BY market",
            (_NOBODY, address, *some),
        )
    }


def refunds_since(transaction: Transaction, address: bytes, since: int, limit: int) -> list[Row]:
    """Return market, amount and time in ms of a member's refunds, the newest first.

    The refunds of one request are paid as one sum, so they all get the time of its last one.
    """
    if address == _NOBODY:
        return []
    rows = transaction.rows(
        "SELECT market, -profit, noted_at, request FROM web_member_refunds r WHERE address = ? "  # noqa: S608
        f"AND saved_at = 0 AND noted_at >= ? AND {_VALID} ORDER BY noted_at DESC LIMIT ?",
        (address, since, limit),
    )
    times = {request: noted_at for _, _, noted_at, request in reversed(rows)}
    return [(market, amount, times[request]) for market, amount, _, request in rows]
