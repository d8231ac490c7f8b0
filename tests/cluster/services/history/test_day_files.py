"""A day's files reproduce the engine's books, trades and terms."""

import random
from collections import defaultdict
from datetime import date

import pytest

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.public_events import Fill
from quorumbook.client.history.day_files import (
    DayFilesError,
    DayRow,
    FileName,
    count_rows,
    day_paths,
    day_schema,
    parse_terms,
    read_batches,
    read_rows,
    read_table,
    start_of,
)
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.services.history.day_writer import write_events, write_rows
from quorumbook.cluster.services.history.parquet_files import parquet_parts
from quorumbook.node.domain.terms import Intent, MarketState
from tests.support.commands import basic as c
from tests.support.history.days import Trading, replayed_books

DAY = date(2027, 1, 9)


def trades(day, count):
    return [
        DayRow(start_of(day) + n, n, 0, 1 + n % 2, "trade", "bid", 5_000, n, fill_id=n)
        for n in range(1, count + 1)
    ]


def test_files_reproduce_each_book_and_trade_of_the_engine(tmp_path):
    trading, chance = Trading(), random.Random(1)
    for _ in range(150):
        trading.at_random(chance, DAY_NS // 50)
    driver, events = trading.driver, trading.events
    files = write_events(tmp_path, events)
    rows = [DayRow(*row) for row in read_rows(day_paths([tmp_path]))]

    assert len(files) >= 3
    for file in files:
        replayed_books(read_rows([file]))  # Each day needs no other.
    books = replayed_books(rows)
    for market in (1, 2):
        depth = driver.depth(market).items()
        assert books[market] == {(side.name.lower(), price): n for (side, price), n in depth}
    fills = [one for one in iterate_events(b"".join(events)) if isinstance(one, Fill)]
    assert len(fills) > 20
    assert [(row.fill_id, row.price, row.lots) for row in rows if row.kind == "trade"] == [
        (one.fill_id, one.price, one.lots) for one in fills
    ]
    assert sum(row.traded for row in rows) == sum(one.lots for one in fills)
    assert not [name for name in DayRow._fields if "account" in name or "order" in name]


def test_cancels_differ_from_fills_and_terms_go_on_until_the_result(tmp_path):
    trading = Trading()
    trading.place(1, Intent.BUY_YES, 4_000, 500)
    trading.place(1, Intent.BUY_NO, 6_000, 200)
    trading.execute(c.CancelAll(1), DAY_NS)
    trading.execute(c.MarketClose(1))
    trading.execute(c.MarketResolve(1, 10_000))
    trading.place(2, Intent.BUY_YES, 4_000, 500, DAY_NS)
    events = trading.events

    days = [[DayRow(*row) for row in read_rows([one])] for one in write_events(tmp_path, events)]

    assert [row[4:10] for day in days[:2] for row in day if not row.terms] == [
        ("depth", "bid", 4_000, 500, 500, 0),
        ("trade", "ask", 4_000, 200, 0, 0),
        ("depth", "bid", 4_000, 300, -200, 200),
        ("opening_depth", "bid", 4_000, 300, 0, 0),
        ("depth", "bid", 4_000, 0, -300, 0),
    ]
    terms = defaultdict(list)
    for row in days[1]:
        if row.terms:
            terms[row.market].append(parse_terms(row.terms))
    first, *_, last = terms[1]
    assert (first.state, first.tick, first.taker_bps) == (MarketState.OPEN, 100, 200)
    assert (first.name, first.event_name) == ("Market 1", "Weather")
    assert (last.state, last.result) == (MarketState.RESOLVED, 10_000)
    assert [row.market for row in days[2] if row.kind == "opening_terms"] == [2]


def test_all_readers_give_the_same_rows_of_the_chosen_markets(tmp_path):
    rows = trades(DAY, 10)
    files = write_rows(tmp_path, DAY, rows)

    assert count_rows(files) == 10
    assert [*read_rows(files)] == rows
    assert [*read_rows(files, [2])] == rows[::2]
    assert read_table(files, [2])["fill_id"].to_pylist() == [1, 3, 5, 7, 9]
    assert [batch.schema for batch in read_batches(files)] == [day_schema()]
    assert read_table(files, []).num_rows == 0
    assert [*read_rows(write_rows(tmp_path, date(2027, 1, 10), []))] == []


def test_a_large_day_is_cut_into_parts_that_sort_by_their_number(tmp_path):
    rows = trades(DAY, 24)
    parts = [*parquet_parts(day_schema(), rows, part_bytes=1, group_rows=2)]
    for number, part in enumerate(parts, 1):
        (tmp_path / str(FileName(DAY, "0" * 16, number, len(parts)))).write_bytes(part.content)

    assert [part.rows for part in parts] == [2] * 12
    assert [*read_rows(day_paths([tmp_path]))] == rows
    day_paths([tmp_path])[4].unlink()
    with pytest.raises(DayFilesError, match=r"5-of-12\.parquet is missing"):
        day_paths([tmp_path])


def test_gaps_second_versions_and_damage_are_reported(tmp_path):
    with pytest.raises(DayFilesError, match="has no Parquet files"):
        day_paths([tmp_path])
    with pytest.raises(DayFilesError, match="does not exist"):
        day_paths([tmp_path / "other"])
    (first,) = write_rows(tmp_path, DAY, trades(DAY, 3))
    write_rows(tmp_path, date(2027, 1, 11), [])
    with pytest.raises(DayFilesError, match="the files of 2027-01-10 are missing"):
        day_paths([tmp_path])
    write_rows(tmp_path, DAY, trades(DAY, 4))
    with pytest.raises(DayFilesError, match="two versions of 2027-01-09"):
        day_paths([tmp_path])
    first.write_bytes(first.read_bytes()[:-20])
    with pytest.raises(DayFilesError, match="cannot be read"):
        [*read_rows([first])]
    with pytest.raises(DayFilesError, match="does not have the name"):
        day_paths([first.rename(tmp_path / "day.parquet")])
