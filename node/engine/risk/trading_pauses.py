"""Trading pauses of the venue, an event, a market or an account.

The strictest of the four that cover an order counts. Resting orders stay, except those with
CANCEL_ON_PAUSE: they are cancelled the moment a pause that covers them begins or becomes stricter.

After a change of leader the venue can be post-only for a while: market makers were disconnected as
well, and can update their prices before anybody trades at old ones.
"""

from typing import Final

from librt.strings import read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import RESUME_SECONDS
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.records.account import (
    PASSED_PER_ITEM,
    Account,
    owner_of,
    subaccounts_of,
)
from quorumbook.node.engine.records.background_job import CANCEL_PAUSED, BackgroundJob
from quorumbook.node.engine.records.fields import number_in
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.restrictions import Pause
from quorumbook.node.engine.records.timer import CIRCUIT_BREAKER_END, FAILOVER_PAUSE_END, Timer
from quorumbook.node.engine.state.order_removal import close
from quorumbook.node.engine.state.state import State

PLACE_SHIFT: Final = 32
"""The job's cursor is the index of the market among those covered, then that of a position."""
PLACE_MASK: Final = (1 << PLACE_SHIFT) - 1


def pause_level(state: State, account: Account, event: Event, market: Market | None) -> i64:
    """Return the strictest pause level for an account in an event or a market."""
    if state.paused == 0:
        return terms.NO_PAUSE
    level = max(state.venue_pause.level, level_of_account(account))
    pause = event.pause
    if pause is not None and pause.level > level:
        level = pause.level
    if market is not None:
        pause = market.pause
        if pause is not None and pause.level > level:
            level = pause.level
    return level


def level_of_account(account: Account) -> i64:
    """Return the level of an account, or its owner's if that is stricter."""
    level: i64 = 0 if account.pause is None else account.pause.level
    owner = owner_of(account)
    if owner is not None and owner.pause is not None:
        level = max(level, owner.pause.level)
    return level


def level_of_market(state: State, market: Market) -> i64:
    """Return the strictest pause level that covers everybody in a market."""
    level = state.venue_pause.level
    for pause in (market.event.pause, market.pause):
        if pause is not None and pause.level > level:
            level = pause.level
    return level


def check_pause(state: State, account: Account, market: Market, stopping: i64) -> Code:
    """Return OK unless a level of at least `stopping` covers the account in the market."""
    level = pause_level(state, account, market.event, market)
    return Code.OK if level < stopping else code_of_level(level)


def check_halt(state: State, account: Account, event: Event | None) -> Code:
    """Return OK unless the venue, the account or the event, if there is one, is halted."""
    if is_halted(state.venue_pause) or level_of_account(account) == terms.PAUSE_HALTED:
        return Code.PAUSED_HALTED
    if event is not None and is_halted(event.pause):
        return Code.PAUSED_HALTED
    return Code.OK


def is_halted(pause: Pause | None) -> bool:
    """Return whether a pause blocks everything."""
    return pause is not None and pause.level == terms.PAUSE_HALTED


def code_of_level(level: i64) -> Code:
    """Return the rejection code of a pause level."""
    if level == terms.PAUSE_POST_ONLY:
        return Code.PAUSED_POST_ONLY
    if level == terms.PAUSE_CANCEL_ONLY:
        return Code.PAUSED_CANCEL_ONLY
    return Code.PAUSED_HALTED


def set_pause(state: State, frame: bytes, offset: i64) -> Code:
    """Set the level of one scope; the same level again changes nothing."""
    word = read_i64_le(frame, offset + layout.PAUSE_SCOPE)
    scope = word & 0xFFFFFFFF
    subject = (word >> 32) & 0xFFFFFFFF
    level = read_i64_le(frame, offset + layout.PAUSE_LEVEL) & 0xFFFFFFFF
    code = check_subject(state, scope, subject)
    if code is not Code.OK:
        return code
    if level > terms.PAUSE_HALTED:
        return Code.PAUSE_SCOPE_INVALID
    if scope == terms.PAUSE_VENUE:
        state.timers.set(
            FAILOVER_PAUSE_END, subject, 0
        )  # A pause by an operator does not end automatically.
    set_level(state, scope, subject, level)
    return Code.OK


