"""No regular expression that sees an outsider's text needs more than linear time."""

import ast
import re
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import pytest

from tests.support.backtracking import why_slow

ROOT = Path(__file__).parents[4]
EXPOSED = (
    *(
        "cluster/services/web",
        "cluster/runtime/catalogue",
        "cluster/services/play/moderation",
        "cluster/runtime/venue",
        "cluster/runtime/output",
    ),
    *("client", "node/gateway", "node/membership", "node/telemetry", "contracts/addresses.py"),
)
"""The code that requests reach. Other programs read what operators write or choose as a source."""
OF_OPERATORS = {
    "cluster/services/web/users/admission/block_list.py",
    "cluster/services/web/settings/site/settings.py",
    "cluster/services/web/api/routes/operator_findings.py",
}
"""Their patterns read only the operator's own files, and the metrics of the operator's programs."""
METHODS = ("fullmatch", "match", "search", "sub", "subn", "split", "findall", "finditer")


def patterns_in(file: Path) -> Iterator[tuple[int, re.Pattern[str], str]]:
    """Yield line, pattern and method for each use of `re`, and for each field with a `pattern`."""
    source = file.read_text()
    if not re.search(r"\bimport re\b|pattern=", source):
        return
    name = ".".join(file.relative_to(ROOT).with_suffix("").parts)
    names = vars(import_module(f"quorumbook.{name}"))
    re.purge()  # The result must not depend on what earlier tests have left in the cache.
    patterns = {one: value for one, value in names.items() if isinstance(value, re.Pattern)}
    for call in ast.walk(ast.parse(source)):
        if not isinstance(call, ast.Call):
            continue
        function = ast.unparse(call.func)
        for field in (one.value for one in call.keywords if one.arg == "pattern"):
            yield call.lineno, re.compile(eval(ast.unparse(field), names)), "search"  # noqa: S307 - the project's own code
        if function == "re.compile":
            compiled = eval(ast.unparse(call), names)  # noqa: S307
            known = "|".join(one for one, value in patterns.items() if value == compiled)
            used = set(re.findall(rf"\b(?:{known})\.({'|'.join(METHODS)})\b", source))
            yield from ((call.lineno, compiled, one) for one in used or ["fullmatch"])
        elif function.startswith("re.") and function[3:] in METHODS:
            yield call.lineno, re.compile(eval(ast.unparse(call.args[0]), names)), function[3:]  # noqa: S307


def test_every_pattern_that_requests_reach_is_linear() -> None:
    files = [file for one in EXPOSED for file in [*(ROOT / one).rglob("*.py"), ROOT / one]]
    found = {
        f"{file.relative_to(ROOT)}:{line} {method}": why_slow(
            pattern.pattern, pattern.flags, method
        )
        for file in files
        if file.is_file() and str(file.relative_to(ROOT)) not in OF_OPERATORS
        for line, pattern, method in patterns_in(file)
    }
    assert len(found) > 50
    assert {place: why for place, why in found.items() if why} == {}


@pytest.mark.parametrize(
    ("pattern", "method", "why"),
    [
        (r"(a+)+b", "fullmatch", "exponential"),
        (r"(\w|\d\d)*!", "match", "exponential"),
        (r"(?s)\S+ wants you .*\n0x[0-9a-f]{40}\n.*\nURI: \S+", "fullmatch", "polynomial"),
        (r"\d+\.?\d*", "fullmatch", "polynomial"),
        (r"\s+$", "search", "polynomial"),
        (r"<[^>]*>", "sub", "polynomial"),
        (r"\s+", "sub", ""),
        (r"^[0-9]+(,[0-9]+)*$", "search", ""),
    ],
)
def test_the_check_knows_slow_patterns_from_fast_ones(pattern: str, method: str, why: str) -> None:
    assert why_slow(pattern, method=method) == why
