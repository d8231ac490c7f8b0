"""Orders on the fast path and on a WebSocket, while the cluster does not answer."""

import json
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

import pytest

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.processes import await_leader, signal_node
from quorumbook.cluster.services.web.api.stream.trading import IN_FLIGHT_MAX
from tests.cluster.services.web.test_fast_path import signed
from tests.cluster.services.web.test_http_protocol import connected
from tests.cluster.services.web.test_stream_orders import open_ids
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.order_stream import order_stream
from tests.support.web.web_process import new_program, new_trader

ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.1", "shares": "1"}


class Exchange(NamedTuple):
    """A cluster with one market, and its web process."""

    terminal: Terminal
    url: str

    def bot(self) -> Browser:
        """Return a program for a new account."""
        return new_program(new_trader(self.terminal, self.url))


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Exchange]:
    data = tmp_path_factory.mktemp("leaderless") / "cluster"
    with running_cluster(data) as terminal:
        terminal("up", "--detach", "--web")
        terminal("event", "create", "Weather", "--independent")
        terminal("market", "create", "1", "Rain", "--open")
        yield Exchange(terminal, terminal("status")["web"][0]["url"])


@contextmanager
def stopped(nodes: Deployment) -> Iterator[None]:
    """Stop all nodes for a while."""
    try:
        for one in nodes.members:
            signal_node(nodes, one.number, signal.SIGSTOP)
        yield
    finally:
        for one in nodes.members:
            signal_node(nodes, one.number, signal.SIGCONT)


@pytest.mark.soak
def test_orders_without_a_reply_are_unknown_and_cancelled_on_disconnect(exchange: Exchange) -> None:
    streaming, other = exchange.bot(), exchange.bot()
    nodes, body = exchange.terminal.deployment, json.dumps(ORDER).encode()
    with order_stream(streaming) as stream, connected(exchange.url) as connection:
        stream("cancel_on_disconnect", timeout_ms=60_000)
        stream("place", order=ORDER)
        other("POST", "/v1/orders", ORDER)
        with stopped(nodes):
            sent = stream.send("place", order=ORDER)
            request = signed(other, "POST", "/v1/orders", body, "Idempotency-Key: one\r\n")
            assert connection.answer(request)[0] == 504
            assert stream.answer(sent)["status"] == "unknown"
            stream.socket.close()
    wait_until(lambda: other("POST", "/v1/orders", ORDER, Idempotency_Key="one").status == 200)
    assert len(open_ids(other)) == 2
    wait_until(lambda: not open_ids(streaming))


@pytest.mark.slow
def test_commands_in_flight_are_limited_and_outlast_the_leader(exchange: Exchange) -> None:
    bot, nodes = exchange.bot(), exchange.terminal.deployment
    with order_stream(bot) as stream:
        stream("cancel_on_disconnect", timeout_ms=60_000)
        with stopped(nodes):
            sent = [stream.send("place", order=ORDER) for _ in range(IN_FLIGHT_MAX)]
            sent.append(stream.send("cancel_all"))
            assert stream("place", order=ORDER)["code"] == "too_many_in_flight"
        assert {stream.answer(one)["status"] for one in sent} == {"accepted"}
        wait_until(lambda: not open_ids(bot))

        first = stream("place", order=ORDER)["order_id"]
        exchange.terminal("node", "kill", str(await_leader(nodes).node))
        wait_until(lambda: "order_id" in stream("place", order=ORDER, idempotency_key="second"))
        assert len(open_ids(bot) - {first}) == 1
    wait_until(lambda: not open_ids(bot))
