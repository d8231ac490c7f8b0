"""Rows for the history's tables of parlays."""

from __future__ import annotations

from typing import Final

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.private_events import ParlayChanged
from quorumbook.client.history.database import Transaction
from quorumbook.client.history.parlays import LEGS, PARLAY_COLUMNS, PARLAYS
from quorumbook.client.history.records import PastLeg
from quorumbook.cluster.services.history.accounting import Event
from quorumbook.node.domain.events import PARLAY_CHANGED_SIZE
from quorumbook.node.domain.terms import ParlayState

_NOT_BOUGHT: Final = frozenset({ParlayState.BID, ParlayState.UNSOLD})


class ParlayRows:
    """Keeps the last event of each parlay until it is written. That event has all of the parlay."""

    def __init__(self) -> None:
        """Begin without events."""
        self._changed: dict[int, ParlayChanged] = {}

    def take(self, _: Event, account: int, frames: bytes, start: int) -> None:
        """Take an event of an account's stream. The house's copy is left out."""
        (one,) = iterate_events(frames[start : start + PARLAY_CHANGED_SIZE])
        assert isinstance(one, ParlayChanged)
        if one.account == account and one.state not in _NOT_BOUGHT:
            self._changed[one.parlay] = one

    def write(self, transaction: Transaction) -> None:
        """Write what has changed, and forget it."""
        if not self._changed:
            return
        parlays, legs = [], []
        for one in self._changed.values():
            key, times = (one.account, one.parlay), (one.placed_ns, one.header.stamp_ns)
            parlays.append(
                (*key, one.house, *times, int(one.state), one.price, one.lots, one.final_price)
            )
            legs += [
                (*key, leg.market, one.placed_ns, int(leg.is_yes), leg.price, int(leg.result))
                for leg in one.legs
            ]
        transaction.upsert(PARLAYS, PARLAY_COLUMNS, parlays, key=PARLAY_COLUMNS[:2])
        transaction.upsert(LEGS, PastLeg._fields, legs, key=PastLeg._fields[:3])
        self._changed.clear()
