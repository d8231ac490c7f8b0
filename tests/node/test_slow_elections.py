"""Clients keep a slow leader as long as its followers do, and `ok-to-stop` guards a restart."""

import asyncio
import os
import signal
from collections.abc import Iterator

import pytest

from quorumbook import Client
from quorumbook.client.timing import ClientTiming
from tests.support.terminal import Terminal, running_cluster

_TIMING = "\n[timing]\nheartbeat_ms = 250\nelection_min_ms = 5500\nelection_max_ms = 6000\n"


@pytest.fixture(scope="module")
def qb(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    with running_cluster(tmp_path_factory.mktemp("slow") / "book", _TIMING) as terminal:
        yield terminal


def test_node_cannot_lengthen_a_chosen_timeout_or_any_without_limit() -> None:
    timing = ClientTiming(silence=1).for_slow_nodes(1_000)
    assert (timing.silence, timing.connect, timing.reply) == (1, 8, 10)
    assert ClientTiming().for_slow_nodes(0) == ClientTiming()


@pytest.mark.slow
def test_client_keeps_its_connection_to_a_leader_that_stalls(qb: Terminal) -> None:
    leader = qb.deployment.running(qb("status")["leader"])
    assert leader

    async def stall() -> None:
        async with Client.local(qb.data) as client:
            connection = client.session.connection
            os.kill(leader, signal.SIGSTOP)
            try:
                await asyncio.sleep(2.5)  # With the usual timing, it gives up after 1.7 seconds.
            finally:
                os.kill(leader, signal.SIGCONT)
            await client.admin.create_event("Weather", exclusive=False)
            assert client.session.connection is connection

    asyncio.run(stall())


@pytest.mark.slow
def test_node_is_ok_to_stop_only_while_all_others_are_well(qb: Terminal) -> None:
    first, second = (str(one) for one in (1, 2, 3) if one != qb("status")["leader"])
    qb("node", "stop", first)
    refused = qb.invoke(["node", "ok-to-stop", second, "--timeout", "1", "--data", str(qb.data)])
    assert refused.exit_code == 1
    assert f"node {first} does not answer" in refused.output
    assert qb("node", "ok-to-stop", first)["ok_to_stop"]

    qb("node", "start", first)

    assert qb("node", "ok-to-stop", second)["ok_to_stop"]
