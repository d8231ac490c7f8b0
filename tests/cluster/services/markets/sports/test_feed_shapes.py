"""The shapes of real feeds: nested lists, duplicates, flags, and other dates and statuses."""

from itertools import permutations

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.resolvers.reading import SourceFailedError
from quorumbook.cluster.services.markets.sports.addresses import DAY_NS, urls_around
from quorumbook.cluster.services.markets.sports.duplicates import by_id
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_fields import NO_ID, read_fixtures
from quorumbook.config.json_text import encode_json
from tests.cluster.services.markets.sports.test_settings import ENTRY, MANUAL, fixture
from tests.support.markets import file_of
from tests.support.sports import EXAMPLES

START_NS = 1_798_812_000 * 10**9
NEXT_DAY = "2027-01-02T14:00:00Z"
FLAGS = 'home_winner = "/won/0"\naway_winner = "/won/1"\n'
SCORES = 'home_score = "/score/0"\naway_score = "/score/1"\n'


def read(text: str, document: object) -> dict[str, Fixture]:
    provider = file_of(text).matches[0].provider
    return by_id(read_fixtures(read_document(encode_json(document)), provider), "It")


@pytest.mark.parametrize("pointer", ["/dates/*/games", "/dates/0/games"])
@pytest.mark.parametrize(
    ("first", "second", "result"),
    [
        ({"state": "postponed"}, {"winner": "Foxes", "start": NEXT_DAY}, "away"),
        ({"winner": "Foxes"}, {"state": "postponed", "start": NEXT_DAY}, "away"),
        ({"state": "cancelled"}, {"winner": "Foxes", "start": NEXT_DAY}, "away"),
        ({"winner": "Foxes"}, {"winner": "Foxes", "start": NEXT_DAY}, "away"),
        ({"winner": "Foxes"}, {"winner": "Owls", "start": NEXT_DAY}, ""),
        ({"winner": "Foxes"}, {"state": "planned", "start": NEXT_DAY}, ""),
        ({"winner": "Foxes"}, {"state": "cancelled"}, ""),
        ({"state": "live"}, {"state": "cancelled", "start": NEXT_DAY}, ""),
        ({"state": "postponed"}, {"state": "odd", "start": NEXT_DAY}, ""),
    ],
)
def test_match_that_is_listed_twice_has_one_result_or_a_fault(
    pointer: str, first: dict[str, object], second: dict[str, object], result: str
) -> None:
    text = MANUAL.replace('"/matches"', f'"{pointer}"')
    for entries in permutations((first, second)):
        found = read(text, {"dates": [{"games": [ENTRY | one]} for one in entries]})["7"]
        assert (found.result, bool(found.fault)) == (result, not result)


@pytest.mark.parametrize("odd", [None, "text", [], {"type": "show"}, ENTRY | {"id": "a b"}])
def test_entry_without_an_id_holds_up_no_other(odd: object) -> None:
    found = read(MANUAL, {"matches": [odd, ENTRY | {"winner": "Owls"}]})
    assert found["7"].result == "home"
    assert "has no ID" in found[NO_ID].fault


def test_only_leaves_out_entries_that_are_no_matches() -> None:
    entries = [{"type": "show"}, ENTRY | {"type": "Match"}]
    assert list(read(MANUAL + 'only = { "/type" = "match" }', {"matches": entries})) == ["7"]
    with pytest.raises(SourceFailedError, match="at /kind, which `only` names"):
        read(MANUAL + 'only = { "/kind" = "match" }', {"matches": entries})


@pytest.mark.parametrize(
    ("draws", "won", "score", "result"),
    [
        ("half", [True, False], [2, 1], "home"),
        ("half", ["loss", "win"], [0, 2], "away"),
        ("half", [False, False], [1, 1], "draw"),
        ("none", [False, False], [1, 1], ""),
        ("half", [None, None], [0, 0], ""),
        ("half", [False, False], [2, 1], ""),
        ("half", [True, True], [1, 1], ""),
        ("half", [False, True], [2, 1], ""),
    ],
)
def test_winner_flags_must_agree_with_the_score(
    draws: str, won: object, score: object, result: str
) -> None:
    text = MANUAL.replace('winner = "/winner"', FLAGS + SCORES).replace('"market"', f'"{draws}"')
    found = fixture(text, won=won, score=score)
    assert (found.result, bool(found.doubt)) == (result, not result)


