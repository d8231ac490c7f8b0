"""What users who have logged in, the operator, the claimer and the recorder cost."""

import asyncio
import os
import secrets
import signal
import time
from statistics import median
from typing import Final

from quorumbook.cluster.demo.load.flow_setup import execute
from quorumbook.cluster.operations.deploy.programs import CLAIMER, RECORDER
from quorumbook.cluster.services.history.writer import BOOKS_EVERY
from quorumbook.cluster.services.web.api.routes.support import ROWS_SHOWN
from quorumbook.cluster.services.web.users.leaderboard import KEPT_SECONDS
from tests.benchmarks.crowd import goals
from tests.benchmarks.crowd.databases import size_of
from tests.benchmarks.crowd.exchange import PATIENCE_SECONDS, Exchange, await_recorded, run_command
from tests.benchmarks.crowd.filling import USER_SECRET, session_of
from tests.benchmarks.crowd.goals import Figures
from tests.benchmarks.crowd.past import first_trader
from tests.benchmarks.crowd.size import CARDS, FRONT_MARKETS
from tests.benchmarks.crowd.visitors import Answers
from tests.benchmarks.process_usage import seconds_of
from tests.support.web.browser import Browser, Wallet

CHANGES: Final = 250
"""Traders whose results change between two readings of the leaderboard."""
REQUOTES: Final = BOOKS_EVERY // 2
"""Each has two public events, so the recorder saves all books once."""
_BATCHES: Final = 9
_REQUESTS: Final = 10


async def request_cost(
    exchange: Exchange, browser: Browser, path: str, batches: int = _BATCHES, times: int = _REQUESTS
) -> tuple[float, float]:
    """Return a request's milliseconds in all processes, and its calls of the chain.

    The median of several batches leaves out what the processes do every few seconds.
    """
    answers, costs, calls = Answers(), [], []
    for _ in range(batches):
        before, asked = exchange.used(), len(exchange.provider.requests)
        await answers.get(exchange.port(), [path] * times, browser.cookie)
        costs.append(sum(exchange.used().since(before)) / times * 1e3)
        calls.append(sum(map(len, exchange.provider.requests[asked:])) / times)
    answers.require_success()
    return median(costs), median(calls)


async def portfolio(exchange: Exchange) -> Figures:
    """Measure the request with which the page waits for a withdrawal."""
    listed = exchange.user("GET", "/v1/withdrawals").json
    assert listed["data"] or listed["paid"], listed
    cost, calls = await request_cost(exchange, exchange.user, "/v1/withdrawals")
    return {goals.POLL: cost, goals.POLL_CALLS: calls}


async def positions(exchange: Exchange) -> Figures:
    """Measure the positions of the user, who has traded in half of all markets."""
    held = exchange.user("GET", "/v1/positions").json["data"]
    assert len(held) == CARDS
    assert all(one["average_price"] is not None for one in held), held
    return {goals.POSITIONS: (await request_cost(exchange, exchange.user, "/v1/positions"))[0]}


async def logins(exchange: Exchange) -> Figures:
    """Measure new logins."""
    costs = []
    for _ in range(_BATCHES):
        before = exchange.used()
        for _ in range(_REQUESTS):
            Browser(exchange.user.url).log_in(Wallet(secrets.token_bytes(32)))
        costs.append(exchange.used().since(before).database / _REQUESTS * 1e3)
    return {goals.LOGIN: median(costs)}


async def leaderboard(exchange: Exchange) -> Figures:
    """Measure the request that finds the leaderboard out of date."""
    size, path, visitor = exchange.size, "/v1/leaderboard?limit=50", Browser(exchange.user.url)
    assert len(visitor("GET", path).json["data"]) == 50
    accounts = [first_trader(size) + secrets.randbelow(size.traders) for _ in range(CHANGES)]
    with exchange.database.transaction() as transaction:
        transaction.execute(
            "UPDATE history_account_totals SET profit = profit + 999, volume = volume + 99999, "
            "events = (SELECT events + 1 FROM history_totaled) WHERE account = ANY(?)",
            (accounts,),
        )
    await _requote(exchange, 1)  # The recorder reaches that number of events.
    await asyncio.sleep(KEPT_SECONDS)
    return {goals.LEADERBOARD: (await request_cost(exchange, visitor, path, 1, 1))[0]}


