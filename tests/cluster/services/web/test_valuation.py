"""Every interface shows the same worth, profit and best result, and they come true."""

import asyncio
import secrets
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, aclosing, closing
from decimal import Decimal
from itertools import product
from random import Random
from typing import Any, NamedTuple

import pytest
from websockets.sync.client import connect

from quorumbook import Client, SyncClient, SyncWebClient, WebClient
from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.client.history import History
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.client.parlay_legs import ParlayLeg, pack_legs, parlay_price
from quorumbook.client.record_types.parlay_records import ParlayRecord
from quorumbook.client.valuation import (
    Estimate,
    Question,
    best_result,
    estimate,
    value_of,
)
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.markets.maker.report import read_report
from quorumbook.node.domain.terms import ParlayState
from quorumbook.node.domain.units import PRICE_SCALE
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program
from tests.cluster.services.web.test_streams import Stream
from tests.support.agents.conversation import in_process
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

USDC = 10**6
EVIDENCE = b"e" * 32
Lots = dict[int, tuple[int, int]]
Bet = tuple[int, list[ParlayLeg]]


def paid(lots: Lots, bets: list[Bet], winners: set[int]) -> int:
    """Return what shares and parlays pay if exactly these markets end with YES."""
    shares = sum(yes if market in winners else no for market, (yes, no) in lots.items())
    won = (
        size for size, legs in bets if all((leg.market in winners) == leg.is_yes for leg in legs)
    )
    return (shares + sum(won)) * PRICE_SCALE


def best_of_matches(lots: Lots, bets: list[Bet], matches: list[tuple[int, ...]]) -> Any:
    """Return the valuation's best result for undecided matches."""
    parlays = [
        ParlayRecord(0, 0, 0, 0, ParlayState.OPEN, 0, size, 0, 0, 0, 0, pack_legs(legs))
        for size, legs in bets
    ]
    prices = {market: Estimate(3_000) for match in matches for market in match}
    questions = [Question(match, has_other_answer=False) for match in matches]
    return best_result(lots, parlays, prices, questions)


def matches_with_draw(count: int) -> list[tuple[int, ...]]:
    return [(first, first + 1, first + 2) for first in range(1, 3 * count, 3)]


@pytest.mark.parametrize(
    ("bid", "ask", "last", "price"),
    [
        (0, 100, 6_000, 100),
        (7_000, 0, 6_000, 7_000),
        (0, 0, 6_000, 6_000),
        (2_000, 4_000, 0, 3_000),
    ],
)
def test_share_counts_as_its_last_price_within_the_bid_and_the_offer(
    bid: int, ask: int, last: int, price: int
) -> None:
    assert value_of(1, 1, estimate(bid, ask, last))[:2] == (price, PRICE_SCALE - price)


def test_only_two_of_three_no_and_one_of_nine_parlays_can_win() -> None:
    matches = matches_with_draw(2)
    each_no = dict.fromkeys(matches[0], (0, 10_000))
    assert best_of_matches(each_no, [], matches) == (200 * USDC, False)
    bets = [
        (1_000 * sum(pair), [ParlayLeg(market, is_yes=True, price=3_000) for market in pair])
        for pair in product(*matches)
    ]
    assert best_of_matches({}, bets, matches) == (90 * USDC, False)


def test_best_result_is_exact_for_six_linked_matches_and_never_too_low_beyond() -> None:
    random, bounds = Random(1), 0
    for count in (*[2, 3, 4] * 20, 6, 6, 8):
        matches = matches_with_draw(count)
        lots = {
            market: (random.randrange(20), random.randrange(20))
            for market in random.sample(range(1, 3 * count + 1), count)
        }
        bets = [
            (
                random.randrange(1, 99),
                [
                    ParlayLeg(random.choice(match), random.random() < 0.8, 3_000)
                    for match in random.sample(matches, 2)
                ],
            )
            for _ in range(count * count)
        ]
        best = max(paid(lots, bets, set(winners)) for winners in product(*matches))

        amount, is_bound = best_of_matches(lots, bets, matches)

        assert amount >= best if is_bound and count > 6 else (amount, is_bound) == (best, False)
        bounds += is_bound
    assert bounds == 1


