"""Sends traces to a receiver of OTLP over HTTP, in a thread.

Nothing waits for it: traces that find no room, or no receiver, are dropped and counted.
"""

from collections import deque
from collections.abc import Iterable
from http.client import HTTPException
from threading import Event, Thread
from typing import Final, Protocol

import structlog

from quorumbook.node.telemetry.otlp import BREAK_SECONDS, Attributes, Span
from quorumbook.node.telemetry.trace_senders import open_sender

EXPORT_SECONDS: Final = 1.0
"""Time between two requests."""
RETRY_SECONDS_MAX: Final = 120.0
"""The time between two requests doubles up to this while they fail."""
MOST_WAITING: Final = 2_000
_STOP_SECONDS: Final = 2.0
_CLOSE_SECONDS: Final = 0.5

log = structlog.get_logger("traces")


class Trace(Protocol):
    """What is known of a traced command. Its spans are made in the exporter's thread."""

    def spans(self) -> Iterable[Span]:
        """Return the spans, whose times are in ns since 1970."""


class TraceExporter:
    """A bounded queue of traces, and the thread that sends them."""

    def __init__(self, endpoint: str, resource: Attributes) -> None:
        """Send to `endpoint`, an http or https address without the path `/v1/traces`.

        If it is empty, OpenTelemetry's variables name the receiver. `resource` describes this
        process. Raises ValueError or OSError if nothing can be sent with these settings.
        """
        self._sender = open_sender(endpoint, resource)
        self._waiting: deque[Trace] = deque()
        self._refused = 0
        self._lost = 0
        self._is_failing = False
        self._pause = EXPORT_SECONDS
        self._stopping = Event()
        self._thread = Thread(target=self._run, name="traces", daemon=True)

    def dropped(self) -> int:
        """Return how many traces were dropped. May be called in any thread."""
        return self._refused + self._lost

    def start(self) -> None:
        """Begin to send."""
        self._thread.start()

    def stop(self) -> None:
        """Send what waits, if the receiver takes it within a moment."""
        self._stopping.set()
        if self._thread.ident is not None:
            self._thread.join(_STOP_SECONDS)
            self._sender.close()
            self._thread.join(_CLOSE_SECONDS)

    def put(self, trace: Trace) -> None:
        """Have `trace` sent. Never waits. Only the event loop calls this."""
        if len(self._waiting) < MOST_WAITING:
            self._waiting.append(trace)
        else:
            self._refused += 1

    def drop(self) -> None:
        """Count a trace that was not even recorded. Only the event loop calls this."""
        self._refused += 1

    def _run(self) -> None:
        while not self._stopping.wait(self._pause):
            self._export()
        self._export()

    def _export(self) -> None:
        count = len(self._waiting)
        if not count:
            return
        # A failed request leaves cycles in OpenTelemetry's exporter, which a busy node may never
        # collect. So requests are small and rare until the receiver takes one again.
        while self._is_failing and count > 1:
            self._waiting.popleft()
            self._lost, count = self._lost + 1, count - 1
        for _ in range(count):
            self._sender.add(self._waiting.popleft().spans())
            # Encoding holds the interpreter's lock. The event loop can take it in the breaks.
            self._stopping.wait(BREAK_SECONDS)
        try:
            self._sender.send()
        except (OSError, HTTPException, ValueError) as error:  # ValueError: no usable address.
            self._lost += count
            if self._is_failing:
                self._pause = min(2 * self._pause, RETRY_SECONDS_MAX)
            else:
                log.warning("traces_not_sent", reason=str(error) or type(error).__name__)
            self._is_failing = True
        else:
            self._is_failing, self._pause = False, EXPORT_SECONDS
