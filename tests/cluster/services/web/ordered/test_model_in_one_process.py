"""The model of a bot's writes on the test exchange, where a seed repeats a walk exactly."""

import os
from collections import Counter
from types import SimpleNamespace

import pytest

from quorumbook.cluster.testing.client_network import SERVERS, WEB_PORT
from quorumbook.testing import Exchange
from tests.cluster.services.web.ordered.network import FAULTS
from tests.cluster.services.web.ordered.python_driver import drive
from tests.cluster.services.web.ordered.walks import walk

SEEDS = int(os.environ.get("ORDERED_SEEDS", "10"))


def walked(seeds, *, is_calm):
    async def walk_all(exchange):
        titles = {
            await exchange.add_market(title, min_shares=1): title
            for title in ("Hail today", "Fog today")
        }
        delayed = await exchange.add_market("Goal", min_shares=1)
        await exchange.admin.set_taker_delay(delayed, 300_000_000)
        keys = [(await exchange.add_user(100_000)).key for _ in range(2)]
        stage = SimpleNamespace(
            titles=titles,
            venue=SimpleNamespace(url=f"http://{SERVERS}:{WEB_PORT}"),
            webs=[SimpleNamespace(port=WEB_PORT)],
        )
        seen = Counter()
        for seed in seeds:
            seen += await walk(stage, (*keys, delayed), seed, drive, is_calm=is_calm)
        return seen

    limits = {"rate_refill": 200, "rate_burst": 200}
    with Exchange(limits=limits, max_seconds=300 * len(seeds)) as exchange:
        return exchange.run(walk_all(exchange))


def test_every_call_gets_through_the_rate_limit_in_its_order():
    seen = walked(range(SEEDS), is_calm=True)
    assert seen["accepted"]
    assert seen["cancelled_unsent"]


@pytest.mark.slow
def test_promises_hold_under_faults():
    seen = walked(range(100, 100 + 2 * SEEDS), is_calm=False)
    assert all(seen[fault] for fault in FAULTS)
    assert seen["accepted"]
