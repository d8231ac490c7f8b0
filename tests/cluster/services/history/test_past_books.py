"""Books at past times are those that the history has at the same log entries."""

import random
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history import past_books
from quorumbook.client.history.books import Levels
from quorumbook.client.history.database import open_database
from quorumbook.client.history.past_books import books_before
from quorumbook.cluster.services.history import writer
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.web.api.routes.past_books import read_best_prices
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.node.domain.terms import ASK, BID, Intent
from tests.support.commands import basic as c
from tests.support.history.exchange import MAKER, Exchange

pytestmark = pytest.mark.integration

DAY_MS = 86_400_000
DAY_NS = DAY_MS * 10**6


@pytest.fixture
def books(address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[int, Levels]:
    """Record two months of orders in two markets, and return the first one's book at each time."""
    monkeypatch.setattr(writer, "BOOKS_EVERY", 10)
    exchange, chance, found = Exchange(tmp_path, markets=2, step_ns=DAY_NS), random.Random(1), {}
    for name in range(1, 51):
        intent = chance.choice([Intent.BUY_YES, Intent.BUY_NO])
        price = chance.randrange(4_000, 5_000, 100)
        exchange.execute(c.Place(MAKER, 1 + name % 3 // 2, intent, price, 500, 10**6 + name))
        if name % 10 == 0:
            exchange.trade(Intent.BUY_YES, 1, 0.5)
        with exchange.history(address) as history:
            book = history.book(1)
        sides = ((BID, book.bids), (ASK, book.asks))
        found[exchange.driver.venue.stamp_ns + 1] = {
            (side, price): lots for side, levels in sides for price, lots in levels
        }
    return found


def read(address: str, times: list[int], work_max: int = past_books.WORK_MAX) -> list[Levels]:
    with closing(open_database(address)) as database, database.transaction(read_only=True) as one:
        return [dict(levels) for levels in books_before(one, 1, times, work_max)]


def test_books_are_right_in_a_row_alone_and_with_bounded_work(
    address: str, books: dict[int, Levels], monkeypatch: pytest.MonkeyPatch
) -> None:
    times, expected = list(books), list(books.values())
    assert read(address, times) == expected
    assert [read(address, [one])[0] for one in times[::5]] == expected[::5]
    assert read(address, [1]) == [{}]

    some = read(address, times, work_max=5_000)
    assert 0 < len(some) < len(times)
    assert some == expected[: len(some)]

    monkeypatch.setattr(past_books, "_WORK_BETWEEN_LOOKS", 0)  # It jumps to each saved book.
    assert read(address, times[::7]) == expected[::7]


def test_removed_months_are_refused_and_later_books_stay(
    address: str, books: dict[int, Levels]
) -> None:
    with closing(open_database(address)) as database:
        remove_before(database, 31 * DAY_NS)
        days = range(0, 40 * DAY_MS, DAY_MS)
        with database.transaction(read_only=True) as one:
            kept = read_best_prices(one, 1, days, is_start_given=False).prices
            with pytest.raises(Problem, match="removed the books"):
                read_best_prices(one, 1, days, is_start_given=True)
    assert [one.time // DAY_MS for one in kept] == list(range(30, 40))
    later = {time: levels for time, levels in books.items() if time > 31 * DAY_NS}
    assert read(address, list(later)) == list(later.values())
