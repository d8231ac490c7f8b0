"""Snapshots restore the saved state. A damaged one is refused or has a different digest."""

import struct
from collections.abc import Iterator
from typing import Any

import pytest

from quorumbook.node.domain import records, vault_records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import EventKind, Role
from quorumbook.node.engine.queries import record_bytes
from quorumbook.node.engine.snapshot.encoder import Root, StateTree, digests
from quorumbook.node.engine.snapshot.format import RECORD_SIZES, NewerRulesError, SnapshotError
from quorumbook.node.engine.snapshot.interval import snapshot_interval
from quorumbook.node.engine.venue import Venue, restore
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.engine.page_watch import tables_of, touched_before_changed
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import (
    USDC,
    Pages,
    Reply,
    VenueDriver,
    address_of,
    genesis,
    key_of,
)
from tests.support.flows.busy_market import dense_steps
from tests.support.flows.lifecycle import RESOLVERS
from tests.support.flows.strategies import Setting

SETTING = Setting(
    outcomes=EventKind.INDEPENDENT,
    tick=1,
    fees=((100, 20), (30, 0), (0, 0)),
    cash=10**9,
    fills_per_order=1_000,
    cancels_per_command=1,
    open_orders=100_000,
    positions=100,
    shard=1,
    schedule=r.ScheduleCreate(taker_bps=100, maker_bps=20, rebate_bps=2_000),
    fee_account=4,
    challenge_seconds=3,
    conversion_fee_bps=7,
    group_lots=12,
    called=0,
    guards=r.GuardsSet(1, band=9_000, move=9_000, window_ns=10**9, pause_ns=10**9),
)


def busy_venue() -> VenueDriver:
    """Return a venue with orders, positions, sessions and an unfinished background job."""
    flow = SETTING.start()
    for _ in flow.run(dense_steps(7, 200)):
        pass
    driver = flow.pair.engine
    wide = [c.buy_yes(1, 1, 100 + number, 1, 10_000 + number) for number in range(80)]
    driver.apply_commands(wide)
    later_ns = driver.venue.stamp_ns + 10**15
    standing = [
        a.SubaccountOpen(1, 1),
        a.WithdrawRequest(1, USDC),
        a.DeadlineSet(2, later_ns),
        a.BoundsSet(2, 2, open_orders=90_000),
        a.BoundsSet(3, 1, position_lots=10**9),
        a.Stop(0, 2, 3),
        life.MarketTimes(3, 0, later_ns, later_ns - 1),
        life.Pause(2, 1, 1),
        life.Pause(3, 2, 1),
        life.Pause(4, 4, 1),
        c.MarketClose(2),
    ]
    for one in standing:
        driver.execute(one)
    register(driver, b"one", 1, later_ns)
    register(driver, b"two", 2, later_ns)
    driver.execute(life.Propose(2, 5_000))
    driver.execute(c.Configure(0, 16))
    driver.try_execute(c.CancelAll(1, 0))
    assert driver.venue.work_pending
    return driver


def register(driver: VenueDriver, name: bytes, nonce: int, expiry_ns: int = 1 << 62) -> Reply:
    """Register a key called `name` for the wallet that owns account 1."""
    public_key = name.ljust(32, b".")
    command = a.KeyRegister(address_of(1), public_key, nonce, expiry_ns=expiry_ns)
    (reply,) = driver.apply_records([c.record(0, command.frame(0))]).replies
    return reply


def altered(pages: Pages) -> Iterator[dict[bytes, bytes]]:
    """Yield copies of the pages with one page missing, truncated, or changed in one field."""
    for key, value in pages.values.items():
        others = {name: page for name, page in pages.values.items() if name != key}
        yield others
        yield dict(sorted({**others, key: value[:-8]}.items()))
        size = min(len(value), 400)
        for at in range(0, size - 3, 4):
            for registration in (0, 0x7FFFFFFF):
                field = struct.pack("<i", registration)
                yield dict(sorted({**others, key: value[:at] + field + value[at + 4 :]}.items()))


