"""A receiver that adds up fills and payouts has the positions and the cash of the exchange."""

import asyncio
from collections import Counter
from contextlib import closing
from decimal import Decimal
from random import Random

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.services.history.writer import HistoryWriter
from quorumbook.cluster.services.webhooks import queues
from quorumbook.cluster.services.webhooks.collecting import collect
from quorumbook.cluster.services.webhooks.settings import Receiver, Topic, WebhookSettings
from quorumbook.config.json_text import decode_json
from quorumbook.node.domain.terms import FIRST_PARLAY, AccountMode, Intent
from tests.cluster.services.history.test_parlays import ALICE, PROFIT, play
from tests.cluster.services.webhooks.test_events import Queued, types, user
from tests.support.commands import basic as c
from tests.support.commands.lifecycle import EventResolve
from tests.support.commands.rules import ScheduleAssign, ScheduleCreate
from tests.support.history.exchange import MAKER, ME, SHARE, USDC, Exchange
from tests.support.history.venue_log import feeds_of, holdings_of

pytestmark = pytest.mark.integration

RECORDS = Receiver("http://localhost", frozenset(Topic))


class Records:
    """The books of a receiver that follows the manual."""

    def __init__(self):
        self.cash, self.shares = Counter(), Counter()

    def take(self, events):
        for event in events:
            data = event["data"]
            if event["type"] == "deposit.credited":
                self.cash[data["user"]["account"]] += Decimal(data["amount"])
            elif event["type"] == "fill":
                self._fill(data, data["account"], data["parlay"] or data["market"]["id"])
            elif event["type"] == "position.paid":
                self._pay(data, data["account"], data["parlay"] or data["market"]["id"])

    def _fill(self, data, account, market):
        sign = 1 if data["action"] == "buy" else -1
        self.shares[account, market, data["outcome"]] += sign * Decimal(data["shares"])
        self.cash[account] -= sign * Decimal(data["amount"]) + Decimal(data["fee"])
        self.cash[account] += Decimal(data["rebate"])

    def _pay(self, data, account, market):
        for outcome in ("yes", "no"):
            self.shares[account, market, outcome] -= Decimal(data[f"{outcome}_shares"])
        self.cash[account] += Decimal(data["amount"])

    def of(self, account, markets):
        """Return the cash and the shares, with each pair of YES and NO counted as 1 USDC."""
        pairs = [[self.shares[account, one, side] for side in ("yes", "no")] for one in markets]
        return self.cash[account] + sum(map(min, pairs)), [yes - no for yes, no in pairs]


def in_the_engine(exchange, account, markets):
    cash, shares = holdings_of(exchange.driver.venue)[account]
    pairs = [[Decimal(lots) / SHARE for lots in shares.get(one, (0, 0))] for one in markets]
    return Decimal(cash) / USDC + sum(map(min, pairs)), [yes - no for yes, no in pairs]


@pytest.fixture
def listen(tmp_path):
    opened = []

    def to(exchange):
        opened.append(queued := Queued(exchange, str(tmp_path / "history.db"), tmp_path))
        receivers = {"all": RECORDS, "usual": Receiver("http://localhost")}
        queued.settings = WebhookSettings(receivers, large_fill=10)
        return queued

    yield to
    for queued in opened:
        queued.store.close()


def test_both_sides_of_a_fill_and_each_payout_go_to_those_who_ask(listen, tmp_path):
    exchange = Exchange(tmp_path, taker_fee_bps=100)
    queued = listen(exchange)
    market = queued.take()[-1]["data"]["market"]
    exchange.trade(Intent.BUY_YES, 10, 0.6)
    exchange.execute(c.MarketClose(1))
    exchange.execute(c.MarketResolve(1, 10_000))
    for account in (ME, MAKER):
        exchange.driver.apply_commands([c.Redeem(account, 1)])

    events = queued.take()
    assert len({event["id"] for event in events}) == len(events)
    assert types(events) == [
        *("fill", "fill.large", "fill", "market.resolved", "position.paid", "position.paid")
    ]
    maker, large, taker, _, *paid = (event["data"] for event in events)
    assert (maker["liquidity"], maker["outcome"], maker["price"]) == ("maker", "no", "0.4")
    assert taker == {
        "user": user(ME),
        "account": ME,
        "market": market,
        "parlay": None,
        "fill": maker["fill"],
        "order": large["order"],
        "client_order_id": "2",
        "action": "buy",
        "outcome": "yes",
        "shares": "10",
        "price": "0.6",
        "amount": "6",
        "fee": large["fee"],
        "rebate": "0",
        "liquidity": "taker",
    }
    won, lost = sorted(paid, key=lambda data: data["account"])
    assert won == {
        "user": user(ME),
        "account": ME,
        "market": market,
        "parlay": None,
        "yes_shares": "10",
        "no_shares": "0",
        "yes_pays": "1",
        "amount": "10",
    }
    assert (lost["no_shares"], lost["amount"]) == ("10", "0")
    assert types(queued.take("usual"))[-2:] == ["fill.large", "market.resolved"]


@pytest.mark.parametrize("seed", range(3))
def test_records_agree_with_the_engine_after_random_trades_and_results(listen, tmp_path, seed):
    random, markets = Random(seed), (1, 2)
    exchange = Exchange(tmp_path, markets=2, mode=AccountMode.NET, taker_fee_bps=100)
    schedule = exchange.driver.execute(ScheduleCreate(200, 10, rebate_bps=2_500)).result
    exchange.execute(ScheduleAssign(1, schedule))
    queued, records, seen = listen(exchange), Records(), []

    def compare():
        records.take(events := queued.take())
        seen.extend(event["data"] for event in events)
        for account in (ME, MAKER):
            assert records.of(account, markets) == in_the_engine(exchange, account, markets)

    for _ in range(4):
        exchange.driver.apply_commands(
            c.Place(
                *(random.choice((ME, MAKER)), random.choice(markets), random.choice([*Intent])),
                *(100 * random.randint(47, 53), random.randint(1, 9) * SHARE),
                exchange.next_name(),
            )
            for _ in range(40)
        )
        compare()
    for market in markets:
        exchange.execute(c.MarketClose(market))
    exchange.execute(EventResolve(1, random.choice(markets)))
    exchange.driver.run_until(exchange.driver.venue.stamp_ns + 10**10)
    compare()

    assert not any(held.shares for held in holdings_of(exchange.driver.venue).values())
    assert any(Decimal(data.get("rebate", 0)) for data in seen)
    assert {data.get("action") for data in seen} >= {"buy", "sell"}


def test_stakes_sales_and_payouts_of_parlays_are_reported(tmp_path):
    indexes, events = zip(*asyncio.run(play()), strict=True)
    frames, found = feeds_of(b"".join(events)), []
    with (
        closing(open_database(tmp_path / "history.db")) as history,
        closing(queues.open_queues(tmp_path, 0)) as store,
    ):
        HistoryWriter(history).write(frames, dict.fromkeys(frames, indexes[-1]))
        while collect(history, store, WebhookSettings({"all": RECORDS})):
            pass
        with store.transaction() as transaction:
            while event := queues.first_waiting(transaction, "all"):
                found.append(decode_json(event.body))
                queues.finish(transaction, "all", event)

    records = Records()
    records.take(found)
    parlays = range(FIRST_PARLAY, FIRST_PARLAY + 5)
    assert records.of(ALICE, parlays) == (1_000 + PROFIT - 10, [0, 0, 0, 50, 0])
    assert {event["data"]["market"] for event in found if event["type"] == "fill"} == {None}