class Table:
    """An owner with an agent, who bet on two matches and a question against another trader."""

    def __init__(self, venue: Venue, operator: SyncClient, house: int, ending: ExitStack) -> None:
        self.venue, self.operator, self.house = venue, operator, house
        wallet, self.owner, self.other = venue.wallet(), Browser(venue.url), venue.trader()
        self.owner.log_in(wallet)
        self.name = f"Owner {secrets.token_hex(3)}"
        assert self.owner("PUT", "/v1/leaderboard/me", {"name": self.name}).status == 200
        self.account = self.owner("GET", "/v1/session").json["account"]
        self.agent, self.bot = (
            new_program(self.owner, slot=approve(self.owner, wallet, **terms).json["slot"])
            for terms in ({"slot": "new", "deposit": "200"}, {"slot": "new"})
        )
        self.key = ":".join(self.bot.key or ())
        self.python = ending.enter_context(SyncWebClient(venue.url, self.key))
        self.matches = [self._open(exclusive=True, answers=3) for _ in range(2)]
        (self.question,) = self._open(exclusive=False, answers=1)
        self.markets = [*self.matches[0], *self.matches[1], self.question]
        self.possible = [[{market} for market in match] for match in self.matches]
        self.possible.append([{self.question}, set()])
        self.bets: list[Bet] = []
        keys = Program(venue, wallet).credentials
        self.login = {"POLY_API_KEY": keys["apiKey"], "POLY_PASSPHRASE": keys["passphrase"]}
        self.address = bytes.fromhex(wallet.address[2:])
        family = operator.queries.subaccounts(self.account)
        (self.agent_account,) = (member.account for member in family if member.owner)
        address = history_address(venue.terminal.data)
        self.database = ending.enter_context(closing(open_database(address, create=False)))
        self.history = History(self.database)
        self.past: dict[int, int] = {}
        """What the owner's shares and parlays were worth at the log index of each check."""

    def _open(self, *, exclusive: bool, answers: int) -> list[int]:
        admin = self.operator.admin
        event = admin.create_event(f"Match {secrets.token_hex(3)}", exclusive=exclusive).result
        markets = [admin.create_market(event, f"Answer {n}").result for n in range(answers)]
        for market in markets:
            admin.open_market(market)
        for market in markets:
            self.venue.await_open(market)
        return markets

    def trade(self, random: Random) -> None:
        """Let the owner or the agent buy, and leave a part of the other trader's order open."""
        market, cents = random.choice(self.markets), random.randrange(10, 90)
        own, opposite = random.sample(["yes", "no"], 2)
        for trader, outcome, price, shares in (
            (self.other, opposite, 100 - cents, random.randrange(10, 30)),
            (random.choice([self.owner, self.owner, self.agent]), own, cents, 10),
        ):
            order = {"market": market, "side": "buy", "outcome": outcome, "shares": str(shares)}
            order |= {
                "price": f"0.{price}",
                "time_in_force": "gtc" if trader is self.other else "ioc",
            }
            assert trader("POST", "/v1/orders", order).status < 500

    def sell(self, random: Random) -> None:
        """Let the owner or the agent sell a part of a position, or offer it if nobody bids."""
        trader = random.choice([self.owner, self.agent])
        for held in trader("GET", "/v1/portfolio").json["holdings"][:1]:
            order = {"market": held["market"], "side": "sell", "outcome": held["outcome"]}
            order |= {"shares": "3", "price": f"0.{random.randrange(10, 90)}"}
            assert trader("POST", "/v1/orders", order).status < 500

    def bet(self, random: Random) -> None:
        """Let the owner buy a parlay on both matches."""
        legs = [ParlayLeg(random.choice(own), random.random() < 0.7, 4_000) for own in self.matches]
        lots, parlays = random.randrange(10, 40) * 100, self.operator.parlays
        number = parlays.place(legs, parlay_price(legs), lots, account=self.account).result
        bid = self.operator.queries.parlay(number, self.house)
        assert bid is not None
        parlays.accept(number, bid.order_id, account=self.house)
        self.bets.append((lots, legs))

    def figures(self) -> dict[str, set[Decimal]]:
        """Return what all interfaces say about each figure."""
        page, python = self.owner("GET", "/v1/portfolio").json, self.python.portfolio()
        agent = self.agent("GET", "/v1/portfolio").json
        approvals = self.owner("GET", "/v1/approvals").json["data"]
        (money,) = (found["subaccount"] for found in approvals if found["subaccount"])
        tool, streamed = asyncio.run(self._tool_and_stream())
        lots = {
            held.market: (held.yes_free + held.yes_locked, held.no_free + held.no_locked)
            for held in self.operator.queries.positions(self.account)
            if held.market in self.markets
        }
        best = max(paid(lots, self.bets, set().union(*ends)) for ends in product(*self.possible))

        def listed(reader: Browser) -> Decimal:
            rows = reader("GET", "/v1/positions").json["data"]
            return sum((Decimal(row["value"]) for row in rows), Decimal())

        (at_polymarket,) = self.owner.send(
            "GET", "/polymarket/data-api/value", b"", self.login
        ).json

        def in_history(account: int) -> Decimal:
            held = self.history.positions(account)
            return Decimal(sum(row.value for row in held if row.market in self.markets)) / USDC

        command = self.venue.terminal("history", "positions", str(self.account))["positions"]
        report = read_report(self.database, self.address)
        of_agent = sum(
            row.profit + row.unrealized for row in self.history.positions(self.agent_account)
        )
        rows = sum(Decimal(holding["value"]) for holding in page["holdings"])
        found = {
            "shares": [
                page["positions_value"],
                rows,
                listed(self.owner),
                listed(self.bot),
                streamed,
                Decimal(str(at_polymarket["value"])),
                in_history(self.account),
            ],
            "shares and parlays": [
                python.positions_value + python.parlays_value,
                Decimal(sum(row["value"] for row in command)) / USDC,
            ],
            "total": [page["total"], python.total, tool["total_usdc"]],
            "profit": [
                page["profit"],
                python.profit,
                tool.get("profit_usdc"),
                python.total - 1_000,
                Decimal(report.realized + report.unrealized + of_agent) / USDC,
            ],
            "to win": [page["to_win"], python.to_win, tool["to_win_usdc"], Decimal(best) / USDC],
            "agent's shares": [
                agent["positions_value"],
                money["positions_value"],
                listed(self.agent),
                in_history(self.agent_account),
            ],
            "agent's profit": [
                page["agents_profit"],
                agent["profit"],
                money["result"],
                Decimal(of_agent) / USDC,
            ],
        }
        if all(len(ends) == 1 for ends in self.possible):
            found["to win"].append(python.positions_value + python.parlays_value)
        return {
            name: {Decimal("NaN" if n is None else n) for n in amounts}
            for name, amounts in found.items()
        }

    async def _tool_and_stream(self) -> tuple[Any, Decimal]:
        async with in_process({URL_VARIABLE: self.venue.url, KEY_VARIABLE: self.key}) as tools:
            answer = await tools("get_balance")
        async with (
            WebClient(self.venue.url, self.key) as web,
            aclosing(web.watch_account()) as news,
        ):
            positions = (await anext(news)).positions
        return answer, sum((position.value or Decimal() for position in positions), Decimal())

    def check(self) -> None:
        """Require agreement. Prices and proposals reach the web process a moment late."""
        differences: list[dict[str, set[Decimal]]] = []

        def agree() -> bool:
            differences.append({name: n for name, n in self.figures().items() if len(n) > 1})
            return not differences[-1]

        try:
            wait_until(agree)
        finally:
            print(differences[-1:])  # noqa: T201 - shown if the test fails
        log_index = self.operator.queries.status().log_index
        self.past[log_index] = sum(row.value for row in self.history.positions(self.account))

    def check_leaderboard(self) -> None:
        """Require the portfolio's realized profit. A ranking is kept for some seconds."""

        def ranked() -> list[Decimal]:
            leaders = self.owner("GET", "/v1/leaderboard").json["data"]
            return [Decimal(leader["profit"]) for leader in leaders if leader["name"] == self.name]

        wait_until(lambda: ranked() == [self.python.portfolio().realized])

    def check_past(self) -> None:
        """Require that nothing which came later has changed the worth at an earlier check."""
        for log_index, worth in [*self.past.items()][:-1]:
            then = self.history.positions(self.account, log_index=log_index)
            assert sum(row.value for row in then) == worth


