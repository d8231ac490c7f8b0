"""Queries that read the engine's state page by page, with a cursor."""

import struct
from random import Random

import pytest

from quorumbook.client.record_types.records import parse_orders
from quorumbook.node.domain.records import ORDER_SIZE, POSITION_SIZE
from quorumbook.node.protocol import messages
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.engine.venue_driver import VenueDriver, address_of, key_of
from tests.support.node.parts import reads_of


def test_order_cursor_finds_the_next_order_and_skips_empty_positions() -> None:
    venue = VenueDriver()
    venue.execute(c.AccountOpen(address_of(1), key_of(1)))
    venue.execute(c.Deposit(1, 10**9, 1))
    venue.execute(c.EventCreate(exclusive=0))
    for market in (1, 2, 3):
        venue.execute(c.MarketCreate(1))
        venue.execute(c.MarketOpen(market))
        venue.execute(c.buy_yes(1, market, 100, 1, market))
    last = venue.execute(c.buy_yes(1, 3, 100, 1, 4)).result
    venue.execute(c.Cancel(1, 2, client_order_id=2))
    account = venue.venue.account(1)
    assert account is not None
    assert [account.place_with_orders(place) for place in (2, 1, 0, -1)] == [2, 0, 0, -1]
    bids = account.positions[3].bids
    found = [bids.behind(order_id) for order_id in (0, last - 1, last)]
    assert [None if one is None else one.id for one in found] == [last - 1, last, None]


@pytest.mark.parametrize(
    ("subject", "size", "market_at"),
    [(messages.POSITIONS, POSITION_SIZE, 12), (messages.OPEN_ORDERS, ORDER_SIZE, 20)],
)
def test_paged_read_misses_nothing_when_a_market_pays_out_between_pages(
    subject: int, size: int, market_at: int
) -> None:
    """The last position moves into the slot of a removed one, which may have been read already."""
    for answered in range(1, 5):
        for gone in range(1, 6):
            driver = VenueDriver()
            driver.execute(c.AccountOpen(address_of(1), key_of(1)))
            driver.execute(c.Deposit(1, 10**9, 1))
            for market in range(1, 6):
                driver.execute(c.EventCreate(exclusive=0))
                driver.execute(c.MarketCreate(market))
                driver.execute(c.MarketOpen(market))
                driver.execute(c.buy_yes(1, market, 100, 1, market))
            reads = reads_of(driver.venue)
            found, cursor, answers = set(), 0, 0
            while cursor or not answers:
                answer = reads.find(subject, 1, 0, cursor, size)
                assert answer is not None
                found |= {struct.unpack_from("<i", answer.records, market_at)[0]}
                cursor, answers = answer.cursor, answers + 1
                if answers == answered:
                    driver.execute(c.MarketClose(gone))
                    driver.execute(c.MarketResolve(gone, 0))
                    while driver.venue.work_pending:
                        driver.apply_records([])
            assert found | {gone} == set(range(1, 6))


def test_auction_scheduled_after_the_closing_time_is_not_reported() -> None:
    driver = VenueDriver()
    driver.execute(c.EventCreate(exclusive=0))
    driver.execute(c.MarketCreate(1))
    reads = reads_of(driver.venue)

    def timers() -> tuple[int, ...]:
        found = reads.find(messages.MARKET_TIMERS, 1, 0, 0, 100)
        assert found is not None
        return struct.unpack("<qq", found.records)

    assert timers() == (0, 0)
    at_ns = driver.venue.stamp_ns + 10**12
    driver.execute(life.AuctionCall(1, at_ns))
    assert timers() == (0, at_ns)
    driver.execute(life.MarketTimes(1, 0, at_ns - 1))
    assert timers() == (0, 0)
    assert reads.find(messages.MARKET_TIMERS, 2, 0, 0, 100) is None


@pytest.mark.parametrize("market", [0, 2, 9])
def test_pages_of_newest_orders_have_each_order_once_while_others_are_cancelled(
    market: int,
) -> None:
    driver, random = VenueDriver(), Random(market)
    driver.execute(c.AccountOpen(address_of(1), key_of(1)))
    driver.execute(c.Deposit(1, 10**9, 1))
    driver.execute(c.EventCreate(exclusive=0))
    for number in (1, 2, 3):
        driver.execute(c.MarketCreate(1))
        driver.execute(c.MarketOpen(number))
    markets = {}
    for name in range(1, 200):
        number, buy = random.randint(1, 3), random.choice([c.buy_yes, c.buy_no])
        markets[driver.execute(buy(1, number, 100, 1, name)).result] = number
    reads, found, cursor = reads_of(driver.venue), list[int](), 0
    while True:
        answer = reads.find(messages.NEWEST_ORDERS, 1, 7 << 32 | market, cursor, 10_000)
        assert answer is not None
        page = [one.order_id for one in parse_orders(answer.records)]
        found, cursor = found + page, answer.cursor
        if not cursor:
            break
        assert len(page) == 7
        if random.random() < 0.5:  # The cursor then names an order that is gone.
            assert not driver.execute(c.Cancel(1, 0, order_id=cursor)).code
    assert found == [one for one in reversed(markets) if market in {0, markets[one]}]
    positions = reads.find(messages.POSITIONS, 1, market, 0, 10_000)
    assert positions is not None
    assert len(positions.records) == POSITION_SIZE * {0: 3, 2: 1, 9: 0}[market]
