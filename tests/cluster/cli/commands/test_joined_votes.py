"""A joined vote does the whole command, and shows what it is about in checked words."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from quorumbook.cluster.cli.commands.options import titles
from quorumbook.cluster.cli.commands.options.titles import catalogue_of, keep_texts
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.catalogue.tables import Kind, own_entry
from quorumbook.cluster.runtime.catalogue.team_names import names_digest
from quorumbook.cluster.runtime.local.deployment import holds_cluster
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.markets.model import evidence_hash
from quorumbook.config.json_text import decode_json, encode_json
from quorumbook.node.confirmation.replica_keys import FILE, read_replica_keys
from tests.cluster.cli.commands.test_protection import SECOND, VOTED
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
SEEN = ("--evidence", "Seen.")


@contextmanager
def exchange(folder: Path, *more: str) -> Iterator[Terminal]:
    terminal, file = Terminal(folder / "cluster"), folder / "markets.csv"
    file.write_text(MARKETS)
    options = ("--profile", "dev", "--base-port", str(free_base_port()), *more)
    try:
        terminal("up", "--protect", "--markets", str(file), "--detach", *options)
        yield terminal
    finally:
        if holds_cluster(terminal.data):
            stop_all(terminal.deployment)


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    with exchange(tmp_path_factory.mktemp("joined")) as terminal:
        yield terminal


def id_in(message: str) -> str:
    found = re.search(r"quorumbook (?:confirm|votes join) (\w+)", " ".join(message.split()))
    assert found is not None, message
    return found[1]


def joined(qb: Terminal, *words: str) -> None:
    """Let one operator run a command, and another one join the vote with the ID that it prints."""
    qb(*SECOND, "votes", "join", id_in(qb(*words, code=VOTED)), "--yes")
    assert qb("votes", "list")["votes"] == []


def results(qb: Terminal, *markets: int) -> list[tuple[str, int]]:
    shown = (qb("resolution", "show", str(market)) for market in markets)
    return [(result["stage"], result["price"]) for result in shown]


def test_joined_close_and_correction_reach_every_market(qb: Terminal) -> None:
    joined(qb, "event", "close", "1")
    assert {market["state"] for market in qb("market", "list", "--event", "1")} == {"closed"}
    joined(qb, "result", "1", "Owls", "Bears", *SEEN)

    vote = id_in(qb("result", "1", "Bears", "Foxes", *SEEN, code=VOTED))

    assert results(qb, 1, 2, 3) == [("disputed", 10_000), ("proposed", 10_000), ("disputed", 0)]
    qb(*SECOND, "votes", "join", vote, "--yes")
    assert results(qb, 1, 2, 3) == [("proposed", 0), ("proposed", 10_000), ("proposed", 10_000)]


def test_joining_operator_sees_the_words_of_the_log_and_each_forgery(qb: Terminal) -> None:
    joined(qb, "event", "close", "2")
    joined(qb, "result", "2", "Lions", *SEEN)
    qb("resolution", "dispute", "4")
    vote = id_in(qb("result", "2", "Eagles", "--evidence", "It ended 0:2.", code=VOTED))

    assert qb("votes", "list")["votes"][0]["about"] == [
        "question: 'Who wins the cup?' (event 2)",
        "the winner is 'Eagles' (market 5)",
        "all others lose",
        "it replaces YES for 'Lions' (market 4)",
        "it decides the dispute about 'Lions' (market 4)",
        "it is paid 1h after the last signature, unless it is disputed",
        "evidence, with the hash in the vote: 'It ended 0:2.'",
        "rules, with the hash in the log: 'The Eagles lift the cup.'",
    ]

    forged = encode_json({evidence_hash("It ended 0:2.").hex(): {"text": "2:0"}}).decode()
    with catalogue_of(qb.data) as catalogue, catalogue.writing() as transaction:
        statement = "UPDATE web_catalogue SET {} WHERE kind = 'market' AND number = ?"
        transaction.execute(statement.format("evidence = ?"), ("[no JSON", 4))
        texts = "title = 'Lions', rules = 'The Lions win.', evidence = ?"
        transaction.execute(statement.format(texts), (forged, 5))
    asked = " ".join(qb(*SECOND, "votes", "join", vote, code=1).split())

    assert "the winner is 'Eagles' (market 5)" in asked
    assert "NOT CONFIRMED BY THE LOG: the catalogue calls market 5 'Lions', not 'Eagles'" in asked
    assert "evidence, NOT CONFIRMED BY THE LOG" in asked
    assert "rules of market 5, NOT CONFIRMED BY THE LOG: 'The Lions win.'" in asked
    qb(*SECOND, "votes", "join", vote, "--yes")
    assert results(qb, 4, 5) == [("proposed", 0), ("proposed", 10_000)]


def test_joined_void_reaches_every_market(qb: Terminal) -> None:
    joined(qb, "result", "3", "--void", *SEEN)

    assert results(qb, 6, 7) == [("proposed", 5_000), ("proposed", 5_000)]


def test_signature_is_withdrawn_by_its_signer_and_refused_by_another_operator(qb: Terminal) -> None:
    event, (market,) = new_markets(qb, "Is it signed?", "Signed")
    for ending in (("votes", "withdraw"), (*SECOND, "votes", "refuse")):
        vote = id_in(qb("result", event, "yes", *SEEN, code=VOTED))
        assert "so you can withdraw it" in qb("votes", "refuse", vote, code=1)

        qb(*ending, vote)

        assert "no action" in qb(*SECOND, "confirm", vote, "--yes", code=1)
        assert qb("market", "show", market)["state"] == "halted"


def test_joined_name_has_its_full_title(qb: Terminal) -> None:
    title = "A late team with a name that is far too long for the sixty-four bytes of the log"
    event = str(qb("event", "create", "Who else?", "--augmented")["event"])
    qb("market", "create", event, "Other")
    market = str(qb("market", "create", event)["market"])

    joined(qb, "market", "name", market, title)

    assert qb("market", "show", market)["title"] == title
    qb("event", "close", event, code=VOTED)
    (vote,) = qb("votes", "list")["votes"]
    qb("votes", "withdraw")
    marked = f"the full title of market {market} is {title!r}; the log has only its beginning"
    assert marked in vote["about"]
    assert not [line for line in vote["about"] if "NOT CONFIRMED" in line]


def new_markets(qb: Terminal, question: str, *names: str) -> tuple[str, list[str]]:
    """Return an event whose markets are independent, and their numbers."""
    event = str(qb("event", "create", question, "--independent")["event"])
    markets = [str(qb("market", "create", event, name)["market"]) for name in names]
    for market in markets:
        qb("market", "terms", market, "--challenge", "2h")
    return event, markets


def rewrite(qb: Terminal, market: str, **texts: str) -> None:
    """Write a market's entry in the catalogue, as any web server can."""
    trade(qb.data, lambda client: keep_texts(qb.data, client, texts, market=int(market)))


