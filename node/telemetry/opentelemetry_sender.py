"""Sends spans with OpenTelemetry's exporter, which reads its own variables and retries."""

import logging
import os
from collections.abc import Iterable, Iterator
from threading import Event
from typing import Any, Final

import requests
import structlog
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import OTELResourceDetector, Resource
from opentelemetry.sdk.trace import ReadableSpan
from opentelemetry.sdk.trace.export import SpanExportResult
from opentelemetry.sdk.util.instrumentation import InstrumentationScope
from opentelemetry.trace import Link, SpanContext, SpanKind, Status, StatusCode, TraceFlags

from quorumbook.config.outgoing.blocking import within
from quorumbook.config.outgoing.certificates import system_bundle
from quorumbook.config.outgoing.messages import SECONDS, without_addresses
from quorumbook.config.outgoing.proxies import usable_proxy_of
from quorumbook.node.telemetry.otlp import BREAK_SECONDS, SERVER, Attributes, Span

_SCOPE: Final = InstrumentationScope("quorumbook")

log = structlog.get_logger("traces")


class OpenTelemetrySender:
    """Hands finished spans to the exporter."""

    def __init__(self, url: str, resource: Attributes) -> None:
        """Send to `url`, or where the environment says if it is empty."""
        self._messages = _Messages()
        library = logging.getLogger("opentelemetry")
        library.handlers, library.propagate = [self._messages], False
        # A provider of credentials brings a session of its own.
        has_session = any(name.endswith("_CREDENTIAL_PROVIDER") for name in os.environ)
        session = None if has_session else _Session()
        self._exporter = OTLPSpanExporter(endpoint=url or None, session=session)
        self._resource = Resource(resource).merge(OTELResourceDetector().detect())
        self._spans = _Spans()
        if self._messages.first:  # Not its text: it quotes the value, which may be a token.
            names = sorted(name for name in os.environ if name.startswith("OTEL_"))
            log.warning("trace_variable_invalid", one_of=names)

    def add(self, spans: Iterable[Span]) -> None:
        """Add the spans of one trace to the next request."""
        self._spans += (
            ReadableSpan(
                name=span.name,
                context=_context(span.trace_id, span.span_id),
                parent=_context(span.trace_id, span.parent) if span.parent else None,
                resource=self._resource,
                attributes=span.attributes,
                links=[Link(_context(*link)) for link in span.links],
                kind=SpanKind.SERVER if span.kind == SERVER else SpanKind.INTERNAL,
                status=Status(StatusCode.ERROR if span.is_error else StatusCode.UNSET),
                start_time=span.start_ns,
                end_time=span.end_ns,
                instrumentation_scope=_SCOPE,
            )
            for span in spans
        )

    def send(self) -> None:
        """Send a request, again if need be. Raises OSError if the receiver does not accept it."""
        spans, self._spans = self._spans, _Spans()
        self._messages.first = ""
        if self._exporter.export(spans) is not SpanExportResult.SUCCESS:
            spans.clear()  # The library's error and its frames refer to each other, and to them.
            raise ConnectionError(self._messages.first)

    def close(self) -> None:
        """Give up what is being retried."""
        self._exporter.shutdown()  # type: ignore[no-untyped-call,unused-ignore]


class _Session(requests.Session):
    """Gives the exporter's requests our proxies and authorities, and a limit on their time."""

    def send(self, request: requests.PreparedRequest, **options: Any) -> requests.Response:  # noqa: ANN401 - the library's signature
        proxy = usable_proxy_of(request.url or "")
        options["proxies"] = {"all": proxy} if proxy else {}
        if options.get("verify") is True:  # The library would trust only a list of its own.
            options["verify"] = system_bundle() or True
        send = super().send
        try:
            return within(options.get("timeout") or SECONDS, lambda: send(request, **options))
        except requests.RequestException as error:
            # Of the same class, by which the exporter decides whether to try again.
            raise type(error)(without_addresses(str(error))) from None


class _Spans(list[ReadableSpan]):
    """Spans that the exporter encodes with breaks, in which the event loop can run."""

    def __iter__(self) -> Iterator[ReadableSpan]:
        pause = Event()
        for span in super().__iter__():
            if span.kind is SpanKind.SERVER:  # The first of a command's trace.
                pause.wait(BREAK_SECONDS)
            yield span


class _Messages(logging.Handler):
    """Keeps the library's first warning, which has the cause, and prints none."""

    first = ""

    def emit(self, record: logging.LogRecord) -> None:
        self.first = self.first or record.getMessage()


def _context(trace_id: bytes, span_id: bytes) -> SpanContext:
    numbers = int.from_bytes(trace_id, "big"), int.from_bytes(span_id, "big")
    return SpanContext(*numbers, is_remote=False, trace_flags=TraceFlags(TraceFlags.SAMPLED))
