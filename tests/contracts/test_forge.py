"""Runs the Solidity tests with forge, and checks that they detect planted bugs."""

import json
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


OPEN_PROMISES = {
    "test_owners_have_14_days_against_guardian_and_quorum": "a freeze lifts the daily limit",
    "test_a_move_does_not_make_a_fresh_batch_payable": "a move lifts the ten minutes",
    "test_the_guardian_cannot_revive_a_cancelled_move": "the signatures of a move can be reused",
    "test_stolen_withdrawals_are_harmless_for_less_gas_than_they_cost": "each needs its own return",
}
"""The tests of contracts/test/v2/Promises.t.sol, and why version 2 fails them."""


@pytest.fixture(scope="module")
def promises() -> dict[str, tuple[str, str | None]]:
    """Return the status of each test in Promises.t.sol, and the reason of its failure."""
    toolchain.install()
    selection = ["--match-contract", "PromisesTest"]
    settings = {"FOUNDRY_NO_MATCH_CONTRACT": "^$"}
    output = toolchain.forge(["test", *selection, "--json"], settings=settings).stdout
    (suite,) = json.loads(output[output.index("{") :]).values()
    results = suite["test_results"].items()
    return {name.removesuffix("()"): (one["status"], one["reason"]) for name, one in results}


@needs_node
@pytest.mark.slow
def test_forge_tests_of_known_vault_defects_fail_only_at_their_assertions(
    promises: dict[str, tuple[str, str | None]],
) -> None:
    assert promises.keys() == OPEN_PROMISES.keys()
    for _, reason in promises.values():
        assert reason is None or reason.startswith(("NotSo(", "NotEqual("))


@needs_node
@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        pytest.param(
            name,
            marks=pytest.mark.xfail(
                raises=AssertionError, reason=f"only version 3 of the vault passes: in 2, {cause}"
            ),
        )
        for name, cause in OPEN_PROMISES.items()
    ],
)
def test_version_2_keeps_the_promise(
    promises: dict[str, tuple[str, str | None]], name: str
) -> None:
    assert promises[name] == ("Success", None)


def test_version_3_is_tested_for_each_promise_that_version_2_breaks() -> None:
    source = (toolchain.FOLDER / "test/v3/PromisesV3.t.sol").read_text()

    assert [name for name in OPEN_PROMISES if f"function {name}()" not in source] == []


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
