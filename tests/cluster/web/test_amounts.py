"""Decimal text and integers mean the same, exactly."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.web.views.amounts import AmountError, read_amount, write_amount


@given(st.integers(0, 10**18), st.sampled_from([2, 4, 6]))
def test_every_amount_survives(units: int, places: int) -> None:
    """Written and read again it is the same."""
    assert read_amount(write_amount(units, places), places) == units


@pytest.mark.parametrize(
    "text", ["", ".", ".5", "1.2.3", "-1", "+1", " 1", "1 ", "1e3", "1.001", "\u0661"]
)
def test_what_is_no_amount_is_refused(text: str) -> None:
    """Nothing is guessed."""
    with pytest.raises(AmountError):
        read_amount(text, 2)
