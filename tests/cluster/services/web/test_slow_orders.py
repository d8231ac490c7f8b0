"""A slow or failed order leaves a log line and a trace, which say where its time went."""

import json
import os
import signal
import time
from collections.abc import Iterator
from pathlib import Path
from threading import Timer
from typing import Any

import pytest
from structlog.testing import capture_logs

from quorumbook.cluster.services.web.transport.fairness.metering import Meter, current_step
from quorumbook.cluster.services.web.transport.fairness.waits import (
    WAITS_MAX,
    Stage,
    WaitingFor,
    without_overlaps,
)
from quorumbook.cluster.services.web.transport.tracing import (
    ACCOUNT_EXPLAINED_A_SECOND,
    EXPLAINED_A_SECOND,
    NotedOrder,
    RequestSpan,
    RequestTracer,
)
from quorumbook.node.telemetry.trace_senders import chosen_ratio, is_tracing_on
from tests.support.exchanges import running_exchange
from tests.support.node.trace_receiver import ReceivedSpan, TraceReceiver, trace_receiver
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser

NOW_MS = 9_000
ORDER = {"market": 1, "side": "buy", "outcome": "yes", "price": "0.2", "shares": "20"}


@pytest.fixture
def tracer(monkeypatch: pytest.MonkeyPatch) -> RequestTracer:
    """Return a tracer without an exporter, whose clock stands still."""
    monkeypatch.setattr("time.monotonic", lambda: NOW_MS / 1_000)
    monkeypatch.setattr("time.monotonic_ns", lambda: NOW_MS * 10**6)
    return RequestTracer()


def new_meter() -> Meter:
    unused: Any = object()
    return Meter(unused, unused)


def answer(
    tracer: RequestTracer, *stages: tuple[Stage, int], status: int = 200, account: int = 7
) -> list[Any]:
    """End a request that has spent so many ms in each stage, and return its log lines."""
    meter, span = new_meter(), RequestSpan("POST", "/v1/orders", is_of_orders=True, account=account)
    span.began_ns = at_ns = (NOW_MS - sum(ms for _, ms in stages)) * 10**6
    meter.waits = []
    for stage, ms in stages:
        meter.waits.append((stage, at_ns, at_ns := at_ns + ms * 10**6))
    span.orders.append(NotedOrder(1, 99, 512))
    if status != 200:
        span.note_problem("some_code", status)
    with capture_logs() as lines:
        tracer.end(span, meter, status)
    return lines


def test_overlapping_waits_count_once_and_the_rest_is_the_web_process() -> None:
    waits = [("nodes", 10, 60), ("nodes", 20, 70), ("database", 30, 40), ("house", 90, 500)]

    assert list(without_overlaps(waits, 0, 100)) == [
        ("web", 0, 10),
        ("nodes", 10, 30),
        ("database", 30, 40),
        ("nodes", 40, 70),
        ("web", 70, 90),
        ("house", 90, 100),
    ]


def test_request_keeps_a_bounded_number_of_waits(monkeypatch: pytest.MonkeyPatch) -> None:
    meter = new_meter()
    meter.waits = []
    monkeypatch.setattr(current_step, "meter", meter)
    for _ in range(2 * WAITS_MAX):
        with WaitingFor(Stage.DATABASE):
            pass

    assert len(meter.waits) == WAITS_MAX


def test_slow_order_is_logged_with_its_stages_even_without_tracing(tracer: RequestTracer) -> None:
    (line,) = answer(tracer, (Stage.DATABASE, 900), (Stage.NODES, 100))

    assert (line["event"], line["orders"], line["account"]) == ("order_slow", ["512"], 7)
    assert (line["total_ms"], line["database_ms"], line["nodes_ms"]) == (1_000, 900, 100)
    assert {name: count for name, count in tracer.slowed_by.items() if count} == {"database": 1}


def test_taker_delay_and_rejection_are_no_reason_for_a_line(tracer: RequestTracer) -> None:
    assert answer(tracer, (Stage.NODES, 20), (Stage.TAKER_DELAY, 3_000)) == []
    assert answer(tracer, (Stage.NODES, 20), status=422) == []
    assert tracer.slowed_by["none"] == 2


def test_strangers_and_floods_neither_raise_the_alert_nor_hide_it(tracer: RequestTracer) -> None:
    assert answer(tracer, (Stage.WEB, 900), status=401, account=0) == []
    assert answer(tracer, (Stage.WEB, 1), status=429) == []
    assert not any(tracer.slowed_by.values())


