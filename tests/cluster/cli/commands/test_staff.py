"""Two members of staff run markets on a protected exchange, without an operator's key."""

import json
import sqlite3
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path
from typing import Any, NamedTuple
from urllib.error import HTTPError
from urllib.request import urlopen

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.web.users.installation import catalogue_address
from tests.support.exchanges import Operators
from tests.support.staff import appoint_staff, together
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
EVIDENCE = ("--evidence", "See https://example.org/results")


class Team(NamedTuple):
    """An exchange with its operators and two members of staff."""

    operators: Operators
    first: Terminal
    second: Terminal
    folder: Path
    port: int

    def listed(self, text: str) -> tuple[str, list[int]]:
        file = self.folder / "listed.csv"
        file.write_text(text)
        markets = self.first("market", "import", str(file))["markets"]
        return str(markets[0]["event"]), [market["market"] for market in markets]

    def shown(self, market: int) -> Any:
        with urlopen(f"http://127.0.0.1:{self.port + 100}/v1/markets/{market}") as answer:
            return json.load(answer)

    def state(self, market: int) -> str:
        return str(self.first("market", "show", str(market))["state"])

    def orders(self, market: int) -> int:
        return int(self.first("market", "show", str(market))["orders"])

    def needs(self, event: str) -> list[Any]:
        return [need for need in self.second("todo") if need["event"] == int(event)]


@pytest.fixture(scope="module")
def team(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Team]:
    folder, port = tmp_path_factory.mktemp("staff"), free_base_port()
    file, operators = folder / "markets.csv", Operators(folder / "data")
    file.write_text("event,market,closes,liquidity\nRain?,Rain?,in 30d,2000\n")
    try:
        options = ("--markets", str(file), "--base-port", str(port), "--detach")
        operators("up", "--kind", "real", "--web", *options)
        first, second = appoint_staff(operators, folder, "early", "late")
        operators("staff", "limits", "--collateral", "1000", "--maker-budget", "300")
        yield Team(operators, first, second, folder, port)
    finally:
        stop_all(open_deployment(operators.data))


def test_tournament_gets_a_maker_a_late_team_a_note_and_corrected_results(team: Team) -> None:
    rows = "".join(
        f"Cup,{name},yes,1,in 30d,20,The winner.\n" for name in ("Owls", "Bears", "Foxes")
    )
    event, (owls, bears, foxes, spare) = team.listed(
        f"event,market,exclusive,spare,closes,liquidity,rules\n{rows}"
    )
    first, second = team.first, team.second
    wait_until(lambda: team.orders(foxes))
    rules = team.shown(owls)["rules"]
    assert "reinstated" in rules

    together(first, second, "event", "add", event, "Herons")
    wait_until(lambda: team.orders(spare))

    first("event", "clarify", event, "Penalties count.", code=3)
    assert (team.shown(owls)["notes"], team.state(owls)) == ([], "halted")
    waiting, *_ = team.needs(event)
    assert waiting["review"]["note"] == "Penalties count."
    assert "another person" in first("confirm", waiting["id"], "--yes", code=1)
    second("confirm", waiting["id"], "--yes")
    wait_until(lambda: [note["text"] for note in team.shown(owls)["notes"]] == ["Penalties count."])
    assert (team.state(owls), team.orders(owls), team.shown(owls)["rules"]) == ("halted", 0, rules)
    together(first, second, "event", "open", event)
    assert [need["kind"] for need in team.needs(event)] == ["maker_paused"]
    assert team.orders(owls) == 0
    first("event", "maker", event, "--resume")
    wait_until(lambda: team.orders(owls))

    together(first, second, "result", event, "--out", "Bears", *EVIDENCE)
    assert team.state(bears) == "halted"
    second("event", "dispute", event, "It was the Foxes.")
    assert [need["kind"] for need in team.needs(event)] == ["disputed"]
    together(second, first, "result", event, "--out", "Foxes", "--back", "Bears", *EVIDENCE)
    assert (team.state(bears), team.state(foxes)) == ("open", "halted")

    together(first, second, "result", event, "Bears", *EVIDENCE)
    done = together(first, second, "result", event, "owls", *EVIDENCE)
    assert {paid["market"]: paid["price"] for paid in done["payouts"] if paid["price"]} == {
        owls: 10_000
    }
    assert (done["differences"], team.needs(event)) == ([], [])
    wait_until(lambda: (team.shown(owls)["evidence"] or {}).get("text") == EVIDENCE[1])
    assert first("staff", "log")[-1]["deed"] == "gave the event's result"


def test_one_confirmation_covers_a_match_and_its_lines(team: Team) -> None:
    event, (winner, total) = team.listed(
        "event,market,starts,closes\nDerby,Derby,in 2d,in 3d\nDerby/lines,Total,in 2d,in 3d\n"
    )
    before = team.first("market", "show", str(total))
    starts_ns = before["starts_at_ns"] + 86_400 * 10**9
    together(team.first, team.second, "event", "postpone", event, "--starts", str(starts_ns))
    after = team.first("market", "show", str(total))
    assert after["closes_at_ns"] - before["closes_at_ns"] == 86_400 * 10**9
    done = together(team.first, team.second, "result", event, "--void", *EVIDENCE)
    assert {paid["market"]: paid["price"] for paid in done["payouts"]} == {
        winner: 5_000,
        total: 5_000,
    }


