"""Frames of one kind out of a log's entries."""

from collections.abc import Iterable

from quorumbook.node.audit.replay import COMMANDS_KIND
from quorumbook.node.consensus.journal.journal_recovery import JournalEntry
from quorumbook.node.domain.commands import COMMAND_BODY, RECORD_FRAME
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE


def frames_of(entry: JournalEntry, kind: int, size: int) -> Iterable[bytes]:
    """Yield the commands of type `kind` and valid size in a log entry."""
    payload = entry.payload if entry.kind == COMMANDS_KIND else b""
    offset = ENTRY_HEADER_SIZE + RECORD_FRAME
    while offset + COMMAND_BODY <= len(payload):
        length = int.from_bytes(payload[offset : offset + 4], "little", signed=True)
        found = int.from_bytes(payload[offset + 4 : offset + 6], "little")
        if length < COMMAND_BODY or offset + length > len(payload):
            return
        if found == kind and length == size:
            yield payload[offset : offset + length]
        offset += length + RECORD_FRAME
