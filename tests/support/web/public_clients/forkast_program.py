"""A trading program that uses Forkast's client. It runs in that client's environment.

Arguments: the server's URL, an empty market, and the private keys of two accounts. It prints the
results.
"""

import asyncio
import json
import sys
import time
from dataclasses import asdict
from typing import Any

from aiohttp import ClientSession
from eth_account import Account
from forkast_py_client import (  # type: ignore[import-not-found]
    ForkastSDK,
    MarketStatus,
    Network,
)
from forkast_py_client.config import (  # type: ignore[import-not-found]
    ENDPOINTS,
    PREPARE_ACTIVE_PROXY,
    PREPARE_APPROVE_TOKEN,
    RPC_URLS,
)
from forkast_py_client.types import (  # type: ignore[import-not-found]
    CancelAllOrderParams,
    OrderType,
)

NETWORK = Network.TESTNET
BUY, SELL = 0, 1
Results = dict[str, Any]
"""The result of each step, by name."""


class Trader:
    """One wallet with its own client."""

    def __init__(self, key: str) -> None:
        """Use a private key."""
        self.key = key
        self.wallet = Account.from_key(key).address
        self.sdk = ForkastSDK(NETWORK)
        self.token = ""

    async def enter(self) -> bool:
        """Log in, and return whether the wallet may trade."""
        await self.sdk.open()
        account = self.sdk.get_account_service()
        self.token = (await account.login_with_private_key(self.key)).access_token
        return bool(await self.sdk.check_allowances(self.wallet))

    async def order(self, market: Any, outcome: Any, **terms: Any) -> Any:
        """Place an order and return the client's answer."""
        account = {
            "wallet": self.wallet,
            "private_key": self.key,
            "proxy_wallet": self.wallet,
        }
        named = {"event_id": 1, "market_id": market.id, "token": outcome, "account": account}
        orders = self.sdk.get_order_service()
        answer = await orders.place_single_order(**named, access_token=self.token, **terms)
        return answer.order_result["data"] if answer.success else answer.error

    async def open(self, outcome: Any) -> list[str]:
        """Return price and size of the wallet's open orders."""
        orders = self.sdk.get_order_service()
        found = await orders.get_all_orders(self.wallet, outcome.id, self.token)
        return [
            f"{one.orders_price} x {one.orders_remaining_amount}" for one in found.order_result.data
        ]

    async def cancel_all(self, **what: int) -> Any:
        """Cancel orders of an outcome, a market or an event."""
        orders = self.sdk.get_order_service()
        return asdict(await orders.cancel_all_order(CancelAllOrderParams(**what), self.token))


async def enter(url: str, alice: Trader, bob: Trader) -> Results:
    """Log in: first with Forkast's settings, which must fail, and then with ours."""
    results: Results = {}
    ENDPOINTS[NETWORK]["BASE_URL"] = f"{url}/forkast/"
    RPC_URLS[NETWORK] = f"{url}/forkast/rpc"
    try:
        await alice.enter()
    except RuntimeError as error:
        results["Forkast's greeting"] = str(error)
    PREPARE_ACTIVE_PROXY[NETWORK]["PUBLIC_MESSAGE_SIGN"] = f"Log in to {url}"
    results["Forkast's contract"] = await alice.enter()
    async with ClientSession() as session, session.get(f"{url}/v1/status") as answer:
        vault = (await answer.json())["vault"]
    PREPARE_ACTIVE_PROXY[NETWORK]["CHAIN_ID"] = vault["chain_id"]
    PREPARE_APPROVE_TOKEN[NETWORK]["CTF_EXCHANGE"] = vault["address"]
    return {**results, "ready": [await alice.enter(), await bob.enter()]}


