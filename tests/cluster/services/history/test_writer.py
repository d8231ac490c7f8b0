"""The recorded history equals the engine's state."""

from contextlib import closing
from itertools import batched
from pathlib import Path
from random import Random

import pytest

from quorumbook.client.history import History
from quorumbook.client.history.books import unpack_levels
from quorumbook.client.history.database import Database, DatabaseError, open_database
from quorumbook.client.history.event_log import frames_after
from quorumbook.cluster.services.history import activity
from quorumbook.cluster.services.history import writer as history_writer
from quorumbook.cluster.services.history.writer import FEEDS, HistoryWriter, OtherRecorderError
from tests.support.commands import basic as c
from tests.support.flows.strategies import Step
from tests.support.history.venue_log import Holdings, VenueLog, feeds_of, holdings_of

pytestmark = pytest.mark.integration

ENDING = (
    Step(c.CancelAll(1, 0, 0, 0)),
    Step(c.MarketClose(1)),
    Step(c.MarketClose(2)),
    Step(c.MarketClose(3)),
    Step(c.MarketVoid(3)),
    Step(c.MarketResolve(1, 10_000)),
    Step(c.MarketResolve(2, 0)),
    Step(c.Cancel(1, 1)),
)


def recorded_holdings(database: Database) -> dict[int, Holdings]:
    """Return what each account has according to the tables."""
    with database.transaction(read_only=True) as transaction:
        found = {
            account: Holdings(cash, {})
            for account, cash in transaction.rows("SELECT account, cash FROM history_balances")
        }
        for account, market, yes, no in transaction.rows(
            "SELECT account, market, yes, no FROM history_positions WHERE yes + no > 0"
        ):
            found[account].shares[market] = yes, no
    return found


