"""What support and finance read agrees with the engine, also after an upgrade or a rewind."""

import asyncio
import csv
import tarfile
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from decimal import Decimal
from io import StringIO
from pathlib import Path

import pytest
from nacl.signing import SigningKey

from quorumbook.client import Client
from quorumbook.client.history import History, activity, all_items
from quorumbook.client.history.database import Database, DatabaseError, Transaction, open_database
from quorumbook.client.history.moments import FOREVER_NS
from quorumbook.client.history.records import FillRecord, PastOrder
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import update_source
from quorumbook.client.transport.connection import Address
from quorumbook.cluster.runtime.catalogue.gas_days import GasCounter, add_gas
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.output import csv_text
from quorumbook.cluster.services.history import writer
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.rewind import rewind
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.cluster.services.web.exchange.leader_names import write_name
from quorumbook.cluster.services.web.users.support.orders import explain_order
from quorumbook.cluster.services.web.users.support.report import (
    CsvTable,
    Report,
    read_report,
    report_csv,
)
from quorumbook.cluster.services.web.users.support.search import Search, find_users
from quorumbook.cluster.services.web.users.support.users import counterparties_of
from quorumbook.node.domain.terms import Intent
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.messages import VENUE
from tests.cluster.services.history.test_totals import Crowd
from tests.support.commands import accounts
from tests.support.commands import basic as c
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import address_of
from tests.support.history.exchange import MAKER, ME, USDC, Exchange
from tests.support.history.postgresql_server import PostgresqlServer
from tests.support.history.venue_log import feeds_of
from tests.support.paths import ROOT
from tests.support.terminal import Terminal

pytestmark = pytest.mark.integration

OWNERS = {ME: ME, MAKER: MAKER, 3: 3, 4: 4, 5: ME, 6: MAKER}
"""Of the accounts of a `Crowd`."""


@contextmanager
def reading(address: str | Path) -> Iterator[Transaction]:
    with closing(open_database(address)) as database, database.transaction() as transaction:
        yield transaction


def tables_of(address: str | Path) -> dict[str, list[tuple[int, ...]]]:
    """Return all rows, except the marks: those depend on where transactions have ended."""
    with reading(address) as transaction:
        assert activity.has_activity(transaction)
        return {
            table: sorted(transaction.rows(f"SELECT * FROM {table}"))  # noqa: S608
            for table in {*activity.TABLES} - {"history_activity", "history_flagged"}
        } | {"flagged": sorted(activity.read_flagged(transaction, 0))}


def report_of(address: str | Path, since_ns: int = 0) -> Report:
    with reading(address) as transaction:
        return read_report(transaction, since_ns, FOREVER_NS, address_of(MAKER), 10)


def wash(crowd: Crowd, shares: int, market: int = 2) -> None:
    """Have the accounts 3 and 4 trade with each other."""
    for account, intent in ((3, Intent.BUY_YES), (4, Intent.BUY_NO)):
        crowd.execute(c.Place(account, market, intent, 5_000, 100 * shares, crowd.next_name()))


@contextmanager
def older_recorder() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        for name in ("add_activity", "add_orders", "mark_activity", "catch_up_activity"):
            patch.setattr(writer, name, lambda *_: None)
        yield


def test_counterparties_are_those_of_the_fills(address: str, tmp_path: Path) -> None:
    crowd, database = Crowd(tmp_path), open_database(address)
    crowd.go_on(40)
    crowd.record_in_parts(database)
    sides: dict[int, list[FillRecord]] = {}
    with History(database) as history:
        for fill in all_items(history.scan, FillRecord):
            sides.setdefault(fill.fill_id, []).append(fill)
    expected: Counter[tuple[int, int]] = Counter()
    for first, second in sides.values():
        for own, other in ((first, second), (second, first)):
            expected[OWNERS[own.account], OWNERS[other.account]] += own.lots

    with reading(address) as transaction:
        for account, owner in OWNERS.items():
            pairs = [found.pair for found in counterparties_of(transaction, account, b"", 10)]
            own_lots = {peer: lots for (whose, peer), lots in expected.items() if whose == owner}
            assert {pair.peer: pair.lots for pair in pairs} == own_lots
            assert [pair.lots for pair in pairs] == sorted(own_lots.values(), reverse=True)
            assert {pair.owner_lots for pair in pairs} == {sum(own_lots.values())}


