"""Deletes the rows of orders that have ended without a fill, if the operator has set a time.

The setting is in the database, so every recorder follows it. The orders are found in `history_log`,
which keeps their events: an index would cost each order time and space.
"""

from collections.abc import Iterator
from typing import Final, NamedTuple

from quorumbook.client.formats import events as formats
from quorumbook.client.history.candles import MINUTE_NS
from quorumbook.client.history.database import Database, Transaction
from quorumbook.client.history.event_log import unpack_frames
from quorumbook.client.history.moved_months import local_since_ns
from quorumbook.client.history.paging import array_text
from quorumbook.client.history.records import OrderState
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.history.other_servers import MONTHS_LOCK
from quorumbook.node.domain.events import ORDER_CLOSED
from quorumbook.node.protocol.messages import EXECUTIONS

STEP_EVENTS: Final = 20_000
"""Old events that one transaction reads, beyond twice as many as it has recorded."""
_STEP_ROWS: Final = 1_000
_KEEP_MOST_NS: Final = 36_500 * DAY_NS
_UNFILLED: Final = f"state = {int(OrderState.CLOSED)} AND filled = 0"


class Expiry(NamedTuple):
    """The setting, and how far it was applied."""

    keep_ns: int
    """How long an order stays after its end; 0 for ever."""
    expired_ns: int
    """Those that ended before this time are gone."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        "CREATE TABLE history_expiry (id BIGINT PRIMARY KEY, keep_ns BIGINT NOT NULL, "
        "expired_ns BIGINT NOT NULL, rewinds BIGINT NOT NULL)"
    )
    transaction.execute("INSERT INTO history_expiry VALUES (1, 0, 0, 0)")


def read_expiry(database: Database) -> Expiry:
    """Return the setting. Raises DatabaseError."""
    with database.transaction(read_only=True) as transaction:
        return _read(transaction) if transaction.has_table("history_expiry") else Expiry(0, 0)


def set_expiry(database: Database, keep_ns: int) -> None:
    """Keep unfilled orders for so long, or (0) for ever. Raises DeploymentError, DatabaseError."""
    if keep_ns and not DAY_NS <= keep_ns <= _KEEP_MOST_NS:
        raise DeploymentError("orders can be kept for a day to 100 years: name a time such as 7d")
    with database.transaction() as transaction:
        if transaction.has_table("history_expiry"):
            transaction.execute("UPDATE history_expiry SET keep_ns = ?", (keep_ns,))
        elif keep_ns:
            raise DeploymentError(
                f"no recorder of this version has worked with {database.name}: start one first"
            )


def _read(transaction: Transaction) -> Expiry:
    ((keep_ns, expired_ns, is_same),) = transaction.rows(
        "SELECT keep_ns, expired_ns, rewinds = (SELECT rewinds FROM history_source) "
        "FROM history_expiry"
    )
    return Expiry(keep_ns, expired_ns if is_same else 0)  # A rewind records all orders again.


def expire_orders(transaction: Transaction, newest_ns: int, new_events: int) -> None:
    """Delete some of the orders that are due, after `new_events` private events were recorded.

    `newest_ns` is the time of the last one. This machine's clock decides nothing.
    """
    keep_ns, since_ns = _read(transaction)
    due_ns = (newest_ns - keep_ns) // MINUTE_NS * MINUTE_NS  # Rounds down.
    # `history move` and `remove` lock old orders, and the recorder must not wait for them.
    if not keep_ns or due_ns <= since_ns or not transaction.try_lock(MONTHS_LOCK):
        return
    # The orders that ended in a moved month were moved with it, and its server may be down.
    local_ns = local_since_ns(transaction)
    since_ns = max(since_ns, local_ns)
    if due_ns <= since_ns:
        return
    until_ns = _end_of_step(transaction, since_ns, due_ns, STEP_EVENTS + 2 * new_events)
    _delete(transaction, sorted(_ended_orders(transaction, local_ns, since_ns, until_ns)))
    transaction.execute(
        "UPDATE history_expiry SET expired_ns = ?, rewinds = (SELECT rewinds FROM history_source)",
        (until_ns,),
    )


def _end_of_step(transaction: Transaction, since_ns: int, due_ns: int, events: int) -> int:
    """Return the time that is about so many events after `since_ns`, and at most `due_ns`."""
    rows = transaction.rows(
        "SELECT stamp_ns, events FROM history_log WHERE feed = ? AND stamp_ns > ? AND stamp_ns < ? "
        "ORDER BY stamp_ns LIMIT ?",
        (EXECUTIONS, since_ns, due_ns, _STEP_ROWS),
    )
    for place, (stamp_ns, count) in enumerate(rows, 1):
        if events <= 0 or place == _STEP_ROWS:
            return int(stamp_ns)
        events -= count
    return due_ns


def _ended_orders(
    transaction: Transaction, local_ns: int, since_ns: int, until_ns: int
) -> Iterator[tuple[int, int]]:
    """Yield account and ID of the orders that were closed in a period."""
    (first_ns,) = transaction.row(
        "SELECT stamp_ns FROM history_log WHERE feed = ? AND stamp_ns >= ? AND stamp_ns < ? "
        "ORDER BY stamp_ns DESC LIMIT 1",
        (EXECUTIONS, local_ns, since_ns),
    ) or (local_ns,)
    header, closed = formats.HEADER.unpack_from, formats.ORDER_CLOSED.unpack_from
    for (packed,) in transaction.rows(
        "SELECT frames FROM history_log WHERE feed = ? AND stamp_ns >= ? AND stamp_ns < ?",
        (EXECUTIONS, first_ns, until_ns),
    ):
        frames, offset = unpack_frames(packed), 0
        while offset < len(frames):
            length, kind, _, _, account, _, stamp_ns = header(frames, offset)
            if kind == ORDER_CLOSED and since_ns <= stamp_ns < until_ns:
                yield account, closed(frames, offset)[0]
            offset += length


def _delete(transaction: Transaction, orders: list[tuple[int, int]]) -> None:
    if transaction.kind == "sqlite":
        transaction.execute_many(
            f"DELETE FROM history_orders WHERE account = ? AND order_id = ? AND {_UNFILLED}",  # noqa: S608
            orders,
        )
    elif orders:
        # ONLY leaves out the orders on other servers.
        transaction.execute(
            "DELETE FROM ONLY history_orders o USING unnest(CAST(? AS BIGINT[]), "  # noqa: S608
            "CAST(? AS BIGINT[])) AS ended (account, order_id) "
            f"WHERE o.account = ended.account AND o.order_id = ended.order_id AND {_UNFILLED}",
            [array_text(column) for column in zip(*orders, strict=True)],
        )
