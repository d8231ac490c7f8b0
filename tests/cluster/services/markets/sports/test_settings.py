"""The table `[[matches]]`, and providers' answers as they come."""

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.funding import cash_needed
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status, Team
from quorumbook.cluster.services.markets.sports.fixture_fields import read_fixtures
from quorumbook.config.json_text import encode_json
from quorumbook.node.domain.identifiers import NAME_SIZE
from tests.support.markets import USDC, file_of
from tests.support.paths import ROOT
from tests.support.sports import EXAMPLES

MANUAL = (ROOT / "docs/markets/sports.md").read_text().split("```toml\n")[1].split("```")[0]
ENTRY = {
    "id": 7,
    "start": "2027-01-01T15:00:00+01:00",
    "state": "over",
    "home": "Owls",
    "away": "Foxes",
}


def fixture(text: str = MANUAL, **fields: object) -> Fixture:
    document = read_document(encode_json({"matches": [ENTRY | fields]}))
    (found,) = read_fixtures(document, file_of(text).matches[0].provider)
    return found


def test_shipped_files_are_valid() -> None:
    files = [read_markets_file(EXAMPLES / f"{one}.toml") for one in ("football", "esports", "espn")]
    assert not any(one.notes for one in files)
    assert [cash_needed(one) // USDC for one in files] == [87_500, 40_000, 28_000]


@pytest.mark.parametrize(
    ("winner", "result"),
    [("Owls", "home"), (" foxes ", "away"), ("AWAY_TEAM", "away"), ("Draw", "draw"), (None, "")],
)
def test_winner_is_a_name_or_a_word(winner: str | None, result: str) -> None:
    found = fixture(winner=winner)
    assert (found.result, found.starts_ns, found.fault) == (result, 1_798_812_000 * 10**9, "")


def test_leader_of_a_running_match_has_not_won() -> None:
    assert fixture(winner="Owls", state="live").result == ""


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"winner": "Bears"}, "has the winner 'Bears', who is not one of its teams"),
        ({"winners": "Owls"}, "has nothing at /winner, but it has 'winners'"),
        ({"state": "paused"}, "has the status 'paused': add it to one of `upcoming`"),
        ({"state": "2027-01-01 14:00:00Z"}, "which is no status: wait"),
        ({"state": None}, "which is no status: wait"),
        ({"start": "soon"}, "has 'soon' at /start, which is not a time"),
        ({"home": {"name": "Owls"}}, "has a table or a list at /home"),
    ],
)
def test_entry_that_is_not_understood_says_why(fields: dict[str, object], reason: str) -> None:
    assert reason in fixture(MANUAL, **fields).fault


@pytest.mark.parametrize("away", [None, "", "TBD", "Winner of match 49", "Loser SF1", "Owls"])
def test_match_without_two_known_teams_has_none(away: str | None) -> None:
    assert fixture(state="planned", away=away).teams == ()


@pytest.mark.parametrize("start", [None, "2027-01-01"])
def test_match_without_a_time_of_day_is_not_upcoming(start: str | None) -> None:
    assert fixture(state="planned", start=start).status is Status.POSTPONED


def test_score_that_is_not_there_yet_is_not_replaced_by_the_next() -> None:
    scores = 'home_score = ["/first/0", "/last/0"]\naway_score = ["/first/1", "/last/1"]'
    text = MANUAL.replace('winner = "/winner"', scores)
    assert fixture(text, last=[10, "9"]).result == "home"
    assert fixture(text, first=[1, 1], last=[2, 1]).result == "draw"
    assert fixture(text, first=[None, None], last=[2, 1]).result == ""
    assert "has no whole numbers" in fixture(text, last=["W", "L"]).fault


def test_error_in_an_answer_with_status_200_is_no_empty_list() -> None:
    with pytest.raises(SourceFailedError, match="has nothing at /matches"):
        read_fixtures({"message": "Try later."}, file_of(MANUAL).matches[0].provider)


def test_longest_names_fit_into_the_log_and_give_the_same_markets() -> None:
    (table,) = file_of(MANUAL.replace('"league"', f'"{"x" * 20}"')).matches
    teams = Team("Owls", "1"), Team("Foxes", "2")
    event = table.event(
        Fixture("9" * 40, Status.UPCOMING, 1_798_812_000 * 10**9, teams, chances=(5, 70)), 9
    )
    assert max(len(event.name), *(len(one.name) for one in event.markets)) <= NAME_SIZE
    named = table.event_named(event.name, event.markets[2].name)
    assert named is not None
    assert [one.match for one in named.markets] == [one.match for one in event.markets]
    assert table.event_named(event.name, event.markets[0].name.replace("-01-", "-13-")) is None


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ('"league"', '"My League"', "column name: write up to 20 small letters"),
        ('draws = "market"', "draws = true", 'write "market" for three answers'),
        ('draws = "market"', 'challenge = "5m"', "give at least 10 minutes"),
        ('draws = "market"', "most = 0", "a whole number from 1"),
        ('draws = "market"', "price = 0.4", "there is no such key here"),
        ("{ids}", "{id}", r"\{id\} is not known; there are \{ids\}"),
        ("{from}", "{page}", "give `page_size`"),
        ("https://", "http://", "begins with https://"),
        ('winner = "/winner"', "", "give either `winner`, or `home_score`"),
        ('winner = "/winner"', 'winer = "/winner"', "has no key 'winer'"),
        ('id = "/id"', 'id = "/id"\nhome_odds = "/h"', "give both `home_odds` and"),
        ('id = "/id"', 'id = "/id"\nsecond = { by_id = "" }', "`second`: .* no key 'by_id'"),
        ('"/home"', '"home"', "`home` is a JSON pointer"),
        ('["live"]', '["over"]', "'over' is in `playing` and in `finished`"),
    ],
)
def test_bad_table_is_refused_with_its_cause(old: str, new: str, reason: str) -> None:
    assert old in MANUAL
    with pytest.raises(MarketsFileError, match=reason):
        file_of(MANUAL.replace(old, new))


def test_maker_starts_at_the_odds_and_stays_out_without_them() -> None:
    text = MANUAL + 'home_odds = "/odds/0"\ndraw_odds = "/odds/1"\naway_odds = "/odds/2"'
    (table,) = file_of(text).matches
    event = table.event(fixture(text, state="planned", odds=[1.5, 4.2, "6.5"]))
    named = table.event_named(event.name, event.markets[0].name)
    assert named is not None
    assert [one.terms.price for one in named.markets] == [6_300, 2_200, 1_500]
    event = table.event(fixture(text, state="planned", odds={"msg": "Not in your plan."}))
    assert {one.terms.liquidity for one in event.markets} == {0}
