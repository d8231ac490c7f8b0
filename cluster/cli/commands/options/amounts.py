"""Exact amounts on the command line, in the forms that people type."""

from decimal import Decimal, InvalidOperation
from typing import Any, Final

import click

from quorumbook.cluster.runtime.parsing.written_numbers import written_number
from quorumbook.node.domain.units import PRICE_SCALE

_PERCENT: Final = 100


class Amount(click.ParamType[int]):
    """An exact decimal number of units. It is never rounded."""

    def __init__(self, name: str, steps: int, most: int) -> None:
        """Accept a number called `name` from 0 to `most` steps; `steps` of them make one unit."""
        self.name = name
        self._steps = steps
        self._most = most
        self._is_price = most == PRICE_SCALE

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in steps.

        Raises a usage error if it is too large or not a whole number of steps.
        """
        if isinstance(value, int):
            return value
        try:
            number = self._number(value)
        except ValueError as error:
            self.fail(str(error), param, ctx)
        if not number.is_finite() or not 0 <= number <= Decimal(self._most) / self._steps:
            hint = "; prices are like 0.4 or 40%" if self._is_price else ""
            self.fail(f"{value} is not in 0..{self._most // self._steps}{hint}", param, ctx)
        steps = number * self._steps
        if steps != int(steps):
            decimals = len(str(self._steps)) - 1
            self.fail(f"{value} has more than {decimals} decimals", param, ctx)
        return int(steps)

    def _number(self, text: str) -> Decimal:
        """Return the number that `text` stands for.

        A comma separates thousands, as in this program's output.
        """
        is_percentage = text.endswith("%") and self._is_price
        digits = text.removesuffix("%").rstrip() if is_percentage else text
        try:
            number = Decimal(digits)
        except InvalidOperation:
            number = written_number(digits, ",")
        return number / _PERCENT if is_percentage else number


class Tick(Amount):
    """A price such as 0.01, or a whole number of price units such as 100."""

    def __init__(self) -> None:
        """Accept one price unit at least."""
        super().__init__("tick", PRICE_SCALE, PRICE_SCALE)

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:  # noqa: ANN401
        """Return `value` in price units."""
        try:
            units = int(value)
        except ValueError:
            units = super().convert(value, param, ctx)
        if not 1 <= units <= PRICE_SCALE:
            self.fail(f"{value} is no price like 0.01, and not in 1..{PRICE_SCALE}", param, ctx)
        return units
