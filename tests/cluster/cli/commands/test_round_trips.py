"""No command waits for the nodes once for each market. The desk runs the same code."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

import pytest

from quorumbook import Client, NewOrder, SyncClient
from quorumbook.client.commands.administration import Administration
from quorumbook.client.errors import ArgumentError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.terms import Intent
from tests.support.round_trips import Waits, counted_waits
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration
MARKETS: Final = 60
"""A loop over them would need more round trips than any test here allows."""


@pytest.fixture(scope="module")
def terminal(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    with running_cluster(tmp_path_factory.mktemp("round_trips") / "data") as running:
        yield running


def counted(terminal: Terminal, *words: str) -> tuple[Any, Waits]:
    with counted_waits() as waits:
        return terminal(*words), waits


def file_of(terminal: Terminal, rows: list[str]) -> str:
    path = terminal.data.parent / "markets.csv"
    path.write_text("\n".join(["event,market,exclusive,min_shares,taker_delay", *rows]))
    return str(path)


def race(terminal: Terminal, name: str, exclusive: str = "yes") -> str:
    return file_of(terminal, [f"{name},Runner {one},{exclusive},2,1s" for one in range(MARKETS)])


def states(terminal: Terminal, event: str) -> set[str]:
    return {one["state"] for one in terminal("event", "show", event)["markets"]}


def test_outcomes_are_listed_together_and_in_their_order(terminal: Terminal) -> None:
    file = race(terminal, "Derby")
    done, waits = counted(terminal, "market", "import", file)
    numbers = [one["market"] for one in done["markets"]]
    assert numbers == [*range(numbers[0], numbers[0] + MARKETS)]
    assert waits.round_trips < MARKETS
    wait_until(lambda: states(terminal, "Derby") == {"open"})
    again, waits = counted(terminal, "market", "import", file)
    assert (again["new"], again["notes"]) == (0, [])
    assert waits.round_trips < MARKETS / 2


def test_events_are_listed_together_and_in_their_order(terminal: Terminal) -> None:
    events = 150
    file = file_of(terminal, [f"Day {one},Rain on day {one},,," for one in range(events)])
    done, waits = counted(terminal, "market", "import", file)
    numbers = [one["market"] for one in done["markets"]]
    assert numbers == sorted(numbers)
    assert waits.round_trips < events / 2  # One after the other, each takes twelve.
    assert counted(terminal, "market", "import", file, "--dry-run")[1].round_trips < events
    assert counted(terminal, "market", "list")[1].round_trips < events / 2


def test_many_wide_events_are_not_all_read_at_once(tmp_path: Path) -> None:
    """With signed commands, a query fails if it stands behind thousands to be confirmed."""
    rows = [f"Heat {event},Lane {lane},in 30d" for event in range(20) for lane in range(20)]
    path = tmp_path / "heats.csv"
    path.write_text("\n".join(["event,market,opens", *rows]))
    with running_cluster(tmp_path / "data") as own:  # Other tests count the pages of all markets.
        own("market", "import", str(path))
        again, waits = counted(own, "market", "import", str(path), "--dry-run")
    assert again["new"] == 0
    assert waits.most_at_once < 300


def test_failed_event_ends_the_import_and_earlier_ones_open(
    terminal: Terminal, monkeypatch: pytest.MonkeyPatch
) -> None:
    create = Administration.create_event

    async def fail_at_second(admin: Administration, name: str, **terms: Any) -> Any:
        if name == "Moon":
            raise OSError("power is gone")
        return await create(admin, name, **terms)

    monkeypatch.setattr(Administration, "create_event", fail_at_second)
    file = file_of(terminal, [f"{name},{name} shines,,," for name in ("Sun", "Moon", "Comet")])
    assert "power is gone" in terminal("market", "import", file, code=1)
    wait_until(lambda: states(terminal, "Sun") == {"open"})
    assert "no event is called" in terminal("event", "show", "Comet", code=2)


@pytest.mark.parametrize(
    ("words", "state"),
    [
        (("event", "halt", "Halt"), "halted"),
        (("result", "Final", "Runner 7", "--evidence", "Seen."), "halted"),
        (("result", "Storm", "--void", "--evidence", "Seen."), "halted"),
    ],
)
def test_action_on_a_wide_event_takes_few_round_trips(
    terminal: Terminal, words: tuple[str, ...], state: str
) -> None:
    event = next(word for word in words if word.istitle())
    terminal("market", "import", race(terminal, event))
    wait_until(lambda: states(terminal, event) == {"open"})
    assert counted(terminal, *words)[1].round_trips < MARKETS
    assert states(terminal, event) == {state}


@pytest.mark.parametrize("words", [("Marathon", "none"), ("Slalom", "--void")])
def test_proposal_for_a_wide_event_takes_few_round_trips(
    terminal: Terminal, words: tuple[str, ...]
) -> None:
    terminal("market", "import", race(terminal, words[0], exclusive=""))
    terminal("event", "close", words[0])
    done, waits = counted(terminal, "result", *words, "--evidence", "Seen.")
    assert (len(done["payouts"]), bool(done["final_at_ns"])) == (MARKETS, True)
    assert waits.round_trips < MARKETS


def test_action_that_asks_nobody_is_planned_and_signed_in_one_session(
    terminal: Terminal, monkeypatch: pytest.MonkeyPatch
) -> None:
    terminal("market", "import", file_of(terminal, ["Tide,High tide,,,"]))
    wait_until(lambda: states(terminal, "Tide") == {"open"})
    sessions, open_session = [], Client.open

    def counted_open(client: Client) -> Any:
        sessions.append(client)
        return open_session(client)

    monkeypatch.setattr(Client, "open", counted_open)
    assert terminal("result", "Tide", "yes", "--evidence", "Seen.")["executed"]
    assert len(sessions) == 1


def test_names_in_many_orders_are_looked_up_in_one_list(terminal: Terminal) -> None:
    names = [f"Snow in week {one}" for one in range(20)]
    rows = [*(f"Winter,{name},,," for name in (*names, "Twin")), "Summer,Twin,,,"]
    terminal("market", "import", file_of(terminal, rows))
    wait_until(lambda: states(terminal, "Winter") == {"open"})
    account = terminal("account", "create", "alice", "--deposit", "100")["account"]
    named: list[Any] = [*names, "Twin"]
    *orders, twin = (
        NewOrder(market=one, intent=Intent.BUY_YES, price=1_000, lots=500) for one in named
    )
    with SyncClient(lambda: Client.local(terminal.data)) as client:
        with counted_waits() as one_list:  # Its pages depend on what other tests have listed.
            client.queries.markets(archived=False)
        with counted_waits() as waits, pytest.raises(ArgumentError, match="2 markets have this"):
            client.orders.place_many([*orders, twin], account=account)
        assert waits.requests == 2 * one_list.requests
        client.orders.place_many(orders, account=account)
        placed = [client.queries.market(one.market) for one in client.queries.open_orders(account)]
    assert [one and one.name for one in placed] == names


def test_command_looks_for_the_leader_once(terminal: Terminal) -> None:
    if terminal("status")["leader"] != 3:
        terminal("leader", "transfer", "3")

    def logins() -> int:
        with counted_waits() as waits:
            clients.read(terminal.data, lambda client: client.queries.treasury())
        return waits.logins

    wait_until(lambda: logins() and logins() == 1)  # A busy machine can cause an election.
