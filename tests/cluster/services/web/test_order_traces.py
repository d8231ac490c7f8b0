"""One order, from `POST /v1/orders` to its transaction: in spans, over REST and in a command."""

from pathlib import Path
from typing import Any

import pytest
from eth_typing import HexStr

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.services.settlement.bound_vault import await_settled, bound_vault
from quorumbook.cluster.services.web.transport.tracing import (
    ACCOUNT_TRACES_A_SECOND,
    RequestSpan,
    RequestTracer,
)
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request
from quorumbook.contracts import deploy
from tests.cluster.operations.monitoring.test_dashboards import queries
from tests.cluster.services.web.conftest import SharedVenue
from tests.cluster.services.web.test_order_lookups import buy
from tests.support.exchanges import running_exchange
from tests.support.monitoring.exposition import parse, unmatched
from tests.support.node.trace_receiver import ReceivedSpan, TraceReceiver, trace_receiver
from tests.support.waiting import wait_until


def _below(
    receiver: TraceReceiver, parent: tuple[bytes, bytes], name: str, count: int = 1
) -> list[ReceivedSpan]:
    def found() -> list[ReceivedSpan]:
        children = (one for one in receiver.spans if (one.trace_id, one.parent) == parent)
        return [one for one in children if one.name.startswith(name)]

    wait_until(lambda: len(found()) >= count)
    return found()


def _transactions_in_spans(receiver: TraceReceiver, request: ReceivedSpan) -> list[str]:
    (command,) = _below(receiver, (request.trace_id, request.span_id), "PLACE")
    hashes = []
    for fill in _below(receiver, (command.trace_id, command.span_id), "fill", 2):
        for name in ("quorumbook.order", "quorumbook.account", "quorumbook.market"):
            assert fill.attributes[name] == request.attributes[name]
        (link,) = fill.links
        batch = _below(receiver, (link[0], b""), "settlement batch")[0]  # Each past leader has one.
        assert batch.attributes["quorumbook.batch"] == fill.attributes["quorumbook.batch"]
        sent = _below(receiver, (batch.trace_id, batch.span_id), "settlement transaction")[0]
        hashes.append(str(sent.attributes["quorumbook.transaction"]))
    return hashes


@pytest.mark.slow
def test_resting_order_leads_to_the_transaction_of_each_fill(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with trace_receiver() as receiver:
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint)
        monkeypatch.setenv("OTEL_TRACES_SAMPLER_ARG", "1")
        with running_exchange(tmp_path / "book", Kind.REAL, web=True) as terminal:
            venue = SharedVenue(terminal, Kind.REAL)
            alice, bob = venue.reader, venue.trader()
            order = buy(alice, venue.market, "0.6", "10")["order_id"]
            for _ in range(2):
                buy(bob, venue.market, "0.4", "5", outcome="no")
                await_settled(terminal.data)

            request = receiver.wait_for("POST /v1/orders")[0]
            assert (request.parent, request.attributes["quorumbook.order"]) == (b"", order)
            hashes, vault = _transactions_in_spans(receiver, request), bound_vault(terminal.data)
            assert vault is not None
            with deploy.connect(vault.url) as web3:
                for batch, name in enumerate(hashes, 1):
                    log = web3.eth.get_transaction_receipt(HexStr(name))["logs"][-1]
                    assert (log["address"], int.from_bytes(log["topics"][1])) == (
                        vault.vault,
                        batch,
                    )

            path = f"/v1/orders/{order}/settlements"
            fills = alice("GET", path).json["data"]
            assert [(one["state"], one["transaction"]) for one in fills] == [
                ("final", one) for one in hashes
            ]
            assert (
                alice("GET", f"{path}?log_index={fills[1]['log_index']}").json["data"] == fills[1:]
            )
            assert bob("GET", path).status == 404

            shown = terminal("history", "trace", "--order", order)
            assert [one["hash"] for one in shown["transactions"]] == hashes
            shown = terminal("history", "trace", "--fill", fills[1]["fill_id"])
            assert [one["hash"] for one in shown["transactions"]] == hashes[1:]
            assert (
                " ".join(one["stage"] for one in shown["stages"])
                == "placed placed filled sealed posted safe final"
            )
            assert "has no order 999" in terminal("history", "trace", "--order", "999", code=1)

            exposed = parse(fetch(Request(f"{venue.url}/metrics")).content.decode())
            assert not [one for one in queries() if "_web_" in one and unmatched(one, exposed)]


def test_one_account_cannot_use_up_the_traces(monkeypatch: pytest.MonkeyPatch) -> None:
    unused: Any = None
    monkeypatch.setattr("time.monotonic", lambda: 1.0)
    tracer, header = RequestTracer(unused), f"00-{'ab' * 16}-{'cd' * 8}-01".encode()

    def is_traced(account: int) -> bool:
        return tracer.sample(RequestSpan("POST", "/", is_of_orders=True, account=account), header)

    assert sum(is_traced(7) for _ in range(500)) == ACCOUNT_TRACES_A_SECOND
    assert is_traced(8)
