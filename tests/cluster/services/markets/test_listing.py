"""Imports, titles, series and results on a running cluster."""

import asyncio
import os
import pty
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest

from quorumbook.client import Client
from quorumbook.client.commands.administration import Administration
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.markets import listing
from quorumbook.cluster.services.markets.directory import Directory
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.scheduler import Scheduler
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from tests.support.free_ports import free_ports
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration
FED = "Will the Fed cut rates by 25 basis points or more in January 2027?"
SEEN = ("--evidence", "https://example.org/finish")
PNG = b"\x89PNG\r\n\x1a\n"


@pytest.fixture(scope="module")
def terminal(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Run three nodes, without a web process and without a history, and with a creator's key."""
    with running_cluster(tmp_path_factory.mktemp("markets") / "data") as running:
        running("keys", "init", "creator")
        running("keys", "grant", "creator", "creator")
        yield running


def imported(terminal: Terminal, folder: Path, text: str, *words: str, code: int = 0) -> Any:
    (folder / "markets.csv").write_text(text)
    return terminal("market", "import", str(folder / "markets.csv"), *words, code=code)


def race(terminal: Terminal, folder: Path, name: str, challenge: str = "") -> list[str]:
    """Return the markets of a new exclusive event."""
    rows = "".join(f"{name},{runner},yes,{challenge}\n" for runner in ("Ann", "Bob", "Cy"))
    done = imported(terminal, folder, f"event,market,exclusive,challenge\n{rows}")
    return [str(one["market"]) for one in done["markets"]]


def states(terminal: Terminal, event: str) -> list[str]:
    return [one["state"] for one in terminal("event", "show", event)["markets"]]


def proposals(terminal: Terminal, markets: list[str]) -> list[int | None]:
    return [terminal("resolution", "show", one).get("price") for one in markets]


def test_creator_sees_a_market_without_its_limits_and_cannot_copy_it(
    terminal: Terminal, tmp_path: Path
) -> None:
    (market,) = imported(terminal, tmp_path, "event,market\nHail,Hail today\n")["markets"]
    number, creator = str(market["market"]), ("--as", "creator")
    shown = terminal("market", "show", number)
    assert shown["limits"] is not None
    assert terminal(*creator, "market", "show", number) == shown | {"limits": None}
    refusal = terminal(*creator, "market", "create", "Hail", "Sleet", "--like", number, code=1)
    assert "use an operator's key, or leave out --like" in refusal
    assert states(terminal, "Hail") == ["open"]


def test_import_opens_markets_with_their_terms(terminal: Terminal, tmp_path: Path) -> None:
    text = (
        "event,market,rules,fees,challenge,opens,closes\n"
        f"Rates,{FED},See the statement,1%,,,2099-01-31 19:00\nRates,Later,,,2d,2098-01-01,\n"
    )
    assert imported(terminal, tmp_path, text, "--dry-run")["new"] == 2
    assert "no event is called" in terminal("event", "show", "Rates", code=2)
    imported(terminal, tmp_path, text)
    first, later = terminal("market", "show", FED), terminal("market", "show", "later")
    assert (first["title"], first["state"], first["taker_fee_bps"]) == (FED, "open", 100)
    assert first["rules_hash"] == rules_hash("See the statement").hex()
    assert (first["challenge_seconds"], later["challenge_seconds"]) == (3_600, 172_800)
    assert (later["state"], later["opens_at_ns"]) == ("created", 4_039_372_800 * 10**9)


def test_second_import_adds_what_is_missing_and_changes_nothing_else(
    terminal: Terminal, tmp_path: Path
) -> None:
    text = "event,market,challenge\nWeek,Monday,0\nWeek,Tusday,0\nWeek,Friday,0\n"
    imported(terminal, tmp_path, text)
    terminal("result", "Week", "yes", "--market", "Monday", *SEEN)
    terminal("market", "halt", "Friday")
    terminal("web", "describe", "market", "Tusday", "--title", "Tuesday")
    again = imported(terminal, tmp_path, text + "WEEK,Sunday,0\n")
    assert [one["new"] for one in again["markets"]] == [False, False, False, True]
    assert "keeps what it has as title" in again["notes"][0]
    assert imported(terminal, tmp_path, text.replace("Tusday", "Tuesday"))["new"] == 0
    assert states(terminal, "Week") == ["resolved", "open", "halted", "open"]
    assert terminal("market", "show", "Tuesday")["name"] == "Tusday"


def test_title_that_is_corrected_in_the_file_keeps_its_market(
    terminal: Terminal, tmp_path: Path
) -> None:
    heading, typo = "event,market,event_was,market_was,liquidity\n", FED.replace("ary", "ray")
    (first,) = imported(terminal, tmp_path, f"{heading}Centrel bank,{typo},,,5\n")["markets"]
    assert "event_was" in imported(terminal, tmp_path, f"{heading}Central bank,{typo},,,", code=1)
    assert "market_was" in imported(terminal, tmp_path, f"{heading}Centrel bank,{FED},,,", code=1)
    done = imported(terminal, tmp_path, f"{heading}Central bank,{FED},Centrel bank,{typo},5\n")
    assert (done["new"], done["notes"]) == (0, [])
    assert [one["title"] for one in terminal("event", "show", "Central bank")["markets"]] == [FED]
    directory = Directory(read_markets_file(tmp_path / "markets.csv"))
    trade(terminal.data, lambda client: directory.refresh(client.queries))
    assert list(directory.listed) == [first["market"]]
    (note, _) = imported(terminal, tmp_path, f"{heading}Central bank,{FED},,,5\n")["notes"]
    assert 'write "Centrel bank" in a column event_was' in note


(CLOSED_PORT,) = free_ports(1)
RULED = """
[[markets]]
event = "{name}"
market = "{name}"
starts = 2099-01-01T00:00:00Z
closes = 2099-02-01T00:00:00Z
above = 2.5
ties = "no"
challenge = 0
source = {{ json = "http://127.0.0.1:{port}/{{time}}", value = "/goals", final = "/over" }}
"""


def import_rule(
    terminal: Terminal, folder: Path, name: str, edit: tuple[str, str] = ("", ""), code: int = 0
) -> Any:
    (folder / "m.toml").write_text(RULED.format(name=name, port=CLOSED_PORT).replace(*edit))
    return terminal("market", "import", str(folder / "m.toml"), code=code)


def test_edit_that_could_change_a_result_is_refused_until_the_payout(
    terminal: Terminal, tmp_path: Path
) -> None:
    assert "cannot be reached" in import_rule(terminal, tmp_path, "Goals")["notes"][0]
    for edit, message in (
        (("2.5", "3.5"), "line 7, column above: market"),
        (("above = 2.5", ""), "listed with 2.5, and the file says none"),
        (('"no"', '"half"'), "listed with 0, and the file says 0.5"),
        (("2099-02", "2099-03"), "line 6, column closes"),
        (("/goals", "/corners"), "line 10, column source"),
        (("/over", "/started"), "line 10, column source"),
        (("127.0.0.1", "localhost"), "line 10, column source"),
    ):
        assert message in import_rule(terminal, tmp_path, "Goals", edit, code=1)
    for edit in (
        ("2.5", "2.50"),
        ('"/over"', '"/over", headers = { Key = "QUORUMBOOK_FEED_A" }'),
        ("2099-01-01", "2099-01-02"),
    ):
        assert import_rule(terminal, tmp_path, "Goals", edit)["notes"] == []
    terminal("market", "close", "Goals")
    terminal("resolution", "propose", "Goals", "1")
    wait_until(lambda: states(terminal, "Goals") == ["resolved"])
    assert import_rule(terminal, tmp_path, "Goals", ("2.5", "3.5"))["new"] == 0


def test_market_keeps_a_rule_that_was_added_later(terminal: Terminal, tmp_path: Path) -> None:
    imported(terminal, tmp_path, "event,market\nCorners,Corners\n")
    import_rule(terminal, tmp_path, "Corners")
    assert "column above" in import_rule(terminal, tmp_path, "Corners", ("2.5", "9"), code=1)


def test_market_that_was_created_by_hand_is_left_alone(terminal: Terminal, tmp_path: Path) -> None:
    title = "日本" * 150
    terminal("event", "create", title, "--independent")
    terminal("market", "create", title, title)
    imported(terminal, tmp_path, f"event,market\n{title},{title}\n{title},Other\n")
    assert states(terminal, title) == ["created", "open"]
    assert [one["title"] for one in terminal("market", "list", "--name", title[100:])] == [title]
    assert "may have 300" in terminal("event", "create", title + "!", code=2)


def test_log_follows_the_rules_until_the_market_opens(terminal: Terminal) -> None:
    terminal("event", "create", "Harvest", "--independent")
    terminal("market", "create", "Harvest", "Wheat")
    terminal("market", "terms", "Wheat", "--challenge", "2h", "--rules", "First")
    terminal("web", "describe", "market", "Wheat", "--rules", "Second")
    terminal("market", "open", "Wheat")
    terminal("web", "describe", "market", "Wheat", "--rules", "Third")
    shown = terminal("market", "show", "Wheat")
    assert (shown["challenge_seconds"], shown["rules_hash"]) == (7_200, rules_hash("Second").hex())


@pytest.mark.parametrize("step", ["create_market", "set_market_terms", "set_market_times"])
def test_interrupted_import_is_completed(
    terminal: Terminal, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, step: str
) -> None:
    real, calls = getattr(Administration, step), []

    async def send_and_end(*arguments: object, **options: object) -> None:
        calls.append(await real(*arguments, **options))
        raise OSError("power is gone")

    text = f"event,market,exclusive\n{step},A,yes\n{step},B,yes\n"
    with monkeypatch.context() as patch:
        patch.setattr(Administration, step, send_and_end)
        imported(terminal, tmp_path, text, code=1)
    imported(terminal, tmp_path, text)
    assert len(calls) == 1
    wait_until(lambda: states(terminal, step) == ["open", "open"])


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ("Bad,B,2020-01-01,,", "line 3, column closes: 2020-01-01T00:00:00Z has passed"),
        ("Bad,B,,99%,", "line 3, column fees: the exchange allows"),
        ("Bad,B,,,gone.png", "line 3, column picture"),
    ],
)
def test_bad_row_creates_nothing(
    terminal: Terminal, tmp_path: Path, row: str, message: str
) -> None:
    text = f"event,market,closes,fees,picture\nGood,A,,,\n{row}\n"
    assert message in imported(terminal, tmp_path, text, code=1)
    assert "no event is called" in terminal("event", "show", "Good", code=2)


