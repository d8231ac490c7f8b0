"""Parlays with restrictions, budgets, a vault and snapshots. The scenarios have the basic rules."""

import struct
from dataclasses import replace
from typing import Any

import pytest

from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from quorumbook.node.confirmation.late_effects import assess
from quorumbook.node.domain import records
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import EVENT_ENTRY
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import (
    Intent,
    LegResult,
    ParlayState,
    PauseLevel,
    PauseScope,
    Role,
    Scope,
)
from quorumbook.node.engine.parlays.offers import MANY_PARLAYS, MOST_PARLAYS
from quorumbook.node.engine.snapshot.encoder import split_key
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.engine.venue import restore
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands import parlays as bets
from tests.support.commands.approvals import ApprovalSet, Terms
from tests.support.engine.protected_venue import CASH, KEYS, ProtectedVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of, key_of

USDC = 10**6
ALICE, HOUSE = 2, 4
BID = bets.ParlayPlace(ALICE, ((1, 5_000), (-2, 5_000)), 2_500, 4_000, 1)
"""10 USDC pay 40."""


class Exchange(ProtectedVenue):
    """A venue with a vault, two markets, and a house of account 3."""

    def __init__(self, **limits: int) -> None:
        super().__init__(**limits)
        self.apply_commands([c.MarketCreate(1), c.MarketOpen(2), bets.HouseSet(address_of(3))])
        self.execute(a.Transfer(3, HOUSE, CASH, 1))
        self.state: Any = self.venue.state
        self.maker = self.open_session(key_of(3))

    def acceptance(self, parlay: int = bets.FIRST) -> bets.ParlayAccept:
        order_id = self.state.parlays.get(parlay).order_id
        return bets.ParlayAccept(HOUSE, parlay, order_id, order_id)

    def buy(self, bid: bets.ParlayPlace = BID, session: int | None = None) -> None:
        self.execute(self.acceptance(self.execute(bid, session).result), self.maker)

    def resolve(self, *prices: int) -> None:
        for market, price in enumerate(prices, 1):
            self.execute(c.MarketClose(market))
            self.execute(c.MarketResolve(market, price))

    def broker(self, **terms: Any) -> int:
        """Protect the exchange, and return the session of a broker that Alice has approved."""
        self.protect()
        approval = ApprovalSet(ALICE, Terms(KEYS[Role.BROKER], 1, **terms))
        self.execute(approval, self.open_session(key_of(ALICE)))
        return self.open_session(KEYS[Role.BROKER])


@pytest.fixture
def venue() -> Exchange:
    return Exchange()


@pytest.mark.parametrize(
    ("restriction", "code", "leg"),
    [
        (c.MarketHalt(2), Code.MARKET_NOT_OPEN, 2),
        (a.Stop(0, Scope.MARKET, 2), Code.MARKET_STOPPED, 2),
        (a.Stop(0, Scope.VENUE, 0), Code.VENUE_STOPPED, 0),
        (life.Pause(PauseScope.MARKET, 2, PauseLevel.POST_ONLY), Code.PAUSED_POST_ONLY, 2),
        (life.Pause(PauseScope.EVENT, 1, PauseLevel.HALTED), Code.PAUSED_HALTED, 1),
        (a.BoundsSet(Scope.MARKET, 2, order_lots=3_999), Code.ORDER_TOO_LARGE, 2),
        (a.BoundsSet(Scope.MARKET, 2, position_lots=3_999), Code.POSITION_LIMIT_EXCEEDED, 2),
    ],
    ids=str,
)
def test_restriction_of_a_leg_stops_both_the_bettor_and_the_house(
    venue: Exchange, restriction: c.Command, code: Code, leg: int
) -> None:
    venue.execute(BID)
    venue.execute(restriction)

    replies = venue.apply_commands([replace(BID, account=1), venue.acceptance()]).replies

    assert [(one.code, one.result) for one in replies] == [(code, leg)] * 2


