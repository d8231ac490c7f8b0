"""What a late entry can be worth, and how much of that a node takes on itself."""

import pytest

from quorumbook.cluster.runtime.output.late_report import late_lines
from quorumbook.node.confirmation.late_effects import Assessment, Effect, assess, sizes_before
from quorumbook.node.confirmation.late_entries import DAY_NS, LateEntries, share_of
from quorumbook.node.confirmation.saved import Saved, decode_saved, encode_saved
from quorumbook.node.domain.terms import Intent, TimeInForce
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.commands.lifecycle import AuctionCall
from tests.support.engine.protected_venue import ProtectedVenue
from tests.support.engine.venue_driver import Applied, address_of, key_of

USDC = 1_000_000
TAKE = c.Place(3, 1, Intent.BUY_NO, 8_000, 100, 1)


class Driver(ProtectedVenue):
    """Judges every entry as if it were late."""

    found = Assessment()

    def apply_group(self, group: bytes) -> Applied:
        sizes = sizes_before(self.venue, group)
        applied = super().apply_group(group)
        self.found = assess(self.venue, group, sizes)
        return applied

    def judge(self, command: c.Command) -> Assessment:
        account = getattr(command, "account", 0)
        self.try_execute(command, self.open_session(key_of(account)) if account else None)
        return self.found


@pytest.fixture
def driver() -> Driver:
    """Return a protected venue in which account 2 bids 0.20 for 3 shares."""
    made = Driver(cancels_per_command=1, sweep_items_per_group=16)
    made.protect()
    made.judge(c.Place(2, 1, Intent.BUY_YES, 2_000, 300, 1))
    return made


@pytest.mark.parametrize(
    ("command", "value"),
    [
        (c.CancelAll(3), 0),
        (c.Cancel(3, 1, client_order_id=9), 0),
        (c.Place(3, 1, Intent.BUY_NO, 100, 100, 1, TimeInForce.IOC), 0),
        (a.WithdrawRequest(3, USDC), 0),
        (a.DeadlineSet(3, 10**18), 0),
        (c.MarketCreate(1), 0),
        (TAKE, 800_000),
        (c.Place(3, 1, Intent.BUY_NO, 100, 100, 1), USDC),
        (c.CancelAll(2), 3 * USDC),
        (c.Reduce(2, 1, 100, client_order_id=1), USDC),
        (o.Amend(2, 1, 0, 1, client_order_id=1), 3 * USDC),
        (a.DeadlineSet(2, 10**18), 3 * USDC),
    ],
    ids=str,
)
def test_value_is_the_most_that_hindsight_can_gain(
    driver: Driver, command: c.Command, value: int
) -> None:
    found = driver.judge(command)
    assert (found.value, found.unbounded) == (value, ())


def test_login_and_deposit_are_harmless(driver: Driver) -> None:
    driver.open_session(key_of(3))
    assert driver.found == Assessment()
    driver.deposit(address_of(2), 5)
    assert driver.found == Assessment()


@pytest.mark.parametrize("command", [c.MarketHalt(1), r.LateLimitSet(1), r.TakerDelaySet(1, 1)])
def test_halts_and_votes_need_a_person(driver: Driver, command: c.Command) -> None:
    assert driver.judge(command).unbounded


def test_any_command_needs_a_person_while_an_auction_will_trade(driver: Driver) -> None:
    driver.execute(c.MarketHalt(1))
    driver.agree(AuctionCall(1))
    assert driver.judge(c.CancelAll(3)) == Assessment()
    assert driver.judge(TAKE).unbounded
    driver.apply_records([c.record(0, a.Resume().frame(0))])
    assert driver.found.unbounded


def test_cancels_that_later_entries_finish_need_a_person(driver: Driver) -> None:
    orders = [c.Place(3, 1, Intent.BUY_YES, 100, 1, name) for name in range(1, 30)]
    driver.apply_commands(orders, driver.open_session(key_of(3)))
    assert driver.judge(c.CancelAll(3)).unbounded


def test_fill_at_the_end_of_a_taker_delay_counts_without_a_command(driver: Driver) -> None:
    driver.agree(r.TakerDelaySet(1, 1))
    assert driver.judge(c.PlaceWithTerms(**vars(TAKE), flags=256)).value == USDC
    driver.apply_records([])
    assert driver.found.value == 800_000


@pytest.mark.parametrize("tail", [b"", b"\xff" * 40, bytes(8) + b"\x10\0\0\0\x09" + bytes(11)])
def test_malformed_entry_is_harmless(driver: Driver, tail: bytes) -> None:
    driver.apply_records([tail])
    assert driver.found == Assessment()


def test_saved_report_says_who_gains(driver: Driver) -> None:
    entries = LateEntries((), 0)
    entries.add(7, driver.judge(TAKE))
    report = decode_saved(encode_saved(Saved(late=entries.report(0, 0)))).late
    assert report is not None
    assert list(late_lines(report))[1:3] == [
        "  market 1: account 2 bought 1.00 YES at 0.2000, and gains 0.800000 USDC if YES wins",
        "  market 1: account 3 bought 1.00 NO at 0.8000, and gains 0.200000 USDC if NO wins",
    ]


def worth(value: int) -> Assessment:
    return Assessment((Effect("cancelled", 1, 1, 1, value),))


def test_limit_holds_for_24_hours_and_across_a_restart() -> None:
    entries = LateEntries((), 0)
    entries.add(1, worth(60))
    assert not entries.spend(0, DAY_NS - 1)
    assert entries.spend(100, DAY_NS - 1)

    entries = LateEntries(decode_saved(encode_saved(Saved(spent=entries.spent))).spent, 0)
    entries.add(2, worth(41))
    assert not entries.spend(100, 0), "a clock that is set back frees nothing"
    assert not entries.spend(100, 2 * DAY_NS - 2)
    assert entries.spend(100, 2 * DAY_NS)


def test_no_limit_covers_a_snapshot_or_a_vote() -> None:
    entries = LateEntries((), 5)
    entries.add(6, worth(1))
    assert not entries.spend(100, 0)
    entries.forget_until(5)
    assert entries.spend(100, 0)
    entries.add(7, Assessment(unbounded=("a vote",)))
    assert not entries.spend(100, 0)


@pytest.mark.parametrize("replicas", [3, 4, 5])
def test_all_honest_nodes_together_keep_the_limit(replicas: int) -> None:
    assert 995 < share_of(1_001, replicas) * (replicas - 1) <= 1_001
