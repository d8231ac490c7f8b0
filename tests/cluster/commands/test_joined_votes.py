"""A joined vote does the whole command, and shows what it is about in checked words."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import orjson
import pytest

from quorumbook.cluster.commands.options.titles import catalogue_of
from quorumbook.cluster.load.demonstration import free_base_port
from quorumbook.cluster.local.deployment import holds_cluster
from quorumbook.cluster.local.processes import stop_all
from quorumbook.cluster.markets.model import evidence_hash
from tests.cluster.commands.test_protection import SECOND, VOTED, id_in
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]

MARKETS = """event,market,exclusive,closes,rules
Who reaches the final?,Owls,no,in 30d,
Who reaches the final?,Bears,no,in 30d,
Who reaches the final?,Foxes,no,in 30d,
Who wins the cup?,Lions,yes,in 30d,The Lions lift the cup.
Who wins the cup?,Eagles,yes,in 30d,The Eagles lift the cup.
Who wins the race?,Hare,yes,in 30d,
Who wins the race?,Tortoise,yes,in 30d,
"""


@contextmanager
def exchange(folder: Path) -> Iterator[Terminal]:
    terminal, file = Terminal(folder / "cluster"), folder / "markets.csv"
    file.write_text(MARKETS)
    options = ("--rules", "8", "--profile", "dev", "--base-port", str(free_base_port()))
    try:
        terminal("up", "--protect", "--markets", str(file), "--detach", *options)
        yield terminal
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)


@pytest.fixture(scope="module")
def refusal_and_exchange(
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[tuple[tuple[str, list[object]], Terminal]]:
    """Yield what `event close` says under rules 8 and the votes after it; then rules 9 apply."""
    with exchange(tmp_path_factory.mktemp("joined")) as qb:
        refusal = qb("event", "close", "1", code=1), qb("votes", "list")["votes"]
        joined(qb, "config", "rules", "9")
        yield refusal, qb


@pytest.fixture
def qb(refusal_and_exchange: tuple[object, Terminal]) -> Terminal:
    return refusal_and_exchange[1]


def joined(qb: Terminal, *words: str) -> None:
    """Let one operator run a command, and another one type only the line that it prints."""
    qb(*SECOND, "votes", "join", id_in(qb(*words, code=VOTED)), "--yes")
    assert qb("votes", "list")["votes"] == []


def results(qb: Terminal, *markets: int) -> list[tuple[str, int]]:
    shown = (qb("resolution", "show", str(market)) for market in markets)
    return [(result["stage"], result["price"]) for result in shown]


def test_older_rules_refuse_several_markets_before_the_first_vote(
    refusal_and_exchange: tuple[tuple[str, list[object]], Terminal],
) -> None:
    message, votes = refusal_and_exchange[0]
    assert "3 separate votes" in message
    assert votes == []


def test_joined_close_and_correction_reach_every_market(qb: Terminal) -> None:
    joined(qb, "event", "close", "1")
    assert {market["state"] for market in qb("market", "list", "--event", "1")} == {"closed"}
    joined(qb, "event", "propose", "1", "Owls", "Bears")

    vote = id_in(qb("event", "correct", "1", "Bears", "Foxes", code=VOTED))

    assert results(qb, 1, 2, 3) == [("disputed", 10_000), ("proposed", 10_000), ("disputed", 0)]
    qb(*SECOND, "votes", "join", vote, "--yes")
    assert results(qb, 1, 2, 3) == [("proposed", 0), ("proposed", 10_000), ("proposed", 10_000)]


def test_joining_operator_sees_the_words_of_the_log_and_each_forgery(qb: Terminal) -> None:
    joined(qb, "event", "close", "2")
    joined(qb, "event", "propose", "2", "Lions")
    qb("resolution", "dispute", "4")
    vote = id_in(qb("event", "correct", "2", "Eagles", "--evidence", "It ended 0:2.", code=VOTED))

    assert qb("votes", "list")["votes"][0]["about"] == [
        "question: 'Who wins the cup?' (event 2)",
        "answer: YES for 'Eagles' (market 5)",
        "answer: NO for 1 other market",
        "evidence, with the hash in the vote: 'It ended 0:2.'",
        "rules, with the hash in the log: 'The Eagles lift the cup.'",
    ]

    forged = orjson.dumps({evidence_hash("It ended 0:2.").hex(): {"text": "2:0"}}).decode()
    with catalogue_of(qb.data) as catalogue, catalogue.writing() as transaction:
        statement = "UPDATE web_catalogue SET {} WHERE kind = 'market' AND number = ?"
        transaction.execute(statement.format("evidence = ?"), ("[no JSON", 4))
        texts = "title = 'Lions', rules = 'The Lions win.', evidence = ?"
        transaction.execute(statement.format(texts), (forged, 5))
    asked = " ".join(qb(*SECOND, "votes", "join", vote, code=1).split())

    assert "answer: YES for 'Eagles' (market 5)" in asked
    assert "NOT CONFIRMED BY THE LOG: the catalogue calls market 5 'Lions', not 'Eagles'" in asked
    assert "evidence, NOT CONFIRMED BY THE LOG" in asked
    assert "rules of market 5, NOT CONFIRMED BY THE LOG: 'The Lions win.'" in asked
    qb(*SECOND, "votes", "join", vote, "--yes")
    assert results(qb, 4, 5) == [("proposed", 0), ("proposed", 10_000)]


def test_payout_at_once_is_refused_before_its_vote_and_the_event_can_be_voided(
    qb: Terminal,
) -> None:
    joined(qb, "event", "close", "3")

    assert "quorumbook event void" in qb("market", "void", "6", code=1)
    assert "quorumbook resolution propose" in qb("market", "resolve", "6", "1", code=1)
    assert "quorumbook event propose" in qb("event", "resolve", "3", "6", code=1)
    joined(qb, "event", "void", "3")

    assert results(qb, 6, 7) == [("proposed", 5_000), ("proposed", 5_000)]


def test_joined_name_has_its_full_title(qb: Terminal) -> None:
    title = "A late team with a name that is far too long for the sixty-four bytes of the log"
    event = str(qb("event", "create", "Who else?", "--augmented")["event"])
    qb("market", "create", event, "Other")
    market = str(qb("market", "create", event)["market"])

    joined(qb, "market", "name", market, title)

    assert qb("market", "show", market)["title"] == title
