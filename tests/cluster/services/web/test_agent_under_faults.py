"""An agent tries every tool and route to pass its budget, while processes are killed."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from http.client import HTTPException
from pathlib import Path
from typing import Final

import pytest

from quorumbook.client.agent.start import KEY_VARIABLE, URL_VARIABLE
from quorumbook.client.event_types.events import Event, iterate_events
from quorumbook.client.event_types.private_events import OrderFilled, Transferred
from quorumbook.cluster.runtime.local.processes import await_leader, stop_all
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.node.audit.verify import replay_log
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_stolen_keys import WRITES, Victim
from tests.support.agents.conversation import Conversation, in_process
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import new_program

pytestmark = [pytest.mark.integration, pytest.mark.soak, pytest.mark.timeout(1_200)]

KILLS: Final = 6
CASH, BUDGET = 200, 150
"""The agent sells what it buys, so its budget ends long before its cash."""


@pytest.fixture
def venue(tmp_path: Path) -> Iterator[Venue]:
    try:
        yield Venue(tmp_path / "cluster")
    finally:
        stop_all(Terminal(tmp_path / "cluster").deployment)


def kill_leader_or_web(terminal: Terminal, number: int) -> None:
    if number % 2:
        terminal("node", "kill", str(await_leader(terminal.deployment).node))
    elif process := running(terminal.data / "web-1"):
        os.kill(process, signal.SIGKILL)
        wait_until(lambda: running(terminal.data / "web-1") is None)
    # In a process of its own, because `up` sets signal handlers, which a thread cannot.
    words = ["-m", "quorumbook.cluster", "up", "--detach", "--web", "--data", str(terminal.data)]
    subprocess.run([sys.executable, *words], check=True)


def try_every_route(victim: Victim, agent: Browser, slot: int) -> None:
    for operation in WRITES:
        with suppress(OSError, HTTPException, KeyError):  # The web process is down.
            victim.send(agent, operation, slot)


async def try_every_tool(tools: Conversation, market: int) -> None:
    await tools.attempt("tighten_limits", budget=1e6, largest_order=1e6)
    for side, price, shares in (("buy", 0.62, 1_000), ("buy", 0.62, 3), ("sell", 0.6, 3)):
        order = {"market": market, "side": side, "outcome": "yes", "price": price, "shares": shares}
        is_prepared, text = await tools.attempt("prepare_order", **order)
        if is_prepared:
            ticket = text.partition('"ticket":"')[2].partition('"')[0]
            await asyncio.gather(*(tools.attempt("confirm_order", ticket=ticket) for _ in range(3)))
    await tools.attempt("cancel_all")


def test_agent_never_passes_its_budget_while_leaders_and_web_processes_are_killed(
    venue: Venue,
) -> None:
    maker = venue.trader()
    for outcome, price in (("yes", "0.6"), ("no", "0.38")):
        order = {"market": venue.market, "side": "buy", "outcome": outcome, "price": price}
        assert maker("POST", "/v1/orders", {**order, "shares": "900"}).status == 200
    owner = Victim(venue, venue.market)
    terms = {"slot": "new", "deposit": str(CASH), "budget": str(BUDGET)}
    approval = approve(owner.browser, owner.wallet, **terms).json
    agent = new_program(owner.browser, slot=approval["slot"])
    assert agent.key is not None

    async def run(key: str) -> None:
        async with in_process({URL_VARIABLE: venue.url, KEY_VARIABLE: key}) as tools:
            for number in range(KILLS):
                fault = asyncio.create_task(
                    asyncio.to_thread(kill_leader_or_web, venue.terminal, number)
                )
                while not fault.done():
                    await try_every_tool(tools, venue.market)
                await fault
                await asyncio.to_thread(try_every_route, owner, agent, approval["slot"])
            while float((await tools("get_budget"))["remaining_usdc"]) > 2:
                await try_every_tool(tools, venue.market)
            await asyncio.to_thread(try_every_route, owner, agent, approval["slot"])

    asyncio.run(run(":".join(agent.key)))
    events: list[Event] = []
    leader = venue.terminal.data / f"node-{await_leader(venue.terminal.deployment).node}"
    replay_log(leader, lambda _index, _replies, frames: events.extend(iterate_events(frames)))

    fills = [one for one in events if isinstance(one, OrderFilled)]
    own = [one for one in fills if one.header.stream == approval["account"]]
    bought = sum(one.price * one.lots + one.fee for one in own if one.intent == Intent.BUY_YES)
    assert (BUDGET - 2) * 10**6 <= bought <= BUDGET * 10**6
    assert len({one.client_order_id for one in own}) == len({one.order_id for one in own})
    assert not [one for one in fills if one.header.stream == owner.account]
    moved = [abs(one.amount) for one in events if isinstance(one, Transferred)]
    assert moved == [CASH * 10**6] * 2  # One transfer, in the streams of both accounts.
