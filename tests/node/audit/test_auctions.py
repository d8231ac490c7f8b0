"""The audit of order books in a call auction."""

import pytest

from quorumbook.node.audit.canonical import read_state
from quorumbook.node.audit.conservation import check_conservation
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands.staff import EventHalt
from tests.support.engine.venue_driver import VenueDriver, address_of, genesis, key_of


@pytest.mark.parametrize("ending", [c.MarketClose(1), EventHalt(1)])
def test_audit_accepts_a_crossed_book_in_a_market_stopped_during_an_auction(ending) -> None:
    """The book stays crossed until a background job has cancelled its orders."""
    driver = VenueDriver(genesis(sweep_items_per_group=16))
    for number in (1, 2):
        driver.execute(c.AccountOpen(address_of(number), key_of(number)))
        driver.execute(c.Deposit(number, 10**9, number))
    driver.execute(c.EventCreate())
    driver.execute(c.MarketCreate(1))
    driver.execute(life.AuctionCall(1))
    for number in range(1, 11):
        driver.execute(c.buy_yes(1, 1, 6_000, 1, number))
        driver.execute(c.buy_no(2, 1, 6_000, 1, number))
    driver.execute(ending)
    state = read_state(driver.checkpoint().values.items())
    assert len(state.orders) == 4
    assert check_conservation(state).findings == []
