"""Traces of a real cluster: from a request to the web API to the settlement batch."""

import secrets
from collections.abc import Iterator
from http.client import HTTPConnection
from pathlib import Path
from typing import NamedTuple

import pytest

from quorumbook.client import Client, SyncClient, trace_context
from quorumbook.cluster.services.settlement.bound_vault import deposit
from tests.support.node.trace_receiver import ReceivedSpan, TraceReceiver, trace_receiver
from tests.support.terminal import Terminal, running_cluster
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet

pytestmark = pytest.mark.integration

SETTINGS = """
[tracing]
endpoint = "{endpoint}"
sample_ratio = 0
"""
TRACE_IDS = "4bf92f3577b34da6a3ce929d0e0e4736", "0af7651916cd43dd8448eb211c80319c"
OPERATOR_TRACE_ID = "1" * 32
SPAN_ID = "00f067aa0ba902b7"
QUORUM = 2


class TracedCluster(NamedTuple):
    """A cluster with a web process, and the receiver of its traces."""

    terminal: Terminal
    receiver: TraceReceiver


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[TracedCluster]:
    """Trade once, each order in a trace of its own."""
    data: Path = tmp_path_factory.mktemp("traces") / "cluster"
    with (
        trace_receiver() as receiver,
        running_cluster(data, SETTINGS.format(endpoint=receiver.endpoint)) as terminal,
    ):
        terminal("up", "--chain", "dev", "--web", "--detach")
        trade(terminal)
        yield TracedCluster(terminal, receiver)


def trade(terminal: Terminal) -> None:
    """Buy YES and NO of a new market, so that a pair of shares is made."""
    event = str(terminal("event", "create", "Weather", "--independent")["event"])
    market = terminal("market", "create", event, "Rain", "--open")["market"]
    with (
        SyncClient(lambda: Client.local(terminal.data)) as operator,
        trace_context(f"00-{OPERATOR_TRACE_ID}-{SPAN_ID}-01"),
    ):
        operator.admin.create_market(int(event), "Snow")
    wallets = [Wallet(secrets.token_bytes(32)) for _ in TRACE_IDS]
    deposit(terminal.data, [bytes.fromhex(one.address[2:]) for one in wallets], 1_000_000_000)
    url = terminal("status")["web"][0]["url"]
    wait_until(lambda: Browser(url)("GET", f"/v1/markets/{market}").status == 200)
    for wallet, outcome, trace_id in zip(wallets, ("yes", "no"), TRACE_IDS, strict=True):
        browser = Browser(url)
        browser.log_in(wallet)
        order = {"market": market, "side": "buy", "outcome": outcome, "price": "0.5", "shares": "9"}
        traceparent = f"00-{trace_id}-{SPAN_ID}-01"
        answer = browser("POST", "/v1/orders", order, traceparent=traceparent)
        assert answer.status == 200, answer


def stages_of(receiver: TraceReceiver, trace_id: str) -> dict[str, ReceivedSpan]:
    """Return the spans of a trace by name."""
    receiver.wait_for("reply", len(TRACE_IDS) + 1)
    return {span.name: span for span in receiver.spans if span.trace_id.hex() == trace_id}


@pytest.mark.parametrize("trace_id", TRACE_IDS)
def test_web_order_has_a_child_span_with_consecutive_stages(
    cluster: TracedCluster, trace_id: str
) -> None:
    spans = stages_of(cluster.receiver, trace_id)
    command = next(span for name, span in spans.items() if name.startswith("PLACE"))
    stages = [spans[name] for name in ("waiting", "quorum", "apply", "reply")]

    assert command.parent.hex() == SPAN_ID
    assert command.attributes["quorumbook.code"] == "OK"
    assert command.resource["service.name"] == "quorumbook-node"
    assert {stage.parent for stage in stages} == {command.span_id}
    times = [command.start_ns, *(stage.end_ns for stage in stages)]
    assert [stage.start_ns for stage in stages] == times[:-1]
    assert times == sorted(times)
    assert times[-1] == command.end_ns
    journals = [span for name, span in spans.items() if name.startswith("journal of node ")]
    assert len(journals) >= QUORUM
    assert {span.parent for span in journals} == {spans["quorum"].span_id}
    assert sum(span.end_ns <= spans["quorum"].end_ns for span in journals) >= QUORUM


def test_sync_client_propagates_the_callers_trace_context(cluster: TracedCluster) -> None:
    (span,) = cluster.receiver.wait_for("MARKET_CREATE")

    assert (span.trace_id.hex(), span.parent.hex()) == (OPERATOR_TRACE_ID, SPAN_ID)


def test_settled_batch_links_to_its_commands(cluster: TracedCluster) -> None:
    batches = cluster.receiver.wait_for("settlement batch")
    commands = [span for span in cluster.receiver.spans if span.name.startswith("PLACE")]

    assert len(commands) == len(TRACE_IDS)
    linked = {link for batch in batches for link in batch.links}
    assert linked >= {(span.trace_id, span.span_id) for span in commands}


def test_openmetrics_page_has_trace_exemplars(cluster: TracedCluster) -> None:
    pages = []
    for member in cluster.terminal.deployment.members:
        connection = HTTPConnection(member.host, member.http_port, timeout=60)
        connection.request("GET", "/metrics", headers={"Accept": "application/openmetrics-text"})
        pages.append(connection.getresponse().read().decode())
        connection.close()

    assert any(f'# {{trace_id="{TRACE_IDS[1]}"}}' in page for page in pages)
    assert all("quorumbook_traces_dropped_total" in page for page in pages)