class Casino(NamedTuple):
    """An exchange with a house."""

    venue: Venue
    operator: SyncClient
    house: int


@pytest.fixture(scope="module")
def casino(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Casino]:
    """Start an exchange of its own, because a house changes the pages of all other tests."""
    data = tmp_path_factory.mktemp("casino") / "cluster"
    try:
        with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
            venue = thread.submit(Venue, data).result()
        with SyncClient(lambda: Client.local(data)) as operator:
            banker = venue.wallet()
            house = operator.admin.set_house(bytes.fromhex(banker.address[2:]), 50).result
            funds = venue.await_account(banker)("GET", "/v1/session").json["account"]
            operator.accounts.transfer(house, 900 * USDC, 1, account=funds)
            yield Casino(venue, operator, house)
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


@pytest.fixture
def table(casino: Casino) -> Iterator[Table]:
    with ExitStack() as ending:
        yield Table(*casino, ending)


def trade_and_close(
    table: Table, random: Random, challenge_seconds: int, *, checks_each_step: bool
) -> None:
    table.venue.terminal("config", "limit", "challenge_seconds", str(challenge_seconds))
    for _ in range(4):
        for step in (*[table.trade] * 5, table.sell, table.bet):
            step(random)
            if checks_each_step or step == table.bet:
                table.check()
    for market in table.markets:
        table.operator.admin.close_market(market)
    table.check()