def test_picture_at_an_address_is_added_once_it_answers(terminal: Terminal, tmp_path: Path) -> None:
    handler = partial(SimpleHTTPRequestHandler, directory=str(tmp_path))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        text = f"event,market,picture\nArt,A,http://127.0.0.1:{server.server_port}/é 1.png\n"
        assert "404" in imported(terminal, tmp_path, text)["notes"][0]
        (tmp_path / "é 1.png").write_bytes(PNG + b"art")
        assert imported(terminal, tmp_path, text)["notes"] == []
        server.shutdown()
    query = "SELECT content FROM web_catalogue JOIN web_pictures ON name = picture WHERE title = ?"
    with closing(open_database(history_address(terminal.data))) as db, db.transaction() as reading:
        assert reading.rows(query, ("Art",)) == [(PNG + b"art",)]


def test_wrong_winner_is_corrected_before_anything_is_paid(
    terminal: Terminal, tmp_path: Path
) -> None:
    markets = race(terminal, tmp_path, "Derby")
    for name, outcome in (("alice", "yes"), ("bob", "no")):
        terminal("account", "create", name, "--deposit", "100")
        order = ("--market", markets[0], "--buy", outcome, "--price", "0.5", "--shares", "10")
        terminal("order", "place", name, *order)
    first = terminal("result", "Derby", "ann", *SEEN)
    assert states(terminal, "Derby") == ["halted"] * 3
    assert terminal("result", "Derby", "Ann", *SEEN) == {"executed": False}
    assert terminal("result", "Derby", "Bob", *SEEN)["final_at_ns"] > first["final_at_ns"]
    assert proposals(terminal, markets) == [0, 10_000, None]
    assert terminal("event", "close", "Derby")["at_stake_micro_usdc"] == 10_000_000
    terminal("resolution", "dispute", markets[1])
    terminal("result", "Derby", "Cy", *SEEN)
    assert proposals(terminal, markets) == [0, 0, 10_000]
    terminal("result", "Derby", "Bob", *SEEN)
    assert proposals(terminal, markets) == [0, 10_000, 0]
    assert states(terminal, "Derby") == ["closed"] * 3


