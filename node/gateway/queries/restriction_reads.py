"""What keeps commands out of the venue: pauses, stops and limits that are on, by number.

A number is `scope << 32 | subject`, as in their records. Only subjects that have a record are
visited. Each account and key may have one, so the walk is cut into steps.
"""

from collections.abc import Iterator
from itertools import islice
from typing import Final

from quorumbook.node.domain.records import PAGE_SHIFT
from quorumbook.node.domain.terms import PauseScope, Scope
from quorumbook.node.engine.records.fields import scope_of, subject_of
from quorumbook.node.engine.records.pages import PageTable, Record
from quorumbook.node.engine.records.restrictions import KillSwitch, Pause
from quorumbook.node.engine.state.state import State

SUBJECTS_A_STEP: Final = 5_000
"""Looked at for one answer: some tenths of a millisecond."""


def pauses_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return up to `most` active pauses with numbers above `cursor`.

    Also return the cursor after the last pause that was checked, 0 at the end.
    """
    return _step(state.life_pages.pauses, cursor, most)


def stops_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return active kill switches in the same way."""
    return _step(state.registers.stop_pages, cursor, most)


def bounds_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return trading limits of accounts and markets in the same way."""
    return _step(state.registers.bounds, cursor, most)


def concerns(state: State, restriction: Record, account: int) -> bool:
    """Return whether a pause or kill switch concerns an account.

    It does if it covers the account, its owner, their keys, or no account in particular.
    """
    assert isinstance(restriction, Pause | KillSwitch)
    scope, subject = scope_of(restriction.number), subject_of(restriction.number)
    owner = state.owner(account)
    family = {account} if owner is None else {account, owner.number}
    if scope == (PauseScope.ACCOUNT if isinstance(restriction, Pause) else Scope.ACCOUNT):
        return subject in family
    if isinstance(restriction, KillSwitch) and scope == Scope.KEY:
        key = state.key(subject)
        return key is not None and key.account in family
    return True


def _step(table: PageTable, cursor: int, most: int) -> tuple[list[Record], int]:
    slots = _slots_after(table, cursor)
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


def _slots_after(table: PageTable, cursor: int) -> Iterator[tuple[int, Record | None]]:
    """Yield the number and the content of each slot above `cursor`, of the pages that exist."""
    first = cursor >> PAGE_SHIFT
    for place in sorted(place for part in table.parts for place in part if place >= first):
        page = table.page(place)
        assert page is not None
        for number, record in enumerate(page.records, place << PAGE_SHIFT):
            if number > cursor:
                yield number, record