def test_altered_snapshot_is_refused_or_has_a_different_digest() -> None:
    driver = busy_venue()
    pages = driver.checkpoint()
    same = digests(pages.values.items())
    refused = 0
    for other in altered(pages):
        if other == pages.values:
            continue
        try:
            venue = restore(driver.genesis, other.items())
        except SnapshotError, NewerRulesError:
            refused += 1
            continue
        assert venue.tree.digests() != same
    assert refused > 100


@pytest.mark.parametrize(
    ("key", "value"),
    [
        (b"short", b"12345678"),
        (records.MARKET.to_bytes(2, "big") + bytes(8), b""),
        (records.MARKET.to_bytes(2, "big") + bytes(8), bytes(7)),
        ((99).to_bytes(2, "big") + bytes(8), bytes(8)),
        (records.WINDOW.to_bytes(2, "big") + (999 << 10).to_bytes(8, "big"), bytes(32)),
    ],
)
def test_malformed_snapshot_page_is_refused(key: bytes, value: bytes) -> None:
    """The cases: short key, empty page, partial record, unknown kind, unknown session."""
    with pytest.raises(SnapshotError):
        restore(genesis(), [(key, value)])


@pytest.mark.parametrize(
    ("place", "size", "why"), [(1_023, None, "outside"), (None, 32, "does not fit")]
)
def test_reply_window_page_with_a_wrong_position_or_size_is_refused(
    place: int | None, size: int | None, why: str
) -> None:
    driver = busy_venue()
    pages = dict(driver.checkpoint().values)
    key = next(key for key in pages if key.startswith(records.WINDOW.to_bytes(2, "big")))
    value = pages.pop(key)
    number = int.from_bytes(key[2:], "big")
    if place is not None:
        number = number >> records.WINDOW_PAGE_SHIFT << records.WINDOW_PAGE_SHIFT | place
    pages[key[:2] + number.to_bytes(8, "big")] = value[:size]
    with pytest.raises(SnapshotError, match=why):
        restore(driver.genesis, sorted(pages.items()))


def test_snapshot_restores_attestations() -> None:
    driver = VenueDriver(genesis(resolver_quorum=2))
    for name in RESOLVERS[:2]:
        driver.execute(c.KeyGrant(name, Role.RESOLVER))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1))
    driver.execute(c.MarketOpen(1))
    driver.execute(c.MarketClose(1))
    driver.execute(life.Attest(1, 10_000, RESOLVERS[0], 0, b"photo".ljust(32, b".")))
    twin = driver.restored()
    last = life.Attest(1, 10_000, RESOLVERS[1], 0, b"photo".ljust(32, b"."))
    assert driver.try_execute(last) == twin.try_execute(last)
    assert driver.checkpoint() == twin.checkpoint()


def test_snapshot_restores_the_total_event_counts() -> None:
    """Heartbeats report these counts to subscribers of all accounts or all markets."""
    driver = busy_venue()
    writer = driver.restored().venue.state.writer
    sequences = driver.feed.sequences.items()
    private = sum(newest for (family, _), newest in sequences if family == "account")
    public = sum(newest for (family, _), newest in sequences if family == "market")
    assert (writer.private_count, writer.public_count) == (private, public)
    assert min(private, public) > 100


def test_snapshot_restores_a_wallets_nonce_keys_and_expiry_times() -> None:
    driver = VenueDriver(genesis(wallet_keys_per_owner=2))
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    end_ns = driver.venue.stamp_ns + 10**12
    assert register(driver, b"one", 1, end_ns).code == Code.OK
    assert register(driver, b"two", 2).code == Code.OK
    twin = driver.restored()
    for nonce, name, code in (
        (2, b"two", Code.NONCE_USED),
        (3, b"three", Code.TOO_MANY_KEYS),
    ):
        assert register(driver, name, nonce).code == register(twin, name, nonce).code == code
    for venue in (driver, twin):
        venue.apply_group(c.group([], end_ns))
        assert register(venue, b"three", 3).code == Code.OK
    assert driver.checkpoint() == twin.checkpoint()