def test_pair_is_flagged_only_while_most_of_the_volume_of_each_is_with_the_other(
    address: str, tmp_path: Path
) -> None:
    crowd = Crowd(tmp_path)

    def flagged_lots(first_market: int = 1) -> dict[int, int]:
        crowd.history(address).close()
        with reading(address) as transaction:
            return activity.read_flagged_lots(transaction, MAKER, first_market)

    crowd.trade(Intent.BUY_YES, 2_000, 0.5)  # The maker's only customer.
    wash(crowd, 999)
    assert flagged_lots() == {}
    wash(crowd, 1, market=3)
    assert flagged_lots() == {2: 99_900, 3: 100}
    assert flagged_lots(first_market=3) == {3: 100}
    ((owner, peer, pair, _),) = report_of(address).flagged
    assert (owner.wallet, peer.wallet, pair.volume) == (address_of(3), address_of(4), 1_000 * USDC)
    assert report_of(address, since_ns=pair.stamp_ns + DAY_NS).flagged == []

    crowd.trade(Intent.BUY_YES, 1_000, 0.1, account=3)
    assert flagged_lots() == {}


def test_what_an_older_recorder_has_left_out_is_added(address: str, tmp_path: Path) -> None:
    crowd = Crowd(tmp_path)
    crowd.go_on(10)
    with older_recorder():
        crowd.history(address).close()
    crowd.go_on(10)
    crowd.history(address).close()  # The tables were empty.
    wash(crowd, 1_000)
    crowd.execute(accounts.WithdrawRequest(ME, 5 * USDC))
    with older_recorder(), crowd.history(address) as history:
        (order,) = history.orders(4, limit=1).items
        with pytest.raises(DatabaseError, match="start a recorder of this version"):
            history.find_order(order.order_id)
        with pytest.raises(DatabaseError, match="start a recorder of this version"):
            report_of(address)
    with crowd.history(address) as history:
        assert history.find_order(order.order_id) == order

    for place in (address, tmp_path / "at once.db"):
        crowd.history(place).close()
    assert tables_of(address) == tables_of(tmp_path / "at once.db")
    assert tables_of(address)["flagged"]


def test_rewind_takes_the_lost_trades_out_also_if_an_older_version_has_done_it(
    address: str, tmp_path: Path
) -> None:
    crowd = Crowd(tmp_path)
    crowd.go_on(5)
    with crowd.history(address) as history, closing(open_database(address)) as database:
        before, index = tables_of(address), history.recorded_index()
        wash(crowd, 1_000)
        crowd.history(address).close()
        assert tables_of(address) != before
        rewind(database, lambda: index, lambda _: None)
        assert tables_of(address) == before

        with database.transaction() as transaction:  # As an older version leaves the tables.
            transaction.execute("UPDATE history_counterparties SET lots = lots + 7")
            transaction.execute("UPDATE history_activity SET events = events + 7")
            update_source(transaction, rewinds=2)
        HistoryWriter(database)
    assert tables_of(address) == before


@pytest.mark.parametrize(
    "archive",
    sorted(ROOT.glob("tests/released/*/web-data.tar.xz")),
    ids=lambda path: path.parent.name,
)
def test_history_of_a_release_gets_the_new_tables(archive: Path, tmp_path: Path) -> None:
    with tarfile.open(archive) as files:
        for suffix in ("", "-wal"):
            if (name := f"./history/history.db{suffix}") in files.getnames():
                stored = files.extractfile(name)
                assert stored is not None
                (tmp_path / f"history.db{suffix}").write_bytes(stored.read())
    database = open_database(tmp_path / "history.db")
    HistoryWriter(database)
    Store(database).migrate()  # As an upgraded web process does.
    with History(database) as history:
        orders = [*all_items(history.scan, PastOrder)]
        assert [history.find_order(order.order_id) for order in orders] == orders != []
    total = report_of(tmp_path / "history.db").total
    assert total.deposits > 0
    assert total.new_users == total.figures.users > 0
    by_market = tables_of(tmp_path / "history.db")["history_pair_markets"]
    assert sum(row[-1] for row in by_market) == total.figures.lots


