"""What keeps commands out of the venue: pauses, stops and limits that are on, by number.

A number is `scope << 32 | subject`, as in their records. Only subjects that have a record are
visited. Each account and key may have one, so the walk is cut into steps.
"""

from collections.abc import Iterator
from heapq import merge
from itertools import islice
from operator import itemgetter
from typing import Final

from quorumbook.node.domain.records import PAGE_SHIFT
from quorumbook.node.domain.terms import PauseScope, Scope
from quorumbook.node.engine.records.fields import number_in
from quorumbook.node.engine.records.pages import PageTable, Record
from quorumbook.node.engine.records.restrictions import Pause
from quorumbook.node.engine.state.state import State

_Slots = Iterator[tuple[int, Record | None]]

SUBJECTS_A_STEP: Final = 5_000
"""Looked at for one answer: some tenths of a millisecond."""


def pauses_after(
    state: State, cursor: int, most: int, account: int = 0
) -> tuple[list[Record], int]:
    """Return up to `most` active pauses with numbers above `cursor`.

    With an account, return only those that cover it, its owner, or no account in particular. Also
    return the cursor after the last pause that was checked, 0 at the end.
    """
    table = state.life_pages.pauses
    if not account:
        return _step(_slots_after(table, cursor), most)
    own = [number_in(PauseScope.ACCOUNT, one) for one in _family(state, account)]
    shared: dict[int, int] = {
        PauseScope.VENUE: 0,
        PauseScope.EVENT: state.treasury.events,
        PauseScope.MARKET: state.treasury.markets,
    }
    return _step(_slots_of(table, cursor, own, shared), most)


def stops_after(state: State, cursor: int, most: int, account: int = 0) -> tuple[list[Record], int]:
    """Return active kill switches in the same way. Those of an account include its keys'."""
    table = state.registers.stop_pages
    if not account:
        return _step(_slots_after(table, cursor), most)
    family = _family(state, account)
    own = [number_in(Scope.ACCOUNT, one) for one in family]
    own += [number_in(Scope.KEY, key.number) for one in family for key in state.keys_of(one)]
    shared: dict[int, int] = {Scope.VENUE: 0, Scope.MARKET: state.treasury.markets}
    return _step(_slots_of(table, cursor, own, shared), most)


def bounds_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return trading limits of accounts and markets in the same way."""
    return _step(_slots_after(state.registers.bounds, cursor), most)


def _family(state: State, account: int) -> set[int]:
    owner = state.owner(account)
    return set() if owner is None else {account, owner.number}


def _slots_of(table: PageTable, cursor: int, own: list[int], shared: dict[int, int]) -> _Slots:
    """Yield the slots above `cursor` that concern one account, without visiting those of others.

    `own` has its numbers, and `shared` the last subject of each scope that concerns everybody.
    """
    places = [
        place
        for scope, last in shared.items()
        for place in range(
            number_in(scope, 0) >> PAGE_SHIFT, (number_in(scope, last) >> PAGE_SHIFT) + 1
        )
    ]
    own_slots = [(number, table.get(number)) for number in sorted(own) if number > cursor]
    yield from merge(own_slots, _slots_on(table, cursor, places), key=itemgetter(0))


def _step(slots: _Slots, most: int) -> tuple[list[Record], int]:
    found: list[Record] = []
    last = 0
    for number, record in islice(slots, SUBJECTS_A_STEP):
        last = number
        is_lifted = isinstance(record, Pause) and not record.level
        if record is not None and not is_lifted:
            found.append(record)
        if len(found) == most:
            break
    return found, last if next(slots, None) is not None else 0


def _slots_after(table: PageTable, cursor: int) -> _Slots:
    """Yield the number and the content of each slot above `cursor`, of the pages that exist."""
    return _slots_on(table, cursor, [place for part in table.parts for place in part])


def _slots_on(table: PageTable, cursor: int, places: list[int]) -> _Slots:
    for place in sorted(places):
        page = table.page(place) if place >= cursor >> PAGE_SHIFT else None
        if page is not None:
            for number, record in enumerate(page.records, place << PAGE_SHIFT):
                if number > cursor:
                    yield number, record
