"""Which result an entry gives, in the shapes that real providers have answered with."""

import pytest

from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.sports.fixture import Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_fields import read_fixtures
from quorumbook.cluster.services.markets.sports.stale_answers import BelievedFixtures
from quorumbook.config.json_text import encode_json
from tests.cluster.services.markets.sports.test_settings import MANUAL, fixture
from tests.support.sports import EXAMPLES

TEAMS = {"id": 1, "name": "Owls"}, {"id": 2, "name": "Foxes"}
START = "2027-01-01T14:00:00Z"
FOOTBALL, ESPORTS = (
    read_markets_file(EXAMPLES / f"{one}.toml").matches[0] for one in ("football", "esports")
)


def football(score: str, status: str = "FINISHED") -> dict[str, object]:
    """Return an entry from winner, duration, and full, regular, extra and penalty score."""
    winner, duration, *scores = (None if one == "-" else one for one in score.split())
    names = "fullTime", "regularTime", "extraTime", "penalties", "halfTime"
    fields: dict[str, object] = {"winner": winner, "duration": duration}
    for name, text in zip(names, scores, strict=False):
        home, away = map(int, text.split(":")) if text else (None, None)
        fields[name] = {"home": home, "away": away}
    teams = {"homeTeam": TEAMS[0], "awayTeam": TEAMS[1]}
    return {"id": 1, "utcDate": START, "status": status, "score": fields, **teams}


def read(score: str, **more: str) -> Fixture:
    document = read_document(encode_json({"matches": [football(score) | more]}))
    return read_fixtures(document, FOOTBALL.provider)[0]


@pytest.mark.parametrize(
    ("stage", "score", "needed"),
    [
        ("LAST_16", "DRAW REGULAR 0:0", 30),
        ("FINAL", "DRAW EXTRA_TIME 1:1 1:1 0:0", 30),
        ("FINAL", "HOME_TEAM REGULAR 1:0", 1),
        ("FINAL", "- PENALTY_SHOOTOUT 3:3 0:0 0:0 3:3", 1),
        ("GROUP_STAGE", "DRAW REGULAR 0:0", 1),
        ("REGULAR_SEASON", "DRAW REGULAR 1:1", 1),
    ],
)
def test_end_must_be_repeated_only_if_play_may_go_on(stage: str, score: str, needed: int) -> None:
    answers, believed = BelievedFixtures(), []
    for _ in range(needed):
        for status in ("IN_PLAY", "FINISHED"):
            answers.take({"1": read(score, stage=stage, status=status)}, 0)
        believed.append(answers.believed["1"].status)
    assert believed == [Status.PLAYING] * (needed - 1) + [Status.FINISHED]


@pytest.mark.parametrize(
    ("score", "result"),
    [
        ("HOME_TEAM REGULAR 3:0 0:0 0:0 0:0", "home"),
        ("AWAY_TEAM REGULAR 0:1 - - -", "away"),
        ("DRAW REGULAR 0:0", "draw"),
        ("HOME_TEAM EXTRA_TIME 3:2 - 1:0", "draw"),
        ("HOME_TEAM REGULAR 3:2 - 1:0", "draw"),
        ("HOME_TEAM EXTRA_TIME 3:2 0:0 1:0", "draw"),
        ("HOME_TEAM EXTRA_TIME 2:1 1:1 0:0", "draw"),
        ("DRAW EXTRA_TIME 1:1 0:1 1:0", "away"),
        ("- PENALTY_SHOOTOUT 5:6 1:1 0:0 4:4", "draw"),
        ("AWAY_TEAM REGULAR 3:5 0:0 0:0 3:5", "draw"),
    ],
)
def test_score_after_90_minutes_counts(score: str, result: str) -> None:
    assert (read(score).result, read(score).doubt) == (result, "")