def test_outage_cannot_flood_the_log_and_one_account_cannot_hide_the_others(
    tracer: RequestTracer, monkeypatch: pytest.MonkeyPatch
) -> None:
    def failed(account: int) -> list[Any]:
        return answer(tracer, (Stage.NODES, 1), status=503, account=account)

    of_one = sum(len(failed(1)) for _ in range(100))
    of_others = sum(len(failed(account)) for account in range(2, 102))
    assert (of_one, of_one + of_others) == (ACCOUNT_EXPLAINED_A_SECOND, EXPLAINED_A_SECOND)

    monkeypatch.setattr("time.monotonic", lambda: NOW_MS / 1_000 + 1)
    (line,) = failed(1)
    assert (line["event"], line["not_logged_before"]) == ("order_failed", 93)


@pytest.mark.parametrize(
    ("sampler", "argument", "ratio"),
    [
        ("", "", 0.01),
        ("always_on", "0.5", 1),
        ("parentbased_always_off", "", 0),
        ("ParentBased_TraceIdRatio", "0.25", 0.25),
        ("traceidratio", "", 1),
        ("unknown", "", 0.01),
    ],
)
def test_sampler_of_opentelemetry_chooses_the_ratio(
    monkeypatch: pytest.MonkeyPatch, sampler: str, argument: str, ratio: float
) -> None:
    monkeypatch.setenv("OTEL_TRACES_SAMPLER", sampler)
    monkeypatch.setenv("OTEL_TRACES_SAMPLER_ARG", argument)

    with capture_logs() as lines:
        assert chosen_ratio(0.01) == ratio
    assert bool(lines) == (sampler == "unknown")
    assert is_tracing_on("http://127.0.0.1:4318")


def test_sampler_always_off_turns_tracing_off(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OTEL_TRACES_SAMPLER", "always_off")

    assert not is_tracing_on("http://127.0.0.1:4318")


@pytest.fixture
def receiver(monkeypatch: pytest.MonkeyPatch) -> Iterator[TraceReceiver]:
    """Receive the traces of programs that sample nothing."""
    with trace_receiver() as running:
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", running.endpoint)
        monkeypatch.setenv("OTEL_TRACES_SAMPLER_ARG", "0")
        yield running


def explanation(
    terminal: Terminal, receiver: TraceReceiver, client_order_id: str
) -> tuple[Any, ReceivedSpan]:
    """Return the log line and the span of an order."""
    text = (terminal.data / "web-1" / "output.log").read_text()
    (line,) = (json.loads(one) for one in text.splitlines() if f'["{client_order_id}"]' in one)

    def roots() -> list[ReceivedSpan]:
        spans = (one for one in receiver.spans if one.trace_id.hex() == line["trace_id"])
        return [one for one in spans if not one.parent]

    wait_until(roots)
    return line, roots()[0]


@pytest.mark.slow
def test_order_beside_paused_or_dead_nodes_explains_itself(
    tmp_path: Path, receiver: TraceReceiver
) -> None:
    with running_exchange(tmp_path / "book", None, web=True) as terminal:
        terminal("event", "create", "Final", "--independent")
        terminal("market", "create", "1", "Home wins", "--open")
        terminal("account", "create", "bot", "--deposit", "10000")
        bot, key = Browser(terminal("status")["web"][0]["url"]), terminal("web", "key", "bot")
        bot.key = key["id"], key["secret"]
        wait_until(lambda: bot("POST", "/v1/orders", ORDER).status == 200)
        nodes = [terminal.deployment.running(number) for number in (1, 2, 3)]

        def signal_nodes(number: int) -> None:
            for node in filter(None, nodes):
                os.kill(node, number)

        signal_nodes(signal.SIGSTOP)
        Timer(2, signal_nodes, [signal.SIGCONT]).start()
        began = time.monotonic()
        placed = bot("POST", "/v1/orders", ORDER | {"client_order_id": "41"})
        line, span = explanation(terminal, receiver, "41")

        assert (line["event"], line["orders"]) == ("order_slow", [placed.json["order_id"]])
        assert 1_000 < line["nodes_ms"] <= line["total_ms"] <= (time.monotonic() - began) * 1_000
        assert span.attributes["quorumbook.order"] == placed.json["order_id"]
        assert not span.is_error
        assert "in nodes" in {one.name for one in receiver.spans if one.parent == span.span_id}

        signal_nodes(signal.SIGKILL)
        failed = bot("POST", "/v1/orders", ORDER | {"client_order_id": "42"})
        line, span = explanation(terminal, receiver, "42")

        assert (line["event"], line["error"]) == ("order_failed", failed.json["code"])
        assert span.attributes["http.response.status_code"] == failed.status >= 500
        assert span.is_error