@pytest.mark.parametrize(
    ("restriction", "code"),
    [
        (a.Stop(0, Scope.ACCOUNT, ALICE), Code.ACCOUNT_STOPPED),
        (a.BoundsSet(Scope.ACCOUNT, ALICE, reduce_only=1), Code.REDUCE_ONLY),
    ],
    ids=str,
)
def test_restricted_account_loses_its_bid_at_once(
    venue: Exchange, restriction: c.Command, code: Code
) -> None:
    venue.execute(BID)

    commands = [restriction, venue.acceptance(), replace(BID, client_order_id=2)]

    codes = [one.code for one in venue.apply_commands(commands).replies]
    assert codes == [Code.OK, Code.UNKNOWN_ORDER, code]


def test_parlays_and_orders_share_a_position_limit(venue: Exchange) -> None:
    venue.execute(a.BoundsSet(Scope.ACCOUNT, ALICE, position_lots=5_000))
    venue.buy()
    order = c.Place(ALICE, 2, Intent.BUY_NO, 100, 1_001, 2)

    for copy in (venue.restored(), venue):
        replies = copy.apply_commands([order, replace(BID, lots=1_001, client_order_id=2)]).replies
        assert {one.code for one in replies} == {Code.POSITION_LIMIT_EXCEEDED}
        copy.execute(replace(order, lots=1_000, client_order_id=3))
    venue.resolve(0)
    venue.execute(order)


def test_bid_cannot_be_changed_and_an_answer_names_one_order(venue: Exchange) -> None:
    venue.execute(BID)
    changes = (
        o.Amend(ALICE, 0, 1, 0, client_order_id=1),
        o.Replace(ALICE, 0, 1, 0, client_order_id=1, new_client_order_id=2),
    )
    assert set(map(venue.code_of, changes)) == {Code.MARKET_NOT_OPEN}
    venue.execute(venue.acceptance())
    venue.execute(bets.ParlayCashOut(ALICE, bets.FIRST, 2_000, 3))
    of_first_sale = venue.acceptance()
    venue.execute(c.CancelAll(ALICE))
    venue.execute(bets.ParlayCashOut(ALICE, bets.FIRST, 9_999, 4))

    assert venue.code_of(of_first_sale) == Code.UNKNOWN_ORDER


def test_bid_cannot_bring_a_result_of_its_own(venue: Exchange) -> None:
    legs = ((1, 5_000), (2, 5_000 | LegResult.WON << 16))

    assert venue.code_of(replace(BID, legs=legs, price=5_000)) == Code.LEGS_INVALID


def test_stake_and_cash_out_count_against_a_budget(venue: Exchange) -> None:
    """The sale counts at the dearer side, so a thief cannot give a parlay away."""
    broker = venue.broker(spend=40 * USDC)
    assert venue.code_of(replace(BID, account=1), broker) == Code.APPROVAL_MISSING
    assert venue.code_of(replace(BID, lots=16_001), broker) == Code.AGENT_SPEND_EXCEEDED
    venue.buy(BID, broker)
    sale = bets.ParlayCashOut(ALICE, bets.FIRST, 2_500, 2)

    assert venue.code_of(replace(sale, price=2_499), broker) == Code.AGENT_SPEND_EXCEEDED
    venue.execute(sale, broker)
    venue.execute(venue.acceptance(), venue.maker)
    assert (
        venue.code_of(replace(BID, lots=400, client_order_id=3), broker)
        == Code.AGENT_SPEND_EXCEEDED
    )


@pytest.mark.parametrize("allowed", [(1, 2), (EVENT_ENTRY | 1,), (bets.FIRST,)])
def test_approval_with_a_list_of_markets_refuses_parlays(venue: Exchange, allowed: Any) -> None:
    assert venue.code_of(BID, venue.broker(allowed=allowed)) == Code.AGENT_MARKET_NOT_ALLOWED


def test_answers_leave_the_houses_owner_its_tokens() -> None:
    venue = Exchange(rate_refill=1, rate_burst=1)
    for name in range(1, 4):
        venue.buy(replace(BID, client_order_id=name))

    assert venue.cash(HOUSE) == (CASH - 90 * USDC, 0)
    venue.execute(a.Transfer(HOUSE, 3, USDC, 2), venue.maker)


