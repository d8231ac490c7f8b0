"""Recorded prices for the maker's benchmarks, and what a trader makes of them."""

import csv
import gzip
import math
from itertools import pairwise
from pathlib import Path
from statistics import fmean
from typing import Final

from quorumbook.cluster.services.markets.maker.prices import chance

SECONDS: Final = 60
PAST_SECONDS: Final = 1_260
"""The maker reads so far back before its first period."""
_GAP_SECONDS: Final = 5
_STEP_SECONDS: Final = 10


def read_levels(path: Path) -> list[float]:
    """Return the price's logarithm for each second of a CSV file with `time` and `price`.

    In a short gap the price stays. A longer gap is cut out, with the change during it.
    """
    content = gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()
    rows = csv.DictReader(content.decode().splitlines())
    known = sorted({int(one["time"]): math.log(float(one["price"])) for one in rows}.items())
    levels = [level for _, level in known[:1]]
    for (before, old), (second, new) in pairwise(known):
        if second - before <= _GAP_SECONDS:
            levels += [levels[-1]] * (second - before - 1) + [levels[-1] + new - old]
    return levels


def chances_of(levels: list[float], volatility: float) -> list[float]:
    """Return the chance of YES at each second of a period, and at its end."""
    chances = [
        chance((level - levels[0]) / (volatility * math.sqrt(SECONDS - second)))
        for second, level in enumerate(levels[:-1])
    ]
    return [*chances, levels[-1] >= levels[0]]


def recorded_period(levels: list[float], start: int) -> tuple[list[float], list[float]]:
    """Return a period's levels, and its chances by the volatility of the last 20 minutes."""
    past = levels[start - 1_200 : start + 1 : _STEP_SECONDS]
    variance = fmean((new - old) ** 2 for old, new in pairwise(past)) / _STEP_SECONDS
    own = levels[start : start + SECONDS + 1]
    return own, chances_of(own, math.sqrt(variance) or 1e-9)


def limit_for(worth: float, fee_bps: int) -> int:
    """Return the highest price at which a share that is worth so much gains after the fee."""
    prices = range(min(9_900, int(worth * 100) * 100), 0, -100)
    costs = ((one, one + fee_bps * one * (10_000 - one) / 10**8) for one in prices)
    return next((price for price, cost in costs if cost < 10_000 * worth), 0)
