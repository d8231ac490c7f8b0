"""What traders do with polymarket-client: URL, the key files of two accounts, a market."""

# mypy: disable-error-code="import-not-found"

import asyncio
import dataclasses
import sys
import time
from collections.abc import AsyncIterator
from decimal import Decimal
from pathlib import Path
from typing import Any

from eth_account import Account
from polymarket import AsyncPublicClient, AsyncSecureClient, PriceRequest, RequestRejectedError
from polymarket._internal.environment import PRODUCTION_CONFIG, create_environment
from polymarket.streams import MarketSpec, UserSpec

URL, ALICE, BOB, MARKET = sys.argv[1:]
SOCKETS = URL.replace("http", "ws", 1)


def environment(login: str = "") -> Any:
    """Return settings in which every address is that of this server."""
    urls = {one: f"{URL}/missing" for one in PRODUCTION_CONFIG.__slots__ if one.endswith("_url")}
    urls |= {
        "clob_url": URL,
        "gamma_url": f"{URL}/gamma",
        "data_url": f"{URL}/data-api".replace("://", f"://{login}"),
        "clob_market_ws_url": f"{SOCKETS}/ws/market",
        "clob_user_ws_url": f"{SOCKETS}/ws/user",
    }
    config = dataclasses.replace(PRODUCTION_CONFIG, chain_id=80002, **urls)
    return create_environment(name="quorumbook", config=config)


async def trader(file: str) -> Any:
    """Return a client that can read its positions."""
    key = Path(file).read_text().strip()
    wallet = {"private_key": key, "wallet": Account.from_key(key).address}
    async with await AsyncSecureClient.create(**wallet, environment=environment()) as first:
        keys = first.credentials
    private = environment(f"{keys.key}:{keys.passphrase}@")
    return await AsyncSecureClient.create(**wallet, environment=private, credentials=keys)


async def items(pages: Any) -> list[Any]:
    """Return the items of all pages."""
    return [one async for one in pages.iter_items()]


async def event_of(events: AsyncIterator[Any], kind: str) -> Any:
    """Return the content of the next event of a kind."""
    async for event in events:
        if event.type == kind:
            return event.payload
    raise AssertionError(kind)


async def find(public: Any) -> Any:
    """Look the market up in every way, and return it."""
    markets = await items(public.list_markets(page_size=2))
    assert len({one.id for one in markets}) == len(markets)
    (market,) = [one for one in markets if one.condition_id == MARKET]
    assert [one.id for one in await items(public.list_markets(condition_ids=MARKET))] == [market.id]
    assert (await public.get_market(slug=market.slug)).id == market.id
    assert (await public.get_market(id=market.id, include_tag=True)).state.accepting_orders
    (event,) = await items(public.list_events(ids=int(market.events[0].id), order="volume"))
    assert market.id in {one.id for one in event.markets}
    assert event.id in {one.id for one in await items(public.list_events(page_size=1))}
    assert (await public.get_event(slug=event.slug)).title == "Weather"
    assert await public.get_event_tags(event.id) == await public.get_market_tags(market.id)
    await items(public.list_tags())
    (found,) = (await public.search(q="weather unified").first_page()).items
    assert [one.id for one in found.events] == [event.id]
    tokens = await public.get_token_references(condition_ids=MARKET)
    assert tokens[0].asset_id == market.outcomes.yes.token_id
    return market


async def trade(alice: Any, bob: Any, yes: str, no: str) -> Any:
    """Make one trade while both channels are open, and return the order that rests."""
    specs = [MarketSpec(asset_ids=[yes], custom_feature_enabled=True), UserSpec(markets=[MARKET])]
    async with await alice.subscribe(specs[0]) as book, await alice.subscribe(specs[1]) as own:
        await event_of(book, "book")
        subscribing = asyncio.create_task(event_of(own, "order"))
        while not subscribing.done():  # The client does not wait for this subscription.
            low = await alice.place_limit_order(asset_id=no, price="0.01", size=1, side="BUY")
            await alice.cancel_order(order_id=low.order_id)
        expiration = int(time.time()) + 3_600
        bid = await alice.place_limit_order(
            asset_id=yes, price="0.6", size=10, side="BUY", expiration=expiration
        )
        while (await event_of(book, "best_bid_ask")).best_bid != Decimal("0.6"):
            continue
        assert await bob.estimate_market_price(asset_id=no, side="BUY", amount=2) == Decimal("0.4")
        bought = await bob.place_market_order(asset_id=no, side="BUY", amount=2)
        assert (bought.status, bought.taking_amount) == ("matched", 5)
        assert (await event_of(book, "last_trade_price")).size == 5
        fill = await event_of(own, "trade")
        assert (fill.taker_order_id, fill.asset_id, fill.side) == (bought.order_id, no, "BUY")
        order = await event_of(own, "order")
        assert (order.order_type, order.associate_trades) == ("GTD", (fill.id,))
    return bid


