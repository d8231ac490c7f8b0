"""Runs every transcript in this folder. Together they are the venue's rule book."""

import re

import pytest

from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.scenarios.rule_book import FOLDER, Scenario, scenarios, ways_to_play
from tests.support.scenarios.transcript import Transcript


@pytest.mark.parametrize("scenario", scenarios(), ids=lambda scenario: scenario.name)
def test_scenario_produces_the_results_in_its_transcript(scenario: Scenario) -> None:
    transcript = Transcript(scenario.rules, scenario.vault)
    for number, line in scenario.lines:
        statement, arrow, expected = (part.strip() for part in line.partition("->"))
        outcome = transcript.play(statement)
        where = f"{scenario.name}, line {number}: {statement}"
        if arrow:
            assert outcome == expected, where
        else:
            assert not outcome.startswith(("rejected", "refused")), f"{where}: {outcome}"
    transcript.finish()


@pytest.mark.parametrize(
    ("first_line", "expected"),
    [
        ("market rain", [(1, 1), (NEWEST_RULES, DEFAULT_VERSION)]),
        ("rules: 4 and newer", [(4, 1), (NEWEST_RULES, DEFAULT_VERSION)]),
        (f"rules: {NEWEST_RULES} and newer", [(NEWEST_RULES, DEFAULT_VERSION)]),
        ("rules: 2 to 3", [(2, 1), (3, 1)]),
        ("rules: 1", [(1, 1)]),
    ],
)
def test_header_chooses_the_rules_and_the_vault(
    first_line: str, expected: list[tuple[int, int]]
) -> None:
    ways = ways_to_play("example", [(1, first_line), (2, "market snow")])

    assert [(one.rules, one.vault) for one in ways] == expected


def test_last_switch_of_a_scenario_also_goes_to_the_newest_rules() -> None:
    lines = [(1, "operator switches to rules 2"), (2, "operator switches to rules 3")]

    old, new = ways_to_play("example", lines)

    assert (old.rules, old.lines) == (1, lines)
    assert (new.rules, new.lines[0]) == (1, lines[0])
    assert new.lines[1] == (2, f"operator switches to rules {NEWEST_RULES}")


def test_every_rejection_code_appears_in_a_scenario() -> None:
    text = "\n".join(path.read_text() for path in FOLDER.glob("*.txt"))
    given = set(re.findall(r"(?:rejected|refused) ([A-Z_]+)", text))
    assert given <= set(Code.__members__)
    assert {code.name for code in Code} - {"OK"} - given == set()


def test_scenario_readme_lists_every_file_once() -> None:
    named = re.findall(r"\((\w+\.txt)\)", (FOLDER / "README.md").read_text())

    assert sorted(named) == sorted(path.name for path in FOLDER.glob("*.txt"))
