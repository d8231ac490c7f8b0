"""Rules 10 move orders and recent ids to wide pages, in steps that no trader can notice."""

import struct
from random import Random

import pytest

from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.domain import records
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import MAY_WAIT, Intent
from quorumbook.node.engine.snapshot.encoder import page_key, split_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.engine.venue_driver import (
    SECOND_NS,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)

ACCOUNTS = 70
ITEMS = 16
MOVED = (records.ORDER, records.RECENT_IDS)


def opened(rules, shard=0, **limits):
    """Return a venue with funded accounts and two markets, of which the second delays takers."""
    start = genesis(shard, rules, sweep_items_per_group=ITEMS, recent_ids_per_account=3, **limits)
    driver = VenueDriver(start)
    numbers = range(1, ACCOUNTS + 1)
    driver.apply_commands(c.AccountOpen(address_of(one), key_of(one)) for one in numbers)
    driver.apply_commands(c.Deposit(one, 10**10, one) for one in numbers)
    driver.execute(c.EventCreate())
    driver.apply_commands([c.MarketCreate(1), c.MarketCreate(1), r.TakerDelaySet(2, 3 * SECOND_NS)])
    driver.apply_commands([c.MarketOpen(1), c.MarketOpen(2)])
    return driver


def with_orders(count, rules=9):
    """Return a venue with so many resting orders, and an ended one in each account."""
    driver = opened(rules)
    numbers = range(1, ACCOUNTS + 1)
    driver.apply_commands(c.buy_yes(one, 1, 100, 100, 1) for one in numbers)
    driver.apply_commands(c.Cancel(one, 1, client_order_id=1) for one in numbers)
    driver.apply_commands(c.buy_yes(1 + n % ACCOUNTS, 1, 100, 100, 2 + n) for n in range(count))
    return driver


def patient(account, market, price, lots, name):
    """Return a buy that may wait for a taker delay. It then rests after orders with later ids."""
    return c.PlaceWithTerms(account, market, Intent.BUY_YES, price, lots, name, flags=MAY_WAIT)


def drawn(random):
    """Return a command. The ids are few, so that many are still taken."""
    account, market, name = random.randint(1, ACCOUNTS), random.randint(1, 2), random.randint(1, 9)
    price, lots = 100 * random.randint(30, 53), 100 * random.randint(1, 4)
    return random.choice(
        (
            *[patient(account, market, price, lots, name)] * 2,
            *[c.buy_no(account, market, price, lots, name)] * 2,
            c.sell_yes(account, market, price + 1_500, 100, name),
            c.Cancel(account, market, client_order_id=name),
            c.Reduce(account, market, 100, client_order_id=name),
            o.Replace(account, market, price, lots, client_order_id=name, new_client_order_id=9),
            c.CancelAll(account),
        )
    )


def widths(pages):
    """Return the kinds of the pages that can be wide, each with whether it is."""
    keys = map(split_key, pages.values)
    return {(kind, number >= records.WIDE_PAGE) for kind, number in keys if kind in MOVED}


class Node:
    """Applies a log. At random moments it saves a snapshot in slices, or starts from its last."""

    def __init__(self, driver, random):
        self.genesis, self.log, self.random = driver.genesis, driver.log, random
        self.saved = dict(driver.checkpoint().values)
        self.restart()

    def restart(self):
        self.venue, self.running = restore(self.genesis, sorted(self.saved.items())), None

    def follow(self):
        if self.random.random() < 0.1:
            self.restart()
        for index, entry in self.log[self.venue.log_index :]:
            self.venue.apply(index, entry)
        if self.running is None and self.random.random() < 0.5:
            self.running = self.venue.freeze()
        if self.running is not None and self.running.step(self.random.choice((2, 20, 500))):
            self.commit()

    def commit(self):
        pages = self.saved | dict(self.running.changes)
        self.saved, self.running = {key: value for key, value in pages.items() if value}, None

    def pages(self):
        for _ in range(2):  # The one that runs, and then one of the present.
            self.running = self.running or self.venue.freeze()
            assert self.running.step(10**6)
            self.commit()
        return self.saved


@pytest.mark.parametrize("seed", range(4))
def test_nodes_agree_during_the_move_and_trade_as_on_wide_pages_from_the_start(seed):
    random = Random(seed)
    moving, wide = opened(9, shard=seed % 2), opened(10, shard=seed % 2)

    def apply(commands, other=None):
        replies = moving.apply_commands(commands).replies
        assert replies == wide.apply_commands(other or commands).replies or other

    for _ in range(12):
        apply([drawn(random) for _ in range(100)])
    nodes = [Node(moving, Random(random.random())) for _ in range(3)]
    apply([r.RulesSet(10)], other=[c.Checkpoint()])
    entries = 0
    while moving.venue.state.page_move.is_running:
        entries += 1
        limit = c.Configure(Limit.RECENT_IDS_PER_ACCOUNT, random.choice((0, 3, 3)))
        apply([limit, *(drawn(random) for _ in range(random.choice((0, 5, 60))))])
        pages = moving.checkpoint().values
        assert not check_conservation(read_state(pages.items())).findings
        for node in nodes:
            node.follow()
            assert node.venue.digest == moving.venue.digest
        assert random.random() < 0.7 or nodes[0].pages() == pages

    ours, theirs = moving.checkpoint(), wide.checkpoint()
    assert entries >= 5
    assert all(node.pages() == ours.values for node in nodes)
    assert all(is_wide for _, is_wide in widths(ours))
    for key in ours.values.keys() | theirs.values.keys():
        assert split_key(key)[0] not in MOVED or ours.values[key] == theirs.values[key]
    assert not first_stale_page(moving.genesis, moving.log)


