"""What traders do with py-clob-client: URL, the key files of two accounts, a market."""

# mypy: disable-error-code="import-not-found"

import sys
from pathlib import Path
from typing import Any

from py_clob_client.client import ClobClient
from py_clob_client.clob_types import (
    AssetType,
    BalanceAllowanceParams,
    BookParams,
    MarketOrderArgs,
    OpenOrderParams,
    OrderArgs,
    OrderType,
    PostOrdersArgs,
)
from py_clob_client.exceptions import PolyApiException
from py_clob_client.order_builder.constants import BUY, SELL

URL, ALICE, BOB, MARKET = sys.argv[1:]


def log_in(file: str, chain_id: int = 80002) -> Any:
    """Return a client with credentials."""
    client = ClobClient(URL, chain_id=chain_id, key=Path(file).read_text().strip())
    client.set_api_creds(client.create_or_derive_api_creds())
    return client


def refused(work: Any, *arguments: Any) -> str:
    """Return why a call failed."""
    try:
        answer = work(*arguments)
    except PolyApiException as error:
        return str(error.error_msg["error"])
    raise AssertionError(answer)


alice, bob = log_in(ALICE), log_in(BOB)
assert alice.create_or_derive_api_creds() == alice.creds
assert alice.derive_api_key() == alice.creds
assert alice.create_api_key(nonce=7) != alice.creds
assert alice.creds.api_key in alice.get_api_keys()["apiKeys"]

market = alice.get_market(MARKET)
assert market in [one for one in alice.get_markets()["data"] if one["condition_id"] == MARKET]
yes, no = (one["token_id"] for one in market["tokens"])

# Limit orders, and the books that they make.
bid = alice.create_and_post_order(OrderArgs(price=0.62, size=10, side=BUY, token_id=yes))
assert (bid["success"], bid["status"]) == (True, "live"), bid
low = alice.create_and_post_order(OrderArgs(price=0.07, size=21, side=BUY, token_id=yes))
first = alice.get_order(bid["orderID"])
assert (first["price"], first["original_size"], first["status"]) == ("0.62", "10", "LIVE")
assert alice.get_orders(OpenOrderParams(asset_id=no)) == []
assert [one["id"] for one in alice.get_orders()] == [low["orderID"], bid["orderID"]]
while len(alice.get_order_book(yes).bids) < 2:
    pass
books = [alice.get_order_book(one) for one in (yes, no)]
for one in books:
    original_hash = one.hash
    assert alice.get_order_book_hash(one) == original_hash
assert [(one.price, one.size) for one in books[1].asks] == [("0.93", "21"), ("0.38", "10")]
assert alice.get_price(yes, "BUY") == {"price": "0.62"}
assert alice.get_prices([BookParams(no, "SELL")]) == {no: {"SELL": "0.38"}}
assert alice.get_midpoint(yes) == {"mid": "0.81"}

# A market order for 2 USDC, whose answer was lost.
order = bob.create_market_order(MarketOrderArgs(token_id=no, amount=2, side=BUY))
bought = bob.post_order(order, OrderType.FOK)
assert (bought["status"], bought["takingAmount"]) == ("matched", "5.26"), bought
assert bob.post_order(order, OrderType.FOK) == {**bought, "repeated": True}
held = bob.get_balance_allowance(BalanceAllowanceParams(AssetType.CONDITIONAL, no))
assert held["balance"] == "5260000", held
cash = bob.get_balance_allowance(BalanceAllowanceParams(AssetType.COLLATERAL))
assert cash["balance"] == "998001200", cash
sold = bob.create_market_order(MarketOrderArgs(token_id=no, amount=5.26, side=SELL, price=0.01))
assert refused(bob.post_order, sold, OrderType.FOK).startswith("the order could not be fully")
assert refused(bob.post_order, sold, OrderType.FAK).startswith("no orders found to match")

# Trades, of both sides.
(taken,) = bob.get_trades()
(made,) = alice.get_trades()
assert (taken["side"], taken["price"], taken["trader_side"]) == ("BUY", "0.38", "TAKER")
assert taken["taker_order_id"] == bought["orderID"]
assert made["maker_orders"][0]["order_id"] == bid["orderID"]

# Several orders at once, then cancels.
asks = [OrderArgs(price=price, size=5, side=SELL, token_id=yes) for price in (0.8, 0.9)]
posted = alice.post_orders([PostOrdersArgs(alice.create_order(one)) for one in asks])
assert [one["success"] for one in posted] == [True, False], posted
assert posted[1]["errorMsg"] == "not enough balance / allowance", posted
assert alice.cancel(low["orderID"])["canceled"] == [low["orderID"]]
assert list(alice.cancel(low["orderID"])["not_canceled"]) == [low["orderID"]]
assert alice.get_order(low["orderID"])["status"] == "CANCELED"
assert alice.cancel_market_orders(asset_id=no)["canceled"] == []
assert alice.cancel_market_orders(market=MARKET)["canceled"]
assert alice.cancel_all()["canceled"] == []

# What is refused, and why.
crossing = alice.create_order(OrderArgs(price=0.5, size=5, side=BUY, token_id=yes))
assert "another wallet" in refused(bob.post_order, crossing)
alice.create_and_post_order(OrderArgs(price=0.5, size=5, side=BUY, token_id=yes))
selling = bob.create_order(OrderArgs(price=0.5, size=5, side=BUY, token_id=no))
assert "crosses book" in refused(bob.post_order, selling, OrderType.GTC, True)
elsewhere = log_in(BOB, chain_id=137)
there = elsewhere.create_order(OrderArgs(price=0.1, size=5, side=BUY, token_id=yes))
assert "set the client's chain id to 80002" in refused(elsewhere.post_order, there)
assert refused(bob.get_tick_size, "123").startswith("No orderbook exists")
bob.creds.api_secret = bob.creds.api_secret[::-1]
assert refused(bob.get_orders) == "Unauthorized/Invalid api key"
alice.cancel_all()
alice.delete_api_key()
assert refused(alice.get_orders) == "this API key has ended"
