"""The house counts each open parlay once, for its owner and for its undecided legs."""

from quorumbook.cluster.runtime.catalogue.parlay_prices import Bet, Held, Leg
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from tests.support.markets import USDC

YES_1, NO_2, YES_3 = Leg(1, is_yes=True), Leg(2, is_yes=False), Leg(3, is_yes=True)
FIRST = Bet((YES_1, NO_2), 2_500, 4_000)
"""10 USDC pay 40."""
SECOND = Bet((YES_1, YES_3), 5_000, 1_000)
"""5 USDC pay 10."""


def with_both() -> Exposure:
    exposure = Exposure()
    exposure.add(11, 7, FIRST)
    exposure.add(12, 7, SECOND)
    return exposure


def legs_of(exposure: Exposure) -> list[int]:
    """Return the USDC that count in the three legs."""
    return [exposure.of_leg(one.market, is_yes=one.is_yes) // USDC for one in (YES_1, NO_2, YES_3)]


def test_parlays_add_up_by_owner_and_by_leg() -> None:
    exposure = with_both()

    assert (len(exposure), 11 in exposure, 13 in exposure) == (2, True, False)
    assert (exposure.payout, exposure.stakes) == (50 * USDC, 15 * USDC)
    assert (exposure.of_owner(7), exposure.of_owner(8)) == (Held(50 * USDC, 2), Held())
    assert (legs_of(exposure), exposure.largest_leg()) == ([50, 40, 10], 50 * USDC)


def test_parlay_that_is_added_again_counts_once_and_without_its_decided_legs() -> None:
    exposure = with_both()

    exposure.add(11, 7, FIRST._replace(legs=(YES_1._replace(is_final=True), NO_2)))

    assert (exposure.of_owner(7), legs_of(exposure)) == (Held(50 * USDC, 2), [10, 40, 10])


def test_ended_parlays_leave_nothing_behind() -> None:
    exposure = with_both()
    exposure.remove(11)
    assert (exposure.of_owner(7), legs_of(exposure)) == (Held(10 * USDC, 1), [10, 0, 10])

    exposure.clear()

    assert (exposure.payout, exposure.stakes, exposure.largest_leg()) == (0, 0, 0)
    # A Counter equals an empty one even if it keeps its keys with 0, so compare the sizes.
    assert [len(one) for one in vars(exposure).values() if isinstance(one, dict)] == [0] * 5


def test_legs_of_a_cash_out_count_until_their_markets_end() -> None:
    exposure = with_both()
    exposure.remove(11)

    exposure.keep_legs(FIRST)
    assert legs_of(exposure) == [50, 40, 10]
    exposure.forget_legs_outside({2, 3})
    assert legs_of(exposure) == [10, 40, 10]


def test_parlays_that_the_nodes_no_longer_have_count_as_won_by_their_bettors() -> None:
    assert with_both().most_lost_on_others({12}) == 30 * USDC
