"""One list has the entries of several accounts, and the orders that the exchange has ended."""

from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history import ended_orders, record_lists
from quorumbook.client.history.database import open_database
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.paging import all_items
from quorumbook.client.history.records import EntryType, PastOrder, StatementEntry
from quorumbook.cluster.services.history.event_rows import ORDER_COLUMNS
from quorumbook.node.domain.terms import AccountMode, CloseReason, Intent, TimeInForce
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import Convert
from tests.support.history.exchange import MAKER, ME, SHARE, USDC, Exchange

pytestmark = pytest.mark.integration


def rest(exchange: Exchange, market: int, account: int = ME, **terms: int) -> None:
    name = exchange.next_name()
    exchange.execute(c.Place(account, market, Intent.BUY_YES, 1_000, 20 * SHARE, name, **terms))


def row_of(one: StatementEntry | PastOrder) -> tuple[int, str, int]:
    name = CloseReason(one.reason).name if isinstance(one, PastOrder) else EntryType(one.kind).name
    return one.account, name, one.market


def test_order_stands_at_its_end_unless_its_owner_asked_for_that(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path, markets=2)
    rest(exchange, 1)
    exchange.execute(c.CancelAll(ME))
    rest(exchange, 1, time_in_force=TimeInForce.IOC)
    rest(exchange, 1)
    exchange.history(address).close()  # Its end is recorded in a later transaction.
    exchange.trade(Intent.BUY_YES, 5, 0.5, market=2)
    exchange.execute(c.MarketClose(1))
    exchange.trade(Intent.BUY_YES, 5, 0.5, market=2)

    with exchange.history(address) as history:
        items = history.activity([ME]).items
        assert [row_of(one)[1:] for one in items] == [
            *(("FILL", 2), ("MARKET_CLOSED", 1), ("FILL", 2), ("DEPOSIT", 0))
        ]
        ended = items[1]
        assert isinstance(ended, PastOrder)
        assert (ended.intent, ended.price, ended.leaves) == (Intent.BUY_YES, 1_000, 20 * SHARE)
        assert history.activity([ME], since_ns=ended.changed_ns).items == items[:2]
        assert history.activity([ME], until_ns=ended.changed_ns).items == items[2:]
        assert history.activity([ME], market=1).items == [ended]


@pytest.mark.parametrize("step_ns", [0, 10**9])
def test_pages_of_any_length_miss_nothing_and_repeat_nothing(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, step_ns: int
) -> None:
    """With a step of 0, everything happens at the same time."""
    monkeypatch.setattr(record_lists, "ROWS_A_PAGE_MAX", 2)
    exchange = Exchange(tmp_path, markets=4, step_ns=step_ns, begin_ns=10**9)
    for market in (1, 2, 3):
        for account in (ME, MAKER, ME, ME, ME):
            rest(exchange, market, account)
        exchange.trade(Intent.BUY_YES, 5, 0.5, market=market)
        exchange.execute(c.MarketClose(market))
        exchange.trade(Intent.BUY_YES, 5, 0.5, market=4)

    with exchange.history(address) as history:
        whole = history.activity([ME, MAKER])
        assert (len(set(whole.items)), whole.cursor) == (2 + 3 * (5 + 4), "")
        for limit in (1, 2, 3, 7):
            assert [*all_items(history.activity, [ME, MAKER], limit=limit)] == whole.items
            first = all_items(history.activity, [ME, MAKER], market=1, limit=limit)
            assert [*first] == [one for one in whole.items if one.market == 1]


def test_sale_merge_and_payout_have_the_cost_of_their_shares(address: str, tmp_path: Path) -> None:
    exchange = Exchange(tmp_path, mode=AccountMode.NET)
    exchange.trade(Intent.BUY_YES, 10, 0.4)
    exchange.trade(Intent.SELL_YES, 5, 0.6)
    exchange.trade(Intent.BUY_NO, 2, 0.5)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, 0))

    with exchange.history(address) as history:
        stakes = history.stakes(history.entries(ME, oldest_first=True).items)
    assert [(EntryType(one.kind).name, one.amount, stake) for one, stake in stakes.items()] == [
        ("FILL", 3 * USDC, 2 * USDC),
        ("MERGE", 2 * USDC, 1_800_000),
        ("REDEEM", 0, 1_200_000),
    ]


def test_conversion_that_makes_pairs_in_two_markets_is_recorded(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path, markets=3, mode=AccountMode.NET)
    for market in (1, 2, 3):
        exchange.trade(Intent.BUY_NO, 10, 0.6, market=market)
    exchange.execute(Convert(ME, 1, 5 * SHARE, (0,)))

    with exchange.history(address) as history:
        assert [row_of(one)[1:] for one in history.activity([ME], limit=2).items] == [
            *(("MERGE", 3), ("MERGE", 2))
        ]
        assert history.balance(ME).cash == (10_000 - 18 + 10) * USDC
        assert sum(one.gain for one in history.disposals(ME)) == USDC


def test_ended_orders_are_found_without_reading_the_cancelled_ones(
    address: str, tmp_path: Path
) -> None:
    Exchange(tmp_path).history(address).close()
    cancelled = dict.fromkeys(ORDER_COLUMNS, 1) | {"state": 3, "reason": int(CloseReason.USER)}
    rows = [[*(cancelled | {"order_id": number}).values()] for number in range(2_000)]
    with closing(open_database(address)) as database, database.transaction() as transaction:
        transaction.insert("history_orders", ORDER_COLUMNS, rows)
        transaction.use_indexes()
        (part,) = ended_orders.ended_parts(transaction, ME, 0, 0, FOREVER_NS)
        ((condition, _),) = part.where
        explain = "EXPLAIN QUERY PLAN" if transaction.kind == "sqlite" else "EXPLAIN"
        plan = transaction.rows(
            f"{explain} SELECT * FROM {part.table} WHERE {condition.replace('?', '1')} "  # noqa: S608
            "ORDER BY changed_ns DESC, order_id DESC LIMIT 100"
        )
    assert "history_orders_ended" in str(plan)
