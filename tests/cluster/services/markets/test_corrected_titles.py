"""Which new titles count as a correction of an old one."""

import pytest

from quorumbook.cluster.services.markets.corrected_titles import is_respelled


@pytest.mark.parametrize(
    ("first", "second"),
    [("Brazl", "Brazil"), ("Who wins teh cup?", "Who wins the cup?"), ("Rain", "Rain?")],
)
def test_fixed_typo_is_a_correction(first: str, second: str) -> None:
    assert is_respelled(first, second)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("Rain on 1 May", "Rain on 2 May"),
        ("Men's final", "Women's final"),
        ("Team A", "Team B"),
        ("Cut in January", "Cut in February"),
        ("Cut in June", "Cut in July"),
        ("Above 5", "Above -5"),
    ],
)
def test_other_question_is_no_correction(first: str, second: str) -> None:
    assert not is_respelled(first, second)
