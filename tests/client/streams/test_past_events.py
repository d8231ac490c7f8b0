"""Replay of past events when a node no longer has the oldest ones."""

import asyncio

import pytest

from quorumbook.client import SubscriptionRefusedError
from quorumbook.client.event_types.private_events import OrderRested
from quorumbook.node.domain.terms import Intent
from quorumbook.node.gateway.gateway_limits import GatewayLimits
from quorumbook.node.protocol.refusals import Refusal
from tests.client.test_client import client_of, set_up
from tests.support.node.single_node import OPERATOR, TRADERS, History, single_node

pytestmark = pytest.mark.integration


def test_partial_replay_starts_at_the_oldest_retained_event() -> None:
    async def run() -> None:
        limits = GatewayLimits(heartbeat_ms=50)
        async with single_node(history=History(5), limits=limits) as node:
            async with client_of([node], OPERATOR) as operator:
                await set_up(operator)
            async with client_of([node], TRADERS[0]) as busy, client_of([node], TRADERS[1]) as idle:
                for _ in range(10):
                    await busy.orders.place(1, Intent.BUY_YES, 4_000, 1)
                with pytest.raises(SubscriptionRefusedError) as refused:
                    await busy.market_data.executions(after=0)
                assert refused.value.reason == Refusal.TOO_OLD
                events = await busy.market_data.executions(after=0, partial=True)
                nothing = await idle.market_data.executions(after=0, partial=True)
                await busy.orders.place(1, Intent.BUY_YES, 4_000, 1)
                account = await busy.queries.account()
                assert account is not None
                newest = account.stream_sequence
                found = [(await anext(aiter(events))).header.stream_sequence for _ in range(6)]
                assert found == list(range(newest - 5, newest + 1))
                while nothing.last_sequence != 1:  # A heartbeat reports the sequence.
                    await asyncio.sleep(0.001)
                await idle.orders.place(1, Intent.BUY_YES, 4_000, 1)
                event = await anext(aiter(nothing))
                assert isinstance(event, OrderRested)
                assert (event.header.stream_sequence, idle._reader.reconnections) == (2, 0)

    asyncio.run(asyncio.wait_for(run(), 60))