@pytest.mark.parametrize("state", ["Completed Early: Rain", "Completed (2OT)", "Completed/10"])
def test_status_may_have_punctuation(state: str) -> None:
    assert "add it to one of" in fixture(state=state).fault
    assert fixture(MANUAL.replace('"over"', '"Completed*"'), state=state).status is Status.FINISHED


@pytest.mark.parametrize(
    ("keys", "start"),
    [
        ("", "2027-01-01T14:00Z"),
        ("", "2027-01-01 14:00:00+00"),
        ("", 1_798_812_000_000),
        ('timezone = "America/New_York"', "2027-01-01 09:00"),
        ('time_format = "%m/%d/%Y %I:%M %p"', "01/01/2027 02:00 PM"),
    ],
)
def test_start_is_read_in_other_formats(keys: str, start: object) -> None:
    assert fixture(MANUAL + keys, start=start).starts_ns == START_NS


def test_address_has_dates_in_any_format_and_one_request_for_each_day() -> None:
    assert urls_around("{day:%Y%m%d}", START_NS, DAY_NS) == ["20261231", "20270101", "20270102"]
    assert urls_around("{from:unix} {to_date:%m/%d/%y}", START_NS, 0) == ["1798725600 01/02/27"]


def test_odd_clock_does_not_hold_up_the_result() -> None:
    found = fixture(MANUAL + 'clock = "/clock"', winner="Owls", clock={"minute": 90})
    assert (found.result, found.clock) == ("home", "")


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        ("{from}", "{day:YYYYMMDD}", "has no valid format"),
        ('winner = "/winner"', FLAGS, "two flags cannot tell a draw"),
        ('list = "/matches"', 'time_format = "%d/%m"', "has the date and the time of day"),
        ('list = "/matches"', 'timezone = "Eastern"', "is no zone"),
        ("?ids={ids}", "", "leave `by_id` out"),
    ],
)
def test_unusable_setting_is_refused(old: str, new: str, reason: str) -> None:
    with pytest.raises(MarketsFileError, match=reason):
        file_of(MANUAL.replace(old, new))


def _espn(side: str, name: str, score: str) -> dict[str, object]:
    return {"homeAway": side, "score": score, "team": {"id": name, "displayName": name}}


def _mlb(name: str, score: int) -> dict[str, object]:
    return {"score": score, "isWinner": score > 1, "team": {"id": name, "name": name}}


def _riot(name: str, wins: int, outcome: str) -> dict[str, object]:
    return {"name": name, "code": name, "result": {"gameWins": wins, "outcome": outcome}}


ESPN = {
    "id": "7",
    "date": NEXT_DAY,
    "status": {"type": {"name": "STATUS_FULL_TIME"}},
    "competitions": [{"competitors": [_espn("away", "Foxes", "2"), _espn("home", "Owls", "1")]}],
}
MLB = {
    "gamePk": 7,
    "gameDate": NEXT_DAY,
    "status": {"codedGameState": "F"},
    "teams": {"home": _mlb("Owls", 1), "away": _mlb("Foxes", 2)},
}
RIOT = {
    "startTime": NEXT_DAY,
    "state": "completed",
    "type": "match",
    "match": {"id": "7", "teams": [_riot("Owls", 1, "loss"), _riot("Foxes", 2, "win")]},
}


@pytest.mark.parametrize(
    ("example", "answer"),
    [
        ("espn", {"events": [ESPN]}),
        ("mlb", {"dates": [{"games": []}, {"games": [MLB]}]}),
        ("riot", {"data": {"schedule": {"events": [{"type": "show"}, RIOT]}}}),
    ],
)
def test_shipped_settings_read_their_feeds_shape(example: str, answer: object) -> None:
    file = read_markets_file(EXAMPLES / f"{example}.toml")
    (found,) = read_fixtures(read_document(encode_json(answer)), file.matches[0].provider)
    assert (found.title, found.result, found.score) == ("Owls v Foxes", "away", (1, 2))
    assert file.notes == ()