@pytest.mark.parametrize(
    ("score", "named"),
    [
        ("AWAY_TEAM REGULAR 3:0", "winner 'AWAY_TEAM', fullTime '3:0'"),
        ("- REGULAR 0:0 0:0 0:0 0:0", "winner 'null'"),
        ("HOME_TEAM EXTRA_TIME 2:1 2:1 -", "regularTime '2:1'"),
        ("AWAY_TEAM EXTRA_TIME 1:2 1:0 0:0", "regularTime '1:0'"),
        ("HOME_TEAM PENALTY_SHOOTOUT 5:4 0:0 1:0 4:3", "regularTime '0:0'"),
        ("- REGULAR -", "fullTime 'null:null'"),
        ("HOME_TEAM REGULAR 2:1 1:1", "regularTime '1:1', fullTime '2:1'"),
        ("DRAW REGULAR 0:0 - - - 1:0", "halfTime '1:0'"),
        ("HOME_TEAM EXTRA_TIME 2:1 0:0 0:0", "extraTime '0:0'"),
        ("HOME_TEAM EXTRA_TIME 3:1 1:1 1:0", "extraTime '1:0'"),
        ("HOME_TEAM EXTRA_TIME 3:0 0:0 1:0", "regularTime '0:0'"),
        ("HOME_TEAM EXTRA_TIME 1:0 - 2:0", "extraTime '2:0'"),
        ("AWAY_TEAM PENALTY_SHOOTOUT 3:5", "regularTime 'null'"),
        ("AWAY_TEAM PENALTY_SHOOTOUT 3:5 0:0 0:0 0:0", "penalties '0:0'"),
    ],
)
def test_fields_that_give_no_clear_result_are_named(score: str, named: str) -> None:
    found = read(score)
    assert (found.result, found.fault) == ("", "")
    assert named in found.doubt


def test_shipped_settings_have_the_rule_that_markets_were_sold_with() -> None:
    assert FOOTBALL.rule == (
        "scores /score/regularTime/home /score/regularTime/away, "
        "scores /score/fullTime/home /score/fullTime/away, wait 604800 s"
    )


@pytest.mark.parametrize(
    ("maps", "flag", "result"),
    [((2, 1), "", "home"), ((1, 2), "", ""), ((0, 1), "forfeit", "home"), ((0, 0), "draw", "")],
)
def test_winner_must_agree_with_the_maps(maps: tuple[int, int], flag: str, result: str) -> None:
    entry = {
        "id": 1,
        "scheduled_at": START,
        "status": "finished",
        "winner_id": 1,
        **{one: one == flag for one in ("draw", "forfeit")},
        "opponents": [{"opponent": one} for one in TEAMS],
        "results": [{"team_id": 2, "score": maps[1]}, {"team_id": 1, "score": maps[0]}],
    }
    (found,) = read_fixtures(read_document(encode_json([entry])), ESPORTS.provider)
    assert (found.result, "/winner_id says home" in found.doubt) == (result, not result)


def test_winner_and_scores_of_any_provider_must_agree() -> None:
    text = MANUAL + 'home_score = "/a"\naway_score = "/b"'
    assert fixture(text, winner="Owls", a=1, b=0).result == "home"
    assert "/a with /b says draw, /winner says home" in fixture(text, winner="Owls", a=0, b=0).doubt


@pytest.mark.parametrize(
    ("first_look_hours", "status"), [(-1, Status.FINISHED), (3, Status.UPCOMING)]
)
def test_goalless_end_counts_only_for_a_process_that_was_there_before_it(
    first_look_hours: int, status: Status
) -> None:
    """A restarted scheduler cannot know whether that score was shown before the start."""
    answers, ended = BelievedFixtures(), read("DRAW REGULAR 0:0", stage="REGULAR_SEASON")
    first = ended._replace(status=Status.UPCOMING) if first_look_hours < 0 else ended
    answers.take({"1": first}, ended.starts_ns + first_look_hours * HOUR_NS)

    for _ in range(20):
        answers.take({"1": ended}, ended.starts_ns + 3 * HOUR_NS)

    assert answers.believed["1"].status is status
