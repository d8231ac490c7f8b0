"""Amounts convert exactly between decimal text and integers."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.services.web.views.amounts import AmountError, read_amount, write_amount


@given(st.integers(0, 10**18), st.sampled_from([2, 4, 6]))
def test_amount_round_trips_through_decimal_text(units: int, places: int) -> None:
    assert read_amount(write_amount(units, places), places) == units


@pytest.mark.parametrize(
    "text", ["", ".", ".5", "1.2.3", "-1", "+1", " 1", "1 ", "1e3", "1.001", "\u0661"]
)
def test_malformed_amount_is_refused(text: str) -> None:
    with pytest.raises(AmountError):
        read_amount(text, 2)
