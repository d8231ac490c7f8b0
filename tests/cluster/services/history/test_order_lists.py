"""A page of orders looks at a bounded number of rows, and all pages together miss none."""

from collections.abc import Iterator
from contextlib import closing
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any

import pytest

from quorumbook.client.history import History, order_lists, record_lists
from quorumbook.client.history.database import open_database
from quorumbook.client.history.paging import all_items, full_page
from quorumbook.client.history.records import OrderState, PastOrder
from quorumbook.cluster.services.history.event_rows import ORDER_COLUMNS
from tests.support.history.exchange import Exchange

pytestmark = pytest.mark.integration

MAKER, QUIET, BUSY = 77, 8, 9


def made_up(number: int) -> PastOrder:
    """Return an order. IDs have gaps, three orders share a time, and only the first are quiet."""
    values = dict.fromkeys(ORDER_COLUMNS, 0) | {
        "account": MAKER,
        "order_id": 1_000 + number**2,
        "client_order_id": number + 1,
        "market": QUIET if number < 2 else BUSY,
        "state": OrderState.OPEN if number % 20 == 1 else OrderState.FILLED,
        "opened_ns": 100 + 10 * (number // 3),
    }
    return PastOrder(**{name: int(values[name]) for name in PastOrder._fields})


ORDERS = [made_up(number) for number in range(45)]


@pytest.fixture
def history(address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[History]:
    monkeypatch.setattr(record_lists, "ROWS_A_PAGE_MAX", 15)
    monkeypatch.setattr(order_lists, "_FEW", 10)
    with Exchange(tmp_path).history(address) as found, closing(open_database(address)) as database:
        with database.transaction() as transaction:
            transaction.insert("history_orders", PastOrder._fields, ORDERS)
        yield found


def test_pages_together_have_exactly_the_orders_that_were_asked_for(history: History) -> None:
    periods = [(0, 999), (100, 101), (105, 200), (110, 240), (240, 241), (241, 999), (1, 100)]
    for (since, until), market, state, oldest_first in product(
        periods, (0, QUIET), (0, OrderState.OPEN, OrderState.FILLED), (False, True)
    ):
        question: dict[str, Any] = {"market": market, "state": state, "oldest_first": oldest_first}
        found = all_items(
            history.orders, MAKER, since_ns=since, until_ns=until, limit=7, **question
        )
        expected = [
            one
            for one in sorted(ORDERS, key=lambda one: one.order_id, reverse=not oldest_first)
            if since <= one.opened_ns < until
            and market in {0, one.market}
            and state in {0, one.state}
        ]
        assert list(found) == expected, (since, until, question)


def test_page_for_a_quiet_market_ends_early_with_a_cursor(history: History) -> None:
    page = history.orders(MAKER, market=QUIET, limit=5)

    assert (page.items, page.cursor) == ([], str(ORDERS[-15].order_id))
    assert full_page(partial(history.orders, MAKER, market=QUIET), limit=5) == (ORDERS[1::-1], "")
    assert history.orders(MAKER, market=QUIET, until_ns=110, limit=5) == (ORDERS[1::-1], "")


def test_client_order_id_is_searched_only_among_the_newest_orders(
    history: History, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.client.history.queries.lists.ORDERS_SEARCHED", 5)

    assert history.order_by_client_id(MAKER, 41) == ORDERS[40]
    assert history.order_by_client_id(MAKER, 40) is None
