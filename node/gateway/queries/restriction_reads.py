"""What keeps commands out of the venue: pauses, stops and limits that are on, by number.

A number is `scope << 32 | subject`, as in their records. Each account and key may have one: a walk
over all of them is cut into steps, whether or not it finds any.
"""

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from itertools import chain, islice
from typing import Final, Protocol, TypeVar

from quorumbook.node.domain.terms import PauseScope, Scope
from quorumbook.node.engine.records.fields import SUBJECT_BITS, SUBJECT_MASK, scope_of, subject_of
from quorumbook.node.engine.records.pages import Record
from quorumbook.node.engine.records.restrictions import KillSwitch, Pause
from quorumbook.node.engine.state.state import State

SUBJECTS_A_STEP: Final = 5_000
"""Looked at for one answer: some tenths of a millisecond."""


class _Paused(Protocol):
    pause: Pause | None


class _Stopped(Protocol):
    kill_switch: KillSwitch | None


_Subject = TypeVar("_Subject")


def pauses_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return up to `most` active pauses with numbers above `cursor`.

    Also return the cursor after the last pause that was checked, 0 at the end.
    """
    venue = state.venue_pause
    subjects = chain(
        [(venue.number, venue if venue.level else None)] if cursor < venue.number else [],
        _walk(PauseScope.EVENT, state.events, _pause_of, cursor, state.archive.current_events),
        _walk(PauseScope.MARKET, state.markets, _pause_of, cursor, state.archive.current_markets),
        _walk(PauseScope.ACCOUNT, state.accounts, _pause_of, cursor),
    )
    return _step(subjects, most)


def stops_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return up to `most` active kill switches with numbers above `cursor`.

    Also return the cursor after the last one that was checked, 0 at the end.
    """
    venue = Scope.VENUE << SUBJECT_BITS
    subjects = chain(
        _walk(Scope.KEY, state.keys, _stop_of, cursor),
        _walk(Scope.ACCOUNT, state.accounts, _stop_of, cursor),
        _walk(Scope.MARKET, state.markets, _stop_of, cursor, state.archive.current_markets),
        [(venue, state.venue_stop)] if cursor < venue else [],
    )
    return _step(subjects, most)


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


def bounds_after(state: State, cursor: int, most: int) -> tuple[list[Record], int]:
    """Return up to `most` trading limits of accounts and markets with numbers above `cursor`.

    Also return the cursor after the last one that was checked, 0 at the end.
    """
    subjects = chain(
        _walk(Scope.ACCOUNT, state.accounts, lambda account: account.own_bounds, cursor),
        _walk(
            Scope.MARKET,
            state.markets,
            lambda market: market.trading_limits,
            cursor,
            state.archive.current_markets,
        ),
    )
    return _step(subjects, most)


def _pause_of(subject: _Paused) -> Record | None:
    pause = subject.pause
    return pause if pause is not None and pause.level else None


def _stop_of(subject: _Stopped) -> Record | None:
    return subject.kill_switch


def _walk(
    scope: int,
    listed: Sequence[_Subject | None],
    restriction: Callable[[_Subject], Record | None],
    cursor: int,
    numbers: Sequence[int] | None = None,
) -> Iterator[tuple[int, Record | None]]:
    """Yield the number and the restriction of each subject of a scope after `cursor`.

    `numbers` are the ones in use, where `listed` has long gaps.
    """
    base = scope << SUBJECT_BITS
    first = 1 if cursor < base else (cursor & SUBJECT_MASK) + 1
    if cursor > base | SUBJECT_MASK:
        return
    numbers = range(len(listed)) if numbers is None else numbers
    for place in range(bisect_left(numbers, first), len(numbers)):
        number = numbers[place]
        subject = listed[number]
        if subject is not None:
            yield base | number, restriction(subject)


def _step(subjects: Iterator[tuple[int, Record | None]], most: int) -> tuple[list[Record], int]:
    found: list[Record] = []
    last = 0
    for number, record in islice(subjects, SUBJECTS_A_STEP):
        last = number
        if record is not None:
            found.append(record)
        if len(found) == most:
            break
    return found, last if next(subjects, None) is not None else 0
