"""Heartbeats with many orders and late timers, and cancel on disconnect for a bot that restarts."""

import struct
from random import Random

import pytest

from quorumbook.node.confirmation.late_effects import assess
from quorumbook.node.domain import records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import (
    Intent,
    MarketState,
    Role,
    Scope,
    TimeInForce,
)
from quorumbook.node.engine.snapshot.encoder import split_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.approvals import ApprovalSet, InSlot, Terms
from tests.support.engine.comparison import resting
from tests.support.engine.protected_venue import KEYS, ProtectedVenue
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, genesis, key_of

NEVER = 10**18


def trading(rules: int = NEWEST_RULES, accounts: int = 2, **limits: int) -> VenueDriver:
    """Return a venue with three markets, whose background jobs have the smallest budget."""
    venue = VenueDriver(genesis(rules_version=rules, sweep_items_per_group=16, **limits), step_ns=1)
    for one in range(1, accounts + 1):
        venue.apply_commands(
            [c.AccountOpen(address_of(one), key_of(one)), c.Deposit(one, 10**10, one)]
        )
    venue.apply_commands([c.EventCreate(), *[c.MarketCreate(1)] * 3, *map(c.MarketOpen, (1, 2, 3))])
    return venue


def order(name: int, tag: int = 0, market: int = 1, intent: Intent = Intent.BUY_YES) -> c.Place:
    return c.PlaceWithTerms(1, market, intent, 4_000, 100, name, TimeInForce.GTD, NEVER + tag)


def names(venue: VenueDriver) -> set[int]:
    return {one.client_order_id for one in resting(venue.venue.account(1))}


def finish(venue: VenueDriver) -> None:
    """Run the jobs. Each entry closes few orders, and the same ones after a restore."""
    while venue.venue.work_pending:
        expected = venue.restored().apply_records([])
        assert venue.apply_records([]) == expected
        assert len(expected.facts) <= 16


def test_missed_heartbeats_close_their_orders_in_slices_and_spare_all_others() -> None:
    venue, random = trading(), Random(1)
    tags = {name: random.choice((1, 2, 3, 3, 3)) for name in range(1, 601)}
    sides = (Intent.BUY_YES, Intent.BUY_NO)
    venue.apply_commands(order(n, tag, n % 3 + 1, sides[n % 2]) for n, tag in tags.items())
    beats = venue.apply_commands(a.KeepAlive(1, tag * SECOND_NS, tag) for tag in (1, 2, 4, 5))
    assert beats.events == []

    for second in range(2, 7):
        venue.apply_group(c.group([], second * SECOND_NS))
    assert len(venue.venue.state.jobs.all()) == 2
    venue.apply_commands([a.KeepAlive(1, 9 * SECOND_NS, 1), order(999, 1)])
    finish(venue)

    assert names(venue) == {999} | {name for name, tag in tags.items() if tag == 3}


def test_orders_stop_trading_before_the_job_reaches_them() -> None:
    venue = trading()
    venue.apply_commands([*map(order, range(1, 99)), a.KeepAlive(1, SECOND_NS)])
    venue.apply_group(c.group([], 2 * SECOND_NS))
    assert names(venue)

    assert venue.execute(c.Place(2, 1, Intent.BUY_NO, 6_000, 100, 1)).filled == 0


def test_orders_trade_while_the_heartbeat_runs_and_a_kill_switch_does_not_stop_it() -> None:
    venue = trading()
    bot = venue.open_session(key_of(1))
    venue.apply_commands([order(1), a.KeepAlive(1, SECOND_NS)], bot)
    assert venue.execute(c.Place(2, 1, Intent.BUY_NO, 6_000, 100, 1)).filled == 100

    venue.execute(a.Stop(0, Scope.ACCOUNT, 1))
    venue.execute(a.Stop(1, Scope.KEY, venue.venue.state.sessions[bot].key.number))

    assert venue.execute(a.KeepAlive(1, SECOND_NS), bot).filled == 1


def test_job_goes_on_when_its_next_order_is_cancelled() -> None:
    venue = trading()
    venue.apply_commands([*map(order, range(1, 60)), a.KeepAlive(1, SECOND_NS)])
    venue.apply_group(c.group([], 2 * SECOND_NS))

    venue.execute(c.Cancel(1, 1, client_order_id=min(names(venue))))
    finish(venue)

    assert names(venue) == set()


def test_job_finds_a_position_that_a_payout_has_moved() -> None:
    venue = trading(accounts=40)
    venue.apply_commands(c.Place(one, 1, Intent.BUY_YES, 1, 1, 9) for one in range(40, 0, -1))
    venue.apply_commands([order(1, market=2), a.KeepAlive(1, SECOND_NS), c.MarketClose(1)])
    finish(venue)
    venue.execute(c.MarketResolve(1, 0))

    venue.apply_group(c.group([], 2 * SECOND_NS))
    finish(venue)

    assert names(venue) == set()


def test_late_heartbeat_revives_no_order_although_the_timer_is_late_too() -> None:
    venue = trading(accounts=20)
    venue.apply_commands(a.DeadlineSet(one, 2 * SECOND_NS) for one in range(2, 21))
    venue.execute(order(1))
    beat = a.KeepAlive(1, 3 * SECOND_NS)
    assert [venue.execute(beat).filled for _ in range(2)] == [0, 1]

    late = venue.apply_group(c.group([venue.record(beat), venue.record(order(2))], 9 * SECOND_NS))
    finish(venue)

    assert (late.replies[0].filled, names(venue)) == (0, {2})


