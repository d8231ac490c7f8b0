"""The tools tell an agent the truth, and always let it sell."""

import asyncio
import secrets
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager
from typing import Any

import pytest
from mcp_types import ElicitResult

from quorumbook.client import Client, SyncClient
from quorumbook.client.agent.answers import utc
from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.client.valuation import lots_of, value_of
from quorumbook.cluster.services.web.exchange.venue.account_worth import KEPT_SECONDS, KeptPrices
from tests.cluster.services.web.conftest import Venue
from tests.support.agents.conversation import Conversation, in_process
from tests.support.round_trips import counted_waits
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

pytestmark = pytest.mark.integration

YES = ElicitResult(action="accept", content={"place": True})


class Desk:
    """An owner, an agent of the owner with 50 USDC, and another trader."""

    def __init__(self, venue: Venue, owner: Browser, slot: int, other: Browser) -> None:
        self.venue, self.owner, self.slot, self.other = venue, owner, slot, other
        self.program = new_program(owner, slot=slot)
        self.market = self.new_market()

    def new_market(self) -> int:
        """Open a market without orders."""
        return self.venue.open_market(f"Hail {secrets.token_hex(3)}")

    def bid(
        self, outcome: str, price: str, shares: str, market: int = 0, by: Browser | None = None
    ) -> None:
        """Place a bid of the other trader, and wait until the web process shows it."""
        market = market or self.market
        book = f"/v1/markets/{market}/book"
        before = self.other("GET", book).json["sequence"]
        order = {"market": market, "side": "buy", "outcome": outcome, "price": price}
        assert (by or self.other)("POST", "/v1/orders", {**order, "shares": shares}).status == 200
        wait_until(lambda: self.other("GET", book).json["sequence"] > before)

    def terms(self, side: str, price: float, shares: float, **more: Any) -> dict[str, Any]:
        """Return the arguments of an order for YES."""
        terms = {"market": self.market, "side": side, "outcome": "yes"}
        return {**terms, "price": price, "shares": shares, **more}

    def money(self) -> Any:
        """Return the agent's subaccount as its owner's page gets it."""
        listed = self.owner("GET", "/v1/approvals").json["data"]
        return next(one["subaccount"] for one in listed if one["slot"] == self.slot)

    @asynccontextmanager
    async def tools(self, **options: Any) -> AsyncIterator[Conversation]:
        """Start a server for the agent."""
        assert self.program.key is not None
        environment = {URL_VARIABLE: self.venue.url, KEY_VARIABLE: ":".join(self.program.key)}
        async with in_process(environment, **options) as tools:
            yield tools

    def run(self, talk: Callable[[Conversation], Awaitable[Any]], **options: Any) -> Any:
        """Have one conversation."""

        async def converse() -> Any:
            async with self.tools(**options) as tools:
                return await talk(tools)

        return asyncio.run(converse())

    def call(self, tool: str, **arguments: Any) -> Any:
        """Return a tool's answer."""
        return self.run(lambda tools: tools(tool, **arguments))

    def order(self, side: str, price: float, shares: float, **more: Any) -> Any:
        """Prepare and confirm an order."""
        return self.run(lambda tools: tools.order(**self.terms(side, price, shares, **more)))


@pytest.fixture(scope="module")
def new_desk(venue: Venue) -> Callable[..., Desk]:
    wallet, owner, other = venue.wallet(), Browser(venue.url), venue.trader()
    owner.log_in(wallet)

    def make(**terms: str) -> Desk:
        slot = approve(owner, wallet, slot="new", budget="250", **terms).json["slot"]
        return Desk(venue, owner, slot, other)

    return make


@pytest.fixture
def desk(new_desk: Callable[..., Desk]) -> Desk:
    return new_desk(deposit="50")


@pytest.fixture
def operator(venue: Venue) -> Iterator[SyncClient]:
    with SyncClient(lambda: Client.local(venue.terminal.data)) as client:
        yield client


