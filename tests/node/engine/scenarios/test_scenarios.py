"""Runs every transcript in this folder. Together they are the venue's rule book."""

import re
from pathlib import Path
from typing import NamedTuple

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.groups import NEWEST_RULES
from tests.support.scenarios.transcript import Transcript

FOLDER = Path(__file__).parent
RULES_3 = "operator switches to rules 3"


class Scenario(NamedTuple):
    """One scenario: its file, its first line number, and its numbered lines."""

    file: str
    first_line: int
    lines: list[tuple[int, str]]


def scenarios() -> list[Scenario]:
    """Return the scenarios of all files."""
    found = []
    for path in sorted(FOLDER.glob("*.txt")):
        lines: list[tuple[int, str]] = []
        for number, line in enumerate([*path.read_text().splitlines(), "---"], start=1):
            if line.startswith("---"):
                found.append(Scenario(path.name, lines[0][0], lines))
                lines = []
            elif line.strip() and not line.lstrip().startswith("#"):
                lines.append((number, line.strip()))
    return found


@pytest.mark.parametrize(
    "scenario", scenarios(), ids=lambda scenario: f"{scenario[0]}:{scenario[1]}"
)
def test_scenario_produces_the_results_in_its_transcript(scenario: Scenario) -> None:
    play(scenario)


@pytest.mark.parametrize(
    "scenario",
    [one for one in scenarios() if any(line == RULES_3 for _, line in one.lines)],
    ids=lambda scenario: f"{scenario[0]}:{scenario[1]}",
)
def test_scenario_of_rules_3_holds_under_the_newest_rules(scenario: Scenario) -> None:
    """A scenario for what has changed since begins with `venue: rules_version 3` instead."""
    newest = f"operator switches to rules {NEWEST_RULES}"
    lines = [(number, newest if line == RULES_3 else line) for number, line in scenario.lines]
    play(scenario._replace(lines=lines))


def play(scenario: Scenario) -> None:
    """Run a scenario, and compare each result."""
    transcript = Transcript()
    for number, line in scenario.lines:
        statement, arrow, expected = (part.strip() for part in line.partition("->"))
        outcome = transcript.play(re.sub(r"\s+", " ", statement))
        where = f"{scenario.file}:{number}: {statement}"
        if arrow:
            assert outcome == re.sub(r"\s+", " ", expected), where
        else:
            assert not outcome.startswith(("rejected", "refused")), f"{where}: {outcome}"
    transcript.finish()


def test_every_rejection_code_appears_in_a_scenario() -> None:
    text = "\n".join(path.read_text() for path in FOLDER.glob("*.txt"))
    given = set(re.findall(r"(?:rejected|refused) ([A-Z_]+)", text))
    assert given <= set(Code.__members__)
    assert {code.name for code in Code} - {"OK"} - given == set()


def test_scenario_readme_lists_every_file_once() -> None:
    named = re.findall(r"\((\w+\.txt)\)", (FOLDER / "README.md").read_text())

    assert sorted(named) == sorted(path.name for path in FOLDER.glob("*.txt"))
