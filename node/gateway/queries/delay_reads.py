"""Taker delays, the orders that wait for them, and their results."""

from typing import Final

from quorumbook.node.domain import records
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.records.waiting_order import DelayResult
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.protocol import messages

SUBJECTS: Final = frozenset({messages.TAKER_DELAY, messages.WAITING_ORDERS, messages.DELAY_RESULT})


def find_of_delays(
    state: State, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
) -> QueryResult | None:
    """Return the delay of market `number`, or the waiting orders or a result of that account."""
    if subject == messages.TAKER_DELAY:
        delay = state.delays.markets.get(number)
        if delay is None:
            return None
        return QueryResult(records.TAKER_DELAY_SIZE, 1, record_bytes(delay), 0)
    if subject == messages.DELAY_RESULT:
        result = state.delays.results.get(identifier)
        if not isinstance(result, DelayResult) or number not in {0, result.account}:
            return None
        return QueryResult(records.RESULT_SIZE, 1, result.record, 0)
    account = state.account(number)
    if account is None:
        return None
    found = [
        one
        for one in state.delays.of_account(account)
        if one.id > cursor and identifier in {0, one.order.position.market.number}
    ]
    page = found[: most_bytes // records.WAITING_SIZE]  # Rounds down: whole records.
    cursor = page[-1].id if len(page) < len(found) else 0
    return QueryResult(records.WAITING_SIZE, len(page), b"".join(map(record_bytes, page)), cursor)
