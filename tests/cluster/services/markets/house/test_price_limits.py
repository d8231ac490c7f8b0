"""Each limit of the house's prices holds exactly: the last bet that fits is taken."""

from collections.abc import Callable
from typing import Any

import pytest

from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer, OfferedLeg
from quorumbook.cluster.runtime.catalogue.parlay_prices import (
    Bet,
    Held,
    Leg,
    ParlayRefusedError,
    Reason,
    cash_out_price,
    check_bet,
    lots_for,
    quote_bet,
)
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.house.offers import offered_leg
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from tests.support.markets import USDC

NOW = 50
TERMS = HouseTerms(2, 500 * USDC, 1_000 * USDC, 50, 5_000 * USDC, 10, 100)


def offer(price: int = 50, terms: HouseTerms = TERMS, **changes: Any) -> Offer:
    """Return an offer of nine markets. YES costs and sells at `price`, and NO is not offered."""
    row = OfferedLeg(0, "", 0)._replace(
        yes_price=price, yes_bid=price, yes_room=900 * USDC, expires_ns=100
    )
    rows = {one: row._replace(market=one, match=one, **changes) for one in range(1, 10)}
    return Offer(terms, rows)


def legs(count: int = 2, price: int = 50) -> tuple[Leg, ...]:
    return tuple(Leg(market, is_yes=True, price=price) for market in range(1, count + 1))


def refusal(call: Callable[..., object], *arguments: object) -> tuple[Reason, int, int] | None:
    """Return the reason, the market and the payout that is left, or None if nothing is refused."""
    try:
        call(*arguments)
    except ParlayRefusedError as error:
        return error.reason, error.market, error.most
    return None


@pytest.mark.parametrize(
    ("bet", "expected"),
    [
        (Bet(legs(1), 5_000, 200), (Reason.LEG_COUNT, 0, 0)),
        (Bet(legs(8), 5_000, 200), None),
        (Bet(legs(9), 5_000, 200), (Reason.LEG_COUNT, 0, 0)),
        (Bet(legs(), 49, 30_000), (Reason.ODDS_TOO_LONG, 0, 0)),
        (Bet(legs(), 50, 30_000), None),
        (Bet(legs(), 5_000, 199), (Reason.STAKE_TOO_SMALL, 0, 0)),
        (Bet(legs(), 5_000, 50_000), None),
        (Bet(legs(), 5_000, 50_001), (Reason.BET_LIMIT, 0, 500 * USDC)),
    ],
)
def test_limits_of_one_bet(bet: Bet, expected: object) -> None:
    assert refusal(check_bet, offer(), bet, NOW) == expected


@pytest.mark.parametrize(("payout", "left"), [(999, 1), (1_200, 0)])
def test_owner_learns_how_much_its_limit_leaves(payout: int, left: int) -> None:
    found = refusal(check_bet, offer(), Bet(legs(), 5_000, 200), NOW, Held(payout * USDC, 1))

    assert found == (Reason.OWNER_LIMIT, 0, left * USDC)


@pytest.mark.parametrize(
    "reserve", [{"reserved_room": 900 * USDC}, {"reserved_cash": 5_000 * USDC}]
)
def test_reserves_are_for_prices_from_a_tenth_up(reserve: dict[str, int]) -> None:
    full = offer(terms=TERMS._replace(**reserve))

    assert refusal(check_bet, full, Bet(legs(), 1_000, 2_000), NOW) is None
    assert refusal(check_bet, full, Bet(legs(), 999, 2_000), NOW) is not None


def test_last_place_and_last_cash_are_used() -> None:
    last, bet = TERMS._replace(places=1, cash=USDC), Bet(legs(), 5_000, 200)

    assert refusal(check_bet, offer(terms=last), bet, NOW) is None
    assert refusal(check_bet, offer(terms=last), bet._replace(lots=201), NOW) is not None


