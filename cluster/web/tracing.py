"""The spans of requests that write. The nodes add their own spans below them."""

import random
import secrets
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from quorumbook.client.tracing import sampled_span, trace_context
from quorumbook.config.schema import Tracing
from quorumbook.node.telemetry.otlp import INTERNAL, SERVER, SPAN_ID_SIZE, TRACE_ID_SIZE, Span
from quorumbook.node.telemetry.trace_exporter import TraceExporter
from quorumbook.node.telemetry.trace_senders import chosen_ratio

TRACES_A_SECOND: Final = 100
ACCOUNT_TRACES_A_SECOND: Final = 10
"""So one client that sends `traceparent` with everything does not crowd out the others."""


class RequestSpan:
    """One traced request."""

    def __init__(self, exporter: TraceExporter, trace_id: bytes, parent: bytes) -> None:
        """Continue the trace of a client, or with an empty `parent` begin one."""
        self._exporter: Final = exporter
        self._ids: Final = trace_id, secrets.token_bytes(SPAN_ID_SIZE), parent
        self._orders: Final[list[dict[str, str | int]]] = []
        self.attributes: Final[dict[str, str | int]] = {}

    def note_order(self, market: int, order_id: int | None) -> None:
        """Name an order of this request. One that was rejected has no ID."""
        self._orders.append({"quorumbook.market": market})
        if order_id:
            self._orders[-1]["quorumbook.order"] = str(order_id)

    @contextmanager
    def running(self, name: str, waited_ns: int) -> Iterator[None]:
        """Make it the parent of the block's commands, and export it at the end."""
        began_ns, (trace_id, span_id, _) = time.time_ns() - waited_ns, self._ids
        try:
            with trace_context(f"00-{trace_id.hex()}-{span_id.hex()}-01"):
                yield
        finally:
            times = began_ns, time.time_ns()
            if len(self._orders) == 1:
                self.attributes.update(self._orders.pop())
            self._exporter.put(Span(*self._ids, name, SERVER, *times, self.attributes))
            for order in self._orders:
                ids = trace_id, secrets.token_bytes(SPAN_ID_SIZE), span_id
                self._exporter.put(Span(*ids, "order", INTERNAL, *times, order))


class RequestTracer:
    """Chooses the requests that are traced."""

    def __init__(self, exporter: TraceExporter) -> None:
        """Trace the usual part of the requests, and those whose clients ask for it."""
        self._exporter: Final = exporter
        self._ratio: Final = chosen_ratio(Tracing().sample_ratio)
        self._second = 0
        self._accounts: list[int] = []
        """The account of each trace in that second."""

    def begin(self, traceparent: bytes, account: int) -> RequestSpan | None:
        """Return the span of a request; None if it is not traced."""
        parent = sampled_span(traceparent.decode("latin-1")) if traceparent else None
        if parent is None and random.random() >= self._ratio:
            return None
        if (second := int(time.monotonic())) != self._second:
            self._second, self._accounts = second, []
        if (
            len(self._accounts) >= TRACES_A_SECOND
            or self._accounts.count(account) >= ACCOUNT_TRACES_A_SECOND
        ):
            return None
        self._accounts.append(account)
        return RequestSpan(self._exporter, *(parent or (secrets.token_bytes(TRACE_ID_SIZE), b"")))
