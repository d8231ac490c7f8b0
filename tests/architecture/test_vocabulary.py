"""Names in `tests` and `chaos` use the field's standard words."""

import ast
import re
from collections.abc import Iterator

import pytest

from tests.support.paths import ROOT

AVOIDED = re.compile(r"said|told|(scene|strike|door|portrait|battle|furnishing)s?")
WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")


def has_avoided_word(name: str) -> bool:
    """Return whether a name in snake case or camel case contains an avoided word."""
    return any(AVOIDED.fullmatch(word.lower()) for word in WORD.findall(name))


def defined_names(source: str) -> Iterator[str]:
    """Yield the names that a module defines. It may use any name of the product."""
    for node in ast.walk(ast.parse(source)):
        match node:
            case (
                ast.FunctionDef(name=name)
                | ast.AsyncFunctionDef(name=name)
                | ast.ClassDef(name=name)
                | ast.arg(arg=name)
                | ast.alias(asname=str(name))
                | ast.Name(id=name, ctx=ast.Store())
                | ast.Attribute(value=ast.Name(id="self"), attr=name, ctx=ast.Store())
            ):
                yield name


def test_avoided_words_are_found_only_as_whole_words() -> None:
    source = "class FaultScene:\n def f(self, was_told, outdoor):\n  self._SAID = scenery.said"

    found = {name for name in defined_names(source) if has_avoided_word(name)}

    assert found == {"FaultScene", "was_told", "_SAID"}


@pytest.mark.parametrize("folder", ["chaos", "tests"])
def test_identifiers_and_file_names_contain_no_avoided_word(folder: str) -> None:
    found = set()
    for path in (ROOT / folder).rglob("*"):
        if "__pycache__" in path.parts:
            continue
        names = [path.name]
        if path.suffix == ".py":
            source = path.read_text()
            if AVOIDED.search(source.lower()):  # Parsing every file would take seconds.
                names += defined_names(source)
        found |= {f"{path.relative_to(ROOT)}: {name}" for name in names if has_avoided_word(name)}

    assert sorted(found) == []
