"""Says whether a pause, the kill switch or silent settlers keep everybody from trading."""

from collections.abc import Iterable
from typing import Final

from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.cluster.runtime.service.finding import Finding

_CHECK: Final = "trading"
_WHY: Final = "when its cause is gone, run"
_RESUME: Final = f"{_WHY} `quorumbook pause none`"
_FINDINGS: Final = {
    "kill_switch": Finding(
        _CHECK,
        "error",
        "the kill switch is active, so the exchange rejects all orders",
        f"{_WHY} `quorumbook risk lift venue`",
    ),
    "settlers_silent": Finding(
        _CHECK,
        "error",
        "no settler has reported for two days, so the exchange rejects all orders",
        "start the settlers; their first report ends this",
    ),
    "halted": Finding(
        _CHECK, "error", "the exchange is halted, and rejects all orders and cancels", _RESUME
    ),
    "cancel_only": Finding(
        _CHECK, "error", "the exchange is paused, and accepts only cancels", _RESUME
    ),
    "post_only": Finding(
        _CHECK,
        "warning",
        "the exchange is paused, and accepts only orders that rest in the book",
        "after a change of leader, this ends by itself. Otherwise run `quorumbook pause none`",
    ),
}


def restrictions_of(statuses: Iterable[NodeStatus]) -> list[Finding]:
    """Return a finding for each restriction that the most advanced node reports."""
    furthest = max(statuses, key=lambda status: status.applied_index, default=None)
    return [_FINDINGS[name] for name in furthest.venue.restrictions] if furthest else []
