"""One set of client tests, for the exchange in one process and for the reference exchange."""

import asyncio
from contextlib import aclosing
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from itertools import count
from typing import Any, NamedTuple

import pytest

from quorumbook import ApiError, Quote, WebClient, create_api_key, usdc
from quorumbook.testing import Exchange
from tests.support.reference.exchange import reference_exchange

CASH, BUDGET = 1_000, 500
TITLES = [f"Rain on day {number}" for number in range(1, 13)]
DELAYED = "A late goal"
COLUMNS = {"fees": "2%", "min_shares": "5", "closes": "in 30d"}


class Site(NamedTuple):
    """Two users, and markets that no test has used."""

    run: Any
    urls: list[str]
    keys: list[str]
    titles: Any


def in_one_process(file):
    async def prepare():
        await exchange.import_markets(file)
        return [await exchange.add_user(CASH, budget=BUDGET) for _ in range(2)]

    with Exchange() as exchange:
        users = exchange.run(prepare())
        urls, keys = [user.url for user in users], [user.key for user in users]
        yield Site(exchange.run, urls, keys, iter(TITLES))


def launched(file):
    with reference_exchange(file.parent / "exchange") as exchange:
        exchange.import_markets(file)
        wallets = exchange.add_traders(["alice", "bob"], usdc(CASH))
        keys = [asyncio.run(create_api_key(exchange.url, wallet, BUDGET)) for wallet in wallets]
        yield Site(asyncio.run, [exchange.url] * 2, keys, iter(TITLES))


_LAUNCHED = [pytest.mark.slow, pytest.mark.integration, pytest.mark.xdist_group("same as launched")]


@pytest.fixture(scope="module", params=[in_one_process, pytest.param(launched, marks=_LAUNCHED)])
def site(request, tmp_path_factory):
    file = tmp_path_factory.mktemp("same") / "markets.csv"
    terms = ",".join(COLUMNS.values())
    rows = [f"{title},{title},{terms},0s" for title in TITLES] + [f"Goals,{DELAYED},{terms},1s"]
    file.write_text("\n".join([f"event,market,{','.join(COLUMNS)},taker_delay", *rows, ""]))
    yield from request.param(file)


def on_both(test):
    """Call an async test with two clients and a new market."""

    async def with_clients(site):
        alice, bob = map(WebClient, site.urls, site.keys, strict=True)
        async with alice, bob:
            try:
                await test(alice, bob, (await alice.market(next(site.titles))).id)
            finally:
                await asyncio.gather(alice.cancel_all(), bob.cancel_all())

    return lambda site: site.run(with_clients(site))


async def eventually(read, is_wanted=bool):
    for attempt in count():
        if is_wanted(found := await read()):
            return found
        assert attempt < 600, found
        await asyncio.sleep(0.1)
    raise AssertionError


async def code_of(call):
    with pytest.raises(ApiError) as failure:
        await call
    assert failure.value.status == "rejected"
    return failure.value.code


@on_both
async def test_taker_pays_the_fee_and_both_see_the_fill(alice, bob, market):
    cash = (await bob.balances()).cash
    await alice.place(market, "buy", "yes", "0.40", 20)

    taken = await bob.place(market, "buy", "no", "0.65", 10)

    assert (taken.filled, taken.average_price) == (10, Decimal("0.6"))
    assert taken.fee == Decimal("0.048")
    assert (await bob.balances()).cash == cash - Decimal("6.048")
    (fill,) = await eventually(lambda: alice.fills(market))
    assert (fill.price, fill.shares, fill.fee, fill.liquidity) == (Decimal("0.4"), 10, 0, "maker")


@on_both
async def test_yes_and_no_are_netted(alice, bob, market):
    cash = (await alice.balances()).cash
    for outcome, other in (("yes", "no"), ("no", "yes")):
        await alice.place(market, "buy", outcome, "0.45", 10)
        await bob.place(market, "buy", other, "0.55", 10)

    assert [held for held in await alice.positions() if held.market == market] == []
    assert (await alice.balances()).cash == cash + 1