def test_joining_operator_sees_which_team_wins_a_match(qb: Terminal) -> None:
    name = f"movable:both 2037-01-08T14:00:00Z 1a2b3c4d 5e6f7a8b {names_digest('Owls', 'Foxes')}"
    event, (market,) = new_markets(qb, "league #7", name)
    rewrite(qb, market, title="Owls v Foxes", resolver_rule='{"teams": ["Owls", "Foxes"]}')
    joined(qb, "event", "close", event)
    qb("result", event, "yes", *SEEN, code=VOTED)

    honest = qb("votes", "list")["votes"][0]["about"]
    rewrite(qb, market, title="Foxes v Owls")
    with_swapped_title = qb("votes", "list")["votes"][0]["about"]
    rewrite(qb, market, resolver_rule='{"teams": ["Foxes", "Owls"]}')
    with_swapped_teams = " ".join(qb("votes", "list")["votes"][0]["about"])
    qb("votes", "withdraw")

    assert honest == [
        f"question: 'Owls v Foxes' (event {event})",
        (
            f"the result is YES for 'Owls v Foxes' (market {market}), "
            "where YES is 'Owls' and NO is 'Foxes'"
        ),
        "it is paid 2h after the last signature, unless it is disputed",
        "evidence, with the hash in the vote: 'Seen.'",
    ]
    mark = f"NOT CONFIRMED BY THE LOG: the catalogue calls market {market} 'Foxes v Owls'"
    assert with_swapped_title == [*honest, f"{mark}, not 'Owls v Foxes'"]
    assert mark in with_swapped_teams
    assert "YES is" not in with_swapped_teams


def test_title_of_a_period_is_shown_without_a_false_alarm(qb: Terminal) -> None:
    name = "btc 2037-01-08T14:00:00Z/1h"
    event, (market,) = new_markets(qb, name, f"{name} up")
    rewrite(qb, market, title="Will Bitcoin rise?")
    qb("event", "close", event, code=VOTED)

    about = qb("votes", "list")["votes"][0]["about"]
    qb("votes", "withdraw")

    assert about[0] == f"question: {name!r} (event {event})"
    assert about[-1].startswith(f"traders see market {market} as 'Will Bitcoin rise?'")


def test_joined_protection_requires_signatures_and_saves_the_keys_of_the_nodes(
    tmp_path: Path,
) -> None:
    with exchange(tmp_path) as qb:
        joined(qb, "protect", "--signed-commands")

        assert read(qb.data, lambda client: client.queries.signing()).required
        assert len(read_replica_keys(qb.data / FILE)) == 3


