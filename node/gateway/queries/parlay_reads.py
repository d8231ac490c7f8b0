"""Answers queries about parlays and their house."""

from typing import Final

from quorumbook.node.domain import records
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.state.state import State
from quorumbook.node.gateway.interfaces import QueryResult
from quorumbook.node.gateway.queries.restriction_reads import SUBJECTS_A_STEP
from quorumbook.node.protocol import messages

SUBJECTS: Final = frozenset({messages.PARLAYS, messages.PARLAY, messages.HOUSE})


def find_of_parlays(
    state: State, subject: int, number: int, identifier: int, cursor: int, most_bytes: int
) -> QueryResult | None:
    """Return the house, or the open parlays of account `number`, or its parlay `identifier`."""
    if subject == messages.PARLAYS:
        return _open_parlays(state, number, cursor, most_bytes)
    if subject == messages.HOUSE:
        house = state.parlays.house
        return QueryResult(records.HOUSE_SIZE, 1, record_bytes(house), 0) if house.account else None
    parlay = state.parlays.get(identifier)
    if parlay is None or number not in {0, parlay.account.number, parlay.house.number}:
        return None
    return QueryResult(records.PARLAY_SIZE, 1, record_bytes(parlay), 0)


def _open_parlays(state: State, number: int, cursor: int, most_bytes: int) -> QueryResult | None:
    """Go through the positions from the last one down, so that none is skipped if others end."""
    account = state.account(number)
    if account is None:
        return None
    positions = account.position_list
    place = min(cursor or len(positions), len(positions))
    end = max(place - SUBJECTS_A_STEP, 0)
    most = most_bytes // records.PARLAY_SIZE  # Rounds down: whole records.
    found: list[bytes] = []
    while place > end and len(found) < most:
        place -= 1
        market = positions[place].market
        if market.is_parlay and not market.is_settled:
            parlay = state.parlays.get(market.number)
            assert parlay is not None
            found.append(record_bytes(parlay))
    return QueryResult(records.PARLAY_SIZE, len(found), b"".join(found), place)
