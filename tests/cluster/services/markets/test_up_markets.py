"""`up --markets`: from a file to markets that trade and resolve, while processes are killed."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final

import pytest
from click.testing import CliRunner

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.markets import require_unedited_file, run_markets
from quorumbook.cluster.operations.deploy.programs import MARKETS_FOLDERS
from quorumbook.cluster.operations.deploy.side_upgrade import SideUpgrade
from quorumbook.cluster.operations.deploy.upgrade_record import UpgradeRecord
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import MarketPlan
from quorumbook.cluster.services.markets.resolvers.simulated import simulated_price
from quorumbook.cluster.services.markets.source import Simulated, parse_source
from tests.support.paths import ROOT
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.play_exchange import play_file

pytestmark = pytest.mark.integration
SERIES: Final = """
[[series]]
name = "btc"
title = "Up by {{end}}?"
period = "{seconds}s"
ahead = "{ahead}s"
rule = "up or down"
challenge = "1s"
liquidity = 10
taker_delay = "off"
source = {{ simulated = "BTC", around = 100000 }}
"""
VICTIMS: Final = ["leader", "scheduler", "resolver", "maker"]
PATIENCE_SECONDS: Final = 120.0


@contextmanager
def started(folder: Path, file: Path, *more: str, play: str = "") -> Iterator[Terminal]:
    terminal = Terminal(folder / "data")
    options = ("--profile", "dev", "--base-port", str(free_base_port()))
    described = (str(play_file(folder, play)),) if play else options
    try:
        terminal("up", "--markets", str(file), "--detach", *described, *more)
        yield terminal
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)


def example(language: str, number: int) -> str:
    text = (ROOT / "docs/markets/markets-file.md").read_text()
    return text.split(f"```{language}\n")[number].split("```")[0]


def test_examples_of_the_manual_are_valid(tmp_path: Path) -> None:
    counts = []
    for language, number in (("csv", 1), ("toml", 1), ("toml", 2), ("toml", 3)):
        (tmp_path / f"m.{language}").write_text(example(language, number))
        file = read_markets_file(tmp_path / f"m.{language}")
        counts.append((len(file.events), len(file.series), file.notes))
    assert counts == [(2, 0, ()), (1, 0, ()), (0, 2, ()), (0, 1, ())]


def test_bad_file_starts_nothing(tmp_path: Path) -> None:
    (tmp_path / "m.csv").write_text("event,market,price\nE,M,7\n")
    failure = Terminal(tmp_path / "data")("up", "--markets", str(tmp_path / "m.csv"), code=1)
    assert "line 2, column price" in failure
    assert not (tmp_path / "data").exists()


@pytest.mark.slow
def test_spreadsheet_with_30_markets_gets_two_sided_books(tmp_path: Path) -> None:
    rows = [f"Race {one // 3};Runner {one % 3};yes;0,{2 + one % 3}5;50" for one in range(30)]
    rows[-1] = "Race 9;Long shot;yes;1%;50"
    rows[-2] = "Race 9;Favourite;yes;74%;50"
    file = tmp_path / "m.csv"
    file.write_text("\r\n".join(["Event;Market;Exclusive;Price;Liquidity", *rows]), "utf-8-sig")
    with started(tmp_path, file) as terminal:

        def is_quoted(market: int) -> bool:
            depth = read(terminal.data, lambda client: client.queries.depth(market))
            return bool(depth.bids and depth.asks)

        wait_until(lambda: all(map(is_quoted, range(1, 31))))
        assert [(one["name"], one["health"]) for one in terminal("status")["markets"]] == [
            ("maker", "ok")
        ]
        file.write_text("event,market,closes\nLate,M,2020-01-01\n")
        assert "has passed" in terminal("up", "--markets", str(file), "--detach", code=1)
        feed = f'{{ chainlink = "0x{"12" * 20}", chain = 1, heartbeat = "1h" }}'
        quoted = feed.replace('"', '""')
        file.write_text(f'event,market,closes,above,source\nFeed,M,2099-01-01,1,"{quoted}"\n')
        assert "needs a node" in terminal("up", "--markets", str(file), "--detach", code=1)
        assert "no event is called" in terminal("event", "show", "Feed", code=2)
        assert found(terminal.data, MARKETS_FOLDERS)["maker"]
        terminal("down")
        assert found(terminal.data, MARKETS_FOLDERS) == {"maker": None}


@pytest.mark.slow
def test_resolvers_never_start_with_an_edited_rule(tmp_path: Path) -> None:
    file, text = tmp_path / "m.toml", SERIES.format(seconds=3_600, ahead=3_600)
    file.write_text(text.replace("liquidity = 10", ""))
    with started(tmp_path, file) as terminal:
        running = found(terminal.data, MARKETS_FOLDERS)
        file.write_text(text.replace("liquidity = 10", 'ties = "no"'))

        def is_refused() -> bool:  # The scheduler writes to the catalogue in the background.
            words = ["market", "import", str(file), "--dry-run", "--data", str(terminal.data)]
            return CliRunner().invoke(app, words).exit_code == 1

        wait_until(is_refused)
        assert "column ties" in terminal("up", "--markets", str(file), "--detach", code=1)
        key = str(terminal.deployment.key_file("resolver-1"))
        for words in (
            ("resolver", "run", str(file), "--role-key", key),
            ("series", "run", str(file)),
        ):
            program = [
                sys.executable,
                "-m",
                "quorumbook.cluster",
                *words,
                "--data",
                str(terminal.data),
            ]
            done = subprocess.run(program, capture_output=True, text=True, timeout=120, check=False)
            assert (done.returncode, done.stderr.count("column ties")) == (1, 1)
        for command in ("restart", "upgrade"):
            assert "run `quorumbook up` first" in terminal(command, code=1)
        # As if the file had been saved while those commands restarted the nodes.
        beside = SideUpgrade(
            terminal.deployment, UpgradeRecord(terminal.data), print, require_unedited_file
        )
        with pytest.raises(DeploymentError, match="run `quorumbook up` first"):
            beside.run(lambda _: None, every=True)
        assert beside.run(lambda _: None, every=True, back=True) == []
        assert beside.kept == list(running)
        assert found(terminal.data, MARKETS_FOLDERS) == running

        terminal("down")
        again = CliRunner().invoke(app, ["up", "--detach", "--data", str(terminal.data)])
        assert (again.exit_code, again.stderr.count("column ties")) == (0, 1)
        again_running = found(terminal.data, MARKETS_FOLDERS)  # With the rule from before the edit.
        assert all(again_running[name] for name in running)


@pytest.mark.slow
def test_file_that_is_saved_during_its_import_starts_no_program(
    make_cluster: Callable[[str], Terminal], tmp_path: Path
) -> None:
    terminal, path = make_cluster("data"), tmp_path / "m.toml"
    path.write_text(SERIES.format(seconds=60, ahead=60))
    file = read_markets_file(path)
    path.write_text(SERIES.format(seconds=60, ahead=120))
    with pytest.raises(DeploymentError, match="has changed during its import"):
        run_markets(terminal.deployment, file)
    assert found(terminal.data, MARKETS_FOLDERS) == {}


def kill(terminal: Terminal, victim: str) -> None:
    """Kill the leader, or all programs whose names begin with `victim`."""
    if victim == "leader":
        terminal("node", "kill", str(terminal("status")["leader"]))
        return
    for process in found(terminal.data, [f"{victim}*"]).values():
        assert process is not None
        os.kill(process, signal.SIGKILL)
    wait_until(lambda: not any(found(terminal.data, [f"{victim}*"]).values()))


def trade_in(terminal: Terminal, market: MarketPlan) -> None:
    """Buy both sides, unless a busy machine is too late for this period."""
    for account, side in (("alice", "yes"), ("bob", "no")):
        order = ("--market", market.name, "--buy", side, "--price", "0.6", "--shares", "1")
        CliRunner().invoke(app, ["order", "place", account, *order, "--data", str(terminal.data)])


def result_of(market: MarketPlan) -> int:
    assert market.rule is not None
    source = parse_source(market.rule.source)
    assert isinstance(source, Simulated)
    start, end = (simulated_price(source, at) for at in (market.rule.start_ns, market.rule.end_ns))
    return 10_000 if end >= start else 0


@pytest.mark.parametrize(
    ("seconds", "rounds"),
    [
        pytest.param(3, [VICTIMS[:2], VICTIMS[2:]], marks=pytest.mark.slow, id="short"),
        pytest.param(
            60,
            [[one] for one in VICTIMS] * 5,
            marks=[pytest.mark.soak, pytest.mark.endurance, pytest.mark.timeout(1_800)],
            id="long",
        ),
    ],
)
def test_series_goes_on_while_each_process_is_killed_in_turn(
    tmp_path: Path, seconds: int, rounds: list[list[str]]
) -> None:
    file = tmp_path / "m.toml"
    file.write_text(SERIES.format(seconds=seconds, ahead=max(45, 2 * seconds)))
    (series,) = read_markets_file(file).series
    with started(tmp_path, file) as terminal:
        for account in ("alice", "bob"):
            terminal("account", "create", account, "--deposit", "100")
        first_ns = start_ns = time.time_ns()
        for victims in rounds:
            (start_ns,) = series.starts(now_ns := time.time_ns(), now_ns)
            trade_in(terminal, series.event(start_ns).markets[0])
            for victim in victims:
                kill(terminal, victim)
            # The victims stay dead while the market closes and the next one opens.
            time.sleep(max(0, series.end(start_ns) - time.time_ns()) / 1e9 + seconds / 10)
            terminal("up", "--detach")
        planned = [series.event(one).markets[0] for one in series.starts(first_ns, start_ns)]

        def listed() -> list[dict[str, Any]]:
            return [one for one in terminal("market", "list") if one["name"] in names]

        names = {one.name for one in planned}
        wait_until(lambda: all(one["state"] == "resolved" for one in listed()), PATIENCE_SECONDS)
        assert len(planned) >= len(rounds)
        assert [(one["name"], one["price"]) for one in listed()] == [
            (one.name, result_of(one)) for one in planned
        ]
        everything = [one["name"] for one in terminal("market", "list")]
        assert len(everything) == len(set(everything))
        assert any(one["volume_lots"] for one in listed())
        wait_until(lambda: not any(one["open_interest_lots"] for one in listed()))
        numbers = {one["market"] for one in listed()}
        held = read(terminal.data, lambda client: client.queries.positions(), "alice")
        assert not [one for one in held if one.market in numbers and (one.yes_free or one.no_free)]


@pytest.mark.slow
def test_up_keeps_the_periods_of_a_removed_series_shut(tmp_path: Path) -> None:
    file = tmp_path / "markets.toml"
    file.write_text(SERIES.format(seconds=3_600, ahead=7_200))
    with started(tmp_path, file) as terminal:
        file.write_text('[[markets]]\nevent = "Weather"\nmarket = "Rain"\n')

        report = terminal("up", "--detach")["markets"]["report"]

        assert "note: markets that are not in the file, and will not open: 2" in report
        with SyncClient(lambda: Client.local(terminal.data)) as operator:
            waiting = [operator.queries.market_times(number) for number in (2, 3)]
        assert [times and times.opens_at_ns for times in waiting] == [0, 0]
