"""Moves markets that are paid out into the archive, and an event with its last market.

The markets of a pool go together: one market, or all of an exclusive event. With a vault, they wait
until the batch with their last payouts is final. Rules 3 and later archive.
"""

from bisect import bisect_left
from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import since
from quorumbook.node.domain.terms import NO_PAUSE
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.markets.archived_records import pack_event, pack_market
from quorumbook.node.engine.markets.market_terms import (
    challenge_seconds,
    resolver_quorum,
)
from quorumbook.node.engine.records.market import Event, Market
from quorumbook.node.engine.records.restrictions import Pause
from quorumbook.node.engine.records.timer import ARCHIVE_SEARCH, ARCHIVING, BATCH_SEAL
from quorumbook.node.engine.risk.trading_pauses import change_level
from quorumbook.node.engine.settlement.batch_builder import has_changes
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.terms_and_keys import terms_of

DELAY_NS: Final[i64] = 60 * NANOSECONDS_PER_SECOND
"""From the last payout until a market is archived, so that its followers see the result first."""
SEARCHED_AT_ONCE: Final[i64] = 16
ITEMS_OF_A_MARKET: Final[i64] = 4
"""How much of a log entry's budget it takes to archive one market."""


def schedule_archiving(state: State, market: Market) -> None:
    """Set the timer that archives a market's pool, if all of it is paid out."""
    event = market.event
    if event.is_exclusive and event.settled < len(event.markets):
        return
    # Payouts mostly finish in order, so the last market decides at once.
    pool = market.pool()
    place: i64 = len(pool)
    while place > 0:
        place -= 1
        if pool[place].jobs != 0 or not pool[place].is_settled:
            return
    first = pool[0]
    vault = state.vault
    if vault is not None and first.pooled is not None:
        is_open = state.timers.get(BATCH_SEAL, 0) is not None
        if state.rules_version >= since.ARCHIVING_WAITS_FOR_BATCH:
            # No timer runs while the last batch is not posted.
            is_open = is_open or has_changes(state, vault)
        terms_of(state, first).batch = vault.sequence + 1 if is_open else vault.sequence
    state.timers.set(ARCHIVING, first.number, state.stamp_ns + DELAY_NS)


def begin_search(state: State) -> None:
    """Have the markets archived that were paid out under older rules."""
    if state.treasury.markets > 0:
        state.timers.set(ARCHIVE_SEARCH, 1, state.stamp_ns + DELAY_NS)


def search_on_time(state: State, number: i64) -> None:
    """Look at some markets from this number on, and continue with the next ones soon."""
    end = min(number + SEARCHED_AT_ONCE, state.treasury.markets + 1)
    while number < end:
        market = state.market(number)
        is_first = market is not None and market.first_of_pool() is market
        if market is not None and is_first and state.timers.get(ARCHIVING, number) is None:
            schedule_archiving(state, market)
        number += 1
    if end <= state.treasury.markets:
        state.timers.set(ARCHIVE_SEARCH, end, state.stamp_ns)


def must_wait(state: State, first: Market) -> bool:
    """Return whether the batch with a pool's last payouts is not final, or a job may need it.

    The job of an event's pause goes through the event's markets by their index.
    """
    may_cancel = first.event.pause is not None and state.jobs.first() is not None
    if may_cancel and any(market.flagged > 0 for market in first.event.markets):
        return True
    vault = state.vault
    return vault is not None and first.terms is not None and first.terms.batch > vault.final


def count_archiving(state: State, number: i64) -> i64:
    """Return how much of the budget the timer of a pool uses."""
    first = state.market_or_parlay(number)
    assert first is not None
    return 1 if must_wait(state, first) else ITEMS_OF_A_MARKET * len(first.pool())