@on_both
async def test_rules_reject_orders_with_the_same_codes(alice, bob, market):
    await bob.place(market, "buy", "no", "0.50", 10)

    assert await code_of(alice.place(market, "buy", "yes", "0.405", 10)) == "price_off_tick"
    assert await code_of(alice.place(market, "buy", "yes", "0.40", 4)) == "size_below_minimum"
    assert await code_of(alice.place(market, "sell", "yes", "0.60", 10)) == "insufficient_shares"
    assert await code_of(alice.quote([Quote(market, "buy", "yes", "0.50", 10)])) == "would_cross"
    killed = alice.place(market, "buy", "yes", "0.50", 20, time_in_force="fok")
    assert await code_of(killed) == "cannot_fill"
    assert "agent" in await code_of(alice.place(market, "buy", "yes", "0.40", 1_500))
    assert await code_of(alice.cancel(10**9)) == "unknown_order"


@on_both
async def test_smaller_order_keeps_its_place_and_a_larger_one_loses_it(alice, bob, market):
    first = await alice.place(market, "buy", "yes", "0.30", 20)
    await bob.place(market, "buy", "yes", "0.30", 10)

    async def ahead_of_bob():
        return (await bob.queue_positions(market))[0].ahead

    await alice.amend(first.order_id, shares=15)
    await eventually(ahead_of_bob, lambda shares: shares == 15)
    await alice.amend(first.order_id, shares=25)
    await eventually(ahead_of_bob, lambda shares: shares == 0)


@on_both
async def test_repeated_order_runs_once(alice, bob, market):
    first, second = [
        await alice.place(market, "buy", "yes", "0.30", 10, idempotency_key=f"once-{market}")
        for _ in range(2)
    ]

    assert first.order_id == second.order_id
    assert len(await alice.orders(market)) == 1
    assert await bob.orders(market) == []


@on_both
async def test_streams_show_the_book_and_the_fill(alice, bob, market):
    async with aclosing(alice.watch_account()) as events, aclosing(bob.watch_book(market)) as books:
        await anext(events)
        assert (await anext(books)).bids == []
        await alice.place(market, "buy", "yes", "0.30", 10)
        assert [(level.price, level.shares) for level in (await anext(books)).bids] == [
            (Decimal("0.3"), 10)
        ]
        await bob.place(market, "buy", "no", "0.70", 10)
        kinds = []
        while len(kinds) < 2:
            kinds += [event.kind for event in (await anext(events)).events]

    assert kinds[:2] == ["order_opened", "order_filled"]


@on_both
async def test_taker_waits_for_the_delay(alice, bob, market):
    del market
    await alice.place(DELAYED, "buy", "yes", "0.40", 10)
    before = datetime.now(UTC)

    taken = await bob.place(DELAYED, "buy", "no", "0.60", 10)

    assert taken.filled == 10
    assert datetime.now(UTC) - before >= timedelta(seconds=0.9)


@on_both
async def test_order_expires(alice, bob, market):
    end = datetime.now(UTC) + timedelta(seconds=5)
    await alice.place(market, "buy", "yes", "0.30", 10, expires_at=end)

    await eventually(lambda: alice.orders(market), lambda orders: not orders)

    assert (await bob.place(market, "buy", "no", "0.70", 10, time_in_force="ioc")).filled == 0
    assert datetime.now(UTC) >= end - timedelta(seconds=0.5)


@on_both
async def test_group_cancels_its_other_orders_at_its_limit(alice, bob, market):
    await alice.limit_group(1, 10)
    await alice.quote(
        [Quote(market, "buy", "yes", price, 10, group=1) for price in ("0.30", "0.29")]
    )

    assert (await bob.place(market, "buy", "no", "0.71", 20, time_in_force="ioc")).filled == 10
    await eventually(lambda: alice.orders(market), lambda orders: not orders)
    late = alice.place(market, "buy", "yes", "0.30", 10, group=1)
    assert await code_of(late) == "order_group_triggered"
