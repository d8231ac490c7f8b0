"""Missing heartbeats cancel the orders of one API key, whatever else fails."""

import json
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from quorumbook.cluster.services.web.users.heartbeats import EXPIRY_SECONDS
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_polymarket_api import Program, channel, tokens
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.web_process import OtherWeb

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def beat(program: Program, last: str | None = "") -> str:
    """Send a heartbeat, and return the ID for the next one."""
    answer = program("POST", "/v1/heartbeats", {"heartbeat_id": last})
    assert answer.status == 200, answer.json
    return str(answer.json["heartbeat_id"])


def keep_beating(program: Program, until: Callable[[], bool]) -> None:
    """Send a heartbeat every second."""
    last, end = "", time.monotonic() + 120
    while not until():
        assert time.monotonic() < end
        last = beat(program, last)
        time.sleep(1)


def open_ids(program: Program) -> set[str]:
    """Return the open orders of the program's account."""
    return {one["id"] for one in program("GET", "/data/orders").json["data"]}


def place_until(program: Program, token: str, seconds: int) -> str:
    """Place an order with an expiration, and return its ID."""
    order = program.order(token, 30, 5, expiration=int(time.time()) + seconds)
    return str(program("POST", "/order", order | {"orderType": "GTD"}).json["orderID"])


@pytest.mark.parametrize("name", ["venue", "protected_venue"])
def test_heartbeats_keep_orders_and_their_end_cancels_only_those_of_the_key(
    name: str, request: pytest.FixtureRequest
) -> None:
    venue: Venue = request.getfixturevalue(name)
    bot = Program(venue)
    other_key, owner = Program(venue, bot.wallet, nonce=1), Browser(venue.url)
    owner.log_in(bot.wallet)
    approve(owner, bot.wallet)
    market = venue.open_market("Heartbeats")
    token = tokens(bot, market)[0]
    by_page = {"market": market, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "5"}
    assert owner("POST", "/v1/orders", by_page).status == 200
    other_key.place(token, 20, 5)
    kept = open_ids(bot)
    with channel(venue, "user", auth=bot.credentials) as user:
        own = {bot.place(token, 40, 5), place_until(bot, token, 3_600)}
        beat(bot, None)
        post_only = bot.order(token, 41, 5) | {"postOnly": True}
        own.add(bot("POST", "/order", post_only).json["orderID"])
        before = bot("GET", "/data/orders").json["data"]
        end = time.time() + EXPIRY_SECONDS + 2
        keep_beating(bot, lambda: time.time() > end)
        after = bot("GET", "/data/orders").json["data"]
        assert [one | {"created_at": 0} for one in after] == [
            one | {"created_at": 0} for one in before
        ]
        assert [one["order_type"] for one in after] == ["GTC", "GTD", "GTC", "GTC", "GTC"]
        last = time.time()
        beat(bot)
        wait_until(lambda: open_ids(bot) == kept, 60)
        assert time.time() - last >= 10
        messages = [json.loads(user.recv(30)) for _ in range(6)]
    assert [one["type"] for one in messages] == 3 * ["PLACEMENT"] + 3 * ["CANCELLATION"]
    assert {one["id"] for one in messages} == own
    bot.place(token, 40, 5)  # Without heartbeats again, so it has no end.
    shown = owner("GET", "/v1/orders").json["data"]
    assert [(one["time_in_force"], one["expires_at"]) for one in shown] == 3 * [("gtc", None)]


def test_orders_expire_when_no_web_process_knows_of_the_heartbeats(
    venue: Venue, tmp_path: Path
) -> None:
    """The process that is killed has a database of its own, so the other one cannot help."""
    watcher = Program(venue)
    token = tokens(watcher, venue.open_market("Killed"))[0]
    kept = watcher.place(token, 20, 5)
    alone = OtherWeb(venue.terminal.data, tmp_path, database=str(tmp_path / "alone.db"))
    with alone.running():
        bot = Program(venue, watcher.wallet, url=alone.url)
        bot.place(token, 40, 5)
        beat(bot)
        bot.place(token, 41, 5)
        assert len(open_ids(watcher)) == 3
    wait_until(lambda: open_ids(watcher) == {kept}, 90)


def test_heartbeat_needs_a_key_and_takes_no_other_fields(venue: Venue) -> None:
    bot = Program(venue)
    assert bot("POST", "/heartbeats").json["status"] == "ok"
    assert beat(bot, "an ID from before a restart")
    assert bot("POST", "/v1/heartbeats", {"heartbeat_id": ""}, POLY_SIGNATURE="no").status == 401
    assert "interval_ms" in bot("POST", "/v1/heartbeats", {"interval_ms": 500}).json["error"]