@pytest.mark.parametrize("gas", [1, 8_000_000])
def test_paid_parlay_is_deleted_when_its_batch_is_final(gas: int) -> None:
    """The driver compares the ledgers of the venue and the vault after every entry."""
    venue = Exchange(batch_gas=gas)
    venue.buy()
    venue.resolve(10_000, 0)
    venue.apply_group(c.group([], 200 * SECOND_NS))
    assert venue.restored().venue.market(bets.FIRST) is not None

    venue.flush()

    assert (venue.venue.market(bets.FIRST), venue.cash(ALICE)) == (None, (CASH + 30 * USDC, 0))
    ours, theirs = venue.state.writer, venue.restored().venue.state.writer
    assert (ours.public_count, ours.parlay_count) == (theirs.public_count, theirs.parlay_count)


def test_parlay_waits_for_a_batch_that_cannot_be_closed_yet() -> None:
    """The batch's timer runs out between the result and the payout, while the chain is slow."""
    venue = Exchange(version=3, sweep_items_per_group=16)
    for name in range(1, 5):
        venue.buy(replace(BID, client_order_id=name))
    venue.apply_group(c.group([], 100 * SECOND_NS))
    for account, intent in ((1, Intent.BUY_YES), (ALICE, Intent.BUY_NO)):
        venue.execute(c.Place(account, 2, intent, 5_000, 400, 9))
    venue.resolve(0)
    for seconds in range(200, 900, 100):
        venue.apply_group(c.group([], seconds * SECOND_NS))

    venue.report()
    venue.apply_group(c.group([], 999 * SECOND_NS))

    assert venue.restored().venue.state.parlays.table.count == 4
    venue.flush()
    assert venue.state.parlays.table.count == 0


def test_forced_exits_pay_both_sides_of_a_parlay_once_it_is_decided(venue: Exchange) -> None:
    assert venue.vault is not None
    side = venue.execute(a.SubaccountOpen(ALICE)).result
    venue.execute(a.Transfer(ALICE, side, 20 * USDC, 1))
    venue.buy(replace(BID, account=side))
    venue.execute(bets.ParlayCashOut(side, bets.FIRST, 9_000, 2))
    for owner in (ALICE, 3):
        venue.report_entry(venue.vault.request_exit(address_of(owner)))
    venue.flush()
    assert (venue.vault.exits, venue.state.treasury.withdrawn) == ([], 2 * CASH - 40 * USDC)
    assert venue.shares(side, bets.FIRST) == (4_000, 0, 0, 0)

    venue.resolve(10_000, 5_000)
    venue.flush()

    assert venue.state.treasury.withdrawn == 2 * CASH


@pytest.mark.parametrize(("second", "date"), [(900, 900), (0, 100 + 365 * 86_400)])
def test_vault_gets_the_date_of_the_last_leg(venue: Exchange, second: int, date: int) -> None:
    venue.execute(life.MarketTimes(1, closes_at_ns=30 * SECOND_NS))
    venue.execute(life.MarketTimes(2, closes_at_ns=second * SECOND_NS))
    venue.buy()

    venue.apply_group(c.group([], 100 * SECOND_NS))

    assert venue.state.vault.batches[1].payload.payload[2:7] == date.to_bytes(5, "big")


def test_votes_can_name_a_wallet_before_its_first_deposit(venue: Exchange) -> None:
    venue.protect()
    assert venue.agree(bets.HouseSet(address_of(8))) == Code.OK
    assert venue.agree(a.RateSet(address_of(9), 20)) == Code.OK
    venue.deposit(address_of(9), 9)
    venue.deposit(address_of(8), 8)

    assert venue.state.owner(venue.state.parlays.house.account).cash_free == 8
    ((owner, factor),) = venue.restored().venue.state.registers.rate_factors.items()
    assert (venue.cash(owner), factor) == ((9, 0), 20)