def test_each_entry_moves_few_records_and_an_idle_exchange_asks_for_the_next():
    driver = with_orders(300)
    assert widths(driver.checkpoint()) == {(kind, False) for kind in MOVED}
    driver.execute(r.RulesSet(10))
    moved = []
    while driver.venue.work_pending:
        pages = driver.checkpoint().values.items()
        first_wide = page_key(records.ORDER, records.WIDE_PAGE)
        wide = [value for key, value in pages if first_wide <= key < page_key(records.KEY, 0)]
        moved.append(sum(map(len, wide)) // records.ORDER_SIZE)
        assert not driver.apply_commands([]).events

    assert moved[:18] == [ITEMS * entry for entry in range(1, 19)]
    assert widths(driver.checkpoint()) == {(kind, True) for kind in MOVED}
    assert page_key(records.PAGE_MOVE, 0) not in driver.checkpoint().values


def test_ids_of_ended_orders_between_the_open_ones_are_passed_in_bounded_steps():
    driver = with_orders(1)
    state = driver.venue.state
    state.touch(state.treasury_page)
    state.treasury.orders += 64 * 10_000  # As if so many had come and gone.
    driver.execute(r.RulesSet(10))
    entries = 1
    while driver.venue.work_pending:
        driver.apply_commands([])
        entries += 1

    assert entries == pytest.approx(10_000 / (16 * ITEMS), abs=2)
    assert widths(driver.checkpoint()) == {(kind, True) for kind in MOVED}


def test_order_that_stays_alone_keeps_one_slot_and_a_late_neighbour_gets_its_own():
    driver = opened(10)
    driver.execute(c.buy_no(1, 2, 5_000, 100, 1))
    driver.step_ns = 1
    late = driver.execute(patient(2, 2, 5_000, 300, 1)).result
    driver.execute(c.Cancel(1, 2, client_order_id=1))
    driver.apply_commands(c.buy_yes(3, 1, 100, 100, name) for name in range(1, 100))
    driver.apply_commands(c.Cancel(3, 1, client_order_id=n) for n in range(1, 100) if n != 50)
    twin = driver.restored()

    for one in (driver, twin):
        orders = one.venue.state.orders
        assert len(orders.table.page(records.WIDE_PAGE).records) == 1
        assert [number for number in range(-300, 300) if orders.get(number)] == [late + 50]
        one.run_until(one.venue.stamp_ns + 4 * SECOND_NS)
        assert [number for number in range(-300, 300) if orders.get(number)] == [late, late + 50]
    assert driver.checkpoint() == twin.checkpoint() == driver.replayed().checkpoint()


def test_buy_and_its_end_leave_the_position_out_of_the_next_snapshot():
    driver = with_orders(ACCOUNTS, rules=10)
    driver.checkpoint()

    driver.execute(c.buy_yes(1, 1, 200, 300, 500))
    driver.execute(c.Reduce(1, 1, 100, client_order_id=500))
    driver.execute(o.Replace(1, 1, 300, 300, client_order_id=500, new_client_order_id=501))
    driver.execute(c.Cancel(1, 1, client_order_id=501))

    kinds = {page.kind for page in driver.venue.state.pages.dirty}
    assert records.ACCOUNT in kinds
    assert records.POSITION not in kinds


@pytest.mark.parametrize(
    ("move", "why"),
    [
        (None, "wrong width"),
        ((10**6, 55), "kind 7 has the wrong width"),
        ((1, 55), "kind 7 has the wrong width"),
        ((355, 60), "kind 26 has the wrong width"),
    ],
)
def test_snapshot_whose_move_contradicts_its_pages_is_refused(move, why):
    driver = with_orders(300)
    driver.execute(r.RulesSet(10))
    pages, key = driver.checkpoint().values, page_key(records.PAGE_MOVE, 0)
    assert struct.unpack("<qq", pages.pop(key)) == (355, 55)
    pages |= {key: struct.pack("<qq", *move)} if move else {}

    with pytest.raises(SnapshotError, match=why):
        restore(driver.genesis, sorted(pages.items()))


def test_snapshot_with_a_move_under_older_rules_is_refused():
    driver = with_orders(3)
    pages = driver.checkpoint().values | {
        page_key(records.PAGE_MOVE, 0): struct.pack("<qq", 99, 99)
    }
    with pytest.raises(SnapshotError, match="rules that have none"):
        restore(driver.genesis, sorted(pages.items()))


@pytest.mark.parametrize(
    ("account", "count", "why"),
    [(1, 0, "do not fit"), (1, 999, "do not fit"), (20, 1, "another page's"), (2, 1, "missing")],
)
def test_wide_page_of_recent_ids_with_a_wrong_header_is_refused(account, count, why):
    driver = with_orders(3, rules=10)
    pages, key = driver.checkpoint().values, page_key(records.RECENT_IDS, records.WIDE_PAGE)
    pages[key] = struct.pack("<ii", account, count) + pages[key][8:]
    with pytest.raises(SnapshotError, match=why):
        restore(driver.genesis, pages.items())
