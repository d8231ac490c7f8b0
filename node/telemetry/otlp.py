"""Spans as the programs record them, with the fields of OTLP, the protocol of OpenTelemetry."""

from collections.abc import Mapping, Sequence
from typing import Final, NamedTuple

INTERNAL: Final = 1
SERVER: Final = 2
TRACE_ID_SIZE: Final = 16
SPAN_ID_SIZE: Final = 8
BREAK_SECONDS: Final = 0.000_05
"""A thread that encodes spans sleeps this long between traces, so that the event loop can run."""

Attributes = Mapping[str, str | int]


class Link(NamedTuple):
    """A span of another trace."""

    trace_id: bytes
    span_id: bytes


class Span(NamedTuple):
    """A part of a trace. Times are in ns since 1970, `parent` is empty for the first span."""

    trace_id: bytes
    span_id: bytes
    parent: bytes
    name: str
    kind: int
    start_ns: int
    end_ns: int
    attributes: Attributes
    links: Sequence[Link] = ()
    is_error: bool = False

    def spans(self) -> tuple[Span]:
        """Return itself, so that an exporter takes a single span as it takes a trace."""
        return (self,)
