"""What traders do with ccxt: URL, the key files of two accounts, a market."""

# mypy: disable-error-code="import-not-found"

import asyncio
import sys
from pathlib import Path
from typing import Any

import ccxt.prediction as ccxt

URL, ALICE, BOB, MARKET = sys.argv[1:]


def trader(file: str) -> Any:
    """Return a client."""
    key = Path(file).read_text().strip()
    client = ccxt.polymarket(
        {
            "privateKey": key,
            "enableRateLimit": False,
            "options": {"chainId": 80002, "signatureType": 0},
            "urls": {
                "api": {
                    "clob": URL,
                    "gamma": f"{URL}/gamma",
                    "data": f"{URL}/data-api",
                    "ws": f"{URL}/ws/market".replace("http", "ws", 1),
                    "wsUser": f"{URL}/ws/user".replace("http", "ws", 1),
                    **dict.fromkeys(("relayer", "perps", "rpc"), f"{URL}/missing"),
                }
            },
        }
    )
    client.walletAddress = client.eth_get_address_from_private_key(key)
    return client


async def trade(alice: Any, bob: Any) -> None:
    """Trade."""
    markets = await alice.load_markets()
    (market,) = [one for one in markets.values() if one["id"] == MARKET]
    yes, no = (one["outcome"] for one in market["outcomes"])
    assert (await alice.fetch_status())["status"] == "ok"
    events = await alice.fetch_events({"query": "weather"})
    assert [one["title"] for one in events] == ["Weather"]

    for sort in ("liquidity", "newest"):
        assert await alice.fetch_markets({"sort": sort})
        assert await alice.fetch_events({"query": "weather", "sort": sort})
    await alice.fetch_markets({"status": "closed"})

    book = await alice.watch_order_book(yes)
    assert (book["bids"], book["asks"]) == ([], [])
    subscribing = asyncio.create_task(alice.watch_orders())
    while not subscribing.done():  # There is no other answer to this subscription.
        low = await alice.create_order(no, "limit", "buy", 1, 0.01)
        await alice.cancel_order(low["id"])
    bid = await alice.create_order(yes, "limit", "buy", 10, 0.62)
    assert bid["status"] == "open", bid
    while alice.orderbooks[yes]["bids"] != [[0.62, 10.0]]:
        await asyncio.sleep(0.01)
    while not (seen := [one for one in alice.orders if one["id"] == bid["id"]]):
        await asyncio.sleep(0.01)
    assert (seen[0]["status"], seen[0]["amount"]) == ("open", 10)
    (resting,) = await alice.fetch_open_orders(yes)
    assert (resting["id"], resting["price"], resting["amount"]) == (bid["id"], 0.62, 10)
    assert (await alice.fetch_ticker(yes))["bid"] == 0.62

    trades = asyncio.gather(alice.watch_trades(yes), alice.watch_my_trades())
    bought = await bob.create_order(no, "market", "buy", 2, 0.38, {"cost": 2})
    assert bought["status"] == "closed", bought
    (public,), (own,) = await trades
    assert (public["price"], public["amount"], public["side"]) == (0.62, 5.26, "sell")
    # ccxt shows a maker the taker's order, as it does at Polymarket.
    assert (own["outcome"], own["price"], own["takerOrMaker"]) == (no, 0.38, "maker")
    assert [one["amount"] for one in await alice.fetch_order_trades(bid["id"])] == [5.26]
    (taken,) = await bob.fetch_my_trades()
    assert (taken["order"], taken["amount"]) == (bought["id"], 5.26)
    assert (await bob.fetch_balance())["USDC"]["total"] == 998.0012
    assert [one["amount"] for one in await bob.fetch_trades(no)] == [5.26]
    assert (await bob.fetch_open_interest(yes))["openInterestValue"] == 5.26
    assert [one[4] for one in await bob.fetch_ohlcv(yes)] == [0.62]

    creds = await bob.create_or_derive_api_key()
    bob.headers = {"POLY_API_KEY": creds["apiKey"], "POLY_PASSPHRASE": creds["passphrase"]}
    (held,) = await bob.fetch_positions()
    assert (held["outcome"], held["contracts"], held["entryPrice"]) == (no, 5.26, 0.38)

    assert (await alice.fetch_order(bid["id"]))["filled"] == 5.26
    assert (await alice.cancel_order(bid["id"]))["status"] == "canceled"
    assert await alice.cancel_all_orders() == []
    try:
        await alice.create_order(yes, "limit", "buy", 10_000, 0.62)
    except ccxt.InsufficientFunds:
        return
    raise AssertionError


async def main() -> None:
    """Trade, and close the connections."""
    alice, bob = trader(ALICE), trader(BOB)
    try:
        await trade(alice, bob)
    finally:
        await alice.close()
        await bob.close()


asyncio.run(main())
