"""The settlement benchmark still runs, and its documented costs are still true."""

from tests.benchmarks.crowds import PING_PONG
from tests.benchmarks.old_vault import cost_in_version_2, figures_of
from tests.benchmarks.settler_pace import Pace


def test_sustained_settlement_rate_is_bounded_by_the_tightest_limit() -> None:
    cost = cost_in_version_2(PING_PONG, 5_000)
    slow, fast = Pace(0.25, 0.25), Pace(10, 10)

    figures = figures_of(2, PING_PONG, cost, slow, one_dead=fast)

    assert 29_000 < figures.gas_per_fill < 34_000
    assert figures.limited_by == "settlers"
    assert figures.sustained == figures.limits["settlers"]
    assert figures.sustained_one_dead == figures.limits["chain"]