def test_rest_below_the_smallest_order_can_be_sold(desk: Desk) -> None:
    desk.venue.terminal("market", "grid", str(desk.market), "--tick", "0.01", "--min-shares", "5")
    desk.bid("yes", "0.48", "100")
    desk.bid("no", "0.5", "100")
    desk.order("buy", 0.5, 8)
    refusal = desk.run(lambda tools: tools.error("prepare_order", **desk.terms("sell", 0.48, 3)))
    assert refusal.startswith("size_below_minimum")
    desk.order("sell", 0.48, 5)
    assert desk.order("sell", 0.48, 3)["filled_shares"] == "3"
    assert desk.call("list_positions")["positions"] == []


def test_close_position_sells_one_or_all_and_says_what_is_left(desk: Desk) -> None:
    second, unwanted = desk.new_market(), desk.new_market()
    for market, outcome, other in (
        (desk.market, "yes", "no"),
        (second, "no", "yes"),
        (unwanted, "yes", "no"),
    ):
        desk.bid(other, "0.5", "10", market)
        desk.order("buy", 0.5, 10, market=market, outcome=outcome)
    desk.order("sell", 0.9, 4)
    desk.order("buy", 0.45, 1)
    for price, shares in (("0.4", "6"), ("0.35", "2"), ("0.01", "100")):
        desk.bid("yes", price, shares)
    desk.bid("no", "0.3", "10", second)
    desk.call("tighten_limits", budget=0.01, largest_order=0.01)

    first = desk.call("close_position", market=desk.market)
    (sale,) = first["sales"]
    assert (first["closed"], first["cancelled_orders"]) == (False, 2)
    assert (sale["sold_shares"], sale["total_usdc"], sale["unsold_shares"]) == ("8", "3.1", "2")

    everything = desk.call("close_position", worst_price=0.2)["sales"]
    assert [one["unsold_shares"] for one in everything] == ["2", "0", "10"]
    assert "0.2 or better" in everything[0]["reason"]
    assert "Nobody bids" in everything[2]["reason"]
    assert desk.call("close_position", market=desk.market)["closed"]
    assert [one["market"] for one in desk.call("list_positions")["positions"]] == [unwanted]


def test_close_position_sells_in_several_markets_at_once(desk: Desk) -> None:
    markets = [desk.new_market() for _ in range(9)]
    for market in markets:
        desk.bid("no", "0.5", "2", market)
        desk.order("buy", 0.5, 2, market=market)
        desk.bid("yes", "0.4", "2", market)
    with counted_waits() as waits:
        done = desk.call("close_position")
    assert [(one["market"], one["sold_shares"]) for one in done["sales"]] == [
        (market, "2") for market in markets
    ]
    assert waits.round_trips < 2 * len(markets) < waits.requests


def test_close_position_asks_the_owner_and_spares_the_owners_shares(
    desk: Desk, new_desk: Callable[..., Desk]
) -> None:
    questions = []

    async def owner(_: object, request: Any) -> ElicitResult:
        questions.append(request.message)
        return ElicitResult(action="decline")

    def attempt(tools: Conversation) -> Awaitable[str]:
        return tools.error("close_position")

    desk.order("buy", 0.1, 1)
    assert "declined" in desk.run(attempt, confirm=True, elicitation_callback=owner)
    assert "sell all its shares in all markets" in questions[0]
    assert len(desk.call("list_orders")["orders"]) == 1
    assert "not all yours" in new_desk().run(attempt)


def test_answers_say_what_did_not_fill(desk: Desk) -> None:
    desk.bid("no", "0.5", "4")
    at_once = desk.terms("buy", 0.5, 10, rest_minutes=0)
    assert desk.call("prepare_order", **at_once)["would_be_cancelled_shares"] == "6"
    placed = desk.order("buy", 0.5, 10, rest_minutes=0)
    assert (placed["filled_shares"], placed["unfilled_shares"]) == ("4", "6")
    assert "cancelled" in placed["note"]
    assert desk.order("buy", 0.5, 0, spend=3)["unspent_usdc"] == "3"

    ticket = desk.call("prepare_order", **desk.terms("buy", 0.2, 10))["ticket"]
    assert desk.call("confirm_order", ticket=ticket)["open_shares"] == "10"
    desk.call("cancel_all")
    assert "rest_is_open_until" not in desk.call("confirm_order", ticket=ticket)


