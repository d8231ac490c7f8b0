"""Bots and agents learn the teams' names, and a maker outlives a failover and a restart."""

import asyncio
import json
import os
import re
import shutil
import subprocess
import sys
from contextlib import ExitStack
from decimal import Decimal
from itertools import cycle
from pathlib import Path
from typing import Any, Final

import pytest
from mcp_types import ElicitResult

from quorumbook import ApiError, SyncWebClient
from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.client.web.answers import AccountSnapshot, AccountUpdate
from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.markets.maker.maker import Maker, MakerStatus
from quorumbook.cluster.services.markets.sports.odds_feed import current_pairings
from tests.cluster.services.markets.resolvers.world import now, running_world
from tests.cluster.services.web.parlays.conftest import MATCHES, Bookmaker
from tests.support.agents.conversation import in_process
from tests.support.league import SOURCE
from tests.support.markets import USDC
from tests.support.paths import ROOT
from tests.support.reference.league import LocalLeague
from tests.support.waiting import wait_until
from tests.support.web.balancing_proxy import PROXY_AUTHORITY, balancing_proxy
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(900)]

MAKER: Final = ROOT / "docs" / "examples" / "web_maker.py"
PYTHON: Final = os.environ.get("QUORUMBOOK_TEST_CLIENT_PYTHON", sys.executable)
"""It may be that of an environment which has only the client package."""
SECOND_SOURCE: Final = """
[matches.odds]
name = "Another Quorumbook"
json = "URL/polymarket/gamma/markets/keyset?closed=false&limit=100&after_cursor={cursor}"
list = "/markets"
cursor = "/next_cursor"
starts = "/gameStartTime"
home = "/outcomes/0"
away = "/outcomes/1"
token = "/clobTokenIds/0"
books = "URL/polymarket/books"
depth = 5
pays = { walkover = "winner", retirement = "winner", abandoned = "half", tie = "half" }
"""


def key_in(site: Bookmaker) -> str:
    return ":".join(new_program(site.user()).key or ())


def test_agent_finds_the_away_team_and_its_owner_is_asked_by_that_name(site: Bookmaker) -> None:
    wallet, owner, questions = site.wallets[-1], site.user(), list[str]()
    slot = approve(owner, wallet, slot="new", budget="15", deposit="50").json["slot"]
    key = ":".join(new_program(owner, slot=slot).key or ())

    async def agree(_: object, asked: Any) -> ElicitResult:
        questions.append(asked.message)
        return ElicitResult(action="accept", content={"place": True})

    async def talk() -> None:
        environment = {URL_VARIABLE: site.url, KEY_VARIABLE: key}
        async with in_process(
            environment, real_money=True, confirm=True, elicitation_callback=agree
        ) as tools:
            found = await tools("search_events", words="Owls 2 vs Foxes 2", cursor=None)
            (market,) = found["events"][0]["markets"]
            assert market["untrusted"]["no_is"] == "Foxes 2"
            order = {"market": market["market"], "side": "buy", "outcome": "no"}
            ticket = (await tools("prepare_order", **order, price=0.2, shares=10))["ticket"]
            await tools("confirm_order", ticket=ticket)
            assert '"Owls 2 v Foxes 2" (NO is "Foxes 2")' in questions[0]
            whole = await tools("get_market", market=market["market"])
            assert whole["untrusted"]["yes_is"] == "Owls 2"
            (resting,) = (await tools("list_orders"))["orders"]
            book = await tools("get_book", market=market["market"])
            assert resting["untrusted"] == book["untrusted"] == market["untrusted"]

    asyncio.run(talk())


def test_polymarket_routes_name_the_teams_and_serve_another_exchange_as_odds(
    site: Bookmaker, tmp_path: Path
) -> None:
    visitor, market = Browser(site.url), site.market_of[1]
    gamma = visitor("GET", f"/polymarket/gamma/markets/{market}").json
    assert json.loads(gamma["outcomes"]) == ["Owls 1", "Foxes 1"]
    tokens = visitor("GET", f"/polymarket/markets/{gamma['conditionId']}").json["tokens"]
    assert [one["outcome"] for one in tokens] == ["Owls 1", "Foxes 1"]

    file = tmp_path / "second.toml"
    own = site.league.file.read_text().partition("[matches.odds]")[0]
    file.write_text(own + SECOND_SOURCE.replace("URL", site.url))
    pairings = asyncio.run(current_pairings(read_markets_file(file).matches[0]))
    first = pairings[0]
    assert first.odds is not None
    assert (first.doubt, first.odds.fault) == ("", "")
    assert first.odds.chances[0] == pytest.approx(0.5, abs=0.03)


