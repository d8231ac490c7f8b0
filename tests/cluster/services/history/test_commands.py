"""The `quorumbook history` commands, with table and JSON output."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.node.domain.terms import Intent
from tests.support.history.exchange import Exchange

Run = Callable[..., str]


@pytest.fixture(scope="module")
def run(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Run]:
    """Return a function that runs commands on a history with two purchases and a sale."""
    folder = tmp_path_factory.mktemp("commands")
    exchange = Exchange(folder, taker_fee_bps=200)
    exchange.trade(Intent.BUY_YES, 100, 0.40)
    exchange.trade(Intent.BUY_YES, 100, 0.60)
    exchange.trade(Intent.SELL_YES, 50, 0.70)
    exchange.history().close()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMBOOK_HISTORY", str(folder / "history.db"))

        def run(*words: str, code: int = 0) -> str:
            result = CliRunner().invoke(app, ["history", *words])
            assert result.exit_code == code, result.output
            return result.output

        yield run


def run_json(run: Run, *words: str) -> Any:
    """Run a command and return its JSON output."""
    return json.loads(run(*words, "--json"))


def test_history_lists_are_paginated_and_filtered(run: Run) -> None:
    first = run_json(run, "fills", "1", "--limit", "2")
    rest = run_json(run, "fills", "1", "--limit", "2", "--cursor", first["cursor"])
    assert [one["intent"] for one in first["items"]] == ["sell_yes", "buy_yes"]
    assert [one["price"] for one in rest["items"]] == [4_000]
    assert rest["cursor"] == ""
    assert first["cursor"] in run("fills", "1", "--limit", "2")
    assert (
        len(run_json(run, "orders", "1")["items"])
        == len(run_json(run, "trades", "1")["items"])
        == 3
    )
    assert [one["kind"] for one in run_json(run, "statement", "1", "--oldest-first")["items"]] == [
        "deposit",
        *["fill"] * 3,
    ]
    assert len(run_json(run, "statement", "1", "--kind", "deposit")["items"]) == 1
    assert run_json(run, "statement", "1", "--kind", "redeem")["items"] == []


def test_history_tables_show_shares_usdc_and_order_status(run: Run) -> None:
    row = run("orders", "1").splitlines()[-1].split()
    assert row[4:10] == ["yes", "0.4000", "100.00", "0.00", "filled", "-"]
    assert "sell yes  0.7000   50.00" in run("fills", "1")
    assert "open interest" in run("markets")


def test_profit_command_supports_average_cost_and_fifo(run: Run) -> None:
    # With fees of 2% of p(1-p): 0.48 for each purchase, and 0.21 for the sale.
    (position,) = run_json(run, "profit", "1")
    assert position["profit"] == 35_000_000 - 210_000 - 25_240_000
    (sale,) = run_json(run, "profit", "1", "--fifo")
    assert sale["gain"] == 35_000_000 - 210_000 - 20_240_000
    assert "14.550000" in run("profit", "1", "--fifo")
    assert "--fifo" in run("profit", "1", "--since", "2027-01-01T00:00:00Z", code=2)
    assert run_json(run, "profit", "1", "--fifo", "--since", "2027-01-01T00:00:00Z") == []


def test_history_commands_show_candles_positions_books_and_leaders(run: Run) -> None:
    candles = run_json(run, "candles", "1", "--width", "1m", "--since", "0000000001")
    assert sum(one["trades"] for one in candles) == 3
    refusal = run("candles", "1", "--width", "5 parsecs", code=2)
    assert "'5 parsecs' is not a duration like 30s" in refusal
    assert run_json(run, "positions", "1")["positions"][0]["yes"] == 15_000
    assert run_json(run, "positions", "1", "--log-index", "5")["positions"] == []
    book = run_json(run, "book", "1")
    assert (book["bids"], book["asks"]) == ([], [])
    assert "is not recorded yet" in run("book", "1", "--log-index", "1000000", code=1)
    assert [one["account"] for one in run_json(run, "leaders", "--by", "volume")] == [1, 2]


def test_history_commands_accept_a_market_name(run: Run) -> None:
    """The names are in the database, so no node has to run."""
    (market,) = run_json(run, "markets")
    name = market["name"]
    assert run_json(run, "trades", name.upper()) == run_json(run, "trades", "1")
    assert run_json(run, "fills", "1", "--market", name) == run_json(
        run, "fills", "1", "--market", "1"
    )
    assert f"there are: 1 ({name}, event 1" in run("book", "elsewhere", code=2)


def test_history_status_shows_the_recorded_index_or_a_missing_database(
    run: Run, tmp_path: Path
) -> None:
    assert run_json(run, "status")["recorded_index"] > 10
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMBOOK_HISTORY", str(tmp_path / "none.db"))
        assert "there is no database" in run("status", code=1)