def test_auction_waits_for_the_orders_of_a_missed_heartbeat() -> None:
    venue = trading()
    venue.apply_commands([c.MarketHalt(1), life.AuctionCall(1), life.MarketTimes(1, SECOND_NS)])
    venue.apply_commands(
        [order(1), c.Place(2, 1, Intent.BUY_NO, 6_000, 100, 1), a.KeepAlive(1, SECOND_NS)]
    )

    venue.apply_group(c.group([], 2 * SECOND_NS))
    finish(venue)

    assert (venue.state_of(1), venue.venue.state.treasury.fills) == (MarketState.OPEN, 0)


def test_key_has_a_limited_number_of_heartbeats_and_none_stays_that_is_over() -> None:
    venue = trading()
    replies = venue.apply_commands(
        a.KeepAlive(1, SECOND_NS, tag) for tag in (*range(257), 7)
    ).replies
    assert [one.code for one in replies[-3:]] == [Code.OK, Code.TOO_MANY_KEYS, Code.OK]
    venue.execute(a.KeepAlive(1, SECOND_NS), venue.open_session(key_of(1)))

    venue.apply_group(c.group([], 2 * SECOND_NS))
    finish(venue)

    assert records.HEARTBEAT not in {split_key(key)[0] for key in venue.checkpoint().values}


def test_heartbeat_can_leave_a_running_deadline_and_a_tag_ignores_the_least_deadline() -> None:
    venue = trading(deadline_ms=60_000)
    first, second = (venue.execute(a.KeepAlive(1, one * SECOND_NS, 7, 1)) for one in (2, 9))

    assert (first.filled, second.filled, second.result) == (0, 1, first.result)
    for wrong in (a.KeepAlive(1, 9 * SECOND_NS), a.KeepAlive(1, 9 * SECOND_NS, 7, 2)):
        assert venue.try_execute(wrong)[0].code == Code.DEADLINE_INVALID


@pytest.mark.parametrize(("tag", "left"), [(0, {1, 11}), (7, {1})])
def test_brokers_heartbeat_covers_its_slot_or_its_tag_but_no_order_of_the_owner(
    tag: int, left: set[int]
) -> None:
    venue = ProtectedVenue().protect()
    owner, broker = venue.open_session(key_of(1)), venue.open_session(KEYS[Role.BROKER])
    for slot in (0, 1):
        venue.execute(ApprovalSet(1, Terms(KEYS[Role.BROKER], 1, slot)), owner)
        venue.execute(InSlot(slot, order(10 + slot, 7)), broker)
    venue.execute(order(1, 7), owner)

    venue.execute(a.KeepAlive(1, SECOND_NS, tag), broker)
    venue.apply_group(c.group([], 2 * SECOND_NS))

    assert names(venue) == left


@pytest.mark.parametrize(("unless_running", "value"), [(0, 10**6), (1, 0)])
def test_late_heartbeat_counts_the_orders_that_it_can_keep(unless_running: int, value: int) -> None:
    venue = trading()
    venue.execute(order(1))
    venue.execute(a.KeepAlive(1, SECOND_NS, 0, unless_running))

    assert assess(venue.venue, venue.log[-1][1], {}).value == value


def test_snapshot_with_the_heartbeat_of_no_account_is_refused() -> None:
    venue = trading()
    page = (struct.pack(">hq", records.HEARTBEAT, 99), bytes(records.HEARTBEAT_SIZE))

    with pytest.raises(SnapshotError, match="heartbeat's account"):
        restore(venue.genesis, [*venue.checkpoint().values.items(), page])


def start_bot(venue: VenueDriver, scope: int, name: int) -> int:
    session = venue.open_session(key_of(1))
    venue.apply_commands([a.OnDisconnect(1, scope), order(name)], session)
    return session


def lose(venue: VenueDriver, session: int) -> None:
    gone = a.SessionGone(session, venue.next_sequence[session])
    venue.apply_records([c.record(0, gone.frame(0))])


@pytest.mark.parametrize("scope", [Scope.KEY, Scope.ACCOUNT])
def test_restarted_bot_keeps_its_new_orders(scope: Scope) -> None:
    venue = trading()
    first, second, third, fourth = (start_bot(venue, scope, name) for name in (1, 2, 3, 4))
    venue = venue.restored()

    for session, left in ((first, {2, 3, 4}), (third, {4}), (second, {4}), (fourth, set())):
        lose(venue, session)
        assert names(venue) == left


@pytest.mark.parametrize(("rules", "scope"), [(6, Scope.KEY), (7, 0), (7, Scope.ACCOUNT)])
def test_orders_that_no_newer_session_has_taken_over_are_cancelled(rules: int, scope: int) -> None:
    venue = trading(rules)
    old = start_bot(venue, Scope.KEY, 1)
    start_bot(venue, scope, 2)

    lose(venue, old)

    assert names(venue) == set()


def test_session_that_goes_on_covers_all_orders_again() -> None:
    venue = trading()
    old = start_bot(venue, Scope.KEY, 1)
    start_bot(venue, Scope.KEY, 2)
    venue.execute(order(3), old)

    lose(venue, old)

    assert names(venue) == set()


@pytest.mark.parametrize("is_turned_off", [False, True])
def test_silent_watcher_covers_all_orders_again_after_a_while_or_when_it_is_alone(
    *, is_turned_off: bool
) -> None:
    venue = trading()
    watcher, script = (start_bot(venue, Scope.KEY, name) for name in (1, 2))
    if is_turned_off:
        venue.execute(a.OnDisconnect(1, 0), script)
    else:
        venue.apply_group(c.group([], 31 * SECOND_NS))

    lose(venue, watcher)

    assert names(venue) == set()


def test_evicted_session_spares_newer_orders_too() -> None:
    venue = trading(sessions_per_key=2)
    for name in (1, 2, 3):
        start_bot(venue, Scope.KEY, name)

    assert (names(venue), venue.venue.state.registers.handovers.count) == ({2, 3}, 1)
