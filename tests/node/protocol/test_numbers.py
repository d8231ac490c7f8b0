"""Command encoders refuse numbers that do not fit their fields."""

import pytest

from quorumbook.node.protocol.command_frames import CommandFrames

FIELDS = {"account": 0, "market": 1, "price": 3, "intent": 4, "time in force": 5}


@pytest.mark.parametrize("field", FIELDS)
@pytest.mark.parametrize("number", [1 << 31, (1 << 32) + 7, -(1 << 31) - 1])
def test_number_too_large_for_its_field_is_refused_not_truncated(field: str, number: int) -> None:
    """A price of 2^32 + 7 must not become one of 7."""
    numbers = [1, 1, 9, 4_000, 1, 1, 10]
    numbers[FIELDS[field]] = number
    with pytest.raises(ValueError, match="too large or too small"):
        CommandFrames(1).place(*numbers)


def test_number_does_not_overflow_into_reserved_bytes() -> None:
    """The engine reads 32 bits, so account 2^32 + 1 would be account 1."""
    with pytest.raises(ValueError, match="too large or too small"):
        CommandFrames(1).fee_account_name((1 << 32) + 1)