@pytest.mark.parametrize(("seed", "known_most"), [(0, 1_000), (1, 5)])
def test_recorded_holdings_match_the_engine(
    address: str, seed: int, known_most: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Holdings match for any transaction size, after restarts, and when the cache overflows."""
    monkeypatch.setattr(history_writer, "KNOWN_MOST", known_most)
    database = open_database(address)
    random = Random(seed)
    writer = HistoryWriter(database)
    waiting: dict[int, bytes] = {}
    checks = 0
    for index, events, venue in VenueLog(seed, 600, ENDING).replay():
        for feed, frames in feeds_of(events).items():
            waiting[feed] = waiting.get(feed, b"") + frames
        if random.random() < 0.1 or index == 1:
            writer.write(waiting, dict.fromkeys(waiting, index))
            waiting = {}
            assert recorded_holdings(database) == with_money(holdings_of(venue))
            checks += 1
            if random.random() < 0.2:
                writer = HistoryWriter(database)
    assert checks > 20
    database.close()


def parts_of(log: VenueLog, entries: int) -> list[tuple[dict[int, bytes], dict[int, int]]]:
    """Return the arguments of the writes that record a log, so many entries at a time."""
    events = [(index, frames) for index, frames, _ in log.replay()]
    parts = [events[at : at + entries] for at in range(0, len(events), entries)]
    return [
        (feeds_of(b"".join(frames for _, frames in part)), dict.fromkeys(FEEDS, part[-1][0]))
        for part in parts
    ]


def contents(database: Database) -> dict[object, object]:
    """Return the events, and the rows of the tables that are made of them."""
    tables = (
        *("streams", "accounts", "markets", "market_states", "trades", "candles", "orders"),
        *("entries", "balances", "positions", "market_days", "account_days", "user_days"),
        *("last_fills", "cash_days", "counterparties", "pair_markets", "order_blocks"),
    )
    with database.transaction(read_only=True) as transaction:
        return {
            **{name: sorted(transaction.rows(f"SELECT * FROM history_{name}")) for name in tables},  # noqa: S608
            **{feed: b"".join(frames_after(transaction, feed, 0)) for feed in FEEDS},
        }


def written_at_once(log: VenueLog, folder: Path) -> dict[object, object]:
    """Return the contents of a history that has got a whole log in one transaction."""
    with closing(open_database(folder / "at-once.db")) as database:
        HistoryWriter(database).write(*parts_of(log, len(log.groups))[0])
        return contents(database)


@pytest.mark.parametrize("known_most", [1_000, 5])
def test_decoding_during_a_write_gives_the_same_tables(
    address: str, tmp_path: Path, known_most: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """With a small cache, decoding needs rows that the transaction before it is still writing."""
    log = VenueLog(3, 400, ENDING)
    expected = written_at_once(log, tmp_path)
    monkeypatch.setattr(history_writer, "KNOWN_MOST", known_most)
    with closing(open_database(address)) as database:
        writer = HistoryWriter(database)
        begun = [writer.begin_write(*part) for part in parts_of(log, 15)]
        begun[-1].result()
        assert contents(database) == expected


def test_restarts_change_neither_the_tables_nor_the_saved_depths(
    address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A new writer knows neither which orders are new, nor which depths have changed before it."""
    monkeypatch.setattr(history_writer, "BOOKS_EVERY", 25)
    monkeypatch.setattr(activity, "ORDERS_A_BLOCK", 8)
    parts = parts_of(VenueLog(6, 400, ENDING), 10)

    def record(where: str | Path, restarts_after: int) -> tuple[object, list[object]]:
        with closing(open_database(where)) as database:
            for some in batched(parts, restarts_after, strict=False):
                writer = HistoryWriter(database)
                for part in some:
                    writer.write(*part)
            with database.transaction(read_only=True) as transaction:
                books = transaction.rows("SELECT market, log_index, levels FROM history_books")
            depths = [(*key, unpack_levels(levels)) for *key, levels in sorted(books)]
            return contents(database), [*depths]

    expected = record(tmp_path / "never.db", len(parts))
    assert len(expected[1]) > 10
    assert record(tmp_path / "always.db", 1) == expected
    assert record(address, 7) == expected


def test_nothing_is_written_after_a_failed_transaction(address: str, tmp_path: Path) -> None:
    """The transaction fails at its last table, and a new writer fills what would be a gap."""
    log = VenueLog(4, 300, ENDING)
    first, second, third, *rest = parts_of(log, 60)
    with closing(open_database(address)) as database:
        writer = HistoryWriter(database)
        writer.write(*first)
        before = contents(database)
        with database.transaction() as transaction:
            transaction.execute("ALTER TABLE history_expiry RENAME TO away")
        failing = writer.begin_write(*second)
        assert isinstance(failing.exception(), DatabaseError)
        with database.transaction() as transaction:
            transaction.execute("ALTER TABLE away RENAME TO history_expiry")
        with pytest.raises(DatabaseError, match="history_expiry"):
            writer.begin_write(*third)
        assert contents(database) == before
        writer = HistoryWriter(database)
        for part in (second, third, *rest):
            writer.write(*part)
        assert contents(database) == written_at_once(log, tmp_path)


def test_decoded_events_are_dropped_if_another_writer_was_first(address: str) -> None:
    first, second, *_ = parts_of(VenueLog(5, 200), 60)
    with closing(open_database(address)) as database:
        late = HistoryWriter(database)
        late.write(*first)
        HistoryWriter(database).write(*second)
        before = contents(database)
        assert isinstance(late.begin_write(*second).exception(), OtherRecorderError)
        assert contents(database) == before


def with_money(holdings: dict[int, Holdings]) -> dict[int, Holdings]:
    """Return the accounts that have cash or shares."""
    return {account: one for account, one in holdings.items() if one.cash or one.shares}


def test_costs_are_those_of_the_positions_in_the_markets_that_are_named(address: str) -> None:
    database = open_database(address)
    writer = HistoryWriter(database)
    *_, (index, _, _) = log = [*VenueLog(2, 300, ENDING).replay()]
    frames = feeds_of(b"".join(events for _, events, _ in log))
    writer.write(frames, dict.fromkeys(frames, index))
    with History(database) as history:
        assert any(len(history.positions(account)) > 1 for account in (1, 2, 3))
        for account in (1, 2, 3):
            positions = [one[1:7] for one in history.positions(account) if one.market]
            assert history.costs(account, range(1_200, 0, -1)) == positions
            assert history.costs(account, [positions[-1][0]] * 2) == positions[-1:]
        assert history.costs(1, []) == history.costs(99, [1]) == []
