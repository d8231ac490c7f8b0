"""A leaderboard that follows changes equals one that is read whole, on both databases."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from random import Random

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.exchange import leader_names
from quorumbook.cluster.services.web.exchange.leader_names import remove_name, write_name
from quorumbook.cluster.services.web.exchange.ranking import Ranking, Trader
from quorumbook.node.domain.terms import AccountMode, Intent
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import address_of, key_of
from tests.support.history.exchange import USDC, Exchange

pytestmark = pytest.mark.integration

ACCOUNTS = range(1, 9)


class Board:
    """An exchange with eight accounts, and the ranking of one web process."""

    def __init__(self, address: str, folder: Path) -> None:
        self.address = address
        self.exchange = Exchange(folder)
        for number in ACCOUNTS[2:]:
            self.exchange.execute(
                c.AccountOpen(address_of(number), key_of(number), AccountMode.HOLD)
            )
            self.exchange.execute(c.Deposit(number, 1_000 * USDC, number))
        self.history = self.exchange.history(address)
        self.store = Store(open_database(address))
        self.store.migrate()
        self.accounts = {address_of(number): number for number in ACCOUNTS}
        self.ranking = Ranking(self.store, self._ask, lambda one: self.accounts.get(one, 0))

    async def _ask(self, question: Callable[[History], object]) -> object:
        return question(self.history)

    def name(self, account: int, name: str) -> None:
        """Change a name as another web process does; "" leaves."""
        with self.store.database.transaction() as transaction:
            if name:
                write_name(transaction, address_of(account), name)
            else:
                remove_name(transaction, address_of(account), "")

    def execute(self, statement: str) -> None:
        with self.store.database.transaction() as transaction:
            transaction.execute(statement)

    def follow(self) -> bool:
        return asyncio.run(self.ranking.read_changes())

    def names(self) -> list[str]:
        return [one.name for one in self.ranking.between("profit", 0, 99)]


@pytest.fixture
def board(address: str, tmp_path: Path) -> Iterator[Board]:
    made = Board(address, tmp_path)
    with made.history, closing(made.store):
        asyncio.run(made.ranking.read_all())
        yield made


def test_ranking_follows_trades_and_names(board: Board) -> None:
    random, names = Random(1), dict.fromkeys(ACCOUNTS, "")
    for _ in range(12):
        for account in random.choices(ACCOUNTS, k=3):
            free = sorted({"", "Zoe", "adam", "Émile", "b", "C", "d"} - {*names.values()} | {""})
            names[account] = random.choice(free)
            board.name(account, names[account])
        trader = random.choice(ACCOUNTS[2:])
        board.exchange.trade(Intent.BUY_YES, 2, 0.5, account=trader)
        board.exchange.trade(Intent.SELL_YES, 2, random.choice((0.4, 0.6)), account=trader)
        board.exchange.history(board.address).close()

        assert board.follow()
        results = {one.account: one[1:3] for one in board.history.leaders(market=1)}
        traders = [Trader(name, *results.get(one, (0, 0))) for one, name in names.items() if name]
        by_profit = sorted(traders, key=lambda one: (-one.profit, one.name))
        by_volume = sorted(traders, key=lambda one: (-one.volume, one.name))
        assert len(board.ranking) == len(traders)
        assert board.ranking.between("profit", 0, 99) == by_profit
        assert board.ranking.between("volume", 1, 3) == by_volume[1:3]


def test_name_appears_once_its_wallet_has_an_account(board: Board) -> None:
    board.accounts.clear()
    for account, name in ((3, "stays"), (4, "leaves")):
        board.name(account, name)
    assert (board.follow(), board.names()) == (True, [])
    board.name(4, "")
    board.accounts |= {address_of(3): 3, address_of(4): 4}
    assert (board.follow(), board.names()) == (True, ["stays"])


def test_ranking_notices_changes_that_are_no_longer_listed(
    board: Board, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(leader_names, "CHANGES_KEPT", 2)
    for _ in range(2):  # Before its first change, and after one.
        for account in (1, 2, 3):
            board.name(account, f"trader {account}")
        assert not board.follow()
        asyncio.run(board.ranking.read_all())
        assert board.follow()
    board.execute("DELETE FROM web_leaderboard_changes")  # As in an older dump.
    assert not board.follow()


def test_changes_are_not_lost_when_the_history_fails(board: Board) -> None:
    board.name(3, "patient")
    board.execute("UPDATE history_source SET mismatch = 'not the same log'")
    with pytest.raises(DatabaseError, match="not the same log"):
        board.follow()
    board.execute("UPDATE history_source SET mismatch = ''")
    assert (board.follow(), board.names()) == (True, ["patient"])


def test_ranking_is_read_whole_while_an_older_recorder_writes(board: Board) -> None:
    board.execute("UPDATE history_totaled SET events = events - 1")
    assert not board.follow()