def _operator(exchange: Exchange) -> Browser:
    operator = Browser(exchange.user.url)
    token = run_command(exchange.deployment.root, "web", "login")["url"].partition("#")[2]
    entered = operator("POST", "/v1/operator/login", {"token": token})
    operator.cookie = entered.headers["set-cookie"].partition(";")[0]
    return operator


async def revenue(exchange: Exchange) -> Figures:
    """Measure the operator's report of 30 days."""
    operator, path = _operator(exchange), "/v1/operator/revenue?days=30"
    assert operator("GET", path).json["total"]["users"]
    return {goals.REVENUE: (await request_cost(exchange, operator, path, times=1))[0]}


async def support(exchange: Exchange) -> Figures:
    """Measure how long support and finance wait for each of their screens."""
    operator, wallet = _operator(exchange), Wallet(USER_SECRET).address

    def wait_ms(path: str) -> float:
        began = time.monotonic()
        answer = operator("GET", f"/v1/operator/{path}")
        assert answer.status == 200, answer
        return (time.monotonic() - began) * 1e3

    user = operator("GET", f"/v1/operator/users/{wallet}").json
    assert len(user["counterparties"]) == ROWS_SHOWN
    order = user["orders"][0]["order"]["order_id"]
    texts = ("trader+7", wallet, exchange.size.wallets, order, user["transfers"][0]["transaction"])
    reports = ("revenue?days=365", "revenue/csv?days=365", "revenue/csv?days=365&table=markets")
    return {
        goals.SEARCH: max(wait_ms(f"users?text={text}") for text in texts),
        goals.USER: wait_ms(f"users/{wallet}"),
        goals.ORDER: wait_ms(f"orders/{order}"),
        goals.DAILY_REPORT: max(map(wait_ms, reports)),
    }


async def claims(exchange: Exchange) -> Figures:
    """Let the claimer go on, and measure it until all withdrawals are paid. This works once."""
    log = exchange.deployment.root / CLAIMER.folder / "output.log"
    claimer, began = exchange.process(CLAIMER.folder), time.monotonic()
    before, count = seconds_of(claimer), exchange.size.withdrawals
    os.kill(claimer, signal.SIGCONT)
    while log.read_text().count('"withdrawal_claimed"') < count:
        assert time.monotonic() < began + PATIENCE_SECONDS, log.read_text()[-2_000:]
        await asyncio.sleep(0.1)
    return {
        goals.CLAIM: (seconds_of(claimer) - before) / count * 1e3,
        goals.CLAIM_WAIT: (time.monotonic() - began) / count * 1e3,
    }


async def requotes(exchange: Exchange) -> Figures:
    """Measure the recorder and the database while the bot replaces its bids in all markets."""
    recorder = exchange.process(RECORDER.folder)
    before, own = exchange.used(), seconds_of(recorder)
    logged, size = size_of(exchange.database, "history_log"), size_of(exchange.database)
    books = size_of(exchange.database, "history_books")
    await _requote(exchange, REQUOTES)
    own, server = seconds_of(recorder) - own, exchange.used().since(before).database
    exchange.server.sql("history", "VACUUM ANALYZE history_orders")
    lasting = sum(size_of(exchange.database, one) for one in ("history_log", "history_books"))
    return {
        goals.REQUOTE: own / REQUOTES * 1e6,
        goals.REQUOTE_SERVER: server / REQUOTES * 1e6,
        goals.REQUOTE_BYTES: (lasting - logged - books) / REQUOTES,
        goals.REQUOTE_BYTES_KEPT: (size_of(exchange.database) - size) / REQUOTES,
    }


async def _requote(exchange: Exchange, times: int) -> None:
    others = range(FRONT_MARKETS + 1, exchange.size.markets + 1)
    markets = [others[one * 7_919 % len(others)] for one in range(times)]
    async with session_of(exchange.deployment, exchange.bot.key) as session:
        await execute(session, lambda out: exchange.bot.quote(out, markets))
    await asyncio.to_thread(await_recorded, exchange.deployment, exchange.database)
