"""Traces requests that write, and explains every order that is slow or fails.

A sampled request is the parent of the nodes' spans. That an order is slow is known only at its end,
so its trace has only the stages that this process has seen.
"""

import random
import secrets
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

import structlog

from quorumbook.client.tracing import sampled_span
from quorumbook.cluster.services.web.transport.fairness.metering import Meter
from quorumbook.cluster.services.web.transport.fairness.waits import Stage, Wait, without_overlaps
from quorumbook.config import clocks
from quorumbook.config.schema import Tracing
from quorumbook.node.telemetry.otlp import INTERNAL, SERVER, SPAN_ID_SIZE, TRACE_ID_SIZE, Span
from quorumbook.node.telemetry.trace_exporter import TraceExporter
from quorumbook.node.telemetry.trace_senders import chosen_ratio

TRACES_A_SECOND: Final = 100
ACCOUNT_TRACES_A_SECOND: Final = 10
"""So one client that sends `traceparent` with everything does not crowd out the others."""
SLOW_NS: Final = 250_000_000
"""An order or a cancel is slow if it takes longer, not counting its taker delay."""
EXPLAINED_A_SECOND: Final = 10
ACCOUNT_EXPLAINED_A_SECOND: Final = 3
"""Slow and failed requests each have these limits, so that an outage cannot flood the log."""
NOT_SLOW: Final = "none"
_LOGGED_ORDERS_MAX: Final = 20
_SHORTEST_SPAN_NS: Final = 1_000_000
_SERVER_ERROR: Final = 500
_TOO_MANY_REQUESTS: Final = 429
_log = structlog.get_logger()


@dataclass(slots=True)
class NotedOrder:
    """An order that a request is about. What is not known is 0."""

    market: int = 0
    client_order_id: int | None = 0
    order_id: int | str = 0


@dataclass(slots=True)
class RequestSpan:
    """What is known of one request that writes."""

    method: str
    route: str
    is_of_orders: bool
    account: int = 0
    began_ns: int = field(default_factory=clocks.monotonic_ns)
    """When the whole request was there. A client that sends slowly makes no order slow."""
    ids: tuple[bytes, bytes, bytes] | None = None
    """The trace, the span and its parent, once it is certain that the request is traced."""
    orders: list[NotedOrder] = field(default_factory=list)
    error: str = ""
    has_failed: bool = False
    """Whether the exchange is at fault for the error. A rejection is a normal answer."""

    @property
    def traceparent(self) -> str:
        """The header that makes this span the parent of commands."""
        assert self.ids is not None
        return f"00-{self.ids[0].hex()}-{self.ids[1].hex()}-01"

    def note_problem(self, code: str, http_status: int) -> None:
        """Record why the request, or one of its orders, has not succeeded."""
        if not self.has_failed:
            self.error, self.has_failed = code, http_status >= _SERVER_ERROR


class _Budget:
    """Allows so many events in each second, and fewer for one account."""

    def __init__(self, most: int, most_of_account: int) -> None:
        self._most, self._most_of_account = most, most_of_account
        self._second = 0
        self._accounts: list[int] = []

    def take(self, account: int) -> bool:
        if (second := int(clocks.monotonic())) != self._second:
            self._second, self._accounts = second, []
        if len(self._accounts) >= self._most:
            return False
        if self._accounts.count(account) >= self._most_of_account:
            return False
        self._accounts.append(account)
        return True


