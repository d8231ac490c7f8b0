"""Edits of a running exchange's markets file: none empties a book, and none is ignored unnamed."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.deploy.markets import run_markets
from quorumbook.cluster.runtime.local.side_processes import running, stop_side_processes
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.markets.accepted import markets_file_trouble
from tests.cluster.services.markets.test_up_markets import started
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
GOOD = """\
event,market,exclusive,closes,challenge,liquidity
Will the pacth drop?,Will the pacth drop?,,in 30d,,50
Cup,Red,yes,2090-01-01,,50
Cup,Blue,yes,2090-01-01,,50
Cup,Green,yes,2090-01-01,,50
Do we win?,Do we win?,,2090-01-06,1s,
"""


class Running(NamedTuple):
    """An exchange and its file."""

    terminal: Terminal
    file: Path

    def up(self, text: str | None) -> str:
        """Save or delete the file, and return the warnings and notes of `up`."""
        self.file.unlink(missing_ok=True)
        if text is not None:
            self.file.write_text(text)
        done = CliRunner().invoke(
            app, ["up", "--detach", "--json", "--data", str(self.terminal.data)]
        )
        assert done.exit_code == 0, done.output
        return "\n".join([done.stderr, *json.loads(done.stdout)["markets"]["report"]])

    def is_quoted(self, market: int) -> bool:
        return bool(read(self.terminal.data, lambda client: client.queries.depth(market)).asks)

    def await_quotes(self) -> None:
        wait_until(lambda: all(map(self.is_quoted, range(1, 5))))


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Running]:
    file = tmp_path_factory.mktemp("edited") / "markets.csv"
    file.write_text(GOOD)
    with started(file.parent, file) as terminal:
        yield Running(terminal, file)


def test_refused_file_leaves_the_maker_alone_also_after_its_restart(exchange: Running) -> None:
    root = exchange.terminal.data
    exchange.up(GOOD)
    maker = running(root / "maker")
    for text, reason in (
        (GOOD.replace("pacth", "patch"), "event_was"),
        (GOOD.replace("30d", "a while"), "line 2, column closes"),
        (GOOD.partition("\n")[0], "has no markets"),
        (None, "cannot be read"),
    ):
        assert reason in exchange.up(text)
        assert reason in markets_file_trouble(root)
        assert running(root / "maker") == maker

    stop_side_processes(root, ["maker"])
    exchange.up(None)
    exchange.await_quotes()
    exchange.file.write_text(GOOD + "Draft,Draft,,,,\n")
    run_markets(exchange.terminal.deployment, None, only_accepted=True)
    assert "has edits that are not imported" in markets_file_trouble(root)
    assert len(exchange.terminal("market", "list")) == 5
    exchange.file.write_text(GOOD)
    assert markets_file_trouble(root) == ""


def test_removed_rows_keep_their_quotes(exchange: Running) -> None:
    lines = GOOD.splitlines(keepends=True)
    for _ in range(2):
        del lines[1]
        assert 'market 1, "Will the pacth drop?", is not in the file' in exchange.up("".join(lines))
        exchange.await_quotes()


def test_changed_row_that_creates_nothing_is_named(exchange: Running) -> None:
    assert ", line " not in exchange.up(GOOD)
    exchange.terminal("event", "close", "3")
    exchange.terminal("result", "3", "yes", "--evidence", "Seen.")
    wait_until(lambda: exchange.terminal("market", "list")[4]["state"] == "resolved")
    text = GOOD.replace("30d", "60d").replace("01-06", "01-13")

    notes = exchange.up(text.replace("Red,yes,2090-01-01,", "Red,yes,2091-01-01,2h"))

    assert 'line 2: market 1, "Will the pacth drop?", keeps what it has as closes' in notes
    for column in ("closes", "challenge"):
        assert f'line 3: market 2, "Red", keeps what it has as {column}' in notes
    assert 'line 6: market 5, "Do we win?", is paid out, so this row creates nothing' in notes
    assert notes.count(", line ") == 4


def test_new_liquidity_of_a_traded_market_is_refused(exchange: Running) -> None:
    exchange.up(GOOD)
    exchange.await_quotes()
    exchange.terminal("account", "create", "holder", "--deposit", "100")
    bid = ("--market", "1", "--buy", "yes", "--price", "0.6", "--shares", "5")
    exchange.terminal("order", "place", "holder", *bid)

    output = exchange.up(GOOD.replace("30d,,50", "30d,,5"))

    assert "line 2, column liquidity: the market maker has traded with other terms" in output
    assert "has no `liquidity` any more" in exchange.up(GOOD.replace("30d,,50", "30d,,0"))
