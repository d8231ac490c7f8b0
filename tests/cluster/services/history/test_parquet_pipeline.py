"""Exports never run ahead of the recorder, and `--follow` writes each row exactly once."""

import csv
import os
import re
from contextlib import closing, suppress
from pathlib import Path
from random import Random
from typing import Any

import pyarrow.parquet as pq
import pytest
from click.testing import CliRunner

from quorumbook.client.history import History
from quorumbook.client.history.database import open_database
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.services.history.log_ranges import ROW_KINDS
from quorumbook.cluster.services.history.parquet_follower import ParquetFollower, Position
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.node.domain.terms import Intent
from quorumbook.node.protocol.messages import EXECUTIONS, MARKET_DATA, VENUE
from tests.cluster.services.history.test_writer import ENDING
from tests.support.history.exchange import Exchange
from tests.support.history.venue_log import VenueLog, feeds_of
from tests.support.paths import ROOT
from tests.support.web.public_clients.environment import Environment, needs_clients


class KilledError(Exception):
    """Stands for a kill between two writes to the disk."""


def _take_files(folder: Path) -> list[dict[str, Any]]:
    """Read and delete the finished files, as a loader may."""
    rows = []
    for file in sorted(folder.glob("*.parquet")):
        own = pq.read_table(file).drop_columns("stamp_ns").to_pylist()
        first, last = map(int, file.stem.split("-")[1:])
        assert all(first <= row["log_index"] <= last for row in own)
        rows += own
        file.unlink()
    return rows


def _recorded(folder: Path, **options: Any) -> str:
    """Return the address of a history with two trades."""
    folder.mkdir(exist_ok=True)
    exchange = Exchange(folder, **options)
    for shares in (3, 4):
        exchange.trade(Intent.BUY_YES, shares, 0.4)
    with exchange.history() as history:
        return history.name


def _follow(address: str, folder: Path, start: Position) -> None:
    folder.mkdir(exist_ok=True)
    with closing(open_database(address)) as database:
        ParquetFollower(database, folder, start).step()


@pytest.mark.parametrize("kind", ROW_KINDS)
@pytest.mark.integration
def test_each_row_is_written_once_through_kills(address: str, kind: str, tmp_path: Path) -> None:
    random, loaded, folder = Random(1), list[dict[str, Any]](), tmp_path / kind
    folder.mkdir()

    def sync_or_die(_descriptor: int) -> None:
        if random.random() < 0.15:
            raise KilledError

    with closing(open_database(address)) as database:
        writer, waiting = HistoryWriter(database), b""
        for index, events, _ in VenueLog(0, 300, ENDING).replay():
            waiting += events
            if random.random() < 0.15:
                writer.write(frames := feeds_of(waiting), dict.fromkeys(frames, index))
                waiting = b""
                with pytest.MonkeyPatch.context() as patch, suppress(KilledError):
                    patch.setattr(os, "fsync", sync_or_die)
                    ParquetFollower(database, folder, Position(kind)).step(events=20)
                loaded += _take_files(folder)
        writer.write(frames := feeds_of(waiting), dict.fromkeys(frames, index))
        while ParquetFollower(database, folder, Position(kind)).step(events=50):
            pass
        wanted = History(database).scan(ROW_KINDS[kind].record).items
    found = [
        (one["log_index"], one["ordinal"], one["lots"]) for one in loaded + _take_files(folder)
    ]
    assert len(found) > 10
    assert sorted(found) == sorted((one.log_index, one.ordinal, one.lots) for one in wanted)


def test_rows_have_names_and_a_folder_keeps_its_selection_and_its_log(tmp_path: Path) -> None:
    address, folder, start = _recorded(tmp_path), tmp_path / "fills", Position("fills", account=1)
    _follow(address, folder, start)
    row, _ = _take_files(folder)
    assert (row["intent"], row["liquidity"], len(row["owner"])) == ("buy_yes", "taker", 42)
    with History.open(address) as history:
        assert row["market_name"] == history.markets()[0].name
    with pytest.raises(DeploymentError, match="same options"):
        _follow(address, folder, Position("fills"))
    with pytest.raises(DeploymentError, match="undone trades"):
        _follow(_recorded(tmp_path / "restored", step_ns=7), folder, start)


def test_period_is_exported_only_when_every_feed_has_it(tmp_path: Path) -> None:
    address, target = _recorded(tmp_path, step_ns=1), tmp_path / "fills.csv"

    def export(*more: str) -> bool:
        words = ["history", "export", "fills", str(target), "--wait", "0", *more]
        result = CliRunner().invoke(
            app, [*words, "--data", str(tmp_path)], env={"QUORUMBOOK_HISTORY": address}
        )
        assert target.exists() == (not result.exit_code) == ("not complete" not in result.output)
        target.unlink(missing_ok=True)
        return not result.exit_code

    with closing(open_database(address)) as database:
        writer = HistoryWriter(database)
        last = writer.positions[EXECUTIONS]
        end_ns, index = last.stamp_ns + 10**9, last.log_index + 1
        until = ("--until", at_text(end_ns))
        assert not export(*until)
        assert not export("--since", at_text(end_ns))
        assert export(*until, "--partial")
        writer.write({}, {VENUE: index, MARKET_DATA: index}, confirmed_ns=end_ns + 10**10)
        assert not export(*until)
        assert not export()
        writer.write({}, {EXECUTIONS: index})
        assert export(*until)


@needs_clients
@pytest.mark.slow
def test_documented_queries_run_in_duckdb_and_clickhouse(tmp_path: Path) -> None:
    _follow(_recorded(tmp_path, taker_fee_bps=100), tmp_path / "fills", Position("fills"))
    page = (ROOT / "docs/operate/exports.md").read_text().partition("## A Parquet pipeline")[2]
    engines = Environment(tmp_path / "engines", ["duckdb==2.0.1", "chdb==4.4.0"])
    programs = (
        "import duckdb, sys\nfor row in duckdb.sql(sys.argv[1]).fetchall(): print(*row, sep=',')",
        "import chdb, sys; print(chdb.query(sys.argv[1], 'CSV'))",
    )
    with History.open(tmp_path / "history.db") as history:
        fills = history.fills(1).items
    day, fees = at_text(fills[0].stamp_ns)[:10], sum(one.fee for one in fills) / 1e6
    for program, query in zip(programs, re.findall(r"(?s)```sql(.*?)```", page), strict=True):
        rows = csv.reader(engines.run(program, query, folder=tmp_path).strip().splitlines())
        found = [(row[0], row[2], float(row[3]), float(row[4])) for row in rows]
        assert found == [(day, "buy_no", 7, 0), (day, "buy_yes", 7, fees)]
