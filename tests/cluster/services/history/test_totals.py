"""The recorder's totals give the same answers as the rows that they summarize."""

import tarfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from random import Random

import pytest

from quorumbook.client.history import History, totals
from quorumbook.client.history.database import Database, open_database
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.revenue import TABLES as SUMS
from quorumbook.client.history.schema import TABLES
from quorumbook.cluster.services.history import writer
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain.terms import AccountMode, Intent
from quorumbook.node.engine.venue import Venue
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.venue_driver import address_of, key_of
from tests.support.history.exchange import MAKER, ME, USDC, Exchange
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.history.venue_log import VenueLog, feeds_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.integration


class Crowd(Exchange):
    """Three users and a market maker. The maker and one user also trade with a subaccount."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder, markets=3, taker_fee_bps=100, step_ns=DAY_NS // 5)
        self._random = Random(1)
        for number in (3, 4):
            self.execute(c.AccountOpen(address_of(number), key_of(number), AccountMode.HOLD))
            self.execute(c.Deposit(number, 1_000 * USDC, number))
        for owner in (ME, MAKER):
            own = self.driver.execute(a.SubaccountOpen(owner, AccountMode.HOLD)).result
            self.execute(a.Transfer(owner, own, 1_000 * USDC, 1))

    def go_on(self, trades: int) -> None:
        """Have any two owners trade, also without the maker."""
        random = self._random
        for _ in range(trades):
            owners = random.sample([(ME, 5), (MAKER, 6), (3,), (4,)], 2)
            market, price = random.randint(1, 3), random.randint(10, 90) * 100
            yes, no = map(random.choice, owners)
            self.execute(c.Place(yes, market, Intent.BUY_YES, price, 200, next(self._names)))
            self.execute(c.Place(no, market, Intent.BUY_NO, 10_000 - price, 200, next(self._names)))
        self.trade(Intent.BUY_YES, 2, 0.3)
        self.trade(Intent.SELL_YES, 1, 0.6)

    def record_in_parts(self, database: Database) -> None:
        """Record transactions of any size, some of them with a new recorder."""
        recorder, venue, new = HistoryWriter(database), Venue(self.driver.genesis), b""
        for index, group in self.driver.log:
            venue.apply(index, group)
            new += venue.events
            if self._random.random() < 0.2 or index == self.driver.venue.log_index:
                frames, new = feeds_of(new), b""
                recorder.write(frames, dict.fromkeys(frames, index))
                if self._random.random() < 0.2:
                    recorder = HistoryWriter(database)


def answers(history: History) -> list[object]:
    found: list[object] = [sorted(history.standings(range(9))), history.profits(ME)]
    found += [history.leaders(by=by) for by in ("profit", "volume", "fees")]
    for maker in (b"", address_of(MAKER)):
        found.append(history.revenue(maker=maker))
        for first, days in ((4, 1), (5, 2), (6, 4), (8, 9), (11, 1), (13, 3), (99, 1)):
            found.append(history.revenue(first * DAY_NS + 1, (first + days) * DAY_NS, maker=maker))
    return found


def has_totals(history: History) -> bool:
    return history.changed_standings(None).mark is not None


def drop_totals(database: Database) -> None:
    """Leave the tables as version 0.3.0 has them."""
    with database.transaction() as transaction:
        for table in totals.TABLES:
            transaction.execute(f"DROP TABLE {table}")
        for index in ("history_accounts_address", "history_accounts_owner"):
            transaction.execute(f"DROP INDEX {index}")
        transaction.execute("DELETE FROM schema_versions WHERE name = 'history_totals'")


@contextmanager
def older_recorder() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        for name in ("add_to_totals", "mark_totaled", "catch_up_totals"):
            patch.setattr(writer, name, lambda *_: None)
        yield


def test_answers_are_the_same_with_totals_without_and_after_the_migration(
    address: str, tmp_path: Path
) -> None:
    crowd, database = Crowd(tmp_path), open_database(address)
    crowd.go_on(30)
    crowd.record_in_parts(database)
    with History(database) as history:
        assert has_totals(history)
        assert history.revenue(maker=address_of(MAKER)).total.users == 3
        expected = answers(history)
        drop_totals(database)
        assert not has_totals(history)
        assert answers(history) == expected
        HistoryWriter(database)
        assert has_totals(history)
        assert answers(history) == expected


def test_totals_follow_every_kind_of_entry(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(writer, "KNOWN_MOST", 5)
    database = open_database(address)
    recorder, new = HistoryWriter(database), b""
    for index, events, _ in VenueLog(3, 400).replay():
        new += events
        if index % 25 == 0:
            frames, new = feeds_of(new), b""
            recorder.write(frames, dict.fromkeys(frames, index))
    with History(database) as history:
        assert has_totals(history)
        leaders = history.leaders()
        assert len(leaders) > 2
        drop_totals(database)
        assert history.leaders() == leaders


def test_answers_stay_right_while_an_older_recorder_writes_and_afterwards(
    address: str, tmp_path: Path
) -> None:
    crowd = Crowd(tmp_path)
    crowd.go_on(10)
    crowd.history(address).close()
    crowd.go_on(10)
    with older_recorder(), crowd.history(address) as history, crowd.history() as other:
        assert not has_totals(history)
        assert answers(history) == answers(other)
    crowd.go_on(10)
    with older_recorder(), crowd.history() as other:
        expected = answers(other)
    with crowd.history(address) as history:
        assert has_totals(history)
        assert answers(history) == expected


def test_changed_standings_name_who_has_traded_and_are_unknown_after_a_rewind(
    address: str, tmp_path: Path
) -> None:
    crowd = Crowd(tmp_path)
    crowd.go_on(10)
    with crowd.history(address) as history, closing(open_database(address)) as database:
        before, index = answers(history), history.recorded_index()
        mark = history.changed_standings(None).mark
        assert history.changed_standings(mark) == (mark, [])
        crowd.trade(Intent.BUY_YES, 1, 0.5, account=3)
        crowd.history(address).close()
        assert sorted(history.changed_standings(mark).standings or ()) == sorted(
            history.standings([MAKER, 3])
        )
        rewind(database, lambda: index, lambda _: None)
        assert has_totals(history)
        assert answers(history) == before
        assert history.changed_standings(mark).standings is None


def test_user_without_a_grant_on_the_totals_gets_the_same_answers(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    crowd = Crowd(tmp_path)
    crowd.go_on(5)
    tables = ", ".join((*TABLES, *SUMS, "history_removed", "schema_versions"))
    with crowd.history(postgresql.create_database("grants")) as history:
        postgresql.sql("grants", "CREATE USER analyst", f"GRANT SELECT ON {tables} TO analyst")
        with History.open(postgresql.address("grants", "analyst")) as limited:
            assert not has_totals(limited)
            assert answers(limited) == answers(history)


def test_history_of_the_last_release_gets_totals_and_keeps_the_versions_that_it_knows(
    tmp_path: Path,
) -> None:
    with tarfile.open(ROOT / "tests/released/4a616d81/web-data.tar.xz") as archive:
        stored = archive.extractfile("./history/history.db")
        assert stored is not None
        (tmp_path / "history.db").write_bytes(stored.read())
    database = open_database(tmp_path / "history.db")
    known = ("history", "history_source", "history_revenue")
    with History(database) as history:
        before, versions = answers(history), [*map(database.version, known)]
        assert history.revenue().total.users > 1
        HistoryWriter(database)
        assert has_totals(history)
        assert (answers(history), [*map(database.version, known)]) == (before, versions)
