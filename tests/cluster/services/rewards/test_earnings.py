"""What resting orders and referrals earn, from the events of the real engine."""

import json
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any
from unittest.mock import patch

import msgspec
import pytest

from quorumbook.client.history.database import Database, DatabaseError, open_database
from quorumbook.cluster.runtime.catalogue.reward_earnings import statement_of, totals_of
from quorumbook.cluster.runtime.catalogue.reward_terms import Pool, ReferralTerms, read_settings
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.rewards.calculator import Calculator
from quorumbook.cluster.services.rewards.day import Statement, calculate_again
from quorumbook.cluster.services.rewards.liquidity import moments
from quorumbook.node.domain.terms import SAME_ACCOUNT, Intent, PauseLevel, PauseScope
from tests.support.commands import basic as c
from tests.support.commands.accounts import SubaccountOpen, Transfer
from tests.support.commands.lifecycle import Pause
from tests.support.commands.orders import OrderGroupSet
from tests.support.engine.venue_driver import address_of
from tests.support.rewarded_exchange import (
    DAY,
    FIRST_DAY,
    HOUR,
    SECOND,
    SHARE,
    USDC,
    RewardedExchange,
)
from tests.support.terminal import Terminal

POOL = Pool(1, 0, 90 * USDC, 20 * SHARE, 300)


@pytest.fixture
def database(tmp_path: Path) -> Iterator[Database]:
    (tmp_path / "history").mkdir()
    with closing(open_database(tmp_path / "history" / "history.db")) as opened:
        yield opened


@pytest.fixture
def exchange(database: Database) -> RewardedExchange:
    found = RewardedExchange(database)
    found.set(POOL)
    return found


def liquidity(exchange: RewardedExchange) -> dict[int, float]:
    return {account: amount / USDC for (account, _, _), amount in exchange.end_day().items()}


def test_order_twice_as_far_from_the_middle_earns_a_quarter(exchange: RewardedExchange) -> None:
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.quote(2, 4_800, 5_200, 100)
    exchange.quote(3, 4_700, 5_300, 100_000)
    assert liquidity(exchange) == {1: 72, 2: 18}


@pytest.mark.parametrize(
    ("middle", "shares"), [(1_000, {1: 67.5, 2: 22.5}), (999, {1: 90}), (9_001, {1: 90})]
)
def test_one_side_earns_a_third_and_nothing_near_the_ends(
    exchange: RewardedExchange, middle: int, shares: dict[int, float]
) -> None:
    exchange.quote(1, middle - 100, middle + 100, 100)
    exchange.do(exchange.order(2, middle - 100, 100, bid=True))
    assert liquidity(exchange) == shares


def test_small_orders_neither_score_nor_move_the_middle(exchange: RewardedExchange) -> None:
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.quote(2, 4_800, 5_200, 100)
    exchange.quote(3, 5_098, 5_099, 19.99)
    assert liquidity(exchange) == {1: 72, 2: 18}


@pytest.mark.parametrize(("limit", "shares"), [(1, {1: 90}), (50 * SHARE, {1: 60, 2: 30})])
def test_orders_score_only_what_their_order_group_lets_them_fill(
    exchange: RewardedExchange, limit: int, shares: dict[int, float]
) -> None:
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.do(OrderGroupSet(2, 1, 10**9))
    for _ in range(3):
        exchange.quote(2, 4_900, 5_100, 100_000, group=1)
    exchange.do(OrderGroupSet(2, 1, limit))
    assert liquidity(exchange) == shares


def test_group_that_is_nearly_used_up_does_not_score(exchange: RewardedExchange) -> None:
    with exchange.database.transaction() as transaction:
        settings = read_settings(transaction)
    assert settings is not None
    exchange.quote(1, 4_800, 5_200, 100)
    exchange.now_ns = moments(settings.secret_of(FIRST_DAY), FIRST_DAY)[700] - SECOND
    exchange.do(OrderGroupSet(2, 1, 1_000 * SHARE))
    exchange.quote(2, 4_900, 5_100, 100_000, group=1)
    exchange.do(exchange.order(3, 5_100, 999, bid=True))
    exchange.now_ns += 2 * SECOND
    exchange.do(c.CancelAll(2))
    assert liquidity(exchange) == {1: 90}


@pytest.mark.parametrize(
    "command",
    [
        c.MarketHalt(1),
        c.MarketClose(1),
        Pause(PauseScope.VENUE, 0, PauseLevel.POST_ONLY),
        Pause(PauseScope.EVENT, 1, PauseLevel.CANCEL_ONLY),
        Pause(PauseScope.MARKET, 1, PauseLevel.HALTED),
    ],
    ids=repr,
)
def test_time_in_which_nobody_can_take_orders_costs_nothing(
    exchange: RewardedExchange, command: c.Command
) -> None:
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.now_ns = FIRST_DAY + 8 * HOUR
    exchange.do(command)
    assert liquidity(exchange) == {1: 30}
    assert exchange.end_day(1) == {}


