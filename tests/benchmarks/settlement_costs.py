"""What version 3 of the vault costs the settlers a day, for gas and for data on Ethereum.

`ARGS="1 30"` measures only these rates of fills a second.
"""

import sys
from typing import Final

from quorumbook.chaos.simulation import quiet_logs
from quorumbook.cluster.runtime.output.console import print_lines, print_table
from tests.benchmarks.crowds import RETAIL
from tests.benchmarks.settlement_runs import Run, measure_run

ETH_DOLLARS: Final = 3_000
GAS_GWEI: Final = 0.02
"""The least that Arbitrum One charges."""
BYTE_GWEI: Final = 0.5
"""Assumed for a byte on Ethereum. Bytes are counted before Arbitrum compresses them."""
TIPS_GWEI: Final = (0.01, 1)
"""The first raised tip of a settler, and its highest."""
_SECONDS: Final = {1: 600, 30: 600, 5_000: 1_800}
"""How long each rate is measured, in log time."""
_DAY_S: Final = 86_400


def dollars_a_day(gwei_a_second: float) -> float:
    """Return what a steady expense comes to."""
    return gwei_a_second * _DAY_S * ETH_DOLLARS / 1e9


def _row(rate: int) -> list[str]:
    run = Run(RETAIL, rate, _SECONDS.get(rate, 600), {})
    figures = measure_run(run, lambda text: print_lines(text, err=True))
    gas = dollars_a_day(figures.gas_a_second * GAS_GWEI)
    data = dollars_a_day(figures.bytes_a_fill * rate * BYTE_GWEI)
    used = [f"{rate:,}", f"{figures.gas_a_fill:,.0f}", f"{figures.bytes_a_fill:.1f}"]
    tipped = [gas + data + dollars_a_day(figures.gas_a_second * tip) for tip in TIPS_GWEI]
    return used + [f"{one:,.0f}" for one in (gas, data, gas + data, *tipped)]


def main() -> None:
    """Measure and print."""
    quiet_logs.silence()
    print_table(
        f"Dollars a day at {ETH_DOLLARS:,} an ETH, {GAS_GWEI} gwei a gas, {BYTE_GWEI} gwei a byte",
        (
            "fills a second",
            "gas a fill",
            "bytes a fill",
            "for gas",
            "for data",
            "together",
            *(f"with a tip of {tip}" for tip in TIPS_GWEI),
        ),
        [_row(int(rate)) for rate in sys.argv[1:] or _SECONDS],
    )