def test_order_stops_at_one_of_the_owner_and_the_agent_learns_why(desk: Desk) -> None:
    desk.bid("no", "0.5", "100", by=desk.owner)
    assert "your owner" in desk.call("prepare_order", **desk.terms("buy", 0.6, 1))["note"]
    placed = desk.order("buy", 0.6, 1)
    assert (placed["unfilled_shares"], "rest_is_open_until" in placed) == ("1", False)
    assert len(desk.owner("GET", f"/v1/orders?market={desk.market}").json["data"]) == 1


def test_own_quotes_and_small_trades_do_not_raise_the_result(desk: Desk) -> None:
    desk.bid("no", "0.9", "100")
    desk.order("buy", 0.1, 100)
    desk.bid("yes", "0.08", "60")
    desk.bid("yes", "0.5", "100", by=desk.owner)
    desk.bid("no", "0.01", "0.01")
    desk.order("buy", 0.99, 0.01)
    desk.order("sell", 0.99, 1)
    desk.order("buy", 0.9, 0.01)

    expected = {"positions_value": "4.8", "result": "-5.2099", "shares_without_bid": "40.01"}
    assert desk.money().items() >= expected.items()
    assert desk.call("get_budget")["result_usdc"] == "-5.2099"
    (position,) = desk.call("list_positions")["positions"]
    assert (position["value_usdc"], position["shares_without_bid"]) == ("4.8", "40.01")
    book = desk.call("get_book", market=desk.market)
    assert (book["you_can_buy"], book["you_can_sell"][0][0]) == ([], "0.5")
    assert "buy_yes" not in desk.call("get_market", market=desk.market)


def test_positions_have_titles_and_payouts_are_shown(desk: Desk) -> None:
    desk.bid("no", "0.5", "10")
    desk.order("buy", 0.5, 10)
    (position,) = desk.call("list_positions")["positions"]
    assert position["untrusted"]["event"] == "Weather"
    desk.venue.terminal("market", "close", str(desk.market))
    wait_until(lambda: desk.call("get_market", market=desk.market)["state"] == "closed")
    assert "has closed" in desk.call("close_position")["sales"][0]["reason"]
    desk.venue.terminal("resolution", "propose", str(desk.market), "1")
    wait_until(lambda: desk.call("list_positions").get("payouts"))
    (payout,) = desk.call("list_fills", market=desk.market)["payouts"]
    assert (payout["paid_usdc"], payout["untrusted"]) == ("10", position["untrusted"])
    assert desk.money()["result"] == "5"


def test_market_shows_changed_rules_and_each_kind_of_halt(desk: Desk) -> None:
    terminal, number = desk.venue.terminal, str(desk.market)
    account = str(desk.program("GET", "/v1/budget").json["account"])

    def shown() -> Any:
        return desk.call("get_market", market=desk.market)

    desk.bid("no", "0.5", "10")
    desk.order("buy", 0.5, 1)
    assert not {"halt", "rules_changed"} & shown().keys()
    terminal("web", "describe", "market", number, "--rules", "Only hail counts.")
    wait_until(lambda: shown().get("rules_changed"))
    assert shown()["untrusted"]["rules"] == "Only hail counts."
    assert "rules" in shown()["changed_after_trading_began"]

    for begin, end, words in (
        (f"pause halted --market {number}", f"pause none --market {number}", "halted for this"),
        (f"pause cancel-only --account {account}", f"pause none --account {account}", "account"),
        (f"risk stop market {number}", f"risk lift market {number}", "kill switch"),
    ):
        terminal(*begin.split())
        wait_until(lambda words=words: words in shown().get("halt", ""))  # type: ignore[misc]
        assert shown()["state"] == "halted"
        if words != "account":
            assert words in desk.call("list_positions")["positions"][0]["halt"]
        terminal(*end.split())
        wait_until(lambda: "halt" not in shown())