def test_rules_are_published_only_when_their_vote_is_complete(qb: Terminal) -> None:
    _, (market,) = new_markets(qb, "Will it rain?", "Rain")

    def published() -> str:
        with catalogue_of(qb.data) as catalogue, catalogue.writing() as transaction:
            return own_entry(transaction, Kind.MARKET, int(market), None)["rules"]

    qb("market", "terms", market, "--rules", "Any rain counts.")
    joined(qb, "config", "limit", "challenge_seconds", "1")
    weaker = ("--challenge", "0")  # This needs a vote.
    vote = id_in(qb("market", "terms", market, *weaker, "--rules", "Snow counts too.", code=VOTED))

    assert published() == "Any rain counts."
    assert "'Snow counts too.'" in qb("votes", "list")["votes"][0]["about"][-1]
    qb(*SECOND, "votes", "join", vote, "--yes")
    assert published() == "Snow counts too."


def test_failed_read_of_the_catalogue_loses_no_rules_and_is_reported_by_the_join(
    qb: Terminal, monkeypatch: pytest.MonkeyPatch
) -> None:
    _, (market,) = new_markets(qb, "Will it hail?", "Hail")
    joined(qb, "config", "limit", "challenge_seconds", "1")
    terms = ("market", "terms", market, "--rules")
    vote = id_in(qb(*terms, "Any hail counts.", "--challenge", "0", code=VOTED))

    with monkeypatch.context() as patch:
        patch.setattr(titles, "read_texts", lambda *_: {})  # This is its result after a failure.
        qb(*terms, "Sleet counts too.", "--challenge", "0", code=VOTED)
        join = qb.invoke([*SECOND, "votes", "join", vote, "--yes", "--data", str(qb.data)])
    qb("votes", "withdraw")

    assert f"`quorumbook market terms {market} --rules TEXT`" in " ".join(join.stderr.split())
    joined(qb, *terms, "Any hail counts.")
    with catalogue_of(qb.data) as catalogue, catalogue.writing() as transaction:
        entry = own_entry(transaction, Kind.MARKET, int(market), None)
    assert entry["rules"] == "Any hail counts."
    kept = {waiting["text"] for waiting in decode_json(entry["evidence"]).values()}
    assert kept == {"Any hail counts.", "Sleet counts too."}


def test_joining_operator_reads_which_rival_holds_up_a_winner(qb: Terminal) -> None:
    event = str(qb("event", "create", "Who wins the final?")["event"])
    wrong, right = (str(qb("market", "create", event, name)["market"]) for name in ("Ants", "Bees"))
    qb("market", "terms", wrong, "--challenge", "2h")
    joined(qb, "event", "close", event)
    joined(qb, "result", event, "Ants", *SEEN)
    qb("resolution", "dispute", wrong)
    stays = f"'Ants' (market {wrong}) stays as it is, and"

    def effects_of(*words: str, code: int) -> list[str]:
        vote = id_in(qb("resolution", *words, code=VOTED))
        about: list[str] = qb("votes", "list")["votes"][0]["about"]
        qb(*SECOND, "votes", "join", vote, "--yes", code=code)
        return about[3 : about.index("evidence: none")]

    assert effects_of("propose", right, "1", code=0) == [
        f"{stays} holds up this result until it is decided as NO"
    ]
    assert results(qb, int(wrong), int(right)) == [("disputed", 10_000), ("proposed", 10_000)]
    qb("resolution", "dispute", right)
    assert effects_of("decide", right, "1", code=1) == [
        f"{stays} gets this vote rejected until it is decided as NO",
        f"it decides the dispute about 'Bees' (market {right})",
    ]


def test_joining_operator_reads_that_a_result_pays_at_once(qb: Terminal) -> None:
    event, (market,) = new_markets(qb, "Is it disputed?", "Disputed")
    qb("market", "terms", market, "--challenge", "50s")
    joined(qb, "event", "close", event)
    joined(qb, "result", event, "yes", *SEEN)
    qb("resolution", "dispute", market)
    qb("result", event, "yes", "--yes", *SEEN, code=VOTED)

    about = qb("votes", "list")["votes"][0]["about"]
    qb("votes", "withdraw")

    assert about[2:4] == [
        f"it decides the dispute about 'Disputed' (market {market})",
        "IT PAYS AT ONCE, or so soon that nobody can object",
    ]


def test_waiting_correction_stops_the_wrong_result_under_rules_9(tmp_path: Path) -> None:
    with exchange(tmp_path, "--rules", "9") as qb:
        event, (market,) = new_markets(qb, "Does it snow?", "Snow")
        joined(qb, "result", event, "yes", *SEEN)
        vote = id_in(qb("result", event, "no", *SEEN, code=VOTED))

        assert results(qb, int(market)) == [("disputed", 10_000)]
        qb(*SECOND, "votes", "join", vote, "--yes")
        assert results(qb, int(market)) == [("proposed", 0)]
        assert "rules 10" in qb("result", event, "--withdraw", *SEEN, code=1)
