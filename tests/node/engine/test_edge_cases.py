"""Rare cases. With the scenarios and the other engine tests, they cover every line."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.terms import AccountMode, CloseReason, Intent
from quorumbook.node.engine.snapshot.encoder import digests
from quorumbook.node.engine.state.invariants import InvariantError
from tests.node.engine.test_vault import bound, kinds, wait
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.engine.comparison import VenuePair
from tests.support.engine.venue_driver import VenueDriver, address_of, genesis, key_of

NOBODY = 99
LEG = o.Leg(1, Intent.BUY_YES, 5_000, 1, 1)


def prepared(**limits: int) -> VenueDriver:
    """Return a venue with two open markets in an event, and account 1 with money."""
    pair = VenuePair(genesis(**limits))
    pair.open_account(AccountMode.NET, 10**9)
    pair.execute(c.EventCreate())
    pair.open_market(1)
    pair.open_market(1)
    return pair.engine


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (c.Split(NOBODY, 1, 1), Code.UNKNOWN_ACCOUNT),
        (c.Merge(NOBODY, 1, 1), Code.UNKNOWN_ACCOUNT),
        (c.Merge(1, NOBODY, 1), Code.UNKNOWN_MARKET),
        (life.Convert(NOBODY, 1, 1, (0,)), Code.UNKNOWN_ACCOUNT),
        (life.MergeOutcomes(NOBODY, 1, 1), Code.UNKNOWN_ACCOUNT),
        (o.Quote(NOBODY, (LEG,)), Code.UNKNOWN_ACCOUNT),
    ],
)
def test_command_for_an_unknown_account_or_market_is_rejected(
    command: c.Command, code: Code
) -> None:
    assert prepared().try_execute(command)[0].code == code


@pytest.mark.parametrize("where", [{"market": 2}, {"event": 1}])
def test_cancel_all_succeeds_in_markets_where_the_account_has_no_position(
    where: dict[str, int],
) -> None:
    driver = prepared()
    driver.execute(c.buy_yes(1, 1, 5_000, 1, 1))
    reply, applied = driver.try_execute(c.CancelAll(1, **where))

    closed = [fact.detail for fact in applied.facts]
    assert reply.code == Code.OK
    assert closed == ([CloseReason.CANCEL_ALL] if "event" in where else [])
    driver.execute(c.CancelAll(1))
    assert driver.execute(c.CancelAll(1, event=1)).filled == 0


def test_checkpoint_of_many_order_groups_is_computed_incrementally() -> None:
    driver = prepared(order_groups_per_account=1_024)
    driver.apply_commands([o.OrderGroupSet(1, number, 1) for number in range(1, 201)])
    frozen = driver.venue.freeze()
    steps = 1
    while not frozen.step(1):
        steps += 1
    assert steps > 400
    assert frozen.state_digest == digests(dict(frozen.changes).items())[0]


def test_setting_an_order_group_costs_five_rate_limit_tokens() -> None:
    driver = prepared(rate_refill=1, rate_burst=20)
    session = driver.open_session(key_of(1))
    applied = driver.apply_commands(
        [o.OrderGroupSet(1, number, 5) for number in range(1, 6)], session
    )

    codes = [reply.code for reply in applied.replies]
    assert codes == 4 * [Code.OK] + [Code.RATE_EXCEEDED]


def test_checkpoint_excludes_changes_made_after_it_began() -> None:
    driver = prepared()
    expected = digests(prepared().checkpoint().values.items())
    frozen = driver.venue.freeze()
    driver.execute(c.buy_yes(1, 1, 5_000, 1, 1))
    while not frozen.step(1):
        pass

    assert (frozen.state_digest, frozen.ledger_digest) == expected


def test_maker_rebate_is_credited_in_the_vault() -> None:
    # The driver compares the venue's ledger with the vault's after each batch.
    venue = bound()
    schedule = venue.execute(r.ScheduleCreate(taker_bps=1_000, rebate_bps=5_000)).result
    venue.execute(r.ScheduleAssign(1, schedule))
    venue.execute(c.buy_no(2, 1, 5_000, 100, 1))
    _, applied = venue.try_execute(c.buy_yes(1, 1, 5_000, 100, 1))
    received = [fact.account for fact in applied.facts if fact.kind == "received"]
    applied = wait(venue)

    assert 2 in received
    assert EventType.BATCH_CUT in kinds(applied)


def test_preview_of_an_invalid_order_returns_its_rejection_code() -> None:
    driver = prepared()
    one = c.PlaceWithTerms(1, 1, Intent.BUY_YES, 5_000, 0, 1)
    seen = driver.venue.preview(one.frame(1), 0, 1)

    assert seen.code == driver.try_execute(one)[0].code == Code.SIZE_OUT_OF_RANGE
    assert seen.cash_free == 10**9


def test_preview_of_an_accounts_first_order_in_an_auction_rests_in_full() -> None:
    driver = prepared()
    driver.execute(c.MarketCreate(1, 1, 0, 0))
    driver.execute(life.AuctionCall(3))
    one = c.PlaceWithTerms(1, 3, Intent.BUY_YES, 5_000, 7, 1)
    seen = driver.venue.preview(one.frame(1), 0, 1)

    assert (seen.code, seen.filled, seen.rested) == (Code.OK, 0, 7)


def test_log_entry_with_a_malformed_header_does_not_raise() -> None:
    """An entry that is too short for a header is skipped. A wrong length field is ignored."""
    driver = prepared()
    before = driver.venue.stamp_ns
    assert driver.apply_group(b"short").replies == []
    assert driver.venue.stamp_ns == before

    group = c.group([driver.record(c.AccountOpen(address_of(2), key_of(2)))], before + 1)
    (reply,) = driver.apply_group(b"\x07\0\0\0" + group[4:]).replies
    assert reply.code == Code.OK


def test_applying_a_log_index_twice_raises() -> None:
    driver = prepared()

    with pytest.raises(InvariantError, match="in order"):
        driver.venue.apply(driver.venue.log_index, b"")
