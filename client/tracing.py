"""The span that commands belong to: the program's own, of OpenTelemetry or of a W3C header."""

import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final

from quorumbook.node.protocol.encoding import encode_trace_context
from quorumbook.node.protocol.messages import CONTEXT_SPAN_ID, CONTEXT_TRACE_ID

_TRACEPARENT: Final = re.compile(
    r"(?!ff)(?P<version>[0-9a-f]{2})-(?!0{32})(?P<trace_id>[0-9a-f]{32})"
    r"-(?!0{16})(?P<span_id>[0-9a-f]{16})-(?P<flags>[0-9a-f]{2})(?P<more>-.*)?"
)
_SAMPLED: Final = 1
_OPENTELEMETRY: Final = "opentelemetry.trace"

_current: ContextVar[bytes | None] = ContextVar("quorumbook_trace_context", default=None)


@contextmanager
def trace_context(traceparent: str) -> Iterator[None]:
    """Have the commands that are sent in this block belong to the span of a `traceparent` header.

    Nodes that trace record them below this span. If the header is invalid, or says that the trace
    is not sampled, the commands belong to no span.
    """
    token = _current.set(_frame_of(traceparent))
    try:
        yield
    finally:
        _current.reset(token)


def sampled_span(traceparent: str) -> tuple[bytes, bytes] | None:
    """Return the trace ID and the span ID in a header; None if it is invalid or not sampled."""
    found = _TRACEPARENT.fullmatch(traceparent.strip())
    if found is None or (found["version"] == "00" and found["more"]):
        return None
    if not int(found["flags"], 16) & _SAMPLED:
        return None
    return bytes.fromhex(found["trace_id"]), bytes.fromhex(found["span_id"])


def _frame_of(traceparent: str) -> bytes:
    span = sampled_span(traceparent)
    return encode_trace_context(*span) if span else b""


def current_traceparent() -> str | None:
    """Return the span of `current_frame` as a W3C header, or None."""
    if not (frame := current_frame()):
        return None
    return f"00-{frame[CONTEXT_TRACE_ID:CONTEXT_SPAN_ID].hex()}-{frame[CONTEXT_SPAN_ID:].hex()}-01"


def current_frame() -> bytes:
    """Return the TRACE_CONTEXT for a command that is sent now; empty if its trace is not sampled.

    Without `trace_context`, the current span of OpenTelemetry counts, if the program uses that.
    """
    frame = _current.get()
    if frame is not None:
        return frame
    if _OPENTELEMETRY not in sys.modules:
        return b""
    current_span = getattr(sys.modules.get(_OPENTELEMETRY), "get_current_span", None)
    if current_span is None:  # Another thread is importing it just now.
        return b""
    span = current_span().get_span_context()
    if not span.is_valid or not span.trace_flags & _SAMPLED:
        return b""
    return encode_trace_context(span.trace_id.to_bytes(16, "big"), span.span_id.to_bytes(8, "big"))
