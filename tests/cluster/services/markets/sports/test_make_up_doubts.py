"""A resolver leaves a market to an operator whenever its make-up game is in doubt."""

from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from quorumbook.client.market_rules import rules_hash
from quorumbook.cluster.services.markets.directory import Listed
from quorumbook.cluster.services.markets.resolvers.json_fields import read_document
from quorumbook.cluster.services.markets.resolvers.reading import NotYetError, SourceFailedError
from quorumbook.cluster.services.markets.resolvers.sources import Sources
from quorumbook.cluster.services.markets.sports.duplicates import by_id
from quorumbook.cluster.services.markets.sports.fixture import HOME, Fixture, Status
from quorumbook.cluster.services.markets.sports.fixture_fields import read_fixtures
from quorumbook.cluster.services.markets.sports.fixtures import FixtureRounds
from quorumbook.cluster.services.markets.sports.match_results import MatchResults
from quorumbook.cluster.services.markets.sports.past_lists import PastLists
from quorumbook.config.json_text import encode_json
from tests.cluster.services.markets.sports.test_make_up_games import FIRST, NBA, other
from tests.support.league import SOURCE, game
from tests.support.markets import file_of
from tests.support.web.event_loop import in_event_loop

POSTPONED = FIRST._replace(status=Status.POSTPONED)
MADE_UP = other("3", 24, "Makeup from Jan 26")._replace(result=HOME)


class Log:
    """Answers for nodes that have a market for each fixture. All but the first are paid."""

    def __init__(self, *fixtures: Fixture) -> None:
        """Number the events and markets from 1."""
        self.plans = [NBA.event(one) for one in fixtures]
        self.records = [
            SimpleNamespace(number=number, event=number, name=one.markets[0].name)
            for number, one in enumerate(self.plans, 1)
        ]

    async def markets(self, *, archived: bool) -> list[SimpleNamespace]:
        """Return the unpaid market."""
        assert not archived
        return self.records[:1]

    async def archived_markets(self, *, before: int, limit: int) -> list[SimpleNamespace]:
        """Return the paid ones, the newest first."""
        return [one for one in self.records[:0:-1] if not before or one.number < before][:limit]

    async def event(self, number: int) -> SimpleNamespace:
        """Return an event."""
        return SimpleNamespace(name=self.plans[number - 1].name)

    async def market_terms(self, number: int) -> SimpleNamespace:
        """Return the hash of the planned rules."""
        return SimpleNamespace(rules_hash=rules_hash(self.plans[number - 1].texts.rules))


async def outcome(patch: pytest.MonkeyPatch, entries: list[Fixture], *twins: Fixture) -> str:
    """Return what the market of FIRST pays at its deadline, or why it waits."""
    shown, log = {one.id: one for one in entries}, Log(FIRST, *twins)
    patch.setattr(FixtureRounds, "fresh", AsyncMock(side_effect=lambda name, _: shown.get(name)))
    patch.setattr(PastLists, "until", AsyncMock(return_value=shown))
    client: Any = SimpleNamespace(queries=log)
    file: Any = SimpleNamespace(matches=[NBA])
    record: Any = log.records[0]
    results, plan = MatchResults(client, file, Sources(), None), log.plans[0]
    case = results.case(Listed(1, 1, plan.markets[0], plan, record, record))
    for _ in range(2):  # A make-up game counts from its second reading.
        try:
            finding, _ = await results.find(case, None, lambda: case.rule.end_ns)
        except NotYetError:
            continue
        except SourceFailedError as error:
            return str(error)
        return f"pays {finding.price}"
    return "not yet"


@pytest.mark.parametrize(
    ("entries", "twin", "expected"),
    [
        ([other("2", -4), MADE_UP], "2", "pays 10000"),
        ([MADE_UP], "2", "check whether"),
        ([other("2", -4, status=Status.UPCOMING), MADE_UP], "2", "check whether"),
        ([other("2", 48), MADE_UP], "2", "check whether"),
        ([MADE_UP], "3", "check whether"),
    ],
    ids=["played", "deleted", "left as upcoming", "moved", "moved with the note"],
)
@in_event_loop
async def test_note_with_the_day_of_a_doubleheader_counts_only_if_the_other_game_was_played(
    monkeypatch: pytest.MonkeyPatch, entries: list[Fixture], twin: str, expected: str
) -> None:
    assert expected in await outcome(monkeypatch, [POSTPONED, *entries], other(twin, -4))


@pytest.mark.parametrize(("mark", "hours"), [("1", -4), ("Makeup from Jan 26", -24)])
@in_event_loop
async def test_deleted_game_that_the_mark_does_not_name_changes_nothing(
    monkeypatch: pytest.MonkeyPatch, mark: str, hours: int
) -> None:
    entries = [POSTPONED, MADE_UP._replace(makes_up=mark)]
    twins = other("2", hours), other("3", 24)
    assert await outcome(monkeypatch, entries, *twins) == "pays 10000"


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ([{"state": "forfeit"}], "cannot be read"),
        ([{"score": ["W", "L"]}], "cannot be read"),
        ([{"score": [2, 1]}, {"score": [1, 2]}], "cannot be read"),
        ([{"state": "forfeit", "teams": 7, "start": "soon"}], "cannot be read"),
        ([{"state": "forfeit", "teams": ["Owls 1", "Bears"]}], "pays 5000"),
        ([{"state": "forfeit", "start": "2027-03-01T01:00:00Z"}], "pays 5000"),
    ],
)
@in_event_loop
async def test_unreadable_entry_holds_up_equal_payouts_unless_it_is_another_game(
    monkeypatch: pytest.MonkeyPatch, changes: list[dict[str, object]], expected: str
) -> None:
    provider = file_of(SOURCE.replace("URL", "http://127.0.0.1:1")).matches[0].provider
    entry = game(1, 0, id=3, state="over", start="2027-01-28T01:00:00Z")
    document = read_document(encode_json([entry | one for one in changes]))
    (faulty,) = by_id(read_fixtures(document, provider), "It").values()
    assert faulty.fault
    assert expected in await outcome(monkeypatch, [POSTPONED, faulty])


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([MADE_UP], "pays 10000"),
        ([MADE_UP._replace(status=Status.PLAYING, result="")], "not yet"),
        ([other("2", -4, status=Status.CANCELLED), MADE_UP], "check whether"),
        ([other(one, 24, "1", Status.UPCOMING) for one in "23"], "check whether"),
        ([MADE_UP._replace(makes_up="")], "pays 5000"),
        ([], "pays 5000"),
    ],
)
@in_event_loop
async def test_cancelled_match_is_paid_equally_only_without_a_marked_game(
    monkeypatch: pytest.MonkeyPatch, entries: list[Fixture], expected: str
) -> None:
    cancelled = FIRST._replace(status=Status.CANCELLED)
    assert expected in await outcome(monkeypatch, [cancelled, *entries])
