"""The days that an account's ETH lasts."""

from quorumbook.cluster.runtime.chain.gas_reserve import DAY_GAS_LEAST, GasReserve


def test_days_follow_the_last_days_spending_also_across_a_refill() -> None:
    hour = 0
    reserve = GasReserve(lambda: 3_600 * hour)
    for hour, wei, days in ((0, 500, 500), (24, 400, 4), (25, 900, 9), (49, 850, 17)):  # noqa: B007
        reserve.note(wei, 0)
        assert reserve.days == days


def test_account_that_has_spent_nothing_still_needs_some_gas() -> None:
    reserve = GasReserve()
    reserve.note(20 * DAY_GAS_LEAST, 10)
    assert reserve.days == 2
