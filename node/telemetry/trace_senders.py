"""Reads OpenTelemetry's variables, and opens the sender of spans."""

import os
from contextlib import suppress
from typing import TYPE_CHECKING, Final
from urllib.parse import urlsplit

import structlog

from quorumbook.config.outgoing.proxies import THIS_MACHINE
from quorumbook.node.telemetry.otlp import Attributes

if TYPE_CHECKING:
    from quorumbook.node.telemetry.opentelemetry_sender import OpenTelemetrySender

_PATH: Final = "/v1/traces"
_PREFIX: Final = "OTEL_EXPORTER_OTLP_"
_SAMPLER: Final = "OTEL_TRACES_SAMPLER"
_RATIO: Final = "OTEL_TRACES_SAMPLER_ARG"

log = structlog.get_logger("traces")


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


def open_sender(endpoint: str, resource: Attributes) -> OpenTelemetrySender:
    """Return what sends spans to a receiver.

    Without an `endpoint` the environment names the receiver. Raises ValueError for settings with
    which nothing can be sent.
    """
    url = endpoint and endpoint.rstrip("/") + _PATH
    if not url and _variable("PROTOCOL") == "grpc":
        raise ValueError(f"{_PREFIX}PROTOCOL is grpc, but nodes send traces as http/protobuf")
    _require_tls_for_secrets(url or _variable("ENDPOINT"))
    # A program without traces does not load the library.
    from quorumbook.node.telemetry.opentelemetry_sender import OpenTelemetrySender  # noqa: PLC0415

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
