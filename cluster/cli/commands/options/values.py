"""The types of common arguments: accounts, names, numbers and amounts."""

import os
from pathlib import Path
from typing import Any, Final, NamedTuple

import click

from quorumbook.cluster.cli.commands.options.amounts import Amount
from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.member_names import account_named
from quorumbook.cluster.runtime.parsing.titles import check_title
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.node.domain.units import (
    BPS_SCALE,
    LOTS_PER_SHARE,
    MAX_LOTS,
    MAX_SUPPLY,
    MICRO_USDC_PER_USDC,
    PRICE_SCALE,
)


class Owner(NamedTuple):
    """An account and the key to use: a name's own key, or the operator's key for a number."""

    key: str
    account: int | None

    @property
    def number(self) -> int:
        """Return the account's number for a query; 0 means the key's own account."""
        return self.account or 0


def owner_of(text: str) -> Owner:
    """Return the account that ACCOUNT names.

    Digits are the account's number, anything else is the name of its key, or else of a member.
    Raises a usage error for a number that no account can have, and for the operator's key.
    """
    if is_number(text):
        if not 1 <= int(text) <= NUMBER_MAX:
            raise click.UsageError(f"account {text} is not in 1..{NUMBER_MAX}")
        return Owner(OPERATOR, int(text))
    if text == OPERATOR:
        raise click.UsageError("the operator's key has no account; name one by its number")
    context = click.get_current_context(silent=True)
    data = context.params.get("data") if context else None
    if isinstance(data, Path) and not os.path.exists(data / "keys" / f"{text}.key"):  # noqa: PTH110 - never raises
        member = account_named(data, text)
        if member:
            return Owner(OPERATOR, member)
    return Owner(text, None)


def is_number(text: str) -> bool:
    """Return whether `text` consists of the digits 0 to 9 alone."""
    return text.isascii() and text.isdigit()


def is_key_name(text: str) -> bool:
    """Return whether `text` can be the name of a key, which is also the name of its file."""
    return text.isascii() and text.replace("-", "").replace("_", "").isalnum()


class Title(click.ParamType[str]):
    """The title of an event or a market: 1 to 300 characters."""

    name = "title"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:  # noqa: ANN401
        """Return `value`; a usage error if it is empty, too long or not valid text."""
        try:
            check_title(value)
        except ValueError as error:
            self.fail(str(error), param, ctx)
        if not value:
            self.fail("the title is empty", param, ctx)
        return str(value)


class WholeNumber(click.IntRange):
    """A whole number, which messages call a number."""

    name = "number"


NUMBER_MAX: Final = (1 << 31) - 1
PRICE: Final = Amount("price", PRICE_SCALE, PRICE_SCALE)
SHARES: Final = Amount("shares", LOTS_PER_SHARE, MAX_LOTS)
USDC: Final = Amount("usdc", MICRO_USDC_PER_USDC, MAX_SUPPLY)
TITLE: Final = Title()
NUMBER: Final = WholeNumber(1, NUMBER_MAX)
"""The number of an account, an event or a market."""
NUMBER_OR_ALL: Final = WholeNumber(0, NUMBER_MAX)
ORDER_ID: Final = WholeNumber(1, (1 << 63) - 1)
SECONDS: Final = Seconds(0, 30 * 86_400)
FEE_BPS: Final = click.IntRange(0, BPS_SCALE)