async def read_prices(public: Any, market: Any, yes: str, no: str) -> None:
    """Read what everybody can see after the trade."""
    assert (await public.get_order_book(asset_id=yes)).bids[-1].size == 5
    assert len(await public.get_order_books(asset_ids=[yes, no])) == 2
    assert (await public.get_last_trade_price(asset_id=no)).price == Decimal("0.4")
    assert await public.get_midpoints(asset_ids=[yes]) == {yes: Decimal("0.8")}
    assert await public.get_spread(asset_id=yes) == Decimal("0.4")
    prices = await public.get_prices(requests=[PriceRequest(yes, "BUY")])
    assert prices[yes]["BUY"] == await public.get_price(asset_id=yes, side="BUY")
    (taken,) = await items(public.list_trades(condition_id=MARKET))
    assert (taken.asset_id, taken.side, taken.size) == (no, "BUY", 5)
    assert (
        len(await items(public.list_trades(condition_id=MARKET, taker_only=False, page_size=1)))
        == 2
    )
    for period in ({"interval": "max"}, {"as_of": int(time.time())}):
        points = await items(public.list_price_history(asset_id=yes, **period))
        assert {one.price for one in points} == {Decimal("0.6")}
    assert (await public.get_open_interests(condition_ids=MARKET))[0].value == 5
    volume = await public.get_event_live_volume(event_ids=int(market.events[0].id))
    assert [one.taker_volume for one in volume.markets if one.condition_id == MARKET] == [5]


async def read_account(alice: Any, yes: str, bid: Any) -> None:
    """Read what the maker can see after the trade."""
    (held,) = await items(alice.list_positions())
    assert (held.asset_id, held.current_size, held.avg_price) == (yes, 5, Decimal("0.6"))
    assert (await alice.get_portfolio_value()).value == held.current_value
    assert [one.type for one in await items(alice.list_activity(page_size=1))] == [
        "TRADE",
        "DEPOSIT",
    ]
    assert [one.asset_id for one in await items(alice.list_trades(taker_only=False))] == [yes]
    (fill,) = await items(alice.list_account_trades(market=MARKET))
    assert fill.maker_orders[0].order_id == bid.order_id
    (resting,) = await items(alice.list_open_orders(market=MARKET, asset_id=yes))
    assert resting == await alice.get_order(order_id=bid.order_id)
    assert (await alice.get_balance_allowance(asset_type="COLLATERAL")).balance == 997_000_000
    assert not await alice.get_closed_only_mode()
    assert alice.credentials.key in await alice.fetch_api_keys()


async def reject_and_cancel(alice: Any, yes: str, bid: Any) -> None:
    """Rejections have the codes that the client knows."""
    terms = {"asset_id": yes, "side": "BUY"}
    orders = [
        await alice.create_limit_order(**terms, price="0.5", size=10_000),
        await alice.create_market_order(**terms, amount=1, max_price="0.5", order_type="FOK"),
        await alice.create_market_order(**terms, amount=1, max_price="0.5", order_type="FAK"),
    ]
    codes = [one.code for one in await alice.post_orders(orders)]
    assert codes == ["not_enough_balance", "fok_not_filled", "fak_not_filled"], codes
    canceled = await alice.cancel_market_orders(market=MARKET, asset_id=yes)
    assert canceled.canceled == (bid.order_id,)
    assert (await alice.cancel_orders(order_ids=[bid.order_id])).not_canceled
    assert not (await alice.cancel_all()).canceled


async def main() -> None:
    """Use every call that the exchange serves."""
    async with (
        asyncio.timeout(120),
        AsyncPublicClient(environment=environment()) as public,
        await trader(ALICE) as alice,
        await trader(BOB) as bob,
    ):
        market = await find(public)
        yes, no = market.outcomes.yes.token_id, market.outcomes.no.token_id
        assert await public.get_last_trade_price(asset_id=yes) is None
        assert await public.get_last_trade_prices(asset_ids=[yes]) == ()
        bid = await trade(alice, bob, yes, no)
        await read_account(alice, yes, bid)
        await read_prices(public, market, yes, no)
        await reject_and_cancel(alice, yes, bid)
        try:
            await items(bob.list_positions(user=alice.wallet))
        except RequestRejectedError:
            return
        raise AssertionError


asyncio.run(main())