def test_search_shows_the_named_market_and_each_markets_own_time(
    desk: Desk, operator: SyncClient
) -> None:
    word, now = secrets.token_hex(4), int(time.time())
    later, sooner = (
        operator.admin.create_event(f"Who wins cup {word}? {one}", exclusive=False).result
        for one in "AB"
    )
    names = [*(f"Team {one}" for one in "ABCDEFGHIJKLMNO"), "Curaçao"]
    markets = [operator.admin.create_market(later, one).result for one in names]
    markets.append(operator.admin.create_market(sooner, "Chile").result)
    closing = {markets[3]: now + 9_000, markets[15]: now + 7_000, markets[16]: now + 8_000}
    for market, seconds in closing.items():
        operator.admin.set_market_times(market, closes_at_ns=seconds * 10**9)
    for market in markets:  # Last, so that an event that is found has its times.
        operator.admin.open_market(market)

    def search(words: str, **more: str) -> Any:
        return desk.call("search_events", words=words, **more)["events"]

    wait_until(lambda: len(search(word)) == 2)
    (event,) = search(f"curacao, {word} 'wins'")
    assert event["markets"][-1]["closes"] == utc(closing[markets[15]] * 1_000)
    assert (len(event["markets"]), event["more_markets"]) == (10, 6)
    first, second = search(word, sort="closing")
    assert (first["event"], second["event"]) == (later, sooner)
    assert [one["market"] for one in first["markets"][:2]] == [markets[15], markets[3]]


@pytest.mark.parametrize("protocol", ["legacy", "auto"])
def test_late_yes_places_the_order_and_a_repeat_asks_nobody(
    desk: Desk, protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    desk.bid("no", "0.5", "100")
    questions, clock = [], time.time

    async def owner(_: object, request: Any) -> ElicitResult:
        questions.append(request.message)
        monkeypatch.setattr(time, "time", lambda: clock() + 100)
        return YES

    options = {"confirm": True, "mode": protocol, "elicitation_callback": owner}
    prepared = desk.run(
        lambda tools: tools("prepare_order", **desk.terms("buy", 0.5, 20)), **options
    )

    def confirm() -> Any:
        return desk.run(lambda tools: tools("confirm_order", ticket=prepared["ticket"]), **options)

    first = confirm()
    assert first["filled_shares"] == "20"
    assert confirm() == {**first, "placed_by_an_earlier_call": True}
    monkeypatch.setattr(time, "time", lambda: clock() + 1_000)
    assert confirm()["order_id"] == first["order_id"]
    (question,) = questions
    assert "within 300 seconds" in question


def test_order_is_found_by_its_idempotency_key_only_if_it_was_placed(desk: Desk) -> None:
    order = {"market": desk.market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "1"}
    placed = desk.program("POST", "/v1/orders", order, Idempotency_Key="first").json
    found = desk.program("GET", "/v1/placed-order?idempotency_key=first&from=1")
    assert found.json == {**placed, "repeated": True}
    assert desk.program("GET", "/v1/placed-order?idempotency_key=second&from=1").status == 404


def test_stream_reads_bids_again_after_a_second_or_an_own_trade(desk: Desk) -> None:
    desk.bid("no", "0.5", "10")
    desk.order("buy", 0.5, 10)
    account, now = desk.program("GET", "/v1/budget").json["account"], [0.0]
    kept = KeptPrices(lambda: now[0])

    async def read() -> int:
        async with Client.local(desk.venue.terminal.data) as client:
            (position,) = await client.queries.positions(account)
            held = {desk.market: lots_of(position)}
            prices = await kept.of(client.queries, account, held, linearizable=True)
            return value_of(*lots_of(position), prices[desk.market]).total

    assert asyncio.run(read()) == 0
    desk.bid("yes", "0.4", "10")
    assert asyncio.run(read()) == 0
    now[0] += KEPT_SECONDS
    assert asyncio.run(read()) == 4_000_000
    desk.bid("yes", "0.45", "10")
    desk.order("sell", 0.45, 8)
    assert asyncio.run(read()) == 900_000


def test_brief_budget_is_the_same_without_the_subaccount(desk: Desk) -> None:
    whole = desk.program("GET", "/v1/budget").json
    assert whole["subaccount"]["cash"] == "50"
    assert desk.program("GET", "/v1/budget?brief=true").json == whole | {"subaccount": None}
