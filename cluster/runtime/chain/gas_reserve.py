"""For how many days the ETH of an account lasts."""

import math
import time
from collections import deque
from collections.abc import Callable
from typing import Final

DAY_GAS_LEAST: Final = 5_000_000
"""About 20 batches. An account that has spent less must be ready for that."""
_DAY: Final = 86_400
_SHORTEST: Final = 6 * 3_600
"""What is spent just after a start counts as spread over so many seconds."""


class GasReserve:
    """Follows a balance. Deposits do not hide what was spent before them."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        """Begin without a known balance."""
        self._clock: Final = clock
        self._began: Final = clock()
        self._spent: Final = deque[tuple[float, int]]()
        self._wei = 0
        self.spent_wei = 0
        """By how much the balance has fallen in all."""
        self.days = math.nan
        """At the spending of the last day; not a number before the first balance."""

    def note(self, wei: int, gas_price: int) -> None:
        """Take the present balance, and the price of a unit of gas."""
        now = self._clock()
        if wei < self._wei:
            self._spent.append((now, self._wei - wei))
            self.spent_wei += self._wei - wei
        while self._spent and self._spent[0][0] < now - _DAY:
            self._spent.popleft()
        seconds = min(max(now - self._began, _SHORTEST), _DAY)
        daily = sum(amount for _, amount in self._spent) * _DAY / seconds
        self._wei, self.days = wei, wei / max(daily, DAY_GAS_LEAST * gas_price, 1)
