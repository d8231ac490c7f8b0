"""What needs an operator, as a web process sees it without Prometheus.

What cannot be seen is a finding too: silence must not look like health.
"""

import asyncio
from collections import defaultdict
from collections.abc import Mapping, Sequence
from http import HTTPStatus
from typing import Final

import msgspec

from quorumbook.cluster.runtime.service.probe import NO_CHAIN_YET
from quorumbook.config import Endpoint
from quorumbook.config.outgoing.blocking import fetch_internal

UNPOSTED_MINUTES: Final = 10
_SECONDS: Final = 2.0
_TEXT_MAX: Final = 200


class AlertView(msgspec.Struct, frozen=True):
    """An alert that fires; `severity` is `critical` or `warning`."""

    name: str
    severity: str
    summary: str


EXCHANGE_SILENT: Final = AlertView(
    "ExchangeSilent",
    "critical",
    "The exchange does not answer. Its pauses and settlement batches are unknown.",
)


async def settler_findings(settlers: Sequence[Endpoint]) -> list[AlertView]:
    """Ask each settler, and return its alarms, or that they are unknown."""
    troubles = await asyncio.gather(*(asyncio.to_thread(_trouble, one) for one in settlers))
    by_trouble: dict[str | None, list[str]] = defaultdict(list)
    for settler, trouble in zip(settlers, troubles, strict=True):
        if trouble != "":
            by_trouble[trouble].append(str(settler))
    found = []
    for trouble, places in by_trouble.items():
        who = f"{len(places)} of {len(settlers)} settlers ({', '.join(places)})"
        if trouble is None:
            text = (
                f"No answer from {who}, so their alarms are unknown. Start them, or name their "
                'addresses as "settlers" in web.toml.'
            )
            found.append(AlertView("SettlerSilent", "warning", text))
        else:
            text = f"{trouble}, at {who}. Their logs say what to do."
            found.insert(0, AlertView("SettlerAlarm", "critical", f"Alarm: {text}"))
    return found


def batch_findings(number: int, waited_minutes: float) -> list[AlertView]:
    """Return a finding if the oldest batch that is not on the chain has waited for long."""
    if waited_minutes < UNPOSTED_MINUTES:
        return []
    text = f"Batch {number} has waited {waited_minutes:.0f} minutes for signatures or the chain."
    return [AlertView("BatchWaits", "warning", text)]


def web_findings(checks: Mapping[str, bool]) -> list[AlertView]:
    """Return a finding if a part of this web process fails."""
    failed = ", ".join(name for name, is_ok in checks.items() if not is_ok)
    text = f"These checks of this web process fail: {failed}."
    return [AlertView("WebCheckFails", "warning", text)] if failed else []


def _trouble(settler: Endpoint) -> str | None:
    """Return why a settler is not healthy; "" if it is, None if that is unknown."""
    try:
        answer = fetch_internal(settler.host, settler.port, "/readyz", _SECONDS)
    except OSError:
        return None
    text = answer.content.decode(errors="replace").strip()
    if answer.status == HTTPStatus.SERVICE_UNAVAILABLE and text != NO_CHAIN_YET:
        return text[:_TEXT_MAX] or None
    return "" if (answer.status, text) == (HTTPStatus.OK, "ok") else None
