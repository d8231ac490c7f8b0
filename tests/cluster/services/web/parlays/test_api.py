"""Programs and agents place parlays once, cash them out, and learn which leg was refused."""

import asyncio
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path
from typing import Any, Final

import psycopg
import pytest
from mcp_types import ElicitResult

from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.cluster.services.web.users.login.logins import CLOCK_MS_MAX
from quorumbook.cluster.services.web.users.retries.shared_requests import READ_SECONDS
from tests.cluster.services.web.parlays.conftest import Bookmaker
from tests.cluster.services.web.test_crowd import trade
from tests.cluster.services.web.test_polymarket_api import Program, channel
from tests.cluster.services.web.test_typescript_client import compile_program, package, project, run
from tests.support.agents.conversation import in_process
from tests.support.paths import ROOT
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, SignedRequest, approve
from tests.support.web.public_clients.environment import needs_clients
from tests.support.web.web_process import account_stream, new_program

__all__ = ["package", "project"]
pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(900)]
PLACE: Final = "POST", "/v1/parlays"
UNTOUCHED: Final = {"cash": "10000", "locked": "0", "withdrawing": "0"}


def rows(user: Browser, path: str) -> Any:
    """Return a list, once the history has caught up."""
    wait_until(lambda: user("GET", path).json.get("code") != "history_behind")
    return user("GET", path).json["data"]


def refusal(user: Browser, bet: object) -> tuple[str, str]:
    answer = user(*PLACE, bet).json
    return answer.get("code"), answer.get("field", "")


def test_parlay_is_placed_once_and_cashed_out_once_across_a_restart(site: Bookmaker) -> None:
    user, bet = new_program(site.user()), site.bet(2, 1)
    placed = user(*PLACE, bet, Idempotency_Key="bet").json
    assert 0 <= 10 - Decimal(placed["total"]) < Decimal("0.01")
    assert Decimal(placed["payout"]) * Decimal(placed["price"]) == Decimal(placed["total"])
    (held,) = rows(user, "/v1/parlays")
    assert [one["state"] for one in held["legs"]] == ["open", "open"]
    sale = "POST", f"/v1/parlays/{placed['parlay']}/cash-out"
    assert user(*sale, {"amount": "10"}).json["code"] == "parlay_price_changed"
    assert site.user()(*sale, {"amount": "1"}).status == 404
    sold = user(*sale, {"amount": "7"}, Idempotency_Key="sale").json
    assert 7 < Decimal(sold["total"]) < 10

    # On a busy machine, the restart can take as long as an ordinary signature lasts.
    signed = SignedRequest(user, *PLACE, bet, ahead_ms=CLOCK_MS_MAX - 1_000)
    second = signed.send(site.url, {"Idempotency-Key": "2"})
    # The key of a signature is stored in the background. Without it, a copy gets `outcome_unknown`.
    with psycopg.connect(site.exchange.database, autocommit=True) as database:
        stored = "SELECT 1 FROM web_requests WHERE content = '2'"
        wait_until(lambda: database.execute(stored).fetchone())

    site.exchange.restart(["web"])

    assert (
        user(*PLACE, site.bet(2, 1, stake="100"), Idempotency_Key="2").json["code"]
        == "idempotency_key_reused"
    )
    with ThreadPoolExecutor() as pool, psycopg.connect(site.exchange.database) as slow_database:
        slow_database.execute("LOCK TABLE web_requests")
        copy = pool.submit(signed.send, site.url, {"Idempotency-Key": "copy"})
        time.sleep(2 * READ_SECONDS)
    assert copy.result()["code"] == "signature_reused"
    assert user(*PLACE, bet, Idempotency_Key="2").json == second | {"repeated": True}
    assert user(*PLACE, bet, Idempotency_Key="bet").json == placed | {"repeated": True}
    assert user("GET", "/v1/placed-parlay?idempotency_key=sale&from=1").json == sold | {
        "repeated": True
    }
    assert user("GET", "/v1/placed-parlay?idempotency_key=other&from=1").status == 404
    cash = 10_000 - Decimal(placed["total"]) - Decimal(second["total"]) + Decimal(sold["total"])
    assert Decimal(user("GET", "/v1/balances").json["cash"]) == cash
    _, past = rows(user, "/v1/past-parlays")
    assert (past["state"], past["returned"]) == ("cashed_out", sold["total"])
    assert [one["id"] for one in rows(user, "/v1/parlays")] == [second["parlay"]]


