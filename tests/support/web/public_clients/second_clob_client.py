"""What traders do with py-clob-client-v2: URL, the key files of two accounts, a market."""

# mypy: disable-error-code="import-not-found"

import sys
from pathlib import Path
from typing import Any

from py_clob_client_v2 import (
    AssetType,
    BalanceAllowanceParams,
    ClobClient,
    MarketOrderArgs,
    OrderArgs,
    OrderMarketCancelParams,
    OrderPayload,
    OrderType,
    PartialCreateOrderOptions,
    PostOrdersV2Args,
    PricesHistoryParams,
    Side,
)

URL, ALICE, BOB, MARKET = sys.argv[1:]


def log_in(file: str) -> Any:
    """Return a client with credentials, which sends a request again after an error."""
    key = Path(file).read_text().strip()
    client = ClobClient(URL, chain_id=80002, key=key, retry_on_error=True)
    client.set_api_creds(client.create_or_derive_api_key())
    return client


alice, bob = log_in(ALICE), log_in(BOB)
assert alice.get_ok() == "OK"
assert alice.get_version() == 2
market = alice.get_market(MARKET)
yes, no = (one["token_id"] for one in market["tokens"])
assert [one["t"] for one in alice.get_clob_market_info(MARKET)["t"]] == [yes, no]

bid = alice.create_and_post_order(
    OrderArgs(token_id=yes, price=0.62, size=10, side=Side.BUY, expiration=1 << 32),
    order_type=OrderType.GTD,
)
assert (bid["success"], bid["status"]) == (True, "live"), bid
(resting,) = alice.get_open_orders()
assert (resting["order_type"], resting["expiration"]) == ("GTD", str(1 << 32)), resting
while not alice.get_order_book(yes)["bids"]:
    pass
book = alice.get_order_book(no)
assert alice.get_order_book_hash(book) == book["hash"]

# An order of the third version, and one of the first.
for version in (1, 3):
    options = PartialCreateOrderOptions(version=version)
    args = OrderArgs(token_id=yes, price=0.1, size=5, side=Side.BUY)
    assert alice.create_and_post_order(args, options)["status"] == "live"

bought = bob.create_and_post_market_order(MarketOrderArgs(token_id=no, amount=2, side=Side.BUY))
assert (bought["status"], bought["takingAmount"]) == ("matched", "5.26"), bought
held = bob.get_balance_allowance(BalanceAllowanceParams(AssetType.CONDITIONAL, no))
assert held["balance"] == "5260000", held
assert [one["size"] for one in bob.get_trades()] == ["5.26"]
assert alice.get_trades_paginated()["count"] == 1
assert [
    one["p"] for one in bob.get_prices_history(PricesHistoryParams(no, interval="1h"))["history"]
]

low = alice.create_order(OrderArgs(token_id=yes, price=0.05, size=5, side=Side.BUY))
(posted,) = alice.post_orders([PostOrdersV2Args(low)])
assert alice.cancel_order(OrderPayload(posted["orderID"]))["canceled"] == [posted["orderID"]]
assert len(alice.cancel_market_orders(OrderMarketCancelParams(asset_id=yes))["canceled"]) == 3
assert alice.cancel_all()["canceled"] == []