async def trade(market: Any, alice: Trader, bob: Trader) -> Results:
    """Place orders of each kind, and look at what they change."""
    results: Results = {}
    yes, no = market.outcomes
    await alice.order(market, yes, side=BUY, price=0.62, amount=10)
    ending = {"amount": 1.5, "expiration": int(time.time()) + 3600}
    await alice.order(market, no, side=BUY, price=0.2, **ending)
    results["open"] = [await alice.open(yes), await alice.open(no)]
    markets = bob.sdk.get_market_service()
    results["book of NO"] = asdict(await markets.get_order_book(market.id, no.id, no.outcome_type))
    titles = {one.id: one.title for one in market.outcomes}
    prices = await markets.get_token_prices(market.id, BUY)
    results["prices to buy"] = [[titles[one.outcome_id], one.price] for one in prices]

    whole = {"side": BUY, "price": 0.4, "order_type": OrderType.FOK}
    results["all or nothing"] = await bob.order(market, no, amount=11, **whole)
    filled = await bob.order(market, no, amount=4, **whole)
    results["filled"] = [filled["filledAmount"], filled["averagePrice"]]
    taken = {"side": BUY, "price": 0.5, "order_type": OrderType.MARKET}
    results["market order"] = (await bob.order(market, no, amount=2, **taken))["filledAmount"]
    await alice.order(market, yes, side=SELL, price=0.7, amount=5)
    results["after trades"] = await alice.open(yes)

    account = alice.sdk.get_account_service()
    positions = await account.get_positions(alice.token, 1, 100, MarketStatus.ACTIVE)
    results["positions"] = [
        (one["outcomeTitle"], one["amount"], one["lockedAmount"]) for one in positions.results
    ]
    balances = await alice.sdk.get_balances_service().get_balances(alice.token)
    results["cash"] = [balances.balance_cgpc, balances.lock_balance_cgpc]
    results["profile"] = (await account.get_user(alice.token)).proxy_wallet == alice.wallet
    return results


async def cancel(event: Any, market: Any, alice: Trader) -> Results:
    """Cancel one order, then more and more."""
    results: Results = {}
    yes, no = market.outcomes
    orders = alice.sdk.get_order_service()
    listed = await orders.get_all_orders(alice.wallet, yes.id, alice.token)
    await orders.cancel_order(listed.order_result.data[-1].orders_id, alice.token)
    results["one cancelled"] = await alice.open(yes)
    await alice.cancel_all(outcome_id=yes.id)
    results["outcome cancelled"] = [await alice.open(yes), await alice.open(no)]
    await alice.cancel_all(market_id=market.id)
    results["market cancelled"] = await alice.open(no)
    results["event cancelled"] = (await alice.cancel_all(event_id=event.id))["failed"]
    return results


async def lose_first_answer(request: Any, handler: Any) -> Any:
    """Send a request, lose the answer, and send it again: a middleware of aiohttp."""
    (await handler(request)).close()
    return await handler(request)


async def order_twice(url: str, market: Any, alice: Trader) -> Results:
    """Place one order, whose first answer is lost."""
    yes = market.outcomes[0]
    async with ClientSession(f"{url}/forkast/", middlewares=(lose_first_answer,)) as unreliable:
        alice.sdk.get_order_service().session = unreliable
        await alice.order(market, yes, side=BUY, price=0.62, amount=10, validation=False)
    markets = alice.sdk.get_market_service()
    while True:  # An order is in the public book a moment after its answer.
        book = await markets.get_order_book(market.id, yes.id, yes.outcome_type)
        if book.bids:
            return {"after a lost answer": [one.size for one in book.bids]}


async def main(url: str, number: int, keys: list[str]) -> Results:
    """Trade, and return what happened."""
    alice, bob = map(Trader, keys)
    results = await enter(url, alice, bob)
    markets = alice.sdk.get_market_service()
    results["events"] = [one.title for one in await markets.get_all_events()]
    event = await markets.get_event_data("1", alice.token)
    market = next(one for one in event.markets if one.id == number)
    results |= await trade(market, alice, bob)
    results |= await cancel(event, market, alice)
    results |= await order_twice(url, market, alice)
    for one in (alice, bob):
        await one.sdk.close()
    return results


if __name__ == "__main__":
    sys.stdout.write(json.dumps(asyncio.run(main(sys.argv[1], int(sys.argv[2]), sys.argv[3:]))))
