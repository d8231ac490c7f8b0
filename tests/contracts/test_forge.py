"""Runs the Solidity tests with forge, and checks that they detect planted bugs."""

from pathlib import Path

import click
import pytest

from quorumbook.contracts import adversary, artefacts, toolchain
from quorumbook.contracts.__main__ import run_tests
from quorumbook.contracts.mutants import trial
from quorumbook.contracts.mutants.mutant import Mutant

pytestmark = pytest.mark.integration

needs_node = pytest.mark.skipif(
    toolchain.missing() is not None, reason=f"contracts: {toolchain.missing()}"
)


@pytest.mark.slow
@needs_node
def test_forge_tests_pass_and_the_gas_snapshots_match() -> None:
    # The adversary's thefts must all have failed.
    code, text = run_tests()

    assert code == 0, text
    counts = adversary.tally()
    assert sum(counts.attempts) > 0
    assert counts.settled > 0
    assert counts.taken == (0,) * len(adversary.THEFTS)


@pytest.mark.slow
@needs_node
def test_committed_artefacts_match_the_compiled_sources() -> None:
    toolchain.install()
    toolchain.forge_or_explain(["build", *artefacts.SOURCES])

    for name in artefacts.CONTRACTS:
        assert artefacts.compiled(name) == artefacts.committed(name).read_text()


@pytest.mark.slow
@needs_node
def test_forge_tests_detect_a_planted_bug(tmp_path: Path) -> None:
    # The bug lets a pause be renewed at once.
    toolchain.install()
    trial.copy_sources(tmp_path)
    bug = next(mutant for mutant in trial.MUTANTS if mutant.name == "pause-renewed")

    assert trial.try_one(bug, tmp_path).noticed_by == (
        "test_a_pause_has_an_end_and_is_not_renewed_back_to_back"
    )


@pytest.mark.parametrize("mutant", trial.MUTANTS, ids=lambda mutant: mutant.name)
def test_every_planted_bug_still_applies_to_its_source(mutant: Mutant) -> None:
    source = (toolchain.FOLDER / "src" / mutant.file).read_text()

    assert mutant.patched(source) != source


def test_planted_bugs_have_unique_names() -> None:
    assert len({mutant.name for mutant in trial.MUTANTS}) == len(trial.MUTANTS)


def test_unknown_name_of_a_planted_bug_is_refused() -> None:
    with pytest.raises(click.UsageError, match="no planted bug is called v3-typo"):
        trial.run_all({"v3-typo"}, first=1, most=1, list_only=True)
