"""What rules 2 change for the vault: market dates and the size of a batch."""

from typing import Any

from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import AccountMode
from quorumbook.node.engine.settlement.gas_budget import (
    CHANGES_GAS,
    CONVERTED_GAS,
    FINAL_PRICE_GAS,
    MOST_WITHDRAWALS,
    PAYOUT_GAS,
    fits,
    full_at,
)
from tests.node.engine.test_vault import kinds, trade, wait
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.vault import BatchSign
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import SECOND_NS, address_of, genesis, key_of

CASH = 10**9
DAY = 86_400


def bound(accounts: int = 2, *, rules: int = NEWEST_RULES, version: int = 2, **limits: int) -> Any:
    """Return a venue with the given versions of rules and vault, and funded accounts."""
    venue = BoundVenue(genesis(0, rules, **limits), step_ns=10**6)
    for number in range(1, accounts + 1):
        venue.execute(c.AccountOpen(address_of(number), key_of(number)))
    venue.bind(address_of(1), version)
    for number in range(1, accounts + 1):
        venue.deposit(address_of(number), CASH)
    return venue


def closes_in(venue: BoundVenue, market: int, days: int) -> int:
    """Set a market's closing time; return it in seconds."""
    closes_at = venue.venue.stamp_ns // SECOND_NS + days * DAY
    venue.execute(life.MarketTimes(market, closes_at_ns=closes_at * SECOND_NS))
    return closes_at


def test_postponed_closing_time_is_sent_to_the_vault() -> None:
    """No further trade is needed. After a freeze, the market must not be split before its end."""
    venue = bound()
    venue.execute(c.EventCreate())
    venue.execute(c.MarketCreate(1))
    venue.execute(c.MarketOpen(1))
    first = closes_in(venue, 1, 1)
    trade(venue)
    wait(venue)
    venue.report()
    assert venue.vault.pools[1].resolve_by == first

    later = closes_in(venue, 1, 101)
    assert venue.restored().checkpoint() == venue.checkpoint()
    assert EventType.BATCH_CUT in kinds(wait(venue))
    assert venue.vault.pools[1].resolve_by == later
    assert EventType.BATCH_CUT not in kinds(wait(venue))


def test_pool_date_is_the_latest_closing_time_of_its_markets() -> None:
    """A market that has closed no longer affects the date."""
    venue = bound()
    venue.execute(c.EventCreate(exclusive=1))
    venue.apply_commands(c.MarketCreate(1) for _ in range(3))
    for market in (1, 2, 3):
        venue.execute(c.MarketOpen(market))
        closes_in(venue, market, market)
    trade(venue, market=2)
    wait(venue)
    venue.report()
    later = closes_in(venue, 2, 9)
    closes_in(venue, 1, 4)
    wait(venue)
    assert venue.vault.pools[1].resolve_by == later
    closes_in(venue, 2, 20)
    for market in (1, 2, 3):
        venue.execute(c.MarketClose(market))
    wait(venue)
    assert venue.vault.pools[1].resolve_by == later


def test_postponed_closing_time_is_sent_only_under_rules_2_to_a_version_2_vault() -> None:
    """A version 1 vault refuses a changed date. Rules 1 do not record the vault's version."""
    for rules, version in ((2, 1), (1, 2)):
        venue = bound(rules=rules, version=version)
        venue.execute(c.EventCreate())
        venue.execute(c.MarketCreate(1))
        venue.execute(c.MarketOpen(1))
        first = closes_in(venue, 1, 1)
        trade(venue)
        wait(venue)
        venue.report()
        closes_in(venue, 1, 101)
        trade(venue, name=2)
        wait(venue)
        assert venue.vault.pools[1].resolve_by == first


def test_vault_version_is_set_by_a_majority_of_replicas() -> None:
    venue = bound()
    venue.execute(a.WithdrawRequest(1, CASH))
    wait(venue)
    vault = venue.venue.state.vault
    venue.execute(BatchSign(1, vault_version=3), venue.replicas[0])
    venue.execute(BatchSign(1), venue.replicas[1])
    assert vault.version == 0
    venue.execute(BatchSign(1, vault_version=2), venue.replicas[1])
    assert vault.version == 0
    venue.execute(BatchSign(1, vault_version=2), venue.replicas[2])
    assert vault.version == 2
    assert venue.restored().checkpoint() == venue.checkpoint()


