"""The web process sees that orders are refused for silent settlers, also while the log is idle."""

import asyncio
import time
from types import SimpleNamespace

import pytest

from quorumbook.client import Client
from quorumbook.cluster.services.web.exchange.venue import pauses
from tests.support.node.single_node import OPERATOR, single_node

pytestmark = pytest.mark.integration

HOUR_NS = 3_600 * 10**9


def test_settlers_count_as_silent_two_days_after_the_vault_was_bound(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def body() -> None:
        async with single_node() as node, Client([("127.0.0.1", node.port)], OPERATOR) as client:
            await client.vault.bind(1, bytes([8]) * 20, bytes([9]) * 20)
            bound_ns = (await client.queries.status()).stamp_ns
            watched = pauses.Pauses(client.queries, client.vault, time.monotonic)
            await watched.of_exchange()

            for hours, is_silent in ((47, False), (49, True)):
                clock = SimpleNamespace(time_ns=lambda hours=hours: bound_ns + hours * HOUR_NS)
                monkeypatch.setattr(pauses, "clocks", clock)
                assert watched.are_settlers_silent == is_silent

    asyncio.run(body())
