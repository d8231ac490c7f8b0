"""With --json, every command that waits for a second person gives the ID as a field."""

import ast
import json
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.output.failure import FAILED, VOTE_COUNTED, report_failure

CLUSTER = Path(__file__).parents[4] / "cluster"
WITHOUT_ID = {
    "cli/commands/apply.py": 1,
    "cli/commands/options/leading.py": 1,
    "operations/launch/applying.py": 3,
}
"""Here, `launch` and `apply` wait for people to run them again, and nobody types an ID."""


def sources(*words):
    for file in sorted(CLUSTER.rglob("*.py")):
        if any(word in (text := file.read_text()) for word in words):
            yield str(file.relative_to(CLUSTER)), ast.parse(text)


def test_only_the_shared_error_ends_a_command_as_waiting():
    assert {name for name, _ in sources("VOTE_COUNTED")} == {
        "cli/app.py",
        "cli/commands/reporting/failures.py",
        "demo/rehearsal/people.py",  # It reads the code.
        "runtime/output/failure.py",
    }


def test_every_place_that_waits_names_its_ids():
    found = [
        (name, ast.unparse(node.args[1]))
        for name, tree in sources("VotesMissingError")
        for node in ast.walk(tree)
        if isinstance(node, ast.Call) and ast.unparse(node.func).endswith("VotesMissingError")
    ]
    empty = [name for name, ids in found if ids in {"()", "[]"}]

    assert len(found) > len(empty)
    assert {name: empty.count(name) for name in empty} == WITHOUT_ID


@pytest.mark.parametrize(
    ("code", "ids", "fields"),
    [
        (VOTE_COUNTED, ["a", "b"], {"id": "a", "ids": ["a", "b"]}),
        (VOTE_COUNTED, [], {"id": None, "ids": []}),
        (FAILED, [], {}),
    ],
)
def test_ids_are_fields_of_the_last_line(code, ids, fields, monkeypatch, capsys):
    monkeypatch.setattr("sys.argv", ["quorumbook", "--json"])

    report_failure("why", code, ids)

    assert json.loads(capsys.readouterr().err) == {"error": "why", "exit_code": code} | fields