@pytest.mark.parametrize(
    ("at", "value", "why"),
    [
        (records.RESOLUTION_COUNT, -1, "room"),
        (records.RESOLUTION_COUNT, records.MOST_ATTESTATIONS + 1, "room"),
        (records.RESOLUTION_ATTESTATIONS, 0, "key"),
        (records.RESOLUTION_ATTESTATIONS, 99, "key"),
    ],
)
def test_snapshot_with_an_invalid_attestation_count_or_key_is_refused(
    at: int, value: int, why: str
) -> None:
    driver = VenueDriver(genesis(resolver_quorum=2))
    driver.execute(c.KeyGrant(RESOLVERS[0], Role.RESOLVER))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1))
    driver.execute(c.MarketOpen(1))
    driver.execute(c.MarketClose(1))
    driver.execute(life.Attest(1, 10_000, RESOLVERS[0]))
    pages = dict(driver.checkpoint().values)
    (key,) = [key for key in pages if key.startswith(records.RESOLUTION.to_bytes(2, "big"))]
    field = struct.pack("<q" if why == "room" else "<i", value)
    pages[key] = pages[key][:at] + field + pages[key][at + len(field) :]
    with pytest.raises(SnapshotError, match=why):
        restore(driver.genesis, pages.items())


def test_state_digest_does_not_depend_on_the_checkpoint_step_size() -> None:
    driver = VenueDriver(genesis())
    for number in range(1, 200):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(o.OrderGroupSet(number, 1, 1))
    twin = driver.restored()
    frozen, other = driver.venue.freeze(), twin.venue.freeze()
    while not frozen.step(1):
        pass
    while not other.step(10**6):
        pass
    assert frozen.state_digest == other.state_digest


def test_snapshot_of_another_shard_is_refused() -> None:
    pages = VenueDriver(genesis(2)).checkpoint()
    with pytest.raises(SnapshotError, match="another shard"):
        restore(genesis(3), pages.values.items())


def test_venue_accessors_return_the_state_and_none_for_unknown_numbers() -> None:
    driver = busy_venue()
    venue: Venue = driver.venue
    assert (venue.log_index, venue.stamp_ns) == (venue.state.log_index, venue.state.stamp_ns)
    session = venue.session(driver.operator)
    assert session is not None
    assert session.key_number == 1
    assert venue.event(1) is not None
    for number in (0, -1, 999):
        assert venue.event(number) is None
        assert venue.market(number) is None
        assert venue.account(number) is None


def test_stepping_a_finished_checkpoint_changes_nothing() -> None:
    driver = busy_venue()
    frozen = driver.venue.freeze()
    while not frozen.step(1):
        pass
    before = (frozen.state_digest, frozen.ledger_digest, frozen.page_count)
    assert frozen.step(1)
    assert (frozen.state_digest, frozen.ledger_digest, frozen.page_count) == before


@pytest.mark.parametrize("touch_first", [True, False])
def test_driver_detects_a_page_changed_before_it_is_marked_dirty(touch_first: bool) -> None:
    # The test driver runs this check on every log entry.
    state: Any = busy_venue().venue.state
    account = state.account(1)

    def change() -> None:
        with touched_before_changed(state):
            if touch_first:
                state.touch(account.page)
            account.stream_sequence += 1
            state.touch(account.page)

    if touch_first:
        change()
    else:
        with pytest.raises(AssertionError, match="before they were touched"):
            change()


def test_driver_watches_every_kind_of_record() -> None:
    """So each test of any command also tests that it marks what it changes."""
    venue = BoundVenue(genesis())
    venue.bind()
    apart = {records.VENUE, records.TREASURY, vault_records.VAULT, records.HEARTBEAT}
    apart |= {records.ARCHIVED_EVENT, records.ARCHIVED_MARKET}
    written_in_one_place = {records.WINDOW, vault_records.PAYLOAD, vault_records.PIECE}
    watched = {table.kind for table in tables_of(venue.venue.state)}
    assert watched | apart | written_in_one_place == RECORD_SIZES.keys()


