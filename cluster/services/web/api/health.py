"""What a web process tells load balancers and Prometheus about itself."""

import ipaddress
from collections.abc import Callable, Iterator
from functools import partial
from typing import Final

from prometheus_client import CollectorRegistry, ProcessCollector
from prometheus_client.core import (
    CounterMetricFamily,
    GaugeMetricFamily,
    HistogramMetricFamily,
    Metric,
)
from prometheus_client.exposition import CONTENT_TYPE_PLAIN_0_0_4
from prometheus_client.registry import Collector
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from quorumbook.cluster.runtime.service.metric_tables import counters, gauges
from quorumbook.cluster.runtime.service.provider_metrics import ProviderMetrics
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.http_protocol import WebProtocol
from quorumbook.cluster.services.web.transport.metrics_text import metrics_text
from quorumbook.config import clocks
from quorumbook.node.telemetry.histogram import cumulative

PREFIX: Final = "quorumbook_web"
_FOR_ORDERS: Final = ("exchange", "accounts", "permissions")
"""The checks without which no order is accepted. With only others failing, trading goes on.

A pause or the kill switch is no check: cancels, withdrawals and upgrades need a ready process.
"""
_DURATION_BUCKETS: Final = range(19, 35)
"""From half a millisecond to 17 seconds."""
_UNCACHED: Final = {"Cache-Control": "no-store"}
_FORWARDED: Final = ("x-forwarded-for", "forwarded", "x-real-ip")


def checks_of(services: Services) -> dict[str, bool]:
    """Return which parts work, without asking any of them: see docs/on-call/runbook.md."""
    permissions, block_list = services.permissions, services.admission.block_list
    return {
        "exchange": services.exchange.is_connected and not services.exchange.is_stalled,
        "accounts": services.owners.is_current,
        "permissions": not permissions.is_outdated,
        "prices": services.markets.is_live,
        "database": not services.store.failure,
        "copy": permissions.is_durable and not permissions.copy_failure,
        "history": not services.past.mismatch,
        "capacity": not services.overload.is_reported,
        "clock": not services.own_clock.trouble,
        **({} if block_list is None else {"block_list": not block_list.failure}),
    }


class WebMetrics(Collector):
    """Reads the figures of a web process whenever Prometheus asks."""

    def __init__(self, services: Services) -> None:
        """Read `services`."""
        self._services = services

    def collect(self) -> Iterator[Metric]:
        """Yield every figure but the durations of requests."""
        services, sockets = self._services, WebProtocol.sockets
        checks = checks_of(services)
        ready = all(checks[name] for name in _FOR_ORDERS)
        yield from gauges(
            PREFIX,
            ("ready", "1 while this process can pass commands on", ready),
            ("check_ok", "1 while a part works", "check", checks),
            (
                "permissions_age_seconds",
                "Time since API keys and logins were compared with the database",
                max(0.0, clocks.time() - services.permissions.compared_at / 1_000),
            ),
            (
                "clock_offset_seconds",
                "How far the machine's clock is ahead of the exchange's time",
                services.own_clock.offset_seconds,
            ),
        )
        requests = CounterMetricFamily(
            f"{PREFIX}_requests", "Answers, by operation and status", labels=["path", "status"]
        )
        # Alerts need a 0 to see the first failure as an increase.
        counts = {("", 500): 0, ("", 503): 0, **services.counters.requests}
        for (path, status), count in counts.items():
            requests.add_metric([path, str(status)], count)
        yield requests
        yield from counters(
            PREFIX,
            (
                "fast_path_requests",
                "Answers to HTTP requests that took the fast path",
                services.counters.fast_requests,
            ),
            (
                "shared_answers_computed",
                "Public answers that were computed, and not taken from an equal request",
                services.shared_answers.computed,
            ),
        )
        text = "Answers to orders and cancels, by the stage in which a slow one has spent most time"
        yield from counters(PREFIX, ("order_answers", text, "slowed_by", services.tracer.slowed_by))
        yield from self._of_overload()
        yield from self._of_shares()
        used = GaugeMetricFamily(f"{PREFIX}_used", "What is open or followed", labels=["resource"])
        most = GaugeMetricFamily(f"{PREFIX}_limit", "The limit of that", labels=["resource"])
        for name, count, limit in (
            ("connections", services.counters.connections(), sockets.connections_max),
            ("accounts", len(services.account_feeds), services.account_feeds.limit),
            ("books", len(services.market_feeds), services.market_feeds.limit),
            ("queues", len(services.queue_feeds), services.queue_feeds.limit),
        ):
            used.add_metric([name], count)
            most.add_metric([name], limit)
        yield from (used, most)

    def _of_overload(self) -> Iterator[Metric]:
        overload = self._services.overload
        queues = overload.public_reads, overload.private_reads
        yield from gauges(
            PREFIX,
            ("reads_waiting", "Reads that wait for their turn", sum(one.waiting for one in queues)),
        )
        yield from counters(
            PREFIX,
            (
                "reads_refused",
                "Reads that were refused because the process was overloaded",
                sum(one.refusals for one in queues),
            ),
        )
        yield from gauges(
            PREFIX,
            ("orders_waiting", "New orders that wait for their turn", overload.orders.waiting),
        )
        yield from counters(
            PREFIX,
            (
                "orders_refused",
                "New orders that were refused because the process was overloaded",
                overload.refused_orders,
            ),
        )
        text = "Queries for the streams of accounts, by the role of the node that was asked"
        yield from counters(
            PREFIX, ("stream_queries", text, "role", self._services.followers.answers)
        )
        text = "Streams of books and tickers that come from followers"
        yield from gauges(
            PREFIX, ("streams_on_followers", text, self._services.stream_nodes.on_followers)
        )
        text = "How often such streams have left a follower that lagged"
        yield from counters(PREFIX, ("stream_returns", text, self._services.stream_nodes.returns))

    def _of_shares(self) -> Iterator[Metric]:
        services = self._services
        yield from counters(
            PREFIX,
            (
                "quota_refusals",
                "Refusals because one address or owner has used up a quota",
                "quota",
                {quota.value: count for quota, count in services.shares.refusals.items()},
            ),
            (
                "backend_requests",
                "Requests and WebSocket handshakes of each of `backends`",
                "backend",
                services.backends.requests,
            ),
            (
                "quota_delays",
                (
                    "Requests and input that have waited because their client had no processor "
                    "time left"
                ),
                services.shares.activity.delays,
            ),
            (
                "connections_evicted",
                "Connections that were closed to make room for a new one",
                services.connections.closed,
            ),
        )
        yield from gauges(
            PREFIX,
            (
                "commands_waiting",
                "Requests whose commands wait for their owner's turn",
                services.commands.waiting,
            ),
        )