def test_result_on_the_wrong_event_is_withdrawn_and_the_event_trades_again(
    terminal: Terminal, tmp_path: Path
) -> None:
    markets = race(terminal, tmp_path, "Oaks")
    terminal("result", "Oaks", "Ann", *SEEN)

    withdrawn = terminal("result", "Oaks", "--withdraw", "--evidence", "That was the Derby.")

    assert f"it withdraws YES for 'Ann' (market {markets[0]})" in withdrawn["effects"]
    assert (proposals(terminal, markets), states(terminal, "Oaks")) == ([None] * 3, ["halted"] * 3)
    terminal("event", "open", "Oaks")
    assert states(terminal, "Oaks") == ["open"] * 3


def test_cancelled_event_with_a_window_pays_equal_prices(
    terminal: Terminal, tmp_path: Path
) -> None:
    markets = race(terminal, tmp_path, "Rained off", challenge="1s")
    terminal("event", "close", "Rained off")
    for market, price in zip(markets, ("0.3333", "0.3333", "0.3334"), strict=True):
        terminal("resolution", "propose", market, price)
    wait_until(lambda: states(terminal, "Rained off") == ["resolved"] * 3)


def test_result_without_a_window_is_final_at_once(terminal: Terminal, tmp_path: Path) -> None:
    imported(terminal, tmp_path, "event,market,challenge\nSnow,Will it snow?,0\n")
    assert terminal("result", "Snow", "no", *SEEN)["payouts"][0]["price"] == 0
    wait_until(lambda: states(terminal, "Snow") == ["resolved"])
    assert "that is final" in terminal("result", "Snow", "yes", *SEEN, code=1)