def set_level(state: State, scope: i64, subject: i64, level: i64) -> None:
    """Set a valid pause level for a scope, and cancel the orders that ask for it."""
    pause = pause_of(state, scope, subject)
    if level == pause.level:
        return
    state.touch(pause.page)
    stricter = level > pause.level
    change_level(state, pause, level)
    publish_pause(state, scope, subject, level)
    if stricter:
        cancel_on_pause(state, scope, subject)
        account = state.account(subject) if scope == terms.PAUSE_ACCOUNT else None
        if account is not None:
            for subaccount in subaccounts_of(account):
                cancel_on_pause(state, scope, subaccount.number)


def change_level(state: State, pause: Pause, level: i64) -> None:
    """Change the level of a pause, and count the pauses that block anything."""
    if pause.level != terms.NO_PAUSE:
        state.paused -= 1
    if level != terms.NO_PAUSE:
        state.paused += 1
    pause.level = level


def check_subject(state: State, scope: i64, subject: i64) -> Code:
    """Check that a scope has such a subject."""
    if scope == terms.PAUSE_ACCOUNT:
        return Code.OK if state.account(subject) is not None else Code.UNKNOWN_ACCOUNT
    if scope == terms.PAUSE_EVENT:
        is_there = state.event(subject) is not None
        return Code.OK if is_there else state.no_event(subject, Code.EVENT_SETTLED)
    if scope == terms.PAUSE_MARKET:
        is_there = state.market(subject) is not None
        return Code.OK if is_there else state.no_market(subject, Code.MARKET_STATE_INVALID)
    return Code.OK if scope == terms.PAUSE_VENUE and subject == 0 else Code.PAUSE_SCOPE_INVALID


def pause_of(state: State, scope: i64, subject: i64) -> Pause:
    """Return the pause of a subject that exists, making it when there is none."""
    number = number_in(scope, subject)
    pause = state.life_pages.pauses_by_number.get(number)
    if pause is not None:
        return pause
    pause = Pause(number)
    if scope == terms.PAUSE_VENUE:
        pause = state.venue_pause
    elif scope == terms.PAUSE_EVENT:
        event = state.event(subject)
        assert event is not None
        event.pause = pause
    elif scope == terms.PAUSE_MARKET:
        market = state.market(subject)
        assert market is not None
        market.pause = pause
    else:
        account = state.account(subject)
        assert account is not None
        account.pause = pause
    state.life_pages.pauses_by_number[number] = pause
    pause.page = state.life_pages.pauses.put(number, pause)
    return pause


def publish_pause(state: State, scope: i64, subject: i64, level: i64) -> None:
    """Publish a pause in the venue's stream, and in the feeds of markets paused by name."""
    state.writer.pause_set(scope, subject, level)
    if scope == terms.PAUSE_EVENT:
        event = state.event(subject)
        assert event is not None
        for market in event.markets:
            state.touch(market.page)
            state.writer.market_pause_set(market, scope, level)
    elif scope == terms.PAUSE_MARKET:
        paused = state.market(subject)
        assert paused is not None
        state.touch(paused.page)
        state.writer.market_pause_set(paused, scope, level)


def cancel_on_pause(state: State, scope: i64, subject: i64) -> None:
    """Cancel the orders with CANCEL_ON_PAUSE in a paused scope.

    A job closes them.
    """
    pause = pause_of(state, scope, subject)
    state.touch(pause.page)
    pause.watermark = state.next_watermark()
    job = state.jobs.add(CANCEL_PAUSED, scope, subject)
    if scope == terms.PAUSE_ACCOUNT:
        account = state.account(subject)
        assert account is not None
        job.cursor = len(account.position_list)


