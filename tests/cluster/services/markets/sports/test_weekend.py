"""A weekend of matches in a few minutes, on a cluster whose programs are killed in turn."""

import asyncio
import os
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from itertools import cycle
from pathlib import Path

import pytest
from aiohttp import web

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.node.domain.terms import Intent, MarketState, TimeInForce
from tests.cluster.services.markets.test_up_markets import started
from tests.support.league import League
from tests.support.markets import USDC, serving
from tests.support.sports import TOKEN, VARIABLES, Game, Provider, State, settings
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

VICTIMS = ("scheduler", "resolver-1", "leader", "maker", "resolver-2", "resolver-3")
HOME, DRAW, AWAY = [10_000, 0, 0], [0, 10_000, 0], [0, 0, 10_000]
THIRDS = [3_333, 3_334, 3_333]
FIRST_START, PLAYING, WAIT, WINDOW = 240, 20, 120, 150
PATIENCE_SECONDS = 900.0
BUYING_SECONDS = 20
"""Between two kills. Each order waits a second, so 400 markets would last into the payouts."""


@contextmanager
def providing(provider: Provider | League) -> Iterator[str]:
    """Serve a provider from a thread, and yield its address."""
    urls: list[str] = []
    ended = threading.Event()

    async def answer(request: web.Request) -> web.Response:
        found = provider.answer(request)
        return found if isinstance(found, web.Response) else web.json_response(found)

    async def serve() -> None:
        async with serving(answer) as url:
            urls.append(url)
            await asyncio.to_thread(ended.wait)

    thread = threading.Thread(target=asyncio.run, args=(serve(),))
    thread.start()
    try:
        wait_until(lambda: bool(urls))
        yield urls[0]
    finally:
        ended.set()
        thread.join()


def script(number: int) -> tuple[Game, list[int]]:
    """Return a match, and what its markets must pay. Odd numbers are football."""
    is_football, starts = number % 2, FIRST_START + number
    teams, ends = (f"Home {number}", f"Away {number}"), starts + PLAYING
    game = Game(number + 5_000 * (not is_football), State(starts, teams=teams))
    won, later = game.played(starts, ends, (2, 1)), starts + WAIT // 2
    unknown = Game(game.id, State(starts)._replace(teams=teams[:1])).then(60, teams=teams)
    scripts = [
        (won, HOME, 10_000),
        (game.played(starts, ends, (0, 1)), AWAY, 0),
        (game.played(starts, ends, (1, 1)), DRAW, 5_000),
        (unknown.played(starts, ends, (3, 0)), HOME, 10_000),
        (won.then(ends + 45, score=(2, 3)), AWAY, 0),
        (won.then(ends + 45, status="cancelled"), THIRDS, 5_000),
        (game.then(starts - 10, status="cancelled"), THIRDS, 5_000),
        (game.then(starts - 10, starts=later).played(later, later + PLAYING, (0, 2)), AWAY, 0),
        (game.then(starts - 10, status="postponed"), THIRDS, 5_000),
        (game.then(starts - 10, starts=60 * 86_400), THIRDS, 5_000),
    ]
    game, three, two = scripts[number // 2 % len(scripts)]
    return game, three if is_football else [two]


async def prices(client: Client) -> dict[int, list[int | None]]:
    """Return what the markets of each match have paid."""
    ids = {one.number: int(one.name.partition("#")[2]) for one in await client.queries.events()}
    paid: dict[int, list[int | None]] = {}
    for one in await client.queries.markets():
        price = one.price if one.state == MarketState.RESOLVED else None
        paid.setdefault(ids.get(one.event, 0), []).append(price)
    return paid


async def buy(client: Client, bought: dict[int, int]) -> None:
    """Buy a share of YES from the maker wherever there is none yet, and note its cost."""
    end = time.monotonic() + BUYING_SECONDS
    for one in await client.queries.markets():
        if one.state == MarketState.OPEN and one.number not in bought and time.monotonic() < end:
            before = await client.queries.account()
            with suppress(RejectedError):
                reply = await client.orders.place(
                    one.number, Intent.BUY_YES, 9_000, 100, time_in_force=TimeInForce.FOK
                )
                after = await client.queries.account()
                assert before is not None
                assert after is not None
                if reply.filled:
                    bought[one.number] = before.cash_free - after.cash_free


def kill(terminal: Terminal, victim: str) -> None:
    if victim == "leader":
        terminal("node", "kill", str(terminal("status")["leader"]))
        return
    process = found(terminal.data, [victim])[victim]
    assert process is not None
    os.kill(process, signal.SIGKILL)
    wait_until(lambda: not found(terminal.data, [victim])[victim])


@pytest.mark.soak
@pytest.mark.timeout(2_400)
@pytest.mark.parametrize("matches", [20, pytest.param(200, marks=pytest.mark.endurance)])
def test_weekend_of_matches_pays_as_the_terms_say(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, matches: int
) -> None:
    """`up` restarts what was killed, as systemd would. Nobody uses an operator's command."""
    for variable in VARIABLES:
        monkeypatch.setenv(variable, TOKEN)
    games, expected = zip(*map(script, range(1, matches + 1)), strict=True)
    provider, file = Provider(time.time(), per_minute=200), tmp_path / "weekend.toml"
    keys = {"poll": "4s", "challenge": f"{WINDOW}s", "wait": f"{WAIT}s", "most": 100}
    bought: dict[int, int] = {}
    paid: dict[int, list[int | None]] = {}
    with ExitStack() as ending:
        url = ending.enter_context(providing(provider))
        file.write_text("".join(settings(one, url, **keys) for one in ("football", "esports")))
        terminal = ending.enter_context(started(tmp_path, file))
        terminal("account", "create", "alice", "--deposit", "1000")
        provider.begins, provider.games = time.time(), list(games)
        for turn, victim in enumerate(cycle(VICTIMS)):
            kill(terminal, victim)
            time.sleep(5)
            terminal("up", "--detach")
            paid, seconds = read(terminal.data, prices), time.time() - provider.begins
            if seconds < FIRST_START:  # Later, payouts would change the cash too.
                trade(terminal.data, lambda client: buy(client, bought), "alice")
            is_paid = len(paid) == len(games) and all(None not in one for one in paid.values())
            if (is_paid and turn >= len(VICTIMS)) or seconds > FIRST_START + PATIENCE_SECONDS:
                break
        assert paid == {game.id: one for game, one in zip(games, expected, strict=True)}
        markets = {one.number: one for one in read(terminal.data, lambda c: c.queries.markets())}
        cash = 1_000 * USDC + sum(100 * markets[one].price - cost for one, cost in bought.items())

        def is_paid_out() -> bool:
            account = read(terminal.data, lambda client: client.queries.account(), "alice")
            return account is not None and account.cash_free == cash

        assert bought
        wait_until(is_paid_out)
