"""What trading frameworks expect of Polymarket's API: fees on top, chain 137, closed positions."""

import json
import time
from pathlib import Path
from typing import Any

import pytest
from eth_account.messages import encode_typed_data

from quorumbook.client import Client, SyncClient
from quorumbook.cluster.services.web.api.adapters.polymarket.identifiers import condition_text
from quorumbook.cluster.services.web.api.adapters.polymarket.typed_data import AMOY, POLYGON
from quorumbook.node.wallet.keccak import keccak
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program, channel, tokens
from tests.support.web.browser import Browser, approve
from tests.support.web.venue_kinds import on_trial
from tests.support.web.web_process import OtherWeb

pytestmark = pytest.mark.integration
_FIELDS = (
    "uint256 salt,address maker,address signer,uint256 tokenId,uint256 makerAmount,"
    "uint256 takerAmount,uint8 side,uint8 signatureType,uint256 timestamp,bytes32 metadata,"
    "bytes32 builder"
)


def market_with_fee(venue: Venue, shares: int = 2_000) -> int:
    """Return a market with a taker fee of 7%, an offer at 0.60 and a bid at 0.50."""
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        market: int = operator.admin.create_market(venue.event, "Fees", taker_fee_bps=700).result
        operator.admin.open_market(market)
    venue.await_open(market)
    maker = venue.trader()
    for outcome, price, size in (("no", "0.4", shares), ("yes", "0.5", 100)):
        terms = {"market": market, "side": "buy", "outcome": outcome, "price": price}
        assert maker("POST", "/v1/orders", terms | {"shares": str(size)}).status == 200
    return market


def buy(bot: Program, market: int, usdc: int, cents: int, chain: int = AMOY) -> dict[str, Any]:
    """Return a FOK order for YES in the second format."""
    types = [dict(zip(("type", "name"), one.split(), strict=True)) for one in _FIELDS.split(",")]
    owner, zero, now = bot.wallet.address, "0x" + "00" * 32, time.time_ns()
    amounts = usdc * 10**6, usdc * 10**8 // cents
    values = (now, owner, owner, int(tokens(bot, market)[0]), *amounts, 0, 0, now // 10**6)
    order = {one["name"]: value for one, value in zip(types, (*values, zero, zero), strict=True)}
    domain = {"name": "Polymarket CTF Exchange", "version": "2", "chainId": chain}
    domain["verifyingContract"] = "0xE111180000d2663C0091e4f400237545B87B996B"
    digest = keccak(b"\x19" + b"".join(encode_typed_data(domain, {"Order": types}, order)))
    signed = {"side": "BUY", "signatureType": 0, "signature": bot.wallet.sign_digest(digest)}
    fields = {name: str(value) for name, value in order.items()} | signed
    return {"order": fields, "owner": bot.credentials["apiKey"], "orderType": "FOK"}


@pytest.mark.parametrize("limit", [60, 96])
def test_whole_amount_buys_shares_and_a_retry_buys_nothing(venue: Venue, limit: int) -> None:
    bot, market = Program(venue), market_with_fee(venue, 100)
    order = buy(bot, market, 60, limit)
    assert [bot("POST", "/order", order).json["takingAmount"] for _ in range(2)] == ["100", "100"]
    cash = bot("GET", "/balance-allowance?asset_type=COLLATERAL").json["balance"]
    assert int(cash) == 1_000_000_000 - 60_000_000 - 1_680_000


def test_fee_comes_out_of_the_amount_if_cash_or_budget_do_not_cover_it(venue: Venue) -> None:
    all_in, limited, market = Program(venue), Program(venue), market_with_fee(venue)
    (answer,) = all_in("POST", "/orders", [buy(all_in, market, 996, 60)]).json
    assert answer["takingAmount"] == "1614.78"
    assert approve(venue.await_account(limited.wallet), limited.wallet, budget="60").status == 200
    assert limited("POST", "/order", buy(limited, market, 60, 60)).json["takingAmount"] == "97.27"


@on_trial
def test_fee_that_was_just_changed_goes_on_top(venue: Venue) -> None:
    bot, market = Program(venue), market_with_fee(venue)
    order = buy(bot, market, 60, 60)
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        schedule = operator.admin.create_fee_schedule(taker_bps=123).result
        operator.admin.assign_fee_schedule(market, schedule)
    assert bot("POST", "/order", order).json["takingAmount"] == "100"


def test_order_for_polygon_needs_the_operators_setting(venue: Venue, tmp_path: Path) -> None:
    bot, market = Program(venue), market_with_fee(venue)
    order = buy(bot, market, 6, 60, POLYGON)
    assert "polygon_signatures" in bot("POST", "/order", order).json["error"]
    web = OtherWeb(venue.terminal.data, tmp_path, **{"access.polygon_signatures": True})
    with web.running():
        bot.browser = Browser(web.url)
        assert bot("POST", "/order", order).json["takingAmount"] == "10"


def test_closed_positions_have_their_profit_and_stay_private(venue: Venue) -> None:
    bot, sold, kept = Program(venue), market_with_fee(venue), market_with_fee(venue)
    for market in (sold, kept):
        assert bot("POST", "/order", buy(bot, market, 60, 60)).status == 200
    owner = venue.await_account(bot.wallet)
    sale = {"market": sold, "side": "sell", "outcome": "yes", "price": "0.5", "shares": "100"}
    assert owner("POST", "/v1/orders", sale).json["filled"] == "100"
    path = f"/data-api/v2/positions?user={bot.wallet.address}"

    def found(status: str, market: int) -> Any:
        return bot("GET", f"{path}&status={status}&condition={condition_text(market)}").json["data"]

    (row,) = bot("GET", f"{path}&status=CLOSED").json["data"]
    names = ("outcome", "current_size", "total_size", "total_cost_usdc", "realized_pnl")
    assert [row[one] for one in names] == ["Yes", 0, 100, 61.68, -13.43]
    assert [len(found(one, sold)) for one in ("OPEN", "CLOSED")] == [0, 1]
    assert [len(found(one, kept)) for one in ("OPEN", "CLOSED")] == [1, 0]
    assert owner("PUT", "/v1/privacy", {"public_positions": True}).status == 200
    assert Browser(venue.url)("GET", f"/polymarket{path}&status=CLOSED").status == 403


def test_one_message_may_name_thousands_of_tokens(venue: Venue) -> None:
    yes, no = tokens(Program(venue), venue.market)
    with channel(venue, "market", assets_ids=[yes] * 11_999 + [no]) as socket:
        assert {json.loads(socket.recv(30))["asset_id"] for _ in range(2)} == {yes, no}
