"""Listings show user-supplied names safely, and can be filtered and paginated."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from tests.support.terminal import Terminal, running_cluster

pytestmark = pytest.mark.integration

NAMES = {
    "[/] broken": "[/] broken",
    "Peak above 30 [celsius] :sun:": "Peak above 30 [celsius] :sun:",
    "\x1b[2Jcleared": r"\x1b[2Jcleared",
    "won\nmarket 9 is open": r"won\nmarket 9 is open",
    "pay \u202e001": r"pay \u202e001",
    "naïve שלום": "naïve שלום",
}


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Return a cluster with an event and a market of each name."""
    with running_cluster(tmp_path_factory.mktemp("listings") / "book") as terminal:
        for name in NAMES:
            event = terminal("event", "create", name, "--independent")["event"]
            assert terminal("market", "create", str(event), name)["name"] == name
        yield terminal


def shown(data: Path, *words: str) -> str:
    """Return what a person sees."""
    result = CliRunner().invoke(app, [*words, "--data", str(data)])
    assert result.exit_code == 0, result.output
    return result.output


def shown_failure(data: Path, *words: str) -> str:
    """Return what a person sees when a command fails."""
    result = CliRunner().invoke(app, [*words, "--data", str(data)])
    assert result.exit_code == 1, result.output
    return result.output


def test_names_are_escaped_in_tables_and_exact_in_json(qb: Terminal) -> None:
    markets, events = shown(qb.data, "market", "list"), shown(qb.data, "event", "list")

    for number, (name, visible) in enumerate(NAMES.items(), start=1):
        assert visible in markets
        assert visible in events
        assert visible in shown(qb.data, "market", "show", str(number))
        assert visible in shown(qb.data, "event", "show", str(number))
        assert qb("market", "show", str(number))["name"] == name
    assert len(markets.splitlines()) == 2 + len(NAMES)
    assert [one["name"] for one in qb("market", "list")] == list(NAMES)


def test_market_and_event_lists_are_filtered_and_paginated(qb: Terminal) -> None:
    first = shown(qb.data, "market", "list", "--limit", "2")
    part = qb("market", "list", "--after", "2", "--limit", "3")

    assert "2 of 6 are shown; --after 2 shows the next" in first
    assert [one["market"] for one in part] == [3, 4, 5]
    assert [one["market"] for one in qb("market", "list", "--name", "CELSIUS")] == [2]
    assert qb("market", "list", "--state", "open") == []
    assert len(qb("event", "list", "--after", "1")) == 5


def test_account_list_is_filtered_by_balance_and_open_orders(qb: Terminal) -> None:
    for name, amount in (("poor", "5"), ("rich", "2,000.50")):
        qb("account", "create", name, "--deposit", amount)

    assert [one["account"] for one in qb("account", "list", "--least", "1,000")] == [2]
    assert qb("account", "list", "--with-orders") == []
    assert "2,000.500000" in shown(qb.data, "account", "list", "--after", "1")


def test_replay_names_markets_after_the_recording_and_truncates_long_names(
    qb: Terminal, tmp_path: Path
) -> None:
    file = tmp_path / ".csv"
    text = f"t_ms;market;action;ref;side;price;lots\r\n1;{'Þórður ' * 9}[/];Place;1;BUY;?;1.000,00"
    file.write_bytes(text.replace("?", "4.00.0").encode("utf-16"))
    broken = shown_failure(qb.data, "replay", str(file))
    file.write_bytes(text.replace("?", "4.000").encode("utf-16"))
    made = qb("replay", str(file))
    (market,) = qb("market", "list", "--event", str(made["event"]))

    assert "line 2: price, in units of 0.0001: '4.00.0' is not a number" in broken
    assert market["name"] == ("Þórður " * 9).encode()[:64].decode(errors="ignore")
    assert qb("event", "show", str(made["event"]))["name"] == ".csv"
    assert qb("depth", str(market["market"]))["bids"] == [[4_000, 1_000]]
