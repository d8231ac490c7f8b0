"""The house's prices leave it a margin, and each refusal names its cause."""

from fractions import Fraction
from math import prod

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorumbook.cluster.runtime.catalogue.parlay_legs import HouseTerms, Offer, OfferedLeg
from quorumbook.cluster.runtime.catalogue.parlay_prices import (
    Bet,
    Held,
    Leg,
    ParlayRefusedError,
    Reason,
    cash_out_price,
    check_bet,
    price_of,
    quote_bet,
)
from quorumbook.cluster.services.markets.maker.house.exposure import Exposure
from quorumbook.cluster.services.markets.maker.house.offers import offered_leg
from quorumbook.cluster.services.markets.maker.leg_values import LegValue
from quorumbook.cluster.services.markets.model import MarketsFileError
from quorumbook.cluster.services.markets.sports.odds_board import FairValue
from quorumbook.cluster.services.markets.sports.parlay_settings import parlay_settings
from tests.support.league import ODDS, SOURCE
from tests.support.markets import USDC, file_of

NOW = 50
TERMS = HouseTerms(2, 500 * USDC, 1_000 * USDC, 50, 5_000 * USDC, 10, 100)
LEGS = [Leg(1, is_yes=True), Leg(2, is_yes=False)]


def row(market: int, price: int = 5_000, spread: int = 400, tie: int = 0) -> OfferedLeg:
    fair = FairValue(price, spread, is_live=False, until_ns=100, tie=tie)
    value = LegValue(market, "", market, 200, fair, 400)
    return offered_leg(value, parlay_settings({"cash": 1}), Exposure())


def test_ten_usdc_pay_by_the_product_of_the_prices() -> None:
    offer = Offer(TERMS, {1: row(1), 2: row(2, 2_000)})
    bet = quote_bet(offer, LEGS[::-1], 10 * USDC, NOW)
    assert [one.price for one in bet.legs] == [5_200, 8_320]
    assert (bet.price, bet.stake, bet.payout) == (4_327, 9_999_697, 23_110_000)
    assert quote_bet(offer, LEGS, USDC, NOW).stake == 1_003_864
    assert cash_out_price(offer, bet.legs, NOW) == 3_697


def test_margin_grows_with_the_spread_and_no_leg_costs_less_than_its_worth() -> None:
    assert [row(1, spread=one).yes_price for one in (400, 800, 1_200)] == [5_200, 5_400, 5_600]
    assert [row(1, one).yes_price for one in (0, 9_800, 9_900, 10_000)] == [0, 9_900, 0, 0]


@pytest.mark.parametrize(
    ("second", "reason"),
    [
        (row(3), Reason.NOT_OFFERED),
        (row(2, 50), Reason.NOT_OFFERED),
        (row(2)._replace(expires_ns=NOW), Reason.STALE),
        (row(2)._replace(starts_ns=NOW), Reason.STARTED),
        (row(2)._replace(match=1), Reason.SAME_MATCH),
        (row(2, 4_999), Reason.PRICE_CHANGED),
        (row(2)._replace(no_room=36 * USDC), Reason.LEG_LIMIT),
    ],
)
def test_refusal_names_the_leg(second: OfferedLeg, reason: Reason) -> None:
    bet = quote_bet(Offer(TERMS, {1: row(1), 2: row(2)}), LEGS, 10 * USDC, NOW)
    with pytest.raises(ParlayRefusedError, match="market 2") as refused:
        check_bet(Offer(TERMS, {1: row(1), second.market: second}), bet, NOW)
    assert (refused.value.reason, refused.value.market) == (reason, 2)


@pytest.mark.parametrize(
    ("terms", "price", "held", "reason"),
    [
        (None, 5_000, Held(), Reason.OFF),
        (TERMS._replace(expires_ns=NOW), 5_000, Held(), Reason.OFF),
        (TERMS, 80, Held(), Reason.ODDS_TOO_LONG),
        (TERMS, 300, Held(), Reason.BET_LIMIT),
        (TERMS, 5_000, Held(970 * USDC, 1), Reason.OWNER_LIMIT),
        (TERMS, 5_000, Held(1, 50), Reason.OWNER_PARLAYS),
        (TERMS._replace(cash=26 * USDC), 5_000, Held(), Reason.HOUSE_FULL),
        (TERMS._replace(reserved_room=2_400 * USDC), 1_000, Held(), Reason.LEG_LIMIT),
        (TERMS._replace(reserved_cash=4_900 * USDC), 1_000, Held(), Reason.HOUSE_FULL),
        (TERMS._replace(places=0), 5_000, Held(), Reason.HOUSE_FULL),
    ],
)
def test_limits_of_the_whole_bet(
    terms: HouseTerms | None, price: int, held: Held, reason: Reason
) -> None:
    with pytest.raises(ParlayRefusedError) as refused:
        quote_bet(Offer(terms, {1: row(1, price), 2: row(2)}), LEGS, 10 * USDC, NOW, held)
    assert refused.value.reason is reason


def test_outsider_whose_odds_go_to_a_half_is_not_bought_back_at_that_price() -> None:
    legs = [Leg(1, is_yes=True, price=2_080), Leg(2, is_yes=True, price=10_000, is_final=True)]
    assert cash_out_price(Offer(TERMS, {1: row(1)}), legs, NOW) == 3_080


def test_high_price_for_a_leg_that_may_drop_out_must_be_paid() -> None:
    legs = (Leg(1, is_yes=True, price=5_200), Leg(2, is_yes=True, price=9_999))
    with pytest.raises(ParlayRefusedError, match="has changed"):
        check_bet(Offer(TERMS, {1: row(1), 2: row(2)}), Bet(legs, 2_704, 1_000), NOW)


@given(
    st.lists(
        st.tuples(st.integers(200, 6_500), st.integers(0, 3_000), st.booleans()),
        min_size=2,
        max_size=8,
    )
)
def test_parlay_is_worth_less_than_its_price_and_more_than_its_cash_out(
    matches: list[tuple[int, int, bool]],
) -> None:
    """In these matches, a draw pays both sides, so it makes the leg drop out."""
    rows, legs, values = {}, [], []
    for market, (home, tie, is_yes) in enumerate(matches, 1):
        one = rows[market] = row(market, home + tie // 2, tie=tie)
        legs.append(Leg(market, is_yes, one.yes_price if is_yes else one.no_price))
        wins = home if is_yes else 10_000 - tie - home
        values.append((wins + Fraction(tie * legs[-1].price, 10_000)) / 10_000)
    worth = 10_000 * prod(values)
    assert worth < price_of(one.price for one in legs)
    assert worth < 2 or cash_out_price(Offer(TERMS, rows), legs, NOW) < worth


@pytest.mark.parametrize(
    ("odds", "table", "message"),
    [
        (ODDS, "", "`cash`: it is missing"),
        (ODDS, "cash = 5\nmargin = 0.04", "`margin`: write a percentage"),
        (ODDS, "cash = 5\nlimit = 1", "no key 'limit'"),
        (ODDS, "cash = 5\nbet_payout = 2000", "above `owner_payout`"),
        ("", "cash = 5", "parlays need"),
    ],
)
def test_mistake_in_a_markets_file_is_named(odds: str, table: str, message: str) -> None:
    with pytest.raises(MarketsFileError, match=message):
        file_of(f"{SOURCE}{odds}[parlays]\n{table}".replace("URL", "http://127.0.0.1:1"))
