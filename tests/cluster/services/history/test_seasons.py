"""Seasons of the leaderboard, on both databases."""

import asyncio
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.source import update_source
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.catalogue.seasons import (
    Season,
    all_seasons,
    begin_season,
    end_season,
)
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.cluster.services.web.exchange.ranking import Ranking, Trader
from quorumbook.cluster.services.web.users.leaderboard import in_season
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.history.test_ranking import Board
from tests.support.engine.venue_driver import address_of
from tests.support.history.exchange import USDC

pytestmark = pytest.mark.integration


class Seasons(Board):
    """The same exchange, with seasons."""

    def trade(self, account: int, sold_at: float) -> None:
        """Buy ten shares at 0.50 and sell them."""
        self.exchange.trade(Intent.BUY_YES, 10, 0.5, account=account)
        self.exchange.trade(Intent.SELL_YES, 10, sold_at, account=account)
        self.exchange.history(self.address).close()

    def change(self, name: str) -> Season:
        """Begin a season, or end one without a name."""
        with self.store.database.transaction() as transaction:
            update_source(transaction, confirmed_ns=time.time_ns() + 10**12)
            return begin_season(transaction, name) if name else end_season(transaction)

    def ranking_in(self, number: int) -> Ranking:
        with self.store.database.transaction() as transaction:
            (season,) = (one for one in all_seasons(transaction) if one.number == number)

        async def adjust(traders: dict[int, Trader]) -> dict[int, Trader]:
            addresses = {account: address_of(account) for account in traders}
            return await self.store.read(lambda one: in_season(one, season, traders, addresses))

        ranking = Ranking(self.store, self._ask, lambda one: self.accounts.get(one, 0), adjust)
        asyncio.run(ranking.read_all())
        return ranking


@pytest.fixture
def board(address: str, tmp_path: Path) -> Iterator[Seasons]:
    made = Seasons(address, tmp_path)
    with made.history, closing(made.store):
        prepare(made.store.database)
        migrate(made.store.database)
        yield made


def results(ranking: Ranking) -> list[tuple[str, float]]:
    return [(one.name, one.profit / USDC) for one in ranking.between("profit", 0, 99)]


def test_season_counts_only_its_own_trades_and_stays_after_its_end(board: Seasons) -> None:
    for account, name in ((3, "Ann"), (4, "Bo"), (5, "Cy")):
        board.name(account, name)
    board.trade(3, 0.9)
    board.change("Spring")
    running = board.ranking_in(1)
    assert results(running) == [("Ann", 0), ("Bo", 0), ("Cy", 0)]

    board.trade(3, 0.4)
    board.trade(4, 0.7)
    board.trade(6, 0.6)
    board.name(6, "Late")
    assert asyncio.run(running.read_changes())
    assert results(running) == [("Bo", 2), ("Late", 1), ("Cy", 0), ("Ann", -1)]

    board.change("Summer")
    ended = board.ranking_in(1)
    board.trade(5, 0.8)
    board.trade(4, 0.1)
    assert asyncio.run(ended.read_changes())
    board.change("")
    board.trade(3, 0.9)

    spring = [("Bo", 2), ("Late", 1), ("Ann", -1)]
    assert results(ended) == results(board.ranking_in(1)) == spring
    assert results(board.ranking_in(2)) == [("Cy", 3), ("Bo", -4)]
    assert ended.between("volume", 0, 1) == [Trader("Bo", 2 * USDC, 12 * USDC)]


def test_season_reads_no_trade_and_nothing_of_other_wallets(board: Seasons) -> None:
    """So its cost cannot grow with them. SQLite also says that it searches by the whole key."""
    board.name(3, "Ann")
    board.trade(3, 0.9)
    board.change("Spring")
    board.trade(3, 0.7)
    board.execute("DELETE FROM history_entries")
    board.execute("DELETE FROM history_account_days")

    assert results(board.ranking_in(1)) == [("Ann", 2)]
    with board.store.database.transaction() as transaction:
        if transaction.kind == "sqlite":
            query = "SELECT profit FROM web_play_results WHERE saved_at = 1 AND address IN (1, 2)"
            ((*_, plan),) = transaction.rows(f"EXPLAIN QUERY PLAN {query}")
            assert "(saved_at=? AND address=?)" in plan


def test_season_needs_a_new_name_and_a_current_history(board: Seasons) -> None:
    with pytest.raises(ValueError, match="no season runs"):
        board.change("")
    board.change("Spring")
    for name, reason in (("spring ", "already"), ("x" * 41, "1 to 40"), (" ", "1 to 40")):
        with pytest.raises(ValueError, match=reason):
            board.change(name)
    with board.store.database.transaction() as transaction:
        update_source(transaction, confirmed_ns=0)
        with pytest.raises(ValueError, match="not up to date"):
            begin_season(transaction, "Summer")