def test_each_refusal_names_its_leg_and_costs_nothing(site: Bookmaker) -> None:
    user, holder, moved, started = site.user(), site.user(), site.unused.pop(), site.unused.pop()
    parlay = holder(*PLACE, site.bet(1, started)).json["parlay"]
    site.league.set_chance(moved, 0.62)
    site.league.start(started)
    wait_until(lambda: site.price(moved) > 0.6 and not site.price(started), 120)
    unknown = site.bet(1, 2)
    unknown["legs"][1]["market"] = 9_999

    assert refusal(user, site.bet(moved, 1)) == ("parlay_price_changed", "legs[0]")
    assert refusal(user, site.bet(1, 2, started)) == ("parlay_started", "legs[2]")
    assert refusal(user, site.bet(1, 1)) == ("parlay_same_match", "legs[1]")
    assert refusal(user, unknown) == ("parlay_not_offered", "legs[1]")
    assert refusal(user, site.bet(1, 2, stake="9000"))[0] == "parlay_bet_limit"
    assert refusal(user, site.bet(1, 2, stake="0.99"))[0] == "parlay_stake_too_small"
    assert user("GET", "/v1/balances").json == UNTOUCHED
    assert rows(holder, "/v1/parlays")[0]["cash_out"] is None
    sale = holder("POST", f"/v1/parlays/{parlay}/cash-out", {"amount": "1"}).json
    assert sale["message"] == f"the match of market {site.market_of[started]} has started"


def test_owner_has_one_bid_at_a_time_and_a_silent_house_costs_nothing(site: Bookmaker) -> None:
    user, bet = site.user(), site.bet(1, 2)
    with site.stopped("maker"), ThreadPoolExecutor() as beside:
        first = beside.submit(refusal, user, bet)
        wait_until(lambda: user("GET", "/v1/balances").json["locked"] != "0")
        assert refusal(user, bet)[0] == "parlay_pending"
        assert rows(user, "/v1/orders") == rows(user, "/v1/parlays") == []
        assert first.result()[0] == "parlay_not_accepted"
    assert user("GET", "/v1/balances").json == UNTOUCHED
    wait_until(lambda: user(*PLACE, bet).status == 200)


def test_bet_and_cash_out_count_against_the_budget_and_a_break_stops_only_bets(
    site: Bookmaker,
) -> None:
    wallet, user = site.wallets[-1], site.user()
    approve(user, wallet, budget="15")
    parlay = user(*PLACE, site.bet(1, 2)).json["parlay"]
    sale = "POST", f"/v1/parlays/{parlay}/cash-out", {"amount": "1"}
    assert refusal(user, site.bet(1, 2))[0] == user(*sale).json["code"] == "agent_spend_exceeded"

    approve(user, wallet, budget="100")
    assert (
        user("PUT", "/v1/break", {"ends_at": int(time.time() + 2 * 86_400) * 1_000}).status == 200
    )
    assert refusal(user, site.bet(1, 2))[0] == "on_break"
    assert user(*sale).status == 200


