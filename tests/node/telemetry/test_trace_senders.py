"""Traces reach a receiver with OpenTelemetry's exporter."""

from collections.abc import Iterator

import pytest
from structlog.testing import capture_logs

from quorumbook.node.telemetry.opentelemetry_sender import OpenTelemetrySender
from quorumbook.node.telemetry.otlp import INTERNAL, SERVER, Link, Span
from quorumbook.node.telemetry.trace_senders import is_tracing_on, open_sender
from tests.support.node.trace_receiver import TraceReceiver, trace_receiver

pytestmark = pytest.mark.integration

RESOURCE: dict[str, str | int] = {"service.name": "a test", "node": 2}
TRACE_ID, SPAN_ID = bytes(range(16)), bytes(range(8))
SPANS = (
    Span(TRACE_ID, SPAN_ID, b"", "PLACE", SERVER, 10**18, 10**18 + 5, {"code": "OK", "index": 7}),
    Span(TRACE_ID, b"12345678", SPAN_ID, "apply", INTERNAL, 1, 2, {}, [Link(TRACE_ID, SPAN_ID)]),
)


@pytest.fixture
def receiver() -> Iterator[TraceReceiver]:
    """Run a receiver."""
    with trace_receiver() as running:
        yield running


def send(sender: OpenTelemetrySender) -> None:
    """Send one trace."""
    try:
        sender.add(SPANS)
        sender.send()
    finally:
        sender.close()


@pytest.mark.parametrize("ending", ["", "/"])
def test_spans_reach_the_receiver(receiver: TraceReceiver, ending: str) -> None:
    send(open_sender(receiver.endpoint + ending, RESOURCE))
    assert [(span.name, span.resource) for span in receiver.spans] == [
        ("PLACE", RESOURCE),
        ("apply", RESOURCE),
    ]
    assert receiver.spans[0].attributes == SPANS[0].attributes


def test_otel_variables_set_endpoint_token_and_service_name(
    receiver: TraceReceiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    receiver.authorization = "Bearer secret"
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint)
    with pytest.raises(ConnectionError, match="401"):
        send(open_sender("", RESOURCE))
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_HEADERS", "Authorization=Bearer%20secret")
    monkeypatch.setenv("OTEL_SERVICE_NAME", "exchange")
    send(open_sender("", RESOURCE))
    assert receiver.spans[0].resource == {"service.name": "exchange", "node": 2}


def test_trace_export_is_retried_after_a_503(receiver: TraceReceiver) -> None:
    receiver.first_statuses = [503]
    send(open_sender(receiver.endpoint, RESOURCE))
    assert [span.name for span in receiver.spans] == ["PLACE", "apply"]


def test_malformed_otel_header_is_reported_without_logging_the_token(
    receiver: TraceReceiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_HEADERS", "Authorization: Bearer secret")
    with capture_logs() as logs:
        open_sender(receiver.endpoint, RESOURCE).close()
    assert [line["event"] for line in logs] == ["trace_variable_invalid"]
    assert "secret" not in str(logs)


def test_otel_variables_turn_tracing_on_and_off(monkeypatch: pytest.MonkeyPatch) -> None:
    assert not is_tracing_on("")
    monkeypatch.setenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://127.0.0.1:4318/v1/traces")
    assert is_tracing_on("")
    monkeypatch.setenv("OTEL_SDK_DISABLED", "true")
    assert not is_tracing_on("http://127.0.0.1:4318")
