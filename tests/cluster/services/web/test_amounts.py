"""Amounts convert exactly between decimal text and integers."""

from fractions import Fraction

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from quorumbook.cluster.services.web.views.amounts import AmountError, read_amount, write_amount
from quorumbook.cluster.services.web.views.order_views import average_text


@given(st.integers(0, 10**18), st.sampled_from([2, 4, 6]))
def test_amount_round_trips_through_decimal_text(units: int, places: int) -> None:
    assert read_amount(write_amount(units, places), places) == units


@pytest.mark.parametrize(
    "text", ["", ".", ".5", "1.2.3", "-1", "+1", " 1", "1 ", "1e3", "1.001", "\u0661"]
)
def test_malformed_amount_is_refused(text: str) -> None:
    with pytest.raises(AmountError):
        read_amount(text, 2)


@given(st.integers(1, 10**18), st.integers(1, 10**12))
@example(1, 200)
@example(3, 200)
def test_average_price_is_rounded_half_to_even(value: int, lots: int) -> None:
    assert average_text(value, lots) == write_amount(round(Fraction(value * 100, lots)), 6)
