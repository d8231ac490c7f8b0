"""Runs expired orders and due timers at the start of each log entry."""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain.limits import SWEEP_ITEMS_PER_GROUP
from quorumbook.node.engine.accounts.heartbeats import check_heartbeats, count_check
from quorumbook.node.engine.accounts.wallet_keys import expire_on_time
from quorumbook.node.engine.background_jobs import has_runnable_job, run_jobs
from quorumbook.node.engine.markets import archiving, outages
from quorumbook.node.engine.markets.auction import start_auction_on_timer
from quorumbook.node.engine.markets.lifecycle import close_on_time, reopen
from quorumbook.node.engine.markets.opening import open_on_time
from quorumbook.node.engine.markets.resolution import final_on_time, names_winner
from quorumbook.node.engine.markets.trading_hours import start_on_time
from quorumbook.node.engine.parlays.results import ITEMS_OF_A_PARLAY, expire_offer
from quorumbook.node.engine.records.timer import (
    ARCHIVE_SEARCH,
    ARCHIVING,
    AUCTION_START,
    BATCH_SEAL,
    CIRCUIT_BREAKER_END,
    CLOSING,
    DEAD_MANS_SWITCH,
    FAILOVER_PAUSE_END,
    FINALITY,
    GAME,
    HEARTBEAT_CHECK,
    KEY_EXPIRY,
    OPENING,
    PARLAY_OFFER_END,
    WINDOW_SEARCH,
    Timer,
)
from quorumbook.node.engine.risk.order_purge import fire_dead_mans_switch
from quorumbook.node.engine.risk.trading_pauses import end_failover_pause
from quorumbook.node.engine.settlement.batch_builder import seal_batch, seal_batch_on_timer
from quorumbook.node.engine.state.invariants import require
from quorumbook.node.engine.state.order_removal import close_expired
from quorumbook.node.engine.state.owner_agents import agents_of
from quorumbook.node.engine.state.state import State

LOOKS_FOR_ONE: Final = 64
"""Markets that are looked at for the price of one that is settled."""


def run_due_timers(state: State) -> i64:
    """Close expired orders and run due timers, earliest first; return the rest of the budget.

    The remaining ones run in the next entry. Meanwhile an expired order cannot trade, and no market
    accepts orders after its closing time. However many orders expire, a quarter of the entry's
    budget is left for due timers, and however many of those there are, a quarter for background
    jobs.
    """
    whole: i64 = state.limits[SWEEP_ITEMS_PER_GROUP]
    timer = next_due(state)
    for_timers = 0 if timer is None else whole // 4
    for_sweeps = whole // 4 if has_runnable_job(state) else 0
    budget = close_expired(state, whole - for_timers - for_sweeps) + for_timers
    happened = False
    while timer is not None and budget > 0:
        budget -= count_items(state, timer)
        state.timers.drop(timer)
        run_timer(state, timer)
        if state.batch_due:
            seal_batch(state)
        happened = True
        timer = next_due(state)
    budget = max(budget, 0) + for_sweeps
    # The jobs that they started run before the entry's commands, as far as the budget allows.
    return run_jobs(state, budget) if happened else budget


def next_due(state: State) -> Timer | None:
    """Return the first timer that is due, None if there is none."""
    timer = state.timers.first()
    if timer is None or timer.due_ns > state.stamp_ns:
        return None
    return timer


def count_items(state: State, timer: Timer) -> i64:
    """Return how much of the budget a timer uses.

    A winner settles every market of its event; for another price, all of them are checked. When a
    key expires, so do the agents that it has granted.
    """
    if timer.kind == KEY_EXPIRY:
        key = state.key(timer.subject)
        require(key is not None, "a key expires that is forgotten")
        assert key is not None
        return 1 + len(agents_of(state, key.account))
    if timer.kind == HEARTBEAT_CHECK:
        return count_check(state, timer.subject)
    if timer.kind == PARLAY_OFFER_END:
        return ITEMS_OF_A_PARLAY
    if timer.kind == ARCHIVING:
        return archiving.count_archiving(state, timer.subject)
    if timer.kind == ARCHIVE_SEARCH:
        return archiving.SEARCHED_AT_ONCE
    if timer.kind == WINDOW_SEARCH:
        return outages.SEARCHED_AT_ONCE
    market = state.market(timer.subject) if timer.kind == FINALITY else None
    if market is None or market.resolution is None:
        return 1
    if not market.resolution.is_over(state.window_time_ns()):
        return 1  # An outage has extended the window, and only its new end is published.
    count: i64 = len(market.event.markets)
    if names_winner(market, market.resolution.price):
        return count
    return 1 + count // LOOKS_FOR_ONE


def run_timer(state: State, timer: Timer) -> None:
    """Run the action of a timer."""
    if timer.kind == DEAD_MANS_SWITCH:
        fire_dead_mans_switch(state, timer.subject)
    elif timer.kind == HEARTBEAT_CHECK:
        check_heartbeats(state, timer.subject)
    elif timer.kind == PARLAY_OFFER_END:
        expire_offer(state, timer.subject)
    elif timer.kind == OPENING:
        open_on_time(state, timer.subject)
    elif timer.kind == CLOSING:
        close_on_time(state, timer.subject)
    elif timer.kind == GAME:
        start_on_time(state, timer.subject)
    elif timer.kind == FINALITY:
        final_on_time(state, timer.subject)
    elif timer.kind == WINDOW_SEARCH:
        outages.announce_new_ends(state, timer.subject)
    elif timer.kind == ARCHIVING:
        archiving.archive_on_time(state, timer.subject)
    elif timer.kind == ARCHIVE_SEARCH:
        archiving.search_on_time(state, timer.subject)
    elif timer.kind == AUCTION_START:
        start_auction_on_timer(state, timer.subject)
    elif timer.kind == FAILOVER_PAUSE_END:
        end_failover_pause(state)
    elif timer.kind == BATCH_SEAL:
        seal_batch_on_timer(state)
    elif timer.kind == KEY_EXPIRY:
        expire_on_time(state, timer.subject)
    else:
        require(timer.kind == CIRCUIT_BREAKER_END, "a timer of no known kind")
        reopen(state, timer.subject)