def archive_on_time(state: State, number: i64) -> None:
    """Archive the pool whose first market has this number, or try again later."""
    first = state.market_or_parlay(number)
    assert first is not None
    if must_wait(state, first):
        # At a full minute, so that all pools that wait share their log entries.
        state.timers.set(ARCHIVING, number, (state.stamp_ns // DELAY_NS + 1) * DELAY_NS)
        return
    if first.is_parlay:
        delete_parlay(state, first)
        return
    state.archive.note_widest(state.registers.widest_event)
    event = first.event
    pool = first.pool()
    seconds = challenge_seconds(state, pool)
    quorum = resolver_quorum(state, pool)
    for market in pool:
        archive_market(state, market, seconds, quorum)
    state.touch(event.page)
    event.archived += len(pool)
    event.settled -= len(pool)
    event.paid_out = 0
    if event.is_exclusive:
        event.markets = []
    else:
        event.markets.remove(first)
    # An independent event may get more markets, and its pause must hold for them.
    is_paused = event.pause is not None and event.pause.level != NO_PAUSE
    if len(event.markets) == 0 and (event.is_exclusive or not is_paused):
        archive_event(state, event)


def archive_market(state: State, market: Market, seconds: i64, quorum: i64) -> None:
    """Replace a market and all records about it with one archived record."""
    number = market.number
    require(len(market.positions) == 0, "an archived market has positions")
    archive = state.archive
    terms = terms_of(state, market)
    terms.challenge_seconds = seconds
    terms.quorum = quorum
    state.touch(market.page)
    state.writer.market_archived(market)
    archive.markets.put(number, pack_market(market, terms))
    archive.markets_by_event.add(market.event.number, number)
    archive.stream_events += market.stream_sequence
    drop_restrictions(state, market)
    state.staff.drop_market(number)
    drop_records(state, market)
    state.markets[number] = None
    del archive.current_markets[bisect_left(archive.current_markets, number)]


def delete_parlay(state: State, market: Market) -> None:
    """Delete all records of a parlay. Only the history keeps it."""
    require(len(market.positions) == 0, "a deleted parlay has positions")
    house = state.parlays.house
    state.touch(market.page)
    state.touch(house.page)
    state.writer.market_archived(market)
    house.deleted_events += market.stream_sequence
    state.parlays.table.drop(market.number)
    drop_records(state, market)


def drop_records(state: State, market: Market) -> None:
    """Delete the record of a market, and those of its pool, terms and rules."""
    vault = state.vault
    if vault is not None and market.pooled is not None:
        vault.pool_pages.drop(market.number)
        if market.pooled.fallback is not None:
            vault.fallback_pages.drop(market.number)
    if market.terms is not None:
        state.life_pages.terms.drop(market.number)
    state.registers.rules_pages.drop(market.number)
    state.market_pages.drop(market.number)


def drop_restrictions(state: State, market: Market) -> None:
    """Delete the pause, kill switch, trading limits, delay and price window of a market."""
    drop_pause(state, market.pause)
    if market.kill_switch is not None:
        state.drop_kill_switch(market.kill_switch)
    if market.trading_limits is not None:
        state.registers.bounds.drop(market.trading_limits.number)
    if market.taker_delay is not None:
        state.delays.markets.drop(market.number)
    if market.price_window is not None:
        state.registers.watch_pages.drop(market.number)


def drop_pause(state: State, pause: Pause | None) -> None:
    """Delete the record of a pause, which may be active."""
    if pause is not None:
        state.life_pages.pauses.drop(pause.number)
        del state.life_pages.pauses_by_number[pause.number]
        change_level(state, pause, NO_PAUSE)


def archive_event(state: State, event: Event) -> None:
    """Replace an event whose markets are all archived with one archived record."""
    archive = state.archive
    archive.events.put(event.number, pack_event(event))
    drop_pause(state, event.pause)
    if event.key != 0:
        state.life_pages.event_keys.drop(event.number)
    if event.is_of_staff:
        del state.staff.events[bisect_left(state.staff.events, event.number)]
    state.event_pages.drop(event.number)
    state.events[event.number] = None
    del archive.current_events[bisect_left(archive.current_events, event.number)]