def test_maker_follows_the_books_of_another_exchange_into_the_match(
    site: Bookmaker, tmp_path: Path
) -> None:
    match, league = site.unused.pop(), LocalLeague([0.5] * MATCHES)
    league.games = [dict(site.league.games[match - 1])]
    odds = SECOND_SOURCE.replace("URL", site.url) + 'poll = "1s"\nmax_age = "2m"\nin_play = true\n'

    async def follow() -> None:
        async with running_world(seconds=200) as world:
            world.answer = league.answer
            world.scheduler(file := world.file(SOURCE.replace('"60s"', '"1d"') + odds))
            client = await world.exchange.trader(10_000 * USDC)
            world.exchange.start(Maker(client, file, MakerStatus(), tmp_path / "ledger.json").run())

            async def await_quotes(chance: float, *, is_shown: bool = True) -> None:
                # During a match, both makers take odds that stand still for a frozen source.
                for step in cycle((-0.01, 0, 0.01)):
                    site.league.set_chance(match, round(chance + step, 2))
                    await world.until(now() + 1.5)
                    book = await world.queries.depth(1) if await world.queries.markets() else None
                    best = [one[0].price for one in (book.bids, book.asks) if one] if book else []
                    is_near = len(best) == 2 and abs(sum(best) / 20_000 - chance) <= 0.02
                    if is_near if is_shown else not best:
                        return

            await await_quotes(0.5)
            await await_quotes(0.6)
            site.league.start(match)
            league.games[0] |= site.league.games[match - 1]
            await await_quotes(0.7)
            site.league.cancel(match)  # Only the other exchange hears of it, and empties its book.
            await await_quotes(0.7, is_shown=False)

    asyncio.run(follow())


@pytest.mark.skipif(not shutil.which("caddy"), reason="apt install caddy")
def test_streams_pass_the_proxy_of_a_launch_with_tls_and_go_on_after_its_restart(
    site: Bookmaker, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (market,), key, port = site.markets(1), key_in(site), free_base_port()
    url, upstream = f"https://localhost:{port}", [int(site.url.rpartition(":")[2])]
    with ExitStack() as ending, ExitStack() as proxy:
        proxy.enter_context(balancing_proxy(tmp_path, port, upstream, with_tls=True))
        with SyncWebClient(url, retry_seconds=0) as doubting, pytest.raises(ApiError):
            next(doubting.watch_book(market))
        monkeypatch.setenv("REQUESTS_CA_BUNDLE", str(tmp_path / PROXY_AUTHORITY))
        client = ending.enter_context(SyncWebClient(url, key))
        books, account = client.watch_book(market), client.watch_account()
        assert next(books).bids == []
        assert isinstance(next(account), AccountSnapshot)
        first = client.place(market, "buy", "yes", "0.3", 10)
        assert next(books).bids == [(Decimal("0.3"), Decimal(10))]

        proxy.close()
        with SyncWebClient(site.url, key) as direct:
            second = direct.place(market, "buy", "yes", "0.4", 10)
        proxy.enter_context(balancing_proxy(tmp_path, port, upstream, with_tls=True))
        assert any(len(one.bids) == 2 for one in books)
        updates = (one for one in account if isinstance(one, AccountUpdate))
        events = (event.order_id for one in updates for event in one.events)
        assert [next(events), next(events)] == [first.order_id, second.order_id]
        assert client.cancel_all().cancelled == 2


def test_example_of_the_guide_bets_on_a_team_and_buys_a_parlay(site: Bookmaker) -> None:
    page = (ROOT / "docs" / "traders" / "first-bot.md").read_text()
    program, key = re.findall(r"```python\n(.*?)```", page, re.DOTALL)[2], key_in(site)
    variables = {**os.environ, "QUORUMBOOK_URL": site.url, "QUORUMBOOK_KEY": key}
    subprocess.run([PYTHON, "-P", "-c", program], env=variables, check=True)
    with SyncWebClient(site.url, key) as client:
        assert [(one.yes > 0, one.no > 0) for one in client.positions()] == [(False, True)]
        wait_until(lambda: [one for one in client.parlays() if one.cash_out])
        (held,) = client.parlays()
        assert held.cash_out is not None
        assert client.cash_out(held.id, held.cash_out - 1).total > 5


def test_maker_of_the_guide_quotes_through_a_failover_and_a_restart(
    site: Bookmaker, tmp_path: Path
) -> None:
    assert len(MAKER.read_text().splitlines()) <= 60
    (market,), key = site.markets(1), key_in(site)
    variables = {**os.environ, "QUORUMBOOK_URL": site.url, "QUORUMBOOK_KEY": key}
    words = [PYTHON, "-P", str(MAKER), str(market), "0.50"]
    with (
        SyncWebClient(site.url, key, retry_seconds=90) as owner,
        SyncWebClient(site.url, key_in(site), retry_seconds=90) as taker,
        subprocess.Popen(words, env=variables, cwd=tmp_path) as bot,
    ):

        def await_quotes(sales: int) -> None:
            def are_right() -> bool:
                found = sorted((one.outcome, int(one.price * 100)) for one in owner.orders(market))
                assert len(found) == len(dict(found)), "an order is doubled"
                return found == [("no", 49 + sales), ("yes", 49 - sales)]

            wait_until(are_right, 120, every=0.2)

        try:
            for sales, fault in enumerate(("none", "leader", "web", "leader")):
                await_quotes(sales)
                leader = asyncio.run(_leader(site))
                assert taker.place(market, "buy", "no", "0.6", 5, time_in_force="ioc").filled == 5
                if fault == "leader":  # The bot is replacing its orders now.
                    site.exchange.process("node", leader).kill()
                    site.exchange.await_ready()
                elif fault == "web":
                    site.exchange.restart({"web"})
            await_quotes(4)
            assert bot.poll() is None
        finally:
            bot.kill()
        assert [one.yes for one in owner.positions()] == [Decimal(20)]
        wait_until(lambda: not owner.orders(market), 60, every=0.5)


async def _leader(site: Bookmaker) -> int:
    async with site.exchange.operator() as client:
        nodes = [tuple(one) for one in site.exchange.nodes]
        return 1 + nodes.index(tuple(client.session.leader or ()))
