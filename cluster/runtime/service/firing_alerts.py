"""The alerts that fire now, as Prometheus knows them."""

from typing import Final, NamedTuple

import msgspec

from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request, RequestError, shown

_PREFIX: Final = "Quorumbook"
_TIMEOUT_SECONDS: Final = 3.0


class Alert(NamedTuple):
    """An alert of ours that fires."""

    name: str
    severity: str
    summary: str


class _Active(msgspec.Struct):
    labels: dict[str, str]
    annotations: dict[str, str]
    state: str


class _Data(msgspec.Struct):
    alerts: list[_Active]


class _Answer(msgspec.Struct):
    data: _Data


def firing_alerts(url: str) -> list[Alert]:
    """Ask the Prometheus at `url`; the critical alerts come first. Raises OSError if it fails."""
    request = Request(f"{url.rstrip('/')}/api/v1/alerts", seconds=_TIMEOUT_SECONDS)
    try:
        answer = fetch(request)
    except RequestError as error:
        raise OSError(f"{shown(url)} {error}") from error
    try:
        active = msgspec.json.decode(answer.content, type=_Answer).data.alerts
    except msgspec.DecodeError as error:
        cause = f"does not answer as Prometheus does (HTTP {answer.status})"
        raise OSError(f"{shown(url)} {cause}") from error
    firing = [
        Alert(one.labels["alertname"], one.labels.get("severity", ""), one.annotations["summary"])
        for one in active
        if one.state == "firing" and one.labels["alertname"].startswith(_PREFIX)
    ]
    return sorted(firing, key=lambda one: (one.severity != "critical", one))
