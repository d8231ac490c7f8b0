"""Every planted bug fits the current sources. This is quick, so `make test` notices a stale one."""

import ast

import pytest

from quorumbook.chaos.mutants.mutant import Mutant
from quorumbook.chaos.mutants.planting import SOURCES, patched
from quorumbook.chaos.mutants.registry import MUTANTS


@pytest.mark.parametrize("mutant", MUTANTS.values(), ids=MUTANTS)
def test_mutant_patch_applies_once_and_gives_valid_python(mutant: Mutant) -> None:
    source = (SOURCES / mutant.file).read_text()
    changed = patched(mutant, source)

    ast.parse(changed)
    assert changed != source
