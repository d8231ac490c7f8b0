"""A state must owe exactly what the vault covers: not a micro-USDC more or less."""

from typing import Any

import pytest
from msgspec.structs import replace

from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.solvency import (
    Owed,
    Solvency,
    SolvencyError,
    check_solvency,
)
from tests.cluster.services.settlement.state_tree.examples import (
    CREDITED,
    FIRST,
    WITHDRAWN,
    first_tree,
    second,
)


def test_solvent_state_owes_its_cash_and_collateral() -> None:
    assert check_solvency(first_tree().state, CREDITED, WITHDRAWN) == Owed(1_849_500, 150_000)


def test_settled_market_owes_only_what_is_not_paid_yet() -> None:
    tree = first_tree(
        new_accounts=(0, -60_500, -60_000),
        collateral={7: -30_000, 10: 50_000},
        prices={7: 3_000, 12: 0},
        amounts={**FIRST.amounts, 7: {3: -10}},
    )

    assert check_solvency(tree.state, CREDITED, WITHDRAWN).locked == 120_000


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({"new_accounts": (1, -90_500, -60_000)}, "owes 1999501 micro-USDC, the vault has 1999500"),
        ({"new_accounts": (0, -90_501, -60_000)}, "owes 1999499 micro-USDC"),
        ({"new_accounts": (-1, -90_499, -60_000)}, "account 1 has -1"),
        ({"new_accounts": (0, 0), "amounts": {}}, "account 3 was credited"),
        ({"collateral": {7: 1, 10: 49_999}}, "pool 7 owes 100000 .* holds 100001"),
        ({"collateral": {7: -1, 10: 50_001}}, "pool 7 owes 100000 .* holds 99999"),
        ({"amounts": {**FIRST.amounts, 7: {2: 11, 3: -10}}}, "pool 7 do not balance"),
        ({"amounts": {**FIRST.amounts, 11: {3: 6}}}, "pool 10 do not balance"),
        ({"prices": {}}, "pool 10 do not balance"),
        ({"prices": {12: 1}}, "pool 10 owes 49995"),
        ({"prices": {10: 6_000, 11: 4_001}}, "add up to 10001"),
        ({"prices": {10: 6_000, 11: 3_999, 12: 0}}, "add up to 9999"),
    ],
)
def test_solvency_check_refuses_a_state_whose_liabilities_differ_from_the_expected_total(
    changes: dict[str, Any], problem: str
) -> None:
    with pytest.raises(SolvencyError, match=problem):
        check_solvency(first_tree(**changes).state, CREDITED, WITHDRAWN)


@pytest.mark.parametrize(
    ("changes", "problem"),
    [
        ({"amounts": {0: {2: 1}}}, "owes 1999501 micro-USDC"),
        ({"new_accounts": (1,)}, "owes 1999501 micro-USDC"),
        ({"new_accounts": (-1, 1)}, "account 4 has -1"),
        ({"amounts": {0: {1: -1, 2: 1}}}, "account 1 has -1"),
        ({"amounts": {7: {2: 1}}}, "pool 7 do not balance"),
        ({"amounts": {7: {2: -20, 3: 20}, 11: {3: -6}}}, "pool 10 do not balance"),
        ({"collateral": {7: 1, 10: -1}}, "pool 7 owes 100000"),
        ({"prices": {10: 10_000, 11: 1}}, "add up to 10001"),
    ],
)
def test_check_of_a_difference_finds_what_it_breaks(changes: dict[str, Any], problem: str) -> None:
    tree, solvency = first_tree(), Solvency()
    solvency.check(tree.state, CREDITED, WITHDRAWN)
    for difference in (second(**changes), second(sequence=3)):
        before = len(tree.state.accounts)
        applied = tree.apply(encode(replace(difference, accounts_before=before)))
        with pytest.raises(SolvencyError, match=problem):
            solvency.check(tree.state, CREDITED, WITHDRAWN, applied)