def test_root_digests_computed_in_steps_match_the_trees() -> None:
    tree = StateTree()
    for kind in range(1, 6):
        tree.set(kind, 7, bytes([kind]))
    tree.rehash_all()
    root = Root(tree)
    steps = 1
    while not root.step(1):
        steps += 1
    assert steps == 5
    assert (root.state_digest, root.ledger_digest) == tree.digests()


def test_queried_record_has_the_same_bytes_as_in_the_snapshot() -> None:
    driver = busy_venue()
    account = driver.venue.account(1)
    assert account is not None
    key = records.ACCOUNT.to_bytes(2, "big") + bytes(8)
    assert driver.checkpoint().values[key].startswith(record_bytes(account))


def test_checkpoint_is_due_after_the_configured_number_of_log_bytes() -> None:
    driver = VenueDriver(genesis(checkpoint_bytes=65_536))
    begun = driver.venue.state.bytes_since_snapshot
    groups = 0
    while not driver.venue.snapshot_due:
        driver.apply_records([driver.record(c.EventCreate()) for _ in range(64)])
        groups += 1
    record_bytes_ = 8 + 88
    assert groups == -((begun - 65_536) // (24 + 64 * record_bytes_))  # Rounds up.
    assert driver.venue.state.bytes_since_snapshot == 0


@pytest.mark.parametrize("rules", [5, 6])
def test_interval_between_checkpoints_grows_with_the_state_since_rules_6(rules: int) -> None:
    driver = VenueDriver(genesis(rules_version=rules, checkpoint_bytes=65_536))
    state = driver.venue.state
    assert snapshot_interval(state) == 65_536
    for first in range(1, 1_001, 100):
        numbers = range(first, first + 100)
        driver.apply_commands([c.AccountOpen(address_of(one), key_of(one)) for one in numbers])
    interval = 1_000 * records.ACCOUNT_SIZE if rules == 6 else 65_536
    before = interval

    while not driver.venue.snapshot_due:
        before = state.bytes_since_snapshot
        driver.apply_commands([c.EventCreate()])

    assert before < interval <= before + len(driver.log[-1][1])
    assert snapshot_interval(driver.restored().venue.state) == interval


def test_session_open_with_another_rules_version_is_rejected() -> None:
    driver = VenueDriver()
    frame = c.SessionOpen(bytes(32), 16, bytes(32)).frame(0)
    stamp_ns = driver.venue.stamp_ns + 1
    applied = driver.apply_group(c.group([c.record(0, frame)], stamp_ns, rules_version=99))
    assert applied.replies[0].code == Code.RULES_VERSION_MISMATCH
    assert not applied.events


def test_key_registration_for_a_subaccount_address_is_rejected() -> None:
    """Nobody can sign for that address. If a leader logs one anyway, snapshots must stay valid."""
    driver = VenueDriver()
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    side = driver.venue.account(driver.execute(a.SubaccountOpen(1)).result)
    assert side is not None
    registration = a.KeyRegister(side.address, b"forged".ljust(32, b"."), 1)
    (reply,) = driver.apply_records([c.record(0, registration.frame(0))]).replies
    assert reply.code == Code.UNKNOWN_ACCOUNT
    assert driver.restored().checkpoint() == driver.checkpoint()


def test_driver_detects_a_record_changed_beside_the_one_that_was_saved() -> None:
    state: Any = busy_venue().venue.state
    saved, other = state.account(1), state.account(2)

    def change() -> None:
        with touched_before_changed(state):
            state.touch_record(saved.page, saved.number)
            other.stream_sequence += 1

    with pytest.raises(AssertionError, match="before they were touched"):
        change()


def test_saving_a_record_that_does_not_exist_changes_no_snapshot() -> None:
    driver, twin = busy_venue(), busy_venue()
    state: Any = driver.venue.state
    frozen = driver.venue.freeze()

    state.touch_record(state.account(1).page, 63)
    while not frozen.step(3):
        pass

    assert frozen.state_digest == twin.checkpoint().state_digest