@pytest.mark.parametrize(
    ("limit", "code"),
    [
        (c.Configure(Limit.ACCOUNTS, 5), Code.TOO_MANY_ACCOUNTS),
        (c.Configure(Limit.SUBACCOUNTS_PER_OWNER, 0), Code.TOO_MANY_SUBACCOUNTS),
    ],
)
def test_rejected_house_opens_no_account(venue: Exchange, limit: c.Command, code: Code) -> None:
    venue.execute(limit)

    assert (venue.code_of(bets.HouseSet(address_of(8))), venue.state.treasury.accounts) == (code, 4)


def test_one_owner_cannot_use_up_the_numbers(venue: Exchange) -> None:
    venue.state.parlays.house.created = MANY_PARLAYS
    applied = venue.apply_commands(replace(BID, client_order_id=name) for name in range(2, 19))
    assert [one.code for one in applied.replies] == [Code.OK] * 16 + [Code.RATE_EXCEEDED]

    venue.state.parlays.house.created = MOST_PARLAYS
    assert venue.code_of(BID) == Code.TOO_MANY_MARKETS


def test_result_reaches_parlays_in_slices_also_after_a_restore() -> None:
    venue = Exchange(sweep_items_per_group=16)
    for name in range(1, 11):
        venue.buy(replace(BID, client_order_id=name))
    venue.resolve(0)
    assert venue.state.parlays.house.open == 6
    assert venue.code_of(bets.ParlayCashOut(ALICE, bets.FIRST, 2_000, 99)) == Code.MARKET_NOT_OPEN

    while venue.venue.work_pending:
        assert venue.restored().apply_records([]) == venue.apply_records([])

    assert venue.cash(HOUSE) == (CASH + 100 * USDC, 0)


def test_late_bid_counts_with_its_payout_and_a_late_fill_with_the_larger_stake(
    venue: Exchange,
) -> None:
    venue.execute(BID)
    bid = assess(venue.venue, venue.log[-1][1], {})
    venue.execute(venue.acceptance())
    fill = assess(venue.venue, venue.log[-1][1], {})

    assert [(one.value, one.unbounded) for one in (bid, fill)] == [(40 * USDC, ()), (30 * USDC, ())]


def changed(venue: Exchange, kind: int, offset: int, value: int) -> list[tuple[bytes, bytes]]:
    """Return a snapshot with another value in the first record of a kind."""
    pages = venue.checkpoint().values
    key = next(one for one in pages if split_key(one)[0] == kind)
    pages[key] = pages[key][:offset] + struct.pack("<h", value) + pages[key][offset + 2 :]
    return list(pages.items())


@pytest.mark.parametrize(
    ("kind", "offset"),
    [(records.HOUSE, records.HOUSE_ACCOUNT), (records.PARLAY, records.PARLAY_HOUSE)],
)
def test_snapshot_with_an_unknown_house_is_refused(venue: Exchange, kind: int, offset: int) -> None:
    venue.execute(BID)
    assert venue.restored().execute(venue.acceptance()).filled == BID.lots

    with pytest.raises(SnapshotError, match="missing"):
        restore(venue.genesis, changed(venue, kind, offset, 99))


@pytest.mark.parametrize(
    ("offset", "value", "finding"),
    [
        (records.PARLAY_PARLAY, 1, "lacks its market"),
        (records.PARLAY_ACCOUNT, 1, "account 2 has (4000, 0) lots"),
        (records.PARLAY_STATE, ParlayState.WON, "counts 1 open parlays"),
        (records.PARLAY_STATE, ParlayState.BID, "has no holder"),
        (records.PARLAY_LEGS + 6, LegResult.OPEN, "missed the result of market 1"),
        (records.PARLAY_LEGS + 6, LegResult.DROPPED, "wrong result for market 1"),
        (records.PARLAY_LEGS + 14, LegResult.WON, "its legs give 10000"),
    ],
)
def test_audit_finds_a_wrong_parlay(venue: Exchange, offset: int, value: int, finding: str) -> None:
    venue.buy()
    venue.resolve(10_000)
    assert check_conservation(read_state(venue.checkpoint().values.items())).findings == []

    found = check_conservation(read_state(changed(venue, records.PARLAY, offset, value)))

    assert finding in "; ".join(found.findings)