def test_report_has_money_in_and_out_and_new_and_returning_users(
    address: str, tmp_path: Path
) -> None:
    crowd = Crowd(tmp_path)
    crowd.trade(Intent.BUY_YES, 10, 0.2)
    crowd.driver.step_ns = 40 * DAY_NS
    crowd.execute(c.Deposit(3, 7 * USDC, 5))
    crowd.driver.step_ns = 1
    for account in (ME, 3):
        crowd.trade(Intent.BUY_NO, 5, 0.9, account=account)
    for answer in (accounts.WithdrawConfirm(1), accounts.WithdrawReject(2)):
        crowd.execute(accounts.WithdrawRequest(ME, 3 * USDC))
        crowd.execute(answer)
    crowd.history(address).close()

    report = report_of(address)
    last, total = report.days[0][1], report.total
    assert (last.figures.volume, last.deposits, last.withdrawals) == (10 * USDC, 7 * USDC, 3 * USDC)
    assert (last.new_users, last.returning_users) == (1, 1)
    assert (total.figures.volume, total.deposits) == (20 * USDC, 22_007 * USDC)
    assert (total.new_users, total.returning_users) == (2, 0)
    assert report_of(address, since_ns=35 * DAY_NS).total == last
    with closing(open_database(address)) as database:
        remove_before(database, 31 * DAY_NS)
    assert report_of(address) == report


def test_csv_has_exact_amounts_gas_and_no_formula(tmp_path: Path) -> None:
    exchange, address = Exchange(tmp_path), tmp_path / "history.db"
    exchange.trade(Intent.BUY_YES, 3, 0.2)
    exchange.history().close()

    def rows(table: CsvTable, *, decimal_comma: bool = False) -> list[dict[str, str]]:
        text = report_csv(report_of(address), table, decimal_comma=decimal_comma)
        return [*csv.DictReader(StringIO(text[1:]), delimiter=";" if decimal_comma else ",")]

    assert (rows("days")[0]["volume_usdc"], rows("days")[0]["gas_eth"]) == ("3.000000", "")
    with closing(Store(open_database(address))) as store:
        store.migrate()
    with reading(address) as transaction:
        transaction.execute("UPDATE history_markets SET name = '=1+1'")
        # Two web processes report a settler out of order, and also after its restart.
        for started_ms, gwei in ((1, 5), (1, 9), (1, 7), (2, 3), (1, 9), (2, 4)):
            add_gas(transaction, GasCounter("settler", started_ms, gwei), 0)
        add_gas(transaction, GasCounter("claimer", 1, 100), 0)
    assert rows("days", decimal_comma=True)[0]["gas_eth"] == "0,000000113"
    assert rows("markets")[0]["market_name"] == "'=1+1"


def test_order_is_shown_with_the_book_that_it_met_in_its_own_prices(
    address: str, tmp_path: Path
) -> None:
    exchange = Exchange(tmp_path)
    for name, (intent, price) in enumerate(
        ((Intent.BUY_YES, 4_000), (Intent.BUY_YES, 3_500), (Intent.BUY_NO, 5_500)), 1
    ):
        exchange.execute(c.Place(MAKER, 1, intent, price, 100, name))
    exchange.execute(c.Place(ME, 1, Intent.BUY_NO, 7_000, 200, 4))

    with exchange.history(address) as history:
        taker, resting = history.orders(ME).items[0], history.orders(MAKER).items[0]
        story = explain_order(history, taker)
        assert story.order.price == 7_000
        assert [fill.price for fill in story.fills] == [6_000, 6_500]
        assert story.book == ("no", [(5_500, 100)], [(6_000, 100), (6_500, 100)])
        assert explain_order(history, resting).book == ("no", [], [(6_000, 100), (6_500, 100)])
        unknown = taker._replace(price=0)
        assert "the limit is not recorded" in explain_order(history, unknown).notes[0]
    cells = dict(zip(PastOrder._fields, csv_text.cells(unknown, decimal_comma=False), strict=True))
    assert cells["price"] == ""


def search(database: Database, text: str) -> Search:
    async def read(work: Callable[[Transaction], Search]) -> Search:
        with database.transaction(read_only=True) as transaction:
            return work(transaction)

    async def find() -> Search:
        # A search of the history asks no node, so this client never connects.
        return await find_users(
            text, read, Client([Address("127.0.0.1", 1)], SigningKey.generate()), None
        )

    return asyncio.run(find())