def test_second_person_sees_what_a_thief_has_changed_in_the_catalogue(team: Team) -> None:
    event, (owls, bears) = team.listed(
        "event,market,exclusive,closes,rules\nFinal,Owls,yes,in 3d,Wins.\nFinal,Bears,yes,in 3d,\n"
    )
    with closing(sqlite3.connect(catalogue_address(team.operators.data))) as database, database:
        change = (
            "UPDATE web_catalogue SET title = ?, rules = 'No.' WHERE kind = 'market' AND number = ?"
        )
        database.executemany(change, [("Bears", owls), ("Owls", bears)])
    team.first("result", event, "Owls", *EVIDENCE, code=3)
    (waiting,) = team.needs(event)
    assert f"the winner is 'Owls' (market {owls})" in waiting["review"]["effects"]
    assert sum("NOT CONFIRMED" in line for line in waiting["review"]["differences"]) == 3
    team.operators("confirm", waiting["id"], "--yes")
    assert team.state(owls) == "halted"


def test_forged_rules_of_the_whole_event_are_a_difference(team: Team) -> None:
    event, _ = team.listed(
        "event,market,exclusive,closes,rules\nSemi,Owls,yes,in 3d,Wins.\nSemi,Bears,yes,in 3d,\n"
    )
    with closing(sqlite3.connect(catalogue_address(team.operators.data))) as database, database:
        change = "UPDATE web_catalogue SET rules = 'Loses.' WHERE kind = 'event' AND number = ?"
        database.execute(change, (int(event),))
    done = together(team.first, team.second, "result", event, "Owls", *EVIDENCE)
    assert [line for line in done["differences"] if "Loses." in line]


def test_title_in_the_catalogue_cannot_turn_no_into_yes(team: Team) -> None:
    event, (market,) = team.listed("event,market,closes\nHail?,Hail?,in 3d\n")
    with closing(sqlite3.connect(catalogue_address(team.operators.data))) as database, database:
        change = "UPDATE web_catalogue SET title = 'No' WHERE kind = 'market' AND number = ?"
        database.execute(change, (market,))
    done = together(team.first, team.second, "result", event, "no", *EVIDENCE)
    assert [paid["price"] for paid in done["payouts"]] == [0]


def test_damaged_entry_of_the_catalogue_leaves_the_name_in_the_log(team: Team) -> None:
    _, (market,) = team.listed("event,market,closes,description\nMist?,Mist?,in 3d,Thick.\n")
    with closing(sqlite3.connect(catalogue_address(team.operators.data))) as database, database:
        change = "UPDATE web_catalogue SET evidence = 'x' WHERE kind = 'market' AND number = ?"
        database.execute(change, (market,))

    def is_shown_by_name() -> bool:
        with suppress(HTTPError):  # The web process may not know the market yet.
            shown = team.shown(market)
            return (shown["name"], shown["description"]) == ("Mist?", "")
        return False

    wait_until(is_shown_by_name)


def test_operator_takes_over_a_dispute_of_staff(team: Team) -> None:
    event, _ = team.listed("event,market,closes\nFog?,Fog?,in 3d\n")
    together(team.first, team.second, "result", event, "yes", *EVIDENCE)
    team.first("event", "dispute", event, "Not yet.")
    Terminal(team.operators.data)("event", "dispute", event, "The keys may be stolen.")
    assert "operators" in team.first("result", event, "yes", *EVIDENCE, code=1)


def test_staff_stay_within_their_events_and_their_budget(team: Team) -> None:
    assert "only operators" in team.first("result", "1", "yes", *EVIDENCE, code=1)
    assert team.state(1) == "open"
    file = team.folder / "large.csv"
    file.write_text("event,market,closes,liquidity\nLarge,Large,in 3d,301\n")
    assert "budget" in team.first("market", "import", str(file), code=1)
    team.first("staff", "limits", "--collateral", "1000000", code=1)


def test_one_operator_cannot_rewrite_rules_but_can_stop_a_key(team: Team) -> None:
    operator = Terminal(team.operators.data)
    assert "event clarify" in operator("web", "describe", "market", "1", "--rules", "New.", code=1)
    (third,) = appoint_staff(team.operators, team.folder, "spare")
    event, (market,) = team.listed("event,market,closes\nSnow?,Snow?,in 3d\n")
    together(team.first, third, "result", event, "no", *EVIDENCE)
    assert operator("staff", "stop", "spare")["state"] == "stopped"
    assert [(need["kind"], need["markets"]) for need in team.needs(event)] == [
        ("disputed", [market])
    ]
