"""Chooses how spans reach a receiver, and sends them where OpenTelemetry is not installed."""

import os
from collections.abc import Iterable
from contextlib import suppress
from http.client import HTTPException, responses
from typing import Final, Protocol
from urllib.parse import urlsplit

import structlog

from quorumbook.config.outgoing.messages import Request
from quorumbook.config.outgoing.proxies import THIS_MACHINE
from quorumbook.node.telemetry.otlp import Attributes, Span, encode_request, encode_span

_PATH: Final = "/v1/traces"
_TIMEOUT_SECONDS: Final = 5.0
_PREFIX: Final = "OTEL_EXPORTER_OTLP_"
_SAMPLER: Final = "OTEL_TRACES_SAMPLER"
_RATIO: Final = "OTEL_TRACES_SAMPLER_ARG"
_INSTALL: Final = "pip install 'quorumbook[opentelemetry]'"

log = structlog.get_logger("traces")


class Sender(Protocol):
    """Collects spans and sends them in one request."""

    def add(self, spans: Iterable[Span]) -> None:
        """Add the spans of one trace to the next request."""

    def send(self) -> None:
        """Send and forget them. Raises OSError or HTTPException if they were not accepted."""

    def close(self) -> None:
        """Give up what is being retried. May be called in any thread."""


def is_tracing_on(endpoint: str) -> bool:
    """Return whether the setting or the environment names a receiver, and allows traces."""
    is_off = (
        os.environ.get("OTEL_SDK_DISABLED", "").strip().lower() == "true"
        or os.environ.get("OTEL_TRACES_EXPORTER", "").strip().lower() == "none"
        or _sampler() == "always_off"
    )
    return bool(endpoint or _variable("ENDPOINT")) and not is_off


def chosen_ratio(default: float) -> float:
    """Return the part of all commands to trace. OpenTelemetry's variables override `default`."""
    match _sampler().removeprefix("parentbased_"):
        case "always_on":
            return 1.0
        case "always_off":
            return 0.0
        case "traceidratio":
            default = 1.0  # As OpenTelemetry's specification has it.
        case "":
            pass
        case _:
            log.warning("trace_variable_invalid", one_of=[_SAMPLER])
    if text := os.environ.get(_RATIO, "").strip():
        with suppress(ValueError):
            if 0 <= float(text) <= 1:
                return float(text)
        log.warning("trace_variable_invalid", one_of=[_RATIO])
    return default


def _sampler() -> str:
    return os.environ.get(_SAMPLER, "").strip().lower()


def open_sender(endpoint: str, resource: Attributes) -> Sender:
    """Return OpenTelemetry's exporter if it is installed, else a plain sender.

    Without an `endpoint` the environment names the receiver. Raises ValueError for settings with
    which nothing can be sent.
    """
    url = endpoint and endpoint.rstrip("/") + _PATH
    if not url and _variable("PROTOCOL") == "grpc":
        raise ValueError(f"{_PREFIX}PROTOCOL is grpc, but nodes send traces as http/protobuf")
    _require_tls_for_secrets(url or _variable("ENDPOINT"))
    try:
        from quorumbook.node.telemetry.opentelemetry_sender import OpenTelemetrySender  # noqa: PLC0415 - optional
    except ImportError as error:
        names = {name for name in os.environ if name.startswith(_PREFIX)}
        if not url:
            url = os.environ.get(f"{_PREFIX}TRACES_ENDPOINT", "")
            url = url or _variable("ENDPOINT").rstrip("/") + _PATH
            if others := sorted(one for one in names if not one.endswith(("ENDPOINT", "PROTOCOL"))):
                raise ValueError(f"{others[0]} needs another package: {_INSTALL}") from error
        elif names:
            log.warning("trace_variables_ignored", variables=sorted(names), advice=_INSTALL)
        return PlainSender(url, resource)
    return OpenTelemetrySender(url, resource)


def _require_tls_for_secrets(url: str) -> None:
    """Raise ValueError if headers or a password would go to another machine in plain text."""
    parts = urlsplit(url)
    has_secret = _variable("HEADERS") or parts.username
    is_exposed = parts.scheme == "http" and parts.hostname not in THIS_MACHINE
    if has_secret and is_exposed and _variable("INSECURE").lower() != "true":
        raise ValueError(
            "the receiver's headers or password would travel without TLS. Use https://, or set "
            f"{_PREFIX}INSECURE=true if they are no secret"
        )


def _variable(name: str) -> str:
    """Return the value of an exporter's variable; that for traces comes first."""
    return os.environ.get(f"{_PREFIX}TRACES_{name}") or os.environ.get(_PREFIX + name, "")


class PlainSender:
    """Sends requests without OpenTelemetry's variables."""

    def __init__(self, url: str, resource: Attributes) -> None:
        """Send to `url`; `resource` describes this process."""
        # A node without traces does not load an HTTP client.
        from quorumbook.config.outgoing.blocking import fetch  # noqa: PLC0415

        self._fetch = fetch
        self._url = url
        self._resource = resource
        self._spans: list[bytes] = []

    def add(self, spans: Iterable[Span]) -> None:
        """Add the spans of one trace to the next request."""
        self._spans += map(encode_span, spans)

    def send(self) -> None:
        """Send a request. Raises OSError or HTTPException if the receiver does not accept it."""
        body, self._spans = encode_request(self._resource, self._spans), []
        headers = {"Content-Type": "application/x-protobuf"}
        request = Request(self._url, "POST", body, headers, seconds=_TIMEOUT_SECONDS)
        status = self._fetch(request).status
        if status // 100 != 2:
            raise HTTPException(f"the receiver answered {status} {responses.get(status, '')}")

    def close(self) -> None:
        """Do nothing: no connection is kept, and a request ends by its time limit."""
