"""Each change of the trading rules has a name in `node/domain/since.py`."""

import ast
import re

import pytest

from quorumbook.node.domain import commands, since
from quorumbook.node.domain.command_senders import COMMAND_SINCE
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.support.paths import ROOT

PACKAGES = ("node", "client", "cluster")
VERSION = re.compile(r"(.*\.)?(rules_version|next_rules|rules)")
CHANGES = {name: value for name, value in vars(since).items() if name.isupper()}
NEW_COMMANDS = {
    "PARLAYS": commands.PARLAY_PLACE,
    "RATE_FACTORS": commands.RATE_SET,
    "HEARTBEATS": commands.KEEP_ALIVE,
    "STAFF": commands.STAFF_APPOINT,
}
"""These changes are new commands, whose layouts say which rules allow them."""


def bare_comparisons(source: str) -> list[int]:
    """Return the lines that compare a version of the rules with a number above 1."""
    lines = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Compare):
            sides = (node.left, *node.comparators)
            has_number = any(getattr(side, "value", None) in range(2, 100) for side in sides)
            if has_number and any(VERSION.fullmatch(ast.unparse(side)) for side in sides):
                lines.append(node.lineno)
    return lines


@pytest.fixture(scope="module")
def sources() -> dict[str, str]:
    paths = (path for package in PACKAGES for path in (ROOT / package).rglob("*.py"))
    return {str(path.relative_to(ROOT)): path.read_text() for path in paths}


def test_comparison_with_a_bare_number_is_found() -> None:
    source = "state.rules_version >= 4\nrules < since.PARLAYS\n3 <= status.next_rules\nsize > 4"

    assert bare_comparisons(source) == [1, 3]


def test_no_code_compares_the_rules_with_a_bare_number(sources: dict[str, str]) -> None:
    suspect = re.compile(r"rules(_version)? [<>=!]+ \d|\d [<>=!]+ \S*rules")  # Parsing all is slow.
    found = {name: bare_comparisons(text) for name, text in sources.items() if suspect.search(text)}

    assert {name: lines for name, lines in found.items() if lines} == {}


def test_every_named_change_is_used_and_belongs_to_known_rules(sources: dict[str, str]) -> None:
    used = {name for text in sources.values() for name in re.findall(r"\bsince\.([A-Z_]+)", text)}

    assert set(CHANGES) == used | NEW_COMMANDS.keys()
    assert all(CHANGES[name] == COMMAND_SINCE[kind] for name, kind in NEW_COMMANDS.items())
    assert set(CHANGES.values()) == set(range(2, NEWEST_RULES + 1))