def test_user_is_found_by_name_wallet_account_and_order(address: str, tmp_path: Path) -> None:
    crowd, database = Crowd(tmp_path), open_database(address)
    crowd.trade(Intent.BUY_YES, 1, 0.5, account=5)
    with crowd.history(address) as history:
        (order,) = history.orders(5).items
    Store(database).migrate()
    with database.transaction() as transaction:
        for account, name in ((ME, "Ana Lu"), (3, "Anatol"), (4, "Bo"), (99, "3")):
            write_name(transaction, address_of(account), name)

    def found(text: str) -> list[tuple[str, int]]:
        return [(match.by, match.user.account) for match in search(database, text).matches]

    assert found("ANA") == [("name", ME), ("name", 3)]
    assert found(" analu ") == [("name", ME)]
    assert found(f"0x{address_of(4).hex().upper()}") == [("wallet", 4)]
    assert found("5") == [("account", ME)]
    assert found("3") == [("account", 3), ("name", 0)]
    assert ("order", ME) in found(f"#{order.order_id}")
    assert found("9" * 18) == found("%") == found("\0") == found("") == []
    database.close()


def test_login_for_the_history_alone_gets_the_report_and_a_note_about_the_rest(
    postgresql: PostgresqlServer, tmp_path: Path
) -> None:
    crowd, address = Crowd(tmp_path), postgresql.create_database("finance")
    wash(crowd, 1_000)
    crowd.history(address).close()
    postgresql.sql(
        "finance", "CREATE USER finance", "GRANT SELECT ON ALL TABLES IN SCHEMA public TO finance"
    )
    with closing(Store(open_database(address))) as store:
        store.migrate()

    limited = report_of(postgresql.address("finance", "finance"))
    assert limited._replace(notes=[]) == report_of(address)
    assert "cannot read the web_ tables" in limited.notes[0]


@pytest.mark.parametrize("restarts", [False, True])
def test_returned_withdrawal_is_no_deposit(address: str, *, restarts: bool) -> None:
    """A recorder may end after it has the vault's entry, and before it has the account's event."""
    venue = BoundVenue()
    venue.bind()
    venue.deposit(address_of(7), 50 * USDC)
    account = venue.venue.state.accounts_by_address.get(address_of(7)).number
    for amount in (20 * USDC, 3 * USDC):
        venue.execute(accounts.WithdrawRequest(account, amount))
        venue.flush()
    venue.report_entry(venue.vault.return_withdrawal(0))
    replay, events = Venue(venue.genesis), b""
    for index, group in venue.log:
        replay.apply(index, group)
        events += replay.events
    frames = feeds_of(events)

    with closing(open_database(address)) as database:
        if restarts:
            HistoryWriter(database).write({VENUE: frames.pop(VENUE)}, {VENUE: replay.log_index})
        HistoryWriter(database).write(frames, dict.fromkeys(writer.FEEDS, replay.log_index))

    total = report_of(address).total
    assert (total.deposits, total.withdrawals) == (50 * USDC, 3 * USDC)


def test_files_of_the_report_have_every_market(tmp_path: Path) -> None:
    exchange, markets = Exchange(tmp_path, taker_fee_bps=100), 600
    for market in range(1, markets + 1):
        if market > 1:
            exchange.execute(c.EventCreate())
            exchange.execute(c.MarketCreate(market, taker_fee_bps=100))
            exchange.execute(c.MarketOpen(market))
        exchange.trade(Intent.BUY_YES, 10, 0.5, market=market)
    (tmp_path / "history").mkdir()
    exchange.history(address := tmp_path / "history/history.db").close()
    with reading(address) as transaction:
        update_source(transaction, confirmed_ns=FOREVER_NS)
    days, file = tmp_path / "days.csv", tmp_path / "markets.csv"

    words = ("--csv", "days", str(days), "--csv", "markets", str(file))
    shown = Terminal(tmp_path)("history", "revenue", *words)

    (day,), rows = ([*csv.DictReader(StringIO(one.read_text("utf-8-sig")))] for one in (days, file))
    assert (len(shown["markets"]), len(rows), {row["users"] for row in rows}) == (
        20,
        markets,
        {"2"},
    )
    assert sum(Decimal(row["fees_usdc"]) for row in rows) == Decimal(day["fees_usdc"]) > 0
