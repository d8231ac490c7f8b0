"""Which trading rules apply, and the switch to newer ones.

Nodes, settlers and restores work under all rules. Everything else knows only those of this release
and of the one before it, so a service asks once, at its start, and then never compares versions.
"""

import time
from collections.abc import Iterable
from typing import TYPE_CHECKING, Final

from quorumbook.client.errors import ClientError, CommandRefusedError
from quorumbook.node.domain.entries import NEWEST_RULES, RULES_VERSION
from quorumbook.node.protocol.refusals import Refusal

if TYPE_CHECKING:
    from quorumbook.client import Client
    from quorumbook.client.queries import Queries
    from quorumbook.cluster.runtime.local.status import NodeStatus

OLDEST_RULES: Final = 9
"""The oldest rules under which services run."""
_CONNECT_SECONDS: Final = 10.0


class OldRulesError(ClientError):
    """The exchange must switch its rules first. A service waits for that, as it does for nodes."""


async def require_known_rules(queries: Queries) -> None:
    """Raise OldRulesError if services do not run under the rules that apply."""
    if (current := (await queries.status()).rules_version) < OLDEST_RULES:
        raise OldRulesError(
            f"rules {current} apply, and this needs rules {OLDEST_RULES}: run `quorumbook upgrade`"
        )


def too_old_to_upgrade(current: int) -> str:
    """Return why a running exchange of an earlier release cannot take this one; "" if it can."""
    if current >= OLDEST_RULES:
        return ""
    return (
        f"rules {current} apply, and this release needs rules {OLDEST_RULES}. Upgrade to "
        "Quorumbook 0.9.0 first, and let its `quorumbook upgrade` switch the rules"
    )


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
    import asyncio

    deadline = time.monotonic() + _CONNECT_SECONDS
    while True:
        try:
            return (await client.admin.set_rules(version)).log_index
        except CommandRefusedError as error:
            if error.reason != Refusal.RULES_UNSUPPORTED or time.monotonic() > deadline:
                raise
        await asyncio.sleep(0.2)