@pytest.mark.parametrize(
    ("changed", "reason"),
    [
        (offer(1), None),
        (offer(0), Reason.NOT_OFFERED),
        (offer(10_000), Reason.NOT_OFFERED),
        (offer(starts_ns=1), Reason.STARTED),
        (offer(starts_ns=NOW + 1), None),
    ],
)
def test_leg_needs_a_price_and_a_start_in_the_future(changed: Offer, reason: Reason | None) -> None:
    assert refusal(check_bet, changed, Bet(legs(), 5_000, 200), NOW) == (reason and (reason, 1, 0))


def test_quote_keeps_the_bettors_limit_and_says_first_that_the_house_is_off() -> None:
    assert refusal(quote_bet, offer(5_000), legs(price=4_999), USDC, NOW) == (
        Reason.PRICE_CHANGED,
        1,
        0,
    )
    assert refusal(quote_bet, Offer(), legs(), USDC, NOW) == (Reason.OFF, 0, 0)
    assert refusal(cash_out_price, Offer(), legs(), NOW) == (Reason.OFF, 0, 0)


def test_only_a_sufficient_stake_is_rounded_up_to_the_least_one() -> None:
    assert [lots_for(stake, 3_000) for stake in (0, USDC - 1, USDC)] == [0, 333, 334]


def test_cash_out_stays_between_the_lowest_and_the_highest_price() -> None:
    won = [one._replace(is_final=True) for one in legs(price=10_000)]

    assert refusal(cash_out_price, offer(99), legs(), NOW) == (Reason.WORTHLESS, 0, 0)
    assert cash_out_price(offer(100), legs(), NOW) == 1
    assert cash_out_price(offer(), won, NOW) == 9_999


def test_cash_out_adds_what_a_draw_would_pay() -> None:
    price = cash_out_price(offer(4_000, tie_bid=2_001), legs(price=5_000), NOW)

    assert repr(price) == "2500", "each leg is worth 0.40, and 0.20 of its price"


def test_message_names_the_leg_or_the_whole_parlay() -> None:
    messages = [str(ParlayRefusedError(Reason.PRICE_CHANGED, market)) for market in (0, 3)]

    assert messages == [f"the price of {one} has changed" for one in ("the parlay", "market 3")]


def row(price: int, tie: int = 0, half_width: int = 0, used: int = 0) -> OfferedLeg:
    """Return the row of a fair value, with a margin of 4% and a limit of 1,000 USDC.

    YES has used so much of that limit, and NO twice as much.
    """
    fair = FairValue(price, 400, is_live=False, until_ns=100, tie=tie)
    exposure = Exposure()
    exposure.add(1, 1, Bet((Leg(1, is_yes=True),), 1, 100 * used))
    exposure.add(2, 1, Bet((Leg(1, is_yes=False),), 1, 200 * used))
    settings = parlay_settings({"cash": 1, "leg_payout": 1_000})
    return offered_leg(LegValue(1, "", 1, 200, fair, 400, half_width), settings, exposure)


def test_row_leaves_the_draw_out_and_rounds_for_the_house() -> None:
    found = row(6_000, tie=2_001, half_width=100)

    assert repr((found.yes_price, found.no_price)) == "(6631, 4030)"
    assert repr((found.yes_bid, found.no_bid, found.tie_bid)) == "(4711, 2787, 1924)"


def test_row_has_no_negative_bid_or_room_and_no_price_for_a_side_without_a_chance() -> None:
    assert (row(50, half_width=100).yes_bid, row(9_950, half_width=100).no_bid) == (0, 0)
    assert (row(5_000, used=1).yes_room, row(5_000, used=1).no_room) == (999 * USDC, 998 * USDC)
    assert (row(5_000, used=1_001).yes_room, row(5_000, used=1_001).no_room) == (0, 0)
    assert [row(price, tie=200).yes_price for price in (99, 100, 101)] == [0, 0, 2]
    assert row(9_899).yes_price == 9_900