def _durations(services: Services) -> Iterator[Metric]:
    """Yield the histogram of requests in parts: an empty one, and then one for each route."""
    text = "Time from a request's arrival to its answer"
    new_part = partial(
        HistogramMetricFamily, f"{PREFIX}_request_seconds", text, labels=["method", "path"]
    )
    yield new_part()
    for labels, one in list(services.counters.durations.items()):
        part = new_part()
        part.add_metric(labels, *cumulative(one.counts, one.total, 1e-9, _DURATION_BUCKETS))
        yield part


def health_routes(services: Services) -> list[Route]:
    """Return /livez, /healthz, /readyz and /metrics, which mean the same as on a node."""
    registry = CollectorRegistry()
    registry.register(WebMetrics(services))
    registry.register(ProviderMetrics())
    ProcessCollector(registry=registry)
    may_read = _metrics_guard(services)

    async def live(_: Request) -> Response:
        return PlainTextResponse("ok\n", headers=_UNCACHED)

    async def ready(_: Request) -> Response:
        checks = checks_of(services)
        is_ready = all(checks[name] for name in _FOR_ORDERS)
        status = "ok" if all(checks.values()) else "degraded" if is_ready else "failing"
        if services.is_draining:
            is_ready, status = False, "draining"
        body: dict[str, object] = {"status": status, "checks": checks}
        if not checks["clock"]:
            body["message"] = services.own_clock.trouble
        elif not checks["capacity"]:
            body["message"] = "overloaded: some reads or new orders are refused"
        return JSONResponse(body, 200 if is_ready else 503, _UNCACHED)

    async def metrics(request: Request) -> Response:
        if not may_read(request):
            return PlainTextResponse("metrics are for the operator's networks\n", 403)
        text = await metrics_text(registry, _durations(services))
        return Response(text, 200, _UNCACHED, CONTENT_TYPE_PLAIN_0_0_4)

    return [
        Route("/livez", live),
        Route("/healthz", ready),
        Route("/readyz", ready),
        Route("/metrics", metrics),
    ]


def _metrics_guard(services: Services) -> Callable[[Request], bool]:
    networks = [ipaddress.ip_network(one) for one in services.settings.metrics_networks]

    def may_read(request: Request) -> bool:
        # A proxy's own address is private, whoever has asked it.
        if request.client is None or any(name in request.headers for name in _FORWARDED):
            return False
        address = ipaddress.ip_address(request.client.host)
        return any(address in one for one in networks)

    return may_read
