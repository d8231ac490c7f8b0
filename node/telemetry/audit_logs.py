"""A node's two audit logs: `logins` (connections) and `acts` (admin commands).

They are separate, so that a flood of logins cannot push admin commands out of the size limit.
"""

from collections.abc import Callable
from pathlib import Path
from typing import Final

import structlog

from quorumbook.node.telemetry.admin_command_log import ACT_ALLOWANCES, CARRIED, AdminCommandLog
from quorumbook.node.telemetry.audit_file import AuditFile
from quorumbook.node.telemetry.audit_log import AuditLog, LogRateLimit

LOGINS: Final = "logins"
ACTS: Final = "acts"
LOGIN_ALLOWANCES: Final = {
    "login_accepted": LogRateLimit(10_000, 10, ("role", "public_key")),
    "login_refused": LogRateLimit(1_000, 1, ("reason", "address")),
    "connection_cut": LogRateLimit(1_000, 1, ("reason", "address")),
    "member_request": LogRateLimit(1_000, 1, ("role", "public_key")),
    "peer_refused": LogRateLimit(1_000, 1, ("kind",)),
}

log = structlog.get_logger("audit")


class AuditLogs:
    """Both books, open."""

    def __init__(self, folder: Path, most_bytes: int, wall_ns: Callable[[], int]) -> None:
        """Continue in `folder`, with `most_bytes` for each log. Create it inside the running loop.

        Raises OSError.
        """
        logins = AuditFile(folder / LOGINS, most_bytes)
        acts = AuditFile(folder / ACTS, most_bytes, CARRIED)
        for name, file in ((LOGINS, logins), (ACTS, acts)):
            if file.missing:
                log.warning("audit_lines_missing", book=name, lines=file.missing)
        self.logins = AuditLog(logins, LOGIN_ALLOWANCES, wall_ns)
        self._acts = AuditLog(acts, ACT_ALLOWANCES, wall_ns)
        self.acts = AdminCommandLog(self._acts.note, acts.last)

    async def stop(self) -> None:
        """Write the remaining lines and close."""
        await self.logins.stop()
        await self._acts.stop()
