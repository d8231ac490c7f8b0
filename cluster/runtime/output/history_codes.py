"""The names of the codes in records of the history."""

from collections.abc import Mapping
from enum import IntEnum
from typing import Any, Final

from quorumbook.client.history.records import EntryType, OrderState
from quorumbook.node.domain.terms import (
    CloseReason,
    Intent,
    LegResult,
    Liquidity,
    MarketState,
    MatchKind,
    ParlayState,
    Side,
)


def codes_of(record: type[Any], field: str) -> type[IntEnum] | None:
    """Return the codes of a field; None if it is a number."""
    return _CODES.get((record.__name__, field)) or _CODES.get(("", field))


def code_name(codes: type[IntEnum], value: int) -> str | None:
    """Return a code's name; None for 0 and its number for one that this version does not know."""
    if not value and codes is not LegResult:
        return None
    return codes(value).name.lower() if value in codes._value2member_map_ else str(value)


_CODES: Final[Mapping[tuple[str, str], type[IntEnum]]] = {
    ("", "intent"): Intent,
    ("", "liquidity"): Liquidity,
    ("", "taker_side"): Side,
    ("", "reason"): CloseReason,
    ("PastOrder", "state"): OrderState,
    ("PastParlay", "state"): ParlayState,
    ("", "result"): LegResult,
    ("MarketSummary", "state"): MarketState,
    ("TradeRecord", "kind"): MatchKind,
    ("StatementEntry", "kind"): EntryType,
    ("Disposal", "kind"): EntryType,
}
"""Codes by record and field; "" is any record."""
