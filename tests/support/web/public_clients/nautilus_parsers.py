"""Reads the server with the parsers of nautilus_trader: URL, two key files, a market.

Its own clients are not started, because some of their addresses cannot be changed.
"""

# mypy: disable-error-code="import-not-found"

import asyncio
import json
import os
import sys
import time
from pathlib import Path
from typing import Any

import msgspec
from nautilus_trader.adapters.polymarket.common import gamma_markets
from nautilus_trader.adapters.polymarket.common.parsing import parse_polymarket_instrument
from nautilus_trader.adapters.polymarket.schemas.trade import PolymarketTradeReport
from nautilus_trader.adapters.polymarket.schemas.user import PolymarketOpenOrder
from nautilus_trader.adapters.polymarket.websocket.types import MARKET_WS_MESSAGE, USER_WS_MESSAGE
from nautilus_trader.core.nautilus_pyo3 import HttpClient
from nautilus_trader.model.enums import OrderSide, OrderStatus, TimeInForce
from nautilus_trader.model.identifiers import AccountId
from py_clob_client_v2 import ClobClient, OrderArgs, OrderMarketCancelParams, OrderType
from websockets.sync.client import connect

URL, ALICE, BOB, MARKET = sys.argv[1:]
SOCKETS = URL.replace("http", "ws", 1)
ACCOUNT = AccountId("POLYMARKET-001")


def trader(file: str) -> Any:
    """Return the client that nautilus_trader uses."""
    client = ClobClient(URL, chain_id=80002, key=Path(file).read_text().strip())
    client.set_api_creds(client.create_or_derive_api_key())
    return client


async def read_instruments() -> list[Any]:
    """Return YES and NO, found among as many condition IDs as it asks for at once."""
    names = [MARKET, *(f"0x{one + 10**6:064x}" for one in range(99))]
    filters = {"is_active": True, "condition_ids": names}
    (found,) = await gamma_markets.list_markets(HttpClient(), filters, f"{URL}/gamma")
    market = gamma_markets.normalize_gamma_market_to_clob_format(found)
    return [
        parse_polymarket_instrument(market, one["token_id"], one["outcome"])
        for one in market["tokens"]
    ]


async def read_positions(client: Any) -> Any:
    """Ask for positions as its execution client does."""
    url = URL.replace("://", f"://{client.creds.api_key}:{client.creds.api_passphrase}@")
    query = {"limit": "100", "offset": "0", "sizeThreshold": "0", "sortBy": "TOKENS"}
    query |= {"user": client.get_address(), "sortDirection": "DESC"}
    return json.loads((await HttpClient().get(f"{url}/data-api/positions", params=query)).body)


def fill_of(trade: Any, client: Any, instrument: Any) -> tuple[Any, float, float]:
    """Return side, price and size as nautilus_trader books them."""
    (order,) = trade.get_filled_user_order_ids(client.get_address(), client.creds.api_key)
    report = trade.parse_to_fill_report(ACCOUNT, instrument, None, 0, order)
    return report.order_side, float(report.last_px), float(report.last_qty)


def main() -> None:
    """Let alice buy YES from a mint, and sell it in a transfer, both as the maker."""
    alice, bob = trader(ALICE), trader(BOB)
    instrument, other = asyncio.run(read_instruments())
    yes, no, keys = str(instrument.raw_symbol), str(other.raw_symbol), alice.creds
    auth = {"apiKey": keys.api_key, "secret": keys.api_secret, "passphrase": keys.api_passphrase}
    with (
        connect(f"{SOCKETS}/ws/user", proxy=None) as user,
        connect(f"{SOCKETS}/ws/market", proxy=None) as public,
    ):
        public.send(json.dumps({"type": "market", "assets_ids": [yes]}))
        user.send(json.dumps({"type": "user", "auth": auth, "markets": [MARKET]}))
        user.send("PING")
        assert user.recv(30) == "PONG"
        messages = [public.recv(30)]
        bid = OrderArgs(yes, 0.4, 10, "BUY", expiration=int(time.time()) + 3_600)
        alice.create_and_post_order(bid, order_type=OrderType.GTD)
        placed = msgspec.json.decode(user.recv(30), type=USER_WS_MESSAGE)
        bob.create_and_post_order(OrderArgs(no, 0.6, 4, "BUY"))
        alice.create_and_post_order(OrderArgs(yes, 0.5, 1, "SELL"))
        bob.create_and_post_order(OrderArgs(yes, 0.5, 1, "BUY"))
        (resting,) = alice.get_open_orders()
        alice.cancel_market_orders(OrderMarketCancelParams(market=None, asset_id=yes))
        events = [msgspec.json.decode(user.recv(30), type=USER_WS_MESSAGE) for _ in range(8)]
        while json.loads(messages[-1])["event_type"] != "last_trade_price":
            messages.append(public.recv(30))
    for message in messages:
        msgspec.json.decode(message, type=MARKET_WS_MESSAGE)
    for order in (placed, events[-1], msgspec.convert(resting, PolymarketOpenOrder)):
        report = order.parse_to_order_status_report(ACCOUNT, instrument, None, 0)
        assert (report.time_in_force, report.expire_time is None) == (TimeInForce.GTD, False)
        assert (report.order_status == OrderStatus.CANCELED) is (order is events[-1])
    wanted = [(OrderSide.BUY, 0.4, 4), (OrderSide.SELL, 0.5, 1)]
    assert [fill_of(events[one], alice, instrument) for one in (0, 4)] == wanted
    listed = msgspec.convert(alice.get_trades(), list[PolymarketTradeReport])
    assert [fill_of(one, alice, instrument) for one in reversed(listed)] == wanted
    (position,) = asyncio.run(read_positions(alice))
    assert (position["asset"], position["size"], position["avgPrice"]) == (yes, 3, 0.4)


main()
os._exit(0)  # A thread of nautilus_trader can abort the process while Python shuts down.
