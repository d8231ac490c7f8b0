"""Measures a source's volatility, and computes the chance that its price ends above a threshold.

The model is a random walk of the price's logarithm, in which the expected price stays the same.
"""

import math
from collections import deque
from decimal import Decimal
from statistics import NormalDist
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.catalogue.price_ranges import PriceRange
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND as SECOND_NS

STEPS: Final = 120
"""So many past steps give the usual volatility, and so many polls the recent one."""
_STEPS_MIN: Final = 30
_STEP_SECONDS: Final = (1, 2, 5, 10, 30, 60, 300, 900, 3_600, 14_400)
"""Sources have candles of such lengths."""
_STEPS_IN_A_MARKET: Final = 6
_OUTLIER: Final = 10
"""A past change is left out if it is this many times larger than nine of ten."""
_JUMP: Final = 6
"""In standard deviations of a step."""
_POLLS_AFTER_JUMP: Final = 10
_POLLS_MISSED_MAX: Final = 5
_UNCHANGED_NS: Final = 5 * SECOND_NS
"""A value that stays the same for longer counts as old, whatever the source says."""
_CHANCE_MIN: Final = 1e-9
_NORMAL: Final = NormalDist()
chance: Final = _NORMAL.cdf


class Outlook(NamedTuple):
    """How a market stands."""

    score: float
    """The lead of YES, in standard deviations of the change that is still to come."""
    left_ns: int
    """The time in which that change happens."""
    known_ns: int
    """Until this time, nobody knows more about the price than the maker."""
    beyond: float | None = None
    """For a range with two boundaries: the score of the upper one, from which on YES loses."""

    def score_of(self, *, is_yes: bool, reach: float = 0.0) -> float:
        """Return the lowest score of a side, if the price moves by up to `reach` deviations."""
        if self.beyond is None:
            return (self.score if is_yes else -self.score) - reach
        # A range is likeliest with the price in its middle, and least likely at an end of the move.
        middle = -(self.score + self.beyond) / 2
        moves = (-reach, reach, min(reach, max(-reach, middle)))
        inside = [chance(self.score + move) - chance(self.beyond + move) for move in moves]
        share = min(inside) if is_yes else 1 - max(inside)
        return _NORMAL.inv_cdf(min(1 - _CHANCE_MIN, max(_CHANCE_MIN, share)))


def step_for(life_ns: int, poll_ns: int) -> int:
    """Return the distance of the past values that measure the volatility for a market."""
    fitting = [one for one in _STEP_SECONDS if one * SECOND_NS * _STEPS_IN_A_MARKET <= life_ns]
    return -(-max(fitting, default=1) * SECOND_NS // poll_ns) * poll_ns  # Rounds up.


def logarithm(value: Decimal) -> float:
    """Return the logarithm of a price. Raises ValueError for a number that is none."""
    if not 0 < float(value) < math.inf:
        raise ValueError(f"its value {value:.6g} is not a price")
    return math.log(value)


class Prices:
    """The values of one source. Levels are logarithms of prices, and variances are for a second."""

    def __init__(self, step_ns: int, poll_ns: int) -> None:
        """Expect a past value at each multiple of `step_ns`, and a new one each `poll_ns`."""
        self._step_ns = step_ns
        self._poll_ns = poll_ns
        self._past: dict[int, float] = {}
        self._usual = 0.0
        self._recent: deque[tuple[float, int]] = deque(maxlen=STEPS)
        """The squares of the last changes, each with the time that it took."""
        self._level = 0.0
        self.asked_ns = 0
        """The time for which the source last had a value."""
        self._arrived_ns = 0
        self._changed_ns = 0
        self._known_ns = 0
        self._calm_ns = 0
        """When the pause after the last jump ends."""

    def missing(self, now_ns: int) -> list[int]:
        """Return the times whose values are still needed, the newest first."""
        late_ns = self._arrived_ns - self.asked_ns
        newest = (now_ns - late_ns - self._poll_ns) // self._step_ns * self._step_ns
        times = (newest - count * self._step_ns for count in range(STEPS))
        return [one for one in times if one not in self._past]

    def add_past(self, at_ns: int, level: float) -> None:
        """Take the value at a multiple of the step."""
        self._past[at_ns] = level
        oldest = max(self._past) - STEPS * self._step_ns
        past = self._past = {at: one for at, one in self._past.items() if at >= oldest}
        pairs = ((one, past.get(at - self._step_ns)) for at, one in past.items())
        changes = sorted(abs(one - before) for one, before in pairs if before is not None)
        self._usual = 0.0
        if len(changes) >= _STEPS_MIN:
            most = _OUTLIER * changes[len(changes) * 9 // 10]
            kept = [one * one for one in changes if one <= most]
            self._usual = math.fsum(kept) / len(kept) * SECOND_NS / self._step_ns

    def add(self, asked_ns: int, level: float, updated_ns: int, now_ns: int = 0) -> None:
        """Take a value, the time that the source gives it, and the time at which it came."""
        self._arrived_ns = max(asked_ns, now_ns // self._poll_ns * self._poll_ns)
        change = level - self._level
        if self.asked_ns and self._usual:
            span_ns = max(self._step_ns, asked_ns - self._changed_ns)
            if change * change > _JUMP**2 * self._usual * span_ns / SECOND_NS:
                self._calm_ns = self._arrived_ns + _POLLS_AFTER_JUMP * self._poll_ns
            else:
                self._recent.append((change * change, asked_ns - self.asked_ns))
        if change or not self.asked_ns:
            self._changed_ns = asked_ns
        self._level, self.asked_ns = level, asked_ns
        self._known_ns = min(asked_ns, updated_ns, self._changed_ns + _UNCHANGED_NS) + SECOND_NS
        if asked_ns % self._step_ns == 0:
            self.add_past(asked_ns, level)

    def obstacle(self, now_ns: int) -> str:
        """Return why the values give no fair value now; "" if they do."""
        if now_ns - self._arrived_ns > _POLLS_MISSED_MAX * self._poll_ns:
            return "it has no current value"
        if not self._usual:
            return "it has too few past values that differ, so its volatility is not known"
        return "its price has jumped" if now_ns < self._calm_ns else ""

    def outlook(self, rule: Rule, threshold: float | None) -> Outlook:
        """Return how a market stands. `threshold` is None until its start has set one."""
        from_ns = rule.start_ns if threshold is None else self.asked_ns
        left_ns = max(1, rule.end_ns - from_ns)
        span_ns = sum(one for _, one in self._recent)
        # At least a step: a single change says little.
        recent = sum(one for one, _ in self._recent) * SECOND_NS / max(span_ns, self._step_ns)
        # More movement than usual is expected to last for as long as it was measured.
        extra = max(0.0, recent - self._usual) * min(left_ns, span_ns)
        variance = (self._usual * left_ns + extra) / SECOND_NS
        lead = 0.0 if threshold is None else self._level - threshold
        known_ns = rule.start_ns if threshold is None else self._known_ns
        return Outlook((lead - variance / 2) / math.sqrt(variance), left_ns, known_ns)

    def outlook_of_range(self, rule: Rule, prices: PriceRange) -> Outlook:
        """Return how a range stands. The chances of a period's ranges add up to 1."""
        first, *second = (
            self.outlook(rule, logarithm(bound)) for bound in prices if bound.is_finite()
        )
        if second:
            return first._replace(beyond=second[0].score)
        return first if prices.low.is_finite() else first._replace(score=-first.score)
