"""A season's totals are right at every step of saving them, whatever happens between the steps."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from random import Random

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.client.history.source import update_source
from quorumbook.client.record_types.records import MarketRecord
from quorumbook.cluster.runtime.catalogue import season_totals, seasons
from quorumbook.cluster.runtime.catalogue.play_tables import add_user
from quorumbook.cluster.runtime.catalogue.refunds import note_refund
from quorumbook.cluster.runtime.catalogue.season_boundaries import unsaved_boundaries
from quorumbook.cluster.runtime.catalogue.season_totals import (
    Totals,
    read_page,
    save_next_page,
    save_page,
)
from quorumbook.cluster.services.backups.web_tables import copy_tables, load_tables
from quorumbook.cluster.services.history.binding import prepare
from quorumbook.node.domain.terms import AccountMode, Intent
from tests.cluster.services.history.test_seasons import Seasons, board
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import address_of, key_of
from tests.support.history.exchange import USDC

__all__ = ["board"]
pytestmark = pytest.mark.integration


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(season_totals, "PAGE", 2)


def keep_current(board: Seasons) -> None:
    with board.store.database.transaction() as transaction:
        update_source(transaction, confirmed_ns=2**62)


def totals_now(board: Seasons) -> Totals:
    with board.store.database.transaction(read_only=True) as transaction:
        rows = transaction.rows(
            "SELECT address, SUM(profit), SUM(volume) FROM history_positions "
            "JOIN history_accounts USING (account) GROUP BY address"
        )
    return {bytes(one): (profit, volume) for one, profit, volume in rows if profit or volume}


def totals_of(board: Seasons, saved_at: int) -> Totals:
    with board.store.database.transaction(read_only=True) as transaction:
        found = seasons.saved_totals(transaction, saved_at, [*map(address_of, range(1, 20))])
    return {address: one for address, one in found.items() if any(one)}


def steps_of_saving(board: Seasons) -> Iterator[None]:
    """Yield before the next page, and after each. At the end, only saved totals can answer."""
    yield
    keep_current(board)
    while save_next_page(board.store.database):
        yield
        keep_current(board)
    board.execute("DELETE FROM history_entries")
    yield


def test_members_trade_and_join_and_the_next_season_begins_meanwhile(board: Seasons) -> None:
    random, exchange = Random(1), board.exchange
    # Like subaccounts, these share an address. They are more than a page.
    board.execute(
        "UPDATE history_accounts SET address = "
        "(SELECT address FROM history_accounts WHERE account = 4) WHERE account IN (5, 6)"
    )
    for account in range(3, 8):
        exchange.trade(Intent.BUY_YES, 5, 0.3, account=account)
        board.trade(account, account / 10)
    expected = {board.change("Spring").began_at: totals_now(board)}
    exchange.execute(c.AccountOpen(address_of(9), key_of(9), AccountMode.HOLD))
    exchange.execute(c.Deposit(9, 1_000 * USDC, 9))

    step = 0
    for step, _ in enumerate(steps_of_saving(board)):
        for account in (9, *random.sample(range(3, 9), 3)) if step < 4 else ():
            board.trade(account, random.randint(1, 9) / 10)
        if step == 1:
            expected[board.change("Summer").began_at] = totals_now(board)
        if step == 4:
            decide(board)
        assert {at: totals_of(board, at) for at in expected} == expected
    assert step > 6


def decide(board: Seasons) -> None:
    board.exchange.execute(c.MarketClose(1))
    board.exchange.execute(c.MarketResolve(1, 0))
    board.exchange.history(board.address).close()


def test_killed_process_and_a_late_one_lose_no_page(board: Seasons) -> None:
    database = board.store.database
    board.trade(3, 0.9)
    began_at, expected = board.change("Spring").began_at, totals_now(board)
    with database.transaction(read_only=True) as transaction:
        page = read_page(transaction, *unsaved_boundaries(transaction))

    def end_before_the_commit() -> None:
        with database.transaction() as transaction:
            save_page(transaction, page)
            raise SystemExit

    with pytest.raises(SystemExit):
        end_before_the_commit()
    board.trade(3, 0.1)
    for _ in steps_of_saving(board):
        assert totals_of(board, began_at) == expected
    with database.transaction() as transaction:
        save_page(transaction, page)
        assert not unsaved_boundaries(transaction)


@pytest.mark.parametrize("refund_at", [{-1}, {-1, 0}, {-1, 4}, {0}, {4}], ids=str)
def test_refund_is_left_out_once_whenever_it_is_recorded_or_retried(
    board: Seasons, refund_at: set[int]
) -> None:
    market = MarketRecord._make([0] * len(MarketRecord._fields))._replace(number=1)

    def refund(step: int) -> None:
        if step in refund_at:
            with board.store.database.transaction() as transaction:
                assert note_refund(transaction, market, "request") == {7: -4 * USDC}

    with board.store.database.transaction() as transaction:
        add_user(transaction, address_of(7), "")
    board.trade(7, 0.9)
    decide(board)
    refund(-1)
    began_at = board.change("Spring").began_at
    for step, _ in enumerate(steps_of_saving(board)):
        refund(step)
        expected = None if step >= min(refund_at) else (4 * USDC, 14 * USDC)
        assert totals_of(board, began_at).get(address_of(7)) == expected


def test_restored_backup_continues_once_the_history_is_rebuilt(
    board: Seasons, tmp_path: Path
) -> None:
    board.trade(7, 0.9)
    began_at, expected = board.change("Spring").began_at, totals_now(board)
    copy_tables(board.store.database, tmp_path / "backup")
    board.trade(7, 0.2)

    with closing(open_database(tmp_path / "restored")) as restored:
        prepare(restored)
        load_tables(tmp_path / "backup", restored)
        with restored.transaction() as transaction:
            update_source(transaction, confirmed_ns=2**62)
        assert not save_next_page(restored)
        board.exchange.history(tmp_path / "restored").close()
        while save_next_page(restored):
            pass
        with restored.transaction() as transaction:
            assert not unsaved_boundaries(transaction)
            assert seasons.saved_totals(transaction, began_at, [*expected]) == expected


def test_trades_after_a_restore_count_for_the_season_despite_lower_indexes(board: Seasons) -> None:
    board.trade(7, 0.9)
    began_at, expected = board.change("Spring").began_at, totals_now(board)
    board.execute("UPDATE web_season_boundaries SET log_index = log_index + 100")
    board.trade(7, 0.2)
    for _ in steps_of_saving(board):
        assert totals_of(board, began_at) == expected
