"""Which trading rules apply, and the switch to newer ones."""

import asyncio
import time
from collections.abc import Iterable
from typing import Final

from quorumbook.client import Client, CommandRefusedError
from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from quorumbook.node.protocol.refusals import Refusal

_CONNECT_SECONDS: Final = 10.0


def rules_in_force(statuses: Iterable[NodeStatus | None]) -> int:
    """Return the newest rules that a node has switched to."""
    known = (status.rules.current for status in statuses if status)
    return max(known, default=RULES_VERSION)


def outdated_rules(statuses: Iterable[NodeStatus | None]) -> str:
    """Return a sentence if nodes answer, and lack this release's rules; otherwise ""."""
    answers = list(filter(None, statuses))
    if not answers or (current := rules_in_force(answers)) >= NEWEST_RULES:
        return ""
    return f"rules {current} apply, which have faults that rules {NEWEST_RULES} repair"


async def switch_rules(client: Client, version: int) -> int:
    """Switch to the rules, and return the log index of the switch.

    A node that has just started answers us before it has told the leader which rules it supports.
    """
    deadline = time.monotonic() + _CONNECT_SECONDS
    while True:
        try:
            return (await client.admin.set_rules(version)).log_index
        except CommandRefusedError as error:
            if error.reason != Refusal.RULES_UNSUPPORTED or time.monotonic() > deadline:
                raise
        await asyncio.sleep(0.2)
