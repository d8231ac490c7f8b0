"""The span that a client's commands belong to, as nodes record it."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest
from opentelemetry import trace

from quorumbook.client import Client, NewOrder, trace_context
from quorumbook.client.transport import connection
from quorumbook.node.domain.terms import Intent
from tests.client.test_client import client_of
from tests.node.gateway.test_traces import exporting, tracer_to
from tests.support.node.single_node import OPERATOR, single_node
from tests.support.node.trace_receiver import ReceivedSpan, trace_receiver

pytestmark = pytest.mark.integration

TRACE_ID, SPAN_ID = "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"
SAMPLED = f"00-{TRACE_ID}-{SPAN_ID}-01"


def spans_of(trade: Callable[[Client], Awaitable[None]]) -> list[ReceivedSpan]:
    """Return the spans of a node that traces only commands with a trace context."""

    async def run() -> None:
        tracer = tracer_to(exporter, 0)
        async with single_node(tracer=tracer) as node, client_of([node], OPERATOR) as client:
            await trade(client)

    with trace_receiver() as receiver:
        with exporting(receiver.endpoint) as exporter:
            asyncio.run(run())
        return receiver.spans


def test_commands_in_a_trace_context_belong_to_its_span() -> None:
    async def trade(client: Client) -> None:
        event = (await client.admin.create_event("weather", exclusive=False)).result
        with trace_context(SAMPLED):
            market = (await client.admin.create_market(event, "rain")).result
            other = asyncio.create_task(client.admin.create_market(event, "snow"))
        await other
        await client.admin.open_market(market)

    spans = spans_of(trade)

    assert [span.name for span in spans] == ["MARKET_CREATE", "MARKET_CREATE"]
    assert {(span.trace_id.hex(), span.parent.hex()) for span in spans} == {(TRACE_ID, SPAN_ID)}


def test_commands_belong_to_the_current_opentelemetry_span_if_sampled() -> None:
    async def trade(client: Client) -> None:
        for flags in (trace.TraceFlags.SAMPLED, trace.TraceFlags.DEFAULT):
            context = trace.SpanContext(
                int(TRACE_ID, 16), int(SPAN_ID, 16), is_remote=False, trace_flags=flags
            )
            with trace.use_span(trace.NonRecordingSpan(context)):
                await client.admin.create_event("weather", exclusive=False)
        await client.admin.create_event("weather", exclusive=False)

    (span,) = spans_of(trade)

    assert (span.trace_id.hex(), span.parent.hex()) == (TRACE_ID, SPAN_ID)


@pytest.mark.parametrize(
    "traceparent",
    [
        "",
        "nonsense",
        f"00-{TRACE_ID}-{SPAN_ID}-00",
        f"00-{TRACE_ID}-{SPAN_ID}-01-more",
        f"ff-{TRACE_ID}-{SPAN_ID}-01",
        f"00-{'0' * 32}-{SPAN_ID}-01",
        f"00-{TRACE_ID}-{'0' * 16}-01",
    ],
)
def test_invalid_or_unsampled_traceparent_is_ignored(traceparent: str) -> None:
    async def trade(client: Client) -> None:
        with trace_context(traceparent):
            await client.admin.create_event("weather", exclusive=False)

    assert spans_of(trade) == []


def test_concurrent_commands_keep_their_own_trace_contexts() -> None:
    async def trade(client: Client) -> None:
        event = (await client.admin.create_event("weather", exclusive=False)).result

        async def create(number: int) -> None:
            if number % 3 == 0:
                await client.admin.create_market(event, f"market {number}")
                return
            with trace_context(f"00-{number:032x}-{SPAN_ID}-01"):
                await client.admin.create_market(event, f"market {number}")

        await asyncio.gather(*(create(number) for number in range(10)))

    spans = spans_of(trade)

    assert {
        int(span.trace_id.hex(), 16): span.attributes["quorumbook.sequence"] for span in spans
    } == {number: number + 2 for number in range(10) if number % 3}


def test_no_trace_context_is_sent_to_nodes_with_protocol_version_1(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A version 1 node closes the connection when it receives a trace context."""
    monkeypatch.setattr(connection, "choose_version", lambda _oldest, _newest: 1)

    async def trade(client: Client) -> None:
        with trace_context(SAMPLED):
            await client.admin.create_event("weather", exclusive=False)

    assert spans_of(trade) == []


def test_each_order_of_a_batch_gets_its_own_span() -> None:
    async def trade(client: Client) -> None:
        orders = [NewOrder(market=1, intent=Intent.BUY_YES, price=4_000, lots=1)] * 3
        with trace_context(SAMPLED):
            await client.orders.place_many(orders, account=1)

    spans = spans_of(trade)

    assert [span.attributes["quorumbook.code"] for span in spans] == ["UNKNOWN_ACCOUNT"] * 3
