"""Sends a program's spans if OpenTelemetry's variables name a receiver."""

from collections.abc import Iterator
from contextlib import contextmanager

import structlog

from quorumbook.node.telemetry.trace_exporter import TraceExporter
from quorumbook.node.telemetry.trace_senders import is_tracing_on

_log = structlog.get_logger()


@contextmanager
def exporting_traces(program: str, instance: str) -> Iterator[TraceExporter | None]:
    """Run an exporter; give None if tracing is off. Wrong settings do not stop the program."""
    resource = {"service.name": f"quorumbook-{program}", "service.instance.id": instance}
    try:
        exporter = TraceExporter("", resource) if is_tracing_on("") else None
    except (OSError, ValueError, RuntimeError) as error:
        _log.warning("traces_not_sent", reason=str(error))
        exporter = None
    if exporter is None:
        yield None
        return
    exporter.start()
    try:
        yield exporter
    finally:
        exporter.stop()
