"""Finds the admin commands in a log entry, for the audit log."""

from typing import Final

from librt.strings import read_i32_le, read_i64_le
from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import entries, vault_commands
from quorumbook.node.domain.command_sizes import COMMAND_SIZES

_RECORD_FRAME: Final[i64] = layout.RECORD_FRAME
_LEAST_FRAME: Final[i64] = layout.COMMAND_BODY
_LAST_COMMAND: Final[i64] = layout.MAX_COMMAND
_ORDINARY: Final = (
    layout.DEADLINE_SET,
    layout.CONVERT,
    layout.MERGE_OUTCOMES,
    layout.ON_DISCONNECT,
    layout.KEEP_ALIVE,
    layout.PARLAY_PLACE,
    layout.PARLAY_CASH_OUT,
    layout.PARLAY_ACCEPT,
    layout.PARLAY_DECLINE,
    vault_commands.INBOX_SEEN,
    vault_commands.BATCH_SIGN,
    vault_commands.VAULT_SEEN,
    layout.SESSION_OPEN,
    layout.SESSION_GONE,
    layout.RESUME,
    layout.SIGNED,
)
"""Commands after those of orders that are still not administration.

They are sent by traders, settlers or leaders.
"""


def _acts() -> list[bool]:
    """Return, by type of command, whether it can be an admin command."""
    return [
        kind >= layout.SUBACCOUNT_OPEN and kind in COMMAND_SIZES and kind not in _ORDINARY
        for kind in range(layout.MAX_COMMAND + 1)
    ]


class ActFinder:
    """Walks the records of entries as `Venue.apply` does."""

    def __init__(self) -> None:
        """Store which types of commands are admin commands."""
        self._acts: list[bool] = _acts()

    def find(self, entry: bytes) -> list[tuple[int, int]]:
        """Return (index among the records, offset) of each admin command in `entry`.

        Its reply has the same index among the replies.
        """
        found: list[tuple[int, int]] = []
        end: i64 = len(entry)
        at: i64 = entries.ENTRY_HEADER_SIZE
        if end < at:
            return found
        length: i64 = i64(read_i32_le(entry, entries.ENTRY_LENGTH))
        if at <= length <= end:
            end = length
        place: i64 = 0
        while at + _RECORD_FRAME + _LEAST_FRAME <= end:
            frame = at + _RECORD_FRAME
            word = read_i64_le(entry, frame)
            length = word & 0xFFFFFFFF
            if length < _LEAST_FRAME or frame + length > end:
                break
            kind = (word >> 32) & 0xFFFF  # The flags are the slot of an approval.
            if 0 < kind <= _LAST_COMMAND and self._acts[kind]:
                found.append((int(place), int(at)))
            place += 1
            at = frame + length
        return found
