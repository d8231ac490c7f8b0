"""Numbers that JSON readers round: JavaScript and jq keep only 53 bits of an integer."""

from collections.abc import Mapping
from typing import Any, Final

EXACT_MAX: Final = (1 << 53) - 1
"""The largest integer that every JSON reader keeps exactly."""
ID_BITS: Final = 52
"""Random bits of a generated ID. One is added to them, and the sum is below EXACT_MAX."""
_WIDE_NAMES: Final = ("client_order_id", "reference", "transfer", "_ns")
"""Endings of the fields that users or the clock fill with up to 63 bits."""


def with_text_forms(value: Any) -> Any:  # noqa: ANN401 - whatever JSON can hold
    """Return a JSON value with a field `NAME_text` after each number that readers may round.

    It has the number's decimal digits. Client order IDs, references, transfer numbers and times in
    nanoseconds always have one, null if they are null. Other numbers have one if they need it.
    """
    if isinstance(value, list | tuple):
        return [with_text_forms(one) for one in value]
    if not isinstance(value, Mapping):
        return value
    found: dict[Any, Any] = {}
    for name, one in value.items():
        if one is None or type(one) is int:
            found[name] = one
            if isinstance(name, str) and (name.endswith(_WIDE_NAMES) or abs(one or 0) > EXACT_MAX):
                found[f"{name}_text"] = None if one is None else str(one)
        else:
            found[name] = one if isinstance(one, str) else with_text_forms(one)
    return found
