"""Exports: complete, also after interruptions, and safe to open in a spreadsheet."""

import csv
import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.client.history import History, all_items
from quorumbook.client.history.records import FillRecord
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.output import csv_text
from quorumbook.cluster.services.history.export import (
    CsvOutput,
    Output,
    ParquetOutput,
    Selection,
    State,
    export,
)
from quorumbook.node.domain.terms import Intent
from tests.support.history.exchange import Exchange

SELECTION = Selection("fills", 0, 0, 0, 0, "csv")


@pytest.fixture(scope="module")
def history(tmp_path_factory: pytest.TempPathFactory) -> Iterator[History]:
    """Return a history with 40 fills of two accounts."""
    exchange = Exchange(tmp_path_factory.mktemp("export"))
    for number in range(20):
        exchange.trade(Intent.BUY_YES, 1, 0.40 + number / 100)
    with exchange.history() as history:
        yield history


def rows_of(file: Path, delimiter: str = ",") -> list[dict[str, str]]:
    """Read a CSV file as a spreadsheet does."""
    with file.open(encoding="utf-8-sig", newline="") as text:
        return list(csv.DictReader(text, delimiter=delimiter))


@pytest.mark.parametrize("form", ["csv", "parquet"])
def test_interrupted_export_resumes_and_writes_each_row_once(
    history: History, tmp_path: Path, form: str
) -> None:
    target = tmp_path / "fills"

    def make(state: State) -> Output:
        if form == "parquet":
            pytest.importorskip("pyarrow")
            return ParquetOutput(target, FillRecord, state)
        return CsvOutput(target, FillRecord, state, decimal_comma=False)

    attempts = 0
    while not target.exists():
        attempts += 1
        for _ in export(history, SELECTION, target, make, page_rows=7):
            if attempts < 4 and not target.exists():
                if form == "csv":
                    with (tmp_path / "fills.part").open("ab") as file:
                        file.write(b"half a row that a crash has le")
                break
    fills = [*all_items(history.fills, 1, oldest_first=True)]
    fills += all_items(history.fills, 2, oldest_first=True)
    assert attempts == 4
    assert list(tmp_path.iterdir()) == [target]
    if form == "csv":
        assert [int(row["fill_id"]) for row in rows_of(target)] == [one.fill_id for one in fills]
    else:
        import pyarrow.parquet as pq  # noqa: PLC0415

        table = pq.read_table(target)
        assert table.column("fill_id").to_pylist() == [one.fill_id for one in fills]
        assert table.column("price").to_pylist() == [one.price for one in fills]


def test_csv_export_uses_spreadsheet_formats_for_numbers_and_times(
    history: History, tmp_path: Path
) -> None:
    run = CliRunner().invoke
    words = ["history", "export", "fills", "--account", "1", "--json"]
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMBOOK_HISTORY", history.name)
        first, second = tmp_path / "one.csv", tmp_path / "two.csv"
        result = run(app, [*words, str(first)])
        assert json.loads(result.output) == {"rows": 20, "target": str(first)}
        assert run(app, [*words, str(second), "--decimal-comma"]).exit_code == 0
        assert "exists already" in run(app, [*words, str(first)]).output
        assert (
            "trades name no accounts"
            in run(app, [*words[:2], "trades", "x", "--account", "1"]).output
        )
    row = rows_of(first)[0]
    assert first.read_bytes().startswith(b"\xef\xbb\xbf")
    assert (row["price"], row["size_shares"], row["amount_usdc"]) == ("0.4000", "1.00", "-0.400000")
    assert row["intent"] == "buy_yes"
    assert row["time_utc"].count(":") == 2
    assert "T" not in row["time_utc"]
    assert rows_of(second, ";")[0]["price"] == "0,4000"


@pytest.mark.parametrize(
    "text", ["=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "\r=1", " =1", "\uff1d1", "|calc", "%0A"]
)
def test_csv_text_that_looks_like_a_formula_is_escaped(text: str) -> None:
    assert csv_text.safe_text(text) == f"'{text}"
    assert csv_text.safe_text(f"a{text}") == f"a{text}"
    assert csv_text.safe_text("") == ""


def test_csv_ids_longer_than_15_digits_are_written_as_text() -> None:
    """Spreadsheets would round longer numbers."""
    fill = FillRecord(1, 10**18, 1, 0, 1, 10**15 - 1, 2470830511193023799, 1, 1, 1, 1, 1, 1, 1)
    found = dict(
        zip(csv_text.head(FillRecord), csv_text.cells(fill, decimal_comma=False), strict=True)
    )
    assert found["order_id"] == "999999999999999"
    assert found["client_order_id"] == "#2470830511193023799"
    assert found["time_utc"] == "2001-09-09 01:46:40"