def test_settlement_batch_pays_as_many_vault_exits_as_fit() -> None:
    """Paying many exits per batch makes it hard to delay an exit until the vault can be frozen."""
    venue = bound(accounts=500)
    for number in range(1, 501):
        venue.report_entry(venue.vault.request_exit(address_of(number)))
    wait(venue)
    first = len(venue.vault.queued)
    assert first > 6 * MOST_WITHDRAWALS
    assert len(venue.vault.exits) == 500 - first
    wait(venue, 10)
    assert venue.vault.exits == []


def test_exit_of_an_owner_with_many_subaccounts_uses_one_withdrawal() -> None:
    """A batch reads a limited number of requests, so a few owners could otherwise delay all."""
    venue = bound(accounts=3)
    for number in range(1, 31):
        side = venue.execute(a.SubaccountOpen(2)).result
        venue.execute(a.Transfer(2, side, 1_000, number))
    venue.report_entry(venue.vault.request_exit(address_of(2)))
    assert len(venue.venue.state.registers.withdrawals.open) == 1
    wait(venue)
    assert venue.vault.queued == [(2, CASH)]
    assert venue.vault.exits == []
    assert venue.restored().checkpoint() == venue.checkpoint()


def test_first_share_conversion_in_a_large_event_is_settled_in_two_vault_batches() -> None:
    """Creating the collateral pool and converting in one batch would need 20 million gas."""
    venue = bound(accounts=3, markets_per_event=420, batch_gas=1_500_000)
    venue.execute(c.EventCreate(exclusive=1))
    venue.apply_commands(c.MarketCreate(1) for _ in range(420))
    venue.apply_commands(c.MarketOpen(market) for market in range(1, 421))
    side = venue.execute(a.SubaccountOpen(2, AccountMode.HOLD)).result
    venue.execute(a.Transfer(2, side, 10**6, 1))
    venue.execute(c.Split(side, 1, 1))
    _, applied = venue.try_execute(life.Convert(side, 1, 1, (0,)))
    assert kinds(applied).count(EventType.BATCH_CUT) == 2
    assert venue.vault.pools[1].sets == 1
    assert venue.restored().checkpoint() == venue.checkpoint()


def test_payouts_count_towards_the_gas_of_a_batch() -> None:
    """The vault pays a position in the batch that changes it, which costs extra gas."""
    venue = bound()
    venue.execute(c.EventCreate())
    venue.execute(c.MarketCreate(1))
    venue.execute(c.MarketOpen(1))
    trade(venue)
    vault = venue.venue.state.vault
    before = vault.gas
    venue.execute(c.MarketClose(1))
    venue.execute(c.MarketResolve(1, 10_000))
    while venue.venue.work_pending:
        venue.apply_records([])
    assert vault.gas == before + FINAL_PRICE_GAS + 2 * PAYOUT_GAS


def test_lowering_the_gas_limit_seals_a_batch_that_exceeds_it() -> None:
    venue = bound()
    venue.execute(c.EventCreate())
    venue.execute(c.MarketCreate(1))
    venue.execute(c.MarketOpen(1))
    trade(venue)
    _, applied = venue.try_execute(c.Configure(Limit.BATCH_GAS, 50_000))
    assert EventType.BATCH_CUT in kinds(applied)


def test_largest_allowed_event_leaves_room_in_a_batch_for_other_changes() -> None:
    """Otherwise every change would need its own batch once such an event exists."""
    widest = max(width for width in range(1, 1_025) if fits(1, width))
    state: Any = BoundVenue(genesis(markets_per_event=widest, batch_gas=20_000_000)).venue.state
    assert widest > 400
    assert 1_000_000 < full_at(state.limits, 1) < CHANGES_GAS - widest * CONVERTED_GAS
