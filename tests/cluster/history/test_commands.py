"""`quorumbook history` on the command line: for people, and as JSON."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.cluster.app import app
from quorumbook.node.domain.terms import Intent
from tests.support.history.exchange import Exchange

Run = Callable[..., str]


@pytest.fixture(scope="module")
def run(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Run]:
    """Return what runs a command about an account with two purchases and a sale."""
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


def told(run: Run, *words: str) -> Any:
    """Return what a command says as JSON."""
    return json.loads(run(*words, "--json"))


def test_lists_have_pages(run: Run) -> None:
    """Each page says where the next one begins."""
    first = told(run, "fills", "1", "--limit", "2")
    rest = told(run, "fills", "1", "--limit", "2", "--cursor", first["cursor"])
    assert [one["intent"] for one in first["items"]] == ["sell_yes", "buy_yes"]
    assert [one["price"] for one in rest["items"]] == [4_000]
    assert rest["cursor"] == ""
    assert first["cursor"] in run("fills", "1", "--limit", "2")
    assert len(told(run, "orders", "1")["items"]) == len(told(run, "trades", "1")["items"]) == 3
    assert [one["kind"] for one in told(run, "statement", "1", "--oldest-first")["items"]] == [
        "deposit",
        *["fill"] * 3,
    ]
    assert len(told(run, "statement", "1", "--kind", "deposit")["items"]) == 1
    assert told(run, "statement", "1", "--kind", "redeem")["items"] == []


def test_tables_have_units_that_people_use(run: Run) -> None:
    """Shares and USDC; the row of an order says how it ended."""
    row = run("orders", "1").splitlines()[-1].split()
    assert row[4:10] == ["yes", "-", "100.00", "0.00", "filled", "-"]
    assert "sell yes  0.7000   50.00" in run("fills", "1")
    assert "open interest" in run("markets")


def test_profit_is_told_with_both_cost_bases(run: Run) -> None:
    """With fees of 2% of p(1-p): 0.48 for each purchase, and 0.21 for the sale."""
    (position,) = told(run, "profit", "1")
    assert position["profit"] == 35_000_000 - 210_000 - 25_240_000
    (sale,) = told(run, "profit", "1", "--fifo")
    assert sale["gain"] == 35_000_000 - 210_000 - 20_240_000
    assert "14.550000" in run("profit", "1", "--fifo")
    assert "--fifo" in run("profit", "1", "--since", "2027-01-01T00:00:00Z", code=2)
    assert told(run, "profit", "1", "--fifo", "--since", "2027-01-01T00:00:00Z") == []


def test_candles_positions_and_books(run: Run) -> None:
    """Also at a past log index."""
    candles = told(run, "candles", "1", "--width", "1m", "--since", "0000000001")
    assert sum(one["trades"] for one in candles) == 3
    assert "'5 parsecs' is not like 30s" in run("candles", "1", "--width", "5 parsecs", code=2)
    assert told(run, "positions", "1")["positions"][0]["yes"] == 15_000
    assert told(run, "positions", "1", "--log-index", "5")["positions"] == []
    book = told(run, "book", "1")
    assert (book["bids"], book["asks"]) == ([], [])
    assert "is not recorded yet" in run("book", "1", "--log-index", "1000000", code=1)
    assert [one["account"] for one in told(run, "leaders", "--by", "volume")] == [1, 2]


def test_a_market_goes_by_its_name(run: Run) -> None:
    """The names are in the database, so no node has to run."""
    (market,) = told(run, "markets")
    name = market["name"]
    assert told(run, "trades", name.upper()) == told(run, "trades", "1")
    assert told(run, "fills", "1", "--market", name) == told(run, "fills", "1", "--market", "1")
    assert f"there are: 1 ({name}, event 1" in run("book", "elsewhere", code=2)


def test_the_status(run: Run, tmp_path: Path) -> None:
    """It says how far the history is; without one it says how to begin."""
    assert told(run, "status")["recorded_index"] > 10
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMBOOK_HISTORY", str(tmp_path / "none.db"))
        assert "there is no database" in run("status", code=1)