# The job's `account` is the scope, its `market` the subject.


def process_paused_orders(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Close pending cancels market by market. Positions without flagged orders are skipped."""
    passed: i64 = 0
    while budget > 0:
        market = covered_market(state, job, job.cursor >> PLACE_SHIFT)
        if market is None:
            return budget
        if job.account == terms.PAUSE_VENUE:  # Archived markets leave gaps.
            job.cursor = max(job.cursor, (market.number - 1) << PLACE_SHIFT)
        place = job.cursor & PLACE_MASK
        if market.flagged == 0 or place >= len(market.positions):
            job.cursor = ((job.cursor >> PLACE_SHIFT) + 1) << PLACE_SHIFT
            budget -= 1
            continue
        left = cancel_flagged(state, job, market.positions[place], budget)
        if left == 0:
            return 0
        job.cursor += 1
        passed += 1
        if left < budget or passed == PASSED_PER_ITEM:
            passed = 0
            budget = left - 1
    return 0


def watermark_of(state: State, job: BackgroundJob) -> i64:
    """Return the id below which flagged orders are cancelled by the pause of this job."""
    return state.life_pages.pauses_by_number[number_in(job.account, job.market)].watermark


def covered_market(state: State, job: BackgroundJob, place: i64) -> Market | None:
    """Return the market with this index among those that the job's scope covers."""
    if job.account == terms.PAUSE_VENUE:
        return state.market_after(place)
    if job.account == terms.PAUSE_EVENT:
        event = state.event(job.market)
        return event.markets[place] if event is not None and place < len(event.markets) else None
    return state.market(job.market) if place == 0 else None


def cancel_flagged(state: State, job: BackgroundJob, position: Position, budget: i64) -> i64:
    """Close a position's flagged orders, oldest first; return the rest of the budget."""
    doomed = position.oldest_flagged(watermark_of(state, job), budget)
    for order in doomed:
        close(state, order, terms.CLOSE_BY_PAUSE)
    return budget - len(doomed)


VENUE: Final = 0
"""The subject of a pause of the whole venue."""


def pause_after_failover(state: State) -> Code:
    """Pause the venue at post-only for a set time after a failover. An operator's pause stays."""
    seconds: i64 = state.limits[RESUME_SECONDS]
    waits = state.timers.get(FAILOVER_PAUSE_END, VENUE) is not None
    if seconds > 0 and (waits or state.venue_pause.level == 0):
        state.timers.set(
            FAILOVER_PAUSE_END, VENUE, state.stamp_ns + seconds * NANOSECONDS_PER_SECOND
        )
        set_level(state, terms.PAUSE_VENUE, VENUE, terms.PAUSE_POST_ONLY)
    return Code.OK


def wait_ns(state: State, account: Account, market: Market, code: Code) -> i64:
    """Return how long a pause that blocks an order lasts, if it ends automatically; else 0."""
    timer: Timer | None = None
    if code is Code.PAUSED_POST_ONLY and is_venues(account, market):
        timer = state.timers.get(FAILOVER_PAUSE_END, VENUE)
    elif code is Code.MARKET_NOT_OPEN:
        timer = state.timers.get(CIRCUIT_BREAKER_END, market.number)
    if timer is None or (market.times is not None and market.times.are_over(timer.due_ns)):
        return 0
    return max(0, timer.due_ns - state.stamp_ns)


def is_venues(account: Account, market: Market) -> bool:
    """Return whether no pause but the venue's covers an account in a market."""
    for pause in (market.event.pause, market.pause):
        if pause is not None and pause.level != terms.NO_PAUSE:
            return False
    return level_of_account(account) == terms.NO_PAUSE


def end_failover_pause(state: State) -> None:
    """Let the venue trade again."""
    set_level(state, terms.PAUSE_VENUE, VENUE, 0)