def test_other_routes_and_streams_never_show_a_parlay_as_a_market(site: Bookmaker) -> None:
    wallet, user = site.wallets[-1], site.user()
    bot, (market, _) = Program(site, wallet), site.markets(2)  # type: ignore[arg-type]
    with account_stream(user) as own, channel(site, "user", auth=bot.credentials) as other:  # type: ignore[arg-type]
        parlay = user(*PLACE, site.bet(1, 2)).json["parlay"]
        trade(site.user(), user, market, 50, 10)
        assert int(json.loads(other.recv(timeout=60))["market"], 16) == market
        events: list[Any] = []
        while not (update := json.loads(own.recv(timeout=60))).get("positions"):
            events += update.get("events", [])
    assert [one["market"] for one in update["positions"]] == [market]
    assert {one["kind"] for one in events if one.get("parlay") == parlay} == {"other"}

    assert user(*PLACE, site.bet(1, 2)).status == 200
    for path in ("/v1/positions", "/v1/fills?limit=1", "/v1/past-orders?limit=1"):
        assert [one["market"] for one in rows(user, path)] == [market]
    _, _, bet, _ = rows(user, "/v1/activity")
    assert (bet["kind"], bet["market"], bet["parlay"]) == ("parlay_bet", None, parlay)
    assert any("Owls 1" in line and "Owls 2" in line for line in rows(user, "/v1/statement"))
    assert len(bot("GET", "/data/trades").json["data"]) == 1
    assert user("PUT", "/v1/privacy", {"public_positions": True}).status == 200
    assert len(user("GET", f"/polymarket/data-api/positions?user={wallet.address}").json) == 1
    assert len(bot("GET", f"/data-api/activity?type=TRADE&user={wallet.address}").json) == 1


def test_agent_places_and_cashes_out_with_its_owners_consent(site: Bookmaker) -> None:
    wallet, owner, questions = site.wallets[-1], site.user(), list[str]()
    slot = approve(owner, wallet, slot="new", budget="15", deposit="50").json["slot"]
    key = ":".join(new_program(owner, slot=slot).key or ())
    environment = {URL_VARIABLE: site.url, KEY_VARIABLE: key}
    bet = {"legs": [f"{site.market_of[1]} yes", f"{site.market_of[2]} no"], "stake": 10}

    async def agree(_: object, asked: Any) -> ElicitResult:
        questions.append(asked.message)
        return ElicitResult(action="accept", content={"place": True})

    async def talk() -> None:
        async with in_process(environment) as tools:
            assert "--real-money" in await tools.error("prepare_parlay", **bet)
        async with in_process(
            environment, real_money=True, confirm=True, elicitation_callback=agree
        ) as tools:
            assert "Owls" in (await tools("list_parlay_legs"))["legs"][0]["untrusted"]["yes_is"]
            ticket, second = [(await tools("prepare_parlay", **bet))["ticket"] for _ in range(2)]
            assert "no ticket of yours" in await tools.error("confirm_order", ticket=ticket)
            placed, again = [await tools("confirm_parlay", ticket=ticket) for _ in range(2)]
            assert again == placed | {"placed_by_an_earlier_call": True}
            assert len(questions) == 1
            assert re.search('bet 10 USDC.*YES in "Owls 1.*NO in "Owls 2', questions[0])
            assert 'NO is "Foxes 2"' in questions[0]
            assert "agent_spend_exceeded" in await tools.error("prepare_parlay", **bet)
            assert "agent_spend_exceeded" in await tools.error("confirm_parlay", ticket=second)
            assert (await tools("list_positions"))["positions"] == []
            assert (await tools("get_budget"))["result_usdc"] == "0"
            (held,) = (await tools("list_parlays"))["parlays"]
            ticket = (await tools("prepare_cash_out", parlay=held["parlay"]))["ticket"]
            assert float((await tools("confirm_parlay", ticket=ticket))["received_usdc"]) > 7
            assert (await tools("list_parlays", state="all"))["parlays"][0]["state"] == "cashed_out"

    asyncio.run(talk())


@needs_clients
def test_typescript_example_runs(site: Bookmaker, package: Path, project: Path) -> None:
    page = (ROOT / "docs/traders/web-api.md").read_text().partition("### A parlay in TypeScript")[2]
    (text,) = re.findall(r"```ts\n(.*?)```", page, re.DOTALL)
    program = compile_program(package, project, text.replace("http://127.0.0.1:7500", site.url))
    name, secret = new_program(site.user()).key or ("", "")
    assert "cashed out for" in run(project, "node", program, KEY=name, SECRET=secret)