def test_exchanges_maker_sets_the_middle_and_earns_nothing(
    exchange: RewardedExchange, tmp_path: Path
) -> None:
    exchange.quote(1, 4_990, 5_010, 100_000)
    exchange.do(exchange.order(2, 4_900, 20, bid=True))
    file = tmp_path / "maker.address"
    calculator = Calculator(exchange.database, file)
    exchange.now_ns = FIRST_DAY + HOUR
    exchange.record()
    calculator.catch_up()
    assert (1, "liquidity", 1) in exchange.earned()
    file.write_text(f"0x{address_of(1).hex()}\n")
    calculator.catch_up()
    assert (1, "liquidity", 1) not in exchange.earned()
    assert liquidity(exchange) == {2: 90}


def test_wallets_that_earn_less_than_a_dollar_leave_nothing_to_pay(
    exchange: RewardedExchange,
) -> None:
    exchange.set(Pool(1, FIRST_DAY + 24 * HOUR - 600 * SECOND, 1_000 * USDC, 20 * SHARE, 300))
    exchange.now_ns = FIRST_DAY + 24 * HOUR - 600 * SECOND
    exchange.quote(1, 4_900, 5_100, 2_000)
    for _ in range(100):
        exchange.quote(exchange.open_account(), 4_900, 5_100, 20)
    assert list(liquidity(exchange)) == [1]
    with exchange.database.transaction() as transaction:
        assert transaction.rows("SELECT COUNT(*) FROM web_reward_due") == [(1,)]


def test_hour_earns_its_part_and_an_earlier_releases_day_is_checked_as_it_was_paid(
    exchange: RewardedExchange,
) -> None:
    exchange.now_ns = FIRST_DAY + 23 * HOUR
    exchange.quote(1, 4_900, 5_100, 20)
    assert liquidity(exchange) == {1: 90 / 24}
    with exchange.database.transaction() as transaction:
        new = statement_of(transaction, FIRST_DAY)
        for text, total in ((new, 90 / 24), (new.replace(b',"pays_by_minute":true', b""), 90)):
            statement = msgspec.json.decode(text, type=Statement)
            assert calculate_again(transaction, statement).amounts().total() == total * USDC


