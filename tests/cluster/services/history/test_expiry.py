"""Orders that have ended without a fill expire if the operator says so, and nothing else does."""

import json
from contextlib import closing
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from quorumbook.client.history import History
from quorumbook.client.history.database import open_database
from quorumbook.client.history.records import OrderState, PastOrder
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.services.history import expiry, writer
from quorumbook.cluster.services.history.expiry import read_expiry, set_expiry
from quorumbook.cluster.services.history.other_servers import MONTHS_LOCK
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.node.domain.terms import Intent
from tests.support.commands import basic as c
from tests.support.history.exchange import MAKER, ME, Exchange
from tests.support.history.postgresql_server import PostgresqlServer

pytestmark = pytest.mark.integration

KEEP_NS = 3 * DAY_NS


class Quoting(Exchange):
    """Four commands a day. One order rests all the time, and one is cancelled after a fill."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder, step_ns=DAY_NS // 4)
        self.place(MAKER, Intent.BUY_YES, 100)
        partly_filled = self.place(MAKER, Intent.BUY_YES, 5_000, 200)
        self.place(ME, Intent.BUY_NO, 5_000)
        self.execute(c.Cancel(MAKER, 1, partly_filled))

    def place(self, account: int, intent: Intent, price: int, lots: int = 100) -> int:
        return self.driver.execute(
            c.Place(account, 1, intent, price, lots, next(self._names))
        ).result

    def requote(self, days: int) -> None:
        for _ in range(days):
            for account in (ME, MAKER):
                self.execute(c.Cancel(account, 1, self.place(account, Intent.BUY_YES, 2_000)))


def orders(history: History) -> list[PastOrder]:
    return list(history.scan(PastOrder).items)


def kept(exchange: Exchange) -> list[PastOrder]:
    """Return what must stay of a history without the setting."""
    with exchange.history() as whole:
        every = orders(whole)
    due_ns = exchange.driver.venue.stamp_ns - KEEP_NS
    due_ns -= due_ns % (60 * 10**9)
    found = [one for one in every if one.filled or one.state == OrderState.OPEN]
    assert len(found) >= 3
    return [one for one in every if one in found or one.changed_ns >= due_ns]


@pytest.fixture
def exchange(tmp_path: Path) -> Quoting:
    (tmp_path / "whole").mkdir()
    return Quoting(tmp_path / "whole")


def test_only_unfilled_orders_expire_and_only_while_a_time_is_set(
    address: str, exchange: Quoting
) -> None:
    slow = exchange.place(ME, Intent.BUY_YES, 200)
    exchange.requote(8)
    exchange.execute(c.Cancel(ME, 1, slow))  # Its time begins with its end.
    database = open_database(address)
    with exchange.history(address) as history, exchange.history() as whole, closing(database):
        assert len(orders(history)) == 20
        set_expiry(database, KEEP_NS)
        for _ in range(4):
            exchange.history(address).close()
            assert orders(history) == kept(exchange) != orders(whole)
            exchange.requote(1)
        for ask in (History.entries, History.positions, History.balance, History.book):
            assert ask(history, 1) == ask(whole, 1)
        before = orders(history)
        set_expiry(database, 0)
        exchange.requote(5)
        exchange.history(address).close()
        assert {*before} < {*orders(history)}


@pytest.mark.parametrize(("events", "rows"), [(1, 1_000), (1_000, 2)])
def test_a_backlog_expires_in_steps(
    address: str, exchange: Quoting, events: int, rows: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(writer, "LOG_ROW_BYTES", 0)
    monkeypatch.setattr(expiry, "STEP_EVENTS", events)
    monkeypatch.setattr(expiry, "_STEP_ROWS", rows)
    for _ in range(9):
        exchange.requote(1)
        exchange.history(address).close()
    database = open_database(address)
    set_expiry(database, KEEP_NS)
    recorder, counts = writer.HistoryWriter(database), set()
    with History(database) as history:
        for _ in range(9):
            recorder.write({}, {})
            counts.add(len(orders(history)))
        assert len(counts) > 2
        assert orders(history) == kept(exchange)


def test_orders_expire_again_after_a_rewind(address: str, exchange: Quoting) -> None:
    exchange.requote(8)
    with exchange.history(address) as history, closing(open_database(address)) as database:
        set_expiry(database, KEEP_NS)
        exchange.history(address).close()
        index = history.recorded_index()
        rewind(database, lambda: index, lambda _: None)
        assert orders(history) == kept(exchange)


def test_orders_expire_after_old_events_were_removed(address: str, exchange: Quoting) -> None:
    exchange.requote(35)
    with exchange.history(address) as history, closing(open_database(address)) as database:
        remove_before(database, 31 * DAY_NS, with_orders=True)
        set_expiry(database, KEEP_NS)
        exchange.history(address).close()
        assert orders(history) == [
            one
            for one in kept(exchange)
            if one.opened_ns >= 31 * DAY_NS or one.state == OrderState.OPEN
        ]


def test_recorder_does_not_wait_while_months_are_moved(
    postgresql: PostgresqlServer, exchange: Quoting
) -> None:
    address = postgresql.create_database("moving")
    with exchange.history(address) as history, closing(open_database(address)) as database:
        set_expiry(database, KEEP_NS)
        exchange.requote(8)
        with database.transaction() as moving:
            moving.lock(MONTHS_LOCK)
            exchange.history(address).close()
            assert len(orders(history)) == 19
        exchange.history(address).close()
        assert orders(history) == kept(exchange)


def test_command_sets_shows_and_ends_the_expiry(exchange: Quoting, tmp_path: Path) -> None:
    file = tmp_path / "set.db"

    def run(*words: str) -> Result:
        environment = {"QUORUMBOOK_HISTORY": str(file)}
        return CliRunner().invoke(app, ["history", "expire-orders", *words], env=environment)

    assert "there is no database" in run("--after", "3d").output
    exchange.requote(8)
    exchange.history(file).close()
    assert "kept for ever" in run().output
    for words, cause in (
        (["--after", "3m"], "a day to 100 years"),
        (["--after", "3d", "--never"], "not both"),
    ):
        refused = run(*words)
        assert (refused.exit_code != 0, cause in refused.output) == (True, True), refused.output
    assert "none has expired yet" in run("--after", "3 days").output
    exchange.history(file).close()
    assert "those that ended before 1970-01-" in run().output
    with closing(open_database(file)) as database:
        expired_ns = read_expiry(database).expired_ns
        shown = json.loads(run("--never", "--json").output)
        assert (shown["keep_seconds"], shown["expired_ns"]) == (None, expired_ns)
        with database.transaction() as transaction:
            transaction.execute("DROP TABLE history_expiry")
    assert "no recorder of this version" in run("--after", "3d").output