@pytest.mark.parametrize(("answer", "state"), [("n", "closed"), ("y", "resolved")])
def test_final_step_asks_in_a_terminal(
    terminal: Terminal, tmp_path: Path, answer: str, state: str
) -> None:
    name = f"Sprint {answer}"
    race(terminal, tmp_path, name, challenge="0")
    terminal("event", "close", name)
    keyboard, device = pty.openpty()
    os.write(keyboard, f"{answer}\n".encode())
    words = ("result", name, "Bob", *SEEN, "--data", str(terminal.data))
    program = [str(Path(sys.executable).with_name("quorumbook")), *words]
    done = subprocess.run(program, stdin=device, capture_output=True, text=True, check=False)
    os.close(keyboard)
    os.close(device)
    assert all(part in done.stderr for part in ("winner is 'Bob'", "PAYS AT ONCE", "[y/N]")), done
    wait_until(lambda: states(terminal, name) == [state] * 3)


def test_two_schedulers_create_each_period_once_also_without_a_database(
    terminal: Terminal, tmp_path: Path
) -> None:
    start = int(time.time()) // 3_600 * 3_600 + 7_200
    (tmp_path / "series.toml").write_text(
        f'[[series]]\nname = "eth"\ntitle = "Above {{above}}?"\nperiod = "1h"\nahead = "9h"\n'
        f"first = {start}\nlast = {start + 7_200}\nabove = [10, 20]\n"
        'source = { simulated = "ETH", around = 15 }\n'
    )
    file = read_markets_file(tmp_path / "series.toml")
    directory = Directory(file)

    async def work(client: Client) -> list[str]:
        await directory.refresh(client.queries)
        connect = partial(Client.local, terminal.data, "creator")
        schedulers = [Scheduler(file, connect, CatalogueAccess(str(tmp_path))) for _ in range(2)]
        tasks = [asyncio.create_task(one.run()) for one in schedulers]
        async with asyncio.timeout(60):
            while len(directory.listed) < 6 or not all(
                [await client.queries.market_times(one) for one in directory.listed]
                + ["database" in one.trouble() for one in schedulers]
            ):
                await asyncio.sleep(0.05)
                await directory.refresh(client.queries)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        return [one.name for one in await client.queries.markets() if one.name.startswith("eth ")]

    names = trade(terminal.data, work)
    assert len(names) == len(set(names)) == 6
    last = terminal("market", "show", names[-1])
    assert (last["state"], last["closes_at_ns"]) == ("created", (start + 10_800) * 10**9)


def test_periods_that_ended_during_an_outage_get_closed_markets(
    terminal: Terminal, tmp_path: Path
) -> None:
    start = int(time.time()) - 3 * 3_600 - 60
    (tmp_path / "series.toml").write_text(
        f'[[series]]\nname = "gap"\ntitle = "Gap"\nperiod = "1h"\n'
        f"first = {start}\nlast = {start + 3 * 3_600}\n"
    )
    file = read_markets_file(tmp_path / "series.toml")

    async def work(client: Client) -> None:
        await listing.create(client, listing.Listing(file.series[0].event(start * 10**9)))
        await Scheduler(file, lambda: client, CatalogueAccess(str(tmp_path))).round(client)

    def found() -> list[str]:
        return [one["state"] for one in terminal("market", "list", "--name", "gap 2")]

    trade(terminal.data, work)
    wait_until(lambda: found() == ["closed", "closed", "closed", "open"])