def test_day_is_not_final_before_the_history_has_all_of_it(exchange: RewardedExchange) -> None:
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.now_ns = FIRST_DAY + DAY + 59 * SECOND  # The recorder's clock may be ahead.
    exchange.record()
    Calculator(exchange.database).catch_up()
    with exchange.database.transaction() as transaction:
        assert totals_of(transaction, address_of(1)).earned == 0
        assert statement_of(transaction, FIRST_DAY) == b""
    assert exchange.earned() == {(1, "liquidity", 1): 90 * USDC * 1_439 // 1_440}


def test_order_whose_end_was_removed_from_the_history_earns_no_more(
    exchange: RewardedExchange,
) -> None:
    november = 28
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.set(Pool(1, FIRST_DAY + DAY, 0, 1, 1))
    assert liquidity(exchange) == {1: 90}
    exchange.do(c.CancelAll(1))
    exchange.now_ns = FIRST_DAY + november * DAY
    exchange.set(msgspec.structs.replace(POOL, since_ns=exchange.now_ns))
    exchange.quote(2, 4_900, 5_100, 100)
    exchange.record()
    # Release 0.8 did not wait for the payer.
    with patch("quorumbook.cluster.services.history.retention._require_rewards_calculated"):
        remove_before(exchange.database, exchange.now_ns)
    assert exchange.end_day(november) == {(2, "liquidity", 1): 90 * USDC}
    with exchange.database.transaction() as transaction:
        statement = msgspec.json.decode(statement_of(transaction, FIRST_DAY), type=Statement)
        with pytest.raises(DatabaseError, match="old events were removed"):
            calculate_again(transaction, statement)


def test_each_day_has_other_moments_and_one_in_each_minute(exchange: RewardedExchange) -> None:
    with exchange.database.transaction() as transaction:
        settings = read_settings(transaction)
    assert settings is not None
    first, second = (moments(settings.secret_of(day), 0) for day in (0, DAY))
    assert [one // (60 * SECOND) for one in first] == list(range(1_440))
    assert set(first).isdisjoint(second)
    assert {one // SECOND % 60 for one in first} == set(range(60))


def referred(database: Database, rebate_bps: int = 0) -> RewardedExchange:
    """Return an exchange on which account 1 has referred 2 and 3."""
    exchange = RewardedExchange(database, rebate_bps=rebate_bps)
    exchange.set(ReferralTerms(0))
    exchange.refer(2, 1)
    exchange.refer(3, 1)
    exchange.now_ns = FIRST_DAY
    return exchange


def test_referrer_gets_a_tenth_of_the_fees_and_the_friend_a_quarter(database: Database) -> None:
    exchange = referred(database)
    exchange.trade(4, 2)
    exchange.trade(3, 4)
    assert exchange.end_day() == {
        (1, "referral", 0): 575_000,
        (2, "refund", 0): 1_250_000,
        (3, "refund", 0): 187_500,
    }


@pytest.mark.parametrize(("maker", "taker"), [(1, 2), (2, 1), (2, 3)])
def test_trades_among_a_referrer_and_friends_earn_nothing(
    database: Database, maker: int, taker: int
) -> None:
    exchange = referred(database)
    exchange.trade(maker, taker)
    assert exchange.end_day() == {}


def test_trade_with_ones_own_subaccount_earns_nothing(database: Database) -> None:
    exchange = referred(database)
    exchange.do(SubaccountOpen(2), Transfer(2, 5, 10_000 * USDC, 1))
    exchange.do(exchange.order(2, 5_000, 1_000, bid=True))
    own = c.PlaceWithTerms(5, 1, Intent.BUY_NO, 5_000, 1_000 * SHARE, 1, self_trade=SAME_ACCOUNT)
    assert exchange.do(own).fills
    assert exchange.end_day() == {}
    exchange.trade(4, 5)
    assert exchange.end_day(1) == {(1, "referral", 0): 500_000, (2, "refund", 0): 1_250_000}


@pytest.mark.parametrize("rebate_bps", [5_000, 10_000])
def test_unlinked_second_wallet_gets_back_less_than_the_fees(
    database: Database, rebate_bps: int
) -> None:
    exchange = referred(database, rebate_bps)
    facts = exchange.trade(4, 2).facts
    paid = sum(one.fee for one in facts if one.kind == "filled")
    rebate = sum(one.fee for one in facts if one.kind == "received" and one.account == 4)
    earned = sum(exchange.end_day().values())
    assert earned == (5 * USDC - rebate) * 35 // 100
    assert rebate + earned < paid


def test_referral_counts_from_a_deposit_of_five_and_for_its_days(database: Database) -> None:
    exchange = referred(database)
    exchange.set(ReferralTerms(1, share_days=2, refund_days=1))
    friend = exchange.open_account(5 * USDC - 1)
    exchange.refer(friend, 1)
    exchange.trade(4, friend, 1)
    assert exchange.end_day() == {}
    exchange.trade(4, friend, 1)
    exchange.now_ns += HOUR
    exchange.deposit(friend, 1)
    exchange.trade(4, friend, 2)
    assert exchange.end_day(1) == {(1, "referral", 0): 1_000, (friend, "refund", 0): 2_500}
    for day, earned in ((2, {(1, "referral", 0): 1_000}), (3, {})):
        exchange.now_ns += HOUR
        exchange.trade(4, friend, 2)
        assert exchange.end_day(day) == earned


def test_backup_has_the_tables_and_adds_nothing_twice(
    exchange: RewardedExchange, tmp_path: Path
) -> None:
    Store(exchange.database).migrate()
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.refer(2, 1)
    exchange.end_day()
    copy_tables(exchange.database, tmp_path / "copy.db")
    with closing(open_database(tmp_path / "new.db")) as new:
        for database in (new, exchange.database):
            load_tables(tmp_path / "copy.db", database)
            with database.transaction() as transaction:
                assert read_settings(transaction) is not None
                assert totals_of(transaction, address_of(1)).earned == 90 * USDC
                assert transaction.rows("SELECT COUNT(*) FROM web_referrals") == [(1,)]


@pytest.mark.integration
def test_statement_is_verified_from_the_events_and_revenue_shows_the_cost(
    exchange: RewardedExchange, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORUMBOOK_HISTORY", str(tmp_path / "history" / "history.db"))
    terminal, file = Terminal(tmp_path), tmp_path / "statement.json"
    exchange.set(ReferralTerms(0))
    exchange.refer(2, 1)
    exchange.quote(1, 4_900, 5_100, 100)
    exchange.now_ns = FIRST_DAY + DAY + HOUR
    exchange.trade(4, 2)
    exchange.set(Pool(1, FIRST_DAY + 2 * DAY, 0, 1, 1))
    exchange.end_day(1)
    revenue = terminal("history", "revenue")["rewards"]
    assert revenue["total"] == {"liquidity": 180 * USDC, "referrals": 1_750_000}
    assert [one["day"] for one in revenue["days"]] == ["2024-10-05", "2024-10-04"]

    statement: dict[str, Any] = terminal("rewards", "statement", "2024-10-05")
    with exchange.database.transaction() as transaction:
        settings = read_settings(transaction)
        transaction.execute("DELETE FROM schema_versions WHERE name = 'web_rewards'")
    assert settings is not None
    file.write_text(json.dumps(statement))
    assert terminal("rewards", "verify", str(file)) == {
        "day": "2024-10-05",
        "secret_hash": settings.hash_of(FIRST_DAY + DAY).hex(),
        "total": 91_750_000,
        "differences": [],
    }
    statement["earnings"][0][3] += 1
    file.write_text(json.dumps(statement))
    changed = json.loads(terminal("rewards", "verify", str(file), code=1))
    assert changed["differences"] == [[address_of(1).hex(), "liquidity", 1, 90_000_001, 90_000_000]]
