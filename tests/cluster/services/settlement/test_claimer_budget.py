"""The claimer's daily budget for gas."""

from pathlib import Path

import pytest

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.claimer.budget import DAY_SECONDS, Budget, open_budget

NOON = 20_000.5 * DAY_SECONDS


def test_transaction_with_unknown_outcome_counts_in_full_after_a_restart(tmp_path: Path) -> None:
    assert Budget(tmp_path / "b", 100).reserve({0: 60}, NOON)
    assert not Budget(tmp_path / "b", 100).reserve({1: 41}, NOON)
    assert Budget(tmp_path / "b", 100).reserve({1: 40}, NOON)


def test_replacements_count_once_and_then_at_their_real_cost(tmp_path: Path) -> None:
    budget = Budget(tmp_path / "b", 100)
    assert all(budget.reserve({0: cost}, NOON) for cost in (60, 80, 70))
    assert budget.spent(NOON) == 80
    budget.settle({0: 25})
    assert Budget(tmp_path / "b", 100).spent(NOON) == 25


def test_only_the_first_transactions_that_fit_are_counted(tmp_path: Path) -> None:
    budget = Budget(tmp_path / "b", 100)
    assert budget.reserve({0: 40, 1: 40, 2: 40, 3: 1}, NOON) == 2
    budget.settle({1: 10})
    assert Budget(tmp_path / "b", 100).spent(NOON) == 50


def test_file_of_a_released_version_keeps_its_spending(tmp_path: Path) -> None:
    (tmp_path / "b").write_text('{"day":20000,"spent":70,"nonce":3,"reserved":60,"begun":[]}')
    assert Budget(tmp_path / "b", 100).reserve({3: 30, 4: 1}, NOON) == 1


def test_budget_begins_again_at_midnight_but_not_when_the_clock_goes_back(tmp_path: Path) -> None:
    budget = Budget(tmp_path / "b", 100)
    assert budget.reserve({0: 100}, NOON)
    assert not budget.reserve({1: 1}, NOON - DAY_SECONDS)
    assert budget.reserve({1: 100}, NOON + DAY_SECONDS / 2)
    assert not budget.reserve({2: 1}, NOON)


def test_damaged_or_shared_state_is_refused(tmp_path: Path) -> None:
    file = tmp_path / "b"
    with (
        open_budget(file, 1),
        pytest.raises(DeploymentError, match="another claimer"),
        open_budget(file, 1),
    ):
        pass
    file.write_text("{")
    with pytest.raises(DeploymentError, match="damaged"):
        Budget(file, 1)
