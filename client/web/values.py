"""Converts between the web API's JSON and Python's values, also those from a pandas table.

A choice is a plain string, and an unknown field is ignored, so an old client works with a newer
exchange.
"""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import fields
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal, InvalidOperation
from typing import Any, Final, NamedTuple, SupportsIndex

import msgspec

from quorumbook.client.errors import ArgumentError
from quorumbook.client.web.requests import ApiError, Json

Amount = Decimal | str | int | float
"""USDC or shares. A float counts as the decimal number that it prints as."""
Moment = datetime | int
"""A time with its zone, or milliseconds since 1970."""
_EPOCH: Final = datetime(1970, 1, 1, tzinfo=UTC)
_MS: Final = timedelta(milliseconds=1)
_EXACT_FLOATS: Final = 1 << 53


class Time(datetime):
    """A time in UTC. The API writes it as milliseconds since 1970."""

    __slots__ = ()


class Level(NamedTuple):
    """A price of YES, and the shares there."""

    price: Decimal
    shares: Decimal


class LevelChange(NamedTuple):
    """The new size of a level on the side `bid` or `ask`."""

    side: str
    price: Decimal
    shares: Decimal


class TradedCandle(NamedTuple):
    """The trades of one interval, in YES prices."""

    time: Time
    open: Decimal
    high: Decimal
    low: Decimal
    close: Decimal
    shares: Decimal


class ProfitPoint(NamedTuple):
    """An account's realized profit up to a time."""

    time: Time
    realized: Decimal


class Listing[Form](list[Form]):
    """The items of a list. If there are more, `next_cursor` is the `cursor` for them."""

    next_cursor: str | None = None
    form: type[Any]

    @classmethod
    def of(cls, form: type[Form], items: Iterable[object]) -> Listing[Form]:
        """Return items, also those in JSON, as a list that knows their type. Raises ApiError."""
        listing = cls(read(item, form) for item in items)
        listing.form = form
        return listing

    def columns(self) -> dict[str, list[Any]]:
        """Return the items by field, for `pandas.DataFrame`. An empty list keeps its columns."""
        names = (field.name for field in fields(self.form))
        return {name: [getattr(item, name) for item in self] for name in names}


def read[Form](answer: object, form: type[Form]) -> Form:
    """Return an answer as one of the generated types. Raises ApiError."""
    if type(answer) is form:
        return answer
    try:
        return msgspec.convert(answer, form, dec_hook=_read_time)
    except msgspec.ValidationError as error:
        # A write has happened, so this must not look like a rejection.
        raise ApiError(
            "unknown", "answer_invalid", f"the answer is not understood: {error}"
        ) from None


def _read_time(_: type, milliseconds: int) -> Time:
    return Time.fromtimestamp(milliseconds // 1_000, UTC) + milliseconds % 1_000 * _MS


def amount(name: str, value: Amount) -> str:
    """Return an amount as the API takes it. Nothing is rounded. Raises ArgumentError."""
    with suppress(InvalidOperation):
        number = Decimal(str(value).strip())
        if number.is_finite() and number >= 0 and abs(number.adjusted()) < 30:
            text = format(abs(number), "f")
            text = text.rstrip("0").removesuffix(".") if "." in text else text
            if len(text.partition(".")[2]) <= 6:
                return text
    raise ArgumentError(name, value, 'a number such as "0.4", with at most 6 decimals')


def whole(name: str, value: object) -> int:
    """Return a number such as an ID. A column with gaps has it as a float. Raises ArgumentError."""
    if isinstance(value, str) and re.fullmatch(r"[0-9]{1,19}", value):
        return int(value)
    if isinstance(value, float) and value.is_integer() and 0 <= value < _EXACT_FLOATS:
        return int(value)
    if isinstance(value, SupportsIndex) and not isinstance(value, bool) and int(value) >= 0:
        return int(value)
    raise ArgumentError(name, value, "a whole number")


def milliseconds(name: str, value: Moment) -> int:
    """Return a time as the API takes it. Raises ArgumentError."""
    if not isinstance(value, datetime):
        return whole(name, value)
    if value.tzinfo is None:
        raise ArgumentError(name, value, "a time with a zone, such as datetime.now(UTC)")
    return int((value - _EPOCH) // _MS)


def period(since: Moment | None, until: Moment | None) -> Json:
    """Return `from` and `to` of a query. Raises ArgumentError."""
    times = {"from": ("since", or_none(since)), "to": ("until", or_none(until))}
    return {
        key: None if value is None else str(milliseconds(name, value))
        for key, (name, value) in times.items()
    }


def day_start(value: Moment | date | None) -> Moment | None:
    """Return the time at which a date begins in UTC, and any other value as it is."""
    if isinstance(value, date) and not isinstance(value, datetime):
        return datetime(value.year, value.month, value.day, tzinfo=UTC)
    return value


def is_missing(value: object) -> bool:
    """Return whether a value is None, or stands for an empty cell of a table."""
    return value is None or type(value).__name__ in {"NAType", "NaTType"} or value != value  # noqa: PLR0124 - NaN


def or_none[Form](value: Form) -> Form | None:
    """Return a value, or None for an empty cell of a table."""
    return None if is_missing(value) else value


def given(fields: Mapping[str, Any]) -> Json:
    """Return the fields that have a value."""
    return {name: one for name, one in fields.items() if one is not None}