class RequestTracer:
    """Chooses the requests that are traced or logged, and counts slow orders."""

    def __init__(self, exporter: TraceExporter | None = None) -> None:
        """Without an exporter, slow and failed orders are only logged."""
        self._exporter: Final = exporter
        self.is_on: Final = exporter is not None
        self._ratio: Final = chosen_ratio(Tracing().sample_ratio) if exporter else 0.0
        self._samples: Final = _Budget(TRACES_A_SECOND, ACCOUNT_TRACES_A_SECOND)
        self._explanations: Final = {
            event: _Budget(EXPLAINED_A_SECOND, ACCOUNT_EXPLAINED_A_SECOND)
            for event in ("order_slow", "order_failed")
        }
        self._not_logged = 0
        self.slowed_by: Final = dict.fromkeys((NOT_SLOW, *map(str, Stage)), 0)
        """Requests for orders and cancels, by the longest stage of those that were slow."""
        del self.slowed_by[Stage.TAKER_DELAY]

    def sample(self, span: RequestSpan, traceparent: bytes) -> bool:
        """Return whether a request is traced: some are, and those whose clients ask for it."""
        parent = sampled_span(traceparent.decode("latin-1")) if traceparent else None
        if (parent or random.random() < self._ratio) and self._samples.take(span.account):
            span.ids = _new_ids(parent)
        return span.ids is not None

    def end(self, span: RequestSpan, meter: Meter, status: int) -> None:
        """Count, log and export a request that has its answer with this HTTP status."""
        ended_ns = clocks.monotonic_ns()
        # Strangers and floods must neither raise the alert nor hide its cause.
        is_traders = span.has_failed or (span.account != 0 and status != _TOO_MANY_REQUESTS)
        counts = span.is_of_orders and is_traders
        if span.ids is None and not span.has_failed and ended_ns - span.began_ns < SLOW_NS:
            self.slowed_by[NOT_SLOW] += counts
            return
        stages = list(without_overlaps(meter.waits or (), span.began_ns, ended_ns))
        if counts:
            self._explain(span, stages, status)
        if self._exporter is not None and span.ids is not None and stages:
            self._exporter.put(_Trace(span, stages, status, clocks.time_ns() - ended_ns))

    def _explain(self, span: RequestSpan, stages: Sequence[Wait], status: int) -> None:
        """Log the request if it was slow or has failed, and then have it traced, too."""
        spent = Counter[str]()
        for stage, began_ns, ended_ns in stages:
            spent[stage] += ended_ns - began_ns
        unwanted = Counter({name: ns for name, ns in spent.items() if name != Stage.TAKER_DELAY})
        is_slow = unwanted.total() >= SLOW_NS
        self.slowed_by[unwanted.most_common(1)[0][0] if is_slow else NOT_SLOW] += 1
        if not (is_slow or span.has_failed):
            return
        event = "order_failed" if span.has_failed else "order_slow"
        if not self._explanations[event].take(span.account):
            self._not_logged += 1
            return
        if self.is_on:
            span.ids = span.ids or _new_ids(None)
        orders = span.orders[:_LOGGED_ORDERS_MAX]
        known = {
            "orders": [str(one.order_id) for one in orders if one.order_id],
            "client_order_ids": [str(one.client_order_id) for one in orders if one.client_order_id],
            "error": span.error,
            "trace_id": span.ids and span.ids[0].hex(),
            "not_logged_before": self._not_logged,
        }
        self._not_logged = 0
        _log.warning(
            event,
            request=f"{span.method} {span.route}",
            status=status,
            account=span.account,
            total_ms=round(spent.total() / 1e6, 1),
            **{f"{name}_ms": round(ns / 1e6, 1) for name, ns in spent.most_common()},
            **{name: value for name, value in known.items() if value},
        )


@dataclass(slots=True)
class _Trace:
    """An answered request. The exporter's thread makes its spans."""

    request: RequestSpan
    stages: Sequence[Wait]
    status: int
    to_epoch_ns: int

    def spans(self) -> Iterator[Span]:
        request = self.request
        assert request.ids is not None
        trace_id, span_id, _ = request.ids
        times = self.stages[0][1] + self.to_epoch_ns, self.stages[-1][2] + self.to_epoch_ns
        orders = [_order_attributes(one) for one in request.orders]
        facts: dict[str, str | int] = {
            "http.request.method": request.method,
            "http.route": request.route,
            "http.response.status_code": self.status,
            "quorumbook.account": request.account,
            **(orders.pop() if len(orders) == 1 else {}),
            **({"error.type": request.error} if request.error else {}),
        }
        name = f"{request.method} {request.route}"
        yield Span(*request.ids, name, SERVER, *times, facts, is_error=request.has_failed)
        children = [("order", *times, one) for one in orders]
        children += [
            (f"in {stage}", began_ns + self.to_epoch_ns, ended_ns + self.to_epoch_ns, {})
            for stage, began_ns, ended_ns in self.stages
            if ended_ns - began_ns >= _SHORTEST_SPAN_NS
        ]
        for child, start_ns, end_ns, attributes in children:
            ids = trace_id, secrets.token_bytes(SPAN_ID_SIZE), span_id
            yield Span(*ids, child, INTERNAL, start_ns, end_ns, attributes)


def _order_attributes(order: NotedOrder) -> dict[str, str | int]:
    ids = {"quorumbook.order": order.order_id, "quorumbook.client_order_id": order.client_order_id}
    attributes: dict[str, str | int] = {name: str(one) for name, one in ids.items() if one}
    return attributes | ({"quorumbook.market": order.market} if order.market else {})


def _new_ids(parent: tuple[bytes, bytes] | None) -> tuple[bytes, bytes, bytes]:
    trace_id, parent_id = parent or (secrets.token_bytes(TRACE_ID_SIZE), b"")
    return trace_id, secrets.token_bytes(SPAN_ID_SIZE), parent_id