def answers_for(leg: ParlayLeg, match: list[int]) -> tuple[int, int]:
    """Return a winner of a match with which a leg loses, and one with which it wins."""
    other = next(market for market in match if market != leg.market)
    return (other, leg.market) if leg.is_yes else (leg.market, other)


@pytest.mark.integration
def test_all_interfaces_agree_through_trades_proposals_and_corrections(table: Table) -> None:
    admin = table.operator.admin
    trade_and_close(table, Random(7), challenge_seconds=3_600, checks_each_step=True)

    for place, match in enumerate(table.matches):
        for winner in answers_for(table.bets[0][1][place], match):
            admin.propose_resolution(winner, "1", EVIDENCE)
            table.possible[place] = [{winner}]
            table.check()
    for price, winners in (("1", {table.question}), ("0", set[int]())):
        admin.propose_resolution(table.question, price, EVIDENCE)
        table.possible[-1] = [winners]
        table.check()
    table.operator.resolving.dispute(table.question, EVIDENCE)
    table.possible[-1] = [{table.question}, set()]
    table.check()
    admin.decide_resolution(table.question, "1", EVIDENCE)
    table.possible[-1] = [{table.question}]
    table.check()

    assert table.python.portfolio().parlays_value
    table.check_leaderboard()
    table.check_past()


@pytest.mark.integration
def test_profit_after_resolution_is_the_change_in_cash(table: Table) -> None:
    trade_and_close(table, Random(8), challenge_seconds=0, checks_each_step=False)

    for place, match in enumerate(table.matches):
        _, winner = answers_for(table.bets[0][1][place], match)
        table.operator.admin.resolve_market(winner, "1")
        table.possible[place] = [{winner}]
        if place:
            table.bets.clear()  # They are paid out.
        table.check()
    table.operator.admin.resolve_market(table.question, "0")
    table.check()

    balances = (own("GET", "/v1/balances").json for own in (table.owner, table.agent))
    cash, final = sum(Decimal(found["cash"]) for found in balances), table.python.portfolio()
    assert final.profit == final.realized == cash - 1_000 != 0
    assert final.agents_profit
    table.check_leaderboard()
    table.check_past()


@pytest.mark.integration
@pytest.mark.parametrize("terms", [{}, {"deposit": "50"}])
def test_key_with_a_budget_gets_only_changed_positions(
    casino: Casino, terms: dict[str, str]
) -> None:
    venue = casino.venue
    wallet, owner = venue.wallet(), Browser(venue.url)
    owner.log_in(wallet)
    bot = new_program(owner, slot=approve(owner, wallet, slot="new", **terms).json["slot"])
    markets = [venue.open_market(f"Fog {secrets.token_hex(3)}") for _ in range(2)]

    def buy(market: int) -> None:
        order = {"market": market, "side": "buy", "price": "0.5", "shares": "4"}
        assert other("POST", "/v1/orders", order | {"outcome": "no"}).status == 200
        assert bot("POST", "/v1/orders", order | {"outcome": "yes"}).status == 200

    other = venue.trader()
    buy(markets[0])
    wait_until(lambda: bot("GET", "/v1/positions").json["data"][0]["average_price"])
    url, headers = venue.url.replace("http", "ws"), bot.signature("GET", "/v1/stream", b"")
    with connect(f"{url}/v1/stream", additional_headers=headers, proxy=None) as socket:
        updates = Stream(socket)
        updates.send(op="subscribe", channel="account", changes_only=True)
        assert [held["market"] for held in updates.next()["positions"]] == markets[:1]
        buy(markets[1])
        while not (update := updates.next())["positions"]:
            pass
    assert update["changes_only"]
    assert [held["market"] for held in update["positions"]] == markets[1:]
