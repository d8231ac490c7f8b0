"""The recorder makes each finished day once, replaces what changes, and reports failures."""

import asyncio
import random
from contextlib import closing
from datetime import date
from functools import partial

import pytest
from structlog.testing import capture_logs

from quorumbook.client.history import days
from quorumbook.client.history.database import open_database
from quorumbook.client.history.day_files import day_paths, parse_terms, read_rows
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.client.history.source import HistoryBehindError
from quorumbook.cluster.services.history import day_keeper, day_maker, day_store, parquet_files
from quorumbook.cluster.services.history.day_keeper import DayKeeper
from quorumbook.cluster.services.history.metrics import RecorderMetrics
from quorumbook.cluster.services.history.progress import Progress
from quorumbook.cluster.services.history.retention import remove_before
from quorumbook.cluster.services.history.rewind import rewind
from tests.support.history.days import (
    FEBRUARY_NS,
    Trading,
    make_all_days,
    replayed_books,
    stored_files,
)

pytestmark = pytest.mark.integration


@pytest.fixture
def database(address, monkeypatch):
    monkeypatch.setattr(day_store, "FEED_WAIT_SECONDS", 0)
    with closing(open_database(address)) as opened:
        yield opened


def traded(whole_days, each=4):
    """Return an exchange that has traded into the day after some whole ones."""
    trading, chance = Trading(), random.Random(1)
    for _ in range(whole_days * each):
        trading.at_random(chance, DAY_NS // each)
    return trading


def saved(database, folder):
    for name, content in stored_files(database).items():
        (folder / str(name)).write_bytes(content)
    return day_paths([folder])


def recording():
    progress = Progress()
    progress.is_recording, progress.trouble = True, ""
    progress.advance(0, 0)
    return progress


def figures(metrics):
    return {one.name: one.value for family in metrics.collect() for one in family.samples}


def test_a_day_waits_for_every_feed(database):
    trading = traded(1)
    trading.record(database, venue=len(trading.events) - 2)
    assert make_all_days(database) == 0
    trading.record(database)
    assert make_all_days(database) == 1
    assert make_all_days(database) == 0


def test_a_rewind_renames_only_the_days_that_it_changes(database):
    trading = traded(3)
    trading.record(database)
    make_all_days(database)
    before, index = [*stored_files(database)], len(trading.events) - 7

    trading.restore(index)
    rewind(database, lambda: index, lambda _: None)
    with pytest.raises(HistoryBehindError):
        stored_files(database)
    trading.at_random(random.Random(2), 2 * DAY_NS)
    trading.record(database)

    assert make_all_days(database) == 2
    after = [*stored_files(database)]
    assert [name.day for name in after] == [name.day for name in before]
    assert [name in before for name in after] == [True, False, False]


def test_days_that_a_fast_clock_has_ended_too_early_are_made_again(database):
    trading = traded(0)
    trading.record(database, confirmed_ns=trading.now_ns + 3 * DAY_NS)
    assert make_all_days(database) == 2
    trading.at_random(random.Random(1), 10**9)
    trading.record(database, confirmed_ns=trading.now_ns)

    assert make_all_days(database) == 0
    assert stored_files(database) == {}


@pytest.mark.parametrize("made_before", [True, False])
def test_days_expire_with_their_month_and_terms_outlive_it(database, tmp_path, made_before):
    trading = traded(3)
    trading.record(database)
    if made_before:
        make_all_days(database)
    remove_before(database, FEBRUARY_NS)
    assert stored_files(database) == {}

    trading.at_random(random.Random(2), DAY_NS)
    trading.record(database)
    make_all_days(database)

    assert [name.day for name in stored_files(database)] == [date(2026, 2, 1)]
    terms = parse_terms(next(read_rows(saved(database, tmp_path)))[-1])
    assert (terms.name, terms.event_name, terms.state) == ("Market 1", "Weather", 2)
    assert (terms.is_complete, terms.tick) == ((True, 100) if made_before else (False, 0))
    with database.transaction(read_only=True) as transaction:
        assert transaction.rows("SELECT COUNT(*) FROM history_day_chunks") == [(1,)]


def test_a_large_day_has_parts_and_chunks(database, tmp_path, monkeypatch):
    parts = partial(parquet_files.parquet_parts, part_bytes=1, group_rows=30)
    monkeypatch.setattr(day_maker, "parquet_parts", parts)
    monkeypatch.setattr(day_maker, "CHUNK_BYTES", 1_000)
    monkeypatch.setattr(days, "CHUNK_BYTES", 1_000)
    monkeypatch.setattr(day_store, "CHUNKS_AT_ONCE", 3)
    trading = traded(2, each=30)
    trading.record(database)
    make_all_days(database)

    paths = saved(database, tmp_path)
    assert len(paths) > 2
    assert replayed_books(read_rows(paths))[1]

    rewind(database, lambda: 0, lambda _: None)
    make_all_days(database)
    with database.transaction(read_only=True) as transaction:
        assert transaction.rows("SELECT 1 FROM history_day_chunks") == []


def test_only_the_recording_process_makes_days(database, address):
    traded(1).record(database)
    standby, keeper = DayKeeper(address, Progress()), DayKeeper(address, recording())

    asyncio.run(standby.look())
    assert stored_files(database) == {}
    asyncio.run(keeper.look())

    assert (keeper.made, keeper.failures, keeper.is_failing) == (1, 0, False)
    assert [name.day for name in stored_files(database)] == [date(2026, 1, 29)]


def test_failures_show_in_metrics_and_leave_the_recorder_ready(database, address, monkeypatch):
    traded(1).record(database)
    progress = recording()
    keeper = DayKeeper(address, progress)
    metrics = RecorderMetrics(progress, keeper)
    monkeypatch.setattr(day_keeper, "MAKER", "a_missing_module")

    for _ in range(day_keeper.FAILURES_TOLERATED + 1):
        assert figures(metrics)["quorumbook_history_day_failing"] == 0
        with capture_logs() as lines:
            asyncio.run(keeper.look())
        assert "No module named a_missing_module" in lines[-1]["reason"]

    assert metrics.trouble() == ""
    assert figures(metrics)["quorumbook_history_day_failures_total"] == 3
    assert figures(metrics)["quorumbook_history_day_failing"] == 1
    assert figures(metrics)["quorumbook_history_day_lag_seconds"] > 0
    make_all_days(database)
    asyncio.run(keeper.look())
    assert figures(metrics)["quorumbook_history_day_failing"] == 0
