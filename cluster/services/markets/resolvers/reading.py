"""What a source says about one time, or why it says nothing."""

from collections.abc import Mapping
from decimal import Decimal
from typing import NamedTuple


class Reading(NamedTuple):
    """The value of a source at one time."""

    value: Decimal
    facts: Mapping[str, str]
    """Where it came from. Every resolver finds the same ones, whenever and whomever it asks."""
    update: str = ""
    """Identifies the round or the candle that has the value; "" if the source does not say."""


class NotYetError(Exception):
    """The source works, but does not have the value yet."""


class SourceFailedError(Exception):
    """The source gave no value that can be trusted. The message has no secrets."""


class UnresolvableError(SourceFailedError):
    """The source will never have a value for that time. Every resolver finds the same message."""


class ContradictionError(SourceFailedError):
    """An answer contradicts itself, or another source."""


class BrokenSourceError(SourceFailedError):
    """The source cannot work as the file describes it."""


class NoAnswerError(SourceFailedError):
    """Nothing came back. The cause may be the source, or this resolver's own network."""


class NoAccessError(SourceFailedError):
    """The source may have the value, but this resolver cannot get or understand it."""


class MissingSecretError(NoAccessError):
    """A variable that the source needs is not set."""


def number_text(value: Decimal) -> str:
    """Return one text for all ways to write a number, such as 1.50 and 15e-1."""
    text = f"{value:f}" if value else "0"
    return text.rstrip("0").rstrip(".") if "." in text else text
